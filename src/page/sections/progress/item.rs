//! The items of progress: where the page keeps each, and how two versions of one are joined.

use faultline_lab::json;
use faultline_lessons::plan::Plan;
use faultline_lessons::{find, own};
use faultline_player::base::section::Editor;
use serde::{Deserialize, Serialize};
use xxhash_rust::xxh3::xxh3_64;

use super::Progress;
use super::bin::Deletion;
use crate::class::exercise::Work;
use crate::class::results::Tally;
use crate::page::sections::SectionCx;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::learn::answers::Answer;
use crate::page::sections::learn::course::Score;
use crate::page::sections::learn::goal_work::GoalWork;
use crate::page::sections::learn::repair::work::LevelWork;
use crate::page::sections::learn::stops::Stop;
use crate::page::sections::lesson::fix::attempts::Attempts;
use crate::page::sections::playground::draft::progress::BegunDraft;
use crate::page::sections::teach::course::paced;
use crate::page::sections::teach::homework::Homework;
use crate::page::sections::teach::homework::marking::HandInError;

/// The smallest part of progress that changes, and is deleted, by itself. Progress files store it.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) enum Item {
    /// The id of a finished lesson.
    #[serde(rename = "done")]
    Done(String),
    #[serde(rename = "stop")]
    Stop(Stop),
    #[serde(rename = "answer")]
    Answer(Answer),
    /// A lesson's id, and the questions that it had when it was answered.
    #[serde(rename = "questions")]
    Questions(String, Vec<String>),
    #[serde(rename = "goal")]
    Goal(GoalWork),
    #[serde(rename = "score")]
    Score(Score),
    #[serde(rename = "picks")]
    Picks(Box<Attempts>),
    #[serde(rename = "level")]
    Level(LevelWork),
    #[serde(rename = "draft")]
    Draft(BegunDraft),
    /// The course or reading path that Learn follows.
    #[serde(rename = "followed")]
    Followed(Course),
    /// A student's name, the tasks of their homework, and their work on one exercise.
    #[serde(rename = "name")]
    Name(String),
    #[serde(rename = "tasks")]
    Tasks(Vec<String>),
    #[serde(rename = "exercise")]
    Exercise(Work),
    /// The trainer's own course.
    #[serde(rename = "planned")]
    Planned(Course),
    /// The text of an own lesson or slide.
    #[serde(rename = "lesson")]
    Lesson(String),
    #[serde(rename = "tally")]
    Tally(Box<Tally>),
    /// The tasks that the trainer has set.
    #[serde(rename = "set_tasks")]
    SetTasks(Vec<String>),
    #[serde(rename = "hand_in")]
    HandIn(Homework),
    #[serde(rename = "complaint")]
    Complaint(HandInError),
    #[serde(rename = "deletion")]
    Deletion(Deletion),
}

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Course {
    #[serde(rename = "link")]
    link: String,
    #[serde(rename = "minutes")]
    minutes: usize,
    #[serde(rename = "title")]
    pub(super) title: String,
}

impl Course {
    pub(super) fn of(plan: &Plan) -> Option<Course> {
        let course = Course { link: plan.link(), minutes: plan.minutes, title: plan.title.clone() };
        (!plan.lessons.is_empty()).then_some(course)
    }

    pub(super) fn plan(&self) -> Plan {
        let plan = paced(Plan::linked(&self.link).unwrap_or_default(), self.minutes);
        Plan { title: self.title.clone(), ..plan }
    }

    /// Tells whether this course has the title and all lessons of `other`.
    fn covers(&self, other: &Course) -> bool {
        let lessons = self.plan().lessons;
        [&self.title, ""].contains(&other.title.as_str())
            && other.plan().lessons.iter().all(|id| lessons.contains(id))
    }
}

impl Item {
    /// Returns the name that all versions of this item share.
    pub(super) fn key(&self) -> String {
        let hash = |text: &str| format!("{:x}", xxh3_64(text.as_bytes()));
        match self {
            Item::Done(lesson) => format!("done/{lesson}"),
            Item::Stop(stop) => format!("stop/{}", stop.id),
            Item::Answer(answer) => format!("answer/{}", answer.key()),
            Item::Questions(lesson, _) => format!("questions/{lesson}"),
            Item::Goal(work) => format!("goal/{}", work.lesson),
            Item::Score((lesson, ..)) => format!("score/{lesson}"),
            Item::Picks(attempts) => format!("picks/{}", attempts.lesson()),
            Item::Level(work) => format!("level/{}", work.level),
            Item::Draft(draft) => format!("draft/{}", draft.protocol),
            Item::Followed(_) => "followed".into(),
            Item::Name(_) => "name".into(),
            Item::Tasks(_) => "tasks".into(),
            Item::Exercise(work) => format!("exercise/{}", work.exercise),
            Item::Planned(_) => "planned".into(),
            Item::Lesson(text) => format!("lesson/{}", hash(text)),
            Item::Tally(tally) => format!("tally/{}", hash(&tally.key())),
            Item::SetTasks(_) => "set-tasks".into(),
            Item::HandIn(_) | Item::Complaint(_) => format!("hand-in/{}", hash(&json::write(self))),
            Item::Deletion(deletion) => format!("deletion/{}", deletion.at),
        }
    }

    /// Adds to this version what it must keep of an `earlier` one. Unless the two are concurrent, this one was made
    /// from the other. Returns `false` if `earlier` has work for which there is no room here.
    pub(super) fn absorb(&mut self, earlier: &Item, is_concurrent: bool) -> bool {
        match (self, earlier) {
            (Item::Stop(own), Item::Stop(earlier)) if is_concurrent => own.absorb(earlier),
            (Item::Goal(own), Item::Goal(earlier)) => own.absorb(earlier),
            (Item::Picks(own), Item::Picks(earlier)) => own.absorb(earlier),
            (Item::Level(own), Item::Level(earlier)) => own.absorb(earlier, is_concurrent),
            (Item::Draft(own), Item::Draft(earlier)) => own.absorb(earlier),
            (Item::Exercise(own), Item::Exercise(earlier)) => own.absorb(earlier, is_concurrent),
            (Item::Followed(own), Item::Followed(earlier))
            | (Item::Planned(own), Item::Planned(earlier)) => {
                return !is_concurrent || own.covers(earlier);
            }
            (Item::Tasks(own), Item::Tasks(earlier)) if is_concurrent => {
                return earlier.iter().all(|task| own.contains(task));
            }
            (Item::Tally(own), Item::Tally(earlier)) if is_concurrent => {
                let later = std::mem::replace(own, earlier.clone());
                own.update(*later);
                // Without a server, two browsers may have counted different rooms as one class.
                let mut votes = own.votes.iter().zip(&earlier.votes);
                return !own.cohort.server.is_empty() || votes.all(|(own, earlier)| own >= earlier);
            }
            _ => {}
        }
        true
    }
}

/// Replaces the element that `is_it`, or adds one. With `None`, removes it.
pub(crate) fn set<T>(all: &mut Vec<T>, is_it: impl Fn(&T) -> bool, new: Option<T>) {
    match (all.iter().position(is_it), new) {
        (Some(at), Some(new)) => all[at] = new,
        (Some(at), None) => drop(all.remove(at)),
        (None, new) => all.extend(new),
    }
}

impl Progress {
    /// Lists all progress.
    pub(super) fn items(&self) -> Vec<Item> {
        let mut items = Vec::from_iter(self.finished_lessons.iter().cloned().map(Item::Done));
        items.extend(self.stops.0.iter().cloned().map(Item::Stop));
        for (lesson, bookmark) in &self.answers {
            items.extend(Answer::all(lesson, bookmark).map(Item::Answer));
            items
                .extend(bookmark.questions.clone().map(|all| Item::Questions(lesson.clone(), all)));
        }
        items.extend(self.goals.iter().cloned().map(Item::Goal));
        items.extend(self.scores.iter().cloned().map(Item::Score));
        items.extend(self.fixes.picks().map(Box::new).map(Item::Picks));
        items.extend(self.repairs.to_store().0.into_iter().map(Item::Level));
        items.extend(self.drafts.0.iter().cloned().map(Item::Draft));
        items.extend(Course::of(&self.followed).map(Item::Followed));
        let Homework { name, tasks, work } = self.homework.clone();
        items.extend((!name.is_empty()).then_some(Item::Name(name)));
        items.extend((!tasks.is_empty()).then_some(Item::Tasks(tasks)));
        items.extend(work.into_iter().map(Item::Exercise));
        items.extend(
            self.own_lessons
                .iter()
                .filter_map(|id| Some(Item::Lesson(find(id)?.source.to_string()))),
        );
        items.extend(Course::of(&self.planned).map(Item::Planned));
        items.extend(self.results.iter().cloned().map(Box::new).map(Item::Tally));
        let set_tasks = self.marking.tasks.clone();
        items.extend((!set_tasks.is_empty()).then_some(Item::SetTasks(set_tasks)));
        items.extend(self.marking.hand_ins().iter().cloned().map(Item::HandIn));
        items.extend(self.marking.troubles.iter().cloned().map(Item::Complaint));
        items.extend(self.bin.iter().cloned().map(Item::Deletion));
        items
    }
}

impl SectionCx {
    /// Removes the items that are `gone` and puts in the `new` ones. The open lesson follows.
    pub(crate) fn replace_items(&mut self, gone: &[Item], new: &[Item]) {
        for (items, is_kept) in [(gone, false), (new, true)] {
            items.iter().for_each(|item| self.set_item(item.clone(), is_kept));
        }
        if new.iter().any(|item| matches!(item, Item::Answer(_) | Item::Goal(_))) {
            self.show_stored_answers();
        }
    }

    fn set_item(&mut self, item: Item, is_kept: bool) {
        fn kept<T>(is_kept: bool, value: T) -> Option<T> {
            is_kept.then_some(value)
        }

        let plan = |course: Course| kept(is_kept, course.plan()).unwrap_or_default();
        match item {
            Item::Done(id) => set(
                &mut self.progress.finished_lessons,
                |own| *own == id,
                kept(is_kept, id.clone()),
            ),
            Item::Stop(stop) if is_kept => self.progress.stops.note(stop),
            Item::Stop(stop) => self.progress.stops.0.retain(|own| own.id != stop.id),
            Item::Answer(answer) => self.progress.set_answer(&answer, is_kept),
            Item::Questions(lesson, all) => {
                self.progress.set_questions(&lesson, kept(is_kept, all))
            }
            Item::Goal(work) => set(
                &mut self.progress.goals,
                |own| own.lesson == work.lesson,
                kept(is_kept, work.clone()),
            ),
            Item::Score(score) => {
                set(&mut self.progress.scores, |own| own.0 == score.0, kept(is_kept, score.clone()))
            }
            Item::Picks(picks) => self.progress.fixes.set_picks(*picks, is_kept),
            Item::Level(work) => set(
                &mut self.progress.repairs.0,
                |own| own.level == work.level,
                kept(is_kept, work.clone()),
            ),
            Item::Draft(draft) => set(
                &mut self.progress.drafts.0,
                |own| own.protocol == draft.protocol,
                kept(is_kept, draft.clone()),
            ),
            Item::Followed(course) => self.progress.followed = plan(course),
            Item::Name(name) => {
                self.progress.homework.name = kept(is_kept, name).unwrap_or_default()
            }
            Item::Tasks(ids) => {
                self.progress.homework.tasks = kept(is_kept, ids).unwrap_or_default()
            }
            Item::Exercise(work) => {
                let is_it = |own: &Work| own.exercise == work.exercise;
                set(&mut self.progress.homework.work, is_it, kept(is_kept, work.clone()))
            }
            Item::Planned(course) => self.progress.planned = plan(course),
            Item::Lesson(text) => match own::adopt(&text) {
                Ok(lesson) => set(
                    &mut self.progress.own_lessons,
                    |own| *own == lesson.id,
                    kept(is_kept, lesson.id),
                ),
                Err(_) => self.queue(CodeMessage::Add(Editor::Script, text)),
            },
            Item::Tally(tally) => {
                let is_it = |own: &Tally| own.counts_the_same(&tally);
                set(&mut self.progress.results, is_it, kept(is_kept, Tally::clone(&tally)))
            }
            Item::SetTasks(ids) => {
                self.progress.marking.tasks = kept(is_kept, ids).unwrap_or_default()
            }
            Item::HandIn(hand_in) if is_kept => self.progress.marking.add(hand_in),
            Item::HandIn(hand_in) => self.progress.marking.remove(&hand_in),
            Item::Complaint(trouble) if is_kept => self.progress.marking.complain(trouble),
            Item::Complaint(trouble) => {
                self.progress.marking.troubles.retain(|own| *own != trouble)
            }
            Item::Deletion(deletion) => set(
                &mut self.progress.bin,
                |own| own.at == deletion.at,
                kept(is_kept, deletion.clone()),
            ),
        }
    }
}
