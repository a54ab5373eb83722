//! One time axis for several runs: the same moment has the same place in each.

use super::frame::Frame;
use super::track::{LONG, Track};
use crate::engine::{Index, Timeline};
use crate::kernel::Span;
use crate::sorted;

#[derive(Clone, Debug, PartialEq)]
pub struct Scale {
    /// Every moment of any run, and the place of its first step, as a part of the axis.
    moments: Vec<(Span, f64)>,
    /// The distance of steps at the same moment.
    tie: f64,
}

/// The distance of steps at the same moment, compared with [`gap`].
const TIE: f64 = 8.0;

/// How far apart steps stand. Ten times the time is one step further, so a long wait takes little room.
fn gap(wait: Span) -> f64 {
    TIE + 12.0 * (1.0 + wait.as_us() as f64 / 100.0).log10()
}

impl Scale {
    /// Up to the current step of each run.
    pub fn of(runs: &[&Timeline]) -> Scale {
        let mut times: Vec<(Span, usize)> = Vec::new();
        for run in runs {
            times.extend(ties(run.index(), run.position()));
        }
        sorted::sort(&mut times);
        // Of each moment, the most steps that any run has there.
        let mut most: Vec<(Span, usize)> = Vec::new();
        for (time, ties) in times {
            match most.last_mut() {
                Some(last) if last.0 == time => last.1 = ties,
                _ => most.push((time, ties)),
            }
        }
        let (mut x, mut before) = (0.0, None);
        let mut moments = Vec::with_capacity(most.len());
        for (time, ties) in most {
            x += before.map_or(0.0, |before| gap(time.minus(before)));
            moments.push((time, x));
            x += (ties - 1) as f64 * TIE;
            before = Some(time);
        }
        let whole = x.max(1.0);
        moments.iter_mut().for_each(|(_, x)| *x /= whole);
        Scale { moments, tie: TIE / whole }
    }

    /// The moments at which something happens again after a long wait.
    pub fn marks(&self) -> impl Iterator<Item = Span> {
        let times = || self.moments.iter().map(|(time, _)| *time);
        let later = times().zip(times().skip(1));
        let later = later.filter(|(before, time)| time.minus(*before) >= LONG);
        times().next().into_iter().chain(later.map(|(_, time)| time))
    }

    /// Where a moment stands in a drawing.
    pub fn x(&self, frame: &Frame, time: Span) -> f64 {
        frame.start() + self.place(time) * frame.reach()
    }

    fn place(&self, time: Span) -> f64 {
        let at = self.moments.partition_point(|(moment, _)| *moment < time);
        self.moments.get(at).map_or(1.0, |(_, x)| *x)
    }

    /// The steps of a run that has a part in it, on an axis of this length.
    pub(super) fn track(&self, run: &Timeline, length: f64) -> Track {
        let x = |(time, ties): (Span, usize)| {
            (self.place(time) + (ties - 1) as f64 * self.tie) * length
        };
        Track::at(ties(run.index(), run.position()).map(x).collect())
    }
}

/// For each step its time, and how many steps happened at that time so far.
fn ties(index: &Index, last: usize) -> impl Iterator<Item = (Span, usize)> {
    let mut before = (Span::ZERO, 0);
    (0..=last).map(move |step| {
        let time = index.time(step);
        before = (time, if time == before.0 { before.1 + 1 } else { 1 });
        before
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::Script;

    fn run(fencing: &str) -> Timeline {
        let script = crate::scripts::find("the-lock-that-expired").expect("a script").text;
        let script = script.replace("set fencing off", &format!("set fencing {fencing}"));
        let mut run = Script::parse(&script).expect("it can be read").play().timeline;
        let _ = run.play(crate::engine::Until::Quiet);
        run
    }

    #[test]
    fn a_moment_has_one_place_in_both_runs() {
        let (left, right) = (run("off"), run("on"));
        let scale = Scale::of(&[&left, &right]);
        let tracks = [&left, &right].map(|run| scale.track(run, 500.0));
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
