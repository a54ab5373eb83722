//! The editors, for callers who draw their own page and handle only `Act`s.

use faultline_engine::words::Lang;
use yew::prelude::*;

use crate::page::places::code::{CodeMessage, Opened, view};
use crate::page::player::run::Run;
use crate::page::shell::place;
use crate::page::state::notice::Notice;
use crate::page::state::{Act, LabAct, OpenRun, State};
use crate::page::widgets::context::Shell;

/// The editor for a user's own worker in Python.
#[deprecated = "use `page::view::app::App`"]
pub mod editor {
    use super::*;

    #[derive(Properties, PartialEq)]
    pub struct EditorProps {
        pub run: Run,
        pub code: Option<String>,
        pub lang: Lang,
        pub act: Callback<Act>,
    }

    #[component]
    pub fn Editor(props: &EditorProps) -> Html {
        alone(
            place::Editor::Python,
            &props.run,
            props.code.as_ref(),
            Shell::of_acts(props.lang, &props.act),
        )
    }
}

/// The script editor.
#[deprecated = "use `page::view::app::App`"]
pub mod script {
    use super::*;

    #[derive(Properties, PartialEq)]
    pub struct ScriptProps {
        pub run: Run,
        pub draft: Option<String>,
        pub lang: Lang,
        pub act: Callback<Act>,
    }

    #[component]
    pub fn ScriptPanel(props: &ScriptProps) -> Html {
        alone(
            place::Editor::Script,
            &props.run,
            props.draft.as_ref(),
            Shell::of_acts(props.lang, &props.act),
        )
    }
}

/// Draws an editor with `typed`, or with the run's text if `typed` is `None`.
fn alone(editor: place::Editor, run: &Run, typed: Option<&String>, shell: Shell) -> Html {
    let mut state = State { runs: vec![run.clone()], ..State::new(shell.lang, true) };
    if let Some(text) = typed.cloned().or_else(|| state.text_of_run(editor)) {
        state.act(editor.write(text));
    }
    let home = view::home(editor, &state, &shell.act);
    shell.around(home)
}

impl CodeMessage {
    /// Converts the message to the closest sequence of `Act`s, which show every answer in the player.
    pub(crate) fn acts(self) -> Vec<Act> {
        let (question, Opened { editor, run, unmet, .. }) = match self {
            CodeMessage::Ask(opened) => (opened.editor.question(), opened),
            CodeMessage::Watch(opened) => (None, opened),
            CodeMessage::Example(place::Editor::Python, text) => return vec![Act::Example(text)],
            CodeMessage::Example(place::Editor::Sql, text) => {
                return vec![Act::SqlExample(text.into())];
            }
            CodeMessage::Example(editor, text) => return vec![editor.write(text.into())],
            CodeMessage::Mark(text) => return vec![Act::SqlExample(text)],
            CodeMessage::LeaveExercise
            | CodeMessage::OpenLesson(_)
            | CodeMessage::Present
            | CodeMessage::EditTwin
            | CodeMessage::CopyText { .. }
            | CodeMessage::DefaultSettings(_) => return Vec::new(),
        };
        let open = if editor == place::Editor::Python { Act::Bring } else { Act::Open };
        let mut acts = vec![open(OpenRun(run)), Act::Dialog(None)];
        acts.extend(question.map(|question| Act::Lab(LabAct::Ask(question, None))));
        acts.extend((!unmet.is_empty()).then_some(Act::Notice(Some(Notice::Unmet(unmet)))));
        acts
    }
}
