//! The screen of a run in any section: the player, and what a lesson and its class add to it.

pub(crate) mod classroom;
pub(crate) mod countdown;
pub(crate) mod counting;
pub(crate) mod exercise;
pub(crate) mod fix;
pub(crate) mod goal;
pub(crate) mod interlude;
pub(crate) mod leading;
pub(crate) mod next;
pub(crate) mod parts;
pub(crate) mod review;
pub(crate) mod slides;
pub(crate) mod speaker;
pub(crate) mod turning;
pub(crate) mod view;
pub(crate) mod voting;
pub(crate) mod your_turn;

use faultline_kernel::Span;
use faultline_player::base::jobs::WorkerNews;
use faultline_player::base::message::sendable;
use faultline_player::base::section::Section;
use faultline_player::player::cx::PageCx;
use faultline_player::player::free_play::Guide;
use faultline_player::player::free_play::moves::begin_in_playground;
use faultline_player::player::free_play::tasks::{Task, tasks};
use faultline_player::player::run::Run;
use faultline_player::player::{Player, PlayerMessage};
use faultline_player::questions;

use super::SectionCx;
use crate::class::lead::{QuestionPhase, SlidePosition};
use exercise::ProjectedRun;
use fix::FixMessage;
use fix::judging::Judging;
use next::PressedBy;
use review::ReviewMessage;
use your_turn::Grip;

#[derive(Clone, PartialEq)]
pub struct RunScreen {
    pub player: Player,
    /// The progress of the question in the lesson's current part.
    question: QuestionPhase,
    slide_position: SlidePosition,
    projected: Option<ProjectedRun>,
    judging: Judging,
    /// The wall-clock time at which the user began holding down a fault's button.
    gripped_ms: Option<f64>,
}

#[derive(Clone, PartialEq)]
pub enum LessonMessage {
    /// Open a lesson at its beginning: in Teach if that is open, or else in Learn.
    Open(&'static str),
    /// Go to the lesson's next or previous screen.
    Turn {
        onward: bool,
    },
    /// Turn with a slide clicker, which stops at an open question.
    Clicker {
        onward: bool,
    },
    /// Return to the lesson's current beat.
    Resume,
    /// Answer the lesson's question.
    Predict(usize),
    Grip(Grip),
    DragLease(Span),
    /// Show or hide a goal's hint.
    Hint(bool),
    /// Open the lesson's closing challenge in the Playground.
    TakeClosing,
    Fix(FixMessage),
    Review(ReviewMessage),
}

sendable!(LessonMessage);
sendable!(FixMessage, in LessonMessage::Fix);
sendable!(ReviewMessage, in LessonMessage::Review);

impl RunScreen {
    pub(crate) fn new(section: Section) -> RunScreen {
        RunScreen {
            player: Player::new(section),
            question: QuestionPhase::Begun,
            slide_position: SlidePosition::Lesson,
            projected: None,
            judging: Judging::default(),
            gripped_ms: None,
        }
    }

    pub fn run<'a>(&self, cx: &'a PageCx) -> &'a Run {
        self.player.run(cx)
    }

    pub fn question(&self) -> QuestionPhase {
        self.question
    }

    pub(crate) fn slide_position(&self) -> SlidePosition {
        self.slide_position
    }

    pub(crate) fn show_slide(&mut self, position: SlidePosition) {
        self.slide_position = position;
    }

    /// `was_warned` means that the previous press stopped at an unanswered question.
    pub(crate) fn update(&mut self, cx: &mut SectionCx, message: LessonMessage, was_warned: bool) {
        match message {
            LessonMessage::Open(id) => self.open_lesson(cx, id),
            LessonMessage::Turn { onward } => {
                self.go_next(cx, onward, PressedBy::Button, was_warned)
            }
            LessonMessage::Clicker { onward } => {
                self.go_next(cx, onward, PressedBy::Clicker, was_warned)
            }
            LessonMessage::Resume => {
                self.player.end_own_try(cx);
                self.come_back(cx);
            }
            LessonMessage::Predict(nth) if self.run(cx).is_at_fix() => {
                self.update_fix(cx, FixMessage::Choose(nth))
            }
            LessonMessage::Predict(choice) => self.predict(cx, choice),
            LessonMessage::Grip(grip) => self.grip(cx, grip),
            LessonMessage::DragLease(lease) => {
                self.player.run_mut(cx).teach(|lesson_state| lesson_state.drag_lease(lease));
                self.player.stop();
                self.player.close_menu();
                self.player.show_whole_run(true);
            }
            LessonMessage::Hint(is_shown) => {
                _ = self.player.run_mut(cx).teach(|lesson_state| lesson_state.show_hint(is_shown))
            }
            LessonMessage::TakeClosing => {
                let lesson = self.run(cx).inherited_guide().lesson;
                self.open_closing(cx, lesson);
            }
            LessonMessage::Fix(message) => self.update_fix(cx, message),
            LessonMessage::Review(message) => self.update_review(cx, message),
        }
    }

    /// Passes a message to the player, unless it is the answer to the lesson's task.
    pub(crate) fn update_player(&mut self, cx: &mut SectionCx, message: PlayerMessage) {
        if matches!(message, PlayerMessage::Close(id) if self.projected.as_ref().is_some_and(|it| it.lesson == id))
        {
            self.close_solution(cx);
        }
        if message == PlayerMessage::Onward {
            self.go_next(cx, true, PressedBy::Button, false);
        } else if !self.answer_your_turn(cx, &message) {
            self.player.update(cx, message);
        }
    }

    /// Closes whatever was opened last.
    pub(crate) fn escape(&mut self, cx: &mut SectionCx) {
        if self.player.escape(cx) {
            return;
        }
        if cx.is_presenting() {
            cx.leave_presentation();
        } else if self.attempts(cx).is_some_and(|tried| tried.chosen.is_some()) {
            self.update_fix(cx, FixMessage::Back);
        } else if self.player.inspected(cx).is_some() {
            self.player.inspect(cx, None);
        }
    }

    /// Brings the lesson and then the player up to date after a message, while the screen is shown.
    pub(crate) fn follow(&mut self, cx: &mut SectionCx) {
        let id = self.player.run_id(cx);
        self.leave_hidden_exercise(cx);
        if cx.runs[id].lesson_state().is_some() {
            self.follow_lesson(cx);
        }
        self.player.follow(cx);
        questions::follow(&mut self.player, cx);
        self.player.ask_for_interpreter(cx);
        let id = self.player.run_id(cx);
        cx.runs.note_shown(id);
    }

    fn follow_lesson(&mut self, cx: &mut SectionCx) {
        self.recall_votes(cx);
        self.follow_moves(cx);
        self.follow_fix(cx);
        self.note_review(cx);
        self.note_homework(cx);
        self.follow_slides(cx);
    }

    pub(crate) fn receive(&mut self, cx: &mut SectionCx, news: WorkerNews) {
        self.receive_fix_report(cx, news);
        self.player.receive(cx, news);
    }

    /// Opens a lesson's closing challenge. Its run waits for the learner.
    pub(crate) fn open_closing(&self, cx: &mut SectionCx, lesson: Option<String>) {
        let mut guide = Guide { lesson, is_challenged: true, ..Guide::default() };
        let task = tasks(&self.run(cx).look(), &guide).into_iter().next();
        if let Some(task @ Task::Closing(.., attack)) = &task {
            guide.task = Some(task.id());
            begin_in_playground(cx, attack.opening.clone(), guide);
        }
    }
}
