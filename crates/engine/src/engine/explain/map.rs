//! Varies two parameters of a run, and records the outcome of each combination in a grid.

use super::what_if::{Dial, Ending, Sweep};
use crate::engine::Timeline;

/// The number of intervals into which the first parameter's range is divided.
const COLUMNS: u64 = 30;
const ROWS: u64 = 20;

pub struct Map {
    /// The values that were tried for the first parameter.
    pub x: Vec<u64>,
    /// The values that were tried for the second parameter.
    pub y: Vec<u64>,
    /// The outcomes, with a row for each value in `y` and a column for each value in `x`.
    pub endings: Vec<Vec<Ending>>,
}

impl Map {
    pub fn of(run: &Timeline, x: &Sweep, y: &Sweep) -> Map {
        let (columns, rows) = (x.grid(COLUMNS), y.grid(ROWS));
        let ending = |of_x: u64, of_y: u64| {
            // Change the fault first. Another setting may make a fault impossible, which shifts the indices of the
            // later faults.
            Ending::of(&match y.dial {
                Dial::Fault(..) => x.dial.turn(&y.dial.turn(run, of_y), of_x),
                Dial::Setting(_) => y.dial.turn(&x.dial.turn(run, of_x), of_y),
            })
        };
        let row = |of_y: &u64| columns.iter().map(|of_x| ending(*of_x, *of_y)).collect();
        Map { endings: rows.iter().map(row).collect(), x: columns, y: rows }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::Script;

    #[test]
    #[ignore = "thorough"]
    fn a_pause_does_harm_only_if_it_outlasts_the_lease() {
        let text = include_str!("../../expired-lock.script");
        let run = Script::parse(text).unwrap().play().timeline;
        let all = Sweep::all(&run);
        let lease = all.iter().find(|sweep| sweep.dial.name(&run) == "lease").unwrap();
        let map = Map::of(&run, &all[0], lease);
        for (lease, endings) in map.y.iter().zip(&map.endings) {
            for (pause, ending) in map.x.iter().zip(endings) {
                // The second worker is asked after 25 s, and may take a while to get a free lock.
                let border = lease.max(&25_000_000) / 1_000_000;
                let pause = pause / 1_000_000;
                if pause + 3 < border || pause > border + 20 {
                    assert_eq!(ending.broken.is_empty(), pause < border, "{pause} {lease}");
                }
            }
        }
    }
}
