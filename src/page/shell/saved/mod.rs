//! Saves and restores the session. Progress, the user's own texts and each run are stored
//! separately, so an unreadable part does not affect the others.
//!
//! A session is JSON Lines. The page reports a line that it cannot read, and keeps a copy of the
//! old text. Sessions of version 2 are migrated.

pub(crate) mod format;
pub mod local_storage;
mod merge;
pub mod released;
mod run;
pub(crate) mod sections;
pub(crate) mod tab;
#[cfg(test)]
pub(crate) mod testing;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use faultline_arenas::ledger::Law;
use faultline_engine::script::MOST_BYTES;
use faultline_lessons::Lesson;
use faultline_lessons::exercise::Exercise;
use faultline_lessons::plan::Plan;
use faultline_player::base::notice::{Notice, Part, Unreadable};
use faultline_player::base::route::Route;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::challenge::Challenge;
use faultline_player::player::run::Run;
use faultline_player::player::runs::RunId;
use faultline_player::player::saved_timeline::{Replayed, restore_timeline};
use faultline_player::player::scripts;

use super::state::State;
use crate::class::lead::QuestionPhase;
use crate::page::sections::SectionCx;
use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::saved::SavedEditors;
use crate::page::sections::learn::{Learn, Map};
use crate::page::sections::playground::Playground;
use crate::page::sections::playground::rush::saved::SavedRush;
use crate::page::sections::progress::saved::SavedProgress;
use crate::page::sections::teach::editor::saved::SavedSlideEditor;
use crate::page::sections::teach::{PlannerForm, Teach};
use format::{Record, SavedChallenge, SavedMap, Session, SlidesTurned, Workspace};
use run::{SavedRun, restore_other_side, save_other_side};

/// Serialises the session.
pub fn save(state: &State) -> String {
    session_of(state).write()
}

/// The parts that are hardest to recreate come first, in case the text is truncated.
fn session_of(state: &State) -> Session {
    if state.run_screen().projected_story().is_some() {
        let mut at_the_exercise = state.clone();
        let (screen, cx) = at_the_exercise.run_screen_mut();
        screen.close_solution(cx);
        return session_of(&at_the_exercise);
    }
    let SavedProgress {
        done,
        plan,
        planned,
        stops,
        coursework,
        lessons,
        results,
        answers,
        scores,
        fixes,
    } = SavedProgress::of(&state.cx);
    let mut records = vec![
        Record::Progress { done, plan, planned, stops, coursework },
        Record::Preferences(state.saved_preferences()),
    ];
    records.extend(lessons.into_iter().map(Record::Lesson));
    records.extend((!results.is_empty()).then_some(Record::Results(results)));
    // A larger text cannot run and might leave no room for the runs.
    for (editor, text) in state.texts().into_iter().filter(|(_, text)| text.len() <= MOST_BYTES) {
        let record = match editor {
            Editor::Python => Record::Code,
            Editor::Sql => Record::Sql,
            Editor::Script => Record::Draft,
        };
        records.push(record(text));
    }
    for (at, (_, run)) in state.cx.runs.iter().enumerate() {
        records.extend(run.script().map(|own| Record::Script(at, own.source.to_string())));
    }
    let workspace = Workspace {
        lesson_answers: answers,
        lesson_scores: scores,
        fixes,
        ..save_workspace(state)
    };
    records.push(Record::Workspace(Box::new(workspace)));
    for (at, (_, run)) in state.cx.runs.iter().enumerate() {
        records.push(Record::Run(at, Box::new(SavedRun::of(run))));
        records.extend(save_other_side(run).map(|side| Record::OtherSide(at, side)));
    }
    Session { records, lost: Vec::new() }
}

/// Builds the workspace record, without the progress that it stores.
pub(super) fn save_workspace(state: &State) -> Workspace {
    let (runs, screen, (map, planner)) =
        (&state.cx.runs, state.run_screen(), (state.learn.map(), state.teach.planner()));
    let challenge = runs.iter().enumerate().find_map(|(at, (_, run))| {
        run.challenge.as_ref().map(|it| SavedChallenge {
            lesson: it.lesson.to_owned(),
            run: at,
            par: it.par,
        })
    });
    let route = state.route();
    Workspace {
        shown: runs.position(screen.player.run_id(&state.cx)).unwrap_or(0),
        node: screen.player.node().map(|node| node.0),
        challenge,
        asks: screen.question() != QuestionPhase::Begun,
        counted: screen.question() == QuestionPhase::Counted,
        slides_turned: SlidesTurned::of(screen.slide_position()),
        cohort: state.cx.classroom.cohort.clone(),
        presented: Some(state.cx.classroom.presented.link()),
        left_at: state.cx.classroom.left_at.as_ref().map(Route::to_string),
        exercise: state.cx.classroom.exercises.unplanned.map(Exercise::id),
        exercise_round: Some(state.cx.classroom.exercises.round).filter(|round| *round > 0),
        countdown: state.cx.classroom.countdown.clone(),
        new_slide: Some(planner.new_slide.clone()).filter(|typed| *typed != [""; 2]),
        planner_chapter: planner.chapter.clone(),
        slide_editor: state.teach.editor().map(|editor| SavedSlideEditor::of(editor, &state.teach)),
        screen: Some(sections::screen_of(state, state.cx.section())),
        map: SavedMap { query: map.query.clone(), unfolded: map.unfolded.clone() },
        protocol_query: state.playground.query().into(),
        desks: sections::save(state),
        editors: SavedEditors::of(&state.code, &state.cx),
        recent_runs: runs.recent().filter_map(|id| runs.position(id)).collect(),
        rush_hour: SavedRush::of(&state.playground, runs),
        over_map: matches!(
            route,
            Route::Table(_) | Route::Protocols(_) | Route::Homework(_) | Route::Repair(_)
        )
        .then(|| route.to_string()),
        ..Workspace::default()
    }
}

/// Restores a session. A part that cannot be read stays as in `fresh`, and [`Notice::Lost`] names it.
///
/// # Errors
/// No part can be read.
pub fn restore(text: &str, fresh: State) -> Result<State, Unreadable> {
    let mut session = Session::read(text)?;
    session.join_recipe();
    let mut state = fresh;
    // A lesson that no longer parses is offered in the editor.
    let unread =
        restore_progress(&session, &mut state.cx).into_iter().map(|text| (Editor::Script, text));
    let mut texts = Vec::from_iter(unread.chain(session.records.iter().filter_map(Record::text)));
    let mut shows_whole_run = true;
    for record in &session.records {
        if let Record::Preferences(saved) = record {
            released::with_inspect_tab(saved).restore(&mut state.cx.preferences);
            shows_whole_run = saved.fit.unwrap_or(true);
        }
    }
    let no_workspace = Workspace::default();
    let workspace = session.workspace().unwrap_or(&no_workspace);
    let editors = workspace.editors.clone().unwrap_or_default();
    let has_script = !editors.shows_copy(Editor::Script)
        && texts.iter().any(|(editor, _)| *editor == Editor::Script);
    let mut rescued = None;
    let (runs, lost) = restore_runs(&session, &mut state.cx, has_script, &mut rescued);
    let mut ids = Vec::new();
    if let Some((_, first)) = runs.first() {
        state.cx.begin_with(first.clone());
        ids.push((runs[0].0, state.cx.runs.latest()));
        ids.extend(runs[1..].iter().map(|(at, run)| (*at, state.cx.runs.add(run.clone(), None))));
        state = State::empty(state.cx);
    }
    let run = |saved: usize| ids.iter().find(|(at, _)| *at == saved).map(|(_, id)| *id);
    for (code, editor) in state.code.iter_mut().zip(Editor::ALL) {
        let own = texts.extract_if(.., |(of, _)| *of == editor).map(|(_, text)| text).collect();
        editors.restore(code, own, &run);
    }
    if !ids.is_empty() {
        restore_workspace(workspace, &run, shows_whole_run, &mut state);
        restore_tryouts(&session, &run, &mut state);
    }
    for record in &session.records {
        if let Record::Progress { coursework, .. } = record {
            coursework.name_courses(&mut state.cx);
        }
    }
    if !lost.is_empty() {
        let mut damaged = lost
            .iter()
            .filter(|it| matches!(it, Part::Run(_) | Part::Script(_)))
            .filter_map(|it| it.run());
        let (in_editor, script) = damaged
            .find_map(|at| Some((at, session.text_of(at)?)))
            .filter(|_| !has_script && rescued.is_none())
            .unzip();
        rescued = rescued.or(script);
        state.cx.notify(Notice::Lost { parts: lost, in_editor });
    }
    if rescued.is_some() {
        state.code[Editor::Script as usize]
            .update(&mut state.cx, CodeMessage::Write(Editor::Script, rescued));
    }
    state.cx.mark_released_fixes();
    state.learn.resume_stops(&state.cx);
    state.follow();
    Ok(state)
}

/// Restores the progress. Returns the texts of own lessons that do not parse.
fn restore_progress(session: &Session, cx: &mut SectionCx) -> Vec<String> {
    let mut saved = SavedProgress::default();
    for record in &session.records {
        match record {
            Record::Progress { done, plan, planned, stops, coursework } => {
                (saved.done, saved.plan, saved.planned) =
                    (done.clone(), plan.clone(), planned.clone());
                (saved.stops, saved.coursework) = (stops.clone(), coursework.clone());
            }
            Record::Lesson(text) => saved.lessons.push(text.clone()),
            Record::Results(results) => saved.results.clone_from(results),
            Record::Workspace(workspace) => {
                saved.answers.clone_from(&workspace.lesson_answers);
                saved.scores.clone_from(&workspace.lesson_scores);
                saved.fixes.clone_from(&workspace.fixes);
            }
            _ => {}
        }
    }
    saved.restore(cx)
}

/// Returns the runs that can be replayed, each with its saved index, and all parts that are lost. Unless the
/// script editor `has_script`, the script of a run that no longer fits is `rescued` for it.
fn restore_runs(
    session: &Session,
    cx: &mut SectionCx,
    has_script: bool,
    rescued: &mut Option<String>,
) -> (Vec<(usize, Run)>, Vec<Part>) {
    let (mut runs, mut lost, mut displaced) = (Vec::new(), session.lost.clone(), Vec::new());
    for record in &session.records {
        let Record::Run(at, saved) = record else { continue };
        let own = session.own_script(*at).and_then(|source| {
            Lesson::new("", source.clone()).inspect_err(|_| lost.push(Part::Script(*at))).ok()
        });
        match saved.restore(own.map(Arc::new), &mut displaced) {
            Some((run, fit)) => {
                if fit == Replayed::Partly && cx.notice().is_none() {
                    cx.notify(Notice::Corrected { run: runs.len(), in_editor: !has_script });
                    *rescued = saved.script().filter(|_| !has_script).cloned();
                }
                runs.push((*at, run));
            }
            None => lost.push(record.part()),
        }
    }
    for record in &session.records {
        let run = runs.iter().find(|(at, _)| Some(*at) == record.part().run());
        match (record, run) {
            (Record::OtherSide(_, side), Some((_, run))) => {
                lost.extend(
                    restore_other_side(side, run, &mut displaced).is_none().then(|| record.part()),
                );
            }
            // If the run is lost but the user's script is not, open the script afresh.
            (Record::Script(at, source), None) => {
                runs.extend(scripts::open(cx.lang(), source).map(|(run, _)| (*at, run)));
            }
            _ => {}
        }
    }
    // Displaced runs have no saved index.
    runs.extend(displaced.into_iter().map(|timeline| (usize::MAX, Run::new(timeline))));
    (runs, lost)
}

fn restore_tryouts(session: &Session, run: &dyn Fn(usize) -> Option<RunId>, state: &mut State) {
    for record in &session.records {
        if let Record::Run(at, saved) = record
            && let Some(id) = run(*at)
        {
            let tryout = saved.tryout.as_ref().and_then(restore_timeline);
            state.cx.restore_attempt(id, tryout.map(|(timeline, _)| timeline));
        }
    }
}

fn restore_workspace(
    saved: &Workspace,
    run: &dyn Fn(usize) -> Option<RunId>,
    shows_whole_run: bool,
    state: &mut State,
) {
    state.cx.classroom.cohort = saved.cohort.clone();
    let presented = saved.presented.as_deref().and_then(Plan::linked);
    state.cx.classroom.presented =
        presented.map(|plan| state.cx.progress.timed(plan)).unwrap_or_default();
    state.cx.classroom.left_at = saved.left_at.as_deref().and_then(Route::parse);
    state.cx.classroom.exercises.unplanned = saved.exercise.as_deref().and_then(Exercise::with_id);
    state.cx.classroom.exercises.round = saved.exercise_round.unwrap_or(0);
    state.cx.classroom.countdown.clone_from(&saved.countdown);
    if let Some(it) = &saved.challenge
        && let Some((lesson, id)) = faultline_lessons::find(&it.lesson).zip(run(it.run))
    {
        // In early releases, every lesson could be a challenge, always about this law.
        let law = lesson.script.task.challenge.unwrap_or(Law::AN_ORDER_IS_CHARGED_ONCE);
        state.cx.runs[id].challenge = Some(Challenge { lesson: lesson.id, law, par: it.par });
    }
    state.learn =
        Learn::new(Map { query: saved.map.query.clone(), unfolded: saved.map.unfolded.clone() });
    state.playground = Playground::new(saved.protocol_query.clone());
    state.teach = Teach::new(PlannerForm {
        chapter: saved.planner_chapter.clone(),
        new_slide: saved.new_slide.clone().unwrap_or_default(),
    });
    saved.slide_editor.iter().for_each(|editor| editor.restore(&mut state.teach));
    state.cx.runs.restore_recent(saved.recent_runs.iter().copied().filter_map(run).collect());
    saved.rush_hour.iter().for_each(|rush| rush.restore(&mut state.playground, &state.cx, run));
    sections::restore(saved, run, shows_whole_run, state);
    if let Section::Code(editor) = state.cx.section()
        && !state.shows_player()
    {
        state.code[editor as usize].show_answer(&mut state.cx);
    }
    if let Some(route) = saved.over_map.as_deref().and_then(Route::parse) {
        let notice = state.cx.notice();
        state.perform(&mut |state| state.go(&route));
        state.cx.set_notice(notice);
    }
}

/// Returns the script of the run that was shown, without playing it.
pub fn shown_script(text: &str) -> Option<String> {
    let session = Session::read(text).ok()?;
    session.text_of(session.workspace()?.shown)
}

/// The runs that may have broken the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Suspects {
    ShownRun,
    AllRuns,
}

/// Removes the suspect runs from a session, without replaying any run.
pub(crate) fn without(suspects: Suspects, text: &str) -> Option<String> {
    let mut session = Session::read(text).ok()?;
    let shown = session.workspace().map_or(0, |workspace| workspace.shown);
    let is_suspect = |run| suspects == Suspects::AllRuns || run == shown;
    session.records.retain(|record| !record.part().run().is_some_and(is_suspect));
    Some(session.write())
}
