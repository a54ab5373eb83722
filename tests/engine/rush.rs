//! Rush hour: many customers under one schedule of faults, each a run of its own.

use faultline_arenas::PLAYGROUNDS;
use faultline_arenas::ledger::{Cents, Settlement};
use faultline_engine::catalog::Setup;
use faultline_engine::measure::rush::{
    AT_ONCE, Counts, Dot, DotKind, MOST_CUSTOMERS, RushDial, RushHour, RushRow,
};
use faultline_engine::words::{Lang, rush as words};
use faultline_engine::{Script, Timeline};
use faultline_kernel::{Action, Span};
use faultline_tiers::sweep;

const PAUSE: &str = "lock/redis?set=fencing=off&fault=at+20s+pause+worker-a+40s";

fn plan(text: &str) -> RushHour {
    RushHour::read(text).unwrap_or_else(|why| panic!("{text}: {why:?}"))
}

fn dots(plan: &RushHour, row: &RushRow) -> Vec<Dot> {
    (0..plan.customers()).map(|nth| row.play(nth).1).collect()
}

/// Writes each row's counters on one line.
fn counted(text: &str) -> Vec<String> {
    let plan = plan(text);
    let line = |row: &RushRow| {
        let counts = Counts::of(&dots(&plan, row), None);
        let counters = counts.counters.iter().map(|counter| {
            let told =
                format!("{} {}", counter.customers, words::kind(Lang::En, row, counter.kind));
            if counter.cost == Cents(0) { told } else { format!("{told} for {}", counter.cost) }
        });
        counters.collect::<Vec<_>>().join(", ")
    };
    plan.rows().iter().map(line).collect()
}

#[test]
#[ignore = "thorough"]
fn one_pause_charges_those_twice_who_hold_the_lock_and_the_key_only_lets_them_wait() {
    assert_eq!(
        counted(&format!("{PAUSE}&fix=key=per-order")),
        [
            "660 paid at once, 320 waited over 10 s, 20 order charged twice for 2000.00",
            "660 paid at once, 340 waited over 10 s"
        ]
    );
}

#[test]
#[ignore = "thorough"]
fn two_payments_close_together_overdraw_a_wallet_without_any_fault() {
    assert_eq!(
        counted("wallet/check-then-debit?rate=2&fix=guarded-update"),
        ["167 paid at once, 33 wallet overdrawn for 1650.00", "200 paid at once"]
    );
}

#[test]
fn lost_replies_repeat_a_transfer_unless_the_key_belongs_to_the_order() {
    let text = "commit/card?set=key=per-attempt&rate=2&fault=at+20s+cut+bank-north+transfers+5s";
    assert_eq!(
        counted(&format!("{text}&fix=key=per-order")),
        ["192 paid at once, 8 transfer done twice for 800.00", "200 paid at once"]
    );
}

#[test]
#[ignore = "thorough"]
fn a_coordinator_that_crashes_after_a_vote_blocks_that_customer_until_it_restarts() {
    let text = "commit/two-phase?rate=2&fault=at+20s+when+bank-south+promises+crash+transfers";
    assert_eq!(
        counted(&format!("{text}&fix=restart=12s")),
        [
            "40 paid at once, 159 never answered, 1 money stays locked for 100.00",
            "176 paid at once, 24 waited over 10 s"
        ]
    );
}

#[test]
fn a_request_waits_for_its_server_and_that_time_counts() {
    let plan =
        plan("wallet/guarded-update?rate=1&fault=at+0s+pause+app-a+30s&fault=at+90s+crash+app-a");
    let row = &plan.rows()[0];
    let (run, first) = row.play(0);
    assert!(run.index().misfires().is_empty());
    assert_eq!(first.kind(None), DotKind::Waited);
    assert_eq!(first.kind(Some(Span::s(29))), DotKind::UnderWay);
    assert_eq!(row.play(99).1.kind(None), DotKind::Unanswered);
}

/// Judges a run from its laws, books and events alone.
fn kind_of(run: &Timeline, row: &RushRow) -> DotKind {
    let payments = run.world().books().payments;
    let has = |settlement| payments.iter().any(|payment| payment.settlement == settlement);
    let damage = run.first_damage(run.len()).map(|(law, _)| law).filter(|law| !law.is_of_the_end);
    let answer = run.index().events().iter().find(|(_, event)| event.verb.name == "acknowledges");
    match (damage, answer) {
        (Some(law), _) => {
            DotKind::Broken(row.laws.iter().position(|known| *known == law).unwrap() as u8)
        }
        (None, None) if payments[0].times() > 0 => DotKind::Untold,
        (None, None) => DotKind::Unanswered,
        _ if has(Settlement::Declined) => DotKind::Declined,
        (None, Some((step, _))) if run.index().time(*step as usize) > AT_ONCE => DotKind::Waited,
        _ => DotKind::AtOnce,
    }
}

#[test]
#[ignore = "thorough"]
fn a_hundred_dots_open_as_scripts_and_each_run_has_the_outcome_of_its_dot() {
    let mut seen = Vec::new();
    for text in [
        "lock/redis?set=fencing=off&rate=5&seconds=10&loss=5&delay=20\
            &fault=at+2s+pause+worker-a+40s&fault=at+9s+crash+redis+5s",
        "commit/two-phase?rate=1&seconds=50&loss=10&delay=20&pauses=3&fault=at+5s+crash+bank-south+10s",
    ] {
        let plan = plan(text);
        let row = &plan.rows()[0];
        for nth in 0..plan.customers() {
            let (run, dot) = row.play(nth);
            let script = Script::of(&run, "").to_string();
            let opened = Script::parse(&script).unwrap().play();
            assert!(
                opened.error.is_none() && opened.timeline.index().misfires().is_empty(),
                "{script}"
            );
            assert_eq!(opened.timeline.fingerprint(), run.fingerprint(), "{script}");
            assert_eq!(kind_of(&opened.timeline, row), dot.kind(None), "{script}");
            seen.push(dot.kind(None));
        }
    }
    assert_eq!(seen.len(), 100);
    for kind in
        [DotKind::AtOnce, DotKind::Waited, DotKind::Declined, DotKind::Untold, DotKind::Broken(0)]
    {
        assert!(seen.contains(&kind), "no run is {kind:?}");
    }
}

/// Lists every protocol that has a rush hour, and whether it guarantees something.
fn offered() -> impl Iterator<Item = (RushHour, bool)> {
    PLAYGROUNDS.iter().flat_map(|playground| {
        playground.arena.protocols().filter_map(|entry| {
            let line = entry.descriptor().guarantee.as_ref()?;
            Some((RushHour::of(&Setup::of(entry))?, !line.is_none))
        })
    })
}

#[test]
fn without_faults_all_are_answered_and_no_protocol_with_a_guarantee_has_a_red_dot() {
    assert_eq!(offered().count(), 49);
    for (mut plan, guarantees) in sweep(offered()) {
        plan.turn(RushDial::Rate, 1);
        for dot in dots(&plan, &plan.rows()[0]) {
            let is_fine = match dot.kind(None) {
                DotKind::Broken(_) => !guarantees,
                kind => kind < DotKind::Unanswered,
            };
            assert!(is_fine, "{}: {dot:?}", plan.text());
        }
    }
}

#[test]
fn every_protocol_takes_every_kind_of_fault_and_its_runs_open() {
    for (calm, _) in sweep(offered()) {
        let machine = calm.machines().pop().unwrap();
        let dials = "rate=1&seconds=10&loss=10&delay=5&pauses=4";
        let plan = plan(&format!("{}?{dials}&fault=at+3s+crash+{machine}+4s", calm.text()));
        let row = &plan.rows()[0];
        for nth in [0, 2, 5] {
            let (run, _) = row.play(nth);
            let opened = Script::parse(&Script::of(&run, "").to_string()).unwrap().play().timeline;
            assert_eq!(opened.fingerprint(), run.fingerprint(), "{}, {nth}", plan.text());
            assert_eq!(opened.index().misfires(), [], "{}, {nth}", plan.text());
        }
    }
}

#[test]
fn a_new_fault_keeps_the_dots_whose_runs_were_over() {
    let (before, after) =
        (plan("lock/redis?set=fencing=off&rate=1"), plan(&format!("{PAUSE}&rate=1")));
    let ([old], [new]) = (&before.rows()[..], &after.rows()[..]) else { panic!("one row each") };
    let (old_dots, new_dots) = (dots(&before, old), dots(&after, new));
    let kept = new.keeps(old, &old_dots);
    assert!((17..=19).contains(&kept), "{kept}");
    assert_eq!(old_dots[..kept], new_dots[..kept]);
    assert_ne!(old_dots[kept], new_dots[kept]);
    assert_eq!(plan(&format!("{PAUSE}&rate=1&loss=1")).rows()[0].keeps(new, &new_dots), 0);
}

#[test]
#[ignore = "thorough"]
fn the_dials_lose_and_delay_their_share_of_the_messages() {
    let plan = plan("lock/redis?rate=5&loss=5&delay=1");
    let (row, mut sent, mut lost, mut late) = (&plan.rows()[0], 0, 0, 0);
    for nth in 0..plan.customers() {
        let (run, _) = row.play(nth);
        let actions = || run.branch().log().iter().map(|entry| entry.step.action);
        sent += run.index().messages().len();
        lost += actions().filter(|action| matches!(action, Action::Drop(_))).count();
        late += actions().filter(|action| matches!(action, Action::Delay(..))).count();
    }
    let permille = (1000 * lost / sent, 1000 * late / (sent - lost));
    assert!(matches!(permille, (42..=58, 88..=112)), "{permille:?} of {sent}");
}

#[test]
fn customers_arrive_in_order_until_the_limit_which_is_told() {
    let plan = plan("lock/none?rate=30&seconds=600");
    assert_eq!(plan.customers(), MOST_CUSTOMERS);
    for nth in 1..plan.customers() {
        assert_eq!(plan.arrived_by(plan.arrival(nth)), nth + 1);
        assert_eq!(plan.arrived_by(plan.arrival(nth).minus(Span::us(1))), nth);
    }
    let told = words::limit(Lang::En, &plan).unwrap();
    assert_eq!(told, "It stops after 333.3 s, at the limit of 10,000 customers.");
}

#[test]
fn a_fault_that_the_second_protocol_cannot_have_is_named() {
    let row = &plan("lock/redis?fault=at+1s+crash+redis&fix=etcd").rows()[1];
    let small_print = words::small_print(Lang::En, row, &Counts::default());
    assert_eq!(small_print, ["This protocol has no redis, so that fault is left out."]);
}

#[test]
fn options_may_be_spelt_and_ordered_otherwise() {
    let clean =
        "lock/redis?set=workers=3&loss=2&delay=5&fault=at+1500ms+cut+worker-c+bank+4s&fix=etcd";
    let other = "lock/redis?fix=run lock/etcd&fault=At 1.5s cut worker-c -> bank for 4s\
        &delay=5s&&loss=2 %&set=workers 3";
    assert_eq!(plan(other).text(), clean);
}

#[test]
fn a_wrong_option_is_refused_with_its_remedy() {
    let many = format!("lock/redis?{}", "fault=at+1s+pause+bank+1s&".repeat(21));
    for (text, remedy) in [
        ("agree/raft", "such as lock/redis"),
        ("lock/python", "built-in protocols"),
        ("lock/redis?speed=3", "There are: set, rate"),
        ("lock/redis?rate=0", "from 1 to 100"),
        ("lock/redis?set=fencing=maybe", "on"),
        ("lock/redis?fault=pause+worker-a", "Write “at 20s pause"),
        ("lock/redis?fault=at+1s+pause+gateway", "These can: worker-a"),
        ("lock/redis?fault=at+1s+cut+bank+bank", "These can: gateway"),
        ("commit/two-phase?fault=at+1s+crash+coordinator", "coordinator (write “transfers”)"),
        ("lock/redis?fault=at+200s+pause+bank", "after the last customer"),
        ("lock/redis?fault=at+1s+when+bank+sings+crash+bank", "does not happen"),
        ("lock/redis?fix=commit/saga", "another protocol of the arena"),
        (&many, "at most 20 faults"),
    ] {
        let why = words::refusal(Lang::En, &RushHour::read(text).unwrap_err());
        assert!(why.contains(remedy), "{text}: {why}");
    }
}
