//! The marks of broken laws and of past faults.

use std::sync::Arc;

use faultline_lessons::{LessonState, with_cures, with_recipes};
use faultline_tiers::sweep;

use super::*;

impl Show {
    fn cover(id: &str) -> Show {
        let mut lesson_state =
            LessonState::new(Arc::clone(faultline_lessons::find(id).unwrap())).unwrap();
        lesson_state.turn_to(0);
        lesson_state.arrive();
        Show::of_run(lesson_state.timeline().clone())
    }

    fn of_run(run: Timeline) -> Show {
        let survey = StageNeeds::of(&run, Lang::En);
        Show { layout: Layout::of(&survey.cast, DESKTOP), run, survey }
    }

    fn now(&mut self) -> Vec<CardDrawing> {
        let moment = self.at(self.run.position());
        self.cards(&moment)
    }

    /// Lists the texts of the cards' red labels.
    fn damage(&mut self) -> Vec<String> {
        let label = |card: &CardDrawing| {
            let (_, said) = card.spoken.split_once("damage: ")?;
            shapes(card).find(|shape| shape.paint.contains("s-damage"))?;
            Some(format!("{}: {}", card.spoken.split(',').next()?, said.split(',').next()?))
        };
        let mut labels: Vec<_> = self.now().iter().filter_map(label).collect();
        labels.sort();
        labels
    }

    fn red_texts(&mut self) -> Vec<String> {
        let text = |shape: &Shape| match &shape.figure {
            Figure::Text { text, .. } if shape.colour == WRONG => Some(text.clone()),
            _ => None,
        };
        self.now().iter().flat_map(shapes).filter_map(text).collect()
    }
}

#[test]
fn every_cover_marks_the_damage_if_its_lesson_breaks_a_law() {
    for lesson in sweep(with_cures()) {
        let mut show = Show::cover(lesson.id);
        assert_eq!(show.damage().is_empty(), show.run.index().breaks().is_empty(), "{}", lesson.id);
    }
}

#[test]
fn the_stage_is_red_exactly_when_the_ledger_is() {
    for lesson in sweep(with_recipes()) {
        let lesson_state = LessonState::new(Arc::clone(lesson)).unwrap();
        for (nth, run) in lesson_state.timelines().iter().enumerate() {
            let mut show = Show::of_run(run.clone());
            let news = show.run.index().news().iter().map(|(step, _)| *step as usize);
            for step in news.chain([show.run.len()]).collect::<Vec<_>>() {
                show.run.seek(step);
                let (is_fine, id) = (show.run.broken().is_empty(), lesson.id);
                assert_eq!(show.damage().is_empty(), is_fine, "{id}, run {nth}, step {step}");
                assert_eq!(show.red_texts().is_empty(), is_fine, "{id}, run {nth}, step {step}");
            }
        }
    }
}

#[test]
fn what_is_missing_is_named_where_it_should_be() {
    let damage = |id| Show::cover(id).damage();
    assert_eq!(
        damage("the-task-that-died-with-its-worker"),
        ["bank: alice not credited", "redis: task 1 lost"]
    );
    assert_eq!(
        damage("the-forgotten-promise"),
        ["bank-north: transfer 7 debited", "bank-south: promise forgotten"]
    );
    assert_eq!(
        damage("the-event-nobody-published"),
        ["bank-north: transfer 7 debited", "bank-south: 100.00 missing"]
    );
    assert_eq!(
        damage("the-backup-took-over-too-soon"),
        ["replica-a: deposit 2 missing", "replica-b: deposit 1 missing"]
    );
    assert_eq!(
        damage("setnx-then-the-lights-went-out"),
        ["gateway: no result", "redis: still locked"]
    );
    assert_eq!(
        damage("committed-almost"),
        ["gateway-a: told “done”", "replica-b: deposit 1 missing", "replica-c: deposit 1 missing"]
    );
    assert_eq!(
        damage("in-doubt-for-ever"),
        ["bank-north: still waits", "bank-south: still waits", "gateway: no result"]
    );
}

#[test]
fn an_overdrawn_wallet_and_the_belief_behind_it_are_red() {
    let mut show = Show::cover("double-spend");
    assert_eq!(show.damage(), ["database: alice overdrawn"]);
    assert_eq!(
        show.red_texts(),
        ["I read balance = 100", "but it became 20", "alice", "-50.00", "alice overdrawn"]
    );
}

#[test]
fn a_breach_that_has_passed_is_marked_as_earlier() {
    let mut show = Show::cover("whose-lock-did-you-delete");
    show.run.seek(25);
    assert_eq!(show.damage(), ["worker-b: 2 lock holders", "worker-c: 2 lock holders"]);
    let lesson = scripts::find("whose-lock-did-you-delete").unwrap().text;
    let (setup, _) = lesson.split_once("\nplay ").unwrap();
    assert_eq!(
        Show::of(&format!("{setup}\nplay 25 steps\ncrash worker-c"), Lang::En, DESKTOP).damage(),
        ["worker-b: earlier: 2 lock holders", "worker-c: earlier: 2 lock holders"]
    );
}

#[test]
fn a_lost_task_stays_marked_while_other_messages_are_under_way() {
    let mut show = Show::cover("the-task-that-died-with-its-worker");
    for step in show.run.index().breaks()[0].1 as usize..=show.run.len() {
        show.run.seek(step);
        assert_eq!(show.damage(), ["bank: alice not credited", "redis: task 1 lost"], "{step}");
        assert!(show.red_texts().contains(&"alice".to_owned()), "{step}");
    }
}

#[test]
fn a_wall_stands_on_the_cover_and_leaves_a_trace_when_it_heals() {
    let mut show = Show::cover("three-phases-and-a-partition");
    let (split, healed) = (show.at(show.run.position()), show.at(show.run.len()));
    let lines =
        |at: &StageState| (at.walls(&show.layout).len(), at.past.shapes(&show.layout).len());
    assert_eq!([lines(&split), lines(&healed)], [(1, 0), (0, 1)]);
    assert!(show.told(&healed).contains("was cut off"));
}

#[test]
fn a_crash_and_a_pause_leave_a_tag() {
    Show::lesson("the-forgotten-promise").plays(&[&["crashed"], &["restarted"]]);
    Show::lesson("the-lock-that-expired").plays(&[&["paused 30 s"], &["was paused"]]);
}

#[test]
fn a_cover_waits_for_the_money_that_moves_with_the_damage() {
    let alice = |id| Show::cover(id).run.world().books().accounts[0].balance.to_string();
    assert_eq!(alice("the-undo-that-undid-nothing"), "1000.00");
    assert_eq!(alice("two-leaders-in-one-term"), "100.00");
}

#[test]
fn the_herd_is_being_woken_on_its_cover() {
    assert!(Show::cover("the-herd").run.world().flights().len() >= 5);
}

#[test]
fn a_cause_that_breaks_no_law_is_named_on_its_card() {
    Show::lesson("the-acceptor-that-forgot").plays(&[&["forgot: promised 1b"]]);
    Show::lesson("the-stampede").plays(&[&["reads at once"]]);
    Show::lesson("the-batch-that-took-too-long").plays(&[&["30 s limit, missed"]]);
}

#[test]
fn an_old_leader_is_named_beside_its_old_balance() {
    let script = "run agree/raft\nset reads leader-alone\nat 0s submit deposit 1\n\
        when replica-a appends pause replica-a 600ms\nplay until quiet";
    let mut show = Show::of(script, Lang::En, DESKTOP);
    let broke_at = show.run.index().breaks()[0].1 as usize;
    for step in broke_at - 1..=show.run.len() {
        show.run.seek(step);
        let named =
            show.now().into_iter().find(|card| card.spoken.contains("answered as old leader"));
        assert_eq!(
            named.is_some_and(|card| card.spoken.starts_with("replica-a")),
            step >= broke_at
        );
    }
}

#[test]
fn two_chosen_values_are_not_buried_in_labels_and_envelopes() {
    let mut show = Show::lesson("the-acceptor-that-forgot");
    let moment = show.at(show.run.index().breaks()[1].1 as usize);
    assert_eq!(show.damage(), ["replica-a: deposit 2 missing", "replica-b: deposit 1 missing"]);
    let dots = moment.mail.iter().filter(|envelope| envelope.shapes(None) == envelope.dot());
    assert_eq!(dots.count(), 3);
}
