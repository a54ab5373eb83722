//! The row of key moments above the lanes.

use faultline_kernel::sorted;

use super::labels::{Face, Label, Placer, Rect, width};
use super::{Items, Plan, Point};
use crate::explanation::NumberedSentence;
use crate::key_moments::{KeyKind, KeyMoment};

/// The width reserved for a key moment's number.
const DISC: f64 = 21.0;
/// The vertical centres of the row of numbers, and of a second row for titles that do not fit into the first.
pub(super) const ROWS: [f64; 2] = [12.0, 30.0];

/// A key moment's number and title.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyBadge {
    pub number: usize,
    pub step: usize,
    pub kind: KeyKind,
    /// The middle of the number.
    pub at: (f64, f64),
    /// The point among the lanes at which the step happens.
    pub target: (f64, f64),
    pub title: String,
    pub label: Option<Label>,
    pub sentence: String,
}

pub(super) fn badges(plan: &Plan<'_>, items: &Items) -> Vec<KeyBadge> {
    let (run, lang) = (plan.timeline, plan.lang);
    let mut badges = Vec::new();
    let tell = |moment: &KeyMoment| NumberedSentence {
        step: moment.step,
        kind: moment.kind,
        text: moment.sentence(run, lang),
    };
    let sentences = match plan.numbered {
        Some(explanation) if !plan.frame.is_strip => explanation.sentences.clone(),
        _ => plan.key_moments.iter().map(tell).collect(),
    };
    for (number, NumberedSentence { step, kind, text: sentence }) in (1..).zip(sentences) {
        let x = plan.track.x(step);
        if (plan.left()..plan.right()).contains(&x) {
            let moment = plan.key_moments.iter().find(|moment| moment.step == step);
            let title = moment.map(|moment| moment.title(run, lang)).unwrap_or_default();
            badges.push(KeyBadge {
                number,
                step,
                kind,
                at: (x, ROWS[0]),
                target: target(plan, items, step),
                title,
                label: None,
                sentence,
            });
        }
    }
    let places = spread(plan, &badges);
    badges.iter_mut().zip(places).for_each(|(badge, x)| badge.at.0 = x);
    write_titles(plan, &mut badges);
    badges
}

/// Finds the point of the lanes at which a step happens.
pub(super) fn target(plan: &Plan<'_>, items: &Items, step: usize) -> Point {
    let (frame, x) = (&plan.frame, plan.track.x(step));
    let node = plan.index.node(step).filter(|node| frame.has(*node));
    let block = items.blocks.iter().find(|block| block.steps.0 == step).map(|block| block.node);
    let mark = items.marks.iter().find(|mark| mark.step == step).map(|mark| mark.at);
    let arrow = items.arrows.iter().find(|arrow| arrow.step == step).map(|arrow| arrow.end);
    node.or(block).map(|node| (x, frame.line(node))).or(mark).or(arrow).unwrap_or((x, frame.top))
}

/// Places each title after its number, or else before it. Decisive titles are placed first, and may go below their
/// numbers. Other titles may be omitted, since the lanes show faults and money anyway.
fn write_titles(plan: &Plan<'_>, badges: &mut [KeyBadge]) {
    let decides = |kind| {
        !matches!(kind, KeyKind::Fault | KeyKind::Repair | KeyKind::Money | KeyKind::Premise)
    };
    let mut order: Vec<_> =
        (0..badges.len()).rev().filter(|nth| !badges[*nth].title.is_empty()).collect();
    sorted::sort_by_key(&mut order, |nth| {
        (badges[*nth].kind != KeyKind::Damage, !decides(badges[*nth].kind))
    });
    let (mut placer, left) = (Placer::default(), leftmost(plan) - DISC / 2.0);
    badges.iter().for_each(|badge| placer.take(Rect::around(badge.at, DISC - 0.1, DISC)));
    for nth in order {
        let KeyBadge { number, kind, at: (x, _), ref title, .. } = badges[nth];
        let room = |x, row: usize, w| Rect { x, y: ROWS[row] - 7.0, w, h: 14.0 };
        let w = width(title, Face::Strong) + 4.0;
        let mut rooms = vec![(title, room(x + DISC / 2.0, 0, w))];
        // A title right after the previous number would seem to belong to that number.
        if nth == 0 || badges[nth - 1].at.0 + 2.0 * DISC + w < x {
            rooms.push((title, room(x - DISC / 2.0 - w, 0, w)));
        }
        // The last damage's title need not repeat its number: it is placed first, so it is right below the number.
        let is_outcome =
            kind == KeyKind::Damage && badges[nth + 1..].iter().all(|later| later.kind != kind);
        let below = if is_outcome { title.clone() } else { format!("{number} {title}") };
        let headroom = plan.frame.lanes().next().map_or(0.0, |node| plan.frame.height_of(node));
        if is_outcome || decides(kind) && headroom >= 20.0 {
            let (w, edge) = (
                width(&below, Face::Strong) + 4.0,
                if headroom < 34.0 { plan.left() } else { left },
            );
            for nudge in 0..(w as u32 + 96) / 8 {
                let start = x - 6.0 - 8.0 * f64::from(nudge);
                rooms.push((&below, room(start.max(edge).min(plan.right() - w), 1, w)));
            }
        }
        let free = rooms.into_iter().find(|(_, room)| {
            room.x >= left && room.x + room.w <= plan.right() + 0.1 && placer.is_free(room)
        });
        badges[nth].label = free.map(|(text, room)| placer.write(text, room));
    }
}

/// Returns the leftmost position for a number. In a wide drawing, buttons occupy the corner above the names.
fn leftmost(plan: &Plan<'_>) -> f64 {
    plan.left() + DISC / 2.0 - if plan.frame.is_narrow() { plan.frame.gutter } else { 0.0 }
}

/// Places the numbers near their steps, without overlaps.
/// Averages the results of pushing crowded numbers right and of pushing them left.
fn spread(plan: &Plan<'_>, badges: &[KeyBadge]) -> Vec<f64> {
    let push_right = |mut places: Vec<f64>| {
        let mut free = leftmost(plan);
        for x in &mut places {
            *x = x.max(free);
            free = *x + DISC;
        }
        places
    };
    let push_left = |mut places: Vec<f64>| {
        let mut free = plan.right() + DISC / 2.0;
        for x in places.iter_mut().rev() {
            *x = x.min(free - DISC);
            free = *x;
        }
        places
    };
    let wanted: Vec<_> = badges.iter().map(|badge| badge.target.0).collect();
    let both = push_right(wanted.clone()).into_iter().zip(push_left(wanted));
    push_left(push_right(both.map(|(right, left)| right.midpoint(left)).collect()))
}
