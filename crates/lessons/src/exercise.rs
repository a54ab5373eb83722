//! An exercise that a class does in the simulator. Sessions and the class's messages call it `drill`.
//!
//! It is one step of a chapter's review. The class has just watched the lesson's own run break and get its cure, while
//! the review's setup is new to it.

use std::sync::{Arc, OnceLock};

use faultline_engine::Timeline;
use faultline_engine::fix::same_run;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::script::{Fix, FixIt};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};

use crate::break_it::BreakIt;
use crate::chapters::{self, CHAPTERS};
use crate::{FIX_IT, Lesson, find};

const CHOOSE: Text = Text::new(
    "Find a fix that the search cannot break. Read the code first: your first pick is counted.",
    "找出一个搜索攻不破的修复方案。先读代码再选：你最先选的那个会计入统计。",
);
const ONE_FIX: Text = Text::new("One fix: {}. {}", "一种修复方案：{}。{}");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ExerciseKind {
    Break,
    Fix,
}

impl ExerciseKind {
    pub const ALL: [ExerciseKind; 2] = [ExerciseKind::Break, ExerciseKind::Fix];

    pub const fn title(self) -> Text {
        match self {
            ExerciseKind::Break => Text::new("Exercise: break it", "练习：亲手攻破"),
            ExerciseKind::Fix => Text::new("Exercise: fix it", "练习：动手修复"),
        }
    }

    pub const fn verb(self) -> Text {
        match self {
            ExerciseKind::Break => Text::new("Break it", "亲手攻破"),
            ExerciseKind::Fix => Text::new("Fix it", "动手修复"),
        }
    }

    pub(super) const fn minutes(self) -> usize {
        match self {
            ExerciseKind::Break => 9,
            ExerciseKind::Fix => 5,
        }
    }

    /// Returns the name of the review's part.
    const fn part(self) -> &'static str {
        match self {
            ExerciseKind::Break => "break",
            ExerciseKind::Fix => FIX_IT,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Exercise {
    pub kind: ExerciseKind,
    /// The id of the review.
    pub review: &'static str,
}

impl Exercise {
    /// Lists the exercises of all chapters.
    pub fn all() -> impl Iterator<Item = Exercise> {
        let reviews = CHAPTERS.iter().map(|chapter| chapter.review());
        reviews.flat_map(|review| ExerciseKind::ALL.map(|kind| Exercise { kind, review }))
    }

    /// Returns a title made of the exercise's kind and its chapter.
    pub fn title(self, lang: Lang) -> String {
        let chapter =
            chapters::examined_by(self.review).map_or("", |chapter| chapter.title.say(lang));
        labelled(lang, self.kind.verb().say(lang), chapter)
    }

    /// Returns the review's Fix it, which is read once.
    pub fn fix_it(self) -> Option<&'static FixIt> {
        static READ: OnceLock<Vec<OnceLock<Option<FixIt>>>> = OnceLock::new();
        let read = READ.get_or_init(|| CHAPTERS.iter().map(|_| OnceLock::new()).collect());
        let place = CHAPTERS.iter().position(|chapter| chapter.review() == self.review)?;
        read[place].get_or_init(|| find(self.review)?.fix_it()).as_ref()
    }

    pub fn fixes(self) -> &'static [Fix] {
        self.fix_it().map_or(&[], |fix_it| &fix_it.fixes)
    }

    /// Lists the hints that students can ask for. Fix it has none.
    pub fn hints(self, lang: Lang) -> Vec<String> {
        if self.kind != ExerciseKind::Break {
            return Vec::new();
        }
        let task = find(self.review).zip(self.fix_it());
        task.map_or(Vec::new(), |(review, fix_it)| {
            BreakIt::new(&review.script.play().timeline, fix_it.goal.law).hints(lang)
        })
    }

    /// Chooses the exercise for a lesson.
    /// A lesson outside the chapters gets a review in its arena, or else the first chapter's review.
    pub fn at(lesson: &Lesson, kind: ExerciseKind) -> Exercise {
        let is_alike = |review: &Arc<Lesson>| review.is_in(lesson.script.setup.entry.arena);
        let chapter = (chapters::position(lesson.id).map(|position| position.chapter))
            .or_else(|| chapters::examined_by(lesson.id))
            .or_else(|| {
                CHAPTERS.iter().rfind(|chapter| find(chapter.review()).is_some_and(is_alike))
            });
        Exercise { kind, review: chapter.unwrap_or(&CHAPTERS[0]).review() }
    }

    /// Returns the exercise's name in messages and results, which is also its address in Learn: `review-locks/break`.
    pub fn id(self) -> String {
        [self.review, self.kind.part()].join("/")
    }

    pub fn with_id(id: &str) -> Option<Exercise> {
        let (review, part) = id.split_once('/')?;
        let kind = ExerciseKind::ALL.into_iter().find(|kind| kind.part() == part)?;
        Some(Exercise { kind, review: chapters::examined_by(review)?.review() })
    }

    pub fn link(self) -> String {
        ["learn/", &self.id()].concat()
    }

    /// Returns the review's own solution: its run, played to the end, and its explanation in English and Chinese.
    pub fn answer(self) -> Option<(Timeline, [String; 2])> {
        let review = find(self.review)?;
        if self.kind == ExerciseKind::Break {
            let damage = &review.script.task.parts.get(2)?.text;
            let say = |lang| damage.say(lang).to_owned();
            return Some((review.script.play().timeline, [say(Lang::En), say(Lang::Zh)]));
        }
        let fix = self.fixes().iter().find(|fix| fix.expected == Some(Expected::Holds))?;
        let mut run = same_run(&review.script, &fix.setup(&review.script.setup));
        run.seek(run.len());
        let say = |lang| {
            fill(
                ONE_FIX.say(lang),
                &[fix.title.say(lang).to_owned(), fix.because.say(lang).to_owned()],
            )
        };
        Some((run, [say(Lang::En), say(Lang::Zh)]))
    }

    /// Explains a class's solution.
    /// Returns the reason of the fix whose English title is `name`, or else the review's sentence about the damage.
    pub fn reason(self, lang: Lang, name: &str) -> String {
        if let Some(fix) = self.fixes().iter().find(|fix| fix.title.say(Lang::En) == name) {
            return fix.because.say(lang).into();
        }
        let damage = find(self.review).and_then(|review| review.script.task.parts.get(2));
        damage.map_or("", |part| crate::state::slide(part, lang)).into()
    }

    /// Describes the system and its damage briefly, for a student who begins at Fix it.
    pub fn premise(self, lang: Lang) -> String {
        let parts = find(self.review).map_or(&[][..], |review| &review.script.task.parts);
        let slides =
            [0, 2].map(|nth| parts.get(nth).map_or("", |part| crate::state::slide(part, lang)));
        slides.join(Text::new(" ", "").say(lang))
    }

    /// Describes the system, and on the last line the task.
    pub(super) fn instruction(self, lang: Lang) -> String {
        let parts = find(self.review).map_or(&[][..], |review| &review.script.task.parts);
        let [system, task, damage] =
            [0, 1, 2].map(|nth| parts.get(nth).map_or("", |part| part.text.say(lang)));
        match self.kind {
            ExerciseKind::Break => [system, task].join("\n"),
            ExerciseKind::Fix => [system, damage, CHOOSE.say(lang)].join("\n"),
        }
    }
}
