//! The row of key moments above the lanes.

use super::labels::{Face, Label, width};
use super::{Items, Plan};
use crate::key_moments::KeyKind;
use crate::sorted;

/// The room for a number, and after a title.
const DISC: f64 = 22.0;
const GAP: f64 = 8.0;
/// The furthest that a title pushes any number, which then still stands over its line.
const REACH: f64 = DISC / 2.0;

/// The room that a title takes on each side of its number.
#[derive(Clone, Copy, Default)]
struct TitleRoom {
    before: f64,
    after: f64,
}

/// A key moment's number and title.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyBadge {
    pub number: usize,
    pub step: usize,
    pub kind: KeyKind,
    /// The middle of the number.
    pub at: (f64, f64),
    /// The point of the lanes at which it happens.
    pub target: (f64, f64),
    pub title: String,
    pub label: Option<Label>,
    pub sentence: String,
}

pub(super) fn badges(plan: &Plan<'_>, items: &Items) -> Vec<KeyBadge> {
    let (run, frame, lang) = (plan.timeline, &plan.frame, plan.words.lang);
    let mut badges = Vec::new();
    for (number, moment) in (1..).zip(&plan.key_moments) {
        let (step, kind, x) = (moment.step, moment.kind, plan.track.x(moment.step));
        let node = plan.index.node(step).filter(|node| frame.has(*node));
        let block =
            items.blocks.iter().find(|block| block.steps.0 == step).map(|block| block.area.y);
        let mark = || items.marks.iter().find(|mark| mark.step == step).map(|mark| mark.at);
        let target = node
            .map(|node| frame.line(node))
            .or(block)
            .map(|y| (x, y))
            .or_else(mark)
            .unwrap_or((x, frame.top));
        if (plan.left()..plan.right()).contains(&x) {
            let (title, sentence) = (moment.title(run, lang), moment.sentence(run, lang));
            badges.push(KeyBadge {
                number,
                step,
                kind,
                at: (x, 12.0),
                target,
                title,
                label: None,
                sentence,
            });
        }
    }
    let rooms = title_rooms(plan, &badges);
    let places = spread(plan, &badges, &rooms);
    for ((badge, x), room) in badges.iter_mut().zip(places).zip(rooms) {
        badge.at.0 = x;
        let left =
            if room.before > 0.0 { x - DISC / 2.0 - room.before + GAP } else { x + DISC / 2.0 };
        badge.label = (room.before + room.after > 0.0)
            .then(|| Label::at(badge.title.clone(), Face::Strong, left, badge.at.1));
    }
    badges
}

/// Puts each title after its number, or else before it, the most important first. Only the damage's title may push
/// numbers off their lines; any other is then left out.
fn title_rooms(plan: &Plan<'_>, badges: &[KeyBadge]) -> Vec<TitleRoom> {
    let mut order: Vec<_> = (0..badges.len()).collect();
    sorted::sort_by_key(&mut order, |nth| (badges[*nth].kind, usize::MAX - nth));
    let mut rooms = vec![TitleRoom::default(); badges.len()];
    let mut homes = spread(plan, badges, &rooms);
    for nth in order {
        let length = width(&badges[nth].title, Face::Strong) + GAP;
        let sides = [
            TitleRoom { before: 0.0, after: length },
            TitleRoom { before: length + GAP / 2.0, after: 0.0 },
        ];
        let pushes = sides.map(|side| {
            rooms[nth] = side;
            let places = spread(plan, badges, &rooms);
            if places[0] - rooms[0].before < leftmost(plan) - 0.01 {
                return f64::INFINITY;
            }
            places.iter().zip(&homes).map(|(x, home)| (x - home).abs()).fold(REACH, f64::max)
        });
        let best = usize::from(pushes[0] > REACH && pushes[1] <= REACH);
        rooms[nth] = sides[best];
        if badges[nth].kind == KeyKind::Damage && pushes[best].is_finite() {
            homes = spread(plan, badges, &rooms);
        } else if pushes[best] > REACH {
            rooms[nth] = TitleRoom::default();
        }
    }
    rooms
}

/// Returns the first place for a number. In a wide drawing, the corner above the names has buttons.
fn leftmost(plan: &Plan<'_>) -> f64 {
    plan.left() + DISC / 2.0 - if plan.frame.is_narrow() { plan.frame.gutter } else { 0.0 }
}

/// Places the numbers near their steps: halfway between pushing the crowded ones right, and pushing them left.
fn spread(plan: &Plan<'_>, badges: &[KeyBadge], rooms: &[TitleRoom]) -> Vec<f64> {
    let push_right = |mut places: Vec<f64>| {
        let mut free = leftmost(plan);
        for (x, room) in places.iter_mut().zip(rooms) {
            *x = x.max(free + room.before);
            free = *x + DISC + room.after;
        }
        places
    };
    let push_left = |mut places: Vec<f64>| {
        let mut free = plan.right() + DISC / 2.0;
        for (x, room) in places.iter_mut().zip(rooms).rev() {
            *x = x.min(free - DISC - room.after);
            free = *x - room.before;
        }
        places
    };
    let wanted: Vec<_> = badges.iter().map(|badge| badge.target.0).collect();
    let both = push_right(wanted.clone()).into_iter().zip(push_left(wanted));
    push_left(push_right(both.map(|(right, left)| right.midpoint(left)).collect()))
}
