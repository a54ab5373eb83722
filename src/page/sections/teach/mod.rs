//! Teach: courses, presenting, own lessons and results.

pub(crate) mod course;
pub(crate) mod editor;
pub(crate) mod homework;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use std::sync::Arc;

use faultline_engine::words::Text;
use faultline_lessons::plan::Plan;
use faultline_lessons::{Lesson, find, text};
use faultline_player::base::choices::{Dialog, DisplayMode};
use faultline_player::base::message::sendable;
use faultline_player::base::notice::{Deleted, Notice};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use yew::Html;

use super::code::CodeMessage;
use super::lesson::RunScreen;
use super::{Screens, SectionCx, UNKNOWN, front_page};
use crate::class::lead::SlidePosition;
use course::check_lesson;
use editor::{EditorMessage, SlideEditor};

/// The script that a new lesson begins as.
const NEW_LESSON: Text =
    Text::new(include_str!("draft.en.script"), include_str!("draft.zh.script"));

#[derive(Clone, PartialEq)]
pub(crate) struct Teach {
    screen: TeachScreen,
    run_screen: RunScreen,
    planner: PlannerForm,
    /// The lesson that was edited last. It stays behind the other screens, with its Undo.
    editor: Option<SlideEditor>,
    /// Whether a lesson was kept that the home has not scrolled to yet.
    has_new_lesson: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum TeachScreen {
    Home,
    Editor,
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
    /// Keep this script as a new lesson, and open it in the slide editor.
    Write(String),
    /// Open an own lesson in the slide editor, or a copy of a built-in one.
    Edit(&'static str),
    Editor(EditorMessage),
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

/// Begins a presentation. Its slides choose their pictures, whatever was chosen for another run.
fn enter_presentation(cx: &mut SectionCx) {
    cx.window.mode = DisplayMode::Presented;
    cx.preferences.choose_view(None);
    cx.enter(Section::Teach);
}

impl Teach {
    pub(crate) fn new(planner: PlannerForm) -> Teach {
        Teach {
            screen: TeachScreen::Home,
            run_screen: RunScreen::new(Section::Teach),
            planner,
            editor: None,
            has_new_lesson: false,
        }
    }

    pub(crate) fn planner(&self) -> &PlannerForm {
        &self.planner
    }

    pub(crate) fn editor(&self) -> Option<&SlideEditor> {
        self.editor.as_ref()
    }

    /// Returns the slide editor, if that is the section's screen.
    pub(crate) fn editor_shown(&self) -> Option<&SlideEditor> {
        self.editor().filter(|_| self.screen == TeachScreen::Editor)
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
                enter_presentation(cx);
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
                    cx.catch_up_with_lead();
                }
            }
            TeachMessage::FollowLead => {
                cx.enter(Section::Teach);
                self.run_screen.go_to_lead(cx);
            }
            TeachMessage::Write(text) => match check_lesson(cx.lang(), &text) {
                Ok(lesson) => self.edit(cx, lesson),
                // The script editor shows the mistake.
                Err(_) => cx.queue(CodeMessage::Keep(text)),
            },
            TeachMessage::Edit(id) => find(id).into_iter().for_each(|lesson| self.edit(cx, lesson)),
            TeachMessage::Editor(message) => {
                let Some(editor) = &mut self.editor else { return };
                let presents = message == EditorMessage::Present;
                editor.update(cx, message);
                if presents && editor.is_presented {
                    let id = editor.id();
                    self.present_alone(cx, id);
                }
            }
            TeachMessage::ShowNewLesson => {
                self.show_home(cx);
                cx.set_notice(None);
                self.has_new_lesson = true;
            }
            TeachMessage::NewLessonShown => self.has_new_lesson = false,
            TeachMessage::RemoveLesson(id) => {
                let title = find(id).map_or("", |it| it.title(cx.lang()));
                cx.delete(Deleted::Lesson(title.into()), &mut |cx| cx.replace_lesson(id, None));
            }
            TeachMessage::ForgetResults => cx.delete(Deleted::Results, &mut |cx| {
                cx.progress.results.clear();
                cx.begin_class();
            }),
        }
    }

    fn show_home(&mut self, cx: &mut SectionCx) {
        cx.enter_home(Section::Teach);
        self.screen = TeachScreen::Home;
    }

    /// Opens the slide editor with a lesson, which becomes one of the trainer's own if it is not yet.
    fn edit(&mut self, cx: &mut SectionCx, lesson: &'static Arc<Lesson>) {
        let is_kept = cx.progress.own_lessons.contains(&lesson.id);
        let lesson = if is_kept { lesson } else { cx.as_new_lesson(lesson) };
        cx.enter_home(Section::Teach);
        if let Some(mut left) = self.editor.take_if(|editor| editor.id() != lesson.id) {
            left.keep(cx);
            left.close_script(cx);
        }
        cx.progress.keep_own_lesson(lesson);
        self.editor.get_or_insert_with(|| SlideEditor::new(lesson)).is_presented = false;
        self.screen = TeachScreen::Editor;
    }

    /// Presents a lesson from its title, outside a course. The class stays, as its trainer may only have mended a typo.
    fn present_alone(&mut self, cx: &mut SectionCx, id: &str) {
        enter_presentation(cx);
        cx.close_dialog();
        self.run_screen.open_lesson(cx, id);
        self.run_screen.come_back(cx);
        let run = self.run_screen.run(cx);
        if !run.is_at_prologue() && !run.shows_text() {
            self.run_screen.show_slide(SlidePosition::Opening);
        }
        cx.take_lead();
    }

    /// Opens the slide editor if the route leads there. The browser's history has the ids of earlier
    /// versions. They lead to the lesson that was edited last.
    #[inline(never)]
    fn open_editor(&mut self, cx: &mut SectionCx, route: &Route) -> Option<()> {
        let last = self.editor.as_ref();
        let id = match route {
            Route::Slides(id) if cx.progress.own_lessons.contains(&id.as_str()) => id,
            Route::Slides(_) => last?.id(),
            Route::Home(_) => last.filter(|editor| editor.is_presented)?.id(),
            _ => return None,
        };
        self.edit(cx, find(id)?);
        Some(())
    }

    #[inline(never)]
    fn follow_editor(&mut self, cx: &mut SectionCx) {
        self.editor.take_if(|editor| !editor.follow(cx));
        match (&mut self.editor, self.screen) {
            (None, TeachScreen::Editor) => self.screen = TeachScreen::Home,
            (Some(editor), TeachScreen::Run) if editor.is_presented && !cx.is_presenting() => {
                cx.go(&editor.route())
            }
            (Some(editor), TeachScreen::Home | TeachScreen::Run) => editor.keep(cx),
            _ => {}
        }
    }

    fn add_slide(&mut self, cx: &mut SectionCx, title: &str, body: &str) {
        match check_lesson(cx.lang(), &text::script(title, body)) {
            Ok(slide) => {
                let slide = cx.as_new_lesson(slide);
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

    fn open(&mut self, cx: &mut SectionCx, route: &Route) {
        if self.open_editor(cx, route).is_none() {
            self.show_home(cx);
            if let Route::Slides(_) = route {
                let notice = Notice::Link(UNKNOWN.say(cx.lang()).into());
                cx.notify(notice);
            }
        }
    }

    fn home(&self, cx: &SectionCx) -> (Route, String) {
        match self.editor_shown() {
            Some(editor) => (editor.route(), editor.lesson().title(cx.lang()).into()),
            None => front_page(cx),
        }
    }

    fn follow(&mut self, cx: &mut SectionCx) {
        if self.editor.is_some() {
            self.follow_editor(cx);
        }
    }

    fn view(&self, cx: &SectionCx) -> Html {
        match self.editor_shown() {
            Some(editor) => editor::view::screen(editor, cx),
            None => view::home(self, cx),
        }
    }
}
