//! The trainer's side of homework: the tasks that are set, and a row for each hand-in.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::exercise::{Exercise, ExerciseKind};
use faultline_lessons::find;
use faultline_lessons::levels::{self, Level};
use faultline_player::base::unread_file::UnreadFile;
use faultline_player::player::scripts;
use serde::{Deserialize, Serialize};

use super::Homework;
use super::code::{Damaged, read_all};
use super::programs::{ProgramVerdict, Submission};
use super::task::HomeworkTask;
use crate::class::exercise::Work;
use crate::class::judge::{Solution, judge_on_page};
use crate::class::results::spreadsheet;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;

/// The maximum number of hand-ins, which equals a class's limit on phones.
pub(super) const MOST_HAND_INS: usize = 500;
/// The number of hand-ins judged between two redraws.
const AT_ONCE: usize = 10;

pub(super) const NAME: Text = Text::new("Name", "姓名");
pub(super) const SOLVED: Text = Text::new("Solved", "完成");
const UNNAMED: Text = Text::new("without a name", "未署名");
const DAMAGED: Text = Text::new(
    "Code {} is cut off or changed. Ask for it again, or for the file.",
    "第 {} 份作业码不完整或被改动过。请让对方重发，或改交文件。",
);
const NO_CODE: Text = Text::new(
    "There is no code in it. A code begins with “FAULTLINE1(”.",
    "里面没有作业码。作业码以“FAULTLINE1(”开头。",
);
const PASTED: Text = Text::new("The pasted text", "粘贴的文本");
const FULL: Text = Text::new(
    "The table is full, at {} hand-ins. Save it as CSV, clear it, and add the rest.",
    "表格已满（{} 份）。请先保存为 CSV，清空后再添加其余的。",
);
const NOT_SOLVED: Text = Text::new("not solved", "未完成");
const NOT_GIVEN: Text = Text::new("not set", "未布置");
const REFUSED: Text =
    Text::new("claimed, but its run does not count", "自称完成，但运行结果不算数");
const JUDGING: Text = Text::new("being judged…", "正在判定……");
const SAW_SOLUTION: Text = Text::new("saw the solution", "看过答案");
const HINTS: Text = Text::new("hints", "提示次数");
const FIRST_PICK: Text = Text::new("first pick", "最先选的");

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct Marking {
    /// The ids of the tasks that are set.
    #[serde(rename = "tasks")]
    pub(crate) tasks: Vec<String>,
    /// The hand-ins. Those from index `marks.len()` on are not judged yet.
    #[serde(rename = "hand_ins")]
    hand_ins: Vec<Homework>,
    /// For each judged hand-in, the solutions that count, by the ids of their exercises.
    #[serde(skip)]
    marks: Vec<Vec<(String, Solution)>>,
    /// The verdicts on the hand-ins' programs so far.
    #[serde(skip)]
    pub(super) verdicts: Vec<ProgramVerdict>,
    #[serde(rename = "troubles")]
    pub(crate) troubles: Vec<HandInError>,
}

/// The reason why a text or code added no row. The first field is the file's name, empty for pasted text.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum HandInError {
    #[serde(rename = "NoCode")]
    NoCode(String),
    /// A damaged code: the file, the code's number in that file, and the student's name.
    #[serde(rename = "Damaged")]
    Damaged(String, usize, String),
    #[serde(rename = "Full")]
    Full,
    #[serde(rename = "Unread")]
    Unread(UnreadFile),
}

/// A student's result in one task.
pub(super) struct TaskResult<'a> {
    pub(super) task: HomeworkTask,
    /// Whether the task was part of this student's homework.
    is_given: bool,
    work: Option<&'a Work>,
    pub(super) solution: Option<&'a Solution>,
    /// The program that was handed in for a level.
    pub(super) program: Option<&'a str>,
    verdict: Option<&'a ProgramVerdict>,
}

impl Marking {
    pub(crate) fn is_empty(&self) -> bool {
        *self == Marking::default()
    }

    pub(super) fn set(&mut self, tasks: &[HomeworkTask], is_set: bool) {
        let stays = |task: &HomeworkTask| {
            if tasks.contains(task) { is_set } else { self.tasks.contains(&task.id()) }
        };
        self.tasks = HomeworkTask::matching(&stays).into_iter().map(HomeworkTask::id).collect();
    }

    pub(super) fn forget(&mut self) {
        *self = Marking { tasks: std::mem::take(&mut self.tasks), ..Marking::default() };
    }

    /// Adds the codes in `text`. Ignores duplicates, such as those in a quoted mail.
    pub(super) fn collect(&mut self, file: &str, text: &str) {
        let codes = read_all(text);
        if codes.is_empty() {
            self.complain(HandInError::NoCode(file.into()));
        }
        let mut whole = Vec::new();
        for (number, code) in (1..).zip(codes) {
            match code {
                Ok(hand_in) => whole.push(hand_in),
                Err(Damaged(name)) => {
                    self.complain(HandInError::Damaged(file.into(), number, name))
                }
            }
        }
        for hand_in in whole {
            // A whole code settles the complaint about that student's damaged one.
            self.troubles.retain(|trouble| {
                !matches!(trouble, HandInError::Damaged(.., name) if !name.is_empty() && *name == hand_in.name)
            });
            self.add(hand_in);
        }
    }

    pub(crate) fn add(&mut self, hand_in: Homework) {
        if self.hand_ins.contains(&hand_in) {
            return;
        }
        if self.hand_ins.len() == MOST_HAND_INS {
            return self.complain(HandInError::Full);
        }
        self.hand_ins.push(hand_in);
    }

    pub(crate) fn complain(&mut self, trouble: HandInError) {
        if !self.troubles.contains(&trouble) && self.troubles.len() < MOST_HAND_INS {
            self.troubles.push(trouble);
        }
    }

    pub(crate) fn hand_ins(&self) -> &[Homework] {
        &self.hand_ins
    }

    pub(crate) fn remove(&mut self, hand_in: &Homework) {
        if let Some(row) = self.hand_ins.iter().position(|own| own == hand_in) {
            self.hand_ins.remove(row);
            if row < self.marks.len() {
                self.marks.remove(row);
            }
        }
    }

    /// Counts the hand-ins whose exercises are not replayed yet.
    pub(super) fn waiting(&self) -> usize {
        self.hand_ins.len() - self.marks.len()
    }

    pub(super) fn judge_some(&mut self) {
        for hand_in in self.hand_ins.iter().skip(self.marks.len()).take(AT_ONCE) {
            // However much a code holds, each exercise is replayed once.
            let work = Exercise::all().filter_map(|exercise| hand_in.work_on(&exercise.id()));
            let judged =
                work.filter_map(|work| Some((work.exercise.clone(), judge_on_page(work)?)));
            self.marks.push(judged.collect());
        }
    }

    fn verdict_on(&self, level: &Level, program: &str) -> Option<&ProgramVerdict> {
        self.verdicts.iter().find(|verdict| verdict.is_about(level, program))
    }

    /// Returns the first program without a verdict, and the number of such programs.
    pub(super) fn waiting_programs(&self) -> (Option<Submission>, usize) {
        let (mut first, mut count) = (None, 0);
        for hand_in in &self.hand_ins {
            for level in levels::all() {
                if let Some(program) = hand_in.program_for(level)
                    && self.verdict_on(level, program).is_none()
                {
                    first.get_or_insert_with(|| Submission::new(level, program));
                    count += 1;
                }
            }
        }
        (first, count)
    }

    /// Lists the tasks that any hand-in was given.
    pub(super) fn columns(&self) -> Vec<HomeworkTask> {
        HomeworkTask::matching(&|task| {
            let id = task.id();
            self.hand_ins.iter().any(|hand_in| hand_in.tasks.contains(&id))
        })
    }

    /// Lists the judged hand-ins: the name, and a mark for each column.
    pub(super) fn rows(&self, lang: Lang) -> Vec<(&str, Vec<TaskResult<'_>>)> {
        let columns = self.columns();
        let mut rows = Vec::new();
        for (hand_in, solutions) in self.hand_ins.iter().zip(&self.marks) {
            let marks = columns.iter().map(|&task| {
                let id = task.id();
                let (program, verdict) = match task {
                    HomeworkTask::Exercise(_) => (None, None),
                    HomeworkTask::Level(level) => {
                        let program = hand_in.program_for(level);
                        (program, program.and_then(|program| self.verdict_on(level, program)))
                    }
                };
                let solution = solutions.iter().find(|(solved, _)| *solved == id);
                TaskResult {
                    task,
                    is_given: hand_in.tasks.contains(&id),
                    program,
                    verdict,
                    work: hand_in.work_on(&id),
                    solution: solution.map(|(_, one)| one),
                }
            });
            let name = if hand_in.name.is_empty() { UNNAMED.say(lang) } else { &hand_in.name };
            rows.push((name, marks.collect()));
        }
        rows
    }

    /// Writes the name and the number solved, and for each task 1 or 0, the solution, and the hints or the first pick.
    /// A level has its verdict in place of the solution, and then its program.
    pub(super) fn csv(&self, lang: Lang) -> String {
        let mut head = vec![NAME.say(lang).to_owned(), SOLVED.say(lang).to_owned()];
        for task in self.columns() {
            let title = task.title(lang);
            let details: &[Text] = match task {
                HomeworkTask::Exercise(_) => {
                    &[Text::new("solution", "解法"), hints_or_first_pick(task)]
                }
                HomeworkTask::Level(_) => {
                    &[Text::new("verdict", "结论"), HINTS, Text::new("program", "程序")]
                }
            };
            head.push(title.clone());
            head.extend(details.iter().map(|detail| format!("{title} ({})", detail.say(lang))));
        }
        let mut rows = vec![head];
        for (name, marks) in self.rows(lang) {
            let mut row = vec![name.to_owned(), solved(&marks).to_string()];
            for mark in &marks {
                let counts =
                    mark.counts().map_or("", |counts| if counts { "1" } else { "0" }).into();
                row.extend([counts, mark.outcome(lang).to_owned(), mark.hints_or_first_pick(lang)]);
                if let HomeworkTask::Level(_) = mark.task {
                    row.push(mark.program.unwrap_or_default().into());
                }
            }
            rows.push(row);
        }
        spreadsheet(&rows)
    }
}

pub(super) fn given(marks: &[TaskResult<'_>]) -> usize {
    marks.iter().filter(|mark| mark.is_given).count()
}

pub(super) fn solved(marks: &[TaskResult<'_>]) -> usize {
    marks.iter().filter(|mark| mark.counts() == Some(true)).count()
}

fn hints_or_first_pick(task: HomeworkTask) -> Text {
    match task {
        HomeworkTask::Exercise(Exercise { kind: ExerciseKind::Fix, .. }) => FIRST_PICK,
        _ => HINTS,
    }
}

impl TaskResult<'_> {
    /// Tells whether the task is solved. Returns `None` if it was not given, or its program has not been judged.
    pub(super) fn counts(&self) -> Option<bool> {
        match self.program {
            _ if !self.is_given => None,
            Some(_) => self.verdict?.passes,
            None => Some(self.solution.is_some()),
        }
    }

    /// Gives a program's verdict, names the solution's faults or fix, or says why there is none.
    pub(super) fn outcome(&self, lang: Lang) -> &str {
        if !self.is_given {
            return NOT_GIVEN.say(lang);
        }
        if self.program.is_some() {
            let is_draft = self.work.is_some_and(|work| work.is_draft);
            return self.verdict.map_or(JUDGING.say(lang), |verdict| verdict.say(lang, is_draft));
        }
        match self.solution {
            Some(solution) => solution.name.say(lang),
            None if self.work.is_some_and(|work| !work.solution.is_empty()) => REFUSED.say(lang),
            None => NOT_SOLVED.say(lang),
        }
    }

    /// Returns the number of hints, or the title of the first pick. It is empty if the task was not begun.
    fn hints_or_first_pick(&self, lang: Lang) -> String {
        let Some(work) = self.work else { return String::new() };
        match self.task {
            HomeworkTask::Level(level) if work.hints > level.hints.len() => {
                SAW_SOLUTION.say(lang).into()
            }
            HomeworkTask::Exercise(exercise) if exercise.kind == ExerciseKind::Fix => {
                let fix = exercise.fixes().iter().find(|fix| fix.name == work.first_pick);
                fix.map(|fix| fix.title.say(lang).to_owned()).unwrap_or_default()
            }
            _ => work.hints.to_string(),
        }
    }

    /// Returns a note on the hints used, or on a first pick that differs from the solution.
    pub(super) fn remark(&self, lang: Lang) -> Option<String> {
        let detail = self.hints_or_first_pick(lang);
        if detail == SAW_SOLUTION.say(lang) {
            return Some(detail);
        }
        let is_news = !["", "0", self.outcome(lang)].contains(&detail.as_str());
        is_news.then(|| labelled(lang, hints_or_first_pick(self.task).say(lang), &detail))
    }
}

impl HandInError {
    pub(super) fn say(&self, lang: Lang) -> String {
        let (names, text) = match self {
            HandInError::Full => return fill(FULL.say(lang), &[MOST_HAND_INS.to_string()]),
            HandInError::Unread(file) => return file.say(lang),
            HandInError::NoCode(file) => (["", file], NO_CODE.say(lang).into()),
            HandInError::Damaged(file, number, name) => {
                ([name.as_str(), file], fill(DAMAGED.say(lang), &[number.to_string()]))
            }
        };
        let names: Vec<&str> = names.into_iter().filter(|name| !name.is_empty()).collect();
        let subject = if names.is_empty() { PASTED.say(lang).into() } else { names.join(" · ") };
        labelled(lang, &subject, &text)
    }
}

impl RunScreen {
    /// Opens the judged run of the solution to exercise `id` in `row`.
    pub(super) fn watch_hand_in(&mut self, cx: &mut SectionCx, row: usize, id: &str) {
        let solutions = cx.progress.marking.marks.get(row).into_iter().flatten();
        let Some((_, solution)) = solutions.into_iter().find(|(solved, _)| solved == id) else {
            return;
        };
        let review = Exercise::with_id(id).and_then(|exercise| find(exercise.review));
        let title = review.map_or("", |review| review.title(cx.lang()));
        if let Ok((run, _)) = scripts::open(cx.lang(), &format!("title {title}\n{}", solution.run))
        {
            self.player.make_way(cx);
            self.player.open(cx, run);
        }
    }
}
