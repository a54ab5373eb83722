//! Runs that are easy to explain wrongly, and what the page says of them.

use faultline::page::{FreePlayMessage, LessonMessage, PlayerMessage};
use faultline_engine::explain::what_if::Sweep;
use faultline_engine::explain::why::why;
use faultline_engine::script::judge;
use faultline_engine::words::narrate::{caption, news_of_run, spoken_names};
use faultline_engine::words::why::MessageWords;
use faultline_engine::words::{self, Lang, what_if};
use faultline_engine::{Script, Timeline};
use faultline_lab::rivals::{RivalScript, RunOutcome, protocols_beside};
use faultline_lab::sheet::Tone;

use super::session::Session;
use crate::common::command::{run_with_input, said};

const BANK_COMES_BACK: &str = "run commit/two-phase
set transfers 2
at 0s submit transfer 7
play 4 steps
crash bank-south
play until quiet
restart bank-south
play until quiet
";

const FOUR_FAULTS: &str = "run commit/two-phase
set transfers 2
at 0s submit transfer 7
play 3 steps
delay bank-north -> transfers 15s
play 2 steps
crash bank-south
submit transfer 8
play 3 steps
pause transfers 15s
play 30 steps
";

const LATE_CHARGE: &str = "run lock/redis
set fencing off
at 0s submit order 42
play 7 steps
delay worker-a -> bank 40s
play 20 steps
";

const SLOW_WIRE: &str = "run lock/redis
set fencing off
set ask-again 25s
set bank-timeout 60s
at 0s submit order 42
at 1s slow worker-a -> bank 40s
play until quiet
";

const COORDINATOR_CRASHES: &str = "run commit/two-phase
at 0s submit transfer 7
play 4 steps
crash transfers
play until quiet
";

const COMES_BACK_LATE: &str = "restart transfers\nplay until quiet\n";

/// Returns the steps that `faultline why` lists for a law.
fn causes(session: &Session, law: &str) -> Vec<MessageWords> {
    let run = session.page.run().look();
    let account = why(&run, run.world().law(law).expect("a law")).expect("it is broken");
    words::why::account(Lang::En, &run, &account)
}

/// Plays a script to its end, and colours the track of the slider whose title begins with `title`.
fn slider(script: &str, title: &str) -> (Timeline, Sweep) {
    let mut run = Script::parse(script).expect(script).play().timeline;
    run.play_out();
    let names = spoken_names(Lang::En, run.world());
    let is_wanted = |sweep: &Sweep| {
        let name = what_if::dial(Lang::En, &names, &sweep.dial);
        name.strip_prefix(title).is_some_and(|rest| !rest.starts_with(char::is_alphabetic))
    };
    let mut sweep = Sweep::with_returns(&run).into_iter().find(is_wanted).expect(title).widened();
    while sweep.go_on(&run) {}
    (run, sweep)
}

/// Lists how the run ends on each stretch of a slider's track.
fn endings(sweep: &Sweep) -> Vec<String> {
    sweep
        .stretches()
        .iter()
        .map(|stretch| what_if::ending_among(Lang::En, sweep, stretch))
        .collect()
}

fn is_harmless_at_first(sweep: &Sweep) -> bool {
    let first = &sweep.stretches()[0];
    first.ending.broken.is_empty() && !sweep.is_inconclusive(first.from)
}

#[test]
fn a_transfer_that_waited_for_a_bank_is_settled_once_it_is_back() {
    let mut session = Session::with(BANK_COMES_BACK);
    assert!(!session.is_red() && !session.ledger().contains("never finished"));
    let blocked = session.page.run().look().index().breaks()[0].1;
    session.send(PlayerMessage::Seek(blocked as usize));
    assert!(session.is_red());
}

#[test]
fn a_second_blockage_is_not_blamed_on_the_first() {
    let recovered = Session::with(BANK_COMES_BACK).page.run().look().len() as u32;
    let again = "submit transfer 8\nplay 3 steps\ncrash bank-north\nplay until quiet\n";
    let session = Session::with(&format!("{BANK_COMES_BACK}{again}"));
    let broken_at = judge(&session.page.run().look()).iter().find_map(|report| report.broken_at);
    assert!(broken_at > Some(recovered), "{broken_at:?}");
}

#[test]
fn a_delay_is_not_called_needed_if_the_crash_blocks_the_transfer_anyway() {
    let causes = causes(&Session::with(FOUR_FAULTS), "every_transfer_is_settled");
    let note = |step| causes.iter().find(|cause| cause.step == step).map(|cause| &*cause.note);
    assert_eq!(note(4), Some("This plays a part, but without it the law breaks in another way."));
    assert_eq!(note(7), Some("Without this, the law is not broken."));
}

#[test]
#[ignore = "thorough"]
fn a_slider_looks_far_enough_to_see_the_late_charge_do_harm() {
    for number in ["Work", "Bank time-out"] {
        let (_, sweep) = slider(LATE_CHARGE, number);
        assert!(endings(&sweep).iter().any(|ending| ending.contains("charged twice")), "{number}");
    }
    let (_, delay) = slider(LATE_CHARGE, "How long to delay");
    let tried = what_if::tried(Lang::En, &delay);
    assert!(!delay.matters() && tried.ends_with(" values from 0 s to 2 min"), "{tried}");
}

#[test]
#[ignore = "thorough"]
fn a_slider_shows_from_which_pause_on_alice_pays_twice() {
    let script = faultline_lessons::scripts::find("the-lock-that-expired").expect("a script").text;
    let (run, pause) = slider(script, "How long to pause worker-a");
    for (microseconds, times) in [(1_000_000, 1), (28_100_000, 1), (28_300_000, 2)] {
        let turned = pause.dial.turn(&run, microseconds);
        assert_eq!(turned.world().books().payments[0].times(), times, "{microseconds}");
    }
    let endings = endings(&pause);
    assert!(
        endings[0].contains("charged once") && endings.concat().contains("charged twice"),
        "{endings:?}"
    );
}

#[test]
#[ignore = "thorough"]
fn each_stretch_of_a_slider_differs_from_the_next_and_opens_a_run_that_ends_so() {
    for (script, number) in [(LATE_CHARGE, "Work"), (FOUR_FAULTS, "Ask again")] {
        let (run, sweep) = slider(script, number);
        let endings = endings(&sweep);
        assert!(endings.windows(2).all(|pair| pair[0] != pair[1]), "{endings:?}");
        for (stretch, ending) in sweep.stretches().iter().zip(&endings) {
            let turned = sweep.dial.turn(&run, sweep.now.clamp(stretch.from, stretch.to));
            let payment = ending.split(';').next().expect("a payment");
            assert!(
                Session::with(&Script::of(&turned, "").to_string()).ledger().contains(payment),
                "{ending}"
            );
            assert!(!payment.ends_with("yet charged"), "a double charge must be named: {ending}");
        }
    }
}

#[test]
fn a_run_that_is_changed_halfway_has_its_outcome_ahead() {
    let mut session = Session::with(
        "run commit/two-phase\nat 0s submit transfer 7\nplay 4 steps\ncrash transfers\ncrash bank-south\nplay 3 steps\n",
    );
    session.send(FreePlayMessage::RemoveFault(2));
    assert!(!session.is_red());
    session.send(PlayerMessage::Seek(usize::MAX));
    assert!(session.is_red());
}

#[test]
fn longer_work_is_played_on_to_the_second_charge() {
    let mut session = Session::with(LATE_CHARGE);
    for (name, value, is_red) in
        [("bank-timeout", "60s", true), ("bank-timeout", "10s", false), ("work", "25s", true)]
    {
        session.send(FreePlayMessage::Set(name, value.into()));
        assert_eq!(session.is_red(), is_red, "{name} {value}");
    }
}

#[test]
fn a_sweep_survives_a_backup_that_has_more_deposits_than_its_primary() {
    let script = "run agree/primary-backup\nset failover by-time-out\nseed 37\n\
        at 0s submit deposit 1\nat 0s submit deposit 2\nplay 6 steps\ncrash replica-a\nplay 4 steps\n\
        pause replica-b 1s\nplay 4 steps\npause gateway-b 1s\nplay 24 steps\nrestart replica-a\nplay 6 steps\n";
    let output = run_with_input(&["sweep", "-", "--vary", "replicas"], script.as_bytes());
    assert!(output.status.success(), "{}", said(&output));
}

#[test]
#[ignore = "thorough"]
fn no_protocol_is_green_with_half_a_transfer() {
    let mine = Script::parse(FOUR_FAULTS).expect("a script").play().timeline;
    let rivals = protocols_beside(mine.setup().entry)
        .filter_map(|entry| RivalScript::variant(mine.setup().under(entry), None).play(&mine));
    let outcomes: Vec<RunOutcome> = rivals.map(|rival| rival.outcome(Lang::En)).collect();
    assert!(outcomes.iter().any(|outcome| outcome.tone == Tone::Bad));
    for RunOutcome { tone, news, .. } in outcomes {
        assert!(tone != Tone::Good || !news.contains("half done"), "{news}");
    }
}

#[test]
fn the_ledger_is_red_as_soon_as_two_hold_the_lock() {
    let mut session = Session::new();
    session.send(LessonMessage::Open("the-clock-that-jumped"));
    let both = session.page.run().look().index().breaks()[0].1;
    session.send(PlayerMessage::Seek(both as usize));
    assert!(session.is_red() && session.ledger().contains("two workers hold the lock"));
}

#[test]
fn a_payment_is_committed_before_its_server_hears_of_it() {
    let mut session = Session::new();
    session.send(LessonMessage::Open("double-spend"));
    let overdrawn = session.page.run().look().index().breaks()[0].1;
    session.send(PlayerMessage::Seek(overdrawn as usize));
    assert!(session.is_red() && !session.ledger().contains("under way"));
}

#[test]
#[ignore = "thorough"]
fn why_blames_the_slow_wire() {
    let causes = causes(&Session::with(SLOW_WIRE), "an_order_is_charged_once");
    let blamed: Vec<_> =
        causes.iter().filter(|cause| cause.note.to_lowercase().contains("without")).collect();
    assert!(blamed.len() == 1 && blamed[0].sentence.contains("becomes slow"));
}

fn headline(lang: Lang, session: &Session) -> String {
    let run = session.page.run().look();
    news_of_run(lang, &run, run.broken().into_iter().map(|(law, _)| law)).0
}

#[test]
fn a_transfer_that_is_aborted_after_its_customer_gave_up_lacks_only_the_answer() {
    let mut session = Session::with(&format!("{COORDINATOR_CRASHES}{COMES_BACK_LATE}"));
    assert_eq!(
        Lang::ALL.map(|lang| headline(lang, &session)),
        [
            "Transfer 7 blocked for 160 s, then aborted; the customer got no answer",
            "转账 #7 阻塞了 160 秒，之后已回滚；用户没有得到答复"
        ]
    );
    let told = |session: &Session| caption(Lang::En, &session.page.run().look()).expect("a step");
    assert!(session.is_red() && told(&session).ends_with("the customer got no answer."));
    assert!(
        causes(&session, "every_transfer_is_settled")
            .iter()
            .all(|cause| !cause.note.contains("never finished"))
    );
    session.send(PlayerMessage::Seek(60));
    assert_eq!(headline(Lang::En, &session), "Transfer 7 blocked: waiting for a decision");
    assert!(told(&session).contains("are in doubt, and the coordinator is down"));
}

#[test]
fn a_blocked_transfer_blames_banks_in_doubt_only_if_there_are_any() {
    let headline = |lang, protocol: &str, fault: &str| {
        let script =
            format!("run commit/{protocol}\nat 0s submit transfer 7\n{fault}\nplay until 200s");
        headline(lang, &Session::with(&script))
    };
    let crash = "at 0s crash bank-south";
    assert_eq!(
        Lang::ALL.map(|lang| headline(lang, "saga\nset order credit-first", crash)),
        ["Transfer 7 blocked: bank-south is down", "转账 #7 阻塞：bank-south 已宕机"]
    );
    let cut = headline(Lang::En, "saga", "at 0s cut transfers <-> bank-north");
    assert_eq!(cut, "Transfer 7 blocked: the network is cut");
    for protocol in ["saga", "saga-choreographed", "tcc", "seata-at", "card", "verify-update"] {
        for fault in [crash, "at 0s crash bank-north", "at 9ms crash transfers"] {
            let said = headline(Lang::En, protocol, fault);
            assert!(!said.contains("in doubt"), "{protocol}, {fault}: {said}");
        }
    }
}

#[test]
fn payments_with_an_unknown_result_get_no_tick() {
    let session = Session::with(
        "run wallet/check-then-debit\nat 0s submit payment 1\nat 0s submit payment 2\n\
         when app-b reads crash database\nplay until quiet\n",
    );
    assert_eq!(
        headline(Lang::En, &session),
        "Payment 1 has an unknown result; Payment 2 has an unknown result"
    );
    assert!(session.ledger().contains("\"panel board unsettled\""), "{}", session.ledger());
    assert_eq!(RunOutcome::of(Lang::En, &session.page.run().look()).tone, Tone::Open);
}

#[test]
fn an_order_that_is_charged_after_its_customer_gave_up_lacks_only_the_answer() {
    let session = Session::with(
        "run lock/redis\nset lease 600s\nat 0s submit order 42\n\
         when worker-a acquires pause worker-a 150s\nplay until quiet\n",
    );
    assert_eq!(headline(Lang::En, &session), "Order 42 given up, yet charged");
    let told = caption(Lang::En, &session.page.run().look()).expect("a step");
    assert!(!told.contains("never finished"), "{told}");
    let why = causes(&session, "every_order_is_settled").pop().expect("a cause");
    assert_eq!(why.note, "Here the law breaks: the customer got no answer.");
}

#[test]
fn why_says_what_blocks_two_phase_commit_and_ends_on_the_banks() {
    let causes = causes(&Session::with(COORDINATOR_CRASHES), "every_transfer_is_settled");
    let last = &causes.last().expect("a cause").note;
    assert!(last.contains("may neither commit nor abort by itself"), "{last}");
    assert!(last.ends_with("bank-north and bank-south stays locked until the decision arrives."));
}

#[test]
#[ignore = "thorough"]
fn a_slider_brings_a_crashed_coordinator_back() {
    let (run, back) = slider(COORDINATOR_CRASHES, "The coordinator comes back after");
    assert!(is_harmless_at_first(&back) && back.dial.turn(&run, 1_000_000).broken().is_empty());
    let late = endings(&back).pop().expect("a stretch");
    assert!(late.ends_with("Transfer 7 aborted; the customer got no answer"), "{late}");
    assert!(!slider(COORDINATOR_CRASHES, "Alice’s balance").1.matters());
}

#[test]
#[ignore = "thorough"]
fn a_slider_moves_a_restart_that_was_made_by_hand() {
    let (_, back) = slider(
        &format!("{COORDINATOR_CRASHES}{COMES_BACK_LATE}"),
        "The coordinator comes back after",
    );
    assert_eq!(what_if::value(Lang::En, &back.dial, back.now), "119.99 s");
    assert!(is_harmless_at_first(&back));
}

#[test]
#[ignore = "thorough"]
fn a_slider_brings_back_a_coordinator_that_crashed_between_two_sends() {
    let script = "run commit/two-phase\nat 0s submit transfer 7\nplay 5 steps\ncrash transfers sending 0\nplay until quiet\n";
    assert!(is_harmless_at_first(&slider(script, "The coordinator comes back after").1));
}
