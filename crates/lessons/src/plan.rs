//! A trainer's course: some lessons, with their times and one link.

use std::sync::Arc;

use faultline_engine::words::{Lang, Text};

use crate::exercise::{Exercise, ExerciseKind};
use crate::{Lesson, find};

/// Some lessons, and how long the class takes for each, in minutes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The lessons' ids, in order.
    pub lessons: Vec<&'static str>,
    /// The minutes per lesson. 0 gives each lesson the time that its screens, questions and fixes need.
    pub minutes: usize,
    /// The title that the trainer has typed; may be empty.
    pub title: String,
}

impl Default for Plan {
    fn default() -> Plan {
        Plan { lessons: Vec::new(), minutes: 15, title: String::new() }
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
pub struct Row {
    /// The start, in minutes since the beginning of the course.
    pub begins: usize,
    pub title: String,
    /// The index of the row's lesson, or of the lesson before the row's slide. `None` for the welcome and the end.
    pub lesson: Option<usize>,
    pub slide: Option<Slide>,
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

/// The built-in courses: a name, the lessons, and their [`Plan::minutes`].
pub static BUILT_IN: [(Text, &[&str], usize); 2] = [
    (
        Text::new("Two hours", "两小时"),
        &[
            "double-spend",
            "the-lock-that-expired",
            "how-two-phase-commit-works",
            "in-doubt-for-ever",
        ],
        AS_NEEDED,
    ),
    (
        Text::new("One day", "一天"),
        &[
            "did-the-charge-go-through",
            "how-an-online-payment-works",
            "shipped-twice",
            "how-transactions-work",
            "double-spend",
            "how-a-redis-lock-works",
            "the-lock-that-expired",
            "the-task-that-died-with-its-worker",
            "slow-is-not-dead",
            "the-balance-that-came-back",
            "how-two-phase-commit-works",
            "in-doubt-for-ever",
            "how-sagas-and-tcc-work",
            "bob-has-spent-it",
            "how-raft-works",
            "how-raft-replicates",
            "the-balance-from-yesterday",
        ],
        AS_NEEDED,
    ),
];

/// The exercises of each built-in course, by the lesson that they follow.
/// Any course that includes all lessons of a built-in course gets its exercises too.
const EXERCISES: [&[(&str, ExerciseKind)]; BUILT_IN.len()] = [
    &[("double-spend", ExerciseKind::Fix), ("the-lock-that-expired", ExerciseKind::Break)],
    &[
        ("double-spend", ExerciseKind::Fix),
        ("slow-is-not-dead", ExerciseKind::Fix),
        ("the-balance-that-came-back", ExerciseKind::Break),
        ("bob-has-spent-it", ExerciseKind::Break),
    ],
];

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

    /// Returns the URL fragment that opens the course.
    pub fn link(&self) -> String {
        format!("{PREFIX}{}", self.lessons.join("."))
    }

    /// Parses a fragment from `link`. Returns `None` if it is not a course's link, or names no known lesson.
    pub fn linked(fragment: &str) -> Option<Plan> {
        let ids = fragment.strip_prefix(PREFIX)?.split('.');
        let lessons: Vec<_> = ids.filter_map(|id| Some(find(id)?.id)).collect();
        (!lessons.is_empty()).then_some(Plan { lessons, ..Plan::default() })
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
        self.taught().filter(|lesson| !lesson.is_introduction())
    }

    pub fn slides_after(&self, lesson: &Lesson) -> Vec<Slide> {
        self.number(lesson).map_or(Vec::new(), |number| self.slides_after_nth(number))
    }

    /// Lists the slides after the lesson with this number, from 1.
    fn slides_after_nth(&self, number: usize) -> Vec<Slide> {
        let is_taught = |id: &&&str| find(id).is_none_or(|lesson| !lesson.is_text());
        let [before, taught, all] = [number - 1, number, self.lessons.len()]
            .map(|count| self.lessons[..count].iter().filter(is_taught).count());
        let others: &[Slide] = match taught {
            _ if number == self.lessons.len() => {
                &[Slide::OwnSystem, Slide::Tomorrow, Slide::Results]
            }
            _ if taught == before || taught == all || taught % AT_ONCE > 0 => &[],
            // In a long course, the middle break is for lunch.
            _ if taught == all.div_ceil(AT_ONCE) / 2 * AT_ONCE && self.is_long() => &[Slide::Lunch],
            _ => &[Slide::Break],
        };
        [self.exercise_after(self.lessons[number - 1]).as_slice(), others].concat()
    }

    fn exercise_after(&self, id: &str) -> Option<Slide> {
        // Older links lack `how-raft-replicates`, which was split off from another introduction.
        let has = |id: &&str| self.lessons.contains(id) || *id == "how-raft-replicates";
        let has_all = |lessons: &[&str]| lessons.iter().all(has);
        let ready = BUILT_IN.iter().rposition(|(_, lessons, _)| has_all(lessons))?;
        let (_, kind) = EXERCISES[ready].iter().find(|(after, _)| *after == id)?;
        Some(Slide::Exercise(Exercise::at(find(id)?, *kind)))
    }

    fn is_long(&self) -> bool {
        self.lessons.iter().map(|id| self.lesson_minutes(id)).sum::<usize>() > HALF_A_DAY
    }

    fn lesson_minutes(&self, id: &str) -> usize {
        match find(id) {
            Some(lesson) if self.minutes == AS_NEEDED || lesson.is_text() => {
                lesson.minutes_in_class()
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

    /// Lists the timetable's rows as start in minutes, title, and index of the lesson. The last row is the end.
    pub fn schedule(&self, lang: Lang) -> Vec<(usize, String, Option<usize>)> {
        let as_tuple = |row: Row| {
            let lesson = if row.slide.is_none() { row.lesson } else { None };
            (row.begins, row.title, lesson)
        };
        self.timetable(lang).into_iter().map(as_tuple).collect()
    }

    /// Lists the rows of the timetable. Minutes that a trainer has set for each lesson include the welcome.
    pub fn timetable(&self, lang: Lang) -> Vec<Row> {
        let (mut rows, mut now) = (Vec::new(), 0);
        let mut add = |takes: usize, title: &str, lesson: Option<usize>, slide: Option<Slide>| {
            rows.push(Row { begins: now, title: title.to_owned(), lesson, slide });
            now += takes;
        };
        if self.minutes == AS_NEEDED {
            add(WELCOME, Text::new("Welcome and joining", "开场，加入课堂").say(lang), None, None);
        }
        for (at, id) in self.lessons.iter().enumerate() {
            let title = find(id).map_or("", |lesson| lesson.title(lang));
            add(self.lesson_minutes(id), title, Some(at), None);
            for slide in self.slides_after_nth(at + 1) {
                if slide != Slide::Results {
                    add(self.slide_minutes(slide), slide.title().say(lang), Some(at), Some(slide));
                }
            }
        }
        add(0, Text::new("End", "结束").say(lang), None, None);
        rows
    }
}

#[cfg(test)]
mod tests {
    use faultline_engine::Instruction;

    use super::*;
    use crate::{chapters, own, text};

    #[test]
    fn a_course_comes_back_from_its_link() {
        for (_, lessons, minutes) in &BUILT_IN {
            let plan = Plan { lessons: lessons.to_vec(), minutes: *minutes, ..Plan::default() };
            let linked = Plan::linked(&plan.link()).expect("a course");
            assert_eq!(linked.lessons, plan.lessons, "every lesson exists");
        }
        assert_eq!(
            Plan::linked("course-gone.the-herd").expect("one is left").lessons,
            ["the-herd"]
        );
        assert_eq!((Plan::linked("course-gone"), Plan::linked("lesson-the-herd-1")), (None, None));
    }

    fn built_in(nth: usize) -> Plan {
        Plan { lessons: BUILT_IN[nth].1.to_vec(), minutes: BUILT_IN[nth].2, ..Plan::default() }
    }

    /// Lists the minutes at which the rows with this title begin.
    fn times(plan: &Plan, title: &str) -> Vec<usize> {
        let rows = plan.schedule(Lang::En).into_iter();
        rows.filter(|(_, what, _)| what == title).map(|(begins, ..)| begins).collect()
    }

    #[test]
    fn the_ready_courses_take_core_lessons_in_the_order_of_the_map() {
        for (_, lessons, _) in &BUILT_IN {
            let core = chapters::all().filter(|listed| listed.is_core).map(|listed| listed.id);
            assert_eq!(core.filter(|id| lessons.contains(id)).collect::<Vec<_>>(), *lessons);
        }
    }

    #[test]
    fn the_short_course_fits_two_hours_and_a_late_trainer_can_skip_twenty_minutes() {
        let plan = built_in(0);
        assert!(matches!(times(&plan, "End")[..], [110..=120]), "{:?}", plan.schedule(Lang::En));
        let slides = plan.timetable(Lang::En).into_iter().filter_map(|row| row.slide);
        let optional = slides.filter(|slide| slide.is_optional());
        assert!(optional.map(|slide| plan.slide_minutes(slide)).sum::<usize>() >= 20);
        assert!(times(&plan, "Lunch").is_empty() && plan.slide_minutes(Slide::Break) == 10);
    }

    #[test]
    fn each_lesson_of_a_ready_course_has_notes_and_no_exercise_repeats_its_fault() {
        let first_fault = |lesson: &Lesson| {
            let rules = lesson.script.rules.iter();
            rules.map(|rule| &rule.instruction).find(|fault| !fault.is_harmless()).map(|fault| {
                match fault {
                    Instruction::Do(action) => Some(std::mem::discriminant(action)),
                    Instruction::Fire { .. } => None,
                }
            })
        };
        for plan in [0, 1].map(built_in) {
            for lesson in plan.lessons.iter().filter_map(|id| find(id)) {
                assert!(
                    lesson.script.task.parts.iter().any(|part| !part.notes.is_empty()),
                    "{}",
                    lesson.id
                );
                if let Some(Slide::Exercise(exercise)) = plan.exercise_after(lesson.id)
                    && exercise.kind == ExerciseKind::Break
                {
                    assert_ne!(
                        first_fault(lesson),
                        first_fault(find(exercise.review).unwrap()),
                        "{}",
                        lesson.id
                    );
                }
            }
        }
    }

    #[test]
    fn slides_of_text_take_their_own_time_and_bring_no_break_forward() {
        let slide = own::adopt(&text::script("Who we are", "The payments team.")).unwrap().id;
        let lessons = vec![slide, "the-herd", "double-spend", "shipped-twice", "slow-is-not-dead"];
        assert_eq!(times(&Plan { lessons, minutes: 15, ..Plan::default() }, "Break"), [46]);
    }

    #[test]
    fn both_ready_courses_have_both_kinds_of_exercise() {
        for kind in ExerciseKind::ALL {
            let count = |nth| times(&built_in(nth), kind.title().say(Lang::En)).len();
            assert_eq!([0, 1].map(count), [1, 2]);
        }
    }

    #[test]
    fn a_day_from_nine_has_lunch_around_noon_and_ends_before_five() {
        let plan = built_in(1);
        let found = [times(&plan, "Lunch"), times(&plan, "End")].concat();
        assert!(matches!(found[..], [150..=225, 390..=470]), "{:?}", plan.schedule(Lang::En));
        assert!(plan.slides_after(find(plan.lessons[8]).unwrap()).ends_with(&[Slide::Lunch]));
    }

    #[test]
    fn the_link_of_an_earlier_ready_course_keeps_its_lessons_and_times() {
        let link = "course-did-the-charge-go-through.shipped-twice.double-spend.the-lock-that-expired.slow-is-not-dead";
        let plan = Plan::linked(link).unwrap();
        assert_eq!((plan.link().as_str(), times(&plan, "End")), (link, vec![120]));
    }

    #[test]
    fn lessons_come_in_the_order_in_which_they_are_ticked_until_one_is_moved() {
        let plan = Plan::default().toggle("the-herd").toggle("the-lock-that-expired");
        assert_eq!(plan.lessons, ["the-herd", "the-lock-that-expired"]);
        let plan = plan.earlier(1).earlier(0);
        assert_eq!(plan.lessons, ["the-lock-that-expired", "the-herd"]);
        let next = plan.after(find("the-lock-that-expired").unwrap()).unwrap();
        assert_eq!((next.id, plan.toggle("the-herd").lessons.len()), ("the-herd", 1));
    }
}
