//! Homework without a server: a link sets tasks, a student's page notes solutions and writes them as a code, and
//! the trainer's page judges the codes again.

pub(crate) mod code;
pub(crate) mod marking;
mod programs;
pub(crate) mod task;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use faultline_lessons::exercise::Exercise;
use faultline_player::base::message::sendable;
use faultline_player::base::notice::Deleted;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::base::unread_file::UnreadFile;
use serde::{Deserialize, Serialize};

use crate::class::exercise::Work;
use crate::class::judge;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::progress::Progress;
use crate::page::sections::progress::item::Item;
use marking::HandInError;
use programs::{LONGEST_PROGRAM, ProgramVerdict};
use task::HomeworkTask;

/// The maximum length of a student's name, in characters.
const LONGEST_NAME: usize = 80;

/// A student's homework. A hand-in code holds the same data, but only the work on the current tasks.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Homework {
    #[serde(rename = "name")]
    pub(crate) name: String,
    /// The ids of the tasks of the link that was opened last.
    #[serde(rename = "tasks")]
    pub(crate) tasks: Vec<String>,
    /// The work on all exercises, including those of earlier links, so that new homework loses nothing.
    /// A hand-in also has the work on levels, with a program as its `solution`.
    #[serde(rename = "work")]
    pub(crate) work: Vec<Work>,
}

/// How far a student is with a task.
#[derive(Clone, Copy, Debug, PartialEq)]
enum TaskStatus {
    Open,
    Solved,
    /// The level is solved, but its program does not fit into a hand-in.
    TooLong,
}

#[derive(Clone, PartialEq)]
pub enum HomeworkMessage {
    Name(String),
    /// Add these tasks to the trainer's homework, or take them out.
    Set(Vec<HomeworkTask>, bool),
    /// Add the codes in a text. The fields are the file's name, which may be empty, and the text.
    Collect(String, String),
    /// List a file that gave no text among the troubles.
    Unread(UnreadFile),
    /// Judge the next batch of hand-ins.
    Judge,
    /// The worker has finished with a program.
    Judged(ProgramVerdict),
    /// Play the solution in a row of the table, to the exercise with this id.
    Watch(usize, String),
    /// Remove the hand-in of a row.
    Remove(usize),
    ForgetMarks,
}

sendable!(HomeworkMessage);

impl Homework {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Homework::default()
    }

    fn exercises(&self) -> impl Iterator<Item = Exercise> {
        self.tasks.iter().filter_map(|id| Exercise::with_id(id))
    }

    fn work_on(&self, id: &str) -> Option<&Work> {
        self.work.iter().find(|work| work.exercise == id)
    }

    fn has_solved(&self, id: &str) -> bool {
        self.work_on(id).is_some_and(|work| !work.solution.is_empty())
    }

    /// Records `work`, unless its exercise is already solved. Keeps the first pick and the highest hint count.
    fn note(&mut self, mut work: Work) {
        if self.has_solved(&work.exercise) {
            return;
        }
        let old = self.work.extract_if(.., |old| old.exercise == work.exercise).next();
        if let Some(old) = old {
            work.absorb(&old, true);
        }
        self.work.push(work);
    }
}

/// Returns the route to the tasks with these ids: `learn/homework/locks-break.repair-undo`.
fn route_to_tasks(ids: &[String]) -> Route {
    let tasks = ids.iter().filter_map(|id| HomeworkTask::with_id(id));
    Route::Homework(tasks.map(HomeworkTask::short_name).collect::<Vec<_>>().join("."))
}

impl Progress {
    /// Returns the route to the student's homework, if there is one.
    pub(crate) fn homework_route(&self) -> Option<Route> {
        let homework = &self.homework;
        (!homework.tasks.is_empty()).then(|| route_to_tasks(&homework.tasks))
    }

    fn task_status(&self, task: HomeworkTask) -> TaskStatus {
        let HomeworkTask::Level(level) = task else {
            let is_solved = self.homework.has_solved(&task.id());
            return if is_solved { TaskStatus::Solved } else { TaskStatus::Open };
        };
        match self.repairs.of(level.id).map_or(0, |work| work.solved.len()) {
            0 => TaskStatus::Open,
            1..=LONGEST_PROGRAM => TaskStatus::Solved,
            _ => TaskStatus::TooLong,
        }
    }
}

impl RunScreen {
    /// Returns the route to the homework, if the open review is part of it.
    pub(crate) fn back_to_homework(&self, cx: &SectionCx) -> Option<Route> {
        let review = self.run(cx).lesson_state()?.lesson().id;
        let is_set = cx.progress.homework.exercises().any(|exercise| exercise.review == review);
        if is_set && cx.section() == Section::Learn { cx.progress.homework_route() } else { None }
    }

    /// Tells whether the exercise on the screen is homework that is solved.
    pub(crate) fn has_solved_homework(&self, cx: &SectionCx) -> bool {
        self.exercise_work(cx).is_some_and(|work| cx.progress.homework.has_solved(&work.exercise))
    }

    /// Notes the work on the screen, if it is homework. A solution counts only if the trainer's page would take it.
    pub(crate) fn note_homework(&mut self, cx: &mut SectionCx) {
        if self.back_to_homework(cx).is_none() {
            return;
        }
        let Some(mut work) = self.exercise_work(cx) else { return };
        let homework = &mut cx.progress.homework;
        if !homework.tasks.contains(&work.exercise) || homework.has_solved(&work.exercise) {
            return;
        }
        if judge::judge_on_page(&work).is_none() {
            work.solution.clear();
        }
        homework.note(work);
    }

    #[inline(never)]
    pub(crate) fn update_homework(&mut self, cx: &mut SectionCx, message: HomeworkMessage) {
        let marking = &mut cx.progress.marking;
        match message {
            HomeworkMessage::Name(name) => cx.progress.homework.name = name,
            HomeworkMessage::Set(tasks, is_set) => marking.set(&tasks, is_set),
            HomeworkMessage::Collect(file, text) => marking.collect(&file, &text),
            HomeworkMessage::Unread(file) => marking.complain(HandInError::Unread(file)),
            HomeworkMessage::Judge => marking.judge_some(),
            HomeworkMessage::Judged(verdict) => marking.verdicts.push(verdict),
            HomeworkMessage::Watch(row, exercise) => self.watch_hand_in(cx, row, &exercise),
            HomeworkMessage::Remove(row) => {
                let Some(hand_in) = marking.hand_ins().get(row).cloned() else { return };
                cx.delete(Deleted::HandIn(hand_in.name.clone()), &mut |cx| {
                    cx.progress.marking.remove(&hand_in)
                });
            }
            HomeworkMessage::ForgetMarks => {
                cx.delete(Deleted::HandIns, &mut |cx| cx.progress.marking.forget());
            }
        }
    }
}

impl SectionCx {
    /// Takes the homework of a link. Returns `None` if `names` is empty or has an unknown task.
    pub(crate) fn take_homework(&mut self, names: &str) -> Option<()> {
        let names: Vec<&str> = names.split('.').filter(|name| !name.is_empty()).collect();
        let tasks = HomeworkTask::matching(&|task| names.contains(&&*task.short_name()));
        let is_known = |name: &&str| tasks.iter().any(|task| task.short_name() == *name);
        if tasks.is_empty() || !names.iter().all(is_known) {
            return None;
        }

        let ids = Vec::from_iter(tasks.into_iter().map(HomeworkTask::id));
        let earlier = std::mem::replace(&mut self.progress.homework.tasks, ids);
        if earlier.iter().any(|id| !self.progress.homework.tasks.contains(id)) {
            self.displace(vec![Item::Tasks(earlier)]);
        }

        Some(())
    }
}
