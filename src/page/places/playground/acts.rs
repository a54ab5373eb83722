//! Free play: opening a protocol, its customers' requests, and changes to the list of faults.

use faultline_engine::catalog::Entry;
use faultline_engine::explain::cures;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::run::turns;
use faultline_engine::{Instruction, Lapse, Timeline, replay};
use faultline_kernel::{Action, NodeId, Span};
use faultline_protocols::ledger::Settlement;
use faultline_protocols::settings::Setting;

use super::{Guide, RequestAction, RequestButton, Task};
use crate::page::player::run;
use crate::page::player::run::Run;
use crate::page::player::say;
use crate::page::shell::place::Place;
use crate::page::shell::route::Route;
use crate::page::state::notice::Notice;
use crate::page::state::{Act, State};

/// The minimum time between two steady deposits, and the maximum number of unanswered deposits.
const BETWEEN_DEPOSITS: Span = Span::ms(60);
const MOST_WAITING: usize = 5;

/// An action of free play. Each `usize` is an index into the corresponding list on the page.
#[derive(Clone, Debug, PartialEq)]
pub enum PlayAct {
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
}

impl State {
    #[inline(never)]
    pub(crate) fn play(&mut self, act: PlayAct) {
        let was_playing = std::mem::take(&mut self.playing);
        let goes_on = match act {
            PlayAct::Request(_) | PlayAct::Turn(_) | PlayAct::Approach(_) => false,
            PlayAct::BeginAgain => true,
            _ => was_playing && self.is_endless(),
        };
        match act {
            PlayAct::Request(nth) => self.request(nth, None),
            PlayAct::Turn(node) => self.by_hand(|run| turns::take_turn(run, node)),
            PlayAct::Approach(nth) => self.perform_task(nth),
            PlayAct::RemoveFault(nth) => self.edit(nth, |list| drop(list.remove(nth))),
            PlayAct::FaultLasts(nth, length) => self.edit(nth, |list| list[nth].set_length(length)),
            PlayAct::Undo => self.undo(),
            PlayAct::BeginAgain => self.begin_again(),
            PlayAct::Risk(settings) => self.flip(&settings),
        }
        if goes_on {
            self.begin_playing();
        }
    }

    /// Returns the guide for a new run that is derived from the shown run.
    pub(crate) fn guide(&self) -> Guide {
        match self.run().lesson_state() {
            Some(lesson_state) => {
                Guide { lesson: Some(lesson_state.lesson().id.into()), ..Guide::default() }
            }
            None => self.run().guide.clone(),
        }
    }

    /// Begins again with another number of replicas or peers.
    pub(crate) fn resize(&mut self, members: u64) {
        let mut setup = self.run().look().setup().clone();
        let Some((quantity, ..)) = super::cluster::size(&setup) else { return };
        if setup.settings.set(quantity.name, &members.to_string()).is_ok() {
            let opening = super::with_requests_of(self.run().look().rules(), setup);
            self.revise((opening, Vec::new()));
            self.runs[self.at].guide.task = None;
            self.begin_playing();
        }
    }

    fn begin_again(&mut self) {
        let mut opening = super::begun_again(&self.run().look());
        if self.run().draft.is_some() {
            opening = super::draft::played_ahead(opening);
        }
        self.begin_with(opening, Guide { task: None, ..self.guide() });
    }

    /// Opens the closing challenge of the lesson that is shown.
    pub(crate) fn take_closing(&mut self) {
        self.open_closing(self.guide().lesson);
    }

    /// Opens a lesson's closing challenge. Its run waits for the learner.
    pub(crate) fn open_closing(&mut self, lesson: Option<String>) {
        let mut guide = Guide { lesson, is_challenged: true, ..Guide::default() };
        let task = super::tasks(&self.run().look(), &guide).into_iter().next();
        if let Some(task @ Task::Closing(.., attack)) = &task {
            guide.task = Some(task.id());
            self.playing = false;
            self.playback.is_paused = false;
            self.begin_with(attack.opening.clone(), guide);
        }
    }

    pub(in crate::page) fn begin_with(&mut self, opening: Timeline, guide: Guide) {
        self.playback.streams = false;
        if self.is_free() && self.route() != Route::Home(Place::Learn) {
            self.revise((opening, Vec::new()));
        } else {
            self.enter_place(Place::Playground);
            self.make_way();
            let is_unused = |run: &Run| {
                guide.lesson.is_some()
                    && run.guide.lesson == guide.lesson
                    && is_unchanged_since(&run.look(), &opening)
            };
            let unused = self.runs.iter().find(|run| is_unused(run) && !run.can_undo()).cloned();
            self.open(Run::new(opening));
            unused.iter().for_each(|run| self.close_run(run));
            self.fit = true;
            self.selected = None;
        }
        self.runs[self.at].guide = guide;
    }

    fn perform_task(&mut self, nth: usize) {
        let task = self.run().tasks().into_iter().nth(nth);
        let performed = task.as_ref().and_then(|task| task.performed(&self.run().look()));
        let Some((task, mut run)) = task.zip(performed) else {
            self.notice = Some(Notice::NoChance);
            return;
        };
        let start = run.position();
        let is_complete = task.is_done(&run);
        if self.still {
            run.play_out();
        }
        self.watch_from(run, start, Vec::new());
        self.runs[self.at].guide.task = Some(task.id());
        // A suggestion has a setup of its own, which must not count as the draft's.
        self.runs[self.at].draft.take_if(|_| task.attack().is_some());
        self.notice = (!is_complete).then_some(Notice::NoChance);
        self.selected = None;
    }

    fn flip(&mut self, settings: &[Setting]) {
        let old = self.run().look();
        let list = interference::list(&old, old.len());
        let setup = cures::with_settings(old.setup(), settings);
        let (mut new, lapses) = replay::revised(&old, &list, setup);
        if !list.iter().all(Interference::is_routine) {
            seek_result(&mut new);
        }
        drop(old);
        self.revise((new, lapses));
        let flipped = &mut self.runs[self.at].guide.flipped;
        flipped.retain(|(name, _)| settings.iter().all(|setting| setting.name != name));
        flipped.extend(
            settings.iter().map(|setting| (setting.name.into(), setting.value.to_string())),
        );
    }

    /// Replays the run with `faults` instead of its own faults, and shows the result.
    pub(crate) fn replay_with(&mut self, faults: &[Interference]) {
        let old = self.run().look();
        let (mut new, lapses) = replay::played_out(&old, faults, old.setup().clone());
        drop(old);
        seek_result(&mut new);
        let result = new.position();
        self.playing = false;
        self.revise((new, lapses));
        self.perform(Act::Seek(result));
    }

    /// Opens a new run of a protocol. Replaces the shown run if the user has not changed it.
    pub(crate) fn open_protocol(&mut self, entry: &'static Entry) {
        self.enter_place(Place::Playground);
        self.make_way();
        let run = Run::new(super::opening(entry));
        // Keep the shown run if its protocol has other open runs, or the protocol would reopen with
        // an older run.
        let is_rival = |run: &&Run| Route::of_run(run.place, run) == self.route();
        let is_alone = self.runs.iter().filter(is_rival).count() == 1;
        let is_past_opening =
            |shown: &Timeline| shown.position() > super::opening(shown.setup().entry).position();
        let was_stepped = self.playback.is_paused && is_past_opening(&self.run().look());
        if self.shows_own_run()
            && !was_stepped
            && self.run().guide.task.is_none()
            && self.run().draft.is_none()
            && (is_alone || self.route() == Route::Run(Place::Playground, entry))
            && self.is_free()
            && self.run().script().is_none()
            && is_untouched(&self.run().look())
        {
            self.put(run);
        } else {
            self.open(run);
        }
        self.fit = true;
        self.selected = None;
    }

    /// Shows the most recently shown run of a protocol, or opens a new run.
    pub(crate) fn return_to(&mut self, entry: &'static Entry) {
        let route = Route::Run(self.screen.place, entry);
        let is_it = |run: &&Run| Route::of_run(run.place, run) == route;
        let latest_first = self.runs.iter().chain(&self.recent_runs).rev();
        match latest_first.filter(is_it).find_map(|run| self.index_of(run)) {
            Some(at) => {
                self.make_way();
                self.show_run(at);
            }
            None => self.open_protocol(entry),
        }
    }

    /// Tells whether the run that is shown belongs to no lesson, recipe or challenge.
    pub(crate) fn is_free(&self) -> bool {
        let run = self.run();
        run.lesson_state().is_none()
            && run.script_to_cure().is_none()
            && self.challenge_shown().is_none()
    }

    pub(crate) fn shows_cluster(&self) -> bool {
        self.is_free() && !super::cluster::members(&self.run().look()).is_empty()
    }

    /// Presses a customer's button, which also resumes a paused run.
    pub(crate) fn request(&mut self, nth: usize, replica: Option<NodeId>) {
        self.playback.is_paused = false;
        let (old, wait) = (self.run().look(), self.wait_for_fault());
        let button = RequestButton::all(old.setup()).into_iter().nth(nth);
        match button.and_then(|button| button.press_at(&old, replica).ok()) {
            Some(RequestAction::Give(instruction)) => {
                drop(old);
                self.give(&[instruction], None);
            }
            Some(RequestAction::Grow(setup, instruction)) => {
                let (mut new, lapses) = interference::retrace(&old, setup);
                drop(old);
                let wait = new.next_in().map_or(wait, |next| next.min(wait));
                match new.give(wait, &instruction, None).err() {
                    Some(why) => self.notice = Some(Notice::Refused(why)),
                    None => self.revise((new, lapses)),
                }
                self.react();
            }
            None => {
                drop(old);
                self.react();
            }
        }
    }

    /// Wakes a paused machine and plays on. Under reduced motion, goes straight to the result.
    pub(crate) fn wake(&mut self, node: NodeId) {
        self.playback.is_paused = false;
        self.perform(Act::Give(vec![Instruction::Do(Action::Resume(node))], None));
        if !self.playing {
            self.change(run::to_end);
        }
    }

    pub(crate) fn toggle_stream(&mut self) {
        let streams = !self.playback.streams;
        if streams {
            self.change(|run| run.seek(run.len()));
            self.request(0, None);
            self.playing = true;
        }
        self.playback.streams = streams;
    }

    /// Makes the next steady deposit if it is due and fewer than `MOST_WAITING` deposits are unanswered.
    pub(crate) fn stream(&mut self) {
        let run = self.run().look();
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
                self.notice = self
                    .change(|run| run.give(Span::ZERO, &deposit, None))
                    .err()
                    .map(Notice::Refused);
            }
            Some(Err(obstacle)) if !RequestButton::is_limit(&obstacle) => {}
            _ => self.playback.streams = false,
        }
    }

    /// Applies `edit` to the list of faults, and shows the replayed run.
    fn edit(&mut self, nth: usize, edit: impl FnOnce(&mut Vec<Interference>)) {
        let old = self.run().look();
        let mut list = interference::list(&old, old.len());
        if nth >= list.len() {
            return;
        }
        edit(&mut list);
        let revised = replay::revised(&old, &list, old.setup().clone());
        drop(old);
        self.revise(revised);
    }

    /// Replaces the shown run with a revised timeline. The old run stays open too if it is not free
    /// play, or has a script or several branches.
    pub(crate) fn revise(&mut self, (timeline, lapses): (Timeline, Vec<Lapse>)) {
        let mut run = self.run().revised(timeline);
        run.lacks_a_fault = !lapses.is_empty();
        let notice = say::lapsed(self.lang, &self.run().look(), lapses);
        if self.is_free()
            && self.run().script().is_none()
            && self.run().look().branches().len() == 1
        {
            self.put(run);
        } else {
            self.open(run);
        }
        self.notice = notice;
    }

    pub(crate) fn put(&mut self, run: Run) {
        self.replace_run(self.at, run);
        self.show_run(self.at);
    }
}

/// Moves a finished run to its damage or, if there is none, to the step at which its cure takes effect.
pub(crate) fn seek_result(run: &mut Timeline) {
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
    run.branches().len() == 1 && run.setup() == opening.setup() && list(run) == list(opening)
}
