//! The time axis, with the flags of broken laws.

use faultline_arenas::ledger::Law;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_kernel::Span;

use super::labels::{Face, LINE, Label, Placer, Rect, width};
use super::track::{LONG, clock, is_busy};
use super::wording::{LAW_BROKEN, STEP_AT};
use super::{KeyBadge, Plan};

/// Placeholders: duration, number of steps.
const FOLDED: Text = Text::new("{} · {} steps", "{} · {} 步");
const START_AT: Text = Text::new("Start, at {}", "起点，时刻 {}");

#[derive(Clone, Debug, PartialEq)]
pub struct Tick {
    /// The step, where 0 is the start of the run.
    pub step: usize,
    pub x: f64,
    /// The x coordinate at which the step's part of the axis begins.
    pub from: f64,
    /// The step's time, if there is room.
    pub label: Option<Label>,
    pub name: String,
}

/// A break in the axis, which stands for a long wait or for folded steps.
#[derive(Clone, Debug, PartialEq)]
pub struct Break {
    /// The first step after the break.
    pub step: usize,
    /// The number of hidden steps.
    pub hidden: usize,
    pub x: f64,
    pub w: f64,
    /// Whether all hidden steps are counted in the blocks of repeats.
    pub is_repeat: bool,
    /// Whether the break must cover the bars, because it also hides some of their changes.
    pub is_opaque: bool,
    /// The duration and number of folded steps, if there is room.
    pub label: Option<Label>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Flag {
    pub step: usize,
    pub x: f64,
    pub laws: Vec<Law>,
    pub label: Option<Label>,
    pub name: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Moment {
    pub span: Span,
    pub x: f64,
    pub label: Option<Label>,
}

/// Distance of the labels below the axis.
const BELOW: f64 = 12.0;

/// Lays out the visible steps, and the long waits and folds between them.
pub(super) fn ticks(plan: &Plan<'_>) -> (Vec<Tick>, Vec<Break>) {
    let track = &plan.track;
    let mut placer = Placer::default();
    let mut write = |text: &str, x: f64, margin: f64| {
        let w = width(text, Face::Sans) + 4.0;
        // The first label is wider than the margin to its left, so it moves right.
        let at = (
            if x == 0.0 { x.max(plan.left() + w / 2.0 + 1.0) } else { x },
            plan.frame.axis + BELOW,
        );
        let room = Rect::around(at, w, LINE);
        let fits = (room.x >= plan.left() && room.x + w <= plan.right().min(plan.track.end() + w))
            && placer.is_free(&Rect::around(at, w + margin, LINE));
        fits.then(|| placer.write(text, room))
    };
    let (mut ticks, mut breaks, mut waits) = (Vec::new(), Vec::new(), Vec::new());
    for (before, step) in track.steps().filter(|(_, step)| track.x(*step) > plan.left() - 24.0) {
        let (from, x, time) = (track.x(before), track.x(step), plan.index.time(step));
        let (waited, hidden) =
            (time.minus(plan.index.time(before)), step.saturating_sub(before + 1));
        if waited >= LONG || hidden > 0 {
            let (x, w) = ((from + x) / 2.0, ((x - from) * 0.5).max(x - from - 32.0).max(3.0));
            let hides_bars = is_busy(plan.index.claim_changes(), before, step)
                || is_busy(plan.index.posting_changes(), before, step);
            let is_opaque = hides_bars && !plan.frame.is_strip
                || is_busy(plan.index.health_changes(), before, step);
            let text =
                || fill(FOLDED.say(plan.lang), &[&plan.duration(waited), &hidden.to_string()]);
            let is_repeat = (before + 1..step).all(|step| track.repeats.has(step));
            let label = (hidden >= MANY && w >= 32.0 && !is_repeat && !plan.frame.is_strip)
                .then(|| write(&text(), x, 8.0))
                .flatten();
            breaks.push(Break { step, hidden, x, w, is_repeat, is_opaque, label });
        }
        let name = match step {
            0 => fill(START_AT.say(plan.lang), &[&clock(plan.lang, time)]),
            _ => fill(STEP_AT.say(plan.lang), &[&step.to_string(), &clock(plan.lang, time)]),
        };
        ticks.push(Tick { step, x, from, label: None, name });
        let is_key = step == 0 || plan.rank(step) == super::Rank::Key;
        waits.push(if is_key { Span::LONGEST } else { waited });
    }
    // Label key moments first, then steps after long waits: their times are the most informative.
    let mut written = Vec::new();
    for (least, margin) in [(Span::LONGEST, 16.0), (LONG, 64.0), (Span::us(1), 200.0)] {
        for (tick, _) in ticks.iter_mut().zip(&waits).filter(|(_, waited)| **waited >= least) {
            let text = plan.duration(plan.index.time(tick.step));
            if !written.contains(&text) {
                tick.label = write(&text, tick.x, margin);
                written.extend(tick.label.is_some().then_some(text));
            }
        }
    }
    (ticks, breaks)
}

/// The minimum number of folded steps for which a break shows their count.
const MANY: usize = 12;

/// The future times that are marked on the axis.
const MARKED: [Span; 5] = [Span::ms(10), Span::ms(100), Span::s(1), Span::s(10), Span::s(60)];

pub(super) fn moments(plan: &Plan<'_>) -> Vec<Moment> {
    let mut placer = Placer::default();
    let moment = |span: Span| {
        let text = format!("+{}", plan.duration(span));
        let x = plan.ahead.x(span);
        let w = width(&text, Face::Sans) + 4.0;
        let room = Rect::around((x, plan.frame.axis + BELOW), w, LINE);
        let fits = room.x + w <= plan.right() + 4.0 && placer.is_free(&room);
        Moment { span, x, label: fits.then(|| placer.write(&text, room)) }
    };
    // Place later times first, as they matter more when room is short.
    MARKED.into_iter().rev().map(moment).collect()
}

/// Creates a flag for each visible step that broke a law.
pub(super) fn flags(plan: &Plan<'_>, badges: &[KeyBadge]) -> Vec<Flag> {
    let mut flags: Vec<Flag> = Vec::new();
    for (law, step) in plan.index.standing_breaks(plan.position) {
        let (law, step) = (plan.timeline.as_it_stands(*law), *step as usize);
        if step < plan.track.first_visible {
            continue;
        }
        match flags.iter_mut().find(|flag| flag.step == step) {
            Some(flag) => flag.laws.push(law),
            None => {
                let (x, laws) = (plan.track.x(step), vec![law]);
                flags.push(Flag { step, x, laws, label: None, name: String::new() });
            }
        }
    }
    for flag in flags.iter_mut().rev() {
        let breaches: Vec<_> = flag.laws.iter().map(|law| plan.say(law.breach)).collect();
        let text = breaches.join(" · ");
        flag.label = badges
            .iter()
            .find(|badge| badge.step == flag.step)
            .and_then(|badge| badge.label.clone());
        flag.name = fill(LAW_BROKEN.say(plan.lang), &[&flag.step.to_string(), &text]);
    }
    flags
}
