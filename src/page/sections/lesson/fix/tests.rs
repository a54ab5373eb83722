use std::cell::Cell;

use faultline_arenas::ledger::Law;
use faultline_engine::Instruction;
use faultline_engine::fix::Grade::{self, Broken, Fails, Holds, Undecided};
use faultline_engine::words::Lang;
use faultline_kernel::{Action, NodeId};
use faultline_lab::Runner;
use faultline_lab::message::Topic;
use faultline_lessons::{LESSONS, own};
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::{PlayerMessage, scripts};
use faultline_tiers::sweep;

use super::FixMessage::{self, Attack, Choose, Stop, Write};
use crate::page::sections::code::CodeMessage;
use crate::page::sections::lesson::LessonMessage;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::teach::TeachMessage;
use crate::page::shell::saved::{restore, save};
use crate::page::shell::state::State;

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
pub(super) const NEXT: LessonMessage = LessonMessage::Turn { onward: true };
const PREVIOUS: LessonMessage = LessonMessage::Turn { onward: false };

pub(super) fn at(address: &str) -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PageMessage::Follow(address.into()));
    page
}

fn at_fix() -> State {
    at(&format!("learn/{}/fix", own::adopt(LESSON).unwrap().id))
}

pub(super) fn reloaded(page: &State) -> State {
    restore(&save(page), State::new(Lang::En, true)).unwrap()
}

/// Lets the worker take the page's request, and returns its last report.
fn report(page: &State, worker: &mut Runner) -> PageMessage {
    let (mut last, now) = (worker.ask(&page.cx.jobs.request(Topic::Fix).unwrap()), Cell::new(0.0));
    while worker.is_busy() {
        last = worker.work(|| now.replace(now.get() + 1.0));
    }
    PageMessage::Worker(Some(last.unwrap()))
}

impl State {
    pub(super) fn fix(&mut self, message: FixMessage) {
        self.send(message);
    }

    pub(super) fn await_answer(&mut self) {
        self.send(report(self, &mut Runner::default()));
    }

    pub(super) fn grades(&self) -> Vec<Option<Grade>> {
        let rounds = self
            .run_screen()
            .attempts(&self.cx)
            .unwrap()
            .tried
            .iter()
            .flat_map(|attempt| &attempt.rounds);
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
            page.send(away);
            assert!(!page.run().is_at_fix() && !page.run().is_short_of_its_beat(), "{address}");
            page.send(back);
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
    page.send(PlayerMessage::Seek(3));

    let mut page = reloaded(&page);
    assert_eq!(
        (page.run_screen().watches_attack(&page.cx), page.run().look().position()),
        (true, 3)
    );
    page.send(PageMessage::Escape);
    assert_eq!(page.grades(), [Some(Broken)]);
    assert!(page.run().lesson_state().unwrap().shows_its_damage());
}

#[test]
fn a_fix_plays_from_the_start_and_next_does_not_wait_for_it() {
    let mut page = at("learn/the-lock-that-expired/fix");
    page.cx.window.reduces_motion = false;
    page.fix(Choose(0));
    assert_eq!((page.player().is_playing(), page.run().look().position()), (true, 0));
    page.send(NEXT);
    assert_eq!(page.route().to_string(), "learn/the-lock-that-expired/cure");
}

#[test]
fn an_early_answer_waits_until_the_same_run_has_played() {
    let mut page = at_fix();
    page.cx.window.reduces_motion = false;
    page.fix(LEASE);
    page.await_answer();
    assert!(!page.run_screen().watches_attack(&page.cx));
    while page.player().is_playing() {
        page.send(PlayerMessage::Tick);
    }
    assert!(page.run_screen().watches_attack(&page.cx) && page.charges_twice());
}

#[test]
fn a_late_answer_is_not_taken_for_another_fix_and_every_pick_gets_its_own() {
    let mut page = at_fix();
    page.fix(WATCHDOG);
    let late = report(&page, &mut Runner::default());
    page.fix(LEASE);
    page.send(late);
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
    worker.ask(&page.cx.jobs.request(Topic::Fix).unwrap());
    page.fix(Stop);
    page.send(report(&page, &mut worker));
    assert_eq!(page.grades(), [Some(Holds), Some(Undecided)]);
    page.fix(Attack);
    assert_eq!(page.grades(), [Some(Holds), None]);
}

#[test]
fn a_worker_that_did_not_start_is_asked_again_only_by_the_learner() {
    let mut page = at_fix();
    page.fix(WATCHDOG);
    let asked = page.cx.jobs.request(Topic::Fix);
    page.send(PageMessage::Worker(None));
    assert_eq!(page.cx.jobs.request(Topic::Fix), asked);
    page.fix(Attack);
    assert_ne!(page.cx.jobs.request(Topic::Fix), asked);
}

#[test]
fn answers_outlast_another_lesson_and_are_not_shown_to_a_class() {
    let mut page = at_fix();
    let address = page.route().to_string();
    page.fix(WATCHDOG);
    page.send(PageMessage::Follow("learn/double-spend".into()));
    page.await_answer();
    page.send(PageMessage::Follow(address.replace("learn", "teach")));
    assert_eq!(page.grades(), []);
    page.send(PageMessage::Follow(address));
    assert_eq!(page.grades(), [Some(Fails)]);
}

#[test]
fn a_changed_lesson_keeps_all_picks_and_judges_again_those_that_it_still_offers() {
    let mut page = State::new(Lang::En, true);
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, LESSON).ok().unwrap().0)));
    assert!(!page.run().is_at_end());
    page.send(NEXT);
    assert!(page.run().is_at_end());
    for pick in [FENCING, WATCHDOG] {
        page.fix(pick);
    }
    page.await_answer();
    let changed = save(&page).replace("fix[fencing]", "fix[token]");
    let mut page = restore(&changed, State::new(Lang::En, true)).unwrap();
    assert_eq!(page.grades(), [None, None]);
    let attempts = page.run_screen().attempts(&page.cx).unwrap();
    assert_eq!(attempts.chosen.as_deref(), Some("watchdog"));
    assert_eq!([&attempts.retired, &attempts.new], [&["fencing"], &["token"]]);
    page.await_answer();
    assert_eq!(page.grades(), [None, Some(Fails)]);
}

/// Opens `LESSON` as the user's own script, at Fix it.
fn own_script_at_fix() -> State {
    let mut page = State::new(Lang::En, true);
    page.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, LESSON).ok().unwrap().0)));
    page.send(NEXT);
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
    assert!(page.run_screen().watches_attack(&page.cx) && page.charges_twice());
    page.await_answer();
    assert_eq!(page.grades(), [Some(Holds)]);
    assert!(!page.run_screen().watches_attack(&page.cx) && !page.charges_twice());
}

#[test]
fn a_fault_made_by_hand_in_the_run_of_a_fix_is_kept() {
    let mut page = at_fix();
    page.fix(LEASE);
    page.send(PlayerMessage::Seek(2));
    page.send(PlayerMessage::Give(vec![Instruction::Do(Action::Pause(NodeId(2)))], None));
    let made = page.run().look().fingerprint();
    let mut page = reloaded(&page);
    page.fix(WATCHDOG);
    let kept: Vec<_> = page
        .cx
        .runs
        .iter()
        .map(|(_, run)| run)
        .filter(|run| run.section == Section::Playground)
        .collect();
    assert_eq!((kept.len(), kept[0].look().fingerprint()), (1, made));
}

#[test]
fn an_own_fix_keeps_its_draft_and_meets_the_same_attack() {
    let mut page = at_fix();
    let address = page.route().to_string();
    page.fix(Write);
    assert_eq!(page.editor_shown().map(|_| page.cx.section()), Some(Section::Code(Editor::Python)));
    let draft = page.code[Editor::Python as usize].text(Lang::En).replace("30", "60");
    page.send(CodeMessage::Write(Editor::Python, Some(draft.clone())));
    page.send(PageMessage::Follow(address.clone()));
    page.fix(Write);

    let mut page = reloaded(&page);
    assert_eq!(page.code[Editor::Python as usize].text(Lang::En), draft);
    page.send(CodeMessage::BringFix(Editor::Python, draft));
    assert_eq!((page.route().to_string(), page.charges_twice()), (address, false));
    page.await_answer();
    assert_eq!(page.grades(), [Some(Broken)]);
}

/// Presents Fix it to a class with 9 hands for the token and 3 for the lease.
fn after_a_vote() -> State {
    let mut page = at_fix();
    page.send(PageMessage::Present);
    for message in [
        ClassMessage::CountHands,
        ClassMessage::Vote { choice: 0, count: 3 },
        ClassMessage::Vote { choice: 2, count: 9 },
    ] {
        page.send(message);
    }
    page
}

#[test]
fn the_search_attacks_the_winner_first_and_the_phones_hear_the_answers_last() {
    let mut page = after_a_vote();
    let on_stage = |page: &State| {
        (
            page.run_screen().attempts(&page.cx).unwrap().chosen.clone().unwrap_or_default(),
            page.run_screen().watches_attack(&page.cx),
        )
    };
    let slides = [("", false), ("fencing", false), ("lease", true), ("watchdog", false)];
    for (fix, is_attack) in slides {
        page.send(NEXT);
        if page.grades().contains(&None) {
            page.await_answer();
        }
        assert_eq!(on_stage(&page), (fix.into(), is_attack));
        assert!(page.run_screen().shown(&page.cx).unwrap().truth.is_empty());
    }
    page.send(NEXT);
    assert_eq!(page.run_screen().shown(&page.cx).unwrap().truth, [2]);
    assert_eq!(page.cx.progress.results[0].row(Lang::En)[2..], ["Send a token", "12", "75"]);
    for (fix, is_attack) in slides.into_iter().rev() {
        page.send(PREVIOUS);
        assert_eq!(on_stage(&page), (fix.into(), is_attack));
    }
}

#[test]
fn a_late_answer_adds_no_slide_to_the_way_back() {
    let mut page = at_fix();
    page.send(PageMessage::Present);
    [NEXT; 4].into_iter().for_each(|press| page.send(press));
    page.await_answer();
    assert_eq!(page.grades(), [Some(Broken), None, None]);
    for fix in ["fencing", "watchdog", "lease"] {
        page.send(PREVIOUS);
        assert_eq!(page.run_screen().attempts(&page.cx).unwrap().chosen.as_deref(), Some(fix));
        assert_eq!(page.run_screen().watches_attack(&page.cx), fix == "lease");
    }
}

#[test]
fn votes_on_the_fixes_outlive_a_reload_but_not_their_class() {
    let mut page = reloaded(&after_a_vote());
    assert_eq!(page.run_screen().open_tally(&page.cx).unwrap().votes, [3, 0, 9]);
    let fix_it = page.route();
    page.send(TeachMessage::Present(page.cx.progress.followed.clone()));
    page.send(PageMessage::Go(fix_it));
    assert_eq!(page.run_screen().open_tally(&page.cx).unwrap().votes, [0; 3]);
}

#[test]
fn a_vote_on_changed_fixes_has_a_row_of_its_own() {
    let mut page = own_script_at_fix();
    page.send(ClassMessage::Vote { choice: 2, count: 9 });
    let first = r"fix[key] Use one key\nwith set key per-order\nfix[lease]";
    let mut page = after_an_edit(&page, "fix[lease]", first);
    page.send(ClassMessage::Vote { choice: 0, count: 3 });
    let votes = Vec::from_iter(page.cx.progress.results.iter().map(|tally| &tally.votes[..]));
    assert_eq!(votes, [&[0, 0, 9][..], &[3, 0, 0, 0]]);
}
