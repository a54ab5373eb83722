//! Counts how often an outcome happened, and computes its confidence interval.

use std::ops::AddAssign;

/// The z-score for 95 % confidence, in standard deviations of a normal distribution.
const SURE: f64 = 1.96;

/// The number of runs, and how many of them had the measured outcome. Tallies of different seeds can be added.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tally {
    pub seeds: u64,
    pub hits: u64,
}

impl Tally {
    pub fn share(self) -> f64 {
        self.hits as f64 / self.seeds.max(1) as f64
    }

    /// Returns the 95 % confidence interval of the probability. Uses Wilson's interval, which is also accurate near 0
    /// and 1.
    pub fn interval(self) -> (f64, f64) {
        if self.seeds == 0 {
            return (0.0, 1.0);
        }
        let (share, seeds, square) = (self.share(), self.seeds as f64, SURE * SURE);
        let middle = share + square / (2.0 * seeds);
        let half = (share * (1.0 - share) / seeds + square / (4.0 * seeds * seeds)).sqrt() * SURE;
        let scale = 1.0 + square / seeds;
        (((middle - half) / scale).max(0.0), ((middle + half) / scale).min(1.0))
    }
}

impl AddAssign for Tally {
    fn add_assign(&mut self, other: Tally) {
        self.seeds += other.seeds;
        self.hits += other.hits;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// From Newcombe, "Two-sided confidence intervals for the single proportion", 1998, table I, method 3.
    #[test]
    fn intervals_are_those_of_the_literature() {
        for (hits, seeds, low, high) in [
            (81, 263, 0.2553, 0.3662),
            (15, 148, 0.0624, 0.1605),
            (0, 20, 0.0, 0.1611),
            (1, 29, 0.0061, 0.1718),
        ] {
            let (from, to) = Tally { seeds, hits }.interval();
            assert!(
                (from - low).abs() < 1e-4 && (to - high).abs() < 1e-4,
                "{hits}/{seeds}: {from} {to}"
            );
        }
    }

    #[test]
    fn without_seeds_nothing_is_known() {
        assert_eq!(Tally::default().interval(), (0.0, 1.0));
    }
}
