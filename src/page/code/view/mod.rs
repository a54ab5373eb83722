//! The components of Your code.

mod answer;
pub mod area;
mod frame;
pub mod listing;
mod loading;
mod outline;
mod snippets;
pub(crate) mod sql;
mod words;

use yew::prelude::*;

use crate::page::place::Editor;
use crate::page::state::{Act, State};
use frame::Frame;

pub(crate) fn home(editor: Editor, state: &State, act: &Callback<Act>) -> Html {
    let spare = state.offers(editor);
    let is_exercise = editor == Editor::Python && state.editors.exercise.is_some();
    let settings = state.editors.settings[editor as usize].clone();
    html! {
        <Frame key={editor as usize} {editor} text={state.text_in(editor).to_owned()} {spare} {is_exercise} {settings}>
            { answer::answer(editor, state, act) }
        </Frame>
    }
}
