//! Runs a program without a network: each call is answered at once, by the banks' own rules.

use std::sync::Arc;

use faultline_python_calls::{Data, Reply};

use super::keys::{KeyState, Keys};
use super::series::{SeriesCause, SeriesFailure, SeriesTransfer};
use super::wire::ServedTransfer;
use crate::gateway::MOST_ASKS;
use crate::ledger::PaymentId;
use crate::program::call::Need;
use crate::program::transfer::{
    DurableLog, MOST_CALLS, Operation, TransferCall, draw, gap_of, request, too_many_calls,
};
use crate::program::{Ending, Program, Suspended};

/// A program with its log and the keys of both banks. A key's owner is an index into `series`.
pub(super) struct DirectService<'p> {
    program: &'p Program,
    series: &'p [SeriesTransfer],
    place: Arc<Suspended>,
    log: DurableLog,
    banks: [Keys; 2],
    /// The number of random values drawn.
    drawn: u16,
    /// The line and the key of the latest call to each bank that books or prepares.
    pub last_keys: [Option<(u32, String)>; 2],
}

impl<'p> DirectService<'p> {
    pub(super) fn new(
        program: &'p Program,
        series: &'p [SeriesTransfer],
        drawn: u16,
    ) -> DirectService<'p> {
        let (log, banks, last_keys) = Default::default();
        DirectService { program, series, place: program.start(), log, banks, drawn, last_keys }
    }

    /// Runs the series up to a transfer that is not booked once and confirmed or, if it is refused, undone and declined.
    pub(super) fn first_failure(&mut self) -> Option<SeriesFailure> {
        for (nth, &transfer) in self.series.iter().enumerate() {
            if transfer.follows_restart {
                self.place = self.program.start();
            }
            let (before, mut answer, mut cause) = (self.bookings(), None, None);
            for _ in 0..MOST_ASKS {
                answer = self.attempt(nth, &mut cause);
                if answer.is_some() || matches!(cause, Some(SeriesCause::Gap { .. })) {
                    break;
                }
            }
            let bookings = [0, 1].map(|bank| self.bookings()[bank] - before[bank]);
            let is_locked = |keys: &Keys| keys.count(|state| state == KeyState::Prepared) > 0;
            let is_due = !transfer.is_refused();
            if answer != Some(is_due)
                || bookings != [i64::from(is_due); 2]
                || self.banks.iter().any(is_locked)
            {
                let after = self.series[..nth].to_vec();
                return Some(SeriesFailure { after, transfer, answer, bookings, cause });
            }
        }
        None
    }

    fn bookings(&self) -> [i64; 2] {
        self.banks.each_ref().map(|keys| keys.count(KeyState::has_moved_money) as i64)
    }

    /// Calls `transfer` once with the `nth` id, and returns its answer. Notes the last thing that went wrong in `cause`.
    fn attempt(&mut self, nth: usize, cause: &mut Option<SeriesCause>) -> Option<bool> {
        let (mut reply, mut answer) = (request(self.series[nth].id), None);
        for _ in 0..=MOST_CALLS + 1 {
            let next = self.program.step(&self.place, Reply::Value(reply));
            self.place = Arc::clone(&next.place);
            if let Some(Ending::Raised { error, line }) = next.ended {
                *cause = Some(SeriesCause::Raised { line, error });
            }
            reply = match &next.place.need {
                Need::Order => return answer,
                Need::Transfer(TransferCall::Bank { operation, is_south, key }) => {
                    Data::Bool(self.call_bank(nth, *operation, *is_south, key.as_ref(), cause))
                }
                Need::Transfer(TransferCall::Get(key)) => self.log.get(key),
                Need::Transfer(TransferCall::Put(record)) => {
                    self.log.put(record);
                    Data::None
                }
                Need::Transfer(TransferCall::Return { is_done, .. }) => {
                    answer = Some(*is_done);
                    Data::None
                }
                Need::Wait => Data::None,
                need @ (Need::Unique | Need::Random) => {
                    self.drawn = self.drawn.wrapping_add(1);
                    draw(need, self.drawn.to_le_bytes())
                }
                need => {
                    *cause = Some(SeriesCause::Gap { line: self.place.line, what: gap_of(need) });
                    return None;
                }
            };
        }
        *cause = Some(SeriesCause::Gap { line: self.place.line, what: too_many_calls() });
        None
    }

    /// Returns whether the bank accepts the call.
    fn call_bank(
        &mut self,
        nth: usize,
        operation: Operation,
        is_south: bool,
        key: Option<&String>,
        cause: &mut Option<SeriesCause>,
    ) -> bool {
        let (bank, caller) = (usize::from(is_south), ServedTransfer(PaymentId(nth as u32)));
        let known = self.banks[bank].find(key);
        if let Some(key) = key
            && operation.is_first_step()
        {
            let line = self.place.line;
            self.last_keys[bank] = Some((line, key.clone()));
            if let Some(known) = known.filter(|known| known.owner != caller) {
                let owner = self.series[known.owner.0.0 as usize].id;
                *cause = Some(SeriesCause::SharedKey { line, key: key.clone(), owner });
            }
        }
        let accepts = !self.series[nth].refusals[bank];
        let (new, _) = KeyState::after(known.map(|record| record.state), operation, accepts);
        match new {
            Some(state) => self.banks[bank].set(key, state, caller),
            None => self.banks[bank].keep_refusal(operation, key, caller),
        }
        new.is_some()
    }
}
