//! What the server has on disk.

use faultline_kernel::Dated;

use crate::ledger::{Cents, PaymentId};

/// A log sequence number: where a record stands in the log, from 1.
pub type Lsn = usize;

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Stored {
    pub log: Vec<Record>,
    pub pages: [Page; 2],
    /// Both pages have every change up to here (section 5.4).
    pub checkpoint: Lsn,
}

/// The places of the pages.
pub const BALANCE: usize = 0;
pub const STATEMENT: usize = 1;

/// A log record (section 4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Record {
    pub lsn: Lsn,
    checksum: u32,
    pub deposit: PaymentId,
    /// In the second half. Until that is written, zeros are there.
    pub amount: Cents,
}

/// A page, with the LSN of its latest change (section 4.2).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Page {
    pub page_lsn: Lsn,
    /// The balance is their sum. It is kept in parts, so that the laws can count them.
    pub deposits: Vec<(PaymentId, Cents)>,
}

impl Dated for Stored {}

impl Record {
    pub fn new(lsn: Lsn, deposit: PaymentId, amount: Cents) -> Record {
        let record = Record { lsn, checksum: 0, deposit, amount };
        Record { checksum: record.sum(), ..record }
    }

    #[must_use]
    pub fn first_half(self) -> Record {
        Record { amount: Cents(0), ..self }
    }

    pub fn is_whole(&self) -> bool {
        self.checksum == self.sum()
    }

    /// CRC-32C, as in PostgreSQL.
    fn sum(&self) -> u32 {
        let content = [self.lsn as u64, self.deposit.0.into(), self.amount.0 as u64];
        let shift = |sum: u32, _| if sum & 1 == 1 { (sum >> 1) ^ 0x82f6_3b78 } else { sum >> 1 };
        let bytes = content.into_iter().flat_map(u64::to_le_bytes);
        !bytes.fold(!0, |sum, byte| (0..8).fold(sum ^ u32::from(byte), shift))
    }
}

impl Page {
    pub fn change(&mut self, record: &Record) {
        self.page_lsn = record.lsn;
        self.deposits.push((record.deposit, record.amount));
    }

    pub fn has(&self, deposit: PaymentId) -> bool {
        self.deposits.iter().any(|(known, _)| *known == deposit)
    }

    pub fn balance(&self) -> Cents {
        Cents(self.deposits.iter().map(|(_, amount)| amount.0).sum())
    }
}
