//! Chooses the steps to draw when a whole run is to fit, and their widths.
//!
//! A step is drawn with its causes or not at all. The choice does not depend on the playhead, so nothing moves while
//! somebody scrubs.
//!
//! Steps are folded only when there is no room. Those that a lesson's part or “Why?” tells are chosen first, then news
//! (`engine::news`): steps that change the score, break a law, are a fault, or say no.

use std::ops::Range;

use crate::engine::{Index, News};
use crate::sorted;

/// The steps that the page is talking about. They get room and labels first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Focus {
    /// The steps of a lesson's current part; `None` outside lessons.
    pub part: Option<Range<usize>>,
    /// The steps that "Why?" lists.
    pub named: Vec<usize>,
}

impl Focus {
    pub(super) fn has(&self, step: usize) -> bool {
        match &self.part {
            Some(part) if self.named.is_empty() => part.contains(&step),
            _ => self.named.contains(&step),
        }
    }

    /// Returns the last step that is talked about.
    fn last(&self) -> Option<usize> {
        let part = self.part.as_ref().map(|part| part.end.saturating_sub(1));
        self.named.iter().copied().max().max(part)
    }
}

/// The most steps that are drawn, even if texts name more.
const MOST: usize = 240;

/// Counts the steps that an axis of `length` pixels has room for.
pub(super) fn capacity(index: &Index, length: f64) -> usize {
    // Scrubbing through a long run redraws much of it in every frame.
    let most = if index.len() > 2_000 { 48 } else { 120 };
    ((length / 12.0) as usize).clamp(40, most)
}

/// A set of steps in ascending order.
pub(super) struct Story<'a> {
    index: &'a Index,
    pub(super) steps: Vec<usize>,
}

impl<'a> Story<'a> {
    pub(super) fn of(index: &'a Index, focus: &Focus, length: f64) -> Story<'a> {
        let room = capacity(index, length);
        if index.len() <= room {
            return Story { index, steps: (0..=index.len()).collect() };
        }
        let mut story = Story { index, steps: vec![0] };
        let last = focus.last().unwrap_or(usize::MAX).min(index.len());
        let part = focus.part.as_ref().map_or(0..0, |it| it.start..it.end.min(last + 1));
        let broken = index.breaks().iter().map(|(_, step)| *step as usize);
        let named = focus.named.iter().copied().filter(|step| *step <= last);
        for step in named.chain(broken).chain([last]) {
            if !story.add([step], MOST) {
                story.insert(step);
            }
        }
        let news = |kind| {
            let those = index.news().iter().rev().filter(move |(_, news)| *news == kind);
            those.map(|(step, _)| *step as usize)
        };
        story.add(part.clone(), room);
        story.add_each(&mut firsts(index, &part).into_iter(), MOST);
        story.add_each(&mut part.clone().filter(|step| index.is_news(*step)), MOST);
        for is_told in [true, false] {
            for kind in [News::Money, News::Fault, News::State] {
                story.add_each(&mut news(kind).filter(|step| (*step <= last) == is_told), room);
            }
        }
        story.add_each(&mut firsts(index, &(1..last.min(MOST))).into_iter(), room);
        story.unfold(room);
        story
    }

    /// Opens the folds that still fit, the shortest first.
    fn unfold(&mut self, room: usize) {
        let ends = self.steps.iter().copied().skip(1).chain([self.index.len() + 1]);
        let mut folds: Vec<_> = self.steps.iter().zip(ends).map(|(at, end)| at + 1..end).collect();
        sorted::sort_by_key(&mut folds, Range::len);
        for fold in folds {
            if fold.len() <= room {
                self.add(fold, room);
            }
        }
    }

    fn add_each(&mut self, steps: &mut dyn Iterator<Item = usize>, room: usize) {
        for step in steps.take(room) {
            if self.steps.len() > room {
                break;
            }
            self.add([step], room);
        }
    }

    /// Adds all `steps` and their causes, or nothing if the story would outgrow `room`.
    pub(super) fn add(&mut self, steps: impl IntoIterator<Item = usize>, room: usize) -> bool {
        let mut open: Vec<usize> = steps.into_iter().take(room + 1).collect();
        let mut added = Vec::new();
        while let Some(step) = open.pop() {
            if !self.insert(step) {
                continue;
            }
            added.push(step);
            if self.steps.len() > room + 1 {
                self.steps.retain(|step| !added.contains(step));
                return false;
            }
            open.extend(self.index.causes(step));
        }
        true
    }

    /// Adds a step without its causes. Returns whether it is new.
    pub(super) fn insert(&mut self, step: usize) -> bool {
        self.steps.binary_search(&step).map_err(|at| self.steps.insert(at, step)).is_err()
    }

    /// Tells whether there are so many steps that routine ones should recede.
    pub(super) fn is_dense(&self) -> bool {
        self.steps.len() > 64
    }

    /// Spreads the steps, and the end of the run, over at most `length` pixels.
    pub(super) fn places(&self, focus: &Focus, length: f64) -> Vec<(usize, f64)> {
        let mut steps = self.steps.clone();
        steps.push(self.index.len());
        steps.dedup();
        let firsts = focus.part.as_ref().map_or_else(Vec::new, |part| firsts(self.index, part));
        let weight = |step| match focus.has(step) {
            _ if !self.is_dense() || self.index.makes_news(step) || firsts.contains(&step) => 1.0,
            true => 0.5,
            false => 0.3,
        };
        let width = |pair: &[usize]| (pair[1], self.width(pair[0], pair[1], weight(pair[1])));
        let mut widths: Vec<_> = steps.windows(2).map(width).collect();
        magnify(self.index, &mut widths, focus, length);
        let mut whole: f64 = widths.iter().map(|(_, width)| width).sum();
        if self.index.len() > MOST {
            // A long run that grows keeps its scale for a while.
            whole = (whole / 4.0).ceil() * 4.0;
        }
        let (unit, mut x) = ((length / whole).min(WIDEST), 0.0);
        let places = widths.into_iter().map(|(step, width)| {
            x += width * unit;
            (step, x)
        });
        [(0, 0.0)].into_iter().chain(places).collect()
    }

    /// Measures the way from one drawn step to the next. The arrival of a message takes its `weight`.
    fn width(&self, before: usize, step: usize, weight: f64) -> f64 {
        let own = if self.index.arrival(step).is_some() { 1.0 } else { 0.5 };
        let wait = match self.index.time(step).minus(self.index.time(before)).as_us() {
            0..100_000 => 0.0,
            100_000..10_000_000 => 0.3,
            _ => 1.2,
        };
        let folded = ((step - before - 1) as f64).sqrt() * 0.25;
        (own + wait) * weight + folded.min(16.0)
    }
}

/// Pixels for a message: with fewer, most labels do not fit; with these, most do; more are of no use.
const CROWDED: f64 = 36.0;
const ROOMY: f64 = 64.0;
const WIDEST: f64 = 100.0;

/// Widens the steps in focus on a crowded axis, mostly at the cost of later ones.
fn magnify(index: &Index, widths: &mut [(usize, f64)], focus: &Focus, length: f64) {
    let Some(last) = focus.last() else { return };
    // Mail that a paused node reads now has its arrow, and its label, back where it was sent.
    let read = widths.iter().filter(|(step, _)| focus.has(*step));
    let mail = read.filter_map(|(step, _)| index.arrival(*step));
    let sent: Vec<_> = mail
        .filter(|it| index.is_paused(it.to, it.sent as usize))
        .map(|it| it.sent as usize)
        .collect();
    let is_wide = |step: usize| focus.has(step) || sent.contains(&(step - 1));
    let sums = |widths: &[(usize, f64)]| {
        [true, false].map(|inside| {
            let those = widths.iter().filter(|(step, _)| is_wide(*step) == inside);
            those.map(|(_, width)| width).sum::<f64>()
        })
    };
    let [inside, outside] = sums(widths);
    if last == 0 || inside > 0.0 && length / (inside + outside) >= CROWDED {
        return;
    }
    // What is not told yet gets at most a tenth of the axis.
    let (told, later) = widths.split_at_mut(widths.partition_point(|(step, _)| *step <= last));
    let sum = |widths: &[(usize, f64)]| widths.iter().map(|(_, width)| width).sum::<f64>();
    let factor = (sum(told) / sum(later) / 9.0).min(0.35);
    later.iter_mut().for_each(|(_, width)| *width *= factor);
    let [inside, outside] = sums(widths);
    // The other arrows need some pixels each to stay apart.
    let spare = (1.0 - outside * 10.0 / length).clamp(0.3, 0.6);
    let share = (inside * ROOMY / length).min(spare);
    let factor = (share / (1.0 - share) * outside / inside).max(1.0);
    widths.iter_mut().filter(|(step, _)| is_wide(*step)).for_each(|(_, width)| *width *= factor);
}

/// Lists the steps in which a node first does something of a kind, or first hears from another.
fn firsts(index: &Index, steps: &Range<usize>) -> Vec<usize> {
    let mut seen = Vec::new();
    let is_first = |step: &usize| {
        let known = seen.len();
        let events = index.events_between(*step, *step).iter();
        let did = events.map(|(_, event)| (event.node, event.node, event.verb.name));
        for kind in did.chain(index.arrival(*step).map(|line| (line.from, line.to, ""))) {
            if !seen.contains(&kind) {
                seen.push(kind);
            }
        }
        seen.len() > known
    };
    steps.clone().filter(is_first).collect()
}
