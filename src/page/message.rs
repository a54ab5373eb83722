//! The page's messages, and the reducer that takes them. It has no side effects: `view::store` performs those.

use super::code::CodeMessage;
use super::flow::Hold;
use super::learn::LearnMessage;
use super::learn::fix::FixMessage;
use super::learn::review::ReviewMessage;
use super::place::Place;
use super::playground::choice::Choice;
use super::route::Route;
use super::rush::RushMessage;
use super::state::{Act, DisplayMode, State};
use super::teach::TeachMessage;
use super::teach::homework::HomeworkMessage;
use crate::engine::interference::Interference;
use crate::engine::script::View;
use crate::kernel::NodeId;

#[derive(Clone, PartialEq)]
pub(crate) enum Message {
    /// An act of the player.
    Act(Act),
    Go(Route),
    Learn(LearnMessage),
    Fix(FixMessage),
    Review(ReviewMessage),
    Code(CodeMessage),
    /// The address bar has changed: by Back, Forward or a pasted link.
    Arrive(DisplayMode, String),
    /// Go to a step, also beyond the last one that was taken.
    GoToStep(usize),
    ToggleTools,
    /// Show or hide the whole code.
    ToggleCode,
    /// Show or hide a lesson's paragraphs.
    ToggleMore,
    /// Choose the pictures, or leave that to the lesson and the window.
    View(Option<View>),
    Playground(Choice),
    Rush(RushMessage),
    /// Play these faults in the place of the run's own, to their result.
    Replay(Vec<Interference>),
    Teach(TeachMessage),
    Homework(HomeworkMessage),
    /// A fault is being chosen on the stage, or no longer.
    Hold(Option<Hold>),
    /// The tab has gone out of sight, or come back.
    Hidden(bool),
    /// Return to the last step, and play on.
    Live,
    /// Begin again with a cluster of so many members.
    Resize(u64),
    /// Begin or end steady deposits.
    ToggleStream,
    /// Make a deposit at this replica.
    DepositAt(NodeId),
}

impl State {
    pub(crate) fn update(&mut self, message: Message) {
        // A link or an older session may have opened a lesson without any message.
        self.note_stop();
        let before = (self.route(), self.slides_turned);
        match message {
            Message::Act(Act::Dialog(Some(dialog)))
                if !self.screen.is_home
                    && let Some(Place::Code(editor)) = Place::of_dialog(dialog) =>
            {
                self.edit_run(editor)
            }
            Message::Code(message) => self.in_code(message),
            Message::Act(act) => self.act(act),
            Message::Playground(choice) => {
                self.choose(choice);
                self.begin_playing();
            }
            Message::Rush(message) => self.in_rush(message),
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
            Message::Learn(message) => self.update_learn(message),
            Message::Fix(message) => self.update_fix(message),
            Message::Review(message) => self.update_review(message),
            Message::Arrive(guise, fragment) => {
                self.guise = guise;
                self.act(Act::Follow(fragment));
            }
            Message::GoToStep(step) => {
                self.act(Act::Seek(step));
                self.change(|timeline| super::run::go_to(timeline, step));
            }
            Message::ToggleTools => self.toggle_tools(),
            Message::ToggleCode => self.shows_code = Some(!self.shows_whole_code()),
            Message::ToggleMore => self.wants_more = !self.wants_more,
            Message::View(view) => self.view = view,
        }
        let has_moved = before != (self.route(), self.slides_turned);
        self.leave_exercise(has_moved);
        self.start_countdown(has_moved);
        self.note_presented();
        self.end_hold();
        self.judge_next();
        self.go_on_to_attack();
        self.note_review();
        self.note_homework();
        self.ask_for_table();
        self.note_stop();
        self.keep_flowing();
        self.wind_rush_clock();
    }
}
