//! The classic failures of wallets, and their fixes.

use crate::protocols::card::Machine::Worker;
use crate::protocols::weakness::SpotFault::SecondRequest;
use crate::protocols::weakness::{Remedy, Weakness, weakness};

const REPEATABLE: Remedy = Remedy::set("isolation", "read-committed", "repeatable-read");
const SERIALIZABLE: Remedy = Remedy::set("isolation", "read-committed", "serializable");
const GUARD: Remedy = Remedy::run("check-then-debit", "guarded-update");
const ROW_LOCK: Remedy = Remedy::run("check-then-debit", "for-update");

pub(super) const WEAKNESSES: &[Weakness] = &[
    weakness(
        &["check-then-debit", "process-mutex", "guarded-update", "for-update"],
        (SecondRequest, Worker),
        &[Remedy::run("check-then-debit", "process-mutex"), GUARD, ROW_LOCK, SERIALIZABLE],
    ),
    weakness(
        &["check-constraint"],
        (SecondRequest, Worker),
        &[Remedy::run("check-then-debit", "check-constraint"), GUARD, ROW_LOCK],
    ),
    weakness(
        &["read-check-write", "version-column"],
        (SecondRequest, Worker),
        &[Remedy::run("read-check-write", "version-column"), REPEATABLE],
    ),
    weakness(
        &["ledger-sum", "one-statement", "lock-then-sum"],
        (SecondRequest, Worker),
        &[
            Remedy::run("ledger-sum", "one-statement"),
            REPEATABLE,
            Remedy::run("ledger-sum", "lock-then-sum"),
            SERIALIZABLE,
        ],
    ),
    weakness(
        &["check-then-insert", "unique-request"],
        (SecondRequest, Worker),
        &[Remedy::run("check-then-insert", "unique-request"), SERIALIZABLE],
    ),
    weakness(
        &["unlock-before-commit", "unlock-after-commit"],
        (SecondRequest, Worker),
        &[Remedy::run("unlock-before-commit", "unlock-after-commit"), REPEATABLE],
    ),
    weakness(
        &["two-refunds", "opposite-transfers", "sql"],
        (SecondRequest, Worker),
        &[REPEATABLE, SERIALIZABLE],
    ),
];
