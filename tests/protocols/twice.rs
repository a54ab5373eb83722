//! Work that is done twice without a crash: a second click, a job on two servers, a step after its compensation.

use faultline_arenas::ledger::Settlement;
use faultline_engine::Timeline;
use faultline_engine::catalog;
use faultline_engine::explore::{
    Bounds, Fault, Faults, Outcome, Question, at_the_start, explore, with_second_click,
};
use faultline_engine::script::Script;
use faultline_kernel::NodeId;

const DOUBLE_CLICK: &str = "at 0s submit order 42\nat 200ms submit order 42";
const CLICK_AFTER_ANSWER: &str = "at 0s submit order 42\nat 20s submit order 42";

fn play(run: &str, rules: &str) -> Timeline {
    let text = format!("run {run}\n{rules}\nplay until quiet\n");
    let performance = Script::parse(&text).expect(&text).play();
    assert!(performance.error.is_none() && performance.unmet.is_empty(), "{text}");
    performance.timeline
}

fn alice(run: &Timeline) -> String {
    run.world().books().accounts[0].balance.to_string()
}

fn broken(run: &Timeline) -> Vec<&'static str> {
    run.broken().iter().map(|(law, _)| law.name).collect()
}

/// Returns the fewest faults that break one of the laws, or `None` if the search is exhausted.
fn search(run: &str, laws: &[&str], bounds: Bounds, clicks_twice: bool) -> Option<u8> {
    let setup = Script::parse(&format!("run {run}")).expect(run).setup;
    let from = at_the_start(&setup, bounds.way);
    let from = if clicks_twice { with_second_click(from).expect(run) } else { from };
    let laws: Vec<_> = laws.iter().map(|name| catalog::law(name).expect(name)).collect();
    let bounds = Bounds { within: Bounds::outlasting(&setup), any_time: clicks_twice, ..bounds };
    match explore(&from, &Question::new(bounds, &laws)).finish().outcome {
        Outcome::Holds => None,
        Outcome::Broken(found) => {
            let played = found.script(&from, "").expect(run).play();
            assert!(played.error.is_none() && played.unmet.is_empty(), "{run}");
            Some(found.faults.total())
        }
        Outcome::Unfinished(why) => panic!("{run}: {why:?}"),
    }
}

#[test]
fn two_clicks_charge_twice_without_a_lock_and_once_with_one() {
    assert_eq!(alice(&play("lock/none", DOUBLE_CLICK)), "300.00");
    assert_eq!(alice(&play("lock/redis", DOUBLE_CLICK)), "400.00");
    let once = ["an_order_is_charged_once"];
    assert_eq!(search("lock/none", &once, Bounds::timed(0), false), None);
    assert_eq!(search("lock/none", &once, Bounds::timed(0), true), Some(0));
    assert_eq!(search("lock/redis", &once, Bounds::timed(0), true), None);
}

#[test]
fn a_click_after_the_answer_goes_to_the_next_worker_and_leaves_the_answer() {
    for run in ["lock/none", "lock/python"] {
        let run = play(run, CLICK_AFTER_ANSWER);
        let from_gateway = run.index().messages().iter().filter(|it| it.from == NodeId(0));
        assert_eq!(from_gateway.map(|it| it.to.0).collect::<Vec<_>>(), [1, 2]);
        assert_eq!(run.world().books().payments[0].settlement, Settlement::Acknowledged);
        assert_eq!(alice(&run), "400.00");
    }
}

#[test]
fn only_a_transfer_without_a_protocol_books_a_second_click() {
    for entry in catalog::all().filter(|entry| entry.arena.id == "commit") {
        for second in ["1ms", "60s"] {
            let clicks = format!("at 0s submit transfer 7\nat {second} submit transfer 7");
            let run = play(&format!("commit/{}", entry.id), &clicks);
            let is_naive = ["debit-credit", "verify-update"].contains(&entry.id);
            let expected = if is_naive {
                ("800.00", vec!["a_transfer_happens_once"])
            } else {
                ("900.00", vec![])
            };
            assert_eq!((alice(&run).as_str(), broken(&run)), expected, "{}", entry.id);
        }
    }
}

#[test]
fn a_second_payment_is_paid_unless_it_is_the_same_or_the_first_is_closed() {
    for clicks in [DOUBLE_CLICK, CLICK_AFTER_ANSWER] {
        for (attempts, left) in
            [("new-payment", "300.00"), ("one-payment", "400.00"), ("close-old", "400.00")]
        {
            let run = play(&format!("checkout/webhooks\nset attempts {attempts}"), clicks);
            assert_eq!(alice(&run), left, "{attempts}");
            assert_eq!(broken(&run).contains(&"a_purchase_is_paid_once"), left == "300.00");
        }
    }
}

#[test]
#[ignore = "thorough"]
fn the_cures_of_a_second_payment_stand_a_click_at_any_moment_and_a_lost_message() {
    let laws = ["a_purchase_is_paid_once", "an_order_is_shipped_once", "a_status_never_goes_back"];
    let shop = |settings: &str| {
        let run = format!(
            "checkout/webhooks\nset payment at-once\nset paid-order left-alone\n{settings}"
        );
        let faults = Faults::NONE.with(Fault::Drop, 1);
        search(&run, &laws, Bounds { faults, ..Bounds::timed(1) }, true)
    };
    assert_eq!(shop("set attempts new-payment"), Some(0));
    assert_eq!(shop("set attempts one-payment"), None);
    assert_eq!(shop("set attempts close-old"), None);

    let abandoned = |expired: &str| {
        let run = format!(
            "checkout/webhooks\nset attempts new-payment\nset two-pages pays-the-later\nset expired {expired}"
        );
        search(&run, &laws[2..], Bounds::timed(0), true)
    };
    assert_eq!((abandoned("cancels"), abandoned("if-open")), (Some(0), None));
}

#[test]
fn an_inbox_keeps_what_an_early_200_loses() {
    let laws = [
        "a_paid_order_is_shipped_or_refunded",
        "an_order_is_shipped_once",
        "a_status_never_goes_back",
    ];
    let bounds = Bounds::timed(1).with(Fault::Pause, 0).with(Fault::Cut, 0);
    let bounds = Bounds { victims: Some(vec![NodeId(2), NodeId(3)]), ..bounds };
    let shop = |answer| {
        search(&format!("checkout/webhooks\nset answer {answer}"), &laws, bounds.clone(), false)
    };
    assert_eq!((shop("first"), shop("inbox")), (Some(1), None));
}

#[test]
fn a_quick_job_runs_twice_if_clocks_differ_by_more_than_its_lock_is_held() {
    for (settings, left) in [
        ("set hold until-done\nset behind 1s", "400.00"),
        ("set hold until-done\nset behind 5s", "300.00"),
        ("set behind 5s", "400.00"),
        ("set behind 31s", "300.00"),
        ("set guard tick-key\nset behind 31s", "400.00"),
        // Each server fires at 10:00 by the clock with which it compares, so the row's 10:00:02 is still ahead.
        ("set hold until-done\nset clock own\nset behind 5s", "400.00"),
    ] {
        let run = play(&format!("lock/scheduled\n{settings}"), "at 0s submit order 42");
        assert_eq!(alice(&run), left, "{settings}");
    }
}

#[test]
#[ignore = "thorough"]
fn only_a_key_for_the_tick_stands_every_fault_but_a_tick_may_run_never() {
    let job = |settings: &str, law: &str, bounds| {
        search(&format!("lock/scheduled\n{settings}"), &[law], bounds, false)
    };
    let (once, everything) =
        ("an_order_is_charged_once", Bounds::timed(2).with(Fault::Jump, 1).with(Fault::Skew, 1));
    assert_eq!(job("set hold until-done\nset behind 5s", once, Bounds::timed(0)), Some(0));
    assert_eq!(job("set behind 5s", once, Bounds::timed(1)), Some(1));
    assert_eq!(job("set guard tick-key\nset behind 5s", once, everything), None);

    let (faults, victims) = (Faults::NONE.with(Fault::Jump, 1), Some(vec![NodeId(1), NodeId(2)]));
    let jump = || Bounds { faults, victims: victims.clone(), ..Bounds::timed(1) };
    assert_eq!((job("set clock own", once, jump()), job("", once, jump())), (Some(1), None));
    assert_eq!(job("set guard tick-key", "a_tick_runs", Bounds::timed(1)), Some(1));
}

#[test]
fn at_its_deadline_a_saga_refunds_unless_it_waits_for_the_bank_that_is_down() {
    for (settings, left) in [
        ("", "900.00"),
        ("set deadline 30s", "900.00"),
        ("set deadline 30s\nset compensation in-parallel", "1000.00"),
    ] {
        let run = play(
            &format!("commit/saga\n{settings}"),
            "at 0s submit transfer 7\nat 0s crash bank-south",
        );
        assert_eq!(alice(&run), left, "{settings}");
    }
    let back = play(
        "commit/saga\nset deadline 30s",
        "at 0s submit transfer 7\nat 0s crash bank-south 40s",
    );
    assert_eq!((alice(&back).as_str(), broken(&back)), ("1000.00", vec![]));
}

#[test]
fn a_deadline_counts_from_the_sagas_creation_also_after_a_crash() {
    let rules = "at 0s submit transfer 7\nat 0s crash bank-south 60s\nat 1s crash transfers 20s";
    let run = play("commit/saga\nset deadline 30s", rules);
    let (step, _) =
        run.index().events().iter().find(|(_, it)| it.verb.name == "aborts").expect("it gives up");
    assert_eq!(run.index().time(*step as usize).as_ms() / 1000, 30);
}

#[test]
fn a_refused_step_is_not_booked_after_another_transfers_refund() {
    let saga = "commit/saga\nset deadline 1s\nset funds 150\nset transfers 2\nseed least";
    let rules = "at 0s submit transfer 7\nat 0s submit transfer 8\n\
                 when gateway-b asks pause bank-north 1005ms\nwhen transfers aborts crash transfers-b 1ms";
    let run = play(saga, rules);
    assert_eq!((alice(&run).as_str(), broken(&run)), ("150.00", vec![]));
    assert_eq!(alice(&play(&format!("{saga}\nset barrier off"), rules)), "50.00");
}

#[test]
fn a_barrier_stops_the_step_that_comes_after_its_compensation() {
    let laws = [
        "a_declined_payment_is_not_charged",
        "money_is_conserved",
        "a_transfer_happens_once",
        "a_transfer_is_atomic",
    ];
    let saga = |settings: &str| {
        search(&format!("commit/saga\nset deadline 1s\n{settings}"), &laws, Bounds::timed(1), false)
    };
    assert_eq!(saga("set barrier off"), Some(1));
    assert_eq!((saga(""), saga("set compensation in-parallel")), (None, None));
}
