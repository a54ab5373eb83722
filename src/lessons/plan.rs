//! A trainer's course: some lessons, with their times and one link.

use std::sync::Arc;

use super::{Lesson, find};
use crate::words::{Lang, Text};

/// Some lessons, and how long the class takes for each, in minutes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// Their ids, in order.
    pub lessons: Vec<&'static str>,
    pub minutes: usize,
}

impl Default for Plan {
    fn default() -> Plan {
        Plan { lessons: Vec::new(), minutes: 15 }
    }
}

const PREFIX: &str = "course-";

/// The number of lessons between two breaks.
const AT_ONCE: usize = 3;

/// A part of a course that is no lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Slide {
    Break,
    Exercise,
    Tomorrow,
    Results,
}

impl Slide {
    pub(crate) const fn title(self) -> Text {
        match self {
            Slide::Break => Text::new("Break", "休息"),
            Slide::Exercise => Text::new("Your own system", "对照自己的系统"),
            Slide::Tomorrow => Text::new("One task each for tomorrow", "每人为明天定一个任务"),
            Slide::Results => Text::new("Results of the class", "全班的答题结果"),
        }
    }

    pub(crate) const fn text(self) -> Text {
        match self {
            Slide::Break => Text::new("Ten minutes. The next lesson:", "休息十分钟。下一课："),
            Slide::Exercise => Text::new(
                "In pairs, for 30 minutes: draw one payment path of your system. For each line below, find the place, or the proof \
                 that it is safe.",
                "两人一组，30 分钟：画出你们系统里的一条支付链路。对照下面每一条，找出对应的位置，或者说明为什么不会出问题。",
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

/// With a name, the lessons, and minutes for each.
pub static BUILT_IN: [(Text, &[&str], usize); 2] = [
    (
        Text::new("Two hours", "两小时"),
        &[
            "did-the-charge-go-through",
            "shipped-twice",
            "double-spend",
            "the-lock-that-expired",
            "slow-is-not-dead",
        ],
        15,
    ),
    (
        Text::new("One day", "一天"),
        &[
            "did-the-charge-go-through",
            "the-event-nobody-published",
            "the-lock-that-expired",
            "whose-lock-did-you-delete",
            "two-rows-opposite-order",
            "two-payments-one-balance",
            "the-task-that-died-with-its-worker",
            "slow-is-not-dead",
            "bob-has-spent-it",
            "the-try-that-came-late",
            "the-backup-took-over-too-soon",
            "the-balance-that-came-back",
        ],
        25,
    ),
];

impl Plan {
    /// With another lesson at its end, or without it.
    pub fn toggle(&self, id: &'static str) -> Plan {
        let mut lessons = self.lessons.clone();
        lessons.retain(|one| *one != id);
        if lessons.len() == self.lessons.len() {
            lessons.push(id);
        }
        Plan { lessons, ..*self }
    }

    /// With a lesson one place earlier; its place now is counted from 0.
    pub fn earlier(&self, at: usize) -> Plan {
        let mut lessons = self.lessons.clone();
        if (1..lessons.len()).contains(&at) {
            lessons.swap(at - 1, at);
        }
        Plan { lessons, ..*self }
    }

    /// The fragment of an address that opens the course.
    pub fn link(&self) -> String {
        format!("{PREFIX}{}", self.lessons.join("."))
    }

    /// `None`: it is no such link, or has no lesson that this program knows.
    pub fn linked(fragment: &str) -> Option<Plan> {
        let ids = fragment.strip_prefix(PREFIX)?.split('.');
        let lessons: Vec<_> = ids.filter_map(|id| Some(find(id)?.id)).collect();
        (!lessons.is_empty()).then_some(Plan { lessons, ..Plan::default() })
    }

    /// The number of a lesson, from 1.
    pub fn number(&self, lesson: &Lesson) -> Option<usize> {
        self.lessons.iter().position(|id| *id == lesson.id).map(|at| at + 1)
    }

    /// What comes after a lesson; `None` after the last one.
    pub fn after(&self, lesson: &Lesson) -> Option<&'static Arc<Lesson>> {
        find(self.lessons.get(self.number(lesson)?)?)
    }

    pub(crate) fn is_link(fragment: &str) -> bool {
        fragment.starts_with(PREFIX)
    }

    pub(crate) fn own_lessons(&self) -> impl Iterator<Item = &'static Arc<Lesson>> {
        self.lessons.iter().filter_map(|id| find(id)).filter(|it| it.is_own())
    }

    pub(crate) fn slides_after(&self, lesson: &Lesson) -> &'static [Slide] {
        match self.number(lesson) {
            Some(last) if last == self.lessons.len() => {
                &[Slide::Exercise, Slide::Tomorrow, Slide::Results]
            }
            Some(number) if number % AT_ONCE == 0 => &[Slide::Break],
            _ => &[],
        }
    }

    /// When each part begins, in minutes, what it is, and a lesson's place in the course. The last row is the end.
    pub fn schedule(&self, lang: Lang) -> Vec<(usize, String, Option<usize>)> {
        let (mut rows, mut now) = (Vec::new(), 0);
        let mut add = |takes: usize, what: &str, place: Option<usize>| {
            rows.push((now, what.to_owned(), place));
            now += takes;
        };
        for (at, id) in self.lessons.iter().enumerate() {
            if at > 0 && at % AT_ONCE == 0 {
                add(10, Slide::Break.title().say(lang), None);
            }
            add(self.minutes, find(id).map_or("", |lesson| lesson.title(lang)), Some(at));
        }
        add(30, Slide::Exercise.title().say(lang), None);
        add(5, Slide::Tomorrow.title().say(lang), None);
        add(0, Text::new("End", "结束").say(lang), None);
        rows
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_course_comes_back_from_its_link() {
        for (_, lessons, minutes) in &BUILT_IN {
            let plan = Plan { lessons: lessons.to_vec(), minutes: *minutes };
            let linked = Plan::linked(&plan.link()).expect("a course");
            assert_eq!(linked.lessons, plan.lessons, "every lesson exists");
        }
        assert_eq!(
            Plan::linked("course-gone.the-herd").expect("one is left").lessons,
            ["the-herd"]
        );
        assert_eq!((Plan::linked("course-gone"), Plan::linked("lesson-the-herd-1")), (None, None));
    }

    #[test]
    fn two_hours_take_two_hours() {
        let (_, lessons, minutes) = &BUILT_IN[0];
        let plan = Plan { lessons: lessons.to_vec(), minutes: *minutes };
        assert_eq!(plan.schedule(Lang::En).last(), Some(&(120, "End".to_owned(), None)));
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
