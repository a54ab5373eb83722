//! Teach: courses, presenting, own lessons and results.

pub(crate) mod course;
pub(crate) mod homework;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use faultline_engine::words::Text;
use faultline_lessons::plan::Plan;
use faultline_lessons::text;
use yew::Html;

use super::code::CodeMessage;
use super::lesson::RunScreen;
use super::{Screens, SectionCx};
use crate::page::base::choices::{Dialog, DisplayMode};
use crate::page::base::message::sendable;
use crate::page::base::notice::{Deleted, Notice};
use crate::page::base::route::Route;
use crate::page::base::section::{Editor, Section};
use course::check_lesson;

/// The script that a new lesson begins as.
const NEW_LESSON: Text =
    Text::new(include_str!("draft.en.script"), include_str!("draft.zh.script"));

#[derive(Clone, PartialEq)]
pub(crate) struct Teach {
    screen: TeachScreen,
    run_screen: RunScreen,
    planner: PlannerForm,
    /// Whether a lesson was kept that the home has not scrolled to yet.
    has_new_lesson: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum TeachScreen {
    Home,
    Run,
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct PlannerForm {
    /// The id of the chapter whose lessons the planner lists.
    pub(crate) chapter: Option<String>,
    /// The heading and the text of the slide that is being typed.
    pub(crate) new_slide: [String; 2],
}

#[derive(Clone, PartialEq)]
pub enum TeachMessage {
    /// Change the trainer's own course.
    Plan(Plan),
    ListChapter(&'static str),
    /// Present a course from its beginning, to a new class.
    Present(Plan),
    /// Go on with the presentation that was left, in the same class.
    Resume,
    /// Go to the slide of the browser that leads the class.
    FollowLead,
    /// Begin a lesson in the script editor.
    Write,
    /// Go to the lesson that was just kept.
    ShowNewLesson,
    NewLessonShown,
    RemoveLesson(&'static str),
    /// Name the trainer's own course.
    Title(String),
    /// Keep what is typed into the form for a new slide.
    TypeSlide([String; 2]),
    /// Add a slide with this heading and text to the trainer's own course.
    AddSlide(String, String),
    ForgetResults,
}

sendable!(TeachMessage);

impl Teach {
    pub(crate) fn new(planner: PlannerForm) -> Teach {
        Teach {
            screen: TeachScreen::Home,
            run_screen: RunScreen::new(Section::Teach),
            planner,
            has_new_lesson: false,
        }
    }

    pub(crate) fn planner(&self) -> &PlannerForm {
        &self.planner
    }

    #[inline(never)]
    pub(crate) fn update(&mut self, cx: &mut SectionCx, message: TeachMessage) {
        let planned = &mut cx.progress.planned;
        match message {
            TeachMessage::Plan(plan) if plan.lessons.is_empty() => {
                let what = Deleted::PlannedCourse(planned.title.clone());
                cx.delete(what, &mut |cx| cx.progress.planned = Plan::default());
            }
            TeachMessage::Plan(plan) => {
                *planned = Plan { title: std::mem::take(&mut planned.title), ..plan }
            }
            TeachMessage::Title(title) => planned.title = title,
            TeachMessage::ListChapter(id) => self.planner.chapter = Some(id.into()),
            TeachMessage::TypeSlide(typed) => self.planner.new_slide = typed,
            TeachMessage::AddSlide(title, text) => self.add_slide(cx, &title, &text),
            TeachMessage::Present(plan) => {
                cx.window.mode = DisplayMode::Presented;
                cx.enter(Section::Teach);
                self.run_screen.begin_course(cx, plan);
                cx.close_dialog();
                if cx.classroom.class.is_some() && cx.has_class_voted() {
                    cx.open_dialog(Dialog::Class);
                }
                cx.begin_class();
            }
            TeachMessage::Resume => {
                if let Some(route) = cx.classroom.left_at.clone() {
                    cx.go(&route);
                    cx.window.mode = DisplayMode::Presented;
                }
            }
            TeachMessage::FollowLead => {
                cx.enter(Section::Teach);
                self.run_screen.go_to_lead(cx);
            }
            TeachMessage::Write => {
                let text = NEW_LESSON.say(cx.lang()).into();
                cx.queue(CodeMessage::Open(Editor::Script, text));
            }
            TeachMessage::ShowNewLesson => {
                self.open(cx, &Route::Home(Section::Teach));
                cx.set_notice(None);
                self.has_new_lesson = true;
            }
            TeachMessage::NewLessonShown => self.has_new_lesson = false,
            TeachMessage::RemoveLesson(id) => {
                let title = faultline_lessons::find(id).map_or("", |it| it.title(cx.lang()));
                cx.delete(Deleted::Lesson(title.into()), &mut |cx| cx.replace_lesson(id, None));
            }
            TeachMessage::ForgetResults => cx.delete(Deleted::Results, &mut |cx| {
                cx.progress.results.clear();
                cx.begin_class();
            }),
        }
    }

    fn add_slide(&mut self, cx: &mut SectionCx, title: &str, body: &str) {
        match check_lesson(cx.lang(), &text::script(title, body)) {
            Ok(slide) => {
                cx.progress.keep_own_lesson(slide);
                self.planner.new_slide = Default::default();
                let lessons = &mut cx.progress.planned.lessons;
                if !lessons.contains(&slide.id) {
                    lessons.push(slide.id);
                }
            }
            Err(why) => cx.notify(Notice::Plain(why)),
        }
    }
}

impl Screens for Teach {
    fn run_screen(&self) -> &RunScreen {
        &self.run_screen
    }

    fn run_screen_mut(&mut self) -> &mut RunScreen {
        &mut self.run_screen
    }

    fn shows_player(&self) -> bool {
        self.screen == TeachScreen::Run
    }

    fn show_player(&mut self) {
        self.screen = TeachScreen::Run;
    }

    fn open(&mut self, cx: &mut SectionCx, _: &Route) {
        cx.enter_home(Section::Teach);
        self.screen = TeachScreen::Home;
    }

    fn view(&self, cx: &SectionCx) -> Html {
        view::home(self, cx)
    }
}
