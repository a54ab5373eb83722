use faultline_lab::Command;

use crate::page::player::challenge::Challenge;
use crate::page::shell::place::Place;
use crate::page::state::State;

impl State {
    /// Opens a lesson's closing challenge if it has one, or else the challenge of its `challenge` line.
    #[inline(never)]
    pub(crate) fn take_challenge(&mut self, id: &'static str) {
        if faultline_lessons::find(id).is_some_and(|lesson| lesson.closing().is_some()) {
            self.open_closing(Some(id.into()));
        } else {
            self.set_challenge(Some(id));
        }
    }

    /// Starts the challenge of `lesson`, reusing the run if that challenge is already open. `None` ends the challenge.
    pub(crate) fn set_challenge(&mut self, lesson: Option<&'static str>) {
        let old = self.challenge.take();
        let lesson = lesson.and_then(faultline_lessons::find);
        let Some(taken) = lesson.and_then(|lesson| Challenge::begin(lesson)) else { return };
        self.enter_place(Place::Learn);
        let same = old.filter(|old| old.lesson == taken.lesson);
        let par = same.as_ref().and_then(|old| old.par);
        let at = same.and_then(|old| self.index_of(&old.run));
        match at {
            Some(at) => {
                self.replace_run(at, taken.run.clone());
                self.show_run(at);
            }
            None => self.open(taken.run.clone()),
        }
        self.challenge = Some(Challenge { par, ..taken });
        self.make_way();
        self.ask_for_par();
    }

    /// Returns the challenge if its run is shown.
    pub fn challenge_shown(&self) -> Option<&Challenge> {
        self.challenge.as_ref().filter(|taken| taken.run.is(self.run()))
    }

    /// Asks the laboratory for the fewest faults that win the challenge, unless the number is known.
    pub(crate) fn ask_for_par(&mut self) {
        let unknown = self.challenge.as_ref().filter(|taken| taken.par.is_none());
        let at = |taken: &Challenge| self.index_of(&taken.run);
        if let Some((at, law)) = unknown.and_then(|taken| Some((at(taken)?, taken.law))) {
            let shown = self.slot(at, None).shown;
            self.tell(Command::Par(law.name.into()), vec![shown]);
        }
    }
}
