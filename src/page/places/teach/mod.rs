//! Teach: courses, presenting, own lessons and results.

pub mod class;
pub(crate) mod countdown;
mod counting;
pub(crate) mod course;
mod editing;
pub(crate) mod exercise;
pub(crate) mod goal;
pub(crate) mod homework;
pub(crate) mod judge;
pub(crate) mod leading;
pub(crate) mod results;
pub(crate) mod speaker;
#[cfg(test)]
mod tests;
pub(crate) mod turning;
pub(crate) mod view;
mod voting;

use faultline_engine::words::Text;
use faultline_lessons::Responses;
use faultline_lessons::exercise::ExerciseKind;
use faultline_lessons::plan::Plan;

use crate::page::shell::progress::bin::Deleted;
use crate::page::shell::route::Route;
use crate::page::state::{Dialog, State};
use results::{Cohort, Tally};

/// The script that a new lesson begins as.
const FIRST_DRAFT: Text =
    Text::new(include_str!("draft.en.script"), include_str!("draft.zh.script"));

/// The trainer's state. The course that a learner follows is [`State::plan`].
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Teach {
    /// The trainer's own course.
    pub(crate) planned: Plan,
    /// The course that was presented last.
    pub(crate) presented: Plan,
    /// The part that was presented last. Rehearsing another lesson does not move it.
    pub(crate) left_at: Option<Route>,
    /// The id of the chapter whose lessons the planner lists.
    pub(crate) chapter: Option<String>,
    /// The heading and the text of the slide that is being typed.
    pub(crate) new_slide: [String; 2],
    /// The ids of the lessons that the user keeps.
    pub(crate) own: Vec<&'static str>,
    /// Whether a lesson was kept that the home has not scrolled to yet.
    has_new_lesson: bool,
    /// The URL of the site's permanent copy, as given by the class's server.
    take_home: Option<String>,
    /// The answers of all classes.
    pub(crate) results: Vec<Tally>,
    /// The class whose votes are counted now.
    pub(crate) cohort: Cohort,
    /// The current class's predictions in the lessons that it has left, for going back. They are not
    /// saved in the session.
    responses: Vec<(&'static str, Responses)>,
    pub(crate) exercises: exercise::Exercises,
    pub(crate) countdown: Option<countdown::Countdown>,
    pub(crate) marking: homework::marking::Marking,
    /// Whether the window has presented since it last showed a home. If so, it may be on a
    /// projector, and the notes stay hidden.
    pub(crate) is_projected: bool,
    /// The local date. The view sets it before each message.
    pub(crate) today: String,
}

impl Teach {
    /// Gives `linked`, whose link has no minutes, the timing of the trainer's own or a built-in course with the same lessons.
    pub(crate) fn timed(&self, linked: Plan) -> Plan {
        let mut known =
            [self.planned.clone()].into_iter().chain(course::built_in().map(|(_, ready)| ready));
        let same = known.find(|plan| plan.lessons == linked.lessons);
        Plan { minutes: same.map_or(linked.minutes, |plan| plan.minutes), ..linked }
    }

    /// Returns a value that stays the same while there is nothing new to save.
    pub(crate) fn kept(&self) -> Teach {
        Teach { today: String::new(), ..self.clone() }
    }
}

#[derive(Clone, PartialEq)]
pub(crate) enum TeachMessage {
    /// Change the trainer's own course.
    Plan(Plan),
    ListChapter(&'static str),
    /// Present a course from its beginning, to a new class.
    Present(Plan),
    /// Go on with the presentation that was left, in the same class.
    Resume,
    /// Go to a row of the agenda.
    Jump(turning::Item),
    /// Go to a part of the lesson that is presented, from 1.
    Part(usize),
    /// Begin a lesson in the script editor.
    Write,
    NewLessonShown,
    /// Set an exercise at the lesson that is presented.
    SetExercise(ExerciseKind),
    /// Play a solution of the group with this index.
    WatchSolution(usize),
    /// Play the open part's variation with this index, or the next variation if `None`.
    Vary(Option<usize>),
    /// Lengthen (`true`) or shorten the countdown by a minute.
    ShiftCountdown(bool),
    /// Name the trainer's own course.
    Title(String),
    /// Keep what is typed into the form for a new slide.
    TypeSlide([String; 2]),
    /// Add a slide with this heading and text to the trainer's own course.
    AddSlide(String, String),
    /// Open a built-in lesson in the editor, so that the trainer can keep a copy.
    Copy(&'static str),
}

impl State {
    #[inline(never)]
    pub(crate) fn in_teach(&mut self, message: TeachMessage) {
        match message {
            TeachMessage::Plan(plan) if plan.lessons.is_empty() => {
                let what = Deleted::PlannedCourse(self.teach.planned.title.clone());
                self.delete(what, &|state| state.teach.planned = Plan::default());
            }
            TeachMessage::Plan(plan) => {
                self.teach.planned =
                    Plan { title: std::mem::take(&mut self.teach.planned.title), ..plan };
            }
            TeachMessage::ListChapter(id) => self.teach.chapter = Some(id.into()),
            TeachMessage::Present(plan) => self.present(plan),
            TeachMessage::Resume => self.resume_presenting(),
            TeachMessage::Jump(item) => self.jump_to(item),
            TeachMessage::Part(number) => self.begin_part(number),
            TeachMessage::SetExercise(kind) => self.set_exercise(kind),
            TeachMessage::WatchSolution(group) => _ = self.watch_solution(group),
            TeachMessage::Vary(nth) => _ = self.vary(nth),
            TeachMessage::ShiftCountdown(is_longer) => self.shift_countdown(is_longer),
            TeachMessage::Title(title) => self.teach.planned.title = title,
            TeachMessage::TypeSlide(typed) => self.teach.new_slide = typed,
            TeachMessage::AddSlide(title, text) => self.add_slide(&title, &text),
            TeachMessage::Copy(id) => self.edit_lesson(id),
            TeachMessage::Write => {
                self.swap_text(Dialog::Script, FIRST_DRAFT.say(self.lang).into());
                self.open_dialog(Dialog::Script);
            }
            TeachMessage::NewLessonShown => self.teach.has_new_lesson = false,
        }
    }
}
