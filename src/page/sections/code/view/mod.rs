//! The components of Your code.

pub(crate) mod answer;
pub(crate) mod area;
pub(crate) mod frame;
pub(crate) mod listing;
pub(crate) mod loading;
mod markers;
mod misplaced;
pub(crate) mod outline;
pub(crate) mod snippets;
pub(crate) mod sql;
pub(super) mod words;

use faultline_arenas::program::transfer::is_transfer;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::run::Run;
use yew::prelude::*;

use super::YourCode;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::repair::view::answer::{line_marks, transfer_answer};
use frame::EditorFrame;

pub(crate) fn home(code: &YourCode, cx: &SectionCx) -> Html {
    let (editor, checked) = (code.editor, code.checked_program(cx));
    let (text, spare) = (code.text(cx.lang()), code.offers(cx.lang()));
    let is_transfer = editor == Editor::Python && is_transfer(text);
    let is_exercise = code
        .exercise
        .and_then(|id| cx.runs.get(id))
        .is_some_and(|run| run.is_transfer() == is_transfer);
    // A lock's settings and lesson do not apply to a transfer.
    let (settings, fixed) = if is_transfer {
        (Vec::new(), None)
    } else {
        (code.settings.clone(), cx.lesson_edited_in(editor).map(|at| &cx.runs[at]))
    };
    let lesson = fixed.and_then(|run| {
        Some((run.lesson_state()?.lesson().title(cx.lang()).to_owned(), run.route()))
    });
    let is_begun =
        |run: &Run| run.lesson_state().is_some_and(|lesson_state| lesson_state.number() > 0);
    let learnt = cx.runs.find_latest(|run| run.section == Section::Learn).map(|id| &cx.runs[id]);
    let way_back = learnt.filter(|run| is_begun(run)).map(Run::route);
    let is_first_run = code
        .run_screen
        .run(cx)
        .lesson_state()
        .is_none_or(|lesson_state| lesson_state.shown_run() == 0);
    let shows_script = editor == Editor::Script
        && code.is_answered_by(cx, code.run_screen.run(cx))
        && is_first_run;
    let step = if shows_script { code.run_screen.run(cx).look().position() } else { 0 };
    html! {
        <EditorFrame key={editor as usize} {editor} text={text.to_owned()} marks={line_marks(cx.lang(), checked, text)}
            {spare} {is_exercise} {settings} {lesson} {way_back} {step}>
            if is_transfer { { transfer_answer(cx.lang(), checked, text) } } else { { answer::answer(code, cx) } }
        </EditorFrame>
    }
}
