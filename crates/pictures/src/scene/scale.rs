//! One time axis for several runs: the same moment has the same place in each.

use faultline_engine::{Index, Timeline};
use faultline_kernel::{Span, sorted};

use super::frame::Frame;
use super::story::{Focus, Story};
use super::track::{LONG, Track, Zoom};

/// A step's time, and the number of earlier steps at that time.
type Instant = (Span, usize);

/// The axis length for which steps are chosen when the real length is unknown.
const USUAL: f64 = 1_000.0;

#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    /// Every drawn step of any run, with its position as a fraction of the axis.
    moments: Vec<(Instant, f64)>,
    length: f64,
}

impl Scale {
    /// Creates the axis that covers each run up to its current step.
    pub fn of(runs: &[&Timeline]) -> Scale {
        Scale::up_to(&runs.iter().map(|run| (*run, run.position())).collect::<Vec<_>>(), USUAL)
    }

    /// Creates the axis for runs up to the given steps. Before scaling to fit, no step is narrower than in its own run.
    pub(super) fn up_to(runs: &[(&Timeline, usize)], length: f64) -> Scale {
        let mut steps = Vec::new();
        for (nth, (run, last)) in runs.iter().enumerate() {
            let places = story(run, *last, length).places(&Focus::default(), length);
            steps.extend(
                places
                    .windows(2)
                    .map(|pair| (instant(run.index(), pair[1].0), nth, pair[1].1 - pair[0].1)),
            );
        }
        sorted::sort_by_key(&mut steps, |(instant, ..)| *instant);
        let (mut moments, mut ends, mut x) =
            (vec![((Span::ZERO, 0), 0.0)], vec![0.0; runs.len()], 0.0);
        for at_once in steps.chunk_by(|one, other| one.0 == other.0) {
            x = at_once.iter().map(|(_, run, width)| ends[*run] + width).fold(x + 1.0, f64::max);
            at_once.iter().for_each(|(_, run, _)| ends[*run] = x);
            moments.push((at_once[0].0, x));
        }
        moments.iter_mut().for_each(|(_, place)| *place /= x.max(1.0));
        Scale { moments, length }
    }

    /// Lists the start time, and each time at which something happens after a long wait.
    pub fn marks(&self) -> impl Iterator<Item = Span> {
        let times = || self.moments.iter().map(|((time, _), _)| *time);
        let later = times().zip(times().skip(1));
        let later = later.filter(|(before, time)| time.minus(*before) >= LONG);
        times().next().into_iter().chain(later.map(|(_, time)| time))
    }

    /// Returns the x coordinate of `time` in a drawing.
    pub fn x(&self, frame: &Frame, time: Span) -> f64 {
        frame.start() + self.place((time, 0)) * frame.reach()
    }

    fn place(&self, instant: Instant) -> f64 {
        let at = self.moments.partition_point(|(moment, _)| *moment < instant);
        self.moments.get(at).map_or(1.0, |(_, x)| *x)
    }

    /// Lays out the steps of one of the scale's runs, on an axis of `length` pixels.
    pub(super) fn track(&self, run: &Timeline, last: usize, zoom: Zoom, length: f64) -> Track {
        let story = story(run, last, self.length);
        let mut places = story.places(&Focus::default(), length);
        places
            .iter_mut()
            .for_each(|(step, x)| *x = self.place(instant(run.index(), *step)) * length);
        Track::new(places, story, last, zoom, length)
    }
}

fn story(run: &Timeline, last: usize, length: f64) -> Story<'_> {
    Story::of_run(run, last, &Focus::default(), length)
}

fn instant(index: &Index, step: usize) -> Instant {
    let time = index.time(step);
    (time, step - if time.is_zero() { 0 } else { index.first_after(time.minus(Span::us(1))) })
}

#[cfg(test)]
mod tests {
    use faultline_engine::Script;

    use super::*;

    fn run(fencing: &str) -> Timeline {
        let script =
            faultline_lessons::scripts::find("the-lock-that-expired").expect("a script").text;
        let script = script.replace("set fencing off", &format!("set fencing {fencing}"));
        let mut run = Script::parse(&script).expect("it can be read").play().timeline;
        let _ = run.play(faultline_engine::Until::Quiet);
        run
    }

    #[test]
    fn a_moment_has_one_place_in_both_runs() {
        let (left, right) = (run("off"), run("on"));
        let scale = Scale::of(&[&left, &right]);
        let tracks = [&left, &right].map(|run| scale.track(run, run.len(), Zoom::Whole, 500.0));
        for (run, track) in [&left, &right].iter().zip(&tracks) {
            let xs: Vec<f64> = (0..=run.len()).map(|step| track.x(step)).collect();
            assert!(xs.windows(2).all(|pair| pair[0] < pair[1]), "{xs:?}");
            assert!(xs[0] == 0.0 && track.end() <= 500.0 + 1e-9);
        }
        assert_eq!(tracks[0].x(5), tracks[1].x(5));
        assert!(tracks.iter().any(|track| track.end() > 499.0));
        assert!(scale.marks().count() > 1);
    }
}
