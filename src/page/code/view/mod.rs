//! The components of Your code.

pub mod area;
pub mod editor;
pub mod listing;
mod outline;
pub mod script;
mod snippets;
pub(crate) mod sql;

use yew::prelude::*;

use crate::page::place::{Editor, Place};
use crate::page::state::Dialog;
use crate::page::state::{Act, State};
use crate::page::view::on_click;
use crate::words::Text;

const ALSO_KEPT: Text = Text::new(
    "Also kept, from before or from another tab: ",
    "之前或在其他标签页里写的内容也已保留：",
);

pub(crate) fn home(editor: Editor, state: &State, act: &Callback<Act>) -> Html {
    let (run, lang) = (state.run().clone(), state.lang);
    let offer = |(nth, (_, text)): (usize, &(Dialog, String))| {
        let start: String = text.trim().chars().take(40).collect();
        html! {
            <p class="local">
                { ALSO_KEPT.say(lang) }
                <button type="button" class="link" onclick={on_click(act, Act::TakeSpare(nth))}>{ start + "…" }</button>
            </p>
        }
    };
    let spare = state
        .spare
        .iter()
        .enumerate()
        .filter(|(_, (dialog, _))| Place::of_dialog(*dialog) == Some(Place::Code(editor)));
    let editor = match editor {
        Editor::Sql => html! { <sql::SqlEditor {run} sql={state.sql.clone()} {lang} {act} /> },
        Editor::Python => html! { <editor::Editor {run} code={state.code.clone()} {lang} {act} /> },
        Editor::Script => {
            html! { <script::ScriptPanel {run} draft={state.draft.clone()} {lang} {act} /> }
        }
    };
    html! { <><div>{ for spare.map(offer) }</div>{ editor }</> }
}
