//! Asks the worker to check a program, and keeps the latest answer of each level, or of Your code.

use std::rc::Rc;

use faultline_arenas::program::transfer::{CALLS, MOST_ASKS, NEXT, REFUSES};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::repair::{RepairAsk, RepairReport};
use faultline_player::base::jobs::{Job, Jobs, WorkerNews};
use faultline_player::player::cx::PageCx;
use faultline_player::player::run::Run;
use faultline_player::player::{Player, scripts};

use crate::page::sections::code::answer::is_changed_by_hand;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Checks {
    programs: Vec<CheckedProgram>,
}

/// A submitted text, and the worker's latest report on it.
#[derive(Clone, PartialEq)]
pub(crate) struct CheckedProgram {
    /// A level's id, or [`Checks::YOUR_CODE`].
    owner: &'static str,
    pub(super) text: String,
    pub(super) report: Rc<RepairReport>,
    /// Whether the worker failed before its verdict. Nothing is asked then until the user tries again.
    is_lost: bool,
}

impl Checks {
    pub(crate) const YOUR_CODE: &str = "your-code";

    /// Returns the program of `owner`, unless its answer was lost.
    pub(crate) fn of(&self, owner: &str) -> Option<&CheckedProgram> {
        self.programs.iter().find(|program| program.owner == owner && !program.is_lost)
    }

    pub(crate) fn forget(&mut self, owner: &str) {
        self.programs.retain(|program| program.owner != owner);
    }

    /// Requests the checks of a submitted text, unless they were requested before.
    pub(crate) fn ask(
        &mut self,
        jobs: &mut Jobs,
        owner: &'static str,
        text: &str,
        ask: &dyn Fn(u32) -> RepairAsk,
    ) {
        if self.programs.iter().all(|program| program.owner != owner) {
            let Job { number, .. } = jobs.start(Topic::Repair, &|number| ask(number).write());
            let report = Rc::new(RepairReport { number, ..RepairReport::default() });
            self.programs.push(CheckedProgram { owner, text: text.into(), report, is_lost: false });
        }
    }

    /// Handles a report. Returns the owner and the text of a program that has passed.
    pub(crate) fn receive(&mut self, news: WorkerNews) -> Option<(&'static str, String)> {
        if news.is_none() {
            self.programs
                .iter_mut()
                .for_each(|program| program.is_lost = program.report.grade.is_none());
        }
        let FromWorker::Repair(report) = news? else { return None };
        let program =
            self.programs.iter_mut().find(|program| program.report.number == report.number)?;
        program.report = Rc::new(report.clone());
        report.grade?.works().then(|| (program.owner, program.text.clone()))
    }
}

/// Tells whether a transfer's checks cover the run's settings. Any other run needs the ordinary search.
pub(crate) fn is_covered_by_checks(run: &Run) -> bool {
    let changed = run.look().setup().settings.changed();
    let is_covered = |name: &str| {
        [REFUSES.name, NEXT.name, MOST_ASKS.name].contains(&name)
            || name == CALLS.name && run.back_to_level().is_some()
    };
    run.is_transfer() && changed.iter().all(|setting| is_covered(setting.name))
}

impl CheckedProgram {
    /// Returns the script of the run that the checks have found.
    pub(crate) fn found_run(&self) -> Option<&str> {
        self.report.run.as_deref()
    }

    /// Shows that run at its start. It replaces the run of an earlier answer, unless that was changed by hand.
    pub(crate) fn step_through(&self, player: &mut Player, cx: &mut PageCx) {
        let Some(Ok((mut run, _))) =
            self.found_run().map(|script| scripts::open(cx.lang(), script))
        else {
            return;
        };
        run.change(|timeline| timeline.seek(0));
        // The script's title is for the command line.
        run.origin = None;
        run.guide.checked = Some(self.owner.into());
        let old =
            cx.runs.find(|old| old.guide.checked == run.guide.checked && !is_changed_by_hand(old));
        player.make_way(cx);
        player.show_whole_run(true);
        player.open_over(cx, run, old);
    }
}
