//! Varies two parameters of a run, and records the outcome of each combination in a grid.

use super::what_if::{Dial, Ending, Sweep};
use crate::{RunFault, Timeline};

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
    /// The row and column of each cell in which a fault of the run does not happen.
    pub gaps: Vec<(usize, usize)>,
}

impl Map {
    pub fn of(run: &Timeline, x: &Sweep, y: &Sweep) -> Map {
        let mut map =
            Map { x: x.grid(COLUMNS), y: y.grid(ROWS), endings: Vec::new(), gaps: Vec::new() };
        let mut gaps = Vec::new();
        for (row, &of_y) in map.y.iter().enumerate() {
            let ending = |(column, &of_x): (usize, &u64)| {
                // Change the fault first. Another setting may make a fault impossible, which shifts the indices of the
                // later faults.
                let turned = match y.dial {
                    Dial::Fault(..) => x.dial.turn(&y.dial.turn(run, of_y), of_x),
                    Dial::Setting(_) => y.dial.turn(&x.dial.turn(run, of_x), of_y),
                };
                if !RunFault::missing(run, &turned).is_empty() {
                    gaps.push((row, column));
                }
                Ending::of(&turned)
            };
            map.endings.push(map.x.iter().enumerate().map(ending).collect());
        }
        Map { gaps, ..map }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    #[test]
    #[ignore = "thorough"]
    fn a_cell_without_the_victim_is_a_gap() {
        let text = "run lock/redis\nset workers 3\nat 0s submit order 42\nat 1s pause worker-c 1s\nplay until quiet";
        let run = Script::parse(text).unwrap().play().timeline;
        let all = Sweep::all(&run);
        let workers = all.iter().find(|sweep| sweep.dial.name(&run) == "workers").unwrap();
        let Map { y, gaps, .. } = Map::of(&run, &all[0], workers);
        assert!(!gaps.is_empty() && gaps.iter().all(|(row, _)| y[*row] < 3));
    }

    #[test]
    #[ignore = "thorough"]
    fn a_pause_does_harm_only_if_it_outlasts_the_lease() {
        let text = include_str!("../expired-lock.script");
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
