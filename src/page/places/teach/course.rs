//! A trainer's course: its link, the slides between its lessons, and the trainer's own lessons.

use std::ops::{Range, RangeInclusive};
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_engine::link::{self, End};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::plan::{AS_NEEDED, BUILT_IN, Plan, Slide};
use faultline_lessons::reading_paths::ReadingPath;
use faultline_lessons::{Lesson, own, text};

use super::Teach;
use super::homework::{HomeworkMessage, has_code};
use super::results::{ROWS_PER_SLIDE, hardest_first};
use super::turning::{Item, SlidePosition};
use crate::page::player::say;
use crate::page::shell::place::{Editor, Place};
use crate::page::shell::progress::bin::Deleted;
use crate::page::shell::progress::file::is_progress;
use crate::page::shell::route::Route;
use crate::page::shell::scripts;
use crate::page::state::notice::Notice;
use crate::page::state::{Dialog, DisplayMode, State};

/// The separator before the minutes, the title and each of the trainer's own lessons in a course's link.
const WITH: char = '~';

const TITLE: Text = Text::new("How payment systems lose money", "支付系统是怎样丢钱的");

const NO_LESSON: Text = Text::new(
    "This script is no lesson yet. Give it a “title” line, and at least one “say” or “ask” line.",
    "这个脚本还不是一课。请加上 title，并且至少写一行 say 或 ask。",
);

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CourseAct {
    /// Add a script to the trainer's own lessons, or replace the lesson that is being edited.
    Keep(String),
    Remove(&'static str),
    /// Put a lesson's text into the editor.
    Edit(&'static str),
    /// Plan a course, and follow it.
    Plan(Plan),
    /// Present the followed course from its beginning, to a new class.
    Present,
    ForgetResults,
}

/// The minutes that a course may give each lesson.
pub(super) const LESSON_MINUTES: RangeInclusive<usize> = 5..=90;
pub(super) const LONGEST_TITLE: usize = 80;
/// The prefix of the title in a course's link.
const TITLED: &str = "title-";
/// The prefix of the minutes for each lesson in a course's link. Released links lack them.
const TIMED: &str = "minutes-";

/// Sets the plan's minutes per lesson, clamped to `LESSON_MINUTES` unless they are `AS_NEEDED`.
pub(crate) fn paced(plan: Plan, minutes: usize) -> Plan {
    let allowed = minutes.clamp(*LESSON_MINUTES.start(), *LESSON_MINUTES.end());
    Plan { minutes: if minutes == AS_NEEDED { minutes } else { allowed }, ..plan }
}

/// Lists the built-in courses with their names.
pub(super) fn built_in() -> impl Iterator<Item = (Text, Plan)> {
    BUILT_IN.iter().map(|&(name, lessons, minutes)| {
        (name, Plan { lessons: lessons.to_vec(), minutes, ..Plan::default() })
    })
}

pub(super) struct AgendaRow {
    pub(super) item: Item,
    pub(super) title: String,
    /// The planned time, from the course's beginning.
    pub(super) minutes: Range<usize>,
    /// Whether a trainer who is running late can skip the row.
    pub(super) is_optional: bool,
}

pub(super) fn agenda(plan: &Plan, lang: Lang) -> Vec<AgendaRow> {
    let (timetable, mut rows, mut item) =
        (plan.timetable(lang), Vec::new(), (0, SlidePosition::Title));
    for (row, next) in timetable.iter().zip(&timetable[1..]) {
        item = match (row.lesson, row.slide) {
            (None, _) => (0, SlidePosition::Title),
            (Some(lesson), None) => (lesson, SlidePosition::Lesson),
            (Some(lesson), Some(_)) => (lesson, SlidePosition::After(item.1.turned())),
        };
        let is_optional = row.slide.is_some_and(Slide::is_optional);
        rows.push(AgendaRow {
            item,
            title: row.title.clone(),
            minutes: row.begins..next.begins,
            is_optional,
        });
    }
    rows
}

/// Builds a course's link, including its minutes, its title and the trainer's own lessons, each compressed by `deflate`.
pub(crate) fn course_link(plan: &Plan, mut deflate: impl FnMut(&str) -> Vec<u8>) -> String {
    let mut link = format!("{}{WITH}{TIMED}{}", plan.link(), plan.minutes);
    let title = plan.title.trim();
    link.extend(
        (!title.is_empty()).then(|| format!("{WITH}{TITLED}{}", URL_SAFE_NO_PAD.encode(title))),
    );
    for lesson in plan.own_lessons() {
        let packed =
            link::pack_deflated(&deflate(&lesson.source), &End::of(&lesson.script.timeline()));
        link.extend(packed.ok().map(|it| format!("{WITH}{it}")));
    }
    link
}

impl State {
    #[inline(never)]
    pub(crate) fn in_course(&mut self, act: CourseAct) {
        match act {
            CourseAct::Keep(text) if is_progress(&text) => self.open_progress(Ok(text)),
            CourseAct::Keep(text) if has_code(&text) && check(self.lang, &text).is_err() => {
                self.in_homework(HomeworkMessage::Collect(String::new(), text));
            }
            CourseAct::Keep(text) => self.keep(text),
            CourseAct::Remove(id) => {
                let title = faultline_lessons::find(id).map_or("", |it| it.title(self.lang));
                self.delete(Deleted::Lesson(title.into()), &|state| state.replace_lesson(id, None));
            }
            CourseAct::Edit(id) => self.edit_lesson(id),
            CourseAct::Plan(plan) => {
                self.teach.planned = plan.clone();
                self.plan = plan;
            }
            CourseAct::Present => self.present(self.plan.clone()),
            CourseAct::ForgetResults => self.delete(Deleted::Results, &|state| {
                state.teach.results.clear();
                state.begin_class();
            }),
        }
    }

    /// Returns the course that the open place goes through; it may have no lessons.
    pub(crate) fn course(&self) -> &Plan {
        if self.screen.place == Place::Teach { &self.teach.presented } else { &self.plan }
    }

    /// Opens a course: at its title in Teach while presenting, or else in Learn where the learner stopped.
    fn begin_course(&mut self, plan: Plan) {
        let Some(&first) = plan.lessons.first() else { return };
        if self.guise == DisplayMode::Presented {
            self.enter_place(Place::Teach);
            self.teach.presented = plan;
            self.open_lesson(first);
            self.come_back();
            self.slide_position = SlidePosition::Title;
        } else {
            self.enter_place(Place::Learn);
            let was_followed = self.plan.lessons == plan.lessons;
            // The map offers a reading path again, but a trainer's course may have no other way back.
            let is_replaced = ReadingPath::of(&self.plan).is_none()
                && self.plan.lessons.iter().any(|id| !plan.lessons.contains(id));
            if is_replaced {
                self.leave_course();
            }
            let undo = self.notice.take_if(|_| is_replaced);
            self.plan = plan;
            self.continue_course(was_followed);
            self.notice = undo.or(self.notice.take());
        }
    }

    pub(super) fn present(&mut self, plan: Plan) {
        self.guise = DisplayMode::Presented;
        self.begin_course(plan);
        self.dialog = (self.class.is_some() && self.has_class_voted()).then_some(Dialog::Class);
        self.begin_class();
    }

    /// Remembers the part that Teach is presenting, if any.
    pub(crate) fn note_presented(&mut self) {
        let presents = self.guise == DisplayMode::Presented;
        self.teach.is_projected = presents || self.teach.is_projected && !self.screen.is_home;
        if presents && let route @ Route::Lesson { place: Place::Teach, .. } = self.route() {
            self.teach.left_at = Some(route);
        }
    }

    pub(super) fn resume_presenting(&mut self) {
        if let Some(route) = self.teach.left_at.clone() {
            self.go(&route);
            self.guise = DisplayMode::Presented;
        }
    }

    /// Returns the heading of the slide that opens the course or the lesson.
    pub(super) fn opening_title(&self, lang: Lang) -> String {
        match self.run().lesson_state() {
            Some(lesson_state) if !self.is_at_title() => lesson_state.lesson().title(lang).into(),
            _ => match self.course().title.trim() {
                "" => TITLE.say(lang).into(),
                own => own.into(),
            },
        }
    }

    /// Adds `text` to the trainer's own lessons, or opens it in the editor if it has a mistake.
    fn keep(&mut self, text: String) {
        // A text area changes the line ends. Any other text comes from a file.
        let is_edited = self.text_in(Editor::Script).lines().eq(text.lines());
        let lesson = match check(self.lang, &text) {
            Ok(lesson) => lesson,
            Err(why) => {
                if !is_edited {
                    self.swap_text(Dialog::Script, text);
                }
                self.open_dialog(Dialog::Script);
                self.notice = Some(Notice::Plain(why));
                return;
            }
        };
        if is_edited {
            self.keep_edited(lesson);
        }
        self.keep_own_lesson(lesson);
        self.go_home(Place::Teach);
        self.notice = None;
        self.teach.has_new_lesson = true;
    }

    pub(super) fn add_slide(&mut self, title: &str, body: &str) {
        match check(self.lang, &text::script(title, body)) {
            Ok(slide) => {
                self.keep_own_lesson(slide);
                self.teach.new_slide = Default::default();
                if !self.teach.planned.lessons.contains(&slide.id) {
                    self.teach.planned.lessons.push(slide.id);
                }
            }
            Err(why) => self.notice = Some(Notice::Plain(why)),
        }
    }

    pub(in crate::page) fn keep_own_lesson(&mut self, lesson: &Lesson) {
        if !self.teach.own.contains(&lesson.id) {
            self.teach.own.push(lesson.id);
        }
    }

    /// Replaces lesson `old` by `new`, or removes it, in the trainer's list and all courses. The
    /// editor still offers the old text.
    pub(super) fn replace_lesson(&mut self, old: &str, new: Option<&'static str>) {
        let Teach { own, planned, presented, .. } = &mut self.teach;
        for ids in [own, &mut planned.lessons, &mut presented.lessons, &mut self.plan.lessons] {
            let new = new.filter(|new| !ids.contains(new));
            *ids = ids.iter().filter_map(|id| if *id == old { new } else { Some(*id) }).collect();
        }
        self.spare
            .extend(faultline_lessons::find(old).map(|it| (Dialog::Script, it.source.to_string())));
    }

    /// Opens a course's link, and keeps the lessons that it carries. Returns `false` if `fragment` is not such a link.
    pub(crate) fn open_course(&mut self, fragment: &str) -> bool {
        let fragment = fragment.replace("%7E", "~").replace("%7e", "~");
        let (ids, texts) = fragment.split_once(WITH).unwrap_or((&fragment, ""));
        let (mut trouble, mut title, mut minutes) = (None, String::new(), None);
        let texts = if Plan::is_link(ids) { texts } else { "" };
        for packed in texts.split_terminator(WITH) {
            if let Some(own) = packed.strip_prefix(TITLED) {
                let own = String::from_utf8(URL_SAFE_NO_PAD.decode(own).unwrap_or_default());
                title = own.unwrap_or_default().chars().take(LONGEST_TITLE).collect();
                continue;
            }
            if let Some(number) = packed.strip_prefix(TIMED) {
                minutes = number.parse().ok();
                continue;
            }
            let lesson = match link::unpack(packed) {
                Ok(shared) => check(self.lang, &shared.text),
                Err(why) => Err(narrate::link_error(self.lang, &why)),
            };
            match lesson {
                Ok(lesson) => self.keep_own_lesson(lesson),
                Err(why) => trouble = Some(Notice::Linked(why)),
            }
        }
        let plan = Plan::linked(ids).map(|plan| Plan { title, ..plan });
        let is_course = plan.is_some() || trouble.is_some();
        if let Some(plan) = plan {
            self.begin_course(match minutes {
                Some(minutes) => paced(plan, minutes),
                None => self.teach.timed(plan),
            });
        }
        self.notice = trouble.or(self.notice.take());
        is_course
    }

    /// Returns the slide that the projector shows in place of the lesson.
    pub(crate) fn slide(&self) -> Option<Slide> {
        if let Some(exercise) = self.teach.exercises.unplanned {
            let is_due =
                self.guise == DisplayMode::Presented && self.teach.exercises.watched.is_none();
            return is_due.then_some(Slide::Exercise(exercise));
        }
        let is_due = self.guise == DisplayMode::Presented && self.is_at_end();
        match self.slide_position {
            SlidePosition::After(nth) if is_due => self.slides().get(nth).copied(),
            _ => None,
        }
    }

    /// Lists the slides that follow the open lesson.
    pub(super) fn slides(&self) -> Vec<Slide> {
        let mut slides = match self.run().lesson_state() {
            Some(lesson_state) if self.guise == DisplayMode::Presented => {
                self.course().slides_after(lesson_state.lesson())
            }
            _ => Vec::new(),
        };
        if slides.last() == Some(&Slide::Results) {
            slides.resize(slides.len() - 1 + self.result_slides(), Slide::Results);
        }
        slides
    }

    /// Counts the slides that the class's results fill.
    pub(super) fn result_slides(&self) -> usize {
        hardest_first(&self.teach.results, &self.teach.cohort).len().div_ceil(ROWS_PER_SLIDE)
    }

    /// Returns the shown slide's index among the result slides.
    pub(super) fn result_slide(&self) -> usize {
        self.slide_position.turned().saturating_sub(self.slides().len() + 1 - self.result_slides())
    }

    /// Goes on from a lesson's end: to a slide, or to the next lesson.
    pub(crate) fn open_next(&mut self) {
        let turned = self.slide_position.turned();
        if turned < self.slides().len() {
            self.slide_position = SlidePosition::After(turned);
            return;
        }
        if let Some(route) = self.table_after_review().or_else(|| self.results_after_course()) {
            return self.go(&route);
        }
        let here = self.run().lesson_state().map(|lesson_state| Arc::clone(lesson_state.lesson()));
        match here.and_then(|here| self.lesson_after(&here)) {
            Some(next) => self.turn_to_lesson(next.id),
            None => self.notice = Some(Notice::LastLesson),
        }
    }
}

/// Makes a lesson of a text, or says what is wrong with it.
fn check(lang: Lang, text: &str) -> Result<&'static Arc<Lesson>, String> {
    if let Err(troubles) = scripts::open(lang, text) {
        let first = troubles
            .first()
            .map(|it| say::placed(lang, (it.line as u32, it.column as u32), &it.what));
        return Err(first.unwrap_or_default());
    }
    let is_lesson =
        |it: &&Arc<Lesson>| !it.script.task.parts.is_empty() && !it.script.title.is_empty();
    own::adopt(text).ok().filter(is_lesson).ok_or_else(|| NO_LESSON.say(lang).to_owned())
}
