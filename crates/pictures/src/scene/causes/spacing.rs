//! The horizontal axis of the figure: each cause gets the room that its text needs, and long waits show their length.

use faultline_engine::words::{Lang, narrate};
use faultline_kernel::Span;

use super::Causes;
use crate::scene::labels::{Face, LINE, Placer, Rect, width};
use crate::scene::plan::short_phrase;
use crate::scene::track::{LONG, rounded};
use crate::scene::{Break, Plan, Track};

/// The widths of a step, a long wait and a fault's block, before all are stretched to fill the axis.
pub(super) const STEP: f64 = 20.0;
pub(super) const WAIT: f64 = 64.0;
pub(super) const BLOCK: f64 = 110.0;
/// The number of steps above which the lanes' states are read only at the drawn steps.
pub(super) const MOST_READ: usize = 600;

impl Causes<'_> {
    pub(super) fn time_between(&self, first: usize, last: usize) -> Span {
        self.run.index().time(last).minus(self.run.index().time(first))
    }

    /// Lists the drawn steps, with the start and the end of the figure.
    fn stations(&self) -> Vec<usize> {
        let mut steps = [&[0], &self.steps[..], &[self.last]].concat();
        steps.dedup();
        steps
    }

    /// Returns the shortest wait that gets a label. Waits much shorter than the longest wait are not informative.
    fn long_wait(&self) -> Span {
        let waits = self.steps.windows(2).map(|pair| self.time_between(pair[0], pair[1]).as_us());
        Span::us(waits.max().unwrap_or(0) / 10).clamp(LONG, Span::s(5))
    }

    /// Tells whether a step ends a claim of its node, whose bar needs room for its text.
    fn ends_claim(&self, step: usize) -> bool {
        let index = self.run.index();
        let has_claim =
            |at| index.claims(at).iter().any(|claim| Some(claim.lane) == index.node(step));
        has_claim(step - 1) && !has_claim(step)
    }

    /// Lists the first and last step of each arrow and block, with the width that it needs. The axis ends at step `end`.
    pub(super) fn spans(&self, end: usize, lang: Lang) -> Vec<([usize; 2], f64)> {
        let mut spans = Vec::new();
        for &number in &self.messages {
            let text = short_phrase(self.run, number)
                .map(|short| self.run.renamed(narrate::phrase(lang, &short)));
            spans.push((
                self.ends(number),
                24.0 + width(&text.unwrap_or_default(), Face::Sans) / 2.0,
            ));
        }
        for fault in &self.outages {
            let repair = fault.end(self.run, fault.links.first().copied());
            spans.push(([fault.step, repair.map_or(end, |repair| repair.min(end))], BLOCK));
        }
        spans
    }

    /// Spreads the steps over `length` pixels.
    /// Hidden steps are interpolated, by time in a long wait and otherwise evenly.
    pub(super) fn track(&self, length: f64, lang: Lang) -> Track {
        let (spans, stations) = (self.spans(self.last, lang), self.stations());
        let mut places = vec![(0, 0.0)];
        for pair in stations.windows(2) {
            let ((before, from), step) = (places[pair[0]], pair[1]);
            let waited = self.time_between(before, step);
            let ended = spans.iter().filter(|([first, last], _)| *first <= before && *last == step);
            let least = if before == 0 {
                STEP / 2.0
            } else if waited >= self.long_wait() || self.ends_claim(step) {
                WAIT
            } else {
                STEP
            };
            let room =
                ended.map(|([first, _], w)| places[*first].1 + w - from).fold(least, f64::max);
            for between in before + 1..=step {
                let by_count = (between - before) as f64 / (step - before) as f64;
                let by_time = self.time_between(before, between).as_s() / waited.as_s();
                let part = if waited < LONG { by_count } else { 0.1 * by_count + 0.9 * by_time };
                places.push((between, from + room * part));
            }
        }
        let stretch = length / places[self.last].1.max(1.0);
        places.iter_mut().for_each(|(_, x)| *x *= stretch);
        Track::whole(
            places,
            if self.last > MOST_READ { stations } else { (0..=self.last).collect() },
        )
    }

    /// Creates a labelled break for each long wait between drawn steps.
    pub(super) fn waits(&self, plan: &Plan<'_>) -> Vec<Break> {
        let (mut waits, mut placer) = (Vec::new(), Placer::default());
        for pair in self.stations()[1..].windows(2) {
            let (before, step) = (pair[0], pair[1]);
            let (from, to) = (plan.track.x(before), plan.track.x(step));
            let (waited, x) = (self.time_between(before, step), from.midpoint(to));
            let text = plan.duration(if waited < Span::s(10) {
                rounded(waited.as_us() as f64)
            } else {
                waited
            });
            let room = Rect::around((x, plan.frame.axis + 15.0), width(&text, Face::Sans), LINE);
            if waited >= self.long_wait() && placer.is_free(&room) {
                let (label, hidden) = (Some(placer.write(&text, room)), step - before - 1);
                waits.push(Break {
                    step,
                    hidden,
                    x,
                    w: to - from,
                    is_repeat: false,
                    is_opaque: false,
                    label,
                });
            }
        }
        waits
    }
}
