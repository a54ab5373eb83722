//! Fix it under Why?: the fixes of the guilty mistake, each with its diff and its verdict.
//!
//! The page lists the fixes and replays the user's faults under them. The worker finds the verdicts. `diff` and `verdict`
//! also draw the fixes of a lesson and of Weak spots.

pub mod diff;
pub mod verdict;
pub mod view;

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::script::Fix;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::{Script, replay};
use faultline_kernel::sorted;
use faultline_lab::fix::{Declarations, FixAsk, FixStanding, FixVerdict};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::rivals::faults_with_restart;
use faultline_lessons::drafts::SetupChange;
use faultline_lessons::mistakes::{DeclaredMistake, MistakeId};

use super::weak_spots::watched_fix;
use super::why::{asked_why, close_why, leave_why, toggle_why};
use crate::base::choices::DisplayMode;
use crate::base::jobs::{Job, Jobs, WorkerNews};
use crate::player::Player;
use crate::player::cx::{AppliedFix, Effect, FixEvent, PageCx};
use crate::player::free_play::moves::seek_result;
use crate::player::panel::{Escaped, Panel};
use crate::player::saved_timeline::SavedTimeline;

/// An action on a fix. Each `usize` is the fix's index in [`FixList::fixes`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FixesMessage {
    Open(usize),
    /// Change the setup, and replay the user's faults.
    Apply(usize),
    /// Play the run that beats the fix, or that shows its condition.
    Watch(usize),
    /// Ask for the verdicts again, after the worker has failed.
    Retry,
}

/// The fixes of the mistake that Why? named last. They outlast Why?, so that the note on an applied fix gets its verdict,
/// and Undo finds them again.
#[derive(Clone, Default)]
struct WhyFixes {
    list: Option<Rc<FixList>>,
    way_back: Option<WayBack>,
}

/// The explanation from which a fix was applied or watched.
#[derive(Clone)]
struct WayBack {
    /// The undo entry that this created.
    entry: Rc<SavedTimeline>,
    law: &'static str,
    /// The explanation's link, which the browser's Back leads to.
    link: Option<String>,
    /// The fix, with its job and its index in that.
    listed: ListedFix,
    asked_as: (Option<Job>, usize),
    /// The setup of the run that it led to.
    setup: Setup,
    /// Whether the fix was applied, and not only watched.
    is_applied: bool,
}

#[derive(Clone, PartialEq)]
pub struct FixList {
    mistake: MistakeId,
    pub setup: Setup,
    /// The other mistakes of a draft that the verdicts must not give away.
    unfound: Vec<MistakeId>,
    /// The fixes, in the order of the worker's reports. Empty for a limit without a cure.
    pub fixes: Vec<ListedFix>,
    /// The fix that the user has opened.
    chosen: Option<usize>,
    /// Whether the worker could not be started.
    pub has_failed: bool,
    job: Option<Job>,
}

#[derive(Clone, PartialEq)]
pub struct ListedFix {
    pub fix: Fix,
    pub verdict: Option<FixVerdict>,
}

impl FixList {
    #[inline(never)]
    fn ask(
        jobs: &mut Jobs,
        mistake: &'static DeclaredMistake,
        setup: Setup,
        unfound: Vec<MistakeId>,
    ) -> FixList {
        let listed = Declarations::of(&[&setup]).fixes(mistake, &setup);
        let job = listed
            .as_ref()
            .map(|listed| jobs.start(Topic::Fixes, &|number| FixAsk::judge_all(number, listed)));
        let row = |mut fix: Fix| {
            // A lesson's reason for such a fix tells what remains.
            if fix.expected == Some(Expected::Remains) && !unfound.is_empty() {
                fix.because = Default::default();
            }
            ListedFix { fix, verdict: None }
        };
        let fixes = listed.into_iter().flat_map(|listed| listed.fixes).map(row).collect();
        FixList { mistake: mistake.id, setup, unfound, fixes, chosen: None, has_failed: false, job }
    }

    /// Tells whether another section's list has taken the worker.
    fn is_lost(&self, jobs: &Jobs) -> bool {
        self.is_pending() && self.job.is_some_and(|job| !jobs.is_running(job))
    }

    pub fn is_pending(&self) -> bool {
        !self.has_failed && self.fixes.iter().any(|listed| listed.verdict.is_none())
    }

    /// Lists the fixes' indices, the best first. Until all have a verdict, the order is the expected one, so that a row
    /// moves at most once.
    pub fn best_first(&self) -> Vec<usize> {
        let mut order = Vec::from_iter(0..self.fixes.len());
        if !self.is_pending() {
            sorted::sort_by_key(&mut order, |nth| self.fixes[*nth].standing());
        }
        order
    }

    /// Returns the index of the fix whose card is open.
    fn open(&self) -> Option<usize> {
        self.chosen.or_else(|| self.best_first().first().copied())
    }
}

impl ListedFix {
    pub fn standing(&self) -> FixStanding {
        self.verdict.as_ref().map_or(FixStanding::Undecided, FixVerdict::standing)
    }

    /// Tells whether the fix is known, or else expected, to be wrong.
    fn is_wrong(&self) -> bool {
        match &self.verdict {
            Some(verdict) => verdict.standing() == FixStanding::Refuted,
            None => matches!(self.fix.expected, Some(Expected::Fails | Expected::Broken)),
        }
    }
}

/// Returns the mistake to fix. A lesson and a challenge ask for the fix before they tell it.
fn mistake_to_fix(player: &Player, cx: &PageCx) -> Option<&'static DeclaredMistake> {
    let mistake = asked_why(player)?.explanation.culprits.first()?.declared()?;
    let is_asked = player.run(cx).lesson_state().is_some() || player.run(cx).challenge.is_some();
    let is_own_code = player.run(cx).look().setup().entry.knobs.run_programs();
    (!is_asked && !is_own_code && cx.window.mode != DisplayMode::Embedded).then_some(mistake)
}

/// Returns the fixes that stand under Why?.
pub fn fix_list(player: &Player, cx: &PageCx) -> Option<Rc<FixList>> {
    mistake_to_fix(player, cx).and(player.panel::<WhyFixes>()?.list.clone())
}

/// Keeps the list in step with Why?, and stops the worker if nobody waits for its verdicts.
pub(crate) fn renew_fixes(player: &mut Player, cx: &mut PageCx) {
    let wanted = mistake_to_fix(player, cx).map(|mistake| {
        let mut unfound = player.hidden_mistakes().to_vec();
        unfound.retain(|other| *other != mistake.id);
        (mistake, player.run(cx).look().setup().clone(), unfound)
    });
    let fixes = player.panel::<WhyFixes>().unwrap_or_default();
    let is_awaited =
        || way_back_to_why(player, cx).is_some_and(|back| back.listed.verdict.is_none());
    let is_kept = match (&fixes.list, &wanted) {
        (Some(list), Some((mistake, setup, unfound))) => {
            (list.mistake, &list.setup, &list.unfound) == (mistake.id, setup, unfound)
                && !list.is_lost(&cx.jobs)
        }
        (Some(list), None) => !list.has_failed && (!list.is_pending() || is_awaited()),
        (None, _) => wanted.is_none(),
    };
    if !is_kept {
        let list = wanted.map(|(mistake, setup, unfound)| {
            Rc::new(FixList::ask(&mut cx.jobs, mistake, setup, unfound))
        });
        player.open_panel(cx, Rc::new(WhyFixes { list, way_back: fixes.way_back.clone() }));
    }
}

#[inline(never)]
pub(crate) fn update_fixes(player: &mut Player, cx: &mut PageCx, message: FixesMessage) {
    let Some(list) = fix_list(player, cx) else { return };
    match message {
        FixesMessage::Retry | FixesMessage::Open(_)
            if let Some(fixes) = player.panel_mut::<WhyFixes>() =>
        {
            fixes.list = match message {
                FixesMessage::Open(nth) => {
                    Some(Rc::new(FixList { chosen: Some(nth), ..FixList::clone(&list) }))
                }
                _ => None,
            };
        }
        FixesMessage::Apply(nth) if nth < list.fixes.len() => {
            leave_why_for(player, cx, &list, nth, None)
        }
        FixesMessage::Watch(nth)
            if let Some(listed) = list.fixes.get(nth)
                && let Some(text) = listed.verdict.as_ref().and_then(|it| it.run.as_ref())
                && let Ok(script) = Script::parse(text) =>
        {
            leave_why_for(player, cx, &list, nth, Some(script))
        }
        _ => {}
    }
}

/// Closes Why?, and plays the `watched` run of a fix, or else applies the fix. Undo returns to Why?.
fn leave_why_for(
    player: &mut Player,
    cx: &mut PageCx,
    list: &FixList,
    nth: usize,
    watched: Option<Script>,
) {
    let (Some(why), listed) = (asked_why(player), list.fixes[nth].clone()) else { return };
    close_why(player, cx);
    match &watched {
        Some(script) => player.watch_from_first_fault(cx, script.play().timeline, Vec::new()),
        None => apply_fix(player, cx, &listed.fix),
    }
    let run = player.run_mut(cx);
    (run.guide.task, run.has_new_fix) = (None, watched.is_none());
    let setup = run.look().setup().clone();
    let applied = run.has_new_fix.then(|| AppliedFix {
        mistake: list.mistake,
        change: SetupChange::of_fix(&listed.fix, &list.setup, &setup),
        from: list.setup.clone(),
        to: setup.clone(),
        works: listed.verdict.as_ref().map(FixVerdict::ends_mistake),
    });
    let (entry, draft) =
        (run.earlier.last().cloned(), run.draft.as_ref().map(|draft| draft.setup.entry));
    if let Some((draft, applied)) = draft.zip(applied) {
        cx.queue(Effect::Draft(draft, Box::new(FixEvent::Applied(applied))));
    }
    if let Some(fixes) = player.panel_mut::<WhyFixes>() {
        fixes.way_back = entry.map(|entry| WayBack {
            entry,
            law: why.law_name(),
            link: why.link.clone(),
            listed,
            asked_as: (list.job, nth),
            setup,
            is_applied: watched.is_none(),
        });
    }
}

fn apply_fix(player: &mut Player, cx: &mut PageCx, fix: &Fix) {
    let old = player.run(cx).look();
    let faults = faults_with_restart(&old, fix.restart());
    let (mut new, lapses) = replay::played_out(&old, &faults, fix.setup(old.setup()));
    drop(old);
    seek_result(&mut new);
    let result = new.position();
    player.revise(cx, (new, lapses));
    player.seek(cx, result);
}

fn way_back_to_why(player: &Player, cx: &PageCx) -> Option<WayBack> {
    let last = player.run(cx).earlier.last()?;
    player.panel::<WhyFixes>()?.way_back.clone().filter(|back| Rc::ptr_eq(&back.entry, last))
}

/// Names the fix of Why? or of Weak spots that the shown run has, with its verdict if that is known.
pub fn fix_in_run(player: &Player, cx: &PageCx) -> Option<(String, Option<FixVerdict>)> {
    // A restart is no part of the setup, so it ends with the next change. A draft lists its fixes itself,
    // and a run that it shows is about something else.
    let is_kept = |back: &WayBack| {
        back.listed.fix.restart().is_none()
            && player.run(cx).is_free()
            && player.run(cx).draft.is_none()
            && player.run(cx).earlier.last().is_none_or(|before| before.draft.is_none())
            && back.setup == *player.run(cx).look().setup()
    };
    let back = way_back_to_why(player, cx)
        .or_else(|| player.panel::<WhyFixes>()?.way_back.clone().filter(is_kept));
    let of_why =
        back.map(|WayBack { listed, .. }| (listed.fix.title.say(cx.lang()).into(), listed.verdict));
    watched_fix(player, cx).or(of_why)
}

/// Returns the index of the fix that the last change has applied.
pub fn just_applied_fix(player: &Player, cx: &PageCx) -> Option<usize> {
    way_back_to_why(player, cx).filter(|back| back.is_applied).map(|back| back.asked_as.1)
}

pub fn has_just_applied_fix(player: &Player, cx: &PageCx) -> bool {
    just_applied_fix(player, cx).is_some()
}

/// Tells whether the last change has applied a fix that is not known, or expected, to be wrong.
pub fn has_just_applied_working_fix(player: &Player, cx: &PageCx) -> bool {
    way_back_to_why(player, cx).is_some_and(|back| back.is_applied && !back.listed.is_wrong())
}

/// Tells whether Undo would lead to the explanation with this link.
pub fn is_why_behind_undo(player: &Player, cx: &PageCx, link: &str) -> bool {
    way_back_to_why(player, cx).is_some_and(|back| back.link.as_deref() == Some(link))
}

impl Panel for WhyFixes {
    fn escape(&self, _: &mut Player, _: &mut PageCx) -> Escaped {
        Escaped::Ignored
    }

    fn set_shown(&self, _: &mut Player, _: bool) -> bool {
        true
    }

    fn after_undo(&self, player: &mut Player, cx: &mut PageCx, entry: &Rc<SavedTimeline>) {
        if let Some(back) = self.way_back.as_ref().filter(|back| Rc::ptr_eq(&back.entry, entry)) {
            player.panel_mut::<WhyFixes>().into_iter().for_each(|fixes| fixes.way_back = None);
            leave_why(player, cx);
            toggle_why(player, cx, back.law, None);
        }
    }

    fn job(&self) -> Option<Job> {
        self.list.as_ref().filter(|list| list.is_pending())?.job
    }

    fn receive(&self, player: &mut Player, _: &mut PageCx, news: WorkerNews) {
        let (Some(job), None | Some(FromWorker::Fixes(_))) = (self.job(), news) else { return };
        let Some(WhyFixes { list: Some(list), way_back }) = player.panel_mut() else { return };
        let list = Rc::make_mut(list);
        let Some(FromWorker::Fixes(report)) = news else { return list.has_failed = true };
        let Some(mut verdict) = report.verdict.clone().filter(|_| report.number == job.number)
        else {
            return;
        };
        verdict.hide(&list.unfound);
        if let Some(back) =
            way_back.as_mut().filter(|back| back.asked_as == (Some(job), report.nth))
        {
            back.listed.verdict = Some(verdict.clone());
        }
        if let Some(listed) = list.fixes.get_mut(report.nth) {
            listed.verdict = Some(verdict);
        }
    }
}
