//! Levels as homework: the programs that a student hands in, and the verdicts that the trainer's worker gives them.

use faultline_engine::fix::Grade;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::repair::{RepairAsk, RepairReport, Translations};
use faultline_lessons::levels::{self, Level};
use faultline_player::base::route::Route;

use super::Homework;
use super::task::HomeworkTask;
use crate::class::exercise::Work;
use crate::page::sections::progress::Progress;

/// The maximum size of a program in a hand-in, in bytes.
pub(super) const LONGEST_PROGRAM: usize = 8 << 10;

const NOT_JUDGED: Text = Text::new(
    "not judged: the search took too long, or could not run. Reload to try again",
    "未能判定：搜索超时或无法运行。重新加载页面可再试一次",
);

const CORRECTED: Text = Text::new(
    "{} The checks were corrected, so this program may have passed before.",
    "{}检查规则已修正，这段程序以前可能是通过的。",
);

/// A program that was handed in for a level. Equal ones are judged only once.
#[derive(Clone, PartialEq)]
pub(crate) struct Submission {
    level: &'static str,
    program: String,
}

/// The result of judging a [`Submission`].
#[derive(Clone, PartialEq)]
pub struct ProgramVerdict {
    submission: Submission,
    /// Whether the program passes, or `None` if that was not decided.
    pub(super) passes: Option<bool>,
    headline: Translations,
    /// The headline with a note on the correction, if only a corrected check fails the program.
    corrected: Option<Translations>,
}

impl Submission {
    pub(super) fn new(level: &Level, program: &str) -> Submission {
        Submission { level: level.id, program: program.into() }
    }

    pub(super) fn request(&self) -> Option<String> {
        Some(RepairAsk::for_level(0, levels::find(self.level)?, &self.program).write())
    }

    /// Returns the verdict in a report, or `None` if the checks are still running.
    pub(super) fn verdict(&self, report: RepairReport) -> Option<ProgramVerdict> {
        let grade = report.grade?;
        // A search that was stopped blames no line, and might pass on a faster machine.
        let is_decided = grade != Grade::Undecided || !report.lines.is_empty();
        let passes = is_decided.then_some(grade.works());
        let with_note = |lang: Lang| fill(CORRECTED.say(lang), &[&report.headline[lang as usize]]);
        let corrected = report.needs_corrected_check.then(|| Lang::ALL.map(with_note));
        Some(ProgramVerdict {
            submission: self.clone(),
            passes,
            headline: report.headline,
            corrected,
        })
    }

    pub(super) fn unanswered(&self) -> ProgramVerdict {
        let headline = Lang::ALL.map(|lang| NOT_JUDGED.say(lang).into());
        ProgramVerdict { submission: self.clone(), passes: None, headline, corrected: None }
    }
}

impl ProgramVerdict {
    /// Gives the verdict in a line. A draft has never passed, so no correction concerns it.
    pub(super) fn say(&self, lang: Lang, is_draft: bool) -> &str {
        match &self.corrected {
            Some(corrected) if !is_draft => &corrected[lang as usize],
            _ => &self.headline[lang as usize],
        }
    }

    pub(super) fn is_about(&self, level: &Level, program: &str) -> bool {
        self.submission.program == program && self.submission.level == level.id
    }
}

impl Homework {
    /// Returns the hand-in's program for a level, unless it is empty or too long.
    pub(super) fn program_for(&self, level: &'static Level) -> Option<&str> {
        let program = &self.work_on(&HomeworkTask::Level(level).id())?.solution;
        (1..=LONGEST_PROGRAM).contains(&program.len()).then_some(program)
    }
}

impl Progress {
    /// Returns the route to the homework, if the level with this id is part of it.
    pub(crate) fn homework_with_level(&self, id: &str) -> Option<Route> {
        let task = HomeworkTask::Level(levels::find(id)?);
        if self.homework.tasks.contains(&task.id()) { self.homework_route() } else { None }
    }

    /// Returns the student's homework with a program for each level: the last that passed, or else the draft.
    pub(super) fn hand_in(&self) -> Homework {
        let mut homework = self.homework.clone();
        for level in levels::all() {
            let Some(work) = self.repairs.of(level.id) else { continue };
            let draft = work.draft.as_deref().unwrap_or_default();
            let program = if work.solved.is_empty() { draft } else { &work.solved };
            homework.work.push(Work {
                exercise: HomeworkTask::Level(level).id(),
                hints: work.hints.into(),
                solution: if program.len() <= LONGEST_PROGRAM { program } else { "" }.into(),
                is_draft: work.solved.is_empty(),
                ..Work::default()
            });
        }
        homework
    }
}
