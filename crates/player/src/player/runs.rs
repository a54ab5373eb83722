//! The open runs of all sections.

use std::ops::{Index, IndexMut};

use faultline_engine::Timeline;

use super::run::Run;

/// The name of an open run. It stays when the run is changed or replayed in place.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RunId(u32);

/// Never empty.
#[derive(Clone, PartialEq)]
pub struct Runs {
    open: Vec<(RunId, Run)>,
    /// The runs that have been shown, the latest last.
    recent: Vec<RunId>,
    /// Whether the last of those is still on the screen.
    shows_latest: bool,
    count: u32,
}

impl Runs {
    pub(crate) fn new(first: Run) -> Runs {
        Runs { open: vec![(RunId(0), first)], recent: vec![RunId(0)], shows_latest: true, count: 1 }
    }

    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (RunId, &Run)> + Clone {
        self.open.iter().map(|(id, run)| (*id, run))
    }

    pub fn count(&self) -> usize {
        self.open.len()
    }

    pub fn get(&self, id: RunId) -> Option<&Run> {
        Some(&self.open[self.position(id)?].1)
    }

    /// Returns the run's index in a stored session.
    pub fn position(&self, id: RunId) -> Option<usize> {
        self.open.iter().position(|(own, _)| *own == id)
    }

    /// Finds the first run that `is_it`.
    pub fn find(&self, is_it: impl Fn(&Run) -> bool) -> Option<RunId> {
        self.iter().find(|(_, run)| is_it(run)).map(|(id, _)| id)
    }

    /// Finds the run that `is_it` and was shown last, or else the last of them.
    pub fn find_latest(&self, is_it: impl Fn(&Run) -> bool) -> Option<RunId> {
        self.iter().map(|(id, _)| id).chain(self.recent()).rfind(|id| is_it(&self[*id]))
    }

    pub fn latest(&self) -> RunId {
        self.recent.last().copied().unwrap_or(self.open[0].0)
    }

    /// Finds the run that `run` is a handle of, unless that was replaced since.
    pub fn id_of(&self, run: &Run) -> Option<RunId> {
        self.find(|open| open.is(run))
    }

    pub fn recent(&self) -> impl DoubleEndedIterator<Item = RunId> {
        self.recent.iter().copied()
    }

    pub fn note_shown(&mut self, id: RunId) {
        self.recent.retain(|other| *other != id);
        self.recent.push(id);
        self.shows_latest = true;
    }

    pub fn restore_recent(&mut self, recent: Vec<RunId>) {
        self.recent = recent;
    }

    pub fn note_home(&mut self) {
        self.shows_latest = false;
    }

    /// Returns the run that was on the screen before the present message.
    pub fn on_screen(&self) -> Option<RunId> {
        self.shows_latest.then(|| self.latest())
    }

    /// Adds a run after another one, or else at the end.
    pub fn add(&mut self, run: Run, after: Option<RunId>) -> RunId {
        let at = after.and_then(|id| self.position(id)).map_or(self.open.len(), |at| at + 1);
        let id = RunId(self.count);
        self.count += 1;
        self.open.insert(at, (id, run));
        id
    }

    /// Keeps runs that a lesson has no more room for, as runs of the Playground.
    pub fn keep(
        &mut self,
        timelines: impl IntoIterator<Item = Timeline>,
        mut after: Option<RunId>,
    ) {
        for timeline in timelines {
            after = Some(self.add(Run::new(timeline), after));
        }
    }

    pub fn replace(&mut self, id: RunId, mut run: Run) {
        run.section = self[id].section;
        self[id] = run;
    }

    /// Closes a run, unless it is the only one.
    pub fn close(&mut self, id: RunId) {
        if self.open.len() > 1 {
            self.open.retain(|(own, _)| *own != id);
            self.recent.retain(|other| *other != id);
        }
    }
}

/// An id that was closed gives the first run.
impl Index<RunId> for Runs {
    type Output = Run;

    fn index(&self, id: RunId) -> &Run {
        &self.open[self.position(id).unwrap_or(0)].1
    }
}

impl IndexMut<RunId> for Runs {
    fn index_mut(&mut self, id: RunId) -> &mut Run {
        let at = self.position(id).unwrap_or(0);
        &mut self.open[at].1
    }
}
