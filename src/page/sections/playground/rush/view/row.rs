//! A row of a rush hour: its dots, its counters and its small print.

use std::rc::Rc;

use faultline_arenas::ledger::Cents;
use faultline_engine::measure::rush::{Counter, Counts, DotKind};
use faultline_engine::words::{Text, rush as words};
use faultline_player::widgets::context::{on_click, sender};
use yew::prelude::*;

use super::Moment;
use super::plot::Plot;
use crate::page::sections::playground::rush::RushMessage;
use crate::page::sections::playground::rush::dot_layout::{CLASSES, class, legend};

const NOT_SAFE: Text =
    Text::new("None among these: that does not prove it safe.", "这批用户没出事，不等于安全。");
const SEARCH: Text = Text::new("Search for a run that breaks it", "搜索能让它出错的运行");
const HARMED: Text = Text::new("harmed", "受损");
const WATCH_NEXT: Text = Text::new("Watch the next one", "查看下一位");
const CLEAR: Text = Text::new("Remove the faults", "清除故障");

pub(super) fn row(moment: Moment, nth: usize, counts: &Counts) -> Html {
    let Moment { rush, now, lang } = moment;
    let row = &rush.rows[nth].row;
    let (title, changes) = words::heading(lang, &rush.plan, nth);
    let mut kinds: Vec<DotKind> = rush.dots(nth, now).iter().map(|dot| dot.kind(now)).collect();
    kinds.resize(rush.arrived(now), DotKind::UnderWay);
    let is_unharmed = counts.harmed().next().is_none();
    let watched = rush.watched.filter(|(row, _)| *row == nth).map(|(_, customer)| customer);
    html! {
        <section class="panel rush-row" aria-label={title}>
            <h3>
                { title }{ " " }<span>{ changes }</span>
                if nth == 0 && !rush.plan.faults.is_empty() {
                    <button type="button" class="link" onclick={on_click(RushMessage::ClearFaults)}>{ CLEAR.say(lang) }</button>
                }
            </h3>
            <Plot row={Rc::clone(row)} kinds={Rc::new(kinds)} customers={rush.plan.customers()} length={rush.plan.length()}
                {now} {watched} watch={sender(move |customer| RushMessage::Watch(nth, customer))} />
            <ul class="rush-counters">{ counters(moment, nth, counts) }</ul>
            <p class="rush-small">
                <span>{ words::small_print(lang, row, counts).join(" · ") }</span>
                if is_unharmed && now.is_none() && rush.is_computed() {
                    <span>
                        { NOT_SAFE.say(lang) }{ " " }
                        <button type="button" class="link" onclick={on_click(RushMessage::Search(nth))}>{ SEARCH.say(lang) }</button>
                    </span>
                }
            </p>
        </section>
    }
}

/// Draws the counters. The usual counters are always shown, and the others only when they are not zero.
fn counters(Moment { rush, now, lang }: Moment, nth: usize, counts: &Counts) -> Html {
    let counter = |counter: Counter, text: String| {
        let class = class(counter.kind);
        let onclick = on_click(RushMessage::WatchNext(nth, counter.kind));
        html! {
            <li key={format!("{:?}", counter.kind)} class={CLASSES[class]}>
                <button type="button" class="quiet" title={WATCH_NEXT.say(lang)} disabled={counter.customers == 0} {onclick}>
                    <b>{ words::count(counter.customers) }</b>
                    { legend(counter.kind) }
                    <span>{ text }if counter.cost.0 > 0 { <small>{ " " }{ words::money(counter.cost) }</small> }</span>
                </button>
            </li>
        }
    };
    let empty = |kind| Counter { kind, customers: counts.customers(kind), cost: Cents(0) };
    let answers =
        [DotKind::AtOnce, DotKind::Waited, DotKind::Declined, DotKind::Unanswered].map(empty);
    let answers = answers
        .into_iter()
        .filter(|counter| counter.kind != DotKind::Declined || counter.customers > 0);
    let mut all: Vec<Html> = answers
        .chain(counts.harmed().copied())
        .map(|one| counter(one, words::kind(lang, &rush.rows[nth].row, one.kind)))
        .collect();
    if counts.harmed().next().is_none() {
        // Label the zero with the first row's kind of harm, so that the rows can be compared.
        let first = rush.dots(0, now).iter().map(|dot| dot.kind(now));
        let text = match first.max() {
            Some(kind) if kind.is_harm() => words::kind(lang, &rush.rows[0].row, kind),
            _ => HARMED.say(lang).into(),
        };
        all.push(counter(empty(DotKind::Broken(0)), text));
    }
    all.into_iter().collect()
}
