//! A trainer's course: its link, its agenda, and the trainer's own lessons.

use std::ops::{Range, RangeInclusive};
use std::sync::Arc;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use faultline_engine::link::{self, End};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::plan::{AS_NEEDED, BUILT_IN, Plan, Slide};
use faultline_lessons::{Lesson, find, own};
use faultline_player::base::notice::Notice;
use faultline_player::player::say;
use faultline_player::player::scripts::{self, Trouble};

use crate::class::lead::SlidePosition;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::turning::AgendaItem;
use crate::page::sections::progress::Progress;
use crate::page::sections::progress::item::Item;

/// The separator before the minutes, the title and each of the trainer's own lessons in a course's link.
const WITH: char = '~';

const NO_LESSON: Text = Text::new(
    "This script is no lesson yet. Give it a “title” line, and at least one “say” or “ask” line.",
    "这个脚本还不是一课。请加上 title，并且至少写一行 say 或 ask。",
);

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
pub(crate) fn built_in() -> impl Iterator<Item = (Text, Plan)> {
    BUILT_IN.iter().map(|ready| (ready.name, ready.plan()))
}

pub(crate) struct AgendaRow {
    pub(crate) item: AgendaItem,
    pub(super) title: String,
    /// The planned time, from the course's beginning.
    pub(crate) minutes: Range<usize>,
    /// Whether a trainer who is running late can skip the row.
    pub(super) is_optional: bool,
}

pub(crate) fn agenda(plan: &Plan, lang: Lang) -> Vec<AgendaRow> {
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

impl Progress {
    pub(crate) fn keep_own_lesson(&mut self, lesson: &Lesson) {
        if !self.own_lessons.contains(&lesson.id) {
            self.own_lessons.push(lesson.id);
        }
    }

    /// Finds the own lesson that has the lasting id of `lesson`.
    pub(super) fn own_version_of(&self, lesson: &Lesson) -> Option<&'static Arc<Lesson>> {
        self.own_lessons
            .iter()
            .filter_map(|id| find(id))
            .find(|own| own.lasting_id() == lesson.lasting_id())
    }

    /// Gives `linked`, whose link has no minutes, the timing of the trainer's own or a built-in course with that link.
    pub(crate) fn timed(&self, linked: Plan) -> Plan {
        let mut known =
            [self.planned.clone()].into_iter().chain(built_in().map(|(_, ready)| ready));
        let same = known.find(|plan| plan.link() == linked.link());
        Plan { minutes: same.map_or(linked.minutes, |plan| plan.minutes), ..linked }
    }
}

impl SectionCx {
    /// Returns the own lesson with the text of `lesson`, or else that text under a lasting id that no other lesson has.
    pub(crate) fn as_new_lesson(&self, lesson: &'static Arc<Lesson>) -> &'static Arc<Lesson> {
        let (text, kept) = (own::without_id(&lesson.source), &self.progress.own_lessons);
        let same = kept
            .iter()
            .filter_map(|id| find(id))
            .find(|kept| own::without_id(&kept.source) == text);
        let id = own::id_of(&format!("{} {kept:?} {text}", self.now()));
        same.or_else(|| own::adopt_as(&id, self.now(), text).ok()).unwrap_or(lesson)
    }

    /// Keeps a lesson of a course's link, unless there is a later version of it. An earlier one goes to the bin. Returns
    /// the id of the version that stays.
    fn take_linked_lesson(&mut self, linked: &'static Arc<Lesson>) -> &'static str {
        match self.progress.own_version_of(linked) {
            _ if self.progress.own_lessons.contains(&linked.id) => {}
            Some(own) if own.revision() > linked.revision() => return own.id,
            Some(own) => {
                self.revise_lesson(own.id, linked);
                self.displace(vec![Item::Lesson(own.source.to_string())]);
            }
            None => self.progress.keep_own_lesson(linked),
        }
        linked.id
    }

    /// Replaces lesson `old` by `new`, or removes it, in the trainer's list and all courses.
    pub(crate) fn replace_lesson(&mut self, old: &str, new: Option<&'static str>) {
        let Progress { own_lessons, planned, followed, .. } = &mut self.progress;
        for ids in [
            own_lessons,
            &mut planned.lessons,
            &mut self.classroom.presented.lessons,
            &mut followed.lessons,
        ] {
            let new = new.filter(|new| !ids.contains(new));
            *ids = ids.iter().filter_map(|id| if *id == old { new } else { Some(*id) }).collect();
        }
    }

    /// Reads a course's link, and keeps the lessons that it carries. Returns the course and what is wrong with the link,
    /// or `None` if `fragment` is no such link.
    pub(crate) fn read_course(&mut self, fragment: &str) -> Option<(Option<Plan>, Option<Notice>)> {
        let fragment = fragment.replace("%7E", "~").replace("%7e", "~");
        let (ids, texts) = fragment.split_once(WITH).unwrap_or((&fragment, ""));
        let (mut trouble, mut title, mut minutes) = (None, String::new(), None);
        let texts = if Plan::is_link(ids) { texts } else { "" };
        let mut ids = ids.to_owned();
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
                Ok(shared) => check_lesson(self.lang(), &shared.text),
                Err(why) => Err(narrate::link_error(self.lang(), &why)),
            };
            match lesson {
                Ok(lesson) => ids = ids.replace(lesson.id, self.take_linked_lesson(lesson)),
                Err(why) => trouble = Some(Notice::Linked(why)),
            }
        }
        let plan = Plan::linked(&ids).map(|plan| Plan { title, ..plan });
        let plan = plan.map(|plan| match minutes {
            Some(minutes) => paced(plan, minutes),
            None => self.progress.timed(plan),
        });
        (plan.is_some() || trouble.is_some()).then_some((plan, trouble))
    }
}

/// Lists what keeps a text from being a lesson.
pub(super) fn lesson_troubles(lang: Lang, text: &str) -> Vec<Trouble> {
    match scripts::open(lang, text) {
        Ok((run, _))
            if run.lesson_state().is_some_and(|it| !it.lesson().script.title.is_empty()) =>
        {
            Vec::new()
        }
        Ok(_) => vec![Trouble { line: 0, column: 0, what: NO_LESSON.say(lang).into() }],
        Err(troubles) => troubles,
    }
}

/// Makes a lesson of a text, or says what is wrong with it.
pub(crate) fn check_lesson(lang: Lang, text: &str) -> Result<&'static Arc<Lesson>, String> {
    match lesson_troubles(lang, text).into_iter().next() {
        None => own::adopt(text).map_err(|errors| errors.to_string()),
        Some(Trouble { line: 0, what, .. }) => Err(what),
        Some(first) => {
            Err(say::placed(lang, (first.line as u32, first.column as u32), &first.what))
        }
    }
}

#[cfg(test)]
mod tests {
    use faultline_lessons::plan::{Extra, FORTY_FIVE_MINUTES, TWO_HOURS};
    use faultline_player::base::choices::DisplayMode;
    use faultline_player::base::message::PageMessage;

    use super::*;
    use crate::page::sections::lesson::LessonMessage;
    use crate::page::sections::lesson::classroom::ClassMessage;
    use crate::page::sections::teach::TeachMessage;
    use crate::page::sections::teach::tests::reopened;
    use crate::page::shell::saved;
    use crate::page::shell::state::State;

    #[test]
    fn what_a_trainer_leaves_out_stays_out_after_a_reload_and_for_whoever_gets_the_link() {
        let extras = [Extra::Break(1), Extra::Welcome, Extra::Exercise("double-spend")];
        let plan = extras.iter().fold(TWO_HOURS.plan(), |plan, extra| plan.toggle_extra(*extra));
        let mut trainer = State::new(Lang::En, true);
        trainer.send(TeachMessage::Plan(plan.clone()));
        assert_eq!(reopened(&saved::save(&trainer)).cx.progress.planned, plan);

        let mut page = State::new(Lang::En, true);
        page.cx.window.mode = DisplayMode::Presented;
        page.send(PageMessage::Follow(course_link(&plan, link::stored)));
        assert_eq!(page.cx.course(), &plan);
        page.send(LessonMessage::Clicker { onward: false });
        assert!(
            page.run_screen().is_at_opening(&page.cx) && !page.run_screen().is_at_title(&page.cx)
        );
        for row in agenda(&plan, Lang::En) {
            page.send(ClassMessage::Jump(row.item));
            let shown = page.run_screen().slide(&page.cx).map(|slide| slide.title().en.to_owned());
            let shown =
                shown.unwrap_or_else(|| page.run_screen().opening_title(&page.cx, Lang::En));
            assert_eq!(shown, row.title);
            assert!(!["Break", "Exercise: fix it"].contains(&&*shown));
        }
    }

    #[test]
    fn an_earlier_link_with_the_two_lessons_of_the_short_course_keeps_its_65_minutes() {
        let minutes = |link: &str| {
            let mut page = State::new(Lang::En, true);
            page.send(PageMessage::Follow(link.into()));
            page.cx.progress.followed.total_minutes()
        };
        assert_eq!(minutes("course-double-spend.the-lock-that-expired"), 65);
        assert!(minutes(&FORTY_FIVE_MINUTES.plan().link()) <= 45);
    }
}
