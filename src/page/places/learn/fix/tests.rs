use std::cell::Cell;

use faultline_engine::Instruction;
use faultline_engine::fix::Grade::{self, Broken, Fails, Holds, Undecided};
use faultline_engine::words::Lang;
use faultline_kernel::{Action, NodeId};
use faultline_lab::Runner;
use faultline_lessons::{LESSONS, own};
use faultline_protocols::ledger::Law;
use faultline_tiers::sweep;

use super::FixMessage::{self, Attack, Bring, Choose, Stop, Write};
use crate::page::shell::place::{Editor, Place};
use crate::page::shell::saved::{restore, save};
use crate::page::shell::scripts;
use crate::page::state::message::Message;
use crate::page::state::{Act, CourseAct, LabAct, OpenRun, State};

/// A lesson that ends with Fix it.
const LESSON: &str = "\
title A pause
run lock/redis
set fencing off
set ask-again 25s
at 0s submit order 42
when worker-a acquires pause worker-a 40s
play until bank charges #2
say[damage] Alice has paid twice.
goal an_order_is_charged_once
attack 1 pause of worker-a
fix[lease] Make the lease longer
with set lease 60s
fix[watchdog] Renew the lease
with set watchdog on
fix[fencing] Send a token
with set fencing on
";
const LEASE: FixMessage = Choose(0);
const WATCHDOG: FixMessage = Choose(1);
const FENCING: FixMessage = Choose(2);
pub(super) const NEXT: Act = Act::Lesson { onward: true };
const PREVIOUS: Act = Act::Lesson { onward: false };

pub(super) fn at(address: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Follow(address.into()));
    page
}

fn at_fix() -> State {
    at(&format!("learn/{}/fix", own::adopt(LESSON).unwrap().id))
}

pub(super) fn reloaded(page: &State) -> State {
    restore(&save(page), State::new(Lang::En, true)).unwrap()
}

/// Lets the worker take the page's request, and returns its last report.
fn report(page: &State, worker: &mut Runner) -> Act {
    let (mut last, now) = (worker.ask(page.judging.request.as_ref().unwrap()), Cell::new(0.0));
    while worker.is_busy() {
        last = worker.work(|| now.replace(now.get() + 1.0));
    }
    Act::Lab(LabAct::Answered(last.unwrap()))
}

impl State {
    pub(super) fn fix(&mut self, message: FixMessage) {
        self.update(Message::Fix(message));
    }

    pub(super) fn await_answer(&mut self) {
        self.act(report(self, &mut Runner::default()));
    }

    pub(super) fn grades(&self) -> Vec<Option<Grade>> {
        let rounds = self.attempts().unwrap().tried.iter().flat_map(|attempt| &attempt.rounds);
        rounds.map(|answer| Some(answer.as_ref()?.grade)).collect()
    }

    pub(super) fn charges_twice(&self) -> bool {
        self.run().look().broken().iter().any(|(law, _)| *law == Law::AN_ORDER_IS_CHARGED_ONCE)
    }
}

#[test]
fn fix_it_lies_between_the_damage_and_the_cure_in_both_directions() {
    for lesson in sweep(LESSONS.iter().filter(|lesson| lesson.fix_it().is_some())) {
        let address = format!("learn/{}/fix", lesson.id);
        let mut page = at(&address);
        assert!(page.run().lesson_state().unwrap().question(Lang::En).is_none(), "{address}");
        for (away, back) in [(PREVIOUS, NEXT), (NEXT, PREVIOUS)] {
            page.fix(Choose(0));
            let tried = page.run().look().fingerprint();
            page.act(away);
            assert!(!page.is_at_fix() && !page.is_short_of_its_beat(), "{address}");
            page.act(back);
            assert_eq!(page.route().to_string(), address);
            assert_eq!(page.run().look().fingerprint(), tried, "{address}");
        }
    }
}

#[test]
fn a_longer_lease_survives_the_same_run_and_its_attack_follows_and_lasts_through_a_reload() {
    let mut page = at_fix();
    assert!(page.charges_twice());
    page.fix(LEASE);
    assert!(!page.charges_twice());
    page.await_answer();
    assert!(page.charges_twice());
    page.act(Act::Seek(3));

    let mut page = reloaded(&page);
    assert_eq!((page.watches_attack(), page.run().look().position()), (true, 3));
    page.act(Act::Escape);
    assert_eq!(page.grades(), [Some(Broken)]);
    assert!(page.run().lesson_state().unwrap().shows_its_damage());
}

#[test]
fn a_fix_plays_from_the_start_and_next_does_not_wait_for_it() {
    let mut page = at("learn/the-lock-that-expired/fix");
    page.still = false;
    page.fix(Choose(0));
    assert_eq!((page.playing, page.run().look().position()), (true, 0));
    page.act(NEXT);
    assert_eq!(page.route().to_string(), "learn/the-lock-that-expired/cure");
}

#[test]
fn an_early_answer_waits_until_the_same_run_has_played() {
    let mut page = at_fix();
    page.still = false;
    page.fix(LEASE);
    page.await_answer();
    assert!(!page.watches_attack());
    while page.playing {
        page.act(Act::Tick);
    }
    assert!(page.watches_attack() && page.charges_twice());
}

#[test]
fn a_late_answer_is_not_taken_for_another_fix_and_every_pick_gets_its_own() {
    let mut page = at_fix();
    page.fix(WATCHDOG);
    let late = report(&page, &mut Runner::default());
    page.fix(LEASE);
    page.act(late);
    assert_eq!(page.grades(), [None, None]);
    page.await_answer();
    assert_eq!(page.grades(), [None, Some(Broken)]);
    let mut page = reloaded(&page);
    page.await_answer();
    assert_eq!(page.grades(), [Some(Fails), Some(Broken)]);
}

#[test]
fn a_harder_attack_that_is_stopped_decides_nothing_and_can_begin_again() {
    let (mut page, mut worker) = (at_fix(), Runner::default());
    page.fix(FENCING);
    page.await_answer();
    page.fix(Attack);
    worker.ask(page.judging.request.as_ref().unwrap());
    page.fix(Stop);
    page.act(report(&page, &mut worker));
    assert_eq!(page.grades(), [Some(Holds), Some(Undecided)]);
    page.fix(Attack);
    assert_eq!(page.grades(), [Some(Holds), None]);
}

#[test]
fn a_worker_that_did_not_start_is_asked_again_only_by_the_learner() {
    let mut page = at_fix();
    page.fix(WATCHDOG);
    let asked = page.judging.request.clone();
    page.act(Act::Lab(LabAct::Failed));
    assert_eq!(page.judging.request, asked);
    page.fix(Attack);
    assert_ne!(page.judging.request, asked);
}

#[test]
fn answers_outlast_another_lesson_and_are_not_shown_to_a_class() {
    let mut page = at_fix();
    let address = page.route().to_string();
    page.fix(WATCHDOG);
    page.act(Act::Follow("learn/double-spend".into()));
    page.await_answer();
    page.act(Act::Follow(address.replace("learn", "teach")));
    assert_eq!(page.grades(), []);
    page.act(Act::Follow(address));
    assert_eq!(page.grades(), [Some(Fails)]);
}

#[test]
fn a_changed_lesson_keeps_all_picks_and_judges_again_those_that_it_still_offers() {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Open(OpenRun(scripts::open(Lang::En, LESSON).ok().unwrap().0)));
    assert!(!page.is_at_end());
    page.act(NEXT);
    assert!(page.is_at_end());
    for pick in [FENCING, WATCHDOG] {
        page.fix(pick);
    }
    page.await_answer();
    let changed = save(&page).replace("fix[fencing]", "fix[token]");
    let mut page = restore(&changed, State::new(Lang::En, true)).unwrap();
    assert_eq!(page.grades(), [None, None]);
    let attempts = page.attempts().unwrap();
    assert_eq!(attempts.chosen.as_deref(), Some("watchdog"));
    assert_eq!([&attempts.retired, &attempts.new], [&["fencing"], &["token"]]);
    page.await_answer();
    assert_eq!(page.grades(), [None, Some(Fails)]);
}

/// Opens `LESSON` as the user's own script, at Fix it.
fn own_script_at_fix() -> State {
    let mut page = State::new(Lang::En, true);
    page.act(Act::Open(OpenRun(scripts::open(Lang::En, LESSON).ok().unwrap().0)));
    page.act(NEXT);
    page
}

fn after_an_edit(page: &State, old: &str, new: &str) -> State {
    restore(&save(page).replace(old, new), State::new(Lang::En, true)).unwrap()
}

#[test]
fn a_watched_attack_ends_when_the_changed_fix_stands_it() {
    let mut page = own_script_at_fix();
    page.fix(LEASE);
    page.await_answer();
    let mut page = after_an_edit(&page, "with set lease 60s", "with set key per-order");
    assert!(page.watches_attack() && page.charges_twice());
    page.await_answer();
    assert_eq!(page.grades(), [Some(Holds)]);
    assert!(!page.watches_attack() && !page.charges_twice());
}

#[test]
fn a_fault_made_by_hand_in_the_run_of_a_fix_is_kept() {
    let mut page = at_fix();
    page.fix(LEASE);
    page.act(Act::Seek(2));
    page.act(Act::Give(vec![Instruction::Do(Action::Pause(NodeId(2)))], None));
    let made = page.run().look().fingerprint();
    let mut page = reloaded(&page);
    page.fix(WATCHDOG);
    let kept: Vec<_> = page.runs.iter().filter(|run| run.place == Place::Playground).collect();
    assert_eq!((kept.len(), kept[0].look().fingerprint()), (1, made));
}

#[test]
fn an_own_fix_keeps_its_draft_and_meets_the_same_attack() {
    let mut page = at_fix();
    let address = page.route().to_string();
    page.fix(Write);
    assert_eq!(page.editor_shown(), Some(Editor::Python));
    let draft = page.text_in(Editor::Python).replace("30", "60");
    page.act(Act::Code(draft.clone()));
    page.act(Act::Follow(address.clone()));
    page.fix(Write);

    let mut page = reloaded(&page);
    assert_eq!(page.text_in(Editor::Python), draft);
    page.fix(Bring(draft));
    assert_eq!((page.route().to_string(), page.charges_twice()), (address, false));
    page.await_answer();
    assert_eq!(page.grades(), [Some(Broken)]);
}

/// Presents Fix it to a class with 9 hands for the token and 3 for the lease.
fn after_a_vote() -> State {
    let mut page = at_fix();
    for act in [
        Act::Present,
        Act::CountHands,
        Act::Vote { choice: 0, count: 3 },
        Act::Vote { choice: 2, count: 9 },
    ] {
        page.act(act);
    }
    page
}

#[test]
fn the_search_attacks_the_winner_first_and_the_phones_hear_the_answers_last() {
    let mut page = after_a_vote();
    let on_stage = |page: &State| {
        (page.attempts().unwrap().chosen.clone().unwrap_or_default(), page.watches_attack())
    };
    let slides = [("", false), ("fencing", false), ("lease", true), ("watchdog", false)];
    for (fix, is_attack) in slides {
        page.act(NEXT);
        if page.grades().contains(&None) {
            page.await_answer();
        }
        assert_eq!(on_stage(&page), (fix.into(), is_attack));
        assert!(page.shown().unwrap().truth.is_empty());
    }
    page.act(NEXT);
    assert_eq!(page.shown().unwrap().truth, [2]);
    assert_eq!(page.teach.results[0].row(Lang::En)[2..], ["Send a token", "12", "75"]);
    for (fix, is_attack) in slides.into_iter().rev() {
        page.act(PREVIOUS);
        assert_eq!(on_stage(&page), (fix.into(), is_attack));
    }
}

#[test]
fn a_late_answer_adds_no_slide_to_the_way_back() {
    let mut page = at_fix();
    for act in [Act::Present, NEXT, NEXT, NEXT, NEXT] {
        page.act(act);
    }
    page.await_answer();
    assert_eq!(page.grades(), [Some(Broken), None, None]);
    for fix in ["fencing", "watchdog", "lease"] {
        page.act(PREVIOUS);
        assert_eq!(page.attempts().unwrap().chosen.as_deref(), Some(fix));
        assert_eq!(page.watches_attack(), fix == "lease");
    }
}

#[test]
fn votes_on_the_fixes_outlive_a_reload_but_not_their_class() {
    let mut page = reloaded(&after_a_vote());
    assert_eq!(page.open_tally().unwrap().votes, [3, 0, 9]);
    let fix_it = page.route();
    page.act(Act::Course(CourseAct::Present));
    page.go(&fix_it);
    assert_eq!(page.open_tally().unwrap().votes, [0; 3]);
}

#[test]
fn a_vote_on_changed_fixes_has_a_row_of_its_own() {
    let mut page = own_script_at_fix();
    page.count_hands(2, 9);
    let first = r"fix[key] Use one key\nwith set key per-order\nfix[lease]";
    let mut page = after_an_edit(&page, "fix[lease]", first);
    page.count_hands(0, 3);
    let votes = Vec::from_iter(page.teach.results.iter().map(|tally| &tally.votes[..]));
    assert_eq!(votes, [&[0, 0, 9][..], &[3, 0, 0, 0]]);
}
