//! Measures probabilities by playing the same script thousands of times, each time with a different seed.
//!
//! A seed decides latencies and random waits, and when the fault begins. The same seeds give the same counts on every
//! machine, and the counts of different seeds can simply be added.

mod fit;
mod measured;
mod tally;

use faultline_kernel::text::Text;
use faultline_kernel::{Rng, Seed, Span};

use crate::script::{Performance, Script};

pub use fit::Logistic;
pub use measured::Measured;
pub(crate) use measured::csv_of;
pub use tally::Tally;

/// The random stream for a script's placeholders. No step has this number, so the stream is independent of the run's.
const BEFORE_THE_RUN: u64 = u64::MAX;

/// An experiment that measures how a probability depends on a parameter.
pub struct Experiment {
    /// The experiment's name on the command line.
    pub name: &'static str,
    pub title: Text,
    /// A description of what happens in the runs.
    pub gloss: Text,
    /// The conclusion that the curves support.
    pub finding: Text,
    /// The label of the x axis: the parameter and its unit.
    pub x: Text,
    /// The label of the y axis: the outcome whose probability is measured.
    pub y: Text,
    pub points: &'static [u64],
    pub curves: &'static [Curve],
    /// The part of the script that all curves share.
    pub script: &'static str,
    /// The test of whether the measured outcome happened in a run, given the value of `x`.
    pub happened: fn(&Performance, u64) -> bool,
    /// Whether to fit a logistic curve to the results.
    pub is_logistic: bool,
}

pub struct Curve {
    /// The curve's name in CSV rows.
    pub name: &'static str,
    pub title: Text,
    /// The lines that come before the experiment's shared script. Those in `end` come after it.
    ///
    /// In a script, `{x}` is the point's value and `{x+1}` is that value plus one. `{0s..5s}` is a random time in that
    /// range, drawn for each seed.
    pub begin: &'static str,
    pub end: &'static str,
}

impl Experiment {
    fn script(&self, curve: &Curve) -> String {
        [curve.begin, self.script, curve.end].concat()
    }

    /// Plays the curve's script for one value of `x` and one seed. Returns `None` if the script does not parse.
    pub fn run(&self, curve: &Curve, x: u64, seed: u64) -> Option<Performance> {
        let text = self.script(curve).replace("{x}", &x.to_string());
        let text = text.replace("{x+1}", &(x + 1).to_string());
        let mut rng = Seed::Number(seed).rng(BEFORE_THE_RUN);
        let mut script = Script::parse(&drawn(&text, &mut rng)).ok()?;
        script.setup.seed = Seed::Number(seed);
        Some(script.play())
    }

    /// Measures every point of `curve` with one seed.
    pub fn measure(&self, curve: &Curve, seed: u64) -> Vec<Tally> {
        let varies = self.script(curve).contains("{x}");
        // If the script is the same for all points, so is the run.
        let shared = if varies { None } else { self.run(curve, 0, seed) };
        let happens = |x: &u64| match &shared {
            Some(run) => (self.happened)(run, *x),
            None => self.run(curve, *x, seed).is_some_and(|run| (self.happened)(&run, *x)),
        };
        let tally = |x| Tally { seeds: 1, hits: happens(x).into() };
        self.points.iter().map(tally).collect()
    }

    /// Fits a logistic curve to `tallies`, if `is_logistic` is set and the probability rises past one half.
    pub fn fit(&self, tallies: &[Tally]) -> Option<Logistic> {
        let chances = self.chances(tallies);
        let rises = chances.first()?.1 < 0.5 && chances.last()?.1 > 0.5;
        if self.is_logistic && rises { Logistic::fit(&chances) } else { None }
    }

    /// Returns each point's `x` value with its measured probability.
    pub fn chances(&self, tallies: &[Tally]) -> Vec<(f64, f64)> {
        self.points.iter().zip(tallies).map(|(x, tally)| (*x as f64, tally.share())).collect()
    }
}

/// Replaces each range such as `{0s..5s}` with a random time in that range.
fn drawn(text: &str, rng: &mut Rng) -> String {
    let mut parts = text.split(['{', '}']);
    let mut drawn = parts.next().unwrap_or_default().to_owned();
    while let (Some(range), Some(rest)) = (parts.next(), parts.next()) {
        let range = range
            .split_once("..")
            .and_then(|(from, to)| Some((from.parse().ok()?, to.parse().ok()?)));
        let time: Option<Span> = range.map(|range| rng.span(range));
        drawn.extend([time.unwrap_or_default().to_string(), rest.to_owned()]);
    }
    drawn
}

#[cfg(test)]
mod tests {
    use super::*;

    pub(super) static OUTLASTS: Experiment = Experiment {
        name: "outlasts",
        title: Text::new("", ""),
        gloss: Text::new("", ""),
        finding: Text::new("", ""),
        x: Text::new("", ""),
        y: Text::new("", ""),
        points: &[1, 60],
        curves: &[Curve {
            name: "lease 30s",
            title: Text::new("", ""),
            begin: "run lock/redis\nset fencing off\n",
            end: "expect order 42 charged 2 times\n",
        }],
        script: "at 0s submit order 42\nat {1s..2s} pause worker-a {x}s\nplay until quiet\n",
        happened: |run, _| run.unmet.is_empty(),
        is_logistic: false,
    };

    #[test]
    fn it_happens_where_the_pause_outlasts_the_lease() {
        for seed in 1..=3 {
            let hits = OUTLASTS.measure(&OUTLASTS.curves[0], seed);
            assert_eq!(hits, [Tally { seeds: 1, hits: 0 }, Tally { seeds: 1, hits: 1 }]);
        }
    }

    #[test]
    fn a_seed_decides_when_the_fault_begins() {
        let begins =
            |seed| OUTLASTS.run(&OUTLASTS.curves[0], 1, seed).unwrap().timeline.rules()[1].clone();
        assert_eq!(begins(1), begins(1));
        assert_ne!(begins(1), begins(2));
    }
}
