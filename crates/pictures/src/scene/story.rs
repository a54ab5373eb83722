//! Chooses the steps to draw when a whole run has to fit, and their widths.
//!
//! A step is drawn with its causes or not at all.
//! The choice does not depend on the playhead, so nothing moves while the user scrubs.
//!
//! Repeats are always folded, and other steps only when there is no room. The steps of a lesson's
//! part or of “Why?” are chosen first, then news (`run::news`): steps that change the score,
//! break a law, are a fault, or refuse a request.

use std::ops::Range;

use faultline_engine::{Index, News, Timeline};
use faultline_kernel::sorted;

use super::repeats::{LONG_RUN, Repeats};
use crate::faults::ShownFault;
use crate::key_moments::KeyMoment;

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
}

/// The most steps that are drawn, even if texts name more.
const MOST: usize = 240;

/// Counts the steps that an axis of `length` pixels has room for.
pub(super) fn capacity(last: usize, length: f64) -> usize {
    // Draw fewer steps of a long run, because it is laid out again and again while it grows.
    let most = if last > LONG_RUN { 48 } else { 120 };
    ((length / 8.0) as usize).clamp(40, most)
}

/// A set of steps in ascending order.
pub(super) struct Story<'a> {
    index: &'a Index,
    last: usize,
    pub(super) steps: Vec<usize>,
    pub(super) repeats: Repeats,
    /// The first and last steps of faults and waste, which need room for their names.
    outages: Vec<(usize, usize)>,
    /// The steps of the key moments, which need room for their numbers.
    numbered: Vec<usize>,
}

impl<'a> Story<'a> {
    /// Chooses the steps to draw up to `last`, including the key moments and the latest faults.
    pub(super) fn of_run(run: &'a Timeline, last: usize, focus: &Focus, length: f64) -> Story<'a> {
        let faults: Vec<_> =
            ShownFault::up_to(run, last).rev().take(capacity(last, length) / 3).collect();
        let numbered: Vec<_> =
            KeyMoment::up_to(run, last).iter().map(|moment| moment.step).collect();
        let key: Vec<_> =
            numbered.iter().copied().chain(faults.iter().map(|fault| fault.step)).collect();
        let end = |fault: &ShownFault| {
            fault.end(run, fault.links.first().copied()).unwrap_or(last).min(last)
        };
        let outages =
            faults.iter().filter(|fault| fault.lasts()).map(|fault| (fault.step, end(fault)));
        let outages = outages
            .filter(|(first, last)| run.index().time(*first) < run.index().time(*last))
            .chain(run.waste(last).map(|waste| (waste.steps.0 as usize, waste.steps.1 as usize)))
            .collect();
        Story { outages, numbered, ..Story::of(run.index(), last, focus, &key, length) }
    }

    /// Chooses the steps to draw up to `last`. The `key` steps are always included.
    pub(super) fn of(
        index: &'a Index,
        last: usize,
        focus: &Focus,
        key: &[usize],
        length: f64,
    ) -> Story<'a> {
        let room = capacity(last, length);
        let part = focus.part.as_ref().map_or(0..0, |part| part.start..part.end.min(last + 1));
        let named: Vec<_> =
            focus.named.iter().chain(key).copied().filter(|step| *step <= last).collect();
        let first_steps = first_occurrences(index, &part);
        let repeats = Repeats::of(index, last, &[&named[..], &first_steps].concat());
        let mut story = Story {
            index,
            last,
            steps: vec![0],
            repeats,
            outages: Vec::new(),
            numbered: Vec::new(),
        };
        if story.add(story.without_repeats(1..last + 1, room), room) {
            return story;
        }
        for step in named.into_iter().chain(story.without_repeats(last..last + 1, 1)) {
            if !story.add([step], if last > LONG_RUN { 2 * room } else { MOST }) {
                story.insert(step);
            }
        }
        story.add(story.without_repeats(part.clone(), room), room);
        story.add_each(&mut first_steps.into_iter(), MOST);
        story.add_each(&mut part.filter(|step| index.is_news(*step)), MOST);
        for kind in [News::Fault, News::Money, News::State] {
            let news = index
                .news()
                .iter()
                .rev()
                .filter(|(step, news)| *news == kind && *step as usize <= last);
            story.add_each(&mut news.map(|(step, _)| *step as usize), room);
        }
        story.add_each(&mut first_occurrences(index, &(1..last.min(MOST))).into_iter(), room);
        story.unfold(room);
        story
    }

    /// Lists the `steps` that are not repeats, at most `room + 1` of them.
    fn without_repeats(&self, steps: Range<usize>, room: usize) -> Vec<usize> {
        steps.filter(|step| !self.repeats.has(*step)).take(room + 1).collect()
    }

    /// Opens the folds that still fit, the shortest first.
    fn unfold(&mut self, room: usize) {
        let ends = self.steps.iter().copied().skip(1).chain([self.last + 1]);
        let folds =
            self.steps.iter().zip(ends).map(|(at, end)| self.without_repeats(at + 1..end, room));
        let mut folds: Vec<_> = folds.collect();
        sorted::sort_by_key(&mut folds, Vec::len);
        for fold in folds {
            self.add(fold, room);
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

    /// Returns whether there are so many steps that routine steps should be drawn faintly.
    pub(super) fn is_dense(&self) -> bool {
        self.steps.len() > 64
    }

    /// Counts the messages that end in the steps.
    pub(super) fn messages(&self) -> usize {
        self.steps.iter().filter(|step| self.index.arrival(**step).is_some()).count()
    }

    /// Spreads the steps, and the end of the run, over at most `length` pixels.
    pub(super) fn places(&self, focus: &Focus, length: f64) -> Vec<(usize, f64)> {
        let unit = |places: &[(usize, f64)]| (length / places[places.len() - 1].1).min(WIDEST);
        let plain = unit(&self.measured(focus, 1.0, 3.0, 0.0));
        let in_focus = self.steps.iter().filter(|step| focus.has(**step)).count();
        let magnified = (ROOMY.min(length / in_focus as f64) / plain).clamp(1.0, 4.0);
        let block = (BLOCK.min(length / 5.0) / plain).min(6.0);
        let number = NUMBER.min(length / 14.0) / unit(&self.measured(focus, magnified, block, 0.0));
        let mut places = self.measured(focus, magnified, block, number);
        let unit = unit(&places);
        places.iter_mut().for_each(|(_, x)| *x *= unit);
        places
    }

    /// Places each step as far left as possible. The limits are the previous step, the sending of its message, the
    /// blocks that it ends, and the previous key moment's number. The unit is the width of a request.
    fn measured(
        &self,
        focus: &Focus,
        magnified: f64,
        block: f64,
        number: f64,
    ) -> Vec<(usize, f64)> {
        let (index, mut places) = (self.index, vec![(0, 0.0)]);
        let repeats = self.repeats.rows.iter().map(|row| (row.span().0 - 1, row.span().1));
        let blocks: Vec<_> = repeats.chain(self.outages.iter().copied()).collect();
        for &step in self.steps.iter().chain([&self.last]) {
            let (before, from) = places[places.len() - 1];
            if step == before {
                continue;
            }
            let place = |step| places[places.partition_point(|(placed, _)| *placed <= step) - 1].1;
            let weight = match focus.has(step) {
                true => magnified,
                false if index.makes_news(step) => 1.0,
                false => {
                    if self.is_dense() {
                        0.5
                    } else {
                        0.8
                    }
                }
            };
            let wait = match index.time(step).minus(index.time(before)).as_us() {
                0..100_000 => 0.0,
                100_000..10_000_000 => 0.3,
                _ => 0.7,
            };
            let share = if self.repeats.has(before + 1) { 0.08 } else { 0.25 };
            let folded = (((step - before - 1) as f64).sqrt() * share).min(8.0);
            let after_sending = index.arrival(step).map(|line| place(line.sent as usize) + weight);
            let ended = blocks
                .iter()
                .filter(|(first, last)| *first < step && (before + 1..=step).contains(last));
            let numbers = self.numbered.windows(2).find(|pair| pair[1] == step);
            let least = ended.map(|(first, _)| place(*first) + block).chain(after_sending);
            let least = least.chain(numbers.map(|pair| place(pair[0]) + number));
            places.push((step, least.fold(from + 0.25 * weight + wait + folded, f64::max)));
        }
        places
    }
}

/// The width of a message at which most labels fit, in pixels. More than `WIDEST` is of no use.
const ROOMY: f64 = 56.0;
const WIDEST: f64 = 140.0;
/// Pixels for the text of a block.
const BLOCK: f64 = 140.0;
/// Pixels between two key moments.
const NUMBER: f64 = 24.0;

/// Lists the steps in which a node first does something of a kind, or first hears from another.
fn first_occurrences(index: &Index, steps: &Range<usize>) -> Vec<usize> {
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
