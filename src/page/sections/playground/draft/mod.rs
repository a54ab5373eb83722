//! A first draft in the Playground: break it, see the mistake, fix it, and break it again.
//!
//! The draft's setup is in its `progress`, and only a fix that is applied, or its Undo, changes that. "Show me" takes
//! back a wrong fix that hides its mistake. A run of the draft with another setup is *aside*: one can look at it and go
//! back, and its damage does not count.

pub(crate) mod ending;
mod ending_view;
mod judging;
pub(crate) mod progress;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod story_tests;
#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) mod tests;
pub(crate) mod view;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod wander_tests;

use std::rc::Rc;

use faultline_arenas::ledger::Law;
use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::words::narrate::protocol_title;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{Script, Timeline, replay};
use faultline_lessons::drafts::{DraftMistake, FirstDraft, with_all_fixes};
use faultline_lessons::mistakes::diagnose_verdict;
use faultline_pictures::explanation::{Culprit, Explanation};
use faultline_player::base::jobs::WorkerNews;
use faultline_player::base::notice::{Deleted, Notice};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::cx::{Effect, PageCx};
use faultline_player::player::drag::held::HeldFault;
use faultline_player::player::free_play::moves::seek_result;
use faultline_player::player::free_play::tasks::with_faults_by_hand;
use faultline_player::player::free_play::{begun_again, course, played_ahead, with_requests_of};
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use faultline_player::player::{Player, scripts};
use faultline_player::questions::weak_spots::map_behind_undo;
use faultline_player::questions::why::{OpenWhy, asked_why, long_run, toggle_why};

use super::{Playground, PlaygroundScreen};
use crate::page::sections::{Screens, SectionCx};
use ending::DraftEnding;
use judging::DraftJudging;

const TAKEN_BACK: Text = Text::new(
    "Your changes that fixed nothing hid this mistake, so they are taken back.",
    "之前那些没有修好问题的改动掩盖了这个问题，已将它们撤回。",
);
const NOT_EXPOSED: Text = Text::new(
    "With your fixes, the hint’s fault does not show this mistake. Use the search under “More to try”, or begin the draft again.",
    "应用这些修复之后，提示里的故障已经暴露不了这个问题。请用“再试试”里的搜索，或从初稿重新开始。",
);

/// An action in a draft. Each `usize` is the index of a mistake in the draft.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum DraftMessage {
    /// Go to the draft as it stands, with the same faults.
    ToDraft,
    /// Go back to the last run of the draft as it stands.
    Return,
    /// Go to the protocol with all fixes, with the same faults.
    ToAllFixes,
    /// Say where to look.
    Hint(usize),
    /// Make the fault that exposes the mistake.
    Expose(usize),
    SeeWhy,
    /// Play the faults that exposed a mistake under the draft as it stands.
    Replay(usize),
    /// Play this script aside.
    Watch(String),
    ShowChanges(bool),
    /// Take back the changes that fix no mistake.
    KeepOnlyFixes,
    /// Ask for the search again, after the worker has failed.
    Retry,
    /// Forget the draft's progress, and begin with all its mistakes.
    Reset,
}

/// The screen of a draft.
#[derive(Clone, PartialEq)]
pub(crate) struct OpenDraft {
    /// The draft's own setup, without any fix.
    first: Setup,
    /// The draft's setup after the last message. Another tab or the bin may have changed it since.
    standing: Setup,
    run: RunId,
    /// The setup and the faults with which the run came from elsewhere, such as a link or Weak spots.
    /// That damage is not the user's find.
    brought: Option<(Setup, Vec<Interference>)>,
    diagnosis: Option<Rc<RunDiagnosis>>,
    /// The key of the mistake whose hint was opened last.
    hinted: Option<&'static str>,
    judging: DraftJudging,
    ending: DraftEnding,
    shows_changes: bool,
}

/// The mistakes that Why? names for a draft's run.
#[derive(PartialEq)]
struct RunDiagnosis {
    course: (Setup, Vec<Interference>),
    law: &'static str,
    lang: Lang,
    /// The mistakes, or `None` for a run so long that only Why? explains it, in a worker.
    culprits: Option<Vec<Culprit>>,
}

/// Starts the workload of `draft` under `setup`.
fn opening(draft: &FirstDraft, setup: Setup) -> Timeline {
    played_ahead(with_requests_of(&draft.rules, setup))
}

/// Tells whether two setups differ in more than their random numbers.
fn differs(one: &Setup, other: &Setup) -> bool {
    Setup { seed: other.seed, draws: other.draws.clone(), ..one.clone() } != *other
}

/// Returns the draft that a run is in, or that it can be switched to. A switch would lose given logs.
pub(crate) fn draft_for(run: &Run) -> Option<Rc<FirstDraft>> {
    let may_switch = run.section == Section::Playground
        && run.is_free()
        && run.script().is_none()
        && run.guide.lesson.is_none()
        && run.look().setup().settings.logs().is_empty();
    run.draft.clone().or_else(|| FirstDraft::of(may_switch.then(|| run.look().setup().entry)?))
}

/// Returns the draft that a run has left by a change.
fn left_draft(run: &Run) -> Option<Rc<FirstDraft>> {
    run.earlier.iter().rev().find_map(|earlier| earlier.draft()).filter(|_| run.draft.is_none())
}

impl Playground {
    pub(crate) fn open_draft_screen(&self) -> Option<&OpenDraft> {
        if let PlaygroundScreen::Draft(open) = &self.screen { Some(open) } else { None }
    }

    /// Shows a protocol's draft as the user has left it.
    #[inline(never)]
    pub(crate) fn open_draft(&mut self, cx: &mut SectionCx, entry: &'static Entry) {
        let player = &mut self.run_screen.player;
        let Some(draft) = FirstDraft::of(entry) else { return player.return_to(cx, entry) };
        let setup = cx.progress.drafts.setup(&draft);
        player.make_way(cx);
        if let Some(id) = cx
            .runs
            .find_latest(|run| run.is_draft_of(entry) && !differs(run.look().setup(), &setup))
        {
            return player.show_run(cx, id);
        }
        let mut run = Run::new(opening(&draft, setup));
        run.draft = Some(draft);
        let is_unused = player.shows_own_run(cx)
            && player.run(cx).draft.is_some()
            && !player.run(cx).can_undo()
            && player.run(cx).look().setup().names.is_empty();
        let unused = is_unused.then(|| player.run_id(cx));
        player.open_over(cx, run, unused);
        player.show_whole_run(true);
        player.close_menu();
    }

    /// Returns the switch to the version that `route` names, if the shown run was in that version before. With it, Back and
    /// Forward keep the faults.
    #[inline(never)]
    pub(crate) fn switch_back_to(&self, cx: &PageCx, route: &Route) -> Option<DraftMessage> {
        let (entry, to_draft) = match route {
            Route::Draft(entry) => (entry, true),
            Route::Run(Section::Playground, entry) => (entry, false),
            _ => return None,
        };
        let run = self.run_screen.run(cx);
        let has_come_from_there = run.draft.is_some() != to_draft
            && run.earlier.iter().any(|earlier| earlier.draft.is_some() == to_draft);
        (has_come_from_there && self.shows_player() && draft_for(run)?.is_of(entry))
            .then_some(if to_draft { DraftMessage::ToDraft } else { DraftMessage::ToAllFixes })
    }

    /// Gives the shown run the screen of its draft, if it has one, and keeps that up to date.
    #[inline(never)]
    pub(super) fn follow_draft(&mut self, cx: &mut SectionCx) {
        let player = &mut self.run_screen.player;
        let (id, draft) = (player.run_id(cx), player.run(cx).draft.clone());
        if let PlaygroundScreen::Draft(open) = &mut self.screen
            && draft.as_ref().is_none_or(|draft| draft.setup != open.first)
        {
            open.ending.forget(&mut cx.jobs);
            self.screen = PlaygroundScreen::Run;
        }
        let Some(draft) = draft else { return player.hide_mistakes(Vec::new()) };
        if self.screen == PlaygroundScreen::Run {
            let (standing, brought) =
                (cx.progress.drafts.setup(&draft), Some(course(&cx.runs[id].look())));
            self.screen = PlaygroundScreen::Draft(Box::new(OpenDraft {
                first: draft.setup.clone(),
                standing,
                run: id,
                brought,
                diagnosis: None,
                hinted: None,
                judging: DraftJudging::default(),
                ending: DraftEnding::default(),
                shows_changes: false,
            }));
        }
        if let PlaygroundScreen::Draft(open) = &mut self.screen {
            open.follow(player, cx, draft);
        }
    }

    #[inline(never)]
    pub(crate) fn update_draft(&mut self, cx: &mut SectionCx, message: DraftMessage) {
        let player = &mut self.run_screen.player;
        let run = player.run(cx);
        let left = left_draft(run).filter(|_| message == DraftMessage::Return);
        let Some(draft) = left.or_else(|| draft_for(run)) else { return };
        let standing = cx.progress.drafts.setup(&draft);
        match (message, &mut self.screen) {
            (DraftMessage::ToDraft, _) => switch_setup(player, cx, standing, Some(draft)),
            (DraftMessage::Return, _) => return_to_draft(player, cx, &draft),
            (DraftMessage::ToAllFixes, _) => {
                let own = if run.draft.is_some() {
                    cx.progress.drafts.with_only_fixes(&draft)
                } else {
                    run.look().setup().clone()
                };
                switch_setup(player, cx, with_all_fixes(&own), None);
            }
            (message, PlaygroundScreen::Draft(open)) => open.update(player, cx, &draft, message),
            _ => {}
        }
    }
}

impl SectionCx {
    /// Lets Undo take back the last fix of a released session that did not mark it.
    pub(crate) fn mark_released_fixes(&mut self) {
        for id in Vec::from_iter(self.runs.iter().map(|(id, _)| id)) {
            let (run, drafts) = (&self.runs[id], &self.progress.drafts);
            let Some(draft) = run.draft.clone().filter(|draft| drafts.has_undated_changes(draft))
            else {
                continue;
            };
            let is_own = |run: &Run| !differs(run.look().setup(), &drafts.setup(&draft));
            let has_new_fix = is_own(run)
                && run.undone().is_some_and(|before| {
                    before.is_draft_of(draft.setup.entry) && !is_own(&before)
                });
            self.runs[id].has_new_fix |= has_new_fix;
        }
    }
}

impl OpenDraft {
    pub(super) fn receive(&mut self, cx: &mut SectionCx, news: WorkerNews) {
        self.ending.receive(news);
        if let Some(draft) = FirstDraft::of(self.first.entry)
            && self.judging.receive(cx, &draft, news)
        {
            // The run of a wrong fix that has left the draft stays in sight, aside.
            self.standing = cx.progress.drafts.setup(&draft);
        }
    }

    fn update(
        &mut self,
        player: &mut Player,
        cx: &mut SectionCx,
        draft: &Rc<FirstDraft>,
        message: DraftMessage,
    ) {
        match message {
            DraftMessage::Hint(nth) if let Some(mistake) = draft.mistakes().get(nth) => {
                self.hinted = Some(mistake.key());
                cx.progress.drafts.note_hint(draft, mistake);
            }
            DraftMessage::Expose(nth) if nth < draft.mistakes().len() => {
                return_to_draft(player, cx, draft);
                self.expose(player, cx, draft, nth);
            }
            DraftMessage::SeeWhy => {
                if player.run(cx).look().broken().is_empty() {
                    player.change(cx, seek_result);
                }
                toggle_why(player, cx, "", None);
            }
            DraftMessage::Replay(nth)
                if let Some(mistake) = draft.mistakes().get(nth)
                    && let Some(Ok(script)) =
                        cx.progress.drafts.exposing_run(draft, mistake).map(Script::parse) =>
            {
                return_to_draft(player, cx, draft);
                let old = script.play().timeline;
                let (run, lapses) = replay::played_out(
                    &old,
                    &interference::list(&old, old.len()),
                    self.standing.clone(),
                );
                player.watch_from_first_fault(cx, run, lapses);
            }
            DraftMessage::Watch(text) if let Ok(script) = Script::parse(&text) => {
                self.shows_changes = false;
                player.watch_from_first_fault(cx, script.play().timeline, Vec::new());
            }
            DraftMessage::ShowChanges(is_shown) => self.shows_changes = is_shown,
            DraftMessage::KeepOnlyFixes => {
                return_to_draft(player, cx, draft);
                let (only_fixes, now) = (cx.progress.drafts.with_only_fixes(draft), cx.now());
                cx.progress.drafts.set_setup(draft, &only_fixes, now);
                switch_setup(player, cx, only_fixes.clone(), Some(Rc::clone(draft)));
                (self.standing, player.run_mut(cx).has_new_fix) = (only_fixes, true);
            }
            DraftMessage::Retry => {
                self.judging = DraftJudging::default();
                self.ending.forget(&mut cx.jobs);
            }
            DraftMessage::Reset => {
                let entry = draft.setup.entry;
                let title = protocol_title(cx.lang(), entry.arena, entry.id);
                (self.hinted, self.shows_changes, self.standing) =
                    (None, false, draft.setup.clone());
                player.revise(cx, (opening(draft, draft.setup.clone()), Vec::new()));
                cx.delete(Deleted::Draft(title.into()), &mut |cx| cx.progress.drafts.forget(entry));
                if let Some(Notice::Deleted(_, at)) = cx.notice() {
                    player.run_mut(cx).deletion = Some(at);
                }
                cx.queue(Effect::BeginPlaying);
            }
            _ => {}
        }
    }

    /// Makes the fault of a mistake's hint. If a wrong fix is in its way, the draft keeps only its working fixes.
    fn expose(&mut self, player: &mut Player, cx: &mut SectionCx, draft: &FirstDraft, nth: usize) {
        let exposed_under = |setup: &Setup| match &draft.suggestion {
            Some(script) => Some(with_faults_by_hand(script, setup.clone())).filter(|(run, _)| {
                draft.is_of(setup.entry) && is_to_blame(&draft.mistakes()[nth], run)
            }),
            None => draft.mistakes()[nth].exposed_in(&opening(draft, setup.clone())),
        };
        let only_fixes = cx.progress.drafts.with_only_fixes(draft);
        let Some((run, step)) =
            exposed_under(&self.standing).or_else(|| exposed_under(&only_fixes))
        else {
            let notice = Notice::Plain(NOT_EXPOSED.say(cx.lang()).into());
            return cx.notify(notice);
        };
        let takes_back = differs(run.setup(), &self.standing);
        player.watch_from(cx, run, step, Vec::new());
        self.brought = None;
        if takes_back {
            let now = cx.now();
            cx.progress.drafts.set_setup(draft, &only_fixes, now);
            (self.standing, player.run_mut(cx).has_new_fix) = (only_fixes, true);
            let notice = Notice::Told(TAKEN_BACK.say(cx.lang()).into());
            cx.notify(notice);
        }
    }

    fn has_other_changes(&self, cx: &SectionCx, draft: &FirstDraft) -> bool {
        differs(&cx.progress.drafts.with_only_fixes(draft), &self.standing)
    }

    fn is_aside(&self, run: &Run) -> bool {
        differs(run.look().setup(), &self.standing)
    }

    /// Diagnoses the run's damage, records what was found, and has a finished draft attacked.
    fn follow(&mut self, player: &mut Player, cx: &mut SectionCx, draft: Rc<FirstDraft>) {
        let (standing, id) = (cx.progress.drafts.setup(&draft), player.run_id(cx));
        if standing != self.standing && !self.is_aside(&cx.runs[id]) {
            // The user has done nothing here, so what the run shows now is not their find.
            player.close_panel::<OpenWhy>(cx);
            switch_setup(player, cx, standing.clone(), Some(Rc::clone(&draft)));
            self.brought = Some(course(&cx.runs[id].look()));
        }
        self.standing = standing;
        if std::mem::replace(&mut self.run, id) != id && !cx.runs[id].can_undo() {
            self.brought = Some(course(&cx.runs[id].look()));
        }
        // A slider changes the run many times a second.
        if !player.is_scrubbing() && !player.holds_length_slider() && cx.dialog().is_none() {
            self.diagnose(player, cx, &draft);
        }
        self.judging.follow(cx, &draft);
        player.hide_mistakes(cx.progress.drafts.unfound(&draft));
        if cx.progress.drafts.is_finished(&draft) {
            self.ending.attack(&mut cx.jobs, &draft, &self.standing);
        } else {
            self.ending.forget(&mut cx.jobs);
            self.shows_changes = false;
        }
    }

    fn diagnose(&mut self, player: &Player, cx: &mut SectionCx, draft: &FirstDraft) {
        let (handle, lang, why) = (player.run(cx).clone(), cx.lang(), asked_why(player));
        let (run, is_aside) = (handle.look(), self.is_aside(&handle));
        let course = course(&run);
        if why.is_none() && map_behind_undo(player, cx).is_some() {
            self.brought = Some(course.clone());
        }
        // Asking why makes the damage one's own.
        if self.brought.take_if(|brought| *brought != course || why.is_some()).is_some() {
            self.diagnosis = None;
        }
        self.diagnosis.take_if(|known| {
            (&known.course, &known.course.0.names, known.lang) != (&course, &course.0.names, lang)
        });
        // Two holders alone harm nobody, and what follows them may have another cause.
        let is_early = |law: Law| law == Law::AT_MOST_ONE_HOLDER && run.position() < run.len();
        let Some((law, _)) = run
            .headline_law()
            .filter(|(law, _)| !is_early(*law) && !player.has_panel::<HeldFault>())
        else {
            return;
        };
        if self.diagnosis.as_ref().is_some_and(|known| {
            known.law == law.name && (known.culprits.is_some() || why.is_none())
        }) {
            return;
        }
        let culprits = match why {
            _ if !long_run::is_long(&run) => {
                Some(Explanation::of_run(&run, Some(law), lang).culprits)
            }
            Some(why) if why.explanation.has_cause => Some(why.explanation.culprits.clone()),
            _ => None,
        };
        for guilty in culprits
            .iter()
            .flatten()
            .filter_map(Culprit::declared)
            .filter(|_| !is_aside && self.brought.is_none())
        {
            // Progress outlasts a run, so it is stored without the run's own names.
            let mut unnamed = run.clone();
            unnamed.rename(Default::default());
            cx.progress.drafts.note_found(draft, guilty, run.setup(), scripts::whole(&unnamed));
        }
        self.diagnosis = Some(Rc::new(RunDiagnosis { course, law: law.name, lang, culprits }));
    }
}

fn is_to_blame(mistake: &DraftMistake, run: &Timeline) -> bool {
    let mut whole = run.clone();
    whole.seek(whole.len());
    whole.play_out_within(MOST_PLAYED);
    diagnose_verdict(&whole).first().is_some_and(|guilty| mistake.is(guilty.mistake, run.setup()))
}

/// Goes back to the latest run that has the draft's setup, or else to the draft's beginning. Undo returns.
fn return_to_draft(player: &mut Player, cx: &mut SectionCx, draft: &Rc<FirstDraft>) {
    let (standing, shown) = (cx.progress.drafts.setup(draft), player.run(cx));
    let is_own =
        |run: &Run| run.is_draft_of(draft.setup.entry) && !differs(run.look().setup(), &standing);
    if !is_own(shown) {
        let earlier = std::iter::successors(shown.undone(), Run::undone).find(is_own);
        let timeline =
            earlier.map_or_else(|| opening(draft, standing.clone()), |run| run.look().clone());
        player.revise(cx, (timeline, Vec::new()));
        let run = player.run_mut(cx);
        (run.draft, run.guide.task) = (Some(Rc::clone(draft)), None);
    }
}

/// Replays the user's faults under `setup`, and with the workload of `draft` if there is one.
fn switch_setup(player: &mut Player, cx: &mut PageCx, setup: Setup, draft: Option<Rc<FirstDraft>>) {
    let old = player.run(cx).look();
    let mut list = interference::list(&old, old.len());
    if let Some(draft) = &draft {
        list.retain(|made| !made.is_routine());
        list.splice(0..0, interference::list(&with_requests_of(&draft.rules, setup.clone()), 0));
    }
    let is_untouched = list.iter().all(Interference::is_routine);
    let (mut new, lapses) = replay::played_out(&old, &list, setup);
    drop(old);
    if is_untouched {
        new = played_ahead(begun_again(&new));
    } else {
        seek_result(&mut new);
    }
    player.revise(cx, (new, lapses));
    let run = player.run_mut(cx);
    (run.draft, run.guide.task) = (draft, None);
    player.show_whole_run(true);
    player.stop_at_beat(false);
    player.set_playing(is_untouched && !cx.window.reduces_motion && player.is_alive(cx));
}
