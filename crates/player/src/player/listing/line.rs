//! One line of a listing: badges, code, and notes.

use faultline_arenas::simulation::Health;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::listings::{LineId, Reading};
use yew::prelude::*;

use super::rows::{Badge, Change, Row};
use super::why_marks::FigureNumber;
use crate::player::diagram::shapes::tone;
use crate::player::inspect::rule::token;
use crate::player::inspect::tokens::{Syntax, tokens_in};
use crate::widgets::context::use_lang;

const PAUSED: Text = Text::new("paused here", "暂停在这一行");
const CRASHED: Text = Text::new("crashed here", "崩溃在这一行");
const STALE: Text = Text::new("no longer true", "已不成立");
const MUST_WAIT: Text = Text::new("here they must wait", "它们只能在这里等");
const BLAME: Text = Text::new("the line to blame", "问题出在这一行");
const SELECT: Text =
    Text::new("Go to the next step that runs this line", "跳到下一次执行这一行的那一步");
const CLEARED: Text = Text::new("not this one", "不是这一行");
const MARK: Text = Text::new("Mark this line", "标记这一行");
const CHANGED: Text = Text::new("changed", "已修改");
const UNSAFE: Text = Text::new("changed to a known mistake", "已改成已知的错误做法");
const NUMBER: Text = Text::new("Number {} of the explanation", "原因分析的第 {} 点");

#[derive(Properties, PartialEq)]
pub(super) struct LineProps {
    pub(super) id: LineId,
    pub(super) text: String,
    pub(super) number: Option<u32>,
    pub(super) syntax: Syntax,
    pub(super) row: Row,
    /// Whether this is the most relevant line now. Only that line is in the tab order.
    pub(super) is_current: bool,
    /// The click handler, or `None` for a line that cannot be selected.
    pub(super) on_select: Option<Callback<LineId>>,
    /// Whether selecting the line marks it, in a review.
    pub(super) is_marking: bool,
    /// The buttons below a selected line.
    pub(super) menu: Option<Html>,
}

#[component]
pub(super) fn CodeLine(props: &LineProps) -> Html {
    let (lang, row, id) = (use_lang(), &props.row, props.id);
    let class = classes!(
        row.has_run.then_some("ran"),
        (!row.badges.is_empty()).then_some("at"),
        row.change.map(|change| match change {
            Change::Cure => "changed cure",
            Change::Mistake => "changed mistake",
            Change::Other => "changed",
        }),
        row.is_to_blame.then_some("blamed"),
        props.is_current.then_some("current"),
    );
    let code = props.text.trim_start();
    let indent = props.text[..props.text.len() - code.len()].to_owned();
    let onclick = props.on_select.as_ref().map(|select| select.reform(move |_: MouseEvent| id));
    let tabindex = onclick.as_ref().map(|_| if props.is_current { "0" } else { "-1" });
    let title = if props.is_marking { MARK } else { SELECT };
    let gap = |is_above: bool| {
        let missing = row.missing.filter(|missing| missing.is_above == is_above)?;
        // A line that belongs below the head of a block is part of that block.
        let opens = !is_above && code.trim_end().ends_with([':', '{']);
        let indent = indent.clone() + if opens { "  " } else { "" };
        Some(html! {
            <p class="code-line missing">
                <span class="gutter" /><code class="indent" data-indent={indent} />
                <span class="code-text">{ missing.note(lang) }</span>{ numbers(lang, row, true) }
            </p>
        })
    };
    let (above, below) = (gap(true), gap(false));
    let note = |(kind, text, machines): Note| {
        html! { <span class="line-note" data-kind={kind}>{ for machines }{ text }</span> }
    };
    html! {
        <li {class} aria-current={row.has_run.then_some("step")}>
            { above }
            <@{if onclick.is_some() { "button" } else { "div" }} class="code-line" title={tabindex.map(|_| title.say(lang))} {tabindex} {onclick}>
                <span class="gutter" data-number={props.number.map(|number| number.to_string())}>{ for row.badges.iter().map(|machine| badge(lang, machine)) }</span>
                <code class="indent" data-indent={indent.clone()} />
                <span class="code-text">
                    <code><span class="copied-indent">{ indent }</span>{ for tokens_in(code, props.syntax).into_iter().map(token) }</code>
                    { for notes(lang, row).into_iter().map(note) }
                </span>
                { numbers(lang, row, false) }
            </@>
            { below }
            { props.menu.clone().unwrap_or_default() }
        </li>
    }
}

/// Draws the numbers that the line, or the one missing beside it, has in the figure of Why?.
fn numbers(lang: Lang, row: &Row, of_missing_line: bool) -> Html {
    let disc = |FigureNumber { number, kind, .. }: &FigureNumber| {
        let label = fill(NUMBER.say(lang), &[number.to_string()]);
        html! { <i class={classes!("line-number", tone(*kind))} role="img" aria-label={label}>{ number }</i> }
    };
    row.numbers
        .iter()
        .filter(|number| number.is_of_missing_line == of_missing_line)
        .map(disc)
        .collect()
}

/// Returns a machine's letter or number: `A` for `worker-a`.
pub(super) fn letters(lang: Lang, badge: &Badge) -> String {
    if let Some(initial) = &badge.own_initial {
        return initial.clone();
    }
    let name = narrate::phrase(lang, &badge.name);
    let last = name.rsplit(['-', ' ']).next().unwrap_or_default();
    last.chars().take(if last.len() > 2 { 1 } else { 2 }).collect::<String>().to_ascii_uppercase()
}

fn badge(lang: Lang, badge: &Badge) -> Html {
    let name = narrate::phrase(lang, &badge.name);
    let class = classes!("line-badge", badge.colour, badge.has_ended.then_some("ended"));
    html! { <b {class} role="img" aria-label={name.clone()} title={name.clone()}>{ letters(lang, badge) }</b> }
}

/// A note on a line: its kind, its text, and the badges of the machines that it is about.
type Note = (&'static str, String, Vec<Html>);

pub(super) fn notes(lang: Lang, row: &Row) -> Vec<Note> {
    // Machines with the same note share it.
    let mut notes: Vec<Note> = Vec::new();
    let mut add = |kind, text: &str, machine: Option<&Badge>| match notes
        .iter_mut()
        .find(|(_, known, _)| known == text)
    {
        Some((_, _, machines)) => machines.extend(machine.map(|machine| badge(lang, machine))),
        None => notes.push((
            kind,
            text.into(),
            machine.map(|machine| badge(lang, machine)).into_iter().collect(),
        )),
    };
    if row.is_to_blame {
        add(
            "blame",
            if row.is_in_doubt && !row.badges.is_empty() { MUST_WAIT } else { BLAME }.say(lang),
            None,
        );
    }
    if row.is_cleared {
        add("clear", CLEARED.say(lang), None);
    }
    for machine in row.badges.iter().filter(|machine| machine.health != Health::Up) {
        add(
            "fault",
            if machine.health == Health::Down { CRASHED } else { PAUSED }.say(lang),
            Some(machine),
        );
    }
    for (machine, Reading { name, value, is_stale, .. }) in &row.readings {
        match is_stale {
            true => add("stale", &format!("{name} = {value} · {}", STALE.say(lang)), Some(machine)),
            false => add("value", &format!("{name} = {value}"), Some(machine)),
        }
    }
    if let Some(change) = row.change {
        add("change", if change == Change::Mistake { UNSAFE } else { CHANGED }.say(lang), None);
    }
    notes
}
