//! The components of Your code.

pub(crate) mod answer;
pub(crate) mod area;
pub(crate) mod frame;
pub(crate) mod listing;
pub(crate) mod loading;
mod markers;
mod misplaced;
mod outline;
mod snippets;
pub(crate) mod sql;
mod words;

use faultline_protocols::program::transfer::is_transfer;
use yew::prelude::*;

use crate::page::places::learn::repair::view::{line_marks, transfer_answer};
use crate::page::shell::place::Editor;
use crate::page::shell::route::Route;
use crate::page::state::{Act, State};
use frame::EditorFrame;

pub(crate) fn home(editor: Editor, state: &State, act: &Callback<Act>) -> Html {
    let (text, spare) = (state.text_in(editor), state.offers(editor));
    let is_transfer = editor == Editor::Python && is_transfer(text);
    let is_exercise = editor == Editor::Python
        && state.editors.exercise.as_ref().is_some_and(|run| run.is_transfer() == is_transfer);
    // A lock's settings and lesson do not apply to a transfer.
    let (settings, fixed) = if is_transfer {
        (Vec::new(), None)
    } else {
        (
            state.editors.settings[editor as usize].clone(),
            state.lesson_edited_in(editor).map(|at| &state.runs[at]),
        )
    };
    let lesson = fixed.and_then(|run| {
        Some((
            run.lesson_state()?.lesson().title(state.lang).to_owned(),
            Route::of_run(run.place, run),
        ))
    });
    let edited = if editor == Editor::Script { state.edited_lesson() } else { None };
    let edited = edited.map(|lesson| lesson.title(state.lang));
    let [learn, ..] = state.ways();
    let way_back = matches!(learn, Route::Lesson { .. }).then_some(learn);
    let is_first_run =
        state.run().lesson_state().is_none_or(|lesson_state| lesson_state.shown_run() == 0);
    let shows_script = editor == Editor::Script && state.shows_answered_script() && is_first_run;
    let step = if shows_script { state.run().look().position() } else { 0 };
    html! {
        <EditorFrame key={editor as usize} {editor} text={text.to_owned()} marks={line_marks(state, text)} {spare} {is_exercise} {settings} {lesson} {edited} {way_back} {step}>
            if is_transfer { { transfer_answer(state, text) } } else { { answer::answer(editor, state, act) } }
        </EditorFrame>
    }
}
