//! A trainer's course: some lessons, with their times and one link.

mod extra;
mod ready;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use faultline_engine::words::{Lang, Text};

use crate::exercise::Exercise;
use crate::{Lesson, find};
pub use extra::Extra;
pub use ready::{BUILT_IN, FORTY_FIVE_MINUTES, ONE_DAY, ReadyCourse, TWO_HOURS};

/// Some lessons, and how long the class takes for each, in minutes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The lessons' ids, in order.
    pub lessons: Vec<&'static str>,
    /// The minutes per lesson. 0 gives each lesson the time that its screens, questions and fixes need.
    pub minutes: usize,
    /// The title that the trainer has typed; may be empty.
    pub title: String,
    /// What the trainer has removed, in ascending order.
    pub left_out: Vec<Extra>,
}

impl Default for Plan {
    fn default() -> Plan {
        Plan { lessons: Vec::new(), minutes: 15, title: String::new(), left_out: Vec::new() }
    }
}

const PREFIX: &str = "course-";

/// The number of lessons between two breaks.
const AT_ONCE: usize = 3;

/// The minutes of lessons above which a course has a lunch break.
const HALF_A_DAY: usize = 210;

/// The [`Plan::minutes`] of a course whose lessons each take their own time.
pub const AS_NEEDED: usize = 0;

/// The minutes for the title, and for the phones to join.
const WELCOME: usize = 4;

/// A row of a course's timetable.
#[derive(Debug)]
pub struct Row {
    /// The start, in minutes since the beginning of the course.
    pub begins: usize,
    pub minutes: usize,
    pub title: String,
    /// The index of the row's lesson, or of the lesson before the row's slide. `None` for the welcome and the end.
    pub lesson: Option<usize>,
    pub slide: Option<Slide>,
    /// What to leave out to remove the row. `None` for a lesson and for the end.
    pub extra: Option<Extra>,
}

/// A part of a course that is not a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slide {
    Exercise(Exercise),
    Break,
    Lunch,
    OwnSystem,
    Tomorrow,
    Results,
}

impl Slide {
    pub const fn title(self) -> Text {
        match self {
            Slide::Exercise(exercise) => exercise.kind.title(),
            Slide::Break => Text::new("Break", "休息"),
            Slide::Lunch => Text::new("Lunch", "午休"),
            Slide::OwnSystem => Text::new("Your own system", "对照自己的系统"),
            Slide::Tomorrow => Text::new("One task each for tomorrow", "每人为明天定一个任务"),
            Slide::Results => Text::new("Results of the class", "全班的答题结果"),
        }
    }

    /// Tells whether a trainer who is late can skip the slide, because nothing builds on it.
    pub const fn is_optional(self) -> bool {
        matches!(self, Slide::Exercise(_) | Slide::OwnSystem)
    }

    pub const fn counts_down(self) -> bool {
        !matches!(self, Slide::Tomorrow | Slide::Results)
    }

    /// Returns the text, in which `{}` stands for the slide's minutes.
    const fn text(self) -> Text {
        match self {
            Slide::Exercise(_) => {
                Text::new("{} minutes, on your own device.", "用自己的设备完成，限时 {} 分钟。")
            }
            Slide::Break => Text::new("{} minutes. The next lesson:", "休息 {} 分钟。下一课："),
            Slide::Lunch => Text::new("One hour. The next lesson:", "午休一小时。下一课："),
            Slide::OwnSystem => Text::new(
                "In pairs, for {} minutes: draw one payment path of your system. For each line below, find the place, or the proof \
                 that it is safe.",
                "两人一组，{} 分钟：画出你们系统里的一条支付链路。对照下面每一条，找出对应的位置，或者说明为什么不会出问题。",
            ),
            Slide::Tomorrow => Text::new(
                "Write down one thing that you will check or change tomorrow, and tell your neighbour. The lessons are here:",
                "写下明天要检查或修改的一件事，讲给旁边的人听。课程在这里：",
            ),
            Slide::Results => {
                Text::new("The hardest question comes first.", "最难的题排在最前面。")
            }
        }
    }
}

impl Plan {
    /// Returns a copy with the lesson `id` appended, or removed if the course already has it.
    pub fn toggle(&self, id: &'static str) -> Plan {
        let mut lessons = self.lessons.clone();
        lessons.retain(|one| *one != id);
        if lessons.len() == self.lessons.len() {
            lessons.push(id);
        }
        Plan { lessons, ..self.clone() }
    }

    /// Returns a copy in which the lesson at index `at` comes one place earlier.
    pub fn earlier(&self, at: usize) -> Plan {
        let mut lessons = self.lessons.clone();
        if (1..lessons.len()).contains(&at) {
            lessons.swap(at - 1, at);
        }
        Plan { lessons, ..self.clone() }
    }

    /// Returns a copy that leaves `extra` out, or has it again if the course leaves it out.
    pub fn toggle_extra(&self, extra: Extra) -> Plan {
        let mut left_out = self.left_out.clone();
        match left_out.binary_search(&extra) {
            Ok(at) => _ = left_out.remove(at),
            Err(at) => left_out.insert(at, extra),
        }
        Plan { left_out, ..self.clone() }
    }

    /// Tells whether `extra` is left out. Minutes that a trainer has set include the welcome and the discussions.
    pub fn leaves_out(&self, extra: Extra) -> bool {
        let is_in_lessons = matches!(extra, Extra::Welcome | Extra::Discussions);
        self.left_out.contains(&extra) && (self.minutes == AS_NEEDED || !is_in_lessons)
    }

    /// Returns the URL fragment that opens the course.
    pub fn link(&self) -> String {
        let mut link = format!("{PREFIX}{}", self.lessons.join("."));
        link.extend(self.left_out.iter().map(|extra| format!(".{}", extra.in_link())));
        link
    }

    /// Parses a fragment from `link`. Returns `None` if it is not a course's link, or names no known lesson.
    pub fn linked(fragment: &str) -> Option<Plan> {
        let ids = fragment.strip_prefix(PREFIX)?.split('.');
        let lessons = ids.clone().filter_map(|id| Some(find(id)?.id)).collect();
        let mut plan = Plan { lessons, ..Plan::default() };
        for extra in ids.filter_map(Extra::linked) {
            if let Err(at) = plan.left_out.binary_search(&extra) {
                plan.left_out.insert(at, extra);
            }
        }
        (!plan.lessons.is_empty()).then_some(plan)
    }

    /// Returns a lesson's number in the course, from 1.
    pub fn number(&self, lesson: &Lesson) -> Option<usize> {
        self.lessons.iter().position(|id| *id == lesson.id).map(|at| at + 1)
    }

    /// Lists the lessons without the slides of text.
    pub fn taught(&self) -> impl Iterator<Item = &'static Arc<Lesson>> {
        self.lessons.iter().filter_map(|id| find(id)).filter(|lesson| !lesson.is_text())
    }

    /// Returns a lesson's number among the [taught](Plan::taught) ones, from 1.
    pub fn taught_number(&self, lesson: &Lesson) -> Option<usize> {
        self.taught().position(|taught| taught.id == lesson.id).map(|at| at + 1)
    }

    /// Returns the course's next lesson, or `None` after the last.
    pub fn after(&self, lesson: &Lesson) -> Option<&'static Arc<Lesson>> {
        find(self.lessons.get(self.number(lesson)?)?)
    }

    pub fn is_link(fragment: &str) -> bool {
        fragment.starts_with(PREFIX)
    }

    pub fn own_lessons(&self) -> impl Iterator<Item = &'static Arc<Lesson>> {
        self.lessons.iter().filter_map(|id| find(id)).filter(|it| it.is_own())
    }

    /// Lists the lessons that end with advice for one's own system.
    pub fn advising(&self) -> impl Iterator<Item = &'static Arc<Lesson>> {
        // A talk's last sentence may be a word of thanks.
        let has_advice = |lesson: &Lesson| {
            !lesson.is_own() || lesson.names().pop().is_some_and(|last| last.part == "advice")
        };
        self.taught().filter(move |lesson| !lesson.is_introduction() && has_advice(lesson))
    }

    pub fn slides_after(&self, lesson: &Lesson) -> Vec<Slide> {
        let offered = self.number(lesson).map_or(Vec::new(), |number| self.offered_after(number));
        let kept = offered.into_iter().filter(|(_, extra)| !self.leaves_out(*extra));
        kept.map(|(slide, _)| slide).collect()
    }

    /// Lists the slides after the lesson with this number, from 1, also those that are left out.
    fn offered_after(&self, number: usize) -> Vec<(Slide, Extra)> {
        let is_taught = |id: &&&str| find(id).is_none_or(|lesson| !lesson.is_text());
        let [before, taught, all] = [number - 1, number, self.lessons.len()]
            .map(|count| self.lessons[..count].iter().filter(is_taught).count());
        let (id, pause) = (self.lessons[number - 1], Extra::Break(taught / AT_ONCE));
        let mut slides =
            Vec::from_iter(self.exercise_after(id).map(|slide| (slide, Extra::Exercise(id))));
        match taught {
            _ if number == self.lessons.len() => slides.extend([
                (Slide::OwnSystem, Extra::OwnSystem),
                (Slide::Tomorrow, Extra::Closing),
                (Slide::Results, Extra::Closing),
            ]),
            _ if taught == before || taught == all || taught % AT_ONCE > 0 => {}
            // In a long course, the middle break is for lunch.
            _ if taught == all.div_ceil(AT_ONCE) / 2 * AT_ONCE && self.is_long() => {
                slides.push((Slide::Lunch, pause));
            }
            _ => slides.push((Slide::Break, pause)),
        }
        slides
    }

    fn exercise_after(&self, id: &str) -> Option<Slide> {
        // Older links lack `how-raft-replicates`, which was split off from another introduction.
        let has = |id: &&str| self.lessons.contains(id) || *id == "how-raft-replicates";
        let ready = BUILT_IN.iter().rfind(|ready| ready.lessons.iter().all(has))?;
        let (_, kind) = ready.exercises.iter().find(|(after, _)| *after == id)?;
        Some(Slide::Exercise(Exercise::at(find(id)?, *kind)))
    }

    fn is_long(&self) -> bool {
        self.minutes_of_lessons() > HALF_A_DAY
    }

    pub fn minutes_of_lessons(&self) -> usize {
        self.lessons.iter().map(|id| self.lesson_minutes(id)).sum()
    }

    /// Returns the minutes that the discussions take, or would take if they were not left out.
    pub fn minutes_of_discussions(&self) -> usize {
        let other = self.toggle_extra(Extra::Discussions);
        self.minutes_of_lessons().abs_diff(other.minutes_of_lessons())
    }

    pub fn total_minutes(&self) -> usize {
        self.outline(Lang::En).last().map_or(0, |end| end.begins)
    }

    fn lesson_minutes(&self, id: &str) -> usize {
        match find(id) {
            Some(lesson) if self.minutes == AS_NEEDED || lesson.is_text() => {
                lesson.minutes_in_class(!self.leaves_out(Extra::Discussions))
            }
            _ => self.minutes,
        }
    }

    pub fn slide_text(&self, slide: Slide, lang: Lang) -> String {
        let text = slide.text().say(lang).replace("{}", &self.slide_minutes(slide).to_string());
        let Slide::Exercise(exercise) = slide else { return text };
        [text, exercise.instruction(lang)].join("\n")
    }

    pub fn slide_minutes(&self, slide: Slide) -> usize {
        match slide {
            Slide::Exercise(exercise) => exercise.kind.minutes(),
            Slide::Break => 10,
            Slide::Lunch => 60,
            // Drawing takes five minutes, and each line to check one more.
            Slide::OwnSystem if self.minutes == AS_NEEDED => (5 + self.advising().count()).min(30),
            Slide::OwnSystem => 30,
            // This includes the time for the results, which have no row of their own.
            Slide::Tomorrow => 5,
            Slide::Results => 0,
        }
    }

    /// Lists the rows of the timetable. The last row is the end.
    pub fn timetable(&self, lang: Lang) -> Vec<Row> {
        let mut rows = self.outline(lang);
        rows.retain(|row| !row.extra.is_some_and(|extra| self.leaves_out(extra)));
        rows
    }

    /// Lists the rows of the timetable, and among them those that are left out, which delay no other row.
    pub fn outline(&self, lang: Lang) -> Vec<Row> {
        let (mut rows, mut now) = (Vec::new(), 0);
        let mut add = |minutes: usize, title: &str, lesson, slide, extra: Option<Extra>| {
            rows.push(Row { begins: now, minutes, title: title.to_owned(), lesson, slide, extra });
            if !extra.is_some_and(|extra| self.leaves_out(extra)) {
                now += minutes;
            }
        };
        if self.minutes == AS_NEEDED {
            let title = Text::new("Welcome and joining", "开场，加入课堂").say(lang);
            add(WELCOME, title, None, None, Some(Extra::Welcome));
        }
        for (at, id) in self.lessons.iter().enumerate() {
            let title = find(id).map_or("", |lesson| lesson.title(lang));
            add(self.lesson_minutes(id), title, Some(at), None, None);
            for (slide, extra) in self.offered_after(at + 1) {
                if slide != Slide::Results {
                    let title = slide.title().say(lang);
                    add(self.slide_minutes(slide), title, Some(at), Some(slide), Some(extra));
                }
            }
        }
        add(0, Text::new("End", "结束").say(lang), None, None, None);
        rows
    }
}
