//! The horizontal axis.
//!
//! Time is not to scale. Left of the playhead, every step is wide enough to read, and all long waits
//! have the same width. Right of it the axis is logarithmic: the next ten milliseconds matter as much
//! as the next ten seconds.

use super::digits::decimal;
use super::story::{Focus, Story};
use crate::engine::Index;
use crate::kernel::Span;
use crate::words::{Lang, Ui, narrate};

/// The layout begins at a multiple of this, so that steps keep their coordinates while the playhead
/// moves on.
const CHUNK: usize = 32;

/// Steps laid out before the first visible one, so that its labels do not change when it becomes the
/// first.
const LEAD: usize = 8;

/// Longer waits are drawn with a break.
pub(super) const LONG: Span = Span::ms(500);

/// The steps of the layout and their positions.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    /// Whether the layout begins at the start of the run.
    pub is_whole: bool,
    /// The first visible step.
    pub first_visible: usize,
    /// Steps and their places, in order. Those in between are folded.
    places: Vec<(usize, f64)>,
    /// The steps that are drawn, in order. The last is the current one.
    drawn: Vec<usize>,
    /// Whether routine steps recede.
    pub(super) is_dense: bool,
}

/// The most causes that are drawn for a current step inside a fold.
const CAUSES_IN_A_FOLD: usize = 16;

impl Track {
    /// Lays out the steps up to `position`, of which the last ones fill `past` pixels. With `fit`, the whole run does.
    pub fn of(index: &Index, position: usize, past: f64, fit: bool) -> Track {
        let position = position.min(index.len());
        if fit {
            return Track::fitted(index, position, past, &Focus::default());
        }
        let advance = |step: usize| advance(index.time(step).minus(index.time(step - 1)));
        let mut first_visible = position;
        let mut filled = 0.0;
        while first_visible > 0 && filled <= past {
            filled += advance(first_visible);
            first_visible -= 1;
        }
        let base = first_visible.saturating_sub(LEAD) / CHUNK * CHUNK;
        let mut places = vec![(base, 0.0)];
        let mut x = 0.0;
        // Some steps ahead have places too, so that the playhead can be dragged there.
        for step in base + 1..=index.len().min(position + CHUNK) {
            x += advance(step);
            places.push((step, x));
        }
        Track {
            is_whole: base == 0,
            first_visible,
            places,
            drawn: (base..=position).collect(),
            is_dense: false,
        }
    }

    /// Lays out the whole run on `length` pixels.
    pub(super) fn fitted(index: &Index, position: usize, length: f64, focus: &Focus) -> Track {
        let mut story = Story::of(index, focus, length);
        let (places, is_dense) = (story.places(focus, length), story.is_dense());
        story.steps.retain(|step| *step <= position);
        if !story.add([position], story.steps.len() + CAUSES_IN_A_FOLD) {
            story.insert(position);
        }
        Track { is_whole: true, first_visible: 0, places, drawn: story.steps, is_dense }
    }

    /// Puts all steps of a run at these places.
    pub(super) fn at(xs: Vec<f64>) -> Track {
        let (drawn, places) = ((0..xs.len()).collect(), xs.into_iter().enumerate().collect());
        Track { is_whole: true, first_visible: 0, places, drawn, is_dense: false }
    }

    /// Lists the drawn steps, each after the one before it.
    pub fn steps(&self) -> impl Iterator<Item = (usize, usize)> {
        let before = self.drawn.iter().take(1).chain(&self.drawn);
        before.copied().zip(self.drawn.iter().copied())
    }

    pub fn has(&self, step: usize) -> bool {
        self.drawn.binary_search(&step).is_ok()
    }

    /// The first step of the layout.
    pub fn base(&self) -> usize {
        self.drawn[0]
    }

    /// Returns a step's place. Folded steps share their fold evenly; those before the layout are at its left end.
    pub fn x(&self, step: usize) -> f64 {
        let after = self.places.partition_point(|(placed, _)| *placed <= step);
        let Some(&(before, x)) = self.places[..after].last() else { return -48.0 };
        self.places
            .get(after)
            .map_or(x, |(next, to)| x + (to - x) * (step - before) as f64 / (next - before) as f64)
    }

    /// Finds the step nearest to a place.
    pub(super) fn step_at(&self, x: f64) -> usize {
        let after = self.places.partition_point(|(_, at)| *at <= x).max(1);
        let (before, from) = self.places[after - 1];
        self.places.get(after).map_or(before, |(next, to)| {
            before + ((x - from) / (to - from) * (next - before) as f64).round() as usize
        })
    }

    /// Picks the changes of a value that are drawn. Of a fold that has many, only the last one is.
    pub(super) fn changes<'c, T>(&self, changes: &'c [(u32, T)]) -> Vec<&'c (u32, T)> {
        let until = |step| changes.partition_point(|(since, _)| *since as usize <= step);
        let mut seen: Vec<_> = changes[..until(self.base())].last().into_iter().collect();
        for (before, step) in self.steps().skip(1) {
            let first =
                if is_busy(changes, before, step) { until(step - 1) - 1 } else { until(before) };
            seen.extend(&changes[first..until(step)]);
        }
        seen
    }

    /// The playhead.
    pub fn end(&self) -> f64 {
        self.x(self.drawn[self.drawn.len() - 1])
    }
}

/// Tells whether a value changes too often between two steps to draw each change.
pub(super) fn is_busy<T>(changes: &[(u32, T)], before: usize, step: usize) -> bool {
    let first = changes.partition_point(|(since, _)| *since as usize <= before);
    changes.get(first + 8).is_some_and(|(since, _)| (*since as usize) < step)
}

/// The width of a step after this wait.
fn advance(wait: Span) -> f64 {
    match wait.as_us() {
        0 => 28.0,
        1..1_000 => 48.0,
        1_000..10_000 => 60.0,
        10_000..100_000 => 68.0,
        100_000..500_000 => 76.0,
        500_000..10_000_000 => 112.0,
        10_000_000..60_000_000 => 128.0,
        _ => 144.0,
    }
}

/// Later moments share the end of the axis.
const FURTHEST: Span = Span::s(120);

/// Shorter waits are roughly linear on the logarithmic axis.
const BEND: Span = Span::ms(4);

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ahead {
    pub start: f64,
    pub width: f64,
}

impl Ahead {
    /// The position of the moment after `span`.
    pub fn x(&self, span: Span) -> f64 {
        let reach = (1.0 + span.as_s() / BEND.as_s()).ln() / Self::bends();
        self.start + self.width * reach.min(1.0)
    }

    /// The moment at a position, to two significant digits.
    pub fn span(&self, x: f64) -> Span {
        let reach = ((x - self.start) / self.width).clamp(0.0, 1.0);
        rounded(((reach * Self::bends()).exp() - 1.0) * BEND.as_us() as f64)
    }

    fn bends() -> f64 {
        (1.0 + FURTHEST.as_s() / BEND.as_s()).ln()
    }
}

/// To two significant digits.
fn rounded(us: f64) -> Span {
    if us < 1.0 {
        return Span::ZERO;
    }
    let unit = 10f64.powi((us.log10().floor() as i32 - 1).max(0));
    Span::us(((us / unit).round() * unit) as u64)
}

/// To at most three significant digits: `24.9 s`.
pub fn duration(span: Span) -> String {
    let us = span.as_us();
    let (unit, name) = match us {
        0 => return "0 s".into(),
        1..1_000 => return format!("{us} µs"),
        1_000..1_000_000 => (1_000, "ms"),
        1_000_000..120_000_000 => (1_000_000, "s"),
        120_000_000..600_000_000 if !us.is_multiple_of(60_000_000) => (1_000_000, "s"),
        120_000_000..7_200_000_000 => (60_000_000, "min"),
        _ => (3_600_000_000, "h"),
    };
    let (part, places) = match us / unit {
        0..10 => (unit / 100, 2),
        10..100 => (unit / 10, 1),
        _ => (unit, 0),
    };
    format!("{} {name}", decimal((us.saturating_add(part / 2) / part) as i64, places))
}

/// Tells the time since a run's start: to the millisecond at first, in larger units from ten minutes on.
pub fn clock(lang: Lang, time: Span) -> String {
    if time >= Span::s(600) {
        return narrate::span(lang, time);
    }
    let ms = time.as_us() / 1_000;
    (Ui::of(lang).clock)(&format!("{}.{:03}", ms / 1_000, ms % 1_000))
}

/// `125.678 s`; from ten minutes on, `12:05.678` or `24:04:08`.
pub fn moment(time: Span) -> String {
    let ms = time.as_us() / 1_000;
    let (minutes, s, ms) = (ms / 60_000, ms / 1_000 % 60, ms % 1_000);
    match minutes {
        0..10 => format!("{}.{ms:03} s", minutes * 60 + s),
        10..100 => format!("{minutes}:{s:02}.{ms:03}"),
        _ => format!("{}:{:02}:{s:02}", minutes / 60, minutes % 60),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn times_read_well() {
        for (span, text) in [
            (Span::ZERO, "0 s"),
            (Span::us(250), "250 µs"),
            (Span::us(12_340), "12.3 ms"),
            (Span::ms(2_000), "2 s"),
            (Span::ms(24_912), "24.9 s"),
            (Span::ms(160_015), "160 s"),
            (Span::s(600), "10 min"),
        ] {
            assert_eq!(duration(span), text);
        }
        assert_eq!(moment(Span::ms(12_345)), "12.345 s");
        assert_eq!(moment(Span::ms(125_678)), "125.678 s");
        assert_eq!(moment(Span::ms(725_678)), "12:05.678");
    }

    #[test]
    fn the_way_ahead_is_walked_back() {
        let ahead = Ahead { start: 700.0, width: 300.0 };
        for ms in [1u64, 7, 40, 900, 12_000, 60_000] {
            let there = ahead.span(ahead.x(Span::ms(ms))).as_s();
            assert!((there / Span::ms(ms).as_s() - 1.0).abs() < 0.06, "{ms}: {there}");
        }
        assert_eq!(ahead.span(600.0), Span::ZERO);
        assert!(ahead.x(Span::LONGEST) <= 1000.0);
    }
}
