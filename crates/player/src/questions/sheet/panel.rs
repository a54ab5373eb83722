//! The panel of a job that the laboratory answers with a sheet.

use std::rc::Rc;

use faultline_engine::words::Lang;
use faultline_lab::ask::{Ask, Command, Report, Shown};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::sheet::{Block, Sheet, StepRef};

use super::slots::{OpenBranch, Slot, refreshed_slot, slot};
use crate::base::jobs::{Job, WorkerNews};
use crate::player::cx::{Effect, PageCx};
use crate::player::panel::{Coverage, Escaped, Panel};
use crate::player::run::{self, Opener, Run};
use crate::player::{Player, scripts};

#[derive(Clone, Default, PartialEq)]
pub struct JobPanel {
    /// The first request, which tells one question from another, and the last one.
    jobs: Option<(Job, Job)>,
    lang: Lang,
    /// Whether the panel stands beside an editor, or is out of sight. It then leads nowhere by itself, and is never outdated.
    is_pinned: bool,
    /// The command that opened the sheet.
    command: Command,
    /// The runs that the sheet refers to: first the request's runs, then the answer's.
    pub(super) slots: Vec<Slot>,
    /// The number of `slots` that belong to the request.
    asked: usize,
    /// Whether an answer has named a step to visit. The page goes there at most once by itself.
    pub(super) visited: bool,
    /// The step that the sheet is mainly about.
    pub(super) step_ref: StepRef,
    /// The number of clicks that led from the sheet to a step.
    visits: u32,
    pub(super) sheet: Option<Rc<Sheet>>,
    /// Changed fields that may not have reached the worker yet.
    values: Vec<(String, String)>,
    /// Whether the sheet has the verdict of a search.
    has_verdict: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SheetMessage {
    /// Ask about the current run, or about the sheet's run with this index.
    Ask(Command, Option<u32>),
    /// Change a field.
    Fill(String, String),
    /// Go to a step that the sheet refers to.
    Visit(StepRef),
    /// Close the sheet.
    Leave,
}

impl JobPanel {
    /// Returns the panel, if it is open over the player.
    pub fn of(player: &Player) -> Option<Rc<JobPanel>> {
        player.panel()
    }

    /// Asks a question about `slots`.
    pub fn new(
        cx: &mut PageCx,
        command: Command,
        slots: Vec<Slot>,
        values: Vec<(String, String)>,
    ) -> JobPanel {
        let step_ref = StepRef { run: 0, step: slots[0].shown.step };
        let mut panel = JobPanel {
            command,
            asked: slots.len(),
            slots,
            step_ref,
            values,
            ..JobPanel::default()
        };
        panel.start(cx);
        panel
    }

    fn start(&mut self, cx: &mut PageCx) {
        let runs = Vec::from_iter(self.slots[..self.asked].iter().map(|slot| slot.shown.clone()));
        (self.lang, self.has_verdict) = (cx.lang(), false);
        let job = cx.jobs.start(Topic::Sheet, &|number| {
            self.request(number, self.command.clone(), runs.clone())
        });
        self.jobs = Some((self.jobs.map_or(job, |(first, _)| first), job));
    }

    /// Sends a command to the panel's job. Starts that again if the laboratory has turned to another one.
    fn tell(&mut self, cx: &mut PageCx, command: Command) {
        match self.jobs.filter(|(_, last)| cx.jobs.is_running(*last)) {
            Some((first, _)) => {
                self.lang = cx.lang();
                self.jobs = Some((
                    first,
                    cx.jobs.go_on(Topic::Sheet, &|number| {
                        self.request(number, command.clone(), Vec::new())
                    }),
                ));
            }
            None => {
                let fields = self.blocks().filter_map(|block| match block {
                    Block::Field(field) => Some((field.name, field.value)),
                    _ => None,
                });
                self.values = fields.collect();
                self.start(cx);
            }
        }
    }

    fn request(&self, number: u32, command: Command, runs: Vec<Shown>) -> String {
        Ask { number, lang: self.lang, command, values: self.values.clone(), runs }.write()
    }

    pub fn pinned(self) -> JobPanel {
        JobPanel { is_pinned: true, ..self }
    }

    /// Tells whether the sheet is about another run, branch or setup than `run`.
    pub fn is_outdated(&self, run: &Run) -> bool {
        let mut homes = self.slots.iter().filter_map(|slot| slot.home.as_ref());
        !self.is_pinned && !self.has_curves() && !homes.any(|home| home.is_shown_by(run))
    }

    /// Returns whether two sheets answer the same question about the same run.
    pub fn asks_the_same(&self, other: &JobPanel) -> bool {
        let [run, other_run] =
            [self, other].map(|panel| panel.slots.first().map(|slot| &slot.shown));
        self.command == other.command && run == other_run
    }

    /// Takes in a report. Returns the step that it names, the first time that one does.
    fn hear(&mut self, report: &Report) -> Option<StepRef> {
        self.values.clear();
        for (at, script) in (self.asked..).zip(&report.sheet.runs) {
            if self.slots.get(at).is_none_or(|slot| slot.shown.script != *script) {
                self.slots.truncate(at);
                self.slots.push(Slot {
                    shown: Shown { script: script.clone(), ..Shown::default() },
                    home: None,
                });
            }
        }
        self.sheet = Some(Rc::new(report.sheet.clone()));
        self.has_verdict = report.is_done
            && matches!(
                self.command,
                Command::Grid | Command::GridByRules | Command::BreakAny | Command::Search(_)
            );
        self.step_ref = report.visit.filter(|_| !self.visited)?;
        self.visited = true;
        Some(self.step_ref)
    }

    /// Returns a number that changes with each new question.
    pub fn question(&self) -> u32 {
        self.jobs.map_or(0, |(first, _)| first.number)
    }

    /// Counts clicks that lead from the sheet to a step.
    pub fn visits(&self) -> u32 {
        self.visits
    }

    /// Returns whether the open sheet needs a wide panel.
    pub fn is_wide(&self) -> bool {
        self.sheet.as_ref().is_some_and(|sheet| sheet.wide)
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
    pub fn is_about(&self, run: &Run) -> bool {
        self.slots.first().and_then(|slot| slot.home.as_ref()).is_some_and(|home| home.run.is(run))
    }

    /// Returns the message that repeats the request for the shown run.
    pub fn again(&self) -> SheetMessage {
        SheetMessage::Ask(self.command.clone(), None)
    }

    /// Returns the message that goes to the run that the sheet is about.
    pub fn back(&self) -> SheetMessage {
        SheetMessage::Visit(self.step_ref)
    }

    /// Tells whether the answer leads to a run, where [`JobPanel::back`] goes.
    pub fn has_finding(&self) -> bool {
        self.visited
    }

    /// Tells whether the sheet has a search: its form, its progress or its verdict.
    pub(crate) fn is_search(&self) -> bool {
        searches(&self.command)
    }

    /// Tells whether the sheet has the measured curves.
    pub fn has_curves(&self) -> bool {
        matches!(self.command, Command::Experiments | Command::Experiment(_))
    }

    /// Returns whether the sheet is a form for a search that has not started.
    fn is_form(&self) -> bool {
        matches!(self.command, Command::Form(_))
    }
}

fn searches(command: &Command) -> bool {
    matches!(
        command,
        Command::Form(_) | Command::Search(_) | Command::BreakAny | Command::Random(_)
    )
}

impl Panel for JobPanel {
    fn cover(&self) -> Coverage {
        Coverage::Story
    }

    /// A form always refers to the shown run. A job that was lost starts again, unless it had its verdict.
    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        let is_lost = !self.has_verdict && self.job().is_none_or(|job| !cx.jobs.is_running(job));
        if self.is_form() && self.is_outdated(player.run(cx)) {
            let slots = vec![slot(cx, player.run_id(cx), None)];
            if let Some(panel) = player.panel_mut::<JobPanel>() {
                (panel.asked, panel.slots) = (1, slots);
                panel.start(cx);
            }
        } else if (is_lost || self.lang != cx.lang())
            && let Some(panel) = player.panel_mut::<JobPanel>()
        {
            panel.tell(cx, Command::Refresh);
        }
        true
    }

    fn escape(&self, _: &mut Player, cx: &mut PageCx) -> Escaped {
        cx.queue(SheetMessage::Leave);
        Escaped::Handled
    }

    fn set_shown(&self, player: &mut Player, is_shown: bool) -> bool {
        player.panel_mut::<JobPanel>().into_iter().for_each(|panel| panel.is_pinned = !is_shown);
        true
    }

    fn job(&self) -> Option<Job> {
        self.jobs.map(|(_, last)| last)
    }

    fn receive(&self, player: &mut Player, cx: &mut PageCx, news: WorkerNews) {
        match news {
            Some(FromWorker::Sheet(report))
                if self.job().is_some_and(|job| job.number == report.number) =>
            {
                let named = player.panel_mut::<JobPanel>().and_then(|panel| panel.hear(report));
                // Do not navigate if the user has moved on.
                if let Some(step_ref) =
                    named.filter(|_| !self.is_pinned && !self.is_outdated(player.run(cx)))
                {
                    visit(player, cx, step_ref);
                }
            }
            Some(_) => {}
            None => _ = player.close_panel::<JobPanel>(cx),
        }
    }
}

pub(crate) fn update_sheet(player: &mut Player, cx: &mut PageCx, message: SheetMessage) {
    match (message, player.panel_mut::<JobPanel>()) {
        (SheetMessage::Ask(command, slot), _) if command.begins_job() => {
            ask_laboratory(player, cx, command, slot)
        }
        (SheetMessage::Ask(command, _), Some(panel)) => panel.tell(cx, command),
        // Refresh the sheet, because other fields' defaults may depend on this field.
        (SheetMessage::Fill(name, value), Some(panel)) => {
            panel.values.push((name, value));
            panel.tell(cx, Command::Refresh);
        }
        (SheetMessage::Visit(step_ref), Some(panel)) => {
            panel.visits += 1;
            visit(player, cx, step_ref);
        }
        (SheetMessage::Leave, _) => _ = player.close_panel::<JobPanel>(cx),
        (_, None) => {}
    }
}

/// Opens the panel of a new question. `slot` selects a run of the open sheet; `None` means the shown run.
pub(crate) fn ask_laboratory(
    player: &mut Player,
    cx: &mut PageCx,
    command: Command,
    slot: Option<u32>,
) {
    let old = player.panel::<JobPanel>().unwrap_or_default();
    // A search always uses the current settings.
    let (first, count) =
        match slot.filter(|_| !searches(&command) || !old.is_outdated(player.run(cx))) {
            Some(0) => (0, old.asked),
            Some(at) => (at as usize, 1),
            None => (0, 0),
        };
    let known = old.slots.iter().skip(first).take(count);
    let mut slots = Vec::from_iter(known.map(|slot| refreshed_slot(cx, slot)));
    if slots.is_empty() {
        slots.push(super::slots::slot(cx, player.run_id(cx), None));
    }
    let new = JobPanel::new(cx, command, slots, old.values.clone());
    // The old sheet stays in sight until the first report.
    player.open_panel(
        cx,
        Rc::new(JobPanel {
            sheet: old.sheet.clone(),
            visits: old.visits,
            is_pinned: old.is_pinned,
            ..new
        }),
    );
}

/// Goes to the step at which one of the sheet's runs breaks a law.
pub(crate) fn visit_finding(player: &mut Player, cx: &mut PageCx, run: u32) {
    if let Some(panel) = player.panel::<JobPanel>() {
        visit(player, cx, StepRef { run, ..panel.step_ref });
    }
}

/// Goes to a step of one of the sheet's runs, and opens the run if needed.
fn visit(player: &mut Player, cx: &mut PageCx, step_ref: StepRef) {
    player.end_animation();
    let at = step_ref.run as usize;
    let Some(panel) = player.panel::<JobPanel>() else { return };
    let Some(slot) = panel.slots.get(at).cloned() else { return };
    let home = slot.home.and_then(|home| {
        let at = cx.runs.id_of(&home.run)?;
        // A run of another section opens here as a copy, so that the sheet stays.
        (home.setup == *home.run.look().setup() && cx.runs[at].section == player.section())
            .then_some((at, home.branch))
    });
    match home {
        Some((at, branch)) => {
            if at != player.run_id(cx) {
                player.show_run(cx, at);
            }
            player.travel(cx, |run| run.switch(branch));
        }
        None => {
            let script = &slot.shown.script;
            let Ok((mut run, _)) = scripts::open(cx.lang(), script) else { return };
            let asked = panel.slots[0].home.as_ref().and_then(|home| cx.runs.id_of(&home.run));
            let left = &cx.runs[asked.unwrap_or(player.run_id(cx))];
            // After several searches in a row, one Undo still leads to the user's own run.
            if left.earlier.len() == 1 && left.opener == Some(Opener::Search) {
                run.earlier.clone_from(&left.earlier);
            } else {
                run.return_to_on_undo(left);
            }
            run.draft.clone_from(&left.draft);
            run.guide.checked.clone_from(&left.guide.checked);
            run.opener = Some(Opener::Search);
            player.open(cx, run);
            let home = OpenBranch::of(player.run(cx));
            if let Some(panel) = player.panel_mut::<JobPanel>() {
                panel.slots[at].home = Some(home);
            }
        }
    }
    cx.queue(Effect::ShowPlayer);
    player.travel(cx, |run| run::go_to(run, step_ref.step as usize));
}
