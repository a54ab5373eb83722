//! "Your turn": each task can be solved on the stage, and any other gesture is played and judged.

use faultline_engine::Instruction;
use faultline_engine::run::news::is_fault_or_repair;
use faultline_engine::words::{Lang, gesture};
use faultline_kernel::{Action, NodeId, Span};
use faultline_lessons::{LessonState, Side, TryReport, chapters};
use faultline_pictures::stage::turns;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::run::Run;
use faultline_player::player::stage::motion::Motion;
use faultline_player::player::stage::touch::Target;
use faultline_player::player::stage::{hint, menu};
use faultline_player::player::{PlayerMessage, free_play};
use faultline_tiers::sweep;

use super::stage::{DESKTOP, PHONE, open_part, props};
use crate::page::sections::lesson::LessonMessage;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

const LOCK: &str = "the-lock-that-expired";
const NEXT: LessonMessage = LessonMessage::Turn { onward: true };

/// Lists the numbers of a lesson's parts that have a task.
fn tasks(id: &str) -> Vec<usize> {
    let parts = (1..).zip(&faultline_lessons::find(id).unwrap().script.task.parts);
    parts.filter(|(_, part)| !part.exercise.is_empty()).map(|(number, _)| number).collect()
}

/// Returns the part in which the learner injects a lesson's fault. This is the second task; the
/// first sends the request.
fn fault(id: &str) -> usize {
    tasks(id)[1]
}

fn at_task(id: &str) -> State {
    let mut page = State::new(Lang::En, true);
    open_part(&mut page, id, fault(id));
    page
}

fn node(page: &State, name: &str) -> NodeId {
    NodeId(page.run().look().world().names().iter().position(|known| known == name).unwrap() as u8)
}

fn crash(page: &mut State, name: &str) {
    let crash = Action::Crash { node: node(page, name), keep: 0 };
    page.send(PlayerMessage::Give(vec![Instruction::Do(crash)], None));
}

fn pause(page: &mut State, name: &str, lasts: Option<Span>) {
    page.send(PlayerMessage::Give(vec![Instruction::Do(Action::Pause(node(page, name)))], lasts));
}

fn report(page: &State) -> TryReport {
    page.run().lesson_state().unwrap().try_report(Lang::En).expect("a try has ended")
}

fn has_gone_on(page: &State, task: usize) -> bool {
    let lesson_state = page.run().lesson_state().unwrap();
    let is_further = lesson_state.number() == task + 1
        || lesson_state.asks_apart() && page.run_screen().shows_question(&page.cx);
    is_further && lesson_state.arrived() && !lesson_state.shows_own_try()
        || lesson_state.is_scheduling()
}

/// Returns the message for pressing the stage's hinted target and choosing the menu item that "How?"
/// names, or else Resume or Restart.
fn scripted_gesture(page: &State, size: (i32, i32)) -> Option<PlayerMessage> {
    let motion = Motion::new(&props(page.run(), size));
    let (survey, layout, length) = (&motion.survey, &motion.layout, menu::a_while(&motion));
    let target = hint::your_turn(page.run(), layout, &motion.now)?;
    if let Target::Node(node) = target {
        layout.place(node)?;
    }
    if let Some(choice) = menu::for_move(&motion, target) {
        return Some(choice.message);
    }
    let choices = match target {
        Target::Node(node) => menu::faults(&motion).for_node(node, length),
        Target::Message(number) => {
            menu::faults(&motion).for_message(motion.now.envelope(number)?.at, length).into()
        }
        Target::Wire(nth) => menu::faults(&motion).for_wire(layout.wires[nth].directions(), length),
        Target::Turn(node) => {
            turns(survey, layout, &motion.now.moment).iter().find(|(ready, _)| *ready == node)?;
            return Some(PlayerMessage::FreePlay(FreePlayMessage::Turn(node)));
        }
        Target::Wall(_) => return None,
    };
    let names = faultline_engine::words::narrate::spoken_names(Lang::En, page.run().look().world());
    let how = gesture::how(Lang::En, &names, page.run().lesson_state()?.solution()?);
    let button = how.as_ref().map_or(Some("Res"), |how| how.split(['“', '”']).nth(1))?;
    Some(choices.into_iter().find(|choice| choice.text.starts_with(button))?.message)
}

#[test]
fn the_learner_makes_the_fault_in_every_lesson_whose_damage_needs_one() {
    let lacks_task = |id: &&str| {
        let lesson_state = LessonState::new(faultline_lessons::find(id).unwrap().clone()).unwrap();
        let run = lesson_state.rehearsed(Side::Mistake);
        let mut faultless = free_play::begun_again(run);
        lesson_state.lesson().script.task.cure.is_some()
            && tasks(id).is_empty()
            && run.branch().log().iter().any(|entry| is_fault_or_repair(entry.step.action))
            && faultless.play_out_within(run.len()).is_none()
            && !faultless.is_unsettled()
    };
    let ids = sweep(chapters::all()).map(|lesson| lesson.id);
    assert_eq!(ids.filter(lacks_task).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn each_task_is_solved_through_the_menus_of_the_stage() {
    let (mut page, mut unsolved) = (State::new(Lang::En, true), Vec::new());
    for id in sweep(chapters::all().map(|lesson| lesson.id)) {
        for task in tasks(id) {
            for size in [DESKTOP, PHONE[1]] {
                open_part(&mut page, id, task);
                if page.run().lesson_state().unwrap().lease_slider().is_some() {
                    continue;
                }
                scripted_gesture(&page, size).into_iter().for_each(|message| page.send(message));
                if !has_gone_on(&page, task) {
                    unsolved.push((id, task, size));
                }
            }
        }
    }
    assert_eq!(unsolved, []);
}

#[test]
fn the_stage_offers_the_gesture_that_the_hints_of_each_review_name() {
    for chapter in chapters::CHAPTERS {
        let lesson_state =
            LessonState::new(faultline_lessons::find(chapter.review()).unwrap().clone()).unwrap();
        let task = lesson_state.review.unwrap().break_it;
        let (gesture, run) = (task.gesture.unwrap(), Run::new(task.moment));
        let motion = Motion::new(&props(&run, PHONE[1]));
        let (moment, length) = (&motion.now.moment, Span::s(40));
        let choices = match gesture.instructions[0] {
            Instruction::Fire { node, .. } => {
                let turns = turns(&motion.survey, &motion.layout, moment);
                assert!(turns.iter().any(|(ready, _)| *ready == node), "{}", chapter.id);
                continue;
            }
            Instruction::Do(Action::Pause(node) | Action::Crash { node, .. }) => {
                menu::faults(&motion).for_node(node, length)
            }
            Instruction::Do(Action::Cut(from, to)) => menu::faults(&motion)
                .for_wire(motion.layout.wire(from, to).unwrap().directions(), length),
            Instruction::Do(_) => (motion.now.envelopes.iter())
                .filter(|envelope| envelope.is_under_way())
                .flat_map(|envelope| menu::faults(&motion).for_message(envelope.at, length))
                .collect(),
        };
        let hinted = PlayerMessage::Give(gesture.instructions, gesture.lasts);
        assert!(choices.iter().any(|choice| choice.message == hinted), "{}", chapter.id);
    }
}

#[test]
fn every_kind_of_scripted_fault_has_a_gesture() {
    for fault in [
        "crash transfers sending 1",
        "delay bank-north -> transfers 60s",
        "duplicate bank-north -> transfers",
        "cut bank-north -> transfers 5s",
        "slow bank-north -> transfers 3s",
        "jump transfers -5s",
        "skew transfers 2000",
    ] {
        let script = format!(
            "run commit/tcc\nat 0s submit transfer 7\nwhen bank-north reserves {fault}\n\
             play until bank-north reserves\nsay Before.\ntry Do it.\nplay until quiet\nsay After."
        );
        let lesson_state =
            LessonState::new(faultline_lessons::Lesson::new("", script).unwrap().into()).unwrap();
        let mut page = State::new(Lang::En, true);
        let shown = page.player().run_id(&page.cx);
        page.cx.runs[shown] = Run::of_lesson(lesson_state);
        page.send(scripted_gesture(&page, PHONE[1]).expect(fault));
        assert!(has_gone_on(&page, 1), "{fault}");
    }
}

#[test]
fn another_fault_with_the_same_damage_counts() {
    let mut page = at_task("in-doubt-for-ever");
    pause(&mut page, "transfers", None);
    assert!(report(&page).counts, "{:?}", report(&page));
    page.send(NEXT);
    assert!(has_gone_on(&page, fault("in-doubt-for-ever")));
}

#[test]
fn a_wrong_try_is_played_without_the_scripted_fault_explained_and_tried_again() {
    let mut page = at_task(LOCK);
    let stop = page.run().look().fingerprint();
    crash(&mut page, "worker-a");
    let TryReport { counts, story, .. } = report(&page);
    assert!(
        !counts && story.contains("deletes the lock") && story.ends_with("charged once."),
        "{story}"
    );
    let reloaded = restore(&save(&page), State::new(Lang::En, true)).unwrap();
    assert_eq!(report(&reloaded).story, story);

    page.send(LessonMessage::Resume);
    assert_eq!(page.run().look().fingerprint(), stop);
    pause(&mut page, "worker-a", Some(Span::s(1)));
    assert_eq!(report(&page).verdict, "The right fault, but too short.");

    page.send(LessonMessage::Resume);
    pause(&mut page, "worker-a", None);
    assert!(has_gone_on(&page, fault(LOCK)));
}

#[test]
fn a_try_with_further_faults_stays_as_a_run_of_the_playground() {
    let mut page = at_task(LOCK);
    crash(&mut page, "worker-a");
    crash(&mut page, "bank");
    let done = page.run().look().fingerprint();
    page.send(NEXT);
    assert_eq!(page.cx.runs.iter().nth(1).unwrap().1.look().fingerprint(), done);
}

#[test]
fn other_damage_does_not_count() {
    let mut page = at_task(LOCK);
    crash(&mut page, "bank");
    assert!(!report(&page).counts && !page.run().look().broken().is_empty());
}

#[test]
fn next_goes_on_while_a_try_is_playing() {
    let mut page = at_task(LOCK);
    page.cx.window.reduces_motion = false;
    crash(&mut page, "worker-a");
    assert!(page.player().is_under_way(&page.cx));
    page.send(NEXT);
    while page.player().is_playing() {
        page.send(PlayerMessage::Tick);
    }
    assert!(has_gone_on(&page, fault(LOCK)));
}
