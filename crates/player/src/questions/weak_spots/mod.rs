//! Weak spots: a map of where the shown run's fault, or another fault, would do harm. The map
//! replaces the player.
//!
//! The page plans the map and the worker computes it. The map is not saved: opening its address
//! computes it again.

pub mod in_lesson;
pub mod length_field;
pub mod view;

use std::rc::Rc;

use faultline_engine::explain::weak_spots::{Spot, SpotFault, SpotPlan};
use faultline_engine::replay::{self, interference};
use faultline_engine::script::FixableScript;
use faultline_engine::words::Lang;
use faultline_engine::{RunFault, Script, Timeline};
use faultline_lab::fix::FixVerdict;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::weak_spots::{MapRow, SpotMap, SpotsAsk, words};
use faultline_lessons::mistakes::{MistakeId, spot_plan};

use crate::base::jobs::{Job, WorkerNews};
use crate::base::notice::Notice;
use crate::base::route::{Route, WEAK_SPOTS};
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::free_play::Guide;
use crate::player::panel::{Coverage, Escaped, Panel};
use crate::player::run::Run;
use crate::player::saved_timeline::SavedTimeline;
use crate::player::scripts::played_link;

#[derive(Clone, Debug, PartialEq)]
pub enum SpotsMessage {
    Open,
    /// Open the map that an address names: `FAULT/STEP/LESSON`.
    Follow(String),
    Close,
    Try(SpotFault),
    /// Map the steps around the given step.
    Around(usize),
    /// Watch the run of a mark in a row: 0 for the run itself, then the fixes.
    Watch(usize, Spot),
    /// Watch the run that refutes a fix or, if there is none, open the map of the fix's setup.
    Fix(usize),
}

/// The map from which a run was opened. Undo returns to it.
struct WayBackToMap {
    /// The undo entry that opening the run created.
    entry: Rc<SavedTimeline>,
    map: ShownMap,
    /// The row that was pressed: 0 for the run itself, then the fixes.
    row: usize,
}

#[derive(Clone)]
pub struct ShownMap {
    /// The run as it was when the map was planned.
    run: Run,
    lang: Lang,
    pub plan: Rc<SpotPlan>,
    pub map: Rc<SpotMap>,
    /// The mistakes of a draft that the rows of fixes must not give away.
    unfound: Vec<MistakeId>,
    /// The link to the map, or `None` if the run is too large for a link.
    link: Option<Rc<str>>,
    job: Option<Job>,
}

impl PartialEq for ShownMap {
    fn eq(&self, other: &ShownMap) -> bool {
        Rc::ptr_eq(&self.map, &other.map)
    }
}

impl ShownMap {
    fn middle(&self) -> usize {
        self.plan.steps.start().midpoint(*self.plan.steps.end())
    }

    /// Lists the indices of the fixes to show. The correction of a mistake that is not found yet would name it.
    pub fn listed_fixes(&self) -> Vec<usize> {
        let is_secret = |nth: &usize| {
            let fixed = &self.plan.fixes[*nth].setup;
            let mut unfound = self.unfound.iter().filter_map(|id| id.get());
            unfound.any(|mistake| mistake.is_about(fixed) && !mistake.is_in(fixed))
        };
        (0..self.plan.fixes.len()).filter(|nth| !is_secret(nth)).collect()
    }

    /// Returns the suffix that makes a run's link open this map: `/weak-spots/FAULT/STEP/LESSON`.
    pub fn link_tail(&self) -> String {
        let lesson =
            self.run.guide.lesson().map(|lesson| format!("/{}", lesson.id)).unwrap_or_default();
        format!("/{WEAK_SPOTS}/{}/{}{lesson}", self.plan.fault, self.middle())
    }
}

#[inline(never)]
pub(crate) fn update_weak_spots(player: &mut Player, cx: &mut PageCx, message: SpotsMessage) {
    match (message, player.panel::<ShownMap>()) {
        (SpotsMessage::Follow(tail), _) => follow_to_weak_spots(player, cx, &tail),
        (SpotsMessage::Open, _) => open_weak_spots(player, cx, None, None),
        (SpotsMessage::Close, _) => close_weak_spots(player, cx),
        (SpotsMessage::Try(fault), Some(shown)) => {
            open_weak_spots(player, cx, Some(fault), Some(shown.middle()))
        }
        (SpotsMessage::Around(step), Some(shown)) => {
            open_weak_spots(player, cx, Some(shown.plan.fault), Some(step))
        }
        (SpotsMessage::Watch(row, spot), Some(shown)) => watch_spot(player, cx, &shown, row, spot),
        (SpotsMessage::Fix(nth), Some(shown)) => go_to_fix(player, cx, &shown, nth),
        _ => {}
    }
}

/// Maps the shown run, around its fault or its playhead unless a step is given. A lesson's run first becomes free
/// play, with its faults.
fn open_weak_spots(
    player: &mut Player,
    cx: &mut PageCx,
    fault: Option<SpotFault>,
    around: Option<usize>,
) {
    if !player.run(cx).is_free() {
        let taught = player.run(cx).look().clone();
        player.begin_with(cx, taught, Guide { task: None, ..player.run(cx).inherited_guide() });
        let [fault, step] = [fault.map(|it| it.to_string()), around.map(|it| it.to_string())];
        return cx.queue(SpotsMessage::Follow(
            [fault, step].map(|name| name.unwrap_or("-".into())).join("/"),
        ));
    }
    player.make_way(cx);
    player.stop_playing(cx);
    player.close_menu();

    let (run, lang) = (player.run(cx).clone(), cx.lang());
    let script = run.script();
    let lesson = run.guide.lesson().or(script.as_deref()).map_or("", |lesson| &lesson.source);
    let mut plan = spot_plan(&run.look(), fault, FixableScript::parse(lesson).ok().as_ref());
    if let Some(step) = around {
        plan.steps = plan.baseline.steps_around(step);
    }
    let unfound = player.hidden_mistakes().to_vec();
    let job =
        Some(cx.jobs.start(Topic::Spots, &|number| {
            SpotsAsk::map(number, lang, (&run.look(), lesson), &plan)
        }));
    let mut shown =
        ShownMap { run, lang, plan: Rc::new(plan), map: Rc::default(), unfound, link: None, job };
    shown.link = played_link(&shown.run).map(|link| (link + &shown.link_tail()).into());
    player.open_panel(cx, Rc::new(shown));
}

/// Opens the map that an address or a link's suffix names. Going Back from a mark's run acts as Undo.
pub(crate) fn follow_to_weak_spots(player: &mut Player, cx: &mut PageCx, tail: &str) {
    let mut names = tail.split('/').filter(|name| !name.is_empty());
    let fault = names.next().and_then(|fault| SpotFault::parse(fault, SpotFault::USUAL_LENGTH));
    let around = names.next().and_then(|step| step.parse().ok());
    if around.is_none() && map_behind_undo(player, cx).is_some_and(|(left, _)| Some(left) == fault)
    {
        return player.undo(cx);
    }
    if let Some(lesson) = names.next() {
        player.run_mut(cx).guide.lesson = Some(lesson.into());
    }
    open_weak_spots(player, cx, fault, around);
}

pub fn close_weak_spots(player: &mut Player, cx: &mut PageCx) {
    player.close_panel::<ShownMap>(cx);
}

pub fn repaint_weak_spots(player: &mut Player, cx: &mut PageCx) {
    if let Some(shown) = &player.panel::<ShownMap>() {
        open_weak_spots(player, cx, Some(shown.plan.fault), Some(shown.middle()));
    }
}

pub fn weak_spots_route(player: &Player) -> Option<Route> {
    let shown = player.panel::<ShownMap>()?;
    Some(Route::WeakSpots(
        player.section(),
        shown.run.look().setup().entry,
        shown.plan.fault.to_string(),
    ))
}

/// Handles a slide clicker in a mark's run: moves by key moments, and finally returns to the map.
pub(crate) fn turn_in_run_from_map(player: &mut Player, cx: &mut PageCx, onward: bool) {
    let here = player.run(cx).look().position();
    if onward && !player.run(cx).look().broken().is_empty()
        || here == if onward { player.run(cx).look().len() } else { 0 }
    {
        player.undo(cx);
    } else {
        player.go_to_key_moment(cx, onward);
    }
}

/// Handles a slide clicker on a map: opens the run of the worst window, or else the setup without the cure.
pub(crate) fn turn_on_map(player: &mut Player, cx: &mut PageCx, onward: bool) {
    let Some(shown) = player.panel::<ShownMap>() else { return };
    let ShownMap { plan, map, .. } = &*shown;
    match map.worst_window(plan) {
        _ if !onward => close_weak_spots(player, cx),
        Some(worst) => {
            update_weak_spots(player, cx, SpotsMessage::Watch(0, worst.likeliest().spot))
        }
        None if plan.is_cured && map.is_painted => {
            update_weak_spots(player, cx, SpotsMessage::Fix(0))
        }
        None => {}
    }
}

fn watch_spot(player: &mut Player, cx: &mut PageCx, shown: &ShownMap, row: usize, spot: Spot) {
    let SpotPlan { baseline, fault, fixes, .. } = &*shown.plan;
    let struck = match row.checked_sub(1) {
        Some(nth) => {
            fixes.get(nth).and_then(|fix| baseline.under(fix.setup.clone()).struck(fix.fault, spot))
        }
        None => baseline.struck(*fault, spot),
    };
    if let Some(struck) = struck {
        watch_from_map(player, cx, shown, row, struck, spot.after + 1);
    }
}

/// Plays a run from `step` on. Undo returns to the map.
fn watch_from_map(
    player: &mut Player,
    cx: &mut PageCx,
    shown: &ShownMap,
    row: usize,
    struck: Timeline,
    step: usize,
) {
    close_weak_spots(player, cx);
    // Check only row 0: the other rows have other setups, which may number their machines differently.
    let lapses =
        if row == 0 { shown.plan.baseline.lapses(&struck, Some(step)) } else { Vec::new() };
    player.watch_from(cx, struck, step, lapses);
    player.run_mut(cx).guide.task = None;
    if let Some(entry) = player.run(cx).earlier.last().cloned() {
        player.open_panel(cx, Rc::new(WayBackToMap { entry, map: shown.clone(), row }));
    }
}

fn go_to_fix(player: &mut Player, cx: &mut PageCx, shown: &ShownMap, nth: usize) {
    let Some(fix) = shown.plan.fixes.get(nth) else { return };
    let refutation = shown.map.rows.get(nth + 1).and_then(MapRow::refutation);
    if let Some(Ok(script)) = refutation.map(Script::parse) {
        let run = script.play().timeline;
        let first_fault = RunFault::all(&run).first().map_or(1, |fault| fault.step);
        watch_from_map(player, cx, shown, nth + 1, run, first_fault);
        return;
    }
    let is_unfixed = shown.plan.is_cured && nth == 0;
    if let Some(exposure) = shown.map.exposure(&shown.plan, nth + 1)
        && exposure.worst.outcome.hurts()
        && !is_unfixed
    {
        return watch_spot(player, cx, shown, nth + 1, exposure.worst.spot);
    }
    let old = shown.run.look();
    if fix.setup != *old.setup() {
        let list = interference::list(&old, old.len());
        let revised = replay::revised(&old, &list, fix.setup.clone());
        drop(old);
        player.revise(cx, revised);
    }
    open_weak_spots(player, cx, Some(fix.fault), Some(shown.middle()));
}

/// Returns the fault and the middle step of the map to which Undo would lead.
pub fn map_behind_undo(player: &Player, cx: &PageCx) -> Option<(SpotFault, usize)> {
    way_back_to_map(player, cx).map(|back| (back.map.plan.fault, back.map.middle()))
}

fn way_back_to_map(player: &Player, cx: &PageCx) -> Option<Rc<WayBackToMap>> {
    let last = player.run(cx).earlier.last()?;
    player.panel::<WayBackToMap>().filter(|back| Rc::ptr_eq(&back.entry, last))
}

/// Tells whether Undo would lead to the map with this link.
pub fn is_map_behind_undo(player: &Player, cx: &PageCx, link: &str) -> bool {
    player.shows_own_run(cx)
        && way_back_to_map(player, cx).is_some_and(|back| back.map.link.as_deref() == Some(link))
}

/// Names the fix from whose row the shown run was opened, with its verdict if that was known.
pub fn watched_fix(player: &Player, cx: &PageCx) -> Option<(String, Option<FixVerdict>)> {
    let WayBackToMap { map, row, .. } = &*way_back_to_map(player, cx)?;
    let nth = row.checked_sub(1)?;
    let is_unfixed = map.plan.is_cured && nth == 0;
    (!is_unfixed).then(|| {
        (
            words::fix(cx.lang(), &map.plan, nth).0,
            map.map.rows.get(*row).and_then(|row| row.verdict.clone()),
        )
    })
}

impl Panel for ShownMap {
    fn cover(&self) -> Coverage {
        Coverage::Window
    }

    /// Closes the map if its run has changed. Computes it again if its words would differ.
    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        if self.run != *player.run(cx) {
            return false;
        }
        player.stop();
        if self.lang != cx.lang() || self.unfound != player.hidden_mistakes() {
            repaint_weak_spots(player, cx);
        }
        true
    }

    fn turn(&self, player: &mut Player, cx: &mut PageCx, onward: bool) -> bool {
        turn_on_map(player, cx, onward);
        true
    }

    fn job(&self) -> Option<Job> {
        self.job.filter(|_| !self.map.is_done)
    }

    fn receive(&self, player: &mut Player, cx: &mut PageCx, news: WorkerNews) {
        let news = match news {
            Some(FromWorker::Spots(report))
                if self.job.is_some_and(|job| job.number == report.number) =>
            {
                report.news.clone()
            }
            Some(_) => return,
            None => None,
        };
        if let Some(mut news) = news
            && let Some(shown) = player.panel_mut::<ShownMap>()
        {
            for verdict in news.rows.iter_mut().filter_map(|row| row.verdict.as_mut()) {
                verdict.hide(&self.unfound);
            }
            Rc::make_mut(&mut shown.map).extend(news);
        } else {
            close_weak_spots(player, cx);
            cx.notify(Notice::NoLab);
        }
    }

    fn link(&self) -> Option<&str> {
        self.link.as_deref()
    }
}

impl Panel for WayBackToMap {
    fn escape(&self, _: &mut Player, _: &mut PageCx) -> Escaped {
        Escaped::Ignored
    }

    fn set_shown(&self, _: &mut Player, _: bool) -> bool {
        true
    }

    fn turn(&self, player: &mut Player, cx: &mut PageCx, onward: bool) -> bool {
        let is_behind = way_back_to_map(player, cx).is_some();
        if is_behind {
            turn_in_run_from_map(player, cx, onward);
        }
        is_behind
    }

    fn after_undo(&self, player: &mut Player, cx: &mut PageCx, entry: &Rc<SavedTimeline>) {
        if Rc::ptr_eq(entry, &self.entry) {
            player.run_mut(cx).guide.task.clone_from(&self.map.run.guide.task);
            open_weak_spots(player, cx, Some(self.map.plan.fault), Some(self.map.middle()));
        }
    }
}
