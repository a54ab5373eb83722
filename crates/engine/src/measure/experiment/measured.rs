//! The results of an experiment so far, and the CSV format in which results from several machines are merged.

use super::{Curve, Experiment, Tally};

/// The header line of a CSV file.
const HEAD: &str = "experiment,curve,x,seeds,hits";

/// Writes a CSV file with the columns of [`HEAD`].
pub(crate) fn csv_of(rows: impl Iterator<Item = [String; 5]>) -> String {
    let mut writer = csv::Writer::from_writer(format!("{HEAD}\n").into_bytes());
    for row in rows {
        // Rows of one length cannot fail to be written to memory.
        let _ = writer.write_record(row);
    }
    String::from_utf8(writer.into_inner().unwrap_or_default()).unwrap_or_default()
}

#[derive(Clone)]
pub struct Measured {
    pub experiment: &'static Experiment,
    /// The tallies, indexed by curve and then by point.
    pub curves: Vec<Vec<Tally>>,
}

impl Measured {
    pub fn nothing(experiment: &'static Experiment) -> Measured {
        let curve = vec![Tally::default(); experiment.points.len()];
        Measured { experiment, curves: vec![curve; experiment.curves.len()] }
    }

    /// Adds the results of one more seed to a curve.
    pub fn add(&mut self, curve: usize, tallies: &[Tally]) {
        self.curves[curve].iter_mut().zip(tallies).for_each(|(sum, one)| *sum += *one);
    }

    /// Returns the smallest number of seeds that any point has been measured with.
    pub fn seeds(&self) -> u64 {
        self.curves.iter().flatten().map(|tally| tally.seeds).min().unwrap_or(0)
    }

    /// Lists every point of every curve, with its `x` value and its tally.
    pub fn points(&self) -> impl Iterator<Item = (&'static Curve, u64, Tally)> {
        let Experiment { curves, points, .. } = self.experiment;
        let curves = curves.iter().zip(&self.curves);
        curves.flat_map(|(curve, tallies)| {
            points.iter().zip(tallies).map(move |(x, tally)| (curve, *x, *tally))
        })
    }

    /// Formats the results as CSV, with a row for each point. Files for different seeds can be concatenated.
    pub fn to_csv(&self) -> String {
        csv_of(self.points().map(|(curve, x, tally)| {
            let [x, seeds, hits] = [x, tally.seeds, tally.hits].map(|number| number.to_string());
            [self.experiment.name.into(), curve.name.into(), x, seeds, hits]
        }))
    }

    /// Parses CSV rows of `experiment` and adds them up.
    ///
    /// # Errors
    /// Returns a message with the number of the first line that is not a valid row of this experiment.
    pub fn of_csv(experiment: &'static Experiment, text: &str) -> Result<Measured, String> {
        let mut sum = Measured::nothing(experiment);
        let rows = (1..).zip(text.lines()).filter(|(_, row)| !row.is_empty() && *row != HEAD);
        for (line, row) in rows {
            let Some((curve, point, tally)) = read(experiment, row) else {
                let name = experiment.name;
                return Err(format!("line {line} is no row of '{name}'; a row has {HEAD}"));
            };
            sum.curves[curve][point] += tally;
        }
        Ok(sum)
    }
}

/// Parses a CSV row into the index of its curve, the index of its point, and its tally.
fn read(experiment: &Experiment, row: &str) -> Option<(usize, usize, Tally)> {
    let mut reader = csv::ReaderBuilder::new().has_headers(false).from_reader(row.as_bytes());
    let cells = reader.records().next()?.ok()?;
    let [name, curve, x, seeds, hits] = Vec::from_iter(&cells)[..] else { return None };
    let curve = experiment.curves.iter().position(|known| known.name == curve)?;
    let x: u64 = x.parse().ok()?;
    let point = experiment.points.iter().position(|known| *known == x)?;
    let tally = Tally { seeds: seeds.parse().ok()?, hits: hits.parse().ok()? };
    (name == experiment.name && tally.hits <= tally.seeds).then_some((curve, point, tally))
}

#[cfg(test)]
mod tests {
    use super::super::tests::OUTLASTS;
    use super::*;

    fn measured(seeds: std::ops::RangeInclusive<u64>) -> Measured {
        let mut sum = Measured::nothing(&OUTLASTS);
        for seed in seeds {
            sum.add(0, &OUTLASTS.measure(&OUTLASTS.curves[0], seed));
        }
        sum
    }

    #[test]
    fn rows_of_different_seeds_add_up() {
        let files = [measured(1..=2), measured(3..=3)].map(|part| part.to_csv()).concat();
        let sum = Measured::of_csv(&OUTLASTS, &files).unwrap();
        assert_eq!((sum.seeds(), sum.curves), (3, measured(1..=3).curves));
    }

    #[test]
    fn a_wrong_row_is_named() {
        let wrong =
            ["x", "outlasts,lease 30s,1,1,2", "outlasts,lease 30s,2,1,1", "tries,lease 30s,1,1,1"];
        for row in wrong {
            let why = Measured::of_csv(&OUTLASTS, &format!("{HEAD}\n{row}\n")).err().unwrap();
            assert!(why.starts_with("line 2 is no row of 'outlasts'"), "{row}: {why}");
        }
    }
}
