//! A recipe on the page: a run of it and a run of its cure. The user may change both. The position in
//! the recipe follows from the run that is shown.

use std::rc::Rc;

use faultline_engine::BranchId;
use faultline_lessons::Side;
use faultline_lessons::walk::{self, Stop};

use crate::page::player::run::Run;

#[derive(Clone)]
pub struct Walk {
    way: Rc<walk::Walk>,
    published: Run,
    cured: Run,
}

impl PartialEq for Walk {
    fn eq(&self, other: &Walk) -> bool {
        Rc::ptr_eq(&self.way, &other.way)
    }
}

/// The position of a run in the recipe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Standing {
    /// The index of the last stop reached, counted over both runs.
    pub at: usize,
    /// Whether the run is at that stop, not after it.
    pub exact: bool,
}

impl Walk {
    /// Opens a recipe with both runs at step 0. Their steps are already recorded, so later changes
    /// do not move the stops.
    pub fn begin(id: &str) -> Option<Walk> {
        let way = walk::Walk::of(id)?;
        let [published, cured] = [Side::Mistake, Side::Cure].map(|side| {
            let mut run = way.timeline(side).clone();
            run.seek(0);
            Run::new(run)
        });
        Some(Walk { way: Rc::new(way), published, cured })
    }

    /// Continues a recipe with runs that are open.
    pub fn resume(id: &str, published: Run, cured: Run) -> Option<Walk> {
        Some(Walk { way: Rc::new(walk::Walk::of(id)?), published, cured })
    }

    pub fn id(&self) -> &'static str {
        self.way.recipe().id
    }

    pub fn way(&self) -> &walk::Walk {
        &self.way
    }

    /// Returns the published run and the cured run.
    pub fn runs(&self) -> [&Run; 2] {
        [&self.published, &self.cured]
    }

    pub fn run(&self, side: Side) -> &Run {
        match side {
            Side::Mistake => &self.published,
            Side::Cure => &self.cured,
        }
    }

    pub fn is_of(&self, run: &Run) -> bool {
        self.side(run).is_some()
    }

    fn side(&self, run: &Run) -> Option<Side> {
        [Side::Mistake, Side::Cure].into_iter().find(|side| self.run(*side).is(run))
    }

    fn of_side(&self, side: Side) -> impl DoubleEndedIterator<Item = (usize, &Stop)> {
        self.way.stops().iter().enumerate().filter(move |(_, stop)| stop.run == side)
    }

    /// Returns the position of `run` in the recipe. A run that has reached no stop yet gets its first stop.
    pub fn standing(&self, run: &Run) -> Option<Standing> {
        let side = self.side(run)?;
        let (here, own) = {
            let run = run.look();
            (run.position(), run.current() == BranchId(0))
        };
        let passed = self.of_side(side).rfind(|(_, stop)| stop.step <= here);
        let (at, stop) = passed.or_else(|| self.of_side(side).next())?;
        Some(Standing { at, exact: own && stop.step == here })
    }

    /// Returns the next stop if `onward` is true, or else the previous stop.
    pub fn turn(&self, run: &Run, onward: bool) -> Option<Stop> {
        let side = self.side(run)?;
        let here = run.look().position();
        let found = match (side, onward) {
            (Side::Mistake, true) => {
                let ahead = self.of_side(side).find(|(_, stop)| stop.step > here);
                ahead.or_else(|| self.of_side(Side::Cure).next())
            }
            (Side::Cure, true) => self.of_side(side).find(|(_, stop)| stop.step > here),
            (Side::Mistake, false) => self.of_side(side).rfind(|(_, stop)| stop.step < here),
            (Side::Cure, false) => {
                let behind = self.of_side(side).rfind(|(_, stop)| stop.step < here);
                behind.or_else(|| self.of_side(Side::Mistake).next_back())
            }
        };
        found.map(|(_, stop)| *stop)
    }
}
