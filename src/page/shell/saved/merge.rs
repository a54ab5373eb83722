//! Joins the runs, texts and preferences of several tabs, so that none deletes what another has saved.
//!
//! A tab replaces only what its own last session had. Progress has [its own merge](crate::page::sections::progress).

use std::mem::swap;

use faultline_kernel::sorted;
use faultline_lab::json;
use faultline_player::base::notice::Part;

use super::format::{Record, Session, Workspace};

fn read(text: &str) -> Session {
    Session::read(text).unwrap_or_default()
}

/// Returns the new shared session: this tab's session `mine`, plus what other tabs have added to `shared`. `base` is
/// this tab's previous session, so that what the tab has closed or changed since does not come back.
pub(super) fn merge(base: &str, shared: &str, mine: &str) -> String {
    if base == shared {
        return mine.to_owned();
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
            (Record::Preferences(_), Some(at)) if is_unchanged => mine.records[at] = record.clone(),
            _ => {}
        }
    }
    mine.write()
}

/// Tells whether a tab has nothing for an intact `shared` session, apart from progress.
pub(super) fn is_idle(base: &str, shared: &str, mine: &str) -> bool {
    let rest = |text| {
        let mut session = read(text);
        replace_progress(&mut session, &Session::default());
        session.records
    };
    let is_intact = || Session::read(shared).is_ok_and(|shared| shared.lost.is_empty());
    base != shared && (base == mine || rest(base) == rest(mine)) && is_intact()
}

/// Returns `mine` with the progress of `other`, if that is a session.
pub(super) fn with_progress_of(other: &str, mine: &str) -> String {
    let mut mine = read(mine);
    if let Ok(other) = Session::read(other) {
        replace_progress(&mut mine, &other);
    }
    mine.write()
}

fn replace_progress(session: &mut Session, other: &Session) {
    let is_progress =
        |it: &Record| matches!(it.part(), Part::Progress | Part::Lesson | Part::Results);
    session.records.retain(|it| !is_progress(it));
    session.records.splice(..0, other.records.iter().filter(|it| is_progress(it)).cloned());
    swap_lesson_work(session, &mut other.workspace().cloned().unwrap_or_default());
}

/// Swaps the progress that the workspace stores.
fn swap_lesson_work(session: &mut Session, other: &mut Workspace) {
    for record in &mut session.records {
        if let Record::Workspace(own) = record {
            swap(&mut own.lesson_answers, &mut other.lesson_answers);
            swap(&mut own.lesson_scores, &mut other.lesson_scores);
            swap(&mut own.fixes, &mut other.fixes);
        }
    }
}

/// Returns `mine` with the runs and workspace of `older`, so that runs which could not be replayed
/// are not saved truncated.
pub(super) fn with_runs_of(older: &str, mut mine: Session) -> Session {
    let is_of_runs = |it: &Record| it.part().run().is_some() || it.part() == Part::Workspace;
    let mut held = Workspace::default();
    swap_lesson_work(&mut mine, &mut held);
    mine.records.retain(|it| !is_of_runs(it));
    mine.records.extend(read(older).records.into_iter().filter(is_of_runs));
    swap_lesson_work(&mut mine, &mut held);
    mine
}

/// Lists the records of each run.
fn runs(session: &Session) -> Vec<Vec<&Record>> {
    let mut runs: Vec<usize> = session.records.iter().filter_map(|it| it.part().run()).collect();
    sorted::sort(&mut runs);
    runs.dedup();
    let of = |at| session.records.iter().filter(|it| it.part().run() == Some(at)).collect();
    runs.into_iter().map(of).collect()
}

/// Serialises a run's records without its index, for comparison.
fn content(run: &[&Record]) -> String {
    run.iter().map(|it| json::write(&(*it).clone().of_run(0))).collect()
}
