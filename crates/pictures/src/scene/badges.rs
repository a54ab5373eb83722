//! The row of key moments above the lanes.

use super::labels::{Face, Label, width};
use super::{Items, Plan};
use crate::key_moments::KeyKind;
use crate::sorted;

/// The room for a number, and after a title.
const DISC: f64 = 22.0;
const GAP: f64 = 8.0;
/// The furthest that a title pushes any number from its step.
const REACH: f64 = 150.0;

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
    let mut order: Vec<_> = (0..badges.len()).collect();
    sorted::sort_by_key(&mut order, |nth| (badges[*nth].kind, usize::MAX - nth));
    let mut widths = vec![DISC; badges.len()];
    let mut reach = REACH;
    for nth in order {
        widths[nth] += width(&badges[nth].title, Face::Strong) + GAP;
        let places = spread(plan, &badges, &widths);
        let furthest = places
            .iter()
            .zip(&badges)
            .map(|(x, badge)| (x - badge.target.0).abs())
            .fold(0.0, f64::max);
        if places[0] < leftmost(plan) - 0.01
            || furthest > reach && badges[nth].kind != KeyKind::Damage
        {
            widths[nth] = DISC;
        } else {
            reach = reach.max(furthest + 1.0);
        }
    }
    let places = spread(plan, &badges, &widths);
    for ((badge, x), width) in badges.iter_mut().zip(places).zip(widths) {
        badge.at.0 = x;
        badge.label = (width > DISC)
            .then(|| Label::at(badge.title.clone(), Face::Strong, x + DISC / 2.0, badge.at.1));
    }
    badges
}

/// Returns the first place for a number. In a wide drawing, the corner above the names has buttons.
fn leftmost(plan: &Plan<'_>) -> f64 {
    plan.left() + DISC / 2.0 - if plan.frame.is_narrow() { plan.frame.gutter } else { 0.0 }
}

/// Places the numbers near their steps: halfway between pushing the crowded ones right, and pushing them left.
fn spread(plan: &Plan<'_>, badges: &[KeyBadge], widths: &[f64]) -> Vec<f64> {
    let push_right = |mut places: Vec<f64>| {
        let mut free = leftmost(plan);
        for (x, width) in places.iter_mut().zip(widths) {
            *x = x.max(free);
            free = *x + width;
        }
        places
    };
    let push_left = |mut places: Vec<f64>| {
        let mut free = plan.right() + DISC / 2.0;
        for (x, width) in places.iter_mut().zip(widths).rev() {
            *x = x.min(free - width);
            free = *x;
        }
        places
    };
    let wanted: Vec<_> = badges.iter().map(|badge| badge.target.0).collect();
    let both = push_right(wanted.clone()).into_iter().zip(push_left(wanted));
    push_left(push_right(both.map(|(right, left)| right.midpoint(left)).collect()))
}
