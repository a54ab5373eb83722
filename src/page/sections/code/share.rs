//! Share beside an editor: it has the run that the answer is about, which the player may never have opened.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_player::base::section::Editor;
use faultline_player::player::cx::PageCx;
use faultline_player::player::run::Run;
use faultline_player::player::scripts;
use faultline_player::questions::share::SharePanel;
use faultline_player::questions::sheet::panel::JobPanel;
use faultline_player::widgets::context::use_lang;
use yew::prelude::*;

use super::YourCode;
use crate::page::sections::Screens;
use crate::page::sections::code::view::words::main_button;
use crate::page::sections::learn::repair::checks::CheckedProgram;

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

impl YourCode {
    /// Returns what Share has beside the editor, if that is shown and has an answer.
    pub(crate) fn shared_answer(&self, cx: &PageCx) -> Option<SharedAnswer> {
        let (answer, player) =
            (self.answer(cx).filter(|_| !self.shows_player())?, &self.run_screen.player);
        let run = &cx.runs[answer.run];
        let (found, plain) = match self.editor {
            Editor::Script => (None, player.run(cx)),
            _ if run.is_transfer() => (
                self.checked_program(cx)
                    .and_then(CheckedProgram::found_run)
                    .map(|script| (script.to_owned(), usize::MAX)),
                run,
            ),
            Editor::Sql | Editor::Python => {
                (player.panel::<JobPanel>().and_then(|sheet| sheet.worst_run()), run)
            }
        };
        Some(SharedAnswer {
            editor: self.editor,
            found,
            plain: plain.clone(),
            is_edited: answer.text != self.text(cx.lang()),
        })
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ShareAnswerProps {
    pub(crate) answer: SharedAnswer,
}

#[component]
pub(crate) fn ShareAnswer(ShareAnswerProps { answer }: &ShareAnswerProps) -> Html {
    let lang = use_lang();
    let run = use_memo(answer.clone(), |answer| answer.run(lang));
    html! {
        <>
            if answer.is_edited {
                <p class="local" role="note">{ fill(EDITED.say(lang), &[main_button(answer.editor, lang)]) }</p>
            }
            <SharePanel run={Run::clone(&run)} {lang} />
        </>
    }
}
