//! The learner's own moves: a held fault, an order of statements, a fault that no task asks for, and the challenge.

use faultline_engine::Instruction;
use faultline_engine::run::turns::has_turn;
use faultline_engine::words::Lang;
use faultline_kernel::{Action, NodeId, Span};
use faultline_lessons::{LESSONS, TryReport};
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::section::Section;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_tiers::sweep;

use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::your_turn::Grip;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

struct Learner(State);

impl Learner {
    fn at(address: &str, still: bool) -> Learner {
        let mut learner = Learner(State::new(Lang::En, still));
        learner.sends(PageMessage::Follow(format!("learn/{address}")));
        learner
    }

    fn sends(&mut self, message: impl Into<AnyMessage>) {
        self.0.send(message);
    }

    /// Plays at most `legs` legs of the run.
    fn watches(&mut self, legs: usize) {
        for _ in 0..legs {
            if self.0.player().is_playing() {
                self.0.cx.window.now_ms += f64::from(self.0.player().pause_ms(&self.0.cx));
                self.sends(PlayerMessage::Tick);
            }
        }
    }

    fn node(&self, name: &str) -> NodeId {
        NodeId(self.0.run().look().world().names().iter().position(|known| known == name).unwrap()
            as u8)
    }

    /// Runs each server's statements for as long as it has any, in this order, and counts the presses.
    fn runs(&mut self, servers: &[&str]) -> usize {
        let mut presses = 0;
        for node in servers.iter().map(|name| self.node(name)).collect::<Vec<_>>() {
            while has_turn(self.0.run().look().world(), node) {
                assert!(self.report().is_none(), "the verdict waits for the last statement");
                self.sends(FreePlayMessage::Turn(node));
                presses += 1;
            }
        }
        presses
    }

    fn part(&self) -> String {
        self.0.run().lesson_state().unwrap().part_name()
    }

    fn report(&self) -> Option<TryReport> {
        self.0.run().lesson_state().unwrap().try_report(Lang::En)
    }
}

const LEASE: &str = "the-lock-that-expired/lease";

#[test]
fn a_lease_that_is_dragged_below_the_gateways_patience_charges_twice() {
    let mut learner = Learner::at("how-a-redis-lock-works/too-short", false);
    let slider = |page: &State| page.run().lesson_state().unwrap().lease_slider();
    assert_eq!(slider(&learner.0).unwrap().breaks, None);
    for (seconds, breaks) in [(40, false), (8, true), (13, false), (1, true)] {
        learner.sends(LessonMessage::DragLease(Span::s(seconds)));
        let shown = slider(&learner.0).unwrap();
        assert_eq!((shown.lease, shown.breaks), (Span::s(seconds), Some(breaks)));
    }
    let reloaded = restore(&save(&learner.0), State::new(Lang::En, false)).unwrap();
    assert_eq!(slider(&reloaded), slider(&learner.0));

    learner.sends(LessonMessage::Turn { onward: true });
    assert_eq!((learner.part().as_str(), slider(&learner.0)), ("summary", None));
}

#[test]
fn a_pause_that_is_held_until_the_lease_runs_out_leads_on() {
    let mut learner = Learner::at(LEASE, false);
    learner.sends(LessonMessage::Grip(Grip::Down));
    learner.watches(2);
    assert_eq!((learner.part().as_str(), learner.0.run_screen().is_gripping()), ("lease", true));
    learner.watches(99);
    learner.sends(LessonMessage::Grip(Grip::Up));
    assert_eq!(learner.part(), "expiry");
    assert!(!learner.0.run().is_short_of_its_beat() && learner.report().is_none());
}

#[test]
fn to_let_go_early_wakes_the_worker_and_does_no_harm() {
    let mut learner = Learner::at(LEASE, false);
    learner.sends(LessonMessage::Grip(Grip::Down));
    learner.watches(2);
    learner.0.cx.window.now_ms += 500.0;
    learner.sends(LessonMessage::Grip(Grip::Up));
    learner.watches(999);
    let TryReport { verdict, story, .. } = learner.report().unwrap();
    assert_eq!(verdict, "The right fault, but too short.");
    assert!(story.ends_with("charged once."), "{story}");
}

#[test]
fn a_plain_press_makes_the_whole_fault_with_and_without_motion() {
    for (still, events) in [
        (false, &[Grip::Down, Grip::Up, Grip::Press][..]),
        (false, &[Grip::Press]),
        (true, &[Grip::Down, Grip::Up, Grip::Press]),
    ] {
        let mut learner = Learner::at(LEASE, still);
        events.iter().for_each(|event| learner.sends(LessonMessage::Grip(*event)));
        learner.watches(99);
        assert_eq!(learner.part(), "expiry");
    }
}

#[test]
fn next_finishes_a_held_fault_and_a_step_takes_over_from_it() {
    for (message, part) in [
        (AnyMessage::from(LessonMessage::Turn { onward: true }), "expiry"),
        (PlayerMessage::Step.into(), "lease"),
    ] {
        let mut learner = Learner::at(LEASE, false);
        learner.sends(LessonMessage::Grip(Grip::Down));
        learner.sends(message);
        assert_eq!((learner.part().as_str(), learner.0.run_screen().is_gripping()), (part, false));
    }
}

#[test]
fn each_press_sends_one_statement_so_both_orders_are_possible() {
    let mut learner = Learner::at("double-spend/first-read/goal", true);
    assert!(learner.runs(&["app-a", "app-b"]) >= 4);
    assert!(learner.report().unwrap().verdict.starts_with("That order is safe."));

    learner.sends(LessonMessage::Resume);
    learner.sends(FreePlayMessage::Turn(learner.node("app-b")));
    let mut learner = Learner(restore(&save(&learner.0), State::new(Lang::En, true)).unwrap());
    learner.runs(&["app-a", "app-b"]);
    assert!(learner.report().unwrap().counts && !learner.0.run().look().broken().is_empty());
}

#[test]
fn no_order_breaks_the_cure_and_the_rest_may_run_by_itself() {
    let mut learner = Learner::at("double-spend/cure", true);
    learner.sends(FreePlayMessage::Turn(learner.node("app-b")));
    learner.sends(PlayerMessage::ToEnd);
    assert_eq!(learner.report().unwrap().verdict, "Nothing breaks.");
}

#[test]
fn a_fault_that_no_task_asks_for_plays_on_and_is_told() {
    let mut learner = Learner::at("the-lock-that-expired/expiry", false);
    let crash = Action::Crash { node: learner.node("worker-a"), keep: 0 };
    learner.sends(PlayerMessage::Give(vec![Instruction::Do(crash)], None));
    learner.watches(999);
    let story = learner.0.run().lesson_state().unwrap().story_of_change(Lang::En).unwrap();
    assert!(story.starts_with("Your change") && story.ends_with("charged once."), "{story}");
}

#[test]
fn after_a_visitors_own_fault_the_first_screens_film_has_no_scripted_caption() {
    let has_caption = |learner: &Learner| learner.0.player().beat(&learner.0.cx).is_some();
    for victim in ["bank", "worker-a"] {
        let mut visitor = Learner(State::new(Lang::En, false));
        let (player, cx) = visitor.0.player_mut();
        player.play_film(cx);
        visitor.watches(3);
        assert!(has_caption(&visitor));
        let crash = Action::Crash { node: visitor.node(victim), keep: 0 };
        visitor.sends(PlayerMessage::PutFault(vec![Instruction::Do(crash)], None));
        let reloaded = Learner(restore(&save(&visitor.0), State::new(Lang::En, false)).unwrap());
        for mut visitor in [visitor, reloaded] {
            if !visitor.0.player().is_playing() {
                visitor.sends(PlayerMessage::TogglePlay);
            }
            for leg in 0..30 {
                assert!(!has_caption(&visitor), "{victim}, leg {leg}");
                visitor.watches(1);
            }
        }
    }
}

#[test]
fn a_fault_is_not_blamed_for_what_happens_anyway() {
    let mut learner = Learner::at("the-lock-that-expired/first-charge", false);
    let crash = Action::Crash { node: learner.node("redis"), keep: 0 };
    learner.sends(PlayerMessage::Give(vec![Instruction::Do(crash)], None));
    learner.sends(PlayerMessage::ToEnd);
    let story = learner.0.run().lesson_state().unwrap().story_of_change(Lang::En).unwrap();
    assert!(story.starts_with("That makes no difference") && story.ends_with("twice."), "{story}");
}

#[test]
fn an_election_without_a_deposit_is_judged_by_who_leads() {
    let mut learner = Learner::at("how-raft-works/leading", true);
    let (crash, before) =
        (Action::Crash { node: learner.node("replica-c"), keep: 0 }, learner.0.run().look().now());
    learner.sends(PlayerMessage::Give(vec![Instruction::Do(crash)], None));
    let report = learner.report().unwrap();
    assert_eq!(report.verdict, "Nothing breaks.");
    assert_eq!(report.story, "Result: 2 of 3 replicas up, and replica-a leads.");
    assert!(learner.0.run().look().now() > before);

    let cut = Learner::at("how-raft-works/same-cut", true);
    let books = cut.0.run().look().world().books();
    assert!(books.payments.len() == 2 && books.payments.iter().all(|deposit| deposit.times() == 1));
}

#[test]
fn the_last_screen_shows_the_same_two_machines_before_the_cure_and_after() {
    let learner = Learner::at("the-lock-that-expired/advice", true);
    let stills = learner.0.run().lesson_state().unwrap().ending_stills();
    for (close_up, balance) in
        faultline_pictures::stage::CloseUp::before_and_after(&stills, Lang::En)
            .iter()
            .zip(["300.00", "400.00"])
    {
        let cards = close_up.drawing((600.0, 250.0)).cards;
        let [worker, bank] = [0, 1].map(|nth| &cards[nth].spoken);
        assert!(worker.starts_with("worker-a") && worker.contains("I hold the lock"), "{worker}");
        assert!(bank.contains(&format!("alice, {balance}")), "{bank}");
    }
}

#[test]
fn next_and_previous_pass_the_same_interludes_and_a_reload_stays_at_each() {
    let way = [
        "damage/case-1",
        "damage",
        "damage/goal",
        "damage/solution",
        "fix",
        "cure",
        "fencing",
        "advice/window",
        "advice",
    ];
    let mut learner = Learner::at("the-lock-that-expired/damage/case-1", true);
    let (forth, back) = (
        way[1..].iter().map(|part| (true, part)),
        way.iter().rev().skip(1).map(|part| (false, part)),
    );
    for (onward, part) in forth.chain(back) {
        learner.sends(LessonMessage::Turn { onward });
        learner = Learner(restore(&save(&learner.0), State::new(Lang::En, true)).unwrap());
        assert_eq!(
            (learner.part().as_str(), learner.0.run().is_short_of_its_beat()),
            (*part, false)
        );
    }
}

#[test]
fn a_win_survives_a_reload_and_its_figure_replaces_the_recap() {
    let mut learner = Learner::at("setnx-then-the-lights-went-out/crash/goal", false);
    learner.sends(PlayerMessage::Seek(2));
    learner.sends(PlayerMessage::Give(
        vec![Instruction::Do(Action::Crash { node: learner.node("worker-a"), keep: 0 })],
        None,
    ));
    learner.watches(999);
    let mut learner = Learner(restore(&save(&learner.0), State::new(Lang::En, true)).unwrap());
    assert!(learner.report().unwrap().counts);
    let mut way = Vec::new();
    while learner.part() != "fix" {
        learner.sends(LessonMessage::Turn { onward: true });
        way.push(learner.part());
    }
    way.dedup();
    assert_eq!(way, ["crash/why", "crash", "refused", "damage", "fix"]);
}

#[test]
fn every_closing_challenge_goes_to_the_playground_and_its_solution_ticks_it_off() {
    let mut unsolved = Vec::new();
    for lesson in sweep(LESSONS.iter().filter(|lesson| lesson.closing().is_some())) {
        let last = lesson.part_name(lesson.script.task.parts.len());
        let mut learner = Learner::at(&format!("{}/{last}", lesson.id), true);
        learner.sends(LessonMessage::TakeClosing);
        let mut learner = Learner(restore(&save(&learner.0), State::new(Lang::En, true)).unwrap());
        assert_eq!(learner.0.cx.section(), Section::Playground);
        let task = learner.0.run().tasks().remove(0);
        assert!(task.id() == "closing" && !task.is_won(&learner.0.run().look()), "{}", lesson.id);
        learner.sends(FreePlayMessage::Approach(0));
        unsolved.extend((!task.is_won(&learner.0.run().look())).then_some(lesson.id));
    }
    assert_eq!(unsolved, [""; 0]);
}

#[test]
fn a_released_part_of_the_raft_lesson_opens_in_the_lesson_that_has_it_now() {
    let learner = Learner::at("how-raft-works/committed", true);
    assert_eq!(learner.0.route().to_string(), "learn/how-raft-replicates/committed");
}
