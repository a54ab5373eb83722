//! Tests that verdicts, sliders and Compare keep the user's fault, and claim no more than the run shows.

use faultline_engine::Script;
use faultline_engine::explain::what_if::{Dial, Sweep};
use faultline_engine::words::what_if::ending_among;
use faultline_player::questions::comparison::{CompareMessage, compared};

use super::*;
use crate::page::shell::saved;

fn played(script: &str) -> Page {
    let mut page = Page::of("lock/redis");
    let script = Script::parse(&format!("{script}\nplay until quiet")).unwrap();
    page.0.send(PlayerMessage::Open(Box::new(Run::new(script.play().timeline))));
    page
}

fn lock(fencing: &str, fault: &str) -> Page {
    played(&format!(
        "run lock/redis\nset fencing {fencing}\nset ask-again 25s\nat 0s submit order 42\n{fault}"
    ))
}

fn sweep_of(run: &Timeline, name: &str) -> Sweep {
    Sweep::with_returns(run).into_iter().find(|sweep| sweep.dial.name(run) == name).unwrap()
}

fn bank_cut_off(lasts: Option<Span>) -> Page {
    let mut page = Page::of("commit/three-phase");
    (0..3).for_each(|_| page.0.send(PlayerMessage::Step));
    let wall = Partition::around(page.node("bank-south"), &page.run().world().machines());
    let cuts = wall.cuts().map(|(from, to)| Instruction::Do(Action::Cut(from, to)));
    page.0.send(PlayerMessage::Give(cuts.collect(), lasts));
    page
}

fn assert_bank_is_cut_off(run: &Timeline) {
    let world = run.branch().world(run.len());
    let bank = world.names().iter().position(|name| name == "bank-south").unwrap();
    let wall = Partition::around(NodeId(bank as u8), &world.machines());
    assert!(wall.cuts().all(|cut| world.cuts().contains(&cut)), "{:?}", world.names());
}

#[test]
fn a_bank_stays_cut_off_among_more_banks() {
    let page = bank_cut_off(None);
    let dial = sweep_of(&page.run(), "banks").dial;
    for banks in 4..=faultline_tiers::by_tier(4, 7) {
        assert_bank_is_cut_off(&dial.turn(&page.run(), banks));
    }
}

#[test]
#[ignore = "thorough"]
fn a_bank_stays_cut_off_under_another_protocol() {
    let mut page = bank_cut_off(None);
    page.0.send(FreePlayMessage::Protocol("commit/paxos-commit".into()));
    assert_eq!(page.run().setup().entry.id, "paxos-commit");
    assert_bank_is_cut_off(&page.run());
    assert_eq!(page.0.cx.notice(), None);
}

#[test]
fn a_partition_has_one_slider() {
    let page = bank_cut_off(Some(Span::s(20)));
    let mut sweeps = Sweep::with_returns(&page.run());
    sweeps.retain(|sweep| matches!(sweep.dial, Dial::Fault(..)));
    assert_eq!(sweeps.len(), 1);
    assert!(sweeps[0].dial.turn(&page.run(), 1_000).now() < Span::s(20));
}

#[test]
fn a_fault_without_a_counterpart_is_named_and_not_green() {
    let mut page = played(
        "run lock/redis\nset work 40s\nset fencing off\nset watchdog off\nat 0s submit order 42\nwhen worker-b acquires pause worker-b 1s",
    );
    let mut sweep = sweep_of(&page.run(), "work");
    assert!(sweep.go_on(&page.run()));
    assert!(sweep.is_inconclusive(sweep.least));
    let ending = ending_among(Lang::En, &sweep, &sweep.stretches()[0]);
    assert_eq!(ending, "Order 42 charged once; a fault did not happen here");

    page.play(FreePlayMessage::Set("work", "2s".into()));
    assert!(page.0.run().lacks_a_fault && page.0.cx.notice().is_some());
    page.0.send(CompareMessage::WithRunBefore);
    let verdict = compared(page.0.player()).unwrap().outcome(1, Lang::En).line();
    assert_eq!(verdict, "Order 42 charged once · fault did not happen here: pause worker-b");
}

#[test]
fn a_worker_that_is_still_paused_is_named_and_charges_when_woken() {
    let mut page = lock("off", "play 6 steps\npause worker-a");
    assert_eq!(narrate::still_paused(Lang::En, &page.run()).unwrap(), "worker-a is still paused");
    assert!(cures::unharmed_end(&page.run()).is_none());
    page.0.send(FreePlayMessage::Wake(page.node("worker-a")));
    assert_eq!((page.charges(), page.run().left_paused()), (2, vec![]));
}

#[test]
fn no_setting_is_credited_if_the_worker_finishes_in_time() {
    for fencing in ["on", "off"] {
        let page = lock(fencing, "when worker-a acquires pause worker-a 27s");
        for mistakes in cures::avoided_mistakes(page.run().setup()) {
            assert_eq!(harm_prevented(&page.run(), mistakes), None);
        }
    }
}

#[test]
fn a_missing_fault_is_remembered_after_undo_and_a_reload() {
    let mut page = lock("on", "play 6 steps\ncrash redis");
    page.play(FreePlayMessage::Protocol("lock/none".into()));
    page.give(Action::Pause(page.node("bank")), None);
    for is_lacking in [true, true, false] {
        page.0 = saved::restore(&saved::save(&page.0), State::new(Lang::En, true)).unwrap();
        assert_eq!(page.0.run().lacks_a_fault, is_lacking);
        page.play(FreePlayMessage::Undo);
    }
}
