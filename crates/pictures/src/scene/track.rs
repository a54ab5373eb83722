//! The horizontal axis.
//!
//! Time is not to scale. Up to the last step that is drawn, each step has the width that it needs, and zooming stretches
//! all alike. Beyond it the axis is logarithmic: the next ten milliseconds matter as much as the next ten seconds.

use faultline_engine::Index;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::Span;

use super::digits::decimal;
use super::repeats::Repeats;
use super::story::{Focus, Story};

/// The shortest wait that is drawn with a break.
pub(super) const LONG: Span = Span::ms(500);
/// The pixels per step at which zooming unfolds folded steps.
const OPENED: f64 = 14.0;
/// The limit on x coordinates. Browsers draw every dash of a line, even far outside the visible area.
const FAR: f64 = 6_000.0;

/// The part of a run that fills the axis.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Zoom {
    #[default]
    Whole,
    /// A range in fractions of the whole run's axis.
    Shares(f64, f64),
    /// A range of steps. Unlike fractions of the axis, it stays the same while a run grows.
    Steps(f64, f64),
}

impl Zoom {
    /// Shows as many steps up to `last` as can be read in full on `length` pixels.
    pub fn up_to(last: usize, length: f64) -> Zoom {
        let count = (length / 56.0).max(6.0).floor();
        let first = (last as f64 - count).max(0.0);
        Zoom::Steps(first, first + count)
    }
}

/// The steps of the layout and their positions.
#[derive(Clone, Debug, PartialEq)]
pub struct Track {
    /// Whether the layout begins at the start of the run.
    pub is_whole: bool,
    /// The first visible step.
    pub first_visible: usize,
    /// Steps and their x coordinates, in order. Steps that are not listed are folded.
    places: Vec<(usize, f64)>,
    /// The drawn steps, in order. The first and the last bound the visible range.
    drawn: Vec<usize>,
    /// Whether the last entry of `drawn` only ends a fold, and is not drawn itself.
    ends_folded: bool,
    /// The step at which the axis ends, and with it the bars that are still open.
    pub(super) last_step: usize,
    pub(super) repeats: Repeats,
    /// The visible range, in fractions of the whole run's axis.
    pub(super) shares: (f64, f64),
    pub(super) is_zoomed: bool,
    /// Whether routine steps are drawn faintly.
    pub(super) is_dense: bool,
    /// The number of messages that the whole run draws, however many of them are in sight.
    pub(super) messages: usize,
}

impl Track {
    /// Lays out the steps up to `position`.
    /// The latest steps fill `past` pixels, or with `fit` the whole run fills them.
    pub fn of(index: &Index, position: usize, past: f64, fit: bool) -> Track {
        let (position, focus) = (position.min(index.len()), Focus::default());
        let story = Story::of(index, index.len(), &focus, &[], past);
        let zoom = if fit { Zoom::Whole } else { Zoom::up_to(position, past) };
        Track::new(story.places(&focus, past), story, position, zoom, past)
    }

    /// Stretches the `places` of a story by a zoom, and chooses the steps up to `last_step` that are then in sight.
    pub(super) fn new(
        mut places: Vec<(usize, f64)>,
        mut story: Story<'_>,
        last_step: usize,
        zoom: Zoom,
        length: f64,
    ) -> Track {
        let (last, messages) = (places[places.len() - 1].0 as f64, story.messages());
        let (from, to) = match zoom {
            Zoom::Shares(from, to) => (from, to),
            Zoom::Steps(from, to) if to - from < last => {
                let beyond = (to - last).max(0.0);
                (place(&places, from - beyond) / length, place(&places, to) / length)
            }
            _ => (0.0, 1.0),
        };
        places.iter_mut().for_each(|(_, x)| *x = (*x - from * length) / (to - from).max(1e-9));
        let first = (step_at(&places, -super::frame::MARGIN) as usize).min(last_step);
        let last =
            (step_at(&places, length + super::frame::RESERVE).ceil() as usize).min(last_step);
        let is_zoomed = to - from < 0.7;
        if is_zoomed {
            let all_fit = (last - first) as f64 * OPENED <= length;
            for pair in places.windows(2) {
                let ((before, left), (after, right)) = (pair[0], pair[1]);
                if all_fit || right - left >= (after - before) as f64 * OPENED {
                    (before.max(first)..=after.min(last)).for_each(|step| _ = story.insert(step));
                }
            }
        }
        story.steps.retain(|step| (first..=last).contains(step));
        story.insert(first);
        let (ends_folded, is_dense) = (story.insert(last), story.is_dense());
        let Story { steps: drawn, repeats, .. } = story;
        Track {
            is_whole: first == 0,
            messages,
            first_visible: first,
            places,
            drawn,
            ends_folded,
            last_step,
            repeats,
            shares: (from, to),
            is_zoomed,
            is_dense,
        }
    }

    /// Makes the axis of steps that have their `places` already, and are all in sight.
    pub(super) fn whole(places: Vec<(usize, f64)>, drawn: Vec<usize>) -> Track {
        Track {
            is_whole: true,
            first_visible: 0,
            last_step: places[places.len() - 1].0,
            places,
            drawn,
            ends_folded: false,
            repeats: Repeats::default(),
            shares: (0.0, 1.0),
            is_zoomed: false,
            is_dense: false,
            messages: 0,
        }
    }

    /// Lists the drawn steps as pairs `(previous, step)`. The first step is paired with itself.
    pub fn steps(&self) -> impl Iterator<Item = (usize, usize)> {
        let before = self.drawn.iter().take(1).chain(&self.drawn);
        before.copied().zip(self.drawn.iter().copied())
    }

    pub fn has(&self, step: usize) -> bool {
        self.drawn.binary_search(&step).is_ok() && !(self.ends_folded && step == self.last_drawn())
    }

    pub(super) fn last_drawn(&self) -> usize {
        self.drawn[self.drawn.len() - 1]
    }

    /// Returns the steps that bound the fold in which a step lies.
    pub(super) fn fold_around(&self, step: usize) -> (usize, usize) {
        let after = self.drawn.partition_point(|drawn| *drawn < step);
        (self.drawn[after.saturating_sub(1)], self.drawn[after.min(self.drawn.len() - 1)])
    }

    /// Returns the first step of the layout.
    pub fn base(&self) -> usize {
        self.drawn[0]
    }

    /// Returns a step's x coordinate. Folded steps are spread evenly over their fold.
    pub fn x(&self, step: usize) -> f64 {
        place(&self.places, step as f64).clamp(-FAR, FAR)
    }

    /// Returns the fractional step at an x coordinate.
    pub(super) fn step_at(&self, x: f64) -> f64 {
        step_at(&self.places, x)
    }

    /// Picks the changes of a value to draw. If a fold has many changes, only its last change is drawn.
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

    /// Returns the x coordinate of the last drawn step.
    pub fn end(&self) -> f64 {
        self.x(self.last_step)
    }
}

fn place(places: &[(usize, f64)], step: f64) -> f64 {
    interpolated(places, step, |(step, x)| (*step as f64, *x))
}

fn step_at(places: &[(usize, f64)], x: f64) -> f64 {
    interpolated(places, x, |(step, x)| (*x, *step as f64))
}

/// Interpolates linearly between points. Outside their range, returns the value of the nearest point.
fn interpolated(places: &[(usize, f64)], at: f64, point: fn(&(usize, f64)) -> (f64, f64)) -> f64 {
    let after = places.partition_point(|place| point(place).0 <= at);
    let (from, low) = point(&places[after.saturating_sub(1)]);
    match places.get(after).map(point) {
        Some((to, high)) if after > 0 => low + (high - low) * (at - from) / (to - from),
        _ => low,
    }
}

/// Tells whether a value changes too often between two steps to draw each change.
pub(super) fn is_busy<T>(changes: &[(u32, T)], before: usize, step: usize) -> bool {
    let first = changes.partition_point(|(since, _)| *since as usize <= before);
    changes.get(first + 8).is_some_and(|(since, _)| (*since as usize) < step)
}

/// The time at the end of the future axis. Later times are clamped to it.
const FURTHEST: Span = Span::s(120);

/// The time below which the logarithmic axis is roughly linear.
const BEND: Span = Span::ms(4);

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ahead {
    pub start: f64,
    pub width: f64,
}

impl Ahead {
    /// Returns the x coordinate of the moment `span` from now.
    pub fn x(&self, span: Span) -> f64 {
        let reach = (1.0 + span.as_s() / BEND.as_s()).ln() / Self::bends();
        self.start + self.width * reach.min(1.0)
    }

    /// Returns the time from now at an x coordinate, to two significant digits.
    pub fn span(&self, x: f64) -> Span {
        let reach = ((x - self.start) / self.width).clamp(0.0, 1.0);
        rounded(((reach * Self::bends()).exp() - 1.0) * BEND.as_us() as f64)
    }

    fn bends() -> f64 {
        (1.0 + FURTHEST.as_s() / BEND.as_s()).ln()
    }
}

/// Rounds microseconds to two significant digits.
pub(super) fn rounded(us: f64) -> Span {
    if us < 1.0 {
        return Span::ZERO;
    }
    let unit = 10f64.powi((us.log10().floor() as i32 - 1).max(0));
    Span::us(((us / unit).round() * unit) as u64)
}

const SECOND: Text = Text::new("s", "秒");

/// Formats a duration with at most three significant digits: `24.9 s`.
pub fn duration(lang: Lang, span: Span) -> String {
    let us = span.as_us();
    let second = SECOND.say(lang);
    let (unit, name) = match us {
        0 => (1_000_000, second),
        1..1_000 => return format!("{us} µs"),
        1_000..1_000_000 => (1_000, "ms"),
        1_000_000..120_000_000 => (1_000_000, second),
        120_000_000..600_000_000 if !us.is_multiple_of(60_000_000) => (1_000_000, second),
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

/// Formats the time since a run's start: to the millisecond at first, in larger units from ten minutes on.
pub fn clock(lang: Lang, time: Span) -> String {
    if time >= Span::s(600) {
        return narrate::span(lang, time);
    }
    let ms = time.as_us() / 1_000;
    format!("{}.{:03} {}", ms / 1_000, ms % 1_000, SECOND.say(lang))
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
            assert_eq!(duration(Lang::En, span), text);
        }
        assert_eq!(duration(Lang::Zh, Span::ms(24_912)), "24.9 秒");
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
