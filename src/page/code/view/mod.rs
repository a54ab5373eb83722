//! The components of Your code.

mod answer;
pub mod area;
mod frame;
pub mod listing;
mod loading;
mod markers;
mod outline;
mod snippets;
pub(crate) mod sql;
mod words;

use yew::prelude::*;

use crate::page::place::Editor;
use crate::page::route::Route;
use crate::page::state::{Act, State};
use frame::EditorFrame;

pub(crate) fn home(editor: Editor, state: &State, act: &Callback<Act>) -> Html {
    let spare = state.offers(editor);
    let is_exercise = editor == Editor::Python && state.editors.exercise.is_some();
    let settings = state.editors.settings[editor as usize].clone();
    let fixed = state.lesson_edited_in(editor).map(|at| &state.runs[at]);
    let lesson = fixed.and_then(|run| {
        Some((run.lecture()?.lesson().title(state.lang).to_owned(), Route::of_run(run.place, run)))
    });
    let [learn, ..] = state.ways();
    let way_back = matches!(learn, Route::Lesson { .. }).then_some(learn);
    let is_first_run = state.run().lecture().is_none_or(|lecture| lecture.shown_run() == 0);
    let shows_script = editor == Editor::Script && state.shows_answered_script() && is_first_run;
    let step = if shows_script { state.run().look().position() } else { 0 };
    html! {
        <EditorFrame key={editor as usize} {editor} text={state.text_in(editor).to_owned()} {spare} {is_exercise} {settings} {lesson} {way_back} {step}>
            { answer::answer(editor, state, act) }
        </EditorFrame>
    }
}
