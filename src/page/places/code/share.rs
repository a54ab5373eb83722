//! Share beside an editor: it has the run that the answer is about, which the player may never have opened.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use yew::prelude::*;

use crate::page::player::run::Run;
use crate::page::shell::place::Editor;
use crate::page::shell::scripts;
use crate::page::shell::view::share::SharePanel;
use crate::page::state::State;
use crate::page::widgets::context::{use_act, use_lang};

const EDITED: Text = Text::new(
    "You have edited the text since this answer, so the link has the earlier text. To share the new one, press “{}” first.",
    "得到这个结果之后你又改过内容，链接里仍是修改前的版本。要分享新版本，请先点“{}”。",
);

#[derive(Clone, PartialEq)]
pub(crate) struct SharedAnswer {
    editor: Editor,
    /// The script of the run that the search has found, and the step to show.
    found: Option<(String, usize)>,
    /// The run to share if the search has none.
    plain: Run,
    is_edited: bool,
}

impl SharedAnswer {
    pub(super) fn run(&self, lang: Lang) -> Run {
        let found = self.found.as_ref().and_then(|(script, step)| {
            let (mut run, _) = scripts::open(lang, script).ok()?;
            run.change(|timeline| timeline.seek(*step));
            // The script's title is for the command line.
            run.origin = None;
            Some(run)
        });
        found.unwrap_or_else(|| self.plain.clone())
    }
}

impl State {
    /// Returns what Share has beside the open editor, if that has an answer.
    pub(crate) fn shared_answer(&self) -> Option<SharedAnswer> {
        let editor = self.editor_shown()?;
        let answer = self.answer_in(editor)?;
        let (found, plain) = match editor {
            Editor::Script => (None, self.run()),
            _ if answer.run.is_transfer() => {
                (self.checked_run().map(|script| (script.to_owned(), usize::MAX)), &answer.run)
            }
            Editor::Sql | Editor::Python => (self.lab.worst_run(), &answer.run),
        };
        let is_edited = answer.text != self.text_in(editor);
        Some(SharedAnswer { editor, found, plain: plain.clone(), is_edited })
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ShareAnswerProps {
    pub(crate) answer: SharedAnswer,
}

#[component]
pub(crate) fn ShareAnswer(ShareAnswerProps { answer }: &ShareAnswerProps) -> Html {
    let (lang, act) = (use_lang(), use_act());
    let run = use_memo(answer.clone(), |answer| answer.run(lang));
    html! {
        <>
            if answer.is_edited {
                <p class="local" role="note">{ fill(EDITED.say(lang), &[answer.editor.main_button(lang)]) }</p>
            }
            <SharePanel run={Run::clone(&run)} {lang} {act} />
        </>
    }
}
