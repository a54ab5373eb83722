//! The class in front of this browser. It follows the trainer through all sections.

use faultline_lessons::Responses;
use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::plan::Plan;
use faultline_player::base::message::sendable;
use faultline_player::base::route::Route;

use super::RunScreen;
use super::countdown::Countdown;
use super::exercise::Exercises;
use super::leading::Following;
use super::turning::AgendaItem;
use crate::class::results::Cohort;
use crate::page::sections::SectionCx;

#[derive(Clone, Default, PartialEq)]
pub struct Classroom {
    /// The class that votes by phone.
    pub class: Option<Class>,
    /// Whether raised hands are counted at the questions.
    pub counts_hands: bool,
    /// The course that was presented last.
    pub(crate) presented: Plan,
    /// The part that was presented last. Rehearsing another lesson does not move it.
    pub(crate) left_at: Option<Route>,
    /// The URL of the site's permanent copy, as given by the class's server.
    pub(crate) take_home: Option<String>,
    /// The class whose votes are counted now.
    pub(crate) cohort: Cohort,
    /// The current class's predictions in the lessons that it has left, for going back. They are not saved in the session.
    pub(super) responses: Vec<(&'static str, Responses)>,
    pub(crate) exercises: Exercises,
    pub(crate) countdown: Option<Countdown>,
    /// Whether the window has presented since it last showed a home. If so, it may be on a projector, and the notes stay hidden.
    pub(crate) is_projected: bool,
}

#[derive(Clone, PartialEq)]
pub enum ClassMessage {
    /// A report has arrived about the class that votes by phone.
    Report(String),
    /// Close the class to new phones, or reopen it.
    Close(bool),
    /// Begin or end counting hands at the questions.
    CountHands,
    /// Set the number of hands raised for a choice.
    Vote { choice: usize, count: u32 },
    /// Start a new vote on the open question. The results keep the earlier vote.
    AskAgain,
    /// Go to a row of the agenda.
    Jump(AgendaItem),
    /// Go to a part of the lesson that is presented, from 1.
    Part(usize),
    /// Set an exercise at the lesson that is presented.
    SetExercise(ExerciseKind),
    /// Play a solution of the group with this index.
    WatchSolution(usize),
    /// Play the open part's variation with this index, or the next variation if `None`.
    Vary(Option<usize>),
    /// Lengthen (`true`) or shorten the countdown by a minute.
    ShiftCountdown(bool),
}

sendable!(ClassMessage);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Class {
    /// The number of phones that have polled recently.
    pub phones: u32,
    /// The addresses at which students join, as `host:port` or a whole URL. Empty if the server has
    /// since begun another class.
    pub students: Vec<String>,
    /// Whether new phones are refused.
    pub closed: bool,
    /// The question at the server, if it takes no more votes.
    pub(super) answered: Option<String>,
    /// The latest [term](crate::class::lead::Lead::term) that this browser knows, or 0 before it has joined.
    pub(super) term: u64,
    /// `None` while this browser leads the class.
    pub(super) following: Option<Following>,
}

impl RunScreen {
    #[inline(never)]
    pub(crate) fn update_class(
        &mut self,
        cx: &mut SectionCx,
        message: ClassMessage,
        is_shown: bool,
    ) {
        match message {
            ClassMessage::Report(report) => self.receive_class_report(cx, &report, is_shown),
            ClassMessage::Close(closed) => cx.close_class(closed),
            ClassMessage::CountHands => cx.classroom.counts_hands ^= true,
            ClassMessage::Vote { choice, count } => self.count_hands(cx, choice, count),
            ClassMessage::AskAgain => self.ask_again(cx),
            ClassMessage::Jump(item) => self.jump_to(cx, item),
            ClassMessage::Part(number) => self.begin_part(cx, number),
            ClassMessage::SetExercise(kind) => self.set_exercise(cx, kind),
            ClassMessage::WatchSolution(group) => _ = self.watch_solution(cx, group),
            ClassMessage::Vary(nth) => _ = self.vary(cx, nth),
            ClassMessage::ShiftCountdown(is_longer) => cx.shift_countdown(is_longer),
        }
    }
}
