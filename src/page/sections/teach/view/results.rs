//! The results of classes, as tables and as a file.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_player::widgets::context::on_click;
use faultline_player::widgets::download::download;
use yew::prelude::*;

use crate::class::results::{Cohort, HEADS, ROWS_PER_SLIDE, Tally, cohorts, csv, hardest_first};
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::teach::TeachMessage;

const PAGE: Text = Text::new("{} · page {} of {}", "{} · 第 {} 页，共 {} 页");
const SAVE: Text = Text::new("Save as CSV", "保存为 CSV");
const FORGET: Text = Text::new("Delete the results of all classes", "删除所有班次的结果");
const NONE: Text = Text::new("No class has voted yet", "还没有班次投过票");
const WILL_COME: Text = Text::new(
    "Votes by phone and by hand appear here, class by class, with the hardest question first.",
    "手机投票和举手统计会按班次显示在这里，最难的题排在最前面。",
);

pub(super) fn of_all_classes(cx: &SectionCx) -> Html {
    let (lang, all) = (cx.lang(), &cx.progress.results);
    html! {
        if all.is_empty() {
            <div class="hub-card hub-empty"><h3>{ NONE.say(lang) }</h3><p>{ WILL_COME.say(lang) }</p></div>
        } else {
            <div class="hub-card">
                <button type="button" class="link delete" onclick={on_click(TeachMessage::ForgetResults)}>{ FORGET.say(lang) }</button>
                { results(lang, all, &cohorts(all), None) }
            </div>
        }
    }
}

/// Draws the rows of the present class that belong on the shown slide.
pub(super) fn on_slide(screen: &RunScreen, cx: &SectionCx) -> Html {
    results(cx.lang(), &cx.progress.results, &[&cx.classroom.cohort], Some(screen.result_slide(cx)))
}

/// Draws a table for each class: whole, or the rows of one slide. The file always has all rows.
fn results(lang: Lang, results: &[Tally], cohorts: &[&Cohort], slide: Option<usize>) -> Html {
    let row = |tally: &Tally| {
        let mut cells = tally.row(lang);
        // Without a right answer, show what was chosen.
        if tally.truth.is_empty() {
            cells[2] = tally.chosen(lang);
        }
        html! { <tr>for cell in cells { <td>{ cell }</td> }</tr> }
    };
    let table = |cohort: &&Cohort| {
        let (all, mut caption) = (hardest_first(results, cohort), cohort.title(lang));
        let mut rows = all.as_slice();
        if all.len() > ROWS_PER_SLIDE
            && let Some(slide) = slide
        {
            rows = all.chunks(ROWS_PER_SLIDE).nth(slide).unwrap_or_default();
            let slides = all.len().div_ceil(ROWS_PER_SLIDE);
            caption = fill(PAGE.say(lang), &[caption, (slide + 1).to_string(), slides.to_string()]);
        }
        html! {
            <table>
                <caption>{ caption }</caption>
                <thead><tr>{ for HEADS.map(|head| html! { <th scope="col">{ head.say(lang) }</th> }) }</tr></thead>
                <tbody>{ for rows.iter().copied().map(row) }</tbody>
            </table>
        }
    };
    html! {
        <div class="results">
            <div tabindex="0">{ for cohorts.iter().map(table) }</div>
            <p class="buttons-row">
                { download(SAVE.say(lang), "faultline-results.csv".into(), &csv(results, cohorts, lang)) }
            </p>
        </div>
    }
}
