//! The figures' horizontal axes, which meet at each of the machine's steps, at “now” and at the end.

use faultline_engine::words::Lang;
use faultline_kernel::sorted;

use super::Viewer;
use super::choice::Choice;
use crate::scene::Track;
use crate::scene::causes::Causes;
use crate::scene::causes::spacing::{BLOCK, MOST_READ, STEP, WAIT};
use crate::scene::track::LONG;

/// The widths that a long wait of the machine may have. The widest that leaves the other steps their room is taken.
const WAITS: [f64; 5] = [420.0, 320.0, 230.0, 160.0, 110.0];
/// The factor by which the other steps are stretched before a wait grows.
const ROOMY: f64 = 1.15;

/// Steps and their x coordinates, in order.
type Places = Vec<(usize, f64)>;

impl Choice<'_> {
    pub(super) fn least_length(&self, lang: Lang) -> f64 {
        self.places(WAIT, lang).1
    }

    /// Spreads each figure over `length` pixels. An axis ends one step after its run, so that the last bars have room.
    pub(super) fn tracks(&self, length: f64, lang: Lang) -> Vec<Track> {
        let mut layouts = WAITS.into_iter().map(|wait| self.places(wait, lang));
        let roomy = layouts.find(|(_, least)| least * ROOMY <= length);
        let (places, least) = roomy.unwrap_or_else(|| self.places(WAIT, lang));
        let track = |(mut places, figure): (Places, &Causes<'_>)| {
            places.iter_mut().for_each(|(_, x)| *x *= length / least);
            let (first, last) = (places[0].0, figure.last);
            let stations = places.iter().map(|(step, _)| *step).filter(|step| *step <= last);
            let drawn = if last - first > MOST_READ {
                stations.collect()
            } else {
                (first..=last).collect()
            };
            Track::whole(places, drawn)
        };
        places.into_iter().zip(&self.figures).map(track).collect()
    }

    /// Lists the steps of a figure that have the same x coordinate in all figures. The step after “now” stands for “now”.
    fn anchors(&self, nth: usize) -> Vec<usize> {
        let now = self.viewers[nth].now + 1;
        let end = self.goes_on().then(|| self.figures[nth].last.max(now) + 1);
        self.shown[nth].iter().copied().chain([now]).chain(end).collect()
    }

    /// Places every step as far left as its run and the anchors allow. Also returns the length of the axes.
    fn places(&self, wait: f64, lang: Lang) -> (Vec<Places>, f64) {
        let mut axes = Vec::new();
        for (nth, figure) in self.figures.iter().enumerate() {
            axes.push(Axis::new(figure, self.anchors(nth), self.viewers[nth], lang));
        }
        let mut x = 0.0;
        for nth in 0..axes[0].anchors.len() {
            let least = match self.folded.get(nth) {
                Some(1..) => wait.min(BLOCK),
                Some(0) if self.silence_before(nth).is_some() => wait,
                _ => STEP,
            };
            x = axes.iter_mut().map(|axis| axis.advance(nth)).fold(x + least, f64::max);
            axes.iter_mut().for_each(|axis| axis.align(nth, x));
        }
        (axes.into_iter().map(|axis| axis.places).collect(), x)
    }
}

/// A figure's axis while it is laid out.
struct Axis<'a> {
    figure: &'a Causes<'a>,
    anchors: Vec<usize>,
    /// The steps that get a place, in order.
    stations: Vec<usize>,
    /// Pairs of steps, and the least distance between them.
    spans: Vec<([usize; 2], f64)>,
    places: Places,
}

impl<'a> Axis<'a> {
    fn new(figure: &'a Causes<'a>, anchors: Vec<usize>, viewer: Viewer, lang: Lang) -> Axis<'a> {
        let now = viewer.now;
        let (index, end) = (figure.run.index(), anchors[anchors.len() - 1]);
        let mut stations = [&figure.steps[..], &anchors, &[now.max(1)]].concat();
        sorted::sort(&mut stations);
        stations.dedup();
        let mut spans = figure.spans(end, lang);
        // News begins a bar, which lasts until the next news of its node.
        let mut news = figure.steps.iter().copied().filter(|step| index.is_news(*step));
        while let Some(step) = news.next() {
            let next = news.clone().find(|next| index.node(*next) == index.node(step));
            spans.push(next.map_or(([step, end], BLOCK), |next| ([step, next], WAIT)));
            // “Now” cuts the machine's bar in two.
            if end > now + 1
                && index.node(step) == Some(viewer.node)
                && next.is_none_or(|next| next > now)
            {
                spans.push(([step, now + 1], 1.5 * BLOCK));
            }
        }
        Axis { figure, anchors, places: vec![(stations[0] - 1, 0.0)], stations, spans }
    }

    /// Places the steps up to the `nth` anchor, and returns the anchor's x coordinate.
    fn advance(&mut self, nth: usize) -> f64 {
        for &step in &self.stations[self.places.len() - 1..] {
            let place = |first: usize| self.places.iter().find(|(placed, _)| *placed == first);
            let ended = self.spans.iter().filter(|([_, last], _)| *last == step);
            let least = ended.filter_map(|([first, _], w)| Some(place(*first)?.1 + w));
            let x = least.fold(self.places[self.places.len() - 1].1 + STEP, f64::max);
            self.places.push((step, x));
            if step == self.anchors[nth] {
                break;
            }
        }
        self.places[self.places.len() - 1].1
    }

    /// Moves the `nth` anchor right to `x`. The room that this adds goes to the longest wait since the anchor before.
    fn align(&mut self, nth: usize, x: f64) {
        let last = self.places.len() - 1;
        let begun = nth.checked_sub(1).map_or(0, |before| self.anchors[before]);
        let (mut longest, mut moved) = (LONG, last);
        for at in (1..=last).filter(|at| self.places[*at].0 > begun) {
            let [before, step] = [at - 1, at].map(|at| self.places[at].0.min(self.figure.last));
            let waited = self.figure.time_between(before, step);
            if waited >= longest {
                (longest, moved) = (waited, at);
            }
        }
        let slack = x - self.places[last].1;
        self.places[moved..last].iter_mut().for_each(|(_, x)| *x += slack);
        self.places[last].1 = x;
    }
}
