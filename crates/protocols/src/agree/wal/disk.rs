//! What the server has on disk.

use faultline_arenas::ledger::{Cents, PaymentId};
use faultline_kernel::Dated;

/// A log sequence number: where a record stands in the log, from 1.
pub(crate) type Lsn = usize;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Stored {
    pub log: Vec<Record>,
    pub pages: [Page; 2],
    /// The LSN up to which both pages have every change. Redo begins after it (section 5.4).
    pub checkpoint: Lsn,
}

/// The index of the balance page in [`Stored::pages`].
pub(crate) const BALANCE: usize = 0;
/// The index of the statement page, which lists the deposits.
pub(crate) const STATEMENT: usize = 1;

/// A log record (section 4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Record {
    pub lsn: Lsn,
    checksum: u32,
    pub deposit: PaymentId,
    /// The amount, which lies in the record's second half. It reads as zero until that half is written.
    pub amount: Cents,
}

/// A page, with the LSN of its latest change (section 4.2).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Page {
    pub page_lsn: Lsn,
    /// The deposits applied to the page. The balance is their sum; they are kept apart so that the laws can count them.
    pub deposits: Vec<(PaymentId, Cents)>,
}

impl Dated for Stored {}

impl Record {
    pub(crate) fn new(lsn: Lsn, deposit: PaymentId, amount: Cents) -> Record {
        let record = Record { lsn, checksum: 0, deposit, amount };
        Record { checksum: record.sum(), ..record }
    }

    /// Returns what the disk holds if a crash tears the record.
    #[must_use]
    pub(crate) fn first_half(self) -> Record {
        Record { amount: Cents(0), ..self }
    }

    pub(crate) fn is_whole(&self) -> bool {
        self.checksum == self.sum()
    }

    /// Computes the record's checksum: CRC-32C, as in PostgreSQL.
    fn sum(&self) -> u32 {
        let content = [self.lsn as u64, self.deposit.0.into(), self.amount.0 as u64];
        let shift = |sum: u32, _| if sum & 1 == 1 { (sum >> 1) ^ 0x82f6_3b78 } else { sum >> 1 };
        let bytes = content.into_iter().flat_map(u64::to_le_bytes);
        !bytes.fold(!0, |sum, byte| (0..8).fold(sum ^ u32::from(byte), shift))
    }
}

impl Page {
    pub(crate) fn change(&mut self, record: &Record) {
        self.page_lsn = record.lsn;
        self.deposits.push((record.deposit, record.amount));
    }

    pub(crate) fn has(&self, deposit: PaymentId) -> bool {
        self.deposits.iter().any(|(known, _)| *known == deposit)
    }

    pub(crate) fn balance(&self) -> Cents {
        Cents(self.deposits.iter().map(|(_, amount)| amount.0).sum())
    }
}
