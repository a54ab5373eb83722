//! Steps off a draft's straight path. None may lose the draft, or make it a dead end.

use faultline_engine::Instruction;
use faultline_engine::explain::weak_spots::{Spot, SpotFault, SpotTarget};
use faultline_kernel::{Action, NodeId, Span};
use faultline_lab::message::Topic;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::questions::comparison::CompareMessage;
use faultline_player::questions::fixes::{FixesMessage, fix_list};
use faultline_player::questions::weak_spots::{ShownMap, SpotsMessage};

use super::progress::MistakeStanding::{Fixed, Found, Judging, NotFound};
use super::tests::{answer, faults, find, fix, judge, node, open, reloaded, screen, standings};
use super::*;
use crate::page::shell::saved;
use crate::page::shell::state::State;
use crate::page::shell::tests::player::run_link::shows;
use crate::page::shell::tests::questions::fixes::ListedFacts;

pub(super) const WALLET: &str = "wallet/check-then-debit";

pub(super) fn is_aside(page: &State) -> bool {
    screen(page).is_aside(page.run())
}

/// Opens the Redis draft at the double charge.
fn double_charge() -> State {
    let mut page = open("lock/redis");
    find(&mut page, 0);
    page
}

#[test]
fn paxos_commit_opens_beside_the_draft_of_two_phase_commit_and_leads_back() {
    let mut page = open("commit/two-phase");
    page.send(PlayerMessage::ToEnd);
    let crash = Action::Crash { node: node(&page, "transfers"), keep: 0 };
    page.send(PlayerMessage::PutFault(vec![Instruction::Do(crash)], None));
    fix(&mut page, "paxos-commit");
    for mut page in [reloaded(&page), page] {
        page.send(FreePlayMessage::BeginAgain);
        assert!(is_aside(&page) && screen(&page).standing == screen(&page).first);
        page.send(DraftMessage::Return);
        assert_eq!(page.run().look().setup().entry.id, "two-phase");
        find(&mut page, 0);
        assert_eq!(standings(&page), [Found, NotFound]);
    }
}

#[test]
fn the_next_fix_counts_after_back_after_watch_and_after_going_on_with_the_upper_run() {
    let back: fn(&mut State) = |page| {
        let why = page.picture_address().unwrap();
        fix(page, "fencing on");
        page.send(PageMessage::Follow(why));
        assert!(asked_why(page.player()).is_some());
    };
    let watch: fn(&mut State) = |page| {
        answer(page, Topic::Fixes);
        let list = fix_list(page.player(), &page.cx).unwrap();
        let nth = list.setups().position(|setup| setup.settings.is("recheck", "on"));
        page.send(FixesMessage::Watch(nth.unwrap()));
        assert!(is_aside(page));
    };
    let adopt: fn(&mut State) = |page| {
        fix(page, "recheck on");
        page.send(CompareMessage::WithRunBefore);
        page.send(CompareMessage::Adopt);
        assert!(page.run().look().setup().settings.is("recheck", "off"));
    };
    for detour in [back, watch, adopt] {
        let mut page = double_charge();
        page.send(DraftMessage::SeeWhy);
        detour(&mut page);
        judge(&mut page);
        assert_eq!(standings(&page), [Found, NotFound]);
        fix(&mut page, "fencing on");
        assert_eq!(standings(&page), [Fixed, NotFound]);
    }
}

#[test]
fn the_right_fix_after_the_mutex_finishes_the_wallet() {
    for breaks_it_again in [false, true] {
        let mut page = open(WALLET);
        find(&mut page, 0);
        fix(&mut page, "process-mutex");
        judge(&mut page);
        assert_eq!(standings(&page), [Found]);
        if breaks_it_again {
            find(&mut page, 0);
            assert_eq!(page.cx.notice(), None);
        }
        fix(&mut page, "guarded-update");
        judge(&mut page);
        assert!(standings(&page) == [Fixed] && !is_aside(&page));
    }
}

#[test]
fn the_card_breaks_again_after_a_key_that_is_looked_up_first() {
    let mut page = open("commit/card");
    find(&mut page, 0);
    fix(&mut page, "key-check looked-up-first");
    judge(&mut page);
    assert_eq!(standings(&page), [Found, NotFound]);
    find(&mut page, 0);
    assert!(matches!(page.cx.notice(), None | Some(Notice::Told(_))), "{:?}", page.cx.notice());
    fix(&mut page, "");
    assert_eq!(standings(&page), [Fixed, NotFound]);
}

#[test]
fn no_row_of_weak_spots_fixes_a_mistake() {
    let mut page = open("lock/redis");
    page.send(SpotsMessage::Open);
    for nth in page.player().panel::<ShownMap>().unwrap().listed_fixes() {
        page.send(SpotsMessage::Fix(nth));
        assert_eq!(standings(&page), [NotFound; 2]);
        page.send(DraftMessage::Return);
        page.send(SpotsMessage::Open);
    }
    assert!(page.cx.progress.drafts.is_empty());
}

#[test]
fn the_damage_of_a_weak_spot_is_found_only_once_one_asks_why() {
    let watch = |(step, node): (usize, u8)| {
        let mut page = open("lock/redis");
        page.send(SpotsMessage::Open);
        page.send(SpotsMessage::Try(SpotFault::Pause(Span::ms(45_000))));
        page.send(SpotsMessage::Watch(0, Spot::new(step, node, SpotTarget::Lane)));
        page.send(PlayerMessage::Seek(usize::MAX));
        assert!(page.cx.progress.drafts.is_empty());
        page.send(DraftMessage::SeeWhy);
        standings(&page).contains(&Found)
    };
    assert!((3..12).flat_map(|step| (1..4).map(move |node| (step, node))).any(watch));
}

#[test]
fn a_move_that_a_fix_makes_needless_is_no_error() {
    for right in ["guarded-update", "for-update", "isolation serializable"] {
        let mut page = open(WALLET);
        for app in [0, 1, 0, 0, 1, 0, 1, 1] {
            page.send(FreePlayMessage::Turn(NodeId(app)));
        }
        fix(&mut page, right);
        assert_eq!((&page.cx.notice(), page.run().lacks_a_fault), (&None, false), "{right}");
        judge(&mut page);
        assert_eq!(standings(&page), [Fixed], "{right}");
    }
}

#[test]
fn a_free_setting_leaves_the_draft_openly_with_the_run_and_leads_back() {
    let mut page = double_charge();
    page.send(FreePlayMessage::Set("fencing", "on".into()));
    assert!(page.playground.open_draft_screen().is_none() && faults(&page) == 1);
    assert!(view::left_note(page.run(), Lang::En).is_some());
    page.send(DraftMessage::Return);
    assert!(!is_aside(&page) && faults(&page) == 1);
    assert_eq!(standings(&page), [Found, NotFound]);
}

#[test]
fn a_fix_that_is_quicker_than_its_verdict_waits_for_it_also_after_a_reload() {
    for protocol in ["lock/etcd", "lock/redisson"] {
        let mut page = open(protocol);
        find(&mut page, 0);
        assert_eq!(page.cx.notice(), None);
        fix(&mut page, "");
        let fixed = page.run().look().setup().clone();
        for mut page in [reloaded(&page), page] {
            assert!(standings(&page) == [Judging] && shows(&page, "Trying to break your fix"));
            assert!(!shows(&page, "Not fixed yet") && !shows(&page, "Break it again"));
            judge(&mut page);
            assert!(standings(&page) == [Fixed] && screen(&page).standing == fixed, "{protocol}");
        }
    }
}

#[test]
fn a_fix_without_a_verdict_outlasts_the_next_hint_and_a_worker_that_fails() {
    let mut page = double_charge();
    fix(&mut page, "key per-order");
    page.send(PageMessage::Worker(None));
    assert!(shows(&page, "The search could not start."));
    find(&mut page, 1);
    page.send(DraftMessage::Retry);
    judge(&mut page);
    assert_eq!(standings(&page), [Fixed, Found]);
}

#[test]
fn undo_takes_a_fix_back_after_a_reload_also_in_released_sessions() {
    let mut page = double_charge();
    fix(&mut page, "fencing on");
    let released = ["ef356f5/draft-half", "693f8a5/learner"].map(|name| {
        let text = std::fs::read_to_string(format!("tests/data/released/{name}.session")).unwrap();
        saved::restore(&text, State::new(Lang::En, true)).unwrap()
    });
    for mut page in released.into_iter().chain([reloaded(&reloaded(&page))]) {
        assert_eq!(standings(&page), [Fixed, NotFound]);
        page.send(FreePlayMessage::Undo);
        assert!(standings(&page) == [Found, NotFound] && !is_aside(&page));
        assert!(shows(&page, "Order 42 charged twice"));
    }
}

#[test]
fn both_undos_bring_back_the_run_and_the_progress_of_a_draft_that_was_begun_again() {
    let mut page = double_charge();
    fix(&mut page, "fencing on");
    page.send(DraftMessage::Reset);
    let Some(Notice::Deleted(_, at)) = page.cx.notice() else { panic!("no offer of Undo") };
    for undo in [AnyMessage::from(PageMessage::Undelete(at)), FreePlayMessage::Undo.into()] {
        let mut page = reloaded(&page);
        page.send(undo);
        assert!(standings(&page) == [Fixed, NotFound] && faults(&page) == 1 && !is_aside(&page));
        page.send(FreePlayMessage::Undo);
        assert_eq!(standings(&page), [Found, NotFound]);
    }
}

#[test]
fn undoing_a_new_beginning_brings_back_the_old_fix_and_keeps_the_new_find() {
    let mut page = double_charge();
    fix(&mut page, "fencing on");
    page.send(DraftMessage::Reset);
    find(&mut page, 1);
    find(&mut page, 0);
    fix(&mut page, "fencing on");
    for _ in 0..4 {
        page.send(FreePlayMessage::Undo);
    }
    assert_eq!((standings(&page), is_aside(&page)), (vec![Fixed, Found], false));
}

#[test]
fn no_heading_names_the_settings_that_a_draft_begins_with() {
    let mut page = double_charge();
    assert_eq!(page.run().subject(Lang::En), "Redis lock · First draft");
    page.send(SpotsMessage::Open);
    assert!(shows(&page, "Redis lock · First draft") && !shows(&page, "SETNX, then"));
    page.send(SpotsMessage::Close);
    fix(&mut page, "fencing on");
    assert_eq!(page.run().subject(Lang::En), "Redis lock · First draft · Fencing tokens: on");
}

#[test]
fn one_is_the_scheduler_only_while_a_statement_can_run() {
    let mut page = open(WALLET);
    assert!(shows(&page, "You are the scheduler"));
    page.send(PlayerMessage::ToEnd);
    page.send(PlayerMessage::ToStart);
    assert!(shows(&page, "No statement can run at this step."));
}

#[test]
fn undo_takes_a_fix_back_after_it_has_taken_back_a_new_seed() {
    let mut page = double_charge();
    fix(&mut page, "fencing on");
    page.send(FreePlayMessage::NextSeed);
    for standing in [Fixed, Found] {
        page.send(FreePlayMessage::Undo);
        assert!(standings(&page) == [standing, NotFound] && !is_aside(&page));
    }
}

#[test]
fn a_late_verdict_counts_neither_in_a_draft_that_was_begun_again_nor_in_another() {
    let other =
        AnyMessage::from(PageMessage::Follow("playground/wallet/read-check-write/draft".into()));
    for onward in [DraftMessage::Reset.into(), other] {
        let mut page = open(WALLET);
        find(&mut page, 0);
        fix(&mut page, "guarded-update");
        let late = page.cx.jobs.request(Topic::Draft).unwrap();
        page.send(onward);
        super::tests::reports(&late)
            .into_iter()
            .for_each(|report| page.send(PageMessage::Worker(Some(report))));
        assert_eq!(standings(&page), [NotFound]);
    }
}
