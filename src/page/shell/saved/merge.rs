//! Joins the sessions of several tabs, so that none deletes what another has saved.
//!
//! A tab replaces only what its own last session had.

use faultline_kernel::sorted;
use faultline_lab::json;
use faultline_lessons::plan::Plan;

use super::format::{Record, Session, Workspace};
use crate::page::places::teach::results::Tally;
use crate::page::state::notice::Part;

/// Returns the new shared session: this tab's session `mine`, plus what other tabs have added to `shared`. `base` is
/// this tab's previous session, so that what the tab has closed or changed since does not come back.
pub(crate) fn merge(base: &str, shared: &str, mine: &str) -> String {
    let read = |text| Session::read(text).unwrap_or_default();
    if base == shared {
        return mine.to_owned();
    }
    // A tab that was only reloaded must not decide what the next new tab opens with.
    if base == mine && Session::read(shared).is_ok_and(|shared| shared.lost.is_empty()) {
        return shared.to_owned();
    }
    let (base, shared, mut mine) = (read(base), read(shared), read(mine));
    let known: Vec<_> =
        [&base, &mine].into_iter().flat_map(runs).map(|run| content(&run)).collect();
    let free =
        mine.records.iter().filter_map(|it| it.part().run()).max().map_or(0, |last| last + 1);
    let theirs = runs(&shared).into_iter().filter(|run| !known.contains(&content(run)));
    for (at, run) in (free..).zip(theirs) {
        mine.records.extend(run.into_iter().map(|record| record.clone().of_run(at)));
    }
    for record in shared.records.iter().filter(|it| !base.records.contains(it)) {
        let own = mine.records.iter().position(|it| it.part() == record.part());
        let is_unchanged = own.is_some_and(|at| base.records.contains(&mine.records[at]));
        match (record, own) {
            _ if mine.records.contains(record) => {}
            (Record::Draft(_) | Record::Code(_) | Record::Sql(_), _) => {
                // The editor opens with the first record of its kind.
                let at = own.map_or(mine.records.len(), |at| at + usize::from(!is_unchanged));
                mine.records.insert(at, record.clone());
            }
            (
                Record::Progress {
                    done: theirs,
                    plan: other,
                    planned: their_course,
                    stops: their_stops,
                    coursework: their_work,
                },
                Some(at),
            ) => {
                let had = |plan: &String| {
                    base.records
                        .iter()
                        .any(|it| matches!(it, Record::Progress { plan: old, .. } if old == plan))
                };
                if let Record::Progress { done, plan, planned, stops, coursework } =
                    &mut mine.records[at]
                {
                    let old = base.records.iter().find_map(|record| match record {
                        Record::Progress { stops, coursework, .. } => {
                            Some((stops.clone(), coursework.clone()))
                        }
                        _ => None,
                    });
                    let (old_stops, old_work) = old.unwrap_or_default();
                    stops.merge(&old_stops, their_stops);
                    coursework.merge(&old_work, their_work);
                    if their_course.is_some() && *planned == Some(planned_in(&base)) {
                        planned.clone_from(their_course);
                    }
                    let new: Vec<_> =
                        theirs.iter().filter(|id| !done.contains(id)).cloned().collect();
                    done.extend(new);
                    if plan.is_empty() || had(plan) {
                        plan.clone_from(other);
                    }
                }
            }
            (Record::Workspace(theirs), Some(at)) => {
                if let Record::Workspace(own) = &mut mine.records[at] {
                    add_lesson_work(base.workspace().unwrap_or(&Workspace::default()), theirs, own);
                }
            }
            (Record::Lesson(_), _) | (Record::Results(_), None) => {
                mine.records.push(record.clone())
            }
            (Record::Preferences(_) | Record::Results(_), Some(at)) if is_unchanged => {
                mine.records[at] = record.clone()
            }
            (Record::Results(theirs), Some(at)) => {
                if let Record::Results(own) = &mut mine.records[at] {
                    add_votes(&base, theirs, own);
                }
            }
            _ => {}
        }
    }
    mine.write()
}

/// Returns the trainer's course as a tab would save it if the course is unchanged since `base`.
fn planned_in(base: &Session) -> (String, usize) {
    let empty = Plan::default();
    let saved = base.records.iter().find_map(|record| match record {
        Record::Progress { plan, planned, .. } => {
            planned.clone().or(Some((plan.clone(), empty.minutes)))
        }
        _ => None,
    });
    saved.unwrap_or((empty.link(), empty.minutes))
}

/// Adds other tabs' answers, scores and fixes, for the lessons in which this tab never had any.
fn add_lesson_work(base: &Workspace, theirs: &Workspace, own: &mut Workspace) {
    for answers in &theirs.lesson_answers {
        if !own.lesson_answers.iter().chain(&base.lesson_answers).any(|(id, _)| *id == answers.0) {
            own.lesson_answers.push(answers.clone());
        }
    }
    for score in &theirs.lesson_scores {
        if !own.lesson_scores.iter().chain(&base.lesson_scores).any(|(id, ..)| *id == score.0) {
            own.lesson_scores.push(score.clone());
        }
    }
    own.fixes.merge(&base.fixes, &theirs.fixes);
}

/// Adds the votes that other tabs have counted since `base`.
fn add_votes(base: &Session, theirs: &[Tally], own: &mut Vec<Tally>) {
    let is_old = |tally: &Tally| {
        base.records
            .iter()
            .any(|record| matches!(record, Record::Results(old) if old.contains(tally)))
    };
    for tally in theirs.iter().filter(|tally| !is_old(tally)) {
        match own.iter_mut().find(|known| known.counts_the_same(tally)) {
            Some(known) if is_old(known) => *known = tally.clone(),
            Some(_) => {}
            None => own.push(tally.clone()),
        }
    }
}

/// Returns `mine` with the runs and workspace of `older`, so that runs which could not be replayed
/// are not saved truncated.
pub(crate) fn with_runs_of(older: &str, mine: &str) -> String {
    let is_of_runs = |it: &Record| it.part().run().is_some() || it.part() == Part::Workspace;
    let mut mine = Session::read(mine).unwrap_or_default();
    mine.records.retain(|it| !is_of_runs(it));
    mine.records
        .extend(Session::read(older).unwrap_or_default().records.into_iter().filter(is_of_runs));
    mine.write()
}

/// Lists the records of each run.
fn runs(session: &Session) -> Vec<Vec<&Record>> {
    let mut places: Vec<usize> = session.records.iter().filter_map(|it| it.part().run()).collect();
    sorted::sort(&mut places);
    places.dedup();
    let of = |at| session.records.iter().filter(|it| it.part().run() == Some(at)).collect();
    places.into_iter().map(of).collect()
}

/// Serialises a run's records without its index, for comparison.
fn content(run: &[&Record]) -> String {
    run.iter().map(|it| json::write(&(*it).clone().of_run(0))).collect()
}
