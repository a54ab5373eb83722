//! The modes of PostgreSQL's table locks.

use serde::{Deserialize, Serialize};

/// A table, and the mode in which it is locked.
pub type TableLock = (usize, TableMode);

/// The modes in the order of the manual's table 13.2.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum TableMode {
    AccessShare,
    RowShare,
    RowExclusive,
    ShareUpdateExclusive,
    Share,
    ShareRowExclusive,
    Exclusive,
    AccessExclusive,
}

impl TableMode {
    /// Each mode with its name, and an `x` for each mode that it excludes.
    pub const ALL: [(TableMode, &'static str, &'static [u8; 8]); 8] = [
        (TableMode::AccessShare, "ACCESS SHARE", b".......x"),
        (TableMode::RowShare, "ROW SHARE", b"......xx"),
        (TableMode::RowExclusive, "ROW EXCLUSIVE", b"....xxxx"),
        (TableMode::ShareUpdateExclusive, "SHARE UPDATE EXCLUSIVE", b"...xxxxx"),
        (TableMode::Share, "SHARE", b"..xx.xxx"),
        (TableMode::ShareRowExclusive, "SHARE ROW EXCLUSIVE", b"..xxxxxx"),
        (TableMode::Exclusive, "EXCLUSIVE", b".xxxxxxx"),
        (TableMode::AccessExclusive, "ACCESS EXCLUSIVE", b"xxxxxxxx"),
    ];

    pub(crate) fn excludes(self, other: TableMode) -> bool {
        TableMode::ALL[self as usize].2[other as usize] == b'x'
    }
}
