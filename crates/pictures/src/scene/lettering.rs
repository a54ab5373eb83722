//! Places the texts among the lanes: faults and damage, then states, requests, and replies. A text without a free place
//! is left out. In a short run each message has its own label; in a long one, messages that say the same share one.

use faultline_kernel::sorted;

use super::labels::{Face, Rect};
use super::space::Space;
use super::{
    Arrow, Bar, BarKind, BlockKind, Flight, KeyBadge, LaneBlock, Mark, MarkKind, Plan, TimerTick,
};
use crate::key_moments::KeyKind;

/// The lane height below which lanes count as close together.
const CLOSE: f64 = 42.0;
/// The label length above which a request may be shortened to its name in capitals, such as `SELECT`.
const LONG_LABEL: usize = 12;
/// The number of arrows above which they are neither curved nor labelled, for lack of room.
pub(super) const MOST_LABELLED: usize = 300;

/// The most messages of a short run.
pub(super) const FEW_MESSAGES: usize = 24;

/// How much of a scene is labelled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lettering {
    /// Whatever has a free place.
    Usual,
    /// Every arrow, over lines if necessary, because the user chooses among them.
    Complete,
}

/// The priority of a step when labels are placed, the highest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    /// A key moment.
    Key,
    InFocus,
    News,
    Other,
    /// A routine step in a dense drawing, which is drawn faintly.
    Background,
}

/// Everything among the lanes that can have a text.
#[derive(Default)]
pub(super) struct Items {
    pub(super) blocks: Vec<LaneBlock>,
    pub(super) bars: Vec<Bar>,
    pub(super) arrows: Vec<Arrow>,
    pub(super) flights: Vec<Flight>,
    pub(super) timers: Vec<TimerTick>,
    pub(super) marks: Vec<Mark>,
}

/// Labels the `items`, and returns the space that is left.
#[inline(never)]
pub(super) fn label<'a>(plan: &'a Plan<'a>, items: &mut Items, badges: &[KeyBadge]) -> Space<'a> {
    let (mut space, mut covers) = Space::among(plan, items);
    for title in badges.iter().filter_map(|badge| badge.label.as_ref()) {
        space.texts.take(title.room.grown(1.0));
    }
    label_faults(&mut space, items, &mut covers);
    let Items { blocks, bars, arrows, flights, timers, marks } = items;
    for block in blocks.iter_mut().filter(|block| block.kind == BlockKind::Repeat) {
        block.label = space.centred(block.area, &block.texts);
        covers.push(block.area);
    }
    label_bars(&mut space, bars, &mut covers);
    if plan.is_short() {
        // One row of labels between two lanes is calmer, but two rows may have room for more.
        let free = space.texts.clone();
        let mut missing = |has_two_rows| {
            (space.texts, space.has_two_rows) = (free.clone(), has_two_rows);
            label_each_message(&mut space, arrows, flights)
        };
        let in_one_row = missing(false);
        if in_one_row > 0 && missing(true) >= in_one_row {
            missing(false);
        }
        // Right after a message's label, a step's label would read as the rest of a sentence.
        for label in arrows.iter().filter_map(|arrow| arrow.label.as_ref()) {
            space.shapes.take(Rect { w: label.room.w + 28.0, ..label.room });
        }
        label_marks(&mut space, marks, true);
        label_marks(&mut space, marks, false);
    } else if arrows.len() <= MOST_LABELLED {
        label_arrows(&mut space, arrows, Rank::Key..=Rank::InFocus);
        label_marks(&mut space, marks, true);
        let mut said = arrows
            .iter()
            .filter(|arrow| arrow.label.is_some())
            .map(|arrow| (arrow.sent, arrow.short.clone()))
            .collect::<Vec<_>>();
        for flight in
            flights.iter_mut().filter(|flight| flight.is_drawn).take(super::ahead::DETAILED)
        {
            let words = (flight.sent, flight.short.clone());
            if plan.track.is_zoomed || !said.contains(&words) {
                flight.label = space.along(&flight.route, &flight.short, false);
                said.extend(flight.label.is_some().then_some(words));
            }
        }
        label_arrows(&mut space, arrows, Rank::News..=Rank::Background);
        label_marks(&mut space, marks, false);
    }
    if plan.lettering == Lettering::Complete && arrows.len() <= FEW_MESSAGES {
        label_other_arrows(&mut space, arrows);
    }
    // A contradiction or a record that has just begun is too short for its text.
    for bar in bars
        .iter_mut()
        .filter(|bar| matches!(bar.kind, BarKind::Doubt | BarKind::Record) && bar.payment.is_none())
    {
        if bar.label.is_none()
            && bar.h == plan.frame.bar_height()
            && bar.x + bar.w >= plan.track.end() - 0.01
        {
            bar.label = space.beside((bar.x + bar.w, bar.y + bar.h / 2.0), &bar.texts);
        }
    }
    for tick in
        timers.iter_mut().filter(|tick| plan.frame.lane >= CLOSE && plan.frame.has(tick.node))
    {
        tick.label = space
            .beside(tick.at, std::slice::from_ref(&tick.title))
            .filter(|label| label.room.x > plan.track.end());
    }
    space
}

/// Labels faults, damage and money. Adds the faults' blocks to `covers`, the areas that bars' labels must avoid.
pub(super) fn label_faults(space: &mut Space<'_>, items: &mut Items, covers: &mut Vec<Rect>) {
    let plan = space.plan;
    for block in items.blocks.iter_mut().filter(|block| block.kind != BlockKind::Repeat) {
        // Leave out the last candidate, which lacks the fault's duration.
        let (area, timed) = (block.area, &block.texts[..block.texts.len().max(2) - 1]);
        let inside = space.inside(area, timed, Face::Strong, covers, false);
        let middle = area.x.max(plan.left()).midpoint((area.x + area.w).min(plan.right()));
        block.label = inside.or_else(|| {
            space.tag((middle, area.centre().1), &block.texts[timed.len() - 1..], true)
        });
        covers.push(area);
    }
    for mark in items.marks.iter_mut().rev().filter(|mark| mark.is_bold()) {
        // A crash is already named by its block.
        if mark.kind != MarkKind::Crash {
            mark.label = space.tag(mark.at, &mark.texts, false);
        }
    }
}

pub(super) fn label_bars(space: &mut Space<'_>, bars: &mut [Bar], covers: &mut Vec<Rect>) {
    for bar in bars.iter_mut().rev() {
        bar.label = space.inside(bar.area(), &bar.texts, Face::Sans, covers, true);
        covers.push(bar.area());
    }
}

/// Labels the arrows within `ranks`, requests before replies.
/// Unless the view is zoomed, a broadcast shares one label, and so do three or more equal replies to it.
fn label_arrows(
    space: &mut Space<'_>,
    arrows: &mut [Arrow],
    ranks: std::ops::RangeInclusive<Rank>,
) {
    let mut order: Vec<_> =
        (0..arrows.len()).filter(|nth| ranks.contains(&arrows[*nth].rank)).collect();
    sorted::sort_by_key(&mut order, |nth| (arrows[*nth].is_reply, arrows[*nth].rank));
    for nth in order {
        let arrow = &arrows[nth];
        let round = || arrows.iter().filter(|other| other.round == arrow.round);
        let alike = round()
            .filter(|other| (other.is_reply, &other.short) == (arrow.is_reply, &arrow.short));
        let count = alike.clone().count();
        let shares = !space.plan.track.is_zoomed && count > if arrow.is_reply { 2 } else { 1 };
        // A reply such as "OK" means nothing if its request has no label.
        let is_orphan = arrow.is_reply
            && arrow.rank > Rank::InFocus
            && round().all(|other| other.label.is_none());
        if is_orphan
            || arrow.is_tagged
            || arrow.is_idle
            || shares && alike.clone().any(|other| other.label.is_some())
        {
            continue;
        }
        let text = if shares && arrow.is_reply {
            format!("{count}× {}", arrow.short)
        } else {
            arrow.short.clone()
        };
        let is_new = !arrows.iter().any(|other| {
            other.label.is_some() && (other.from, &other.short) == (arrow.from, &arrow.short)
        });
        let is_roomy = space.plan.frame.lane >= 1.5 * CLOSE && !space.plan.frame.is_narrow();
        let insists = arrow.rank == Rank::Key
            || shares
            || is_new
            || !arrow.is_reply && arrow.rank <= if is_roomy { Rank::Other } else { Rank::News };
        // On a phone, one long request would crowd out its neighbours.
        let Plan { frame, track, causes, .. } = space.plan;
        let is_tight = frame.is_narrow() && !track.is_zoomed && causes.is_none();
        let mut texts = vec![text.as_str()];
        if let Some(name) = request_name(arrow) {
            texts = if is_tight { vec![name] } else { vec![&text, name] };
        }
        arrows[nth].label = texts.iter().find_map(|text| space.along(&arrow.route, text, insists));
    }
}

/// Labels the arrows that have no label yet.
fn label_other_arrows(space: &mut Space<'_>, arrows: &mut [Arrow]) {
    for arrow in arrows {
        if arrow.label.is_none() && !arrow.is_tagged && !arrow.is_idle {
            arrow.label = space.near(&arrow.route, std::slice::from_ref(&arrow.short));
        }
    }
}

/// Labels every message that no fault's tag names. All try a clear place before any covers a line or is shortened.
/// Returns the number of messages that are left without a label.
fn label_each_message(
    space: &mut Space<'_>,
    arrows: &mut [Arrow],
    flights: &mut [Flight],
) -> usize {
    let mut messages = Vec::new();
    for arrow in arrows.iter_mut().filter(|arrow| !arrow.is_tagged) {
        let texts = [Some(&*arrow.short), request_name(arrow)];
        messages.push((
            arrow.route,
            Vec::from_iter(texts.into_iter().flatten().map(String::from)),
            &mut arrow.label,
        ));
    }
    for flight in flights.iter_mut().filter(|flight| flight.is_drawn).take(FEW_MESSAGES) {
        messages.push((flight.route, vec![flight.short.clone()], &mut flight.label));
    }
    // An arrow that passes several lanes has more places to choose from, so it waits.
    let (mut order, lane) = (Vec::from_iter(0..messages.len()), space.plan.frame.lane);
    sorted::sort_by_key(&mut order, |nth| {
        let route = &messages[*nth].0;
        ((route.end.1 - route.start.1).abs() / lane).round() as usize
    });
    for insists in [false, true] {
        for nth in &order {
            let (route, texts, label) = &mut messages[*nth];
            if label.is_none() || !insists {
                let texts = if insists { &texts[..] } else { &texts[..1] };
                **label = texts.iter().find_map(|text| space.along(route, text, insists));
            }
        }
    }
    messages.iter().filter(|(.., label)| label.is_none()).count()
}

/// Labels the decisions if `only_decisions`.
/// Otherwise labels the other steps, if they are in focus or the view is zoomed.
fn label_marks(space: &mut Space<'_>, marks: &mut [Mark], only_decisions: bool) {
    let plan = space.plan;
    for mark in marks.iter_mut().filter(|mark| mark.label.is_none() && !mark.is_bold()) {
        let kind = plan
            .key_moments
            .iter()
            .find(|moment| moment.step == mark.step)
            .map(|moment| moment.kind);
        let has_event = !plan.index.events_between(mark.step, mark.step).is_empty();
        let is_wanted = match only_decisions {
            true => {
                has_event
                    && matches!(kind, Some(KeyKind::Decision | KeyKind::Money | KeyKind::Fault))
            }
            false => {
                let is_meant = plan.track.is_zoomed || has_event && mark.rank == Rank::InFocus;
                is_meant && plan.frame.lane >= CLOSE && !mark.kind.is_fault()
            }
        };
        if is_wanted {
            mark.label = space.beside(mark.at, &mark.texts);
        }
    }
}

/// Returns the name in capitals with which a request's long label begins.
pub(super) fn request_name(arrow: &Arrow) -> Option<&str> {
    let (name, _) = arrow.short.split_once(' ')?;
    let is_name = name.len() > 1 && name.bytes().all(|letter| letter.is_ascii_uppercase());
    (is_name && !arrow.is_reply && arrow.short.chars().count() > LONG_LABEL).then_some(name)
}
