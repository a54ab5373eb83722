//! The list of the runs to compare with. The page chooses them, and the worker finds their outcomes.

use std::rc::Rc;

use faultline_engine::script::FixableScript;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{BranchId, Timeline};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::rivals::{RivalScript, RivalsAsk, RunOutcome, protocols_beside};
use faultline_lab::weak_spots::words;
use faultline_lessons::mistakes::spot_plan;

use super::finished_copy;
use crate::base::jobs::{Job, WorkerNews};
use crate::base::route::Route;
use crate::player::cx::PageCx;
use crate::player::diagram::comparison::{RivalKind, safeguards};
use crate::player::panel::Panel;
use crate::player::run::{Run, branch_name};
use crate::player::runs::RunId;
use crate::player::{Player, say, scripts};
use crate::questions::weak_spots::close_weak_spots;

const BEFORE: Text = Text::new("The run before", "改动前的运行");
const UNFIXED: Text = Text::new("The lesson’s run without the fix", "本课修复前的运行");
const NO_OUTCOME: Text = Text::new("Select it to see the outcome", "点开查看结果");
const FORKED: Text = Text::new("from {}, after step {}", "自“{}”第 {} 步之后分出");

#[derive(Clone, PartialEq)]
pub struct RivalList {
    pub rows: Vec<RivalRow>,
    /// The open runs, the route and the language that the list was built for.
    runs: Vec<(RunId, Run)>,
    route: Route,
    pub(super) lang: Lang,
    job: Job,
}

#[derive(Clone, PartialEq)]
pub struct RivalRow {
    pub group: RivalGroup,
    pub title: String,
    pub(super) remark: String,
    pub(super) script: RivalScript,
    /// The run's outcome, or `None` until the worker has played the run.
    pub outcome: Option<RunOutcome>,
}

#[derive(Clone, Copy, PartialEq)]
pub enum RivalGroup {
    Before,
    /// An open run, on its current branch.
    Run(RunId),
    /// A branch of the shown run.
    Branch(BranchId),
    Fix,
    Protocol,
}

impl RivalGroup {
    pub(super) fn kind(self) -> RivalKind {
        match self {
            RivalGroup::Before => RivalKind::Before,
            RivalGroup::Run(_) | RivalGroup::Branch(_) => RivalKind::Unrelated,
            RivalGroup::Fix | RivalGroup::Protocol => RivalKind::Variant,
        }
    }
}

impl RivalRow {
    fn new(group: RivalGroup, title: String, script: RivalScript) -> RivalRow {
        RivalRow { group, title, remark: String::new(), script, outcome: None }
    }
}

impl RivalList {
    pub(super) fn is_pending(&self) -> bool {
        self.rows.iter().any(|row| row.outcome.is_none())
    }
}

pub(super) fn open_rival_list(player: &mut Player, cx: &mut PageCx) {
    close_weak_spots(player, cx);
    player.stop();
    cx.close_dialog();
    let (lang, mine) = (cx.lang(), finished_copy(player, cx));
    let before = run_before(player, cx)
        .map(|(title, script)| RivalRow::new(RivalGroup::Before, title.say(lang).into(), script));
    let mut rows = Vec::from_iter(before);
    rows.extend(rows_of_runs(player, cx));
    rows.extend(rows_of_branches(player, cx));
    rows.extend(rows_of_fixes(player, cx, &mine));
    let own = mine.setup();
    for entry in protocols_beside(own.entry).filter(|entry| entry.id != own.entry.id) {
        let title = narrate::protocol_title(lang, entry.arena, entry.id);
        // Skip a protocol that is already listed as a fix.
        if rows.iter().all(|row| row.group != RivalGroup::Fix || row.title != title) {
            let setup = own.under(entry);
            let (remark, script) =
                (safeguards(lang, &setup, own), RivalScript::variant(setup, None));
            rows.push(RivalRow {
                remark,
                ..RivalRow::new(RivalGroup::Protocol, title.into(), script)
            });
        }
    }
    let scripts = || rows.iter().map(|row| row.script.clone()).collect();
    let job = cx.jobs.start(Topic::Rivals, &|number| {
        RivalsAsk::write(number, lang, scripts::whole(&mine), scripts())
    });
    let runs = cx.runs.iter().map(|(id, run)| (id, run.clone())).collect();
    let list = RivalList { rows, runs, route: player.run(cx).route(), lang, job };
    player.close_menu();
    player.open_panel(cx, Rc::new(list));
}

/// Returns the title and the script of the run as it was before the last change or the lesson's fix.
pub(super) fn run_before(player: &Player, cx: &PageCx) -> Option<(Text, RivalScript)> {
    let Some(lesson_state) = player.run(cx).lesson_state() else {
        let saved = player.run(cx).earlier.last()?;
        return Some((
            BEFORE,
            RivalScript::Begun(saved.branches.get(saved.current)?.script.clone()),
        ));
    };
    let unfixed = scripts::whole(lesson_state.unfixed_run());
    let is_shown =
        lesson_state.is_on_its_way() && unfixed == scripts::whole(lesson_state.scripted_run());
    (!is_shown).then_some((UNFIXED, RivalScript::Finished(unfixed)))
}

fn rows_of_runs(player: &Player, cx: &PageCx) -> Vec<RivalRow> {
    let mut rows = Vec::new();
    for (at, run) in cx.runs.iter() {
        let mut title = say::run_title(cx.lang(), rows.len(), run);
        let mut script = RivalScript::Begun(scripts::whole(&run.look()));
        if let Some(lesson_state) = run.lesson_state() {
            let lesson = lesson_state.lesson();
            // Every visit begins with a lesson at its cover, which the user may never have seen.
            if lesson_state.number() == 0 && !lesson.is_own() && at != player.run_id(cx) {
                continue;
            }
            if !lesson.title(cx.lang()).is_empty() {
                title = lesson.title(cx.lang()).into();
            }
            // Leave out the later steps, which may give away the answer to the lesson's question.
            script = RivalScript::Finished(scripts::text(&run.look()));
        }
        rows.push(RivalRow::new(RivalGroup::Run(at), title, script));
    }
    rows
}

fn rows_of_branches(player: &Player, cx: &PageCx) -> Vec<RivalRow> {
    let mut run = player.run(cx).look().clone();
    let branches = (0..run.branches().len()).map(BranchId);
    let row = |id| {
        run.switch(id);
        let name = |id| branch_name(cx.lang(), &run, id);
        let fork = run
            .branch()
            .parent
            .map(|(from, step)| fill(FORKED.say(cx.lang()), &[name(from), step.to_string()]));
        let script = RivalScript::Begun(scripts::whole(&run));
        RivalRow {
            remark: fork.unwrap_or_default(),
            ..RivalRow::new(RivalGroup::Branch(id), name(id), script)
        }
    };
    branches.map(row).collect()
}

/// Lists the fixes that Weak spots would try, except a fix that the run already uses.
fn rows_of_fixes(player: &Player, cx: &PageCx, mine: &Timeline) -> Vec<RivalRow> {
    let script = player.run(cx).script();
    let lesson = player.run(cx).inherited_guide().lesson().or(script.as_deref());
    let lesson = lesson.and_then(|lesson| FixableScript::parse(&lesson.source).ok());
    let plan = spot_plan(mine, None, lesson.as_ref());
    let mut rows = Vec::new();
    for (nth, fix) in plan.fixes.iter().enumerate() {
        let restart = if fix.fault == plan.fault { None } else { fix.fault.length() };
        if restart.is_some() || fix.setup != *mine.setup() {
            let (title, mut remark) = words::fix(cx.lang(), &plan, nth);
            if remark.is_empty() && fix.setup.entry.id != mine.setup().entry.id {
                remark = safeguards(cx.lang(), &fix.setup, mine.setup());
            }
            let script = RivalScript::variant(fix.setup.clone(), restart);
            rows.push(RivalRow { remark, ..RivalRow::new(RivalGroup::Fix, title, script) });
        }
    }
    rows
}

impl Panel for RivalList {
    /// Closes the list if the user has left its screen, and rebuilds it if the runs or the language have changed.
    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        let stays =
            self.route == player.run(cx).route() && cx.dialog().is_none() && !player.is_playing();
        let has_runs = self.runs.iter().map(|(id, run)| (*id, run)).eq(cx.runs.iter());
        if stays && (!has_runs || self.lang != cx.lang()) {
            open_rival_list(player, cx);
        }
        stays
    }

    fn job(&self) -> Option<Job> {
        self.is_pending().then_some(self.job)
    }

    fn receive(&self, player: &mut Player, _: &mut PageCx, news: WorkerNews) {
        match news {
            Some(FromWorker::Rival(report)) if report.number == self.job.number => {
                if let Some(row) =
                    player.panel_mut::<RivalList>().and_then(|list| list.rows.get_mut(report.nth))
                {
                    row.outcome = Some(report.outcome.clone());
                }
            }
            Some(_) => {}
            // The page can still play the row that is chosen.
            None => {
                for row in
                    player.panel_mut::<RivalList>().into_iter().flat_map(|list| &mut list.rows)
                {
                    row.outcome.get_or_insert(RunOutcome {
                        news: NO_OUTCOME.say(self.lang).into(),
                        ..RunOutcome::default()
                    });
                }
            }
        }
    }
}
