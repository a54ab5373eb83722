//! Asks the worker to check a program, and keeps the latest answer of each level and of Your code.

use std::rc::Rc;

use faultline_lab::repair::{RepairAsk, RepairReport};
use faultline_protocols::program::Language;
use faultline_protocols::program::transfer::{CALLS, MOST_ASKS, NEXT, REFUSES};

use crate::page::places::code::is_changed_by_hand;
use crate::page::player::run::Run;
use crate::page::shell::scripts;
use crate::page::state::State;

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Checks {
    /// The latest request, which `view::worker` delivers.
    pub(crate) request: Option<Rc<str>>,
    number: u32,
    programs: Vec<CheckedProgram>,
}

/// A submitted text, and the worker's latest report on it.
#[derive(Clone, PartialEq)]
pub(super) struct CheckedProgram {
    /// A level's id, or [`Checks::YOUR_CODE`].
    owner: &'static str,
    pub(super) text: String,
    pub(super) report: Rc<RepairReport>,
    /// Whether the worker failed before its verdict. Nothing is asked then until the user tries again.
    is_lost: bool,
}

impl Checks {
    pub(crate) const YOUR_CODE: &str = "your-code";

    fn of(&self, owner: &str) -> Option<&CheckedProgram> {
        self.programs.iter().find(|program| program.owner == owner)
    }

    pub(crate) fn forget(&mut self, owner: &str) {
        self.programs.retain(|program| program.owner != owner);
    }

    pub(crate) fn fail(&mut self) {
        for program in &mut self.programs {
            program.is_lost = program.report.grade.is_none();
        }
    }

    fn ask(&mut self, owner: &'static str, text: String, ask: &RepairAsk) {
        let report = Rc::new(RepairReport { number: ask.number, ..RepairReport::default() });
        self.number = ask.number;
        self.request = Some(ask.write().into());
        self.programs.push(CheckedProgram { owner, text, report, is_lost: false });
    }
}

impl State {
    /// Tells whether a transfer's checks cover the shown run's settings. Any other run needs the ordinary search.
    pub(crate) fn is_covered_by_checks(&self) -> bool {
        let changed = self.run().look().setup().settings.changed();
        let is_covered = |name: &str| {
            [REFUSES.name, NEXT.name, MOST_ASKS.name].contains(&name)
                || name == CALLS.name && self.back_to_level().is_some()
        };
        self.run().is_transfer() && changed.iter().all(|setting| is_covered(setting.name))
    }

    /// Returns the checked program whose answer belongs on the screen.
    pub(super) fn checked_program(&self) -> Option<&CheckedProgram> {
        let owner = match self.level_shown() {
            Some(level) => level.id,
            None => self.submitted_transfer().and(Some(Checks::YOUR_CODE))?,
        };
        self.checks.of(owner).filter(|program| !program.is_lost)
    }

    /// Returns the script of the run that the checks on the screen have found.
    pub(crate) fn checked_run(&self) -> Option<&str> {
        self.checked_program()?.report.run.as_deref()
    }

    /// Requests the checks of the submitted text on the screen, unless it has an answer.
    #[inline(never)]
    pub(crate) fn ask_for_checks(&mut self) {
        let number = self.checks.number + 1;
        if let Some(level) = self.level_shown() {
            if let Some(work) = self.learn.repairs.of(level.id)
                && work.is_checked
                && self.checks.of(level.id).is_none()
            {
                let text = work.text(level);
                self.checks.ask(level.id, text.into(), &RepairAsk::for_level(number, level, text));
            }
            // Any request starts the worker, so it loads while the learner reads.
            self.checks.request.get_or_insert_with(|| RepairAsk::cancel(0).into());
        } else if let Some(text) = self.submitted_transfer()
            && self.checks.of(Checks::YOUR_CODE).is_none()
        {
            let (ask, text) = (RepairAsk::new(number, text, Language::Python), text.into());
            self.checks.ask(Checks::YOUR_CODE, text, &ask);
        }
    }

    /// Handles a report from the worker. The user may have edited the text or left its level since the request.
    #[inline(never)]
    pub(crate) fn receive_repair_report(&mut self, report: RepairReport) {
        let mut programs = self.checks.programs.iter_mut();
        let Some(program) = programs.find(|program| program.report.number == report.number) else {
            return;
        };
        if program.owner != Checks::YOUR_CODE && report.grade.is_some_and(|grade| grade.works()) {
            self.learn.repairs.entry(program.owner).solved.clone_from(&program.text);
        }
        program.report = Rc::new(report);
    }

    /// Shows the answer's run at its start. It replaces the run of an earlier answer, unless that was changed by hand.
    pub(super) fn step_through(&mut self) {
        let Some(CheckedProgram { owner, report, .. }) = self.checked_program() else { return };
        let Some(script) = &report.run else { return };
        let Ok((mut run, _)) = scripts::open(self.lang, script) else { return };
        run.change(|timeline| timeline.seek(0));
        // The script's title is for the command line.
        run.origin = None;
        run.guide.checked = Some((*owner).into());
        let is_replaced =
            |old: &Run| old.guide.checked == run.guide.checked && !is_changed_by_hand(old);
        self.make_way();
        self.fit = true;
        match self.runs.iter().position(is_replaced) {
            Some(at) => {
                self.replace_run(at, run);
                self.show_run(at);
            }
            None => self.open(run),
        }
    }
}
