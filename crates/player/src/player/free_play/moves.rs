//! Free play: opening a protocol, its customers' requests, and changes to the list of faults.

use faultline_arenas::ledger::Settlement;
use faultline_arenas::settings::{Setting, Settings};
use faultline_engine::catalog::Entry;
use faultline_engine::explain::cures;
use faultline_engine::own_names::OwnNames;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::replay::{self};
use faultline_engine::run::turns;
use faultline_engine::{Instruction, Lapse, Timeline};
use faultline_kernel::{Action, NodeId, Refusal, Seed, Span};

use super::Guide;
use super::requests::{RequestAction, RequestButton};
use crate::base::notice::Notice;
use crate::base::route::{Route, find_protocol, protocol_id};
use crate::base::section::Section;
use crate::player::cx::{Effect, PageCx};
use crate::player::panel::Coverage;
use crate::player::run::{self, Run};
use crate::player::{Player, say};

/// The minimum time between two steady deposits, and the maximum number of unanswered deposits.
const BETWEEN_DEPOSITS: Span = Span::ms(60);
const MOST_WAITING: usize = 5;

/// An action of free play. Each `usize` is an index into the corresponding list on the page.
#[derive(Clone, PartialEq)]
pub enum FreePlayMessage {
    /// Press a customer's button.
    Request(usize),
    /// Let a node run its next statement.
    Turn(NodeId),
    /// Perform a task, and play from just before its first fault.
    Approach(usize),
    RemoveFault(usize),
    /// Set a fault's length. `None` makes the fault permanent.
    FaultLasts(usize, Option<Span>),
    /// Take back the last fault, request or change.
    Undo,
    /// Begin with the same setup and requests, and no fault. From a lesson, this opens free play.
    BeginAgain,
    /// Flip switches, and play the same faults to their result.
    Risk(Vec<Setting>),
    /// Rerun with the same faults under another setting.
    Set(&'static str, String),
    /// Rerun with the same faults under another protocol of the arena. A protocol of another arena opens at its beginning.
    Protocol(String),
    /// Open a protocol at its beginning, in the Playground.
    OpenProtocol(String),
    /// Rerun with the same faults and another seed.
    Seed(Seed),
    NextSeed,
    /// Show the run with these own names.
    Rename(OwnNames),
    /// Replay the run to its result, with these faults instead of its own.
    Replay(Vec<Interference>),
    /// Restart with a cluster of this size.
    Resize(u64),
    /// Restart with these settings, which have other given logs.
    StartFromLogs(Box<Settings>),
    /// Restart from the given logs, and let this replica stand for election.
    Stand(NodeId),
    /// Begin or end steady deposits.
    ToggleStream,
    /// Make a deposit at this replica.
    DepositAt(NodeId),
    /// Wake a machine that was left paused, and show what follows.
    Wake(NodeId),
    /// Open a run without faults in the Playground. The player sends this from another section.
    Begin(Box<Run>),
}

impl Player {
    #[inline(never)]
    pub(crate) fn update_free_play(&mut self, cx: &mut PageCx, message: FreePlayMessage) {
        use FreePlayMessage::{FaultLasts, RemoveFault, Risk, Undo};
        let is_edit = matches!(message, RemoveFault(_) | FaultLasts(..) | Undo | Risk(_));
        let goes_on = is_edit && self.is_playing() && self.run(cx).is_endless()
            || matches!(message, FreePlayMessage::BeginAgain | FreePlayMessage::OpenProtocol(_));
        if is_edit || matches!(message, FreePlayMessage::Request(_) | FreePlayMessage::Approach(_))
        {
            self.stop();
        }
        match message {
            FreePlayMessage::Request(nth) => self.request(cx, nth, None),
            FreePlayMessage::Turn(node) => self.by_hand(cx, |run| turns::take_turn(run, node)),
            FreePlayMessage::Approach(nth) => self.perform_task(cx, nth),
            RemoveFault(nth) => self.edit(cx, nth, |list| drop(list.remove(nth))),
            FaultLasts(nth, length) => self.edit(cx, nth, |list| list[nth].set_length(length)),
            Undo => self.undo(cx),
            FreePlayMessage::BeginAgain => self.begin_again(cx),
            Risk(settings) => self.flip(cx, &settings),
            FreePlayMessage::Set(name, value) => self.set(cx, name, &value),
            FreePlayMessage::Protocol(id) => self.protocol(cx, &id),
            FreePlayMessage::OpenProtocol(id) => {
                find_protocol(&id).into_iter().for_each(|entry| self.open_protocol(cx, entry))
            }
            FreePlayMessage::Seed(seed) => self.reseed(cx, |_| seed),
            FreePlayMessage::NextSeed => self.reseed(cx, Seed::next),
            FreePlayMessage::Rename(names) => self.rename(cx, &names),
            FreePlayMessage::Replay(faults) => self.replay_with(cx, &faults),
            FreePlayMessage::Resize(members) => self.resize(cx, members),
            FreePlayMessage::StartFromLogs(settings) => self.start_from_logs(cx, *settings),
            FreePlayMessage::Stand(replica) => self.stand(cx, replica),
            FreePlayMessage::ToggleStream => self.toggle_stream(cx),
            FreePlayMessage::DepositAt(replica) => self.request(cx, 0, Some(replica)),
            FreePlayMessage::Wake(node) => self.wake(cx, node),
            FreePlayMessage::Begin(run) => self.begin_beside(cx, *run),
        }
        if goes_on {
            cx.queue(Effect::BeginPlaying);
        }
    }

    pub(crate) fn give(
        &mut self,
        cx: &mut PageCx,
        instructions: &[Instruction],
        lasts: Option<Span>,
    ) {
        if self.make_first_fault(cx, instructions, lasts).is_some() {
            return;
        }
        let mut wait = self.wait_for_fault(cx);
        let mut give = |run: &mut Timeline, it| run.give(std::mem::take(&mut wait), it, lasts);
        self.by_hand(cx, |run| instructions.iter().try_for_each(|it| give(run, it)));
        self.react(cx);
    }

    /// Applies manual steps as one change for Undo.
    pub(super) fn by_hand(
        &mut self,
        cx: &mut PageCx,
        give: impl FnOnce(&mut Timeline) -> Result<(), Refusal>,
    ) {
        self.stop();
        self.close_panels(cx, &|panel| panel.cover() == Coverage::Picture);
        let before = self.run(cx).is_free().then(|| self.run(cx).saved());
        // A draft is played ahead. Those steps are not the user's, so they need no branch of their own.
        if self.run(cx).draft.is_some() {
            self.change(cx, run::drop_unprompted_future);
        }
        let refused = self.change(cx, give).err().map(Notice::Refused);
        cx.set_notice(refused);
        if let Some(before) = before.filter(|it| it.position != self.run(cx).look().position()) {
            self.run_mut(cx).remember(before);
        }
    }

    /// Begins again with another number of replicas or peers.
    pub(crate) fn resize(&mut self, cx: &mut PageCx, members: u64) {
        let mut setup = self.run(cx).look().setup().clone();
        let Some((quantity, ..)) = super::cluster::size(&setup) else { return };
        if setup.settings.set(quantity.name, &members.to_string()).is_ok() {
            let opening = super::with_requests_of(self.run(cx).look().rules(), setup);
            self.revise(cx, (opening, Vec::new()));
            self.run_mut(cx).guide.task = None;
            self.run_mut(cx).draft = None;
            self.begin_playing(cx);
        }
    }

    fn begin_again(&mut self, cx: &mut PageCx) {
        let mut opening = super::begun_again(&self.run(cx).look());
        if self.run(cx).draft.is_some() {
            opening = super::played_ahead(opening);
        }
        self.begin_with(cx, opening, Guide { task: None, ..self.run(cx).inherited_guide() });
    }

    /// Begins free play: in place of the shown run if that is free, or else in the Playground.
    pub fn begin_with(&mut self, cx: &mut PageCx, opening: Timeline, guide: Guide) {
        if self.run(cx).is_free() {
            self.playback.streams = false;
            self.revise(cx, (opening, Vec::new()));
            self.run_mut(cx).guide = guide;
        } else {
            begin_in_playground(cx, opening, guide);
        }
    }

    /// Opens `run` in place of an equal one that the same lesson has opened before.
    fn begin_beside(&mut self, cx: &mut PageCx, run: Run) {
        let is_unused = |old: &Run| {
            run.guide.lesson.is_some()
                && old.guide.lesson == run.guide.lesson
                && !old.can_undo()
                && is_unchanged_since(&old.look(), &run.look())
        };
        let unused = cx.runs.find(is_unused);
        self.make_way(cx);
        self.open(cx, run);
        unused.into_iter().for_each(|id| cx.runs.close(id));
        self.playback.is_paused = false;
        self.show_whole_run(true);
        self.close_menu();
    }

    fn perform_task(&mut self, cx: &mut PageCx, nth: usize) {
        let task = self.run(cx).tasks().into_iter().nth(nth);
        let performed = task.as_ref().and_then(|task| task.performed(&self.run(cx).look()));
        let Some((task, mut run)) = task.zip(performed) else {
            cx.notify(Notice::NoChance);
            return;
        };
        let start = run.position();
        let is_complete = task.is_done(&run);
        if cx.window.reduces_motion {
            run.play_out();
        }
        self.watch_from(cx, run, start, Vec::new());
        self.run_mut(cx).guide.task = Some(task.id());
        // A suggestion has a setup of its own, which must not count as the draft's.
        self.run_mut(cx).draft.take_if(|_| task.attack().is_some());
        cx.set_notice((!is_complete).then_some(Notice::NoChance));
        self.close_menu();
    }

    fn flip(&mut self, cx: &mut PageCx, settings: &[Setting]) {
        let old = self.run(cx).look();
        let list = interference::list(&old, old.len());
        let setup = cures::with_settings(old.setup(), settings);
        let (mut new, lapses) = replay::revised(&old, &list, setup);
        if !list.iter().all(Interference::is_routine) {
            seek_result(&mut new);
        }
        drop(old);
        self.revise(cx, (new, lapses));
        self.run_mut(cx).draft = None;
        let flipped = &mut self.run_mut(cx).guide.flipped;
        flipped.retain(|(name, _)| settings.iter().all(|setting| setting.name != name));
        flipped.extend(
            settings.iter().map(|setting| (setting.name.into(), setting.value.to_string())),
        );
    }

    /// Replays the run with `faults` instead of its own faults, and shows the result.
    pub(crate) fn replay_with(&mut self, cx: &mut PageCx, faults: &[Interference]) {
        let old = self.run(cx).look();
        let (mut new, lapses) = replay::played_out(&old, faults, old.setup().clone());
        drop(old);
        seek_result(&mut new);
        let result = new.position();
        self.stop();
        self.revise(cx, (new, lapses));
        self.seek(cx, result);
    }

    /// Opens a new run of a protocol. Replaces the shown run if the user has not changed it.
    pub(crate) fn open_protocol(&mut self, cx: &mut PageCx, entry: &'static Entry) {
        if self.section != Section::Playground {
            cx.queue(Effect::Enter(Section::Playground));
            return cx.queue(FreePlayMessage::OpenProtocol(protocol_id(entry)));
        }
        self.make_way(cx);
        let run = Run::new(super::opening(entry));
        // Keep the shown run if its protocol has other open runs, or the protocol would reopen with
        // an older run.
        let route = self.run(cx).route();
        let is_alone = cx.runs.iter().filter(|(_, run)| run.route() == route).count() == 1;
        let is_past_opening =
            |shown: &Timeline| shown.position() > super::opening(shown.setup().entry).position();
        let was_stepped = self.playback.is_paused && is_past_opening(&self.run(cx).look());
        if self.shows_own_run(cx)
            && !was_stepped
            && self.run(cx).guide.task.is_none()
            && self.run(cx).draft.is_none()
            && (is_alone || route == Route::Run(Section::Playground, entry))
            && self.run(cx).is_free()
            && self.run(cx).script().is_none()
            && is_untouched(&self.run(cx).look())
        {
            self.put(cx, run);
        } else {
            self.open(cx, run);
        }
        self.show_whole_run(true);
        self.close_menu();
    }

    /// Shows the most recently shown run of a protocol, or opens a new run.
    pub fn return_to(&mut self, cx: &mut PageCx, entry: &'static Entry) {
        let route = Route::Run(self.section, entry);
        match cx.runs.find_latest(|run| run.route() == route) {
            Some(at) => {
                self.make_way(cx);
                self.show_run(cx, at);
            }
            None => self.open_protocol(cx, entry),
        }
    }

    /// Presses a customer's button, which also resumes a paused run.
    pub(crate) fn request(&mut self, cx: &mut PageCx, nth: usize, replica: Option<NodeId>) {
        self.playback.is_paused = false;
        let (old, wait) = (self.run(cx).look(), self.wait_for_fault(cx));
        let button = RequestButton::all(old.setup()).into_iter().nth(nth);
        match button.and_then(|button| button.press_at(&old, replica).ok()) {
            Some(RequestAction::Give(instruction)) => {
                drop(old);
                self.give(cx, &[instruction], None);
            }
            Some(RequestAction::Grow(setup, instruction)) => {
                let (mut new, lapses) = interference::retrace(&old, setup);
                drop(old);
                let wait = new.next_in().map_or(wait, |next| next.min(wait));
                match new.give(wait, &instruction, None).err() {
                    Some(why) => cx.notify(Notice::Refused(why)),
                    None => self.revise(cx, (new, lapses)),
                }
                self.react(cx);
            }
            None => {
                drop(old);
                self.react(cx);
            }
        }
    }

    /// Wakes a paused machine and plays on. Under reduced motion, goes straight to the result.
    pub(crate) fn wake(&mut self, cx: &mut PageCx, node: NodeId) {
        self.playback.is_paused = false;
        self.give(cx, &[Instruction::Do(Action::Resume(node))], None);
        if !self.is_playing() {
            self.change(cx, run::to_end);
        }
    }

    pub(crate) fn toggle_stream(&mut self, cx: &mut PageCx) {
        let streams = !self.playback.streams;
        if streams {
            self.change(cx, |run| run.seek(run.len()));
            self.request(cx, 0, None);
            self.set_playing(true);
        }
        self.playback.streams = streams;
    }

    /// Makes the next steady deposit if it is due and fewer than `MOST_WAITING` deposits are unanswered.
    pub(crate) fn stream(&mut self, cx: &mut PageCx) {
        let run = self.run(cx).look();
        let log = run.branch().log();
        let last = log.iter().rposition(|entry| matches!(entry.step.action, Action::Command(_)));
        let since = run.now().minus(run.index().time(last.map_or(0, |last| last + 1)));
        let open = || {
            let payments = run.world().books().payments;
            payments.iter().filter(|payment| payment.settlement == Settlement::Open).count()
        };
        if run.position() < run.len() || since < BETWEEN_DEPOSITS || open() >= MOST_WAITING {
            return;
        }
        let press = RequestButton::all(run.setup()).first().map(|button| button.press(&run));
        drop(run);
        match press {
            // Steady deposits add no entries to the undo history.
            Some(Ok(RequestAction::Give(deposit))) => {
                let refused = self
                    .change(cx, |run| run.give(Span::ZERO, &deposit, None))
                    .err()
                    .map(Notice::Refused);
                cx.set_notice(refused);
            }
            Some(Err(obstacle)) if !RequestButton::is_limit(&obstacle) => {}
            _ => self.playback.streams = false,
        }
    }

    /// Applies `edit` to the list of faults, and shows the replayed run.
    fn edit(&mut self, cx: &mut PageCx, nth: usize, edit: impl FnOnce(&mut Vec<Interference>)) {
        let old = self.run(cx).look();
        let mut list = interference::list(&old, old.len());
        if nth >= list.len() {
            return;
        }
        edit(&mut list);
        let revised = replay::revised(&old, &list, old.setup().clone());
        drop(old);
        self.revise(cx, revised);
    }

    /// Replaces the shown run with a revised timeline. The old run stays open too if it is not free
    /// play, or has a script or several branches.
    pub fn revise(&mut self, cx: &mut PageCx, (timeline, lapses): (Timeline, Vec<Lapse>)) {
        let mut run = self.run(cx).revised(timeline);
        run.lacks_a_fault = !lapses.is_empty();
        let notice = say::lapsed(cx.lang(), &self.run(cx).look(), lapses);
        if self.run(cx).is_free()
            && self.run(cx).script().is_none()
            && self.run(cx).look().branches().len() == 1
        {
            self.put(cx, run);
        } else {
            self.open(cx, run);
        }
        cx.set_notice(notice);
    }

    pub(crate) fn put(&mut self, cx: &mut PageCx, run: Run) {
        self.open_over(cx, run, Some(self.run_id(cx)));
    }
}

/// Moves a finished run to its damage or, if there is none, to the step at which its cure takes effect.
pub fn seek_result(run: &mut Timeline) {
    run.seek(run.len());
    if !run.broken().is_empty() {
        return run.seek(run.telling_step());
    }
    let books = run.world().books();
    run.seek(super::last_decisive_step(run));
    if run.is_unsettled() || run.world().books() != books {
        run.seek(run.len());
    }
}

fn is_untouched(run: &Timeline) -> bool {
    is_unchanged_since(run, &super::opening(run.setup().entry))
}

/// Returns whether `run` differs from `opening` only in how far it has been played.
fn is_unchanged_since(run: &Timeline, opening: &Timeline) -> bool {
    let list = |run: &Timeline| {
        interference::list(run, run.len()).into_iter().map(|it| it.instructions).collect::<Vec<_>>()
    };
    run.branches().len() == 1
        && (run.setup(), &run.setup().names) == (opening.setup(), &opening.setup().names)
        && list(run) == list(opening)
}

pub fn begin_in_playground(cx: &mut PageCx, opening: Timeline, guide: Guide) {
    let mut run = Run::new(opening);
    run.guide = guide;
    cx.queue(Effect::Enter(Section::Playground));
    cx.queue(FreePlayMessage::Begin(Box::new(run)));
}
