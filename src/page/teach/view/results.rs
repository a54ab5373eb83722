//! The results of classes, as tables and as a file.

use yew::prelude::*;

use crate::page::state::{Act, CourseAct, State};
use crate::page::teach::results::{Cohort, HEADS, Tally, cohorts, csv, hardest_first};
use crate::page::view::download::download;
use crate::page::view::on_click;
use crate::words::{Lang, Text};

const SAVE: Text = Text::new("Save as CSV", "保存为 CSV");
const FORGET: Text = Text::new("Delete the results of all classes", "删除所有班次的结果");
const NONE: Text = Text::new("No class has voted yet", "还没有班次投过票");
const WILL_COME: Text = Text::new(
    "Votes by phone and by hand appear here, class by class, with the hardest question first.",
    "手机投票和举手统计会按班次显示在这里，最难的题排在最前面。",
);

pub(super) fn of_all_classes(state: &State, act: &Callback<Act>) -> Html {
    let (lang, all) = (state.lang, &state.teach.results);
    html! {
        if all.is_empty() {
            <div class="hub-card hub-empty"><h3>{ NONE.say(lang) }</h3><p>{ WILL_COME.say(lang) }</p></div>
        } else {
            <div class="hub-card">{ results(lang, all, &cohorts(all), act) }</div>
        }
    }
}

pub(crate) fn results(
    lang: Lang,
    results: &[Tally],
    cohorts: &[&Cohort],
    act: &Callback<Act>,
) -> Html {
    let row = |tally: &Tally| html! { <tr>{ for tally.row(lang).map(|cell| html! { <td>{ cell }</td> }) }</tr> };
    let table = |cohort: &&Cohort| {
        html! {
            <table>
                <caption>{ cohort.title(lang) }</caption>
                <thead><tr>{ for HEADS.map(|head| html! { <th scope="col">{ head.say(lang) }</th> }) }</tr></thead>
                <tbody>{ for hardest_first(results, cohort).into_iter().map(row) }</tbody>
            </table>
        }
    };
    html! {
        <div class="results">
            <div tabindex="0">{ for cohorts.iter().map(table) }</div>
            <p class="buttons-row">
                { download(SAVE.say(lang), "faultline-results.csv".into(), &csv(results, cohorts, lang)) }
                <button type="button" class="link" onclick={on_click(act, Act::Course(CourseAct::ForgetResults))}>{ FORGET.say(lang) }</button>
            </p>
        </div>
    }
}
