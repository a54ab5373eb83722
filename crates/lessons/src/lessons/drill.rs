//! An exercise that a class does in the simulator. The code calls it a drill, as a lesson's `try` is an exercise too.
//!
//! It is one step of a chapter's review. The class has just watched the lesson's own run break and get its cure, while
//! the review's setup is new to it.

use std::sync::Arc;

use super::chapters::{self, CHAPTERS};
use super::{FIX_IT, Lesson, find};
use crate::engine::Timeline;
use crate::engine::fix::same_run;
use crate::engine::script::fix_it::Expected;
use crate::words::text::fill;
use crate::words::{Lang, Text};

const CHOOSE: Text = Text::new(
    "Find a fix in the list that the search cannot break.",
    "从列表里找出一个搜索攻不破的修复方案。",
);
const ONE_FIX: Text = Text::new("One fix: {}. {}", "一种修复方案：{}。{}");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DrillKind {
    Break,
    Fix,
}

impl DrillKind {
    pub const ALL: [DrillKind; 2] = [DrillKind::Break, DrillKind::Fix];

    pub const fn title(self) -> Text {
        match self {
            DrillKind::Break => Text::new("Exercise: break it", "练习：亲手攻破"),
            DrillKind::Fix => Text::new("Exercise: fix it", "练习：动手修复"),
        }
    }

    pub(super) const fn minutes(self) -> usize {
        match self {
            DrillKind::Break => 9,
            DrillKind::Fix => 6,
        }
    }

    /// Returns the name of the review's part.
    const fn part(self) -> &'static str {
        match self {
            DrillKind::Break => "break",
            DrillKind::Fix => FIX_IT,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Drill {
    pub kind: DrillKind,
    /// The id of the review.
    pub exam: &'static str,
}

impl Drill {
    /// Chooses the drill for a lesson. One outside the chapters gets a review of its arena, or else the first.
    pub fn at(lesson: &Lesson, kind: DrillKind) -> Drill {
        let is_alike = |exam: &Arc<Lesson>| exam.is_in(lesson.script.setup.entry.arena);
        let chapter = (chapters::position(lesson.id).map(|position| position.chapter))
            .or_else(|| chapters::examined_by(lesson.id))
            .or_else(|| {
                CHAPTERS.iter().rfind(|chapter| find(chapter.exam()).is_some_and(is_alike))
            });
        Drill { kind, exam: chapter.unwrap_or(&CHAPTERS[0]).exam() }
    }

    /// Returns its name in messages and results, which is also its address in Learn: `review-locks/break`.
    pub fn id(self) -> String {
        [self.exam, self.kind.part()].join("/")
    }

    pub fn with_id(id: &str) -> Option<Drill> {
        let (exam, part) = id.split_once('/')?;
        let kind = DrillKind::ALL.into_iter().find(|kind| kind.part() == part)?;
        Some(Drill { kind, exam: chapters::examined_by(exam)?.exam() })
    }

    pub fn link(self) -> String {
        ["learn/", &self.id()].concat()
    }

    /// Returns the review's own solution: its run, played to the end, and its explanation in English and Chinese.
    pub fn answer(self) -> Option<(Timeline, [String; 2])> {
        let exam = find(self.exam)?;
        if self.kind == DrillKind::Break {
            let damage = &exam.script.task.parts.get(2)?.text;
            let say = |lang| damage.say(lang).to_owned();
            return Some((exam.script.play().timeline, [say(Lang::En), say(Lang::Zh)]));
        }
        let fixes = exam.fix_it()?.fixes;
        let fix = fixes.iter().find(|fix| fix.expected == Some(Expected::Holds))?;
        let mut run = same_run(&exam.script, &fix.setup(&exam.script.setup));
        run.seek(run.len());
        let say = |lang| {
            fill(
                ONE_FIX.say(lang),
                &[fix.title.say(lang).to_owned(), fix.because.say(lang).to_owned()],
            )
        };
        Some((run, [say(Lang::En), say(Lang::Zh)]))
    }

    /// Describes the system, and on the last line the task.
    pub(super) fn instruction(self, lang: Lang) -> String {
        let parts = find(self.exam).map_or(&[][..], |exam| &exam.script.task.parts);
        let [system, task, damage] =
            [0, 1, 2].map(|nth| parts.get(nth).map_or("", |part| part.text.say(lang)));
        match self.kind {
            DrillKind::Break => [system, task].join("\n"),
            DrillKind::Fix => [system, damage, CHOOSE.say(lang)].join("\n"),
        }
    }
}
