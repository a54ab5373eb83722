//! Free play: opening a protocol, its customers' requests, and changes to the list of faults.

use super::{Notice, Run, State};
use crate::catalog::Entry;
use crate::engine::interference::{self, Interference, Timing};
use crate::engine::{Lapse, Timeline, cures, replay, turns};
use crate::kernel::{NodeId, Span};
use crate::page::play::{self, Button, Press};
use crate::protocols::settings::Setting;

/// An action of free play. Numbers are places in the lists that the page shows.
#[derive(Clone, Debug, PartialEq)]
pub enum PlayAct {
    /// Press a customer's button.
    Request(usize),
    /// Let a node run its next statement.
    Turn(NodeId),
    /// Go to a moment at which a thing to try can be done.
    Approach(usize),
    RemoveFault(usize),
    /// Let a fault last this long, or for good.
    FaultLasts(usize, Option<Span>),
    /// Take back the last fault, request or change.
    Undo,
    BeginAgain,
    /// Switch cures off, and play to the harm.
    Risk(Vec<Setting>),
}

impl State {
    pub(super) fn play(&mut self, act: PlayAct) {
        self.playing = false;
        match act {
            PlayAct::Request(nth) => self.request(nth),
            PlayAct::Turn(node) => self.by_hand(|run| turns::take_turn(run, node)),
            PlayAct::Approach(nth) => {
                let tries = play::tries(self.run().look().setup());
                let found =
                    tries.get(nth).is_some_and(|it| self.change(|run| play::go_to_chance(run, it)));
                self.notice = (!found).then_some(Notice::NoChance);
            }
            PlayAct::RemoveFault(nth) => self.edit(nth, |list| drop(list.remove(nth))),
            PlayAct::FaultLasts(nth, length) => self.edit(nth, |list| list[nth].set_length(length)),
            PlayAct::Undo => {
                if let Some(run) = self.run().undone() {
                    self.put(run);
                }
            }
            PlayAct::BeginAgain => {
                let old = self.run().look();
                let mut work = interference::list(&old, 0);
                work.retain(Interference::is_routine);
                let (new, _) =
                    interference::play(&old, &work, old.setup().clone(), Timing::ByClock);
                drop(old);
                self.revise((play::under_way(new), Vec::new()));
            }
            PlayAct::Risk(mistakes) => {
                let old = self.run().look();
                let list = interference::list(&old, old.len());
                let setup = cures::with_settings(old.setup(), &mistakes);
                let (mut new, lapses) = replay::played_out(&old, &list, setup);
                drop(old);
                new.seek(new.telling_step());
                self.revise((new, lapses));
            }
        }
    }

    /// Opens a protocol at its beginning. It takes the place of one that nobody has touched.
    pub(super) fn open_protocol(&mut self, entry: &'static Entry) {
        self.make_way();
        let run = Run::new(play::opening(entry));
        if self.is_free() && self.run().script().is_none() && is_untouched(&self.run().look()) {
            self.put(run);
        } else {
            self.open(run);
        }
        (self.fit, self.selected) = (true, None);
    }

    /// Goes back to the run of a protocol that was opened last, or opens it.
    pub(super) fn return_to(&mut self, entry: &'static Entry) {
        let is_it = |run: &Run| {
            let is_built_in = run.lecture().is_some_and(|it| !it.lesson().is_own());
            !is_built_in && play::id(run.look().setup().entry) == play::id(entry)
        };
        // A run opens right after the one that it was opened from.
        let nearest = (0..self.runs.len()).filter(|at| is_it(&self.runs[*at]));
        match nearest.min_by_key(|at| at.abs_diff(self.at)) {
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
        run.lecture().is_none()
            && run.script_to_cure().is_none()
            && !self.walks()
            && self.challenge_shown().is_none()
    }

    fn request(&mut self, nth: usize) {
        let old = self.run().look();
        match Button::all(old.setup()).get(nth).and_then(|button| button.press(&old).ok()) {
            Some(Press::Give(instruction)) => {
                drop(old);
                self.give(&[instruction], None);
            }
            Some(Press::Grow(setup, instruction)) => {
                let (mut new, lapses) = interference::retrace(&old, setup);
                drop(old);
                match new.give(Span::ZERO, &instruction, None).err() {
                    Some(why) => self.notice = Some(Notice::Refused(why)),
                    None => self.revise((new, lapses)),
                }
            }
            None => {}
        }
    }

    /// Changes the list of faults, and shows the run that comes of it.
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

    /// Shows another course in the place of the run. A run stays open beside it if it has more than the new one says.
    fn revise(&mut self, (timeline, lapses): (Timeline, Vec<Lapse>)) {
        let run = self.run().revised(timeline);
        if self.is_free()
            && self.run().script().is_none()
            && self.run().look().branches().len() == 1
        {
            self.put(run);
        } else {
            self.open(run);
        }
        self.notice = (!lapses.is_empty()).then_some(Notice::Lapsed(lapses));
    }

    fn put(&mut self, run: Run) {
        let at = self.at.min(self.runs.len() - 1);
        self.runs[at] = run;
        self.show_run(at);
    }
}

fn is_untouched(run: &Timeline) -> bool {
    let opening = play::opening(run.setup().entry);
    let list = |run: &Timeline| {
        interference::list(run, run.len()).into_iter().map(|it| it.instructions).collect::<Vec<_>>()
    };
    run.branches().len() == 1 && run.setup() == opening.setup() && list(run) == list(&opening)
}
