//! The page's side of the laboratory: its requests and their answers. `view::worker` delivers both.

mod parking;
mod slots;

use std::rc::Rc;

use faultline_engine::words::Lang;
use faultline_lab::ask::{Ask, Command, Report, Shown};
use faultline_lab::designs::DesignsAsk;
use faultline_lab::message::FromWorker;
use faultline_lab::sheet::{Block, Place, Sheet};

use super::{Notice, Run, State};
use crate::page::player::run;
use crate::page::shell::place::Editor;
use crate::page::shell::scripts;
use slots::{OpenBranch, Slot};

#[derive(Clone, Default, PartialEq)]
pub struct Lab {
    /// The number of new questions so far.
    questions: u32,
    /// The number of the last request. Answers to earlier requests are ignored.
    number: u32,
    /// The command that opened the sheet.
    command: Command,
    /// Numbered requests that may not have reached the worker yet, since the user can act faster than they are sent.
    outgoing: Vec<(u32, Rc<str>)>,
    /// The runs that the sheet refers to: first the request's runs, then the answer's.
    slots: Vec<Slot>,
    /// The number of `slots` that belong to the request.
    asked: usize,
    /// Whether an answer has named a step to visit. The page goes there at most once by itself.
    visited: bool,
    /// The step that the sheet is mainly about.
    place: Place,
    /// The number of clicks that led from the sheet to a step.
    visits: u32,
    sheet: Option<Rc<Sheet>>,
    /// Changed fields that may not have reached the worker yet.
    values: Vec<(String, String)>,
    /// The language of the sheet, once it has the verdict of a search.
    verdict_in: Option<Lang>,
    /// Whether the laboratory has replaced this sheet's job with another.
    has_lost_job: bool,
    /// The run that a sheet has opened last.
    last_found: Option<Run>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum LabAct {
    /// Ask about the current run, or about the sheet's run with this index.
    Ask(Command, Option<u32>),
    /// Change a field.
    Fill(String, String),
    /// An answer has arrived.
    Answered(String),
    /// Go to a step that the sheet refers to.
    Visit(Place),
    /// Close the sheet.
    Leave,
    /// The laboratory cannot be started.
    Failed,
}

impl Lab {
    /// Returns whether a sheet is open.
    pub fn is_open(&self) -> bool {
        !self.slots.is_empty()
    }

    /// Counts new questions: each opens a new sheet.
    pub fn questions(&self) -> u32 {
        self.questions
    }

    /// Counts clicks that lead from the sheet to a step.
    pub fn visits(&self) -> u32 {
        self.visits
    }

    /// Returns whether the open sheet needs a wide panel.
    pub fn is_wide(&self) -> bool {
        self.is_open() && self.sheet.as_ref().is_some_and(|sheet| sheet.wide)
    }

    /// Returns the number of the last request.
    pub fn number(&self) -> u32 {
        self.number
    }

    /// Returns the pending requests with a number greater than `after`, in order.
    pub fn outgoing(&self, after: u32) -> impl Iterator<Item = Rc<str>> {
        let later = self.outgoing.iter().filter(move |(number, _)| *number > after);
        later.map(|(_, text)| Rc::clone(text))
    }

    pub fn sheet(&self) -> Option<&Rc<Sheet>> {
        self.sheet.as_ref()
    }

    /// Returns the sheet's blocks. Their fields show what was entered, even before the laboratory has answered.
    pub(crate) fn blocks(&self) -> impl Iterator<Item = Block> {
        self.sheet.iter().flat_map(|sheet| &sheet.blocks).cloned().map(|mut block| {
            if let Block::Field(field) = &mut block
                && let Some((_, value)) = self.values.iter().rfind(|(name, _)| *name == field.name)
            {
                field.value.clone_from(value);
            }
            block
        })
    }

    /// Returns whether the sheet was requested for `run`.
    pub(crate) fn is_about(&self, run: &Run) -> bool {
        self.slots.first().and_then(|slot| slot.home.as_ref()).is_some_and(|home| home.run.is(run))
    }

    /// Returns the act that repeats the request for the shown run.
    pub fn again(&self) -> LabAct {
        LabAct::Ask(self.command.clone(), None)
    }

    /// Returns the act that goes to the run that the sheet is about.
    pub fn back(&self) -> LabAct {
        LabAct::Visit(self.place)
    }

    /// Tells whether the answer leads to a run, where [`Lab::back`] goes.
    pub(crate) fn has_finding(&self) -> bool {
        self.visited
    }

    /// Tells whether the sheet has a search: its form, its progress or its verdict.
    pub(crate) fn is_search(&self) -> bool {
        searches(&self.command)
    }

    /// Tells whether the sheet has the measured curves.
    pub(crate) fn has_curves(&self) -> bool {
        self.is_open() && matches!(self.command, Command::Experiments | Command::Experiment(_))
    }

    /// Returns whether the sheet is a form for a search that has not started.
    fn is_form(&self) -> bool {
        matches!(self.command, Command::Form(_))
    }

    /// Prepares for a new job: drops the previous job's verdict and unsent requests.
    fn forget_job(&mut self) {
        self.outgoing.clear();
        self.verdict_in = None;
        self.has_lost_job = false;
    }

    pub(crate) fn put_away(&mut self) {
        self.sheet = None;
        self.slots = Vec::new();
    }
}

fn searches(command: &Command) -> bool {
    matches!(
        command,
        Command::Form(_) | Command::Search(_) | Command::BreakAny | Command::Random(_)
    )
}

impl State {
    pub(in crate::page) fn in_the_lab(&mut self, act: LabAct) {
        match act {
            LabAct::Ask(Command::BreakAny, None) if self.is_covered_by_checks() => self.check_run(),
            LabAct::Ask(command, slot) => {
                // A question about a run leads from an editor to that run.
                if self.editor_shown() == Some(Editor::Script) {
                    self.screen.is_home = false;
                }
                self.ask(command, slot);
            }
            // Refresh the sheet, because other fields' defaults may depend on this field.
            LabAct::Fill(name, value) => {
                self.lab.values.push((name, value));
                self.ask(Command::Refresh, None);
            }
            LabAct::Answered(text) => match FromWorker::read(&text) {
                Some(FromWorker::Sheet(report)) => self.hear(report),
                Some(FromWorker::Fix(report)) => self.receive_fix_report(report),
                Some(FromWorker::Fixes(report)) => self.fixes.receive(report),
                Some(FromWorker::Draft(report)) => self.drafts.ending.receive(report),
                Some(FromWorker::Repair(report)) => self.receive_repair_report(report),
                Some(FromWorker::Track(report)) => self.receive_track(report),
                Some(FromWorker::Rush(report)) => self.receive_rush_report(report),
                Some(FromWorker::Spots(report)) => self.receive_spots_report(report),
                Some(FromWorker::Rival(report)) => self.receive_rival_report(report),
                None => self.lose_lab(Notice::Updated),
            },
            LabAct::Visit(cell) if self.table_shown().is_some() => self.open_cell(cell),
            LabAct::Visit(place) => {
                self.lab.visits += 1;
                self.screen.is_home = false;
                self.visit(place);
            }
            LabAct::Leave => match self.rush_behind_curves() {
                Some(rush) => self.go(&rush),
                None => self.close_sheet(),
            },
            LabAct::Failed => self.lose_lab(Notice::NoLab),
        }
    }

    /// Gives up all that waits for the laboratory.
    fn lose_lab(&mut self, notice: Notice) {
        // The user did not request the colours of a fault's slider, so that failure gets no notice.
        if !self.give_up_length_track() {
            self.notice = Some(notice);
        }
        self.judging.fail();
        self.fixes.fail();
        self.drafts.ending.fail();
        self.checks.fail();
        self.give_up_rival_outcomes();
        self.sliders.fail();
        self.weak_spots.shown = None;
        self.lab.put_away();
    }

    /// Goes to the step at which one of the sheet's runs breaks a law.
    pub(in crate::page) fn visit_finding(&mut self, run: u32) {
        self.screen.is_home = false;
        self.visit(Place { run, ..self.lab.place });
        // The sheet may have lost that run meanwhile.
        self.screen.is_home |= !self.shows_own_run();
    }

    fn close_sheet(&mut self) {
        self.ask(Command::Leave, None);
        self.lab.put_away();
        self.ask_for_par();
    }

    /// Returns whether the sheet is about another run, branch or setup than the one that is shown.
    pub fn is_lab_outdated(&self) -> bool {
        let (lab, run) = (&self.lab, self.run());
        let homes = lab.slots.iter().filter_map(|slot| slot.home.as_ref());
        let is_of_one = !matches!(lab.command, Command::Experiments | Command::Experiment(_));
        lab.is_open()
            && !self.screen.is_home
            && is_of_one
            && !homes.into_iter().any(|it| it.is_shown_by(run))
    }

    /// Requests an outdated search form again, so that it always refers to the shown run.
    pub(crate) fn renew_form(&mut self) {
        if self.lab.is_form() && self.is_lab_outdated() {
            let questions = self.lab.questions;
            self.ask(self.lab.command.clone(), None);
            self.lab.questions = questions;
        }
    }

    /// Closes the dialog, home and sheet, which would cover a newly opened run.
    pub(crate) fn make_way(&mut self) {
        self.dialog = None;
        self.screen.is_home = false;
        if self.lab.is_open() {
            self.close_sheet();
        }
    }

    /// Queues `command` for the laboratory, together with the changed fields. `slot` selects a run
    /// of the sheet; `None` means the current run.
    pub(crate) fn ask(&mut self, command: Command, slot: Option<u32>) {
        if command == Command::Refresh && self.lab.has_lost_job && self.lab.is_open() {
            return self.restart_job();
        }
        if command.begins_job() {
            // A search always uses the current settings.
            let slot = if searches(&command) && self.is_lab_outdated() { None } else { slot };
            let (first, count) = match slot {
                Some(0) => (0, self.lab.asked),
                Some(at) => (at as usize, 1),
                None => (0, 0),
            };
            let known = self.lab.slots.iter().skip(first).take(count);
            let mut slots: Vec<Slot> = known.map(|slot| self.refreshed_slot(slot)).collect();
            if slots.is_empty() {
                slots.push(self.slot(self.at, None));
            }
            self.lab.asked = slots.len();
            self.lab.slots = slots;
            self.lab.visited = false;
            self.lab.questions += 1;
            self.lab.place = Place { run: 0, step: self.lab.slots[0].shown.step };
            self.lab.command.clone_from(&command);
        }
        let runs = if command.begins_job() { &self.lab.slots[..] } else { &[] };
        let runs = runs.iter().map(|slot| slot.shown.clone()).collect();
        self.tell(command, runs);
    }

    pub(crate) fn tell(&mut self, command: Command, runs: Vec<Shown>) {
        self.lab.number += 1;
        let values = self.lab.values.clone();
        let (number, lang) = (self.lab.number, self.lang);
        if command.begins_job() {
            self.lab.forget_job();
        }
        let text = Ask { number, lang, command, values, runs }.write().into();
        self.lab.outgoing.push((number, text));
    }

    /// Asks for the table of a chapter or an arena, which replaces the sheet's job.
    pub(crate) fn ask_for_designs(&mut self, subject: &str) {
        self.lab.number += 1;
        self.lab.forget_job();
        let text = DesignsAsk::table(self.lab.number, self.lang, subject);
        self.lab.outgoing.push((self.lab.number, text.into()));
    }

    fn hear(&mut self, answer: Report) {
        if answer.number != self.lab.number {
            return;
        }
        let Some(answer) = self.receive_table_report(answer) else { return };
        let sheet = answer.sheet;
        self.lab.values.clear();
        self.lab.outgoing.clear();
        if !self.lab.is_open() {
            // Only a challenge asks without opening a sheet.
            if let Some(challenge) = &mut self.challenge {
                challenge.par = answer.par.or(challenge.par);
            }
            return;
        }
        for (at, script) in (self.lab.asked..).zip(&sheet.runs) {
            let known = self.lab.slots.get(at).is_some_and(|slot| slot.shown.script == *script);
            if !known {
                self.lab.slots.truncate(at);
                let shown = Shown { script: script.clone(), ..Shown::default() };
                self.lab.slots.push(Slot { shown, home: None });
            }
        }
        self.lab.sheet = Some(Rc::new(sheet));
        let searches = matches!(
            self.lab.command,
            Command::Grid | Command::GridByRules | Command::BreakAny | Command::Search(_)
        );
        self.lab.verdict_in = (searches && answer.is_done).then_some(self.lang);
        if let Some(place) = answer.visit
            && !self.lab.visited
        {
            let outdated = self.is_lab_outdated();
            self.lab.visited = true;
            self.lab.place = place;
            // Do not navigate if the user has moved on or is in an editor.
            if !outdated && !self.screen.is_home {
                self.visit(place);
            }
        }
    }

    /// Goes to a step of one of the sheet's runs, and opens the run if needed.
    fn visit(&mut self, place: Place) {
        self.stepped = false;
        let at = place.run as usize;
        let Some(slot) = self.lab.slots.get(at).cloned() else { return };
        let home = slot.home.and_then(|home| {
            let at = self.index_of(&home.run)?;
            // A run of another place opens here as a copy, so that the sheet stays.
            (home.setup == *home.run.look().setup() && self.runs[at].place == self.screen.place)
                .then_some((at, home.branch))
        });
        match home {
            Some((at, branch)) => {
                if at != self.at {
                    self.show_run(at);
                }
                self.travel(|run| run.switch(branch));
            }
            None => {
                let script = &slot.shown.script;
                let Ok((mut run, _)) = scripts::open(self.lang, script) else { return };
                let asked =
                    self.lab.slots[0].home.as_ref().and_then(|home| self.index_of(&home.run));
                let left = &self.runs[asked.unwrap_or(self.at)];
                // After several searches in a row, one Undo still leads to the user's own run.
                if left.earlier.len() == 1
                    && self.lab.last_found.as_ref().is_some_and(|found| found.is(left))
                {
                    run.earlier.clone_from(&left.earlier);
                } else {
                    run.return_to_on_undo(left);
                }
                // A search may change the workload, and the run is then no longer the draft's.
                if left.look().setup().settings == run.look().setup().settings {
                    run.draft.clone_from(&left.draft);
                }
                run.guide.checked.clone_from(&left.guide.checked);
                self.lab.last_found = Some(run.clone());
                self.open(run);
                self.lab.slots[at].home = Some(OpenBranch::of(self.run()));
            }
        }
        self.travel(|run| run::go_to(run, place.step as usize));
    }
}
