//! Migrates a session of version 2, which is a row of [fields](super::fields) without names.

use std::str::FromStr;

use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_player::base::choices::Theme;
use faultline_player::base::notice::{Part, Unreadable};
use faultline_player::player::pace::Speed;
use faultline_player::player::preferences::saved::SavedPreferences;
use faultline_player::player::saved_timeline::{SavedBranch, SavedTimeline};

use super::fields::Reader;
use crate::page::shell::saved::format::{Record, SavedChallenge, SavedRecipe, Session, Workspace};
use crate::page::shell::saved::run::{SavedLesson, SavedRun};

/// The largest plausible number of runs. A larger count means that the text is corrupt.
const MOST_RUNS: usize = 1_000;

pub(in crate::page::shell::saved) fn version(text: &str) -> Option<u32> {
    Reader::new(text).number()
}

/// Reads up to the first damaged field.
pub(in crate::page::shell::saved) fn read(text: &str) -> Result<Session, Unreadable> {
    let (from, mut old) = (&mut Reader::new(text), Migration::default());
    let count = old.read_head(from).ok_or(Unreadable::Text(from.position() + 1))?;
    old.runs = (0..count).map_while(|_| run(from)).collect();
    let mut lost: Vec<_> = (old.runs.len()..count).map(Part::Run).collect();
    // Early releases wrote fewer fields after the runs.
    if !lost.is_empty() || (old.read_tail(from).is_none() && from.position() < text.len()) {
        lost.push(Part::Rest);
    }
    let Migration { preferences, workspace, runs, done, plan, mut records } = old;
    records.extend([
        Record::Progress {
            done,
            plan,
            planned: None,
            stops: Default::default(),
            coursework: Box::default(),
        },
        Record::Preferences(preferences),
        Record::Workspace(Box::new(workspace)),
    ]);
    records.extend(runs.into_iter().enumerate().map(|(at, run)| Record::Run(at, Box::new(run))));
    Ok(Session { records, lost })
}

#[derive(Default)]
struct Migration {
    preferences: SavedPreferences,
    workspace: Workspace,
    runs: Vec<SavedRun>,
    done: Vec<String>,
    plan: String,
    records: Vec<Record>,
}

impl Migration {
    /// Reads what comes before the runs, and returns their count.
    fn read_head(&mut self, from: &mut Reader) -> Option<usize> {
        let _version = from.text()?;
        self.workspace.shown = from.number()?;
        self.workspace.node = optional(from)?;
        self.preferences.speed = Speed::labelled(from.text()?);
        self.preferences.lang = Lang::of_tag(from.text()?);
        self.preferences.theme = Theme::named(from.text()?);
        self.preferences.tabs = from.text()?.split_whitespace().map(str::to_owned).collect();
        self.preferences.fit = Some(false);
        self.records.extend(optional(from)?.map(Record::Draft));
        from.number().filter(|count| (1..=MOST_RUNS).contains(count))
    }

    fn read_tail(&mut self, from: &mut Reader) -> Option<()> {
        let lesson = from.text()?.to_owned();
        if !lesson.is_empty() {
            let (run, par) = (optional(from)?, optional(from)?);
            self.workspace.challenge = run.map(|run| SavedChallenge { lesson, run, par });
        }
        let id = from.text()?.to_owned();
        if !id.is_empty() {
            let runs = optional(from)?.zip(optional(from)?);
            self.workspace.recipe =
                runs.map(|(published, cured)| SavedRecipe { id, published, cured });
        }
        let cured = self.runs.iter().enumerate().filter_map(|(at, run)| {
            faultline_lessons::find(&run.lesson.as_ref()?.id)?.script.task.cure.as_ref().map(|_| at)
        });
        self.read_other_sides(from, cured.collect());
        self.preferences.fit = Some(from.number()?);
        self.done = from.text()?.split_whitespace().map(str::to_owned).collect();
        let mut cured = Vec::new();
        for (at, run) in self.runs.iter_mut().enumerate() {
            let source = from.text()?;
            if source.is_empty() {
                continue;
            }
            self.records.push(Record::Script(at, source.to_owned()));
            let (part, predictions) = (from.number()?, from.list(optional)?);
            run.lesson = Some(numbered_lesson("", part, &predictions));
            let has_cure = Script::parse(source).is_ok_and(|script| script.task.cure.is_some());
            cured.extend((has_cure && !predictions.is_empty()).then_some(at));
        }
        self.read_other_sides(from, cured);
        self.plan = from.text()?.to_owned();
        Some(())
    }

    /// Reads the second runs of the lessons that have a cure. No count precedes them, but each begins with an
    /// empty field.
    fn read_other_sides(&mut self, from: &mut Reader, cured: Vec<usize>) {
        let mut cured = cured.into_iter();
        while from.clone().text() == Some("")
            && let Some(side) = run(from)
        {
            self.records.extend(cured.next().map(|at| Record::OtherSide(at, side.timeline)));
        }
    }
}

fn optional<T: FromStr>(from: &mut Reader) -> Option<Option<T>> {
    from.option()?.map(str::parse).transpose().ok()
}

fn numbered_lesson(id: &str, part: usize, predictions: &[Option<usize>]) -> SavedLesson {
    SavedLesson {
        id: id.to_owned(),
        bookmark: faultline_lessons::released::bookmark(id, part, predictions, &[]),
    }
}

fn run(from: &mut Reader) -> Option<SavedRun> {
    let lesson = match from.option()? {
        Some(id) => Some(numbered_lesson(id, from.number()?, &from.list(optional)?)),
        None => None,
    };
    let timeline = SavedTimeline {
        draft: None,
        current: from.number()?,
        position: from.number()?,
        branches: from.list(branch)?,
        lacks_a_fault: false,
        has_new_fix: false,
        deletion: None,
    };
    Some(SavedRun {
        tryout: None,
        own_try: None,
        tries: Vec::new(),
        win: None,
        interlude: None,
        section: None,
        undo: Vec::new(),
        lesson,
        timeline,
        guide: Default::default(),
    })
}

fn branch(from: &mut Reader) -> Option<SavedBranch> {
    let name = from.text()?.to_owned();
    let parent = from.option()?.and_then(|parent| parent.split_once(' '));
    let parent = parent.and_then(|(branch, step)| branch.parse().ok().zip(step.parse().ok()));
    Some(SavedBranch { name, parent, script: from.text()?.to_owned() })
}
