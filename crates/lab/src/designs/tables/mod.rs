//! The tables, one for each chapter.

mod balance;
mod caches;
mod consensus;
mod locks;
mod queues;
mod retries;
mod transactions;

use super::DesignTable;

pub(super) static ALL: [&DesignTable; 7] = [
    &retries::TABLE,
    &balance::TABLE,
    &locks::TABLE,
    &queues::TABLE,
    &caches::TABLE,
    &transactions::TABLE,
    &consensus::TABLE,
];
