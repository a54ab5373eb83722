//! The ways in which a simpler judge would pass a wrong fix, or fail a right one.

use super::*;

const LOCK: &str = "the-lock-that-expired";
const PAYS_ONCE: &str = "goal an_order_is_charged_once\nattack 1";

/// Starts a trial of `changes` to a lesson, with `terms` in place of the lesson's own goal and attack.
fn trial(id: &str, terms: &str, changes: &[&str], harder: bool) -> Trial {
    let bare = Script::parse(scripts::find(id).unwrap().text).unwrap();
    let changes = changes.join("\nwith ");
    let text = format!("{bare}\n{terms}\nfix One\nwith {changes}\nfix Two\nwith {changes}\n");
    let (script, fix_it) = read(&text).unwrap();
    Trial::new(&script, &fix_it, &fix_it.fixes[0].setup(&script.setup), harder)
}

fn judge(id: &str, terms: &str, changes: &[&str]) -> Ruling {
    let ruling = trial(id, terms, changes, false).finish();
    assert!(ends_at_its_damage(&ruling), "{}", ruling.breach().unwrap().script);
    ruling
}

#[test]
fn a_cure_is_not_blamed_for_the_next_lessons_problem() {
    let terms = "goal every_order_is_settled\nattack 1\nremains the-lock-that-expired an_order_is_charged_once";
    let ruling = judge("setnx-then-the-lights-went-out", terms, &["set acquire set-nx-px"]);
    assert_says(&ruling, &["Goal met. What remains", "order charged twice"]);
    assert!(!said(Lang::En, &ruling).contains("No law on money"));
    assert_eq!(ruling.lesson(), Some(LOCK));
}

#[test]
fn the_goal_cannot_be_left_to_another_lesson() {
    let terms = format!("{PAYS_ONCE}\nremains the-sleeping-client an_order_is_charged_once 1");
    assert_eq!(judge(LOCK, &terms, &["set lease 60s"]).grade(), Grade::Broken);
}

#[test]
fn a_fix_that_ships_once_but_loses_the_order_is_broken() {
    let terms = "goal an_order_is_shipped_once\nattack 1 crash drop of shop-a shop-b";
    let ruling = judge("shipped-twice", terms, &["set duplicates unique-id", "set answer first"]);
    assert_says(&ruling, &["Breaks on another run: paid, but no parcel and no refund"]);
}

#[test]
fn the_same_run_does_not_wait_for_the_damage_that_the_lesson_narrates() {
    let terms = "goal an_order_is_shipped_once\nattack 1 drop";
    assert_says(&judge("shipped-twice", terms, &["set duplicates unique-id"]), &["Goal met"]);
}

#[test]
fn declining_every_transfer_proves_nothing() {
    let (terms, fix) = ("goal no_account_is_overdrawn\nattack 1", ["run commit/verify-update"]);
    assert_says(&judge("bob-has-spent-it", terms, &fix), &["nobody is paid"]);
    let funded = format!("{terms}\nattack set funds 500");
    assert_says(
        &judge("bob-has-spent-it", &funded, &fix),
        &["Breaks on another run", "Alice’s balance: 500"],
    );
}

#[test]
fn a_gateway_that_gives_up_first_does_not_save_a_long_lease() {
    let ruling = judge(LOCK, &format!("{PAYS_ONCE} pause"), &["set lease 600s"]);
    assert_says(&ruling, &["order charged twice", "pause worker-a", "also set “Ask again: 100 s”"]);
}

#[test]
fn the_attacks_settings_do_not_undo_the_fix() {
    let ruling =
        judge(LOCK, &format!("{PAYS_ONCE}\nattack set key per-attempt"), &["set key per-order"]);
    assert_says(&ruling, &["Goal met"]);
}

#[test]
fn three_phase_commit_falls_to_two_cuts() {
    let (script, fix_it) = lesson("in-doubt-for-ever");
    let setup =
        script.setup.under(faultline_engine::catalog::find("commit", "three-phase").unwrap());
    let ruling = Trial::new(&script, &fix_it, &setup, false).finish();
    assert_says(&ruling, &["Breaks on another run: transfer half done", "cut"]);
}

#[test]
fn a_goal_that_stands_only_a_part_of_the_attack_says_why() {
    let terms = "goal every_order_is_settled\nattack 1 crash pause of worker-a";
    let says = |terms: &str| said(Lang::En, &judge(LOCK, terms, &["set key per-order"]));
    let answer = says(terms);
    assert!(answer.starts_with("Goal met. It finishes with up to 1 fault"), "{answer}");
    assert!(answer.contains("1 fault (crash of worker-a); with more it may get stuck"), "{answer}");
    assert!(!says(&terms.replace(" pause", "")).contains("with more"));
}

#[test]
fn a_node_that_only_the_fix_has_is_not_spared() {
    let terms = "goal no_wallet_is_overdrawn\nattack 1 crash of database";
    let ruling = judge("double-spend", terms, &["run wallet/unlock-after-commit"]);
    assert_says(&ruling, &["Breaks on another run: wallet overdrawn", "crash redis"]);
}

#[test]
fn blocking_fails_only_where_the_lesson_says_so() {
    let terms = "goal money_is_conserved\nattack 1 crash of transfers";
    let judge = |terms: &str| judge("the-event-nobody-published", terms, &["run commit/two-phase"]);
    let blocking = format!("{terms}\nattack blocking");
    assert_says(&judge(terms), &["Goal met"]);
    assert_says(&judge(&blocking), &["Breaks on another run: transfer never finished"]);
}

#[test]
fn an_outbox_that_is_read_by_position_falls_to_a_second_transfer() {
    let terms = "goal money_is_conserved\nattack 1\nattack set transfers 2";
    let ruling =
        judge("the-event-nobody-published", terms, &["run commit/outbox", "set relay by-position"]);
    assert_says(&ruling, &["Breaks on another run"]);
}

#[test]
fn an_expiry_does_not_tie_with_leases() {
    let judge = |changes| {
        judge("the-balance-that-came-back", "goal the_cache_catches_up\nattack 1 pause", changes)
    };
    assert_says(&judge(&["set exptime 60"]), &["Fails", "old balance", "stays until it expires"]);
    assert_says(&judge(&["run cache/leases", "set exptime 60"]), &["Goal met"]);
}

#[test]
#[ignore = "thorough"]
fn a_harder_attack_fells_fencing_in_redis_and_the_key_stands() {
    let harder = |change| trial(LOCK, PAYS_ONCE, &[change], true).finish();
    assert_says(&harder("set fencing on"), &["order charged twice", "to worker-a; crash redis"]);
    assert_says(&harder("set key per-order"), &["Goal met", "2 faults", "wrong clocks"]);
}

#[test]
fn the_run_to_watch_has_the_lessons_own_fault() {
    let ruling = judge(
        "slow-is-not-dead",
        "goal a_top_up_is_credited_once\nattack 1",
        &["set dead-after 120s"],
    );
    assert_says(&ruling, &["Breaks on another run: credited twice", "pause worker-a"]);
}

#[test]
fn workers_that_delete_each_others_lock_for_ever_fail() {
    let ruling = judge("whose-lock-did-you-delete", PAYS_ONCE, &["set fencing on"]);
    assert_says(&ruling, &["Fails", "never"]);
}

#[test]
fn a_fault_that_never_happens_is_told_and_the_search_decides() {
    let terms = "goal no_wallet_is_overdrawn\nattack 1";
    let ruling = judge(
        "the-lock-that-was-released-before-the-commit",
        terms,
        &["run wallet/guarded-update"],
    );
    assert_says(&ruling, &["Goal met", "fault never comes"]);
}

#[test]
fn a_search_after_an_opening_says_so_and_may_prolong_its_fault() {
    let terms = "goal an_order_is_charged_once\nattack 0\nattack after 8";
    assert_says(&judge(LOCK, terms, &["set lease 60s"]), &["Breaks on another run"]);
    assert_says(&judge(LOCK, terms, &["set key per-order"]), &["Goal met", "after step 8"]);
}
