//! Recipes: opening, moving, closing.

use super::{Run, State};
use crate::engine::BranchId;
use crate::lessons::Side;
use crate::lessons::walk::Stop;
use crate::page::walk::Walk;

impl State {
    /// The recipe, if one of its runs is shown.
    pub fn walk_shown(&self) -> Option<&Walk> {
        self.walk.as_ref().filter(|walk| walk.is_of(self.run()))
    }

    /// At its start, or where the cure first makes a difference.
    pub(super) fn begin_walk(&mut self, id: &'static str, cured: bool) {
        let Some(walk) = Walk::begin(id) else { return };
        self.end_walk();
        for run in walk.runs() {
            self.open(run.clone());
        }
        let first = walk.way().stops().iter().find(|stop| cured == (stop.run == Side::Cure));
        let first = first.copied();
        self.walk = Some(walk);
        if let Some(stop) = first {
            self.go_to_stop(stop);
        }
        self.make_way();
    }

    /// Closes the recipe's runs, except those that the user changed.
    fn end_walk(&mut self) {
        let Some(walk) = self.walk.take() else { return };
        for run in walk.runs().map(Run::clone) {
            let untouched = run.look().branches().len() == 1;
            if untouched {
                self.close_run(&run);
            }
        }
    }

    /// To the next or previous stop. `false` if no recipe is shown.
    pub(crate) fn walk_on(&mut self, onward: bool) -> bool {
        let Some(walk) = self.walk_shown() else { return false };
        if let Some(stop) = walk.turn(self.run(), onward) {
            self.go_to_stop(stop);
        }
        true
    }

    fn go_to_stop(&mut self, stop: Stop) {
        let Some(run) = self.walk.as_ref().map(|walk| walk.run(stop.run).clone()) else { return };
        match self.runs.iter().position(|open| open.is(&run)) {
            Some(at) => self.show_run(at),
            // The user has closed it.
            None => self.open(run),
        }
        self.selected = None;
        self.travel(|run| {
            run.switch(BranchId(0));
            run.seek(stop.step);
        });
    }
}
