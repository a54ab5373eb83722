//! The results of a class, as a table and as a file.

use yew::prelude::*;

use super::download::download;
use super::on_click;
use crate::page::results::{HEADS, Tally, csv, hardest_first};
use crate::page::state::{Act, CourseAct};
use crate::words::{Lang, Text};

const SAVE: Text = Text::new("Save as CSV", "保存为 CSV");
const FORGET: Text = Text::new("Clear, for a new class", "清空，开始新的一班");

pub(super) fn results(lang: Lang, results: &[Tally], act: &Callback<Act>) -> Html {
    let row = |tally: &Tally| html! { <tr>{ for tally.row(lang).map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    html! {
        <div class="results">
            <div tabindex="0"><table>
                <thead><tr>{ for HEADS.map(|head| html! { <th scope="col">{ head.say(lang) }</th> }) }</tr></thead>
                <tbody>{ for hardest_first(results).into_iter().map(row) }</tbody>
            </table></div>
            <p class="buttons-row">
                { download(SAVE.say(lang), "faultline-results.csv".into(), &csv(results, lang)) }
                <button type="button" class="link" onclick={on_click(act, Act::Course(CourseAct::ForgetResults))}>{ FORGET.say(lang) }</button>
            </p>
        </div>
    }
}
