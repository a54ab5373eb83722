//! The page's messages and their reducer. The reducer has no side effects; `view::store` performs them.
//!
//! The handlers that the first screen does not need are `#[inline(never)]`, which keeps them out of the first download.

use faultline_engine::Instruction;
use faultline_engine::replay::interference::Interference;
use faultline_engine::script::View;
use faultline_kernel::{NodeId, Span};

use super::{Act, DisplayMode, State};
use crate::page::places::code::CodeMessage;
use crate::page::places::learn::LearnMessage;
use crate::page::places::learn::fix::FixMessage;
use crate::page::places::learn::repair::RepairMessage;
use crate::page::places::learn::review::ReviewMessage;
use crate::page::places::learn::table::TableMessage;
use crate::page::places::playground::choice::Choice;
use crate::page::places::playground::draft::DraftMessage;
use crate::page::places::playground::length::LengthMessage;
use crate::page::places::playground::rush::RushMessage;
use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::homework::HomeworkMessage;
use crate::page::player::flow::Hold;
use crate::page::player::hand::HandMessage;
use crate::page::player::inspect::InspectTab;
use crate::page::player::settings::SliderMove;
use crate::page::questions::comparison::CompareMessage;
use crate::page::questions::fixes::FixesMessage;
use crate::page::questions::weak_spots::SpotsMessage;
use crate::page::questions::why::WhyMessage;
use crate::page::shell::route::Route;

#[derive(Clone, PartialEq)]
pub(crate) enum Message {
    /// An act of the player.
    Act(Act),
    Go(Route),
    Learn(LearnMessage),
    /// Open the challenge of the lesson with this id.
    TakeChallenge(&'static str),
    Fix(FixMessage),
    Review(ReviewMessage),
    Code(CodeMessage),
    Repair(RepairMessage),
    /// The address bar has changed: by Back, Forward or a pasted link.
    Arrive(DisplayMode, String),
    /// Go to a step, also beyond the last one that was taken.
    GoToStep(usize),
    /// Go to the next key moment, or the previous one.
    KeyMoment {
        onward: bool,
    },
    Compare(CompareMessage),
    Why(WhyMessage),
    Fixes(FixesMessage),
    /// Open Inspect at a tab, or close it.
    Inspect(Option<InspectTab>),
    /// Choose the machine that the Node tab shows.
    InspectNode(NodeId),
    /// Show or hide the whole code.
    ToggleCode,
    /// Let the lesson decide again which code is shown.
    ResetCode,
    /// Show or hide a lesson's paragraphs.
    ToggleMore,
    /// Choose which pictures are shown. With `None`, the lesson and the window's size decide.
    View(Option<View>),
    Playground(Choice),
    Draft(DraftMessage),
    /// Make a fault from a menu, like `Act::Give`. After the run's end, it goes back to a moment that matters.
    PutFault(Vec<Instruction>, Option<Span>),
    Table(TableMessage),
    Rush(RushMessage),
    Slider(SliderMove),
    Hand(HandMessage),
    Length(LengthMessage),
    WeakSpots(SpotsMessage),
    /// Replay the run to its result, with these faults instead of its own.
    Replay(Vec<Interference>),
    Teach(TeachMessage),
    Homework(HomeworkMessage),
    /// The user has started (`Some`) or stopped (`None`) choosing a fault on the stage.
    Hold(Option<Hold>),
    /// The browser tab has become hidden or visible.
    Hidden(bool),
    /// Return to the last step, and play on.
    Live,
    /// Restart with a cluster of this size.
    Resize(u64),
    /// Begin or end steady deposits.
    ToggleStream,
    /// Make a deposit at this replica.
    DepositAt(NodeId),
    /// Wake a machine that was left paused, and show what follows.
    Wake(NodeId),
}

impl State {
    /// Handles a message. Every change of state goes through this method.
    pub(crate) fn update(&mut self, message: Message) {
        let before = (self.route(), self.slide_position);
        let (step, was_playing) = (self.run().look().position(), self.playing);
        let change = self.before_change(&message);
        let answers = self.open_answers();
        self.take(message);
        if let Some(before) = change {
            self.note_change(before);
        }
        // A menu is about one moment of the run.
        if step != self.run().look().position() || self.playing && !was_playing {
            self.selected = None;
        }
        if before != (self.route(), self.slide_position) {
            self.leave_exercise();
            self.drop_stale_countdown();
        }
        self.settle();
        if let Some(before) = answers {
            self.note_answers(&before);
        }
    }

    fn take(&mut self, message: Message) {
        match message {
            Message::Code(message) => self.in_code(message),
            Message::Repair(message) => self.in_repair(message),
            Message::Act(act) => self.perform(act),
            Message::Playground(choice) => {
                self.choose(choice);
                self.begin_playing();
            }
            Message::Draft(message) => self.update_draft(message),
            Message::PutFault(instructions, lasts) => self.put_fault(instructions, lasts),
            Message::Table(message) => self.update_table(message),
            Message::Rush(message) => self.in_rush(message),
            Message::Slider(moved) => self.move_slider(moved),
            Message::Hand(message) => self.in_hand(message),
            Message::Length(message) => self.update_length(message),
            Message::WeakSpots(message) => self.in_weak_spots(message),
            Message::Replay(faults) => self.replay_with(&faults),
            Message::Teach(message) => self.in_teach(message),
            Message::Homework(message) => self.in_homework(message),
            Message::Go(route) => {
                self.go(&route);
                self.begin_playing();
            }
            Message::Hold(hold) => self.hold(hold),
            Message::Hidden(is_hidden) => self.playback.is_hidden = is_hidden,
            Message::Live => self.go_live(),
            Message::Resize(members) => self.resize(members),
            Message::ToggleStream => self.toggle_stream(),
            Message::DepositAt(replica) => self.request(0, Some(replica)),
            Message::Wake(node) => self.wake(node),
            Message::Learn(message) => self.update_learn(message),
            Message::TakeChallenge(lesson) => self.take_challenge(lesson),
            Message::Fix(message) => self.update_fix(message),
            Message::Review(message) => self.update_review(message),
            Message::Arrive(guise, fragment) => {
                self.guise = guise;
                self.perform(Act::Follow(fragment));
            }
            Message::GoToStep(step) => {
                self.perform(Act::Seek(step));
                self.change(|timeline| crate::page::player::run::go_to(timeline, step));
            }
            Message::KeyMoment { onward } if self.why.is_some() => self.turn_in_why(onward),
            Message::KeyMoment { onward } => self.go_to_key_moment(onward),
            Message::Compare(message) => self.update_comparison(message),
            Message::Why(message) => self.update_why(message),
            Message::Fixes(message) => self.update_fixes(message),
            Message::Inspect(tab) => self.inspect(tab),
            Message::InspectNode(node) => self.node = Some(node),
            Message::ToggleCode => self.shows_code = Some(!self.shows_whole_code()),
            Message::ResetCode => self.shows_code = None,
            Message::ToggleMore => self.wants_more = !self.wants_more,
            Message::View(view) => {
                self.view = view;
                self.close_comparison();
                self.leave_why();
                self.selected = None;
            }
        }
    }

    /// Updates the derived state after any change. Each group of calls depends only on the groups above it and does not
    /// change their inputs. So one pass is enough, and a second pass changes nothing.
    pub(crate) fn settle(&mut self) {
        // Decide which run is shown, and at which step.
        self.follow_lead();
        self.leave_hidden_exercise();
        self.recall_votes();
        self.end_hold();
        self.end_order();
        self.keep_changed_try();
        self.end_stale_comparison();
        self.renew_rival_list();
        if self.comparison.is_none() && self.rivals.list.is_none() && self.asked_why().is_none() {
            self.follow_fix_answers();
        }
        self.renew_weak_spots();
        self.renew_why();
        self.end_stale_hand();
        // Ask the worker for what the screen needs.
        self.renew_form();
        self.renew_sliders();
        self.renew_length_slider();
        self.judge_next();
        self.renew_fixes();
        self.note_draft();
        self.ask_for_table();
        self.ask_for_checks();
        self.ask_for_dots();
        self.ask_for_interpreter();
        // Record progress. `note_review` precedes `note_stop`, so that a solved review is recorded as done.
        self.keep_sheet();
        self.note_presented();
        self.note_review();
        self.note_homework();
        self.note_stop();
        self.note_run();
        // Update the clocks last: any later change to the run would invalidate the planned leg.
        self.start_countdown();
        self.update_rush_clock();
        self.keep_flowing();
    }
}
