//! The wallet, its row's lock, and what its servers believe.

use faultline_tiers::sweep;

use super::*;

fn race(setup: &str, lang: Lang, room: Point) -> Show {
    let both = "at 0s submit payment 1\nat 200ms submit payment 2\nplay until quiet";
    Show::of(&format!("run wallet/{setup}\n{both}"), lang, room)
}

#[test]
fn a_server_spends_a_balance_that_is_gone() {
    Show::lesson("double-spend").plays(&[
        &["balance is 100, next: UPDATE", "row: accounts #1, free", "alice, 100.00, shops, 0.00"],
        &[
            "I wait for accounts #1",
            "row: accounts #1, app-a, app-b waits",
            "app-a, not committed, → 20.00",
        ],
        &["balance is 100, but now it is 20", "row: accounts #1, app-b", "alice, 20.00"],
        &[
            "I read balance = 100, committed",
            "but it became 20, committed",
            "alice, -50.00, shops, 150.00",
        ],
    ]);
}

#[test]
fn a_guarded_update_believes_no_balance_and_goes_by_its_row_count() {
    race("guarded-update", Lang::En, DESKTOP)
        .plays(&[&["memory, rows changed, 1, committed", "memory, rows changed, 0, declined"]]);
}

#[test]
fn each_server_holds_a_mutex_of_its_own() {
    race("process-mutex", Lang::En, DESKTOP).plays(&[
        &["own mutex, free"],
        &["own mutex, app-a", "own mutex, app-b", "balance is 100"],
        &["own mutex, free, committed"],
    ]);
}

#[test]
fn a_rows_version_stands_under_its_balance() {
    race("version-column", Lang::En, DESKTOP)
        .plays(&[&["alice, 100.00, version, 1"], &["alice, 20.00, version, 2"]]);
}

#[test]
fn a_snapshot_keeps_the_ledgers_old_sum() {
    Show::lesson("a-stricter-level-a-new-overdraft").plays(&[
        &["row: wallets #1, app-a, app-b waits", "app-a, not committed, -80.00"],
        &["alice, 20.00", "app-b, snapshot, 100.00", "balance is 100, but now it is 20"],
        &["alice, -50.00, ledger #1, +100.00, ledger #11, -80.00, ledger #12, -70.00"],
    ]);
}

#[test]
fn the_lock_in_redis_moves_on_before_the_rows_lock() {
    Show::lesson("the-lock-that-was-released-before-the-commit").plays(&[
        &["lock, app-a", "waits for the lock"],
        &["lock, app-b", "row: accounts #1, app-a", "next: COMMIT"],
        &["alice, -50.00, paid out, 150.00"],
    ]);
}

#[test]
fn a_crash_takes_the_belief_and_the_next_attempt_has_none() {
    race(
        "check-then-debit\nset no-reply call-again\nwhen app-a reads crash app-a 1s",
        Lang::En,
        DESKTOP,
    )
    .plays(&[&["crashed, memory lost, balance is 100"], &["restarted, in memory, no value yet"]]);
}

#[test]
fn own_sql_has_beliefs_and_tables_but_no_wallet() {
    race("sql", Lang::En, DESKTOP).plays(&[
        &["balance is 100, but now it is 20"],
        &["on disk, accounts, id, balance, 1, -50", "found, overdraft"],
    ]);
}

#[test]
fn every_recipe_is_whole_and_nearly_at_full_size_on_a_phone() {
    // The Playground's stage, on a phone without the browser's bars.
    let room = (PHONE.0, 470.0);
    for entry in sweep(faultline_arenas::wallet::ARENA.protocols()) {
        for lang in Lang::ALL {
            let mut show = race(entry.id, lang, room);
            assert!(PHONE.0 / show.layout.size.0 > 0.85, "{}: {:?}", entry.id, show.layout.size);
            for card in show.moments().iter().flat_map(|moment| show.cards(moment)) {
                let is_cut = |shape: &Shape| matches!(&shape.figure, Figure::Text { text, .. } if text.contains('…'));
                assert!(!shapes(&card).any(is_cut), "{}: {}", entry.id, card.spoken);
            }
        }
    }
}
