//! Maps values to coordinates on an axis.

/// The approximate maximum number of ticks on an axis.
const MOST_TICKS: f64 = 9.0;

#[derive(Clone, Copy, Debug)]
pub(super) struct Scale {
    pub(super) from: f64,
    pub(super) to: f64,
    /// The coordinates at which `from` and `to` are drawn.
    pub(super) places: (f64, f64),
}

impl Scale {
    pub(super) fn at(self, value: f64) -> f64 {
        let (start, end) = self.places;
        start + (value - self.from) / (self.to - self.from).max(f64::MIN_POSITIVE) * (end - start)
    }

    /// Returns the values of the ticks. Their spacing is 1, 2 or 5 times a power of ten.
    pub(super) fn ticks(self) -> Vec<f64> {
        let least = (self.to - self.from) / MOST_TICKS;
        let power = 10f64.powf(least.log10().floor());
        let step = [1.0, 2.0, 5.0, 10.0].map(|times| times * power);
        let step = step.into_iter().find(|step| *step >= least).unwrap_or(power);
        let (first, last) =
            ((self.from / step).ceil() as i64, (self.to / step + 1e-9).floor() as i64);
        (first..=last).map(|nth| nth as f64 * step).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ticks_are_round_numbers() {
        let ticks = |from, to| Scale { from, to, places: (0.0, 1.0) }.ticks();
        assert_eq!(ticks(1.0, 8.0), [1.0, 2.0, 3.0, 4.0, 5.0, 6.0, 7.0, 8.0]);
        assert_eq!(ticks(0.0, 50.0), [0.0, 10.0, 20.0, 30.0, 40.0, 50.0]);
        assert_eq!(ticks(3.0, 119.0), [20.0, 40.0, 60.0, 80.0, 100.0]);
    }
}
