//! Fits a logistic curve to measured probabilities.

/// The logistic curve `1 / (1 + e^-((x - middle) / width))`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Logistic {
    /// The value of `x` at which the probability is one half.
    pub middle: f64,
    pub width: f64,
}

impl Logistic {
    pub fn at(self, x: f64) -> f64 {
        1.0 / (1.0 + ((self.middle - x) / self.width).exp())
    }

    /// Fits a curve to `points` by least squares, using a local search that starts in the middle of their range and
    /// takes smaller and smaller steps.
    pub fn fit(points: &[(f64, f64)]) -> Option<Logistic> {
        let (first, last) = (points.first()?.0, points.last()?.0);
        let range = last - first;
        let mut best = Logistic { middle: first + range / 2.0, width: range / 4.0 };
        let mut step = 0.5;
        while step > 1e-4 {
            let Logistic { middle, width } = best;
            let narrower = (width / (1.0 + step)).max(range / 1e3);
            let near = [
                Logistic { middle: middle - step * width, width },
                Logistic { middle: middle + step * width, width },
                Logistic { middle, width: narrower },
                Logistic { middle, width: width * (1.0 + step) },
            ];
            let off = |it: &Logistic| it.off(points);
            match near.into_iter().min_by(|a, b| off(a).total_cmp(&off(b))) {
                Some(better) if off(&better) < off(&best) => best = better,
                _ => step /= 2.0,
            }
        }
        Some(best)
    }

    /// Returns the root mean square error of the curve at `points`.
    pub fn off(self, points: &[(f64, f64)]) -> f64 {
        let squares = points.iter().map(|(x, y)| (self.at(*x) - y).powi(2));
        (squares.sum::<f64>() / points.len().max(1) as f64).sqrt()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_logistic_curve_is_found_again() {
        let true_one = Logistic { middle: 4.2, width: 0.7 };
        let points: Vec<(f64, f64)> =
            (0..12).map(|x| (f64::from(x), true_one.at(f64::from(x)))).collect();
        let found = Logistic::fit(&points).unwrap();
        assert!((found.middle - 4.2).abs() < 0.01 && (found.width - 0.7).abs() < 0.01, "{found:?}");
        assert!(found.off(&points) < 0.001);
    }

    #[test]
    fn a_steep_rise_between_two_points_is_met() {
        let points: Vec<(f64, f64)> = [0.0, 0.0, 0.0, 0.085, 0.845, 1.0]
            .iter()
            .zip(1..)
            .map(|(y, x)| (f64::from(x), *y))
            .collect();
        assert!(Logistic::fit(&points).unwrap().off(&points) < 0.01);
    }

    #[test]
    fn a_straight_line_is_no_logistic_curve() {
        let points: Vec<(f64, f64)> =
            (0..=10).map(|x| (f64::from(x), f64::from(x) / 10.0)).collect();
        assert!(Logistic::fit(&points).unwrap().off(&points) > 0.02);
    }
}
