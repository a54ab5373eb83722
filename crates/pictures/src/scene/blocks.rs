//! Blocks on the lanes, which show a fault's duration, or a repeated exchange with its count.

use std::borrow::Cow;

use faultline_engine::By;
use faultline_engine::run::partition::Cut;
use faultline_engine::words::Text;
use faultline_engine::words::text::{fill, labelled};
use faultline_kernel::{Action, Fate, NodeId, Span};

use super::Plan;
use super::labels::{Label, Rect};
use super::repeats::Repeat;
use crate::faults::ShownFault;

const FOR: Text = Text::new("{} for {}", "{} {}");
const SO_FAR: Text = Text::new("{}, {} so far", "{}，已 {}");
const CRASHED: Text = Text::new("crashed", "宕机");
const PAUSED: Text = Text::new("paused", "暂停");
const CUT: Text = Text::new("cut", "断开");
const CUT_OFF: Text = Text::new("cut off", "被隔离");
const SLOW: Text = Text::new("slow link (+{})", "链路变慢（+{}）");
const NO_ANSWER: Text = Text::new("no answer", "无回音");

/// The most faults that get a block although their steps are folded.
const MOST_FOLDED: usize = 32;
/// The number of a repeat's exchanges that are sampled for its label.
const SAMPLES: usize = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlockKind {
    Crash,
    Pause,
    Link,
    Repeat,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LaneBlock {
    pub kind: BlockKind,
    pub node: NodeId,
    /// The block's first and last step.
    pub steps: (usize, usize),
    pub area: Rect,
    pub label: Option<Label>,
    pub name: String,
    /// The candidate labels, longest first.
    pub(super) texts: Vec<String>,
}

/// Lays out the blocks in sight. Each takes a row of its lane that bars and earlier blocks leave free, if there is one.
pub(super) fn blocks(plan: &mut Plan<'_>) -> Vec<LaneBlock> {
    let faults =
        ShownFault::up_to(plan.timeline, plan.track.last_drawn()).rev().filter(ShownFault::lasts);
    let faults = faults.enumerate().filter(|(nth, fault)| match plan.causes {
        Some(causes) => causes.outages.contains(fault),
        None => *nth < MOST_FOLDED || plan.track.has(fault.step),
    });
    let mut blocks: Vec<_> = faults.flat_map(|(_, fault)| of_fault(plan, &fault)).collect();
    blocks.reverse();
    if !plan.frame.is_strip {
        blocks.extend(plan.track.repeats.rows.iter().filter_map(|repeat| of_repeat(plan, repeat)));
    }
    blocks.retain(|block| plan.frame.heads_lane(block.node) && plan.is_in_sight(&block.area));
    for LaneBlock { area, .. } in &mut blocks {
        let mut rows = plan.frame.rows_of_lane().map(|down| Rect { y: area.y + down, ..*area });
        let is_free =
            |row: &Rect| !plan.covered.iter().any(|taken| taken.overlaps(&row.grown(-0.5)));
        // A bare lane's line is for the marks of weak spots.
        let is_taken = |row: &Rect| plan.is_bare && row.y == area.y || !is_free(row);
        let other = if plan.is_bare { Rect { y: area.y + area.h + 1.0, ..*area } } else { *area };
        *area = rows.find(|row| !is_taken(row)).unwrap_or(other);
        plan.covered.push(*area);
    }
    blocks
}

fn block(
    plan: &Plan<'_>,
    kind: BlockKind,
    node: NodeId,
    steps: (usize, usize),
    texts: Vec<String>,
) -> LaneBlock {
    let (x, end) = (plan.track.x(steps.0), plan.track.x(steps.1));
    let area =
        Rect { x, y: plan.frame.bar(node), w: (end - x).max(4.0), h: plan.frame.bar_height() };
    let name = labelled(plan.lang, plan.name(node), &texts[0]);
    LaneBlock { kind, node, steps, area, label: None, name, texts }
}

/// Returns whether the run is over and drawn to its end. A fault that is still active is then shown without a duration.
fn has_ended(plan: &Plan<'_>) -> bool {
    if plan.position < plan.timeline.len() {
        return false;
    }
    let mut run = Cow::Borrowed(plan.timeline);
    if run.position() < plan.position {
        run.to_mut().seek(plan.position);
    }
    run.is_undisturbed_from_here() && (!run.is_unsettled() || run.is_quiet())
}

fn of_fault(plan: &Plan<'_>, fault: &ShownFault) -> Vec<LaneBlock> {
    let (run, lang) = (plan.timeline, plan.lang);
    let end = |link| fault.end(run, link).filter(|end| *end <= plan.position);
    let lasting = |kind, node, end: Option<usize>, full: &str, word: &str| {
        let last = end.unwrap_or(plan.position);
        let passed = plan.index.time(last).minus(plan.index.time(fault.step));
        let (text, length) = match run.branch().log()[fault.step - 1].by {
            _ if end.is_some() => (FOR, passed),
            By::Hand { lasts: Some(lasts) } => (FOR, lasts),
            // A paused machine may yet wake, and change the result.
            _ if kind != BlockKind::Pause && has_ended(plan) => (FOR, Span::ZERO),
            _ => (SO_FAR, passed),
        };
        let timed = [full, word].map(|what| fill(text.say(lang), &[what, &plan.duration(length)]));
        let mut texts = if length.is_zero() { vec![full.to_owned()] } else { timed.into() };
        let more = if text == SO_FAR { "…" } else { "" };
        texts
            .extend((!length.is_zero()).then(|| format!("{word} {}{more}", plan.duration(length))));
        texts.push(word.to_owned());
        let mut block = block(plan, kind, node, (fault.step, last), texts);
        // The bars of a figure go on past its last step, and so does a fault that has not ended.
        if end.is_none() && plan.causes.is_some() {
            block.area.w = block.area.w.max(plan.right() - block.area.x);
        }
        block
    };
    let of_node = |kind, node, word: Text| {
        vec![lasting(kind, node, end(None), word.say(lang), word.say(lang))]
    };
    let word = match fault.action {
        Action::Crash { node, .. } => return of_node(BlockKind::Crash, node, CRASHED),
        Action::Pause(node) => return of_node(BlockKind::Pause, node, PAUSED),
        Action::Delay(_, by) => fill(SLOW.say(lang), &[plan.duration(by)]),
        _ => if fault.partition(run).is_some() { CUT_OFF } else { CUT }.say(lang).to_owned(),
    };
    // Links whose faults end together share one block, on the node that has the most of these links.
    let mut links: Vec<_> = fault.links.iter().map(|link| (*link, end(Some(*link)))).collect();
    let mut blocks = Vec::new();
    while let Some(&((from, to), end)) = links.last() {
        let time = |end: Option<usize>| end.map(|end| plan.index.time(end));
        let is_of = |node, ((from, to), other): &(Cut, _)| {
            [*from, *to].contains(&node) && time(*other) == time(end)
        };
        let count = |node| links.iter().filter(|link| is_of(node, link)).count();
        let node = if count(to) > count(from) { to } else { from };
        let own: Vec<_> =
            links.extract_if(.., |link| is_of(node, link)).map(|(link, _)| link).collect();
        let is_isolated =
            own.len() == 2 * (plan.machines.len() - 1) && fault.partition(run).is_some();
        let full =
            if is_isolated { word.clone() } else { format!("{word} {}", peers(plan, node, &own)) };
        blocks.push(lasting(BlockKind::Link, node, end, &full, &word));
    }
    blocks
}

/// Names the other ends of a node's links, each with its direction: `↔ bank, → redis`.
fn peers(plan: &Plan<'_>, node: NodeId, links: &[Cut]) -> String {
    let peer = |peer| {
        let way = match (links.contains(&(node, peer)), links.contains(&(peer, node))) {
            (true, true) => '↔',
            (true, false) => '→',
            (false, true) => '←',
            (false, false) => return None,
        };
        Some(format!("{way} {}", plan.name(peer)))
    };
    plan.nodes().filter_map(peer).collect::<Vec<_>>().join(", ")
}

/// Creates the block for those of a repeat's exchanges that are in the visible range and still folded.
fn of_repeat(plan: &Plan<'_>, repeat: &Repeat) -> Option<LaneBlock> {
    let in_sight = plan.track.base()..=plan.track.last_drawn();
    let is_folded = |start: &usize| in_sight.contains(start) && !plan.track.has(*start);
    let starts: Vec<_> = repeat.starts.iter().copied().filter(is_folded).collect();
    let steps =
        (plan.track.fold_around(*starts.first()?).0, plan.track.fold_around(*starts.last()?).1);
    let (mut requests, mut answers) = (Vec::new(), Vec::new());
    for start in starts.iter().step_by(starts.len().div_ceil(SAMPLES)) {
        let number = plan.index.sent_between(*start, *start).start;
        for (known, text) in
            [(&mut requests, plan.short(number)), (&mut answers, answer(plan, *start))]
        {
            known.extend(text.filter(|text| !known.contains(text)));
        }
    }
    let request = format!("{}{}", requests.first()?, if requests.len() > 1 { ", …" } else { "" });
    let count = format!("×{}", starts.len());
    let whole = (answers.len() == 1).then(|| format!("{request} → {} {count}", answers[0]));
    let texts = whole.into_iter().chain([format!("{request} {count}"), count]).collect();
    let mut block = block(plan, BlockKind::Repeat, repeat.node, steps, texts);
    block.area = Rect::around(block.area.centre(), (block.area.w - 6.0).max(4.0), block.area.h);
    Some(block)
}

/// Returns the label of the first reply to a step's messages, or “no answer” if a request was lost and none came.
fn answer(plan: &Plan<'_>, step: usize) -> Option<String> {
    let messages = plan.index.messages();
    let requests = &messages[plan.index.sent_between(step, step)];
    let ends = requests
        .iter()
        .filter_map(|line| line.ended)
        .filter(|(at, _)| *at as usize <= plan.position);
    let is_lost = ends.clone().any(|(_, fate)| fate != Fate::Handled);
    let mut replies = ends.flat_map(|(at, _)| plan.index.sent_between(at as usize, at as usize));
    match replies.find(|number| messages[*number].to == requests[0].from) {
        Some(reply) => plan.short(reply),
        None => is_lost.then(|| NO_ANSWER.say(plan.lang).to_owned()),
    }
}
