//! Runs a program with many ids in turn, to find two that it confuses.
//!
//! A run has only the transfers 7 and 8, which most shortened keys still tell apart. Here every call is answered at once by
//! the banks' own rules, without a network, a fault or a refusal.

use std::sync::Arc;

use super::keys::{KeyState, Keys};
use super::wire::ServedTransfer;
use crate::ledger::PaymentId;
use crate::protocols::gateway::MOST_ASKS;
use crate::protocols::program::call::Need;
use crate::protocols::program::transfer::{
    DurableLog, MOST_CALLS, Operation, TransferCall, draw, gap_of, request, too_many_calls,
};
use crate::protocols::program::{Ending, Place, Program};
use crate::python::{Data, Reply};

/// The ids, in rows that are likely to be confused. The process restarts after each row.
#[rustfmt::skip]
const IDS: [[i64; 12]; 4] = [
    // Ids that count up.
    [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12],
    // Ids with the same beginning, ending or digits.
    [21, 70, 71, 107, 700, 701, 1_007, 12_345, 12_354, 54_321, 123_456, 123_457],
    // Ids that are equal modulo a power of two or ten, a small number, or a favourite prime.
    [
        100, 100 + 256, 100 + 65_536, 100 + (1 << 32), 100 + (1 << 62), 100 + 1_000_000, 100 + 10_i64.pow(18),
        100 + 219_060_189_739_591_200, 100 + 97 * 101 * 997 * 1_009 * 10_007, 100 + 251 * 65_521 * 1_000_003,
        100 + 1_000_000_007, 100 + 2_147_483_647,
    ],
    // Long ids that differ in one digit, as time stamps and snowflake ids do.
    [
        20_270_103_001, 20_270_103_002, 20_270_104_001, 1 << 53, (1 << 53) + 1,
        1_876_543_210_987_654_321, 1_876_543_210_987_654_322, 1_876_543_211_987_654_321, 2_876_543_210_987_654_321,
        1_876_543_210_987_654_400, 1_876_543_210_987_658_496, i64::MAX,
    ],
];

/// Ids that differ in every digit.
const DISTANT_IDS: [i64; 3] =
    [1_234_567_890_123_456_789, 8_765_432_109_876_543_210, 5_091_826_374_509_182_637];
/// The number of characters in which the keys of distant ids must differ.
const SAFE_WIDTH: usize = 12;

/// The number of ids that are tried.
pub const COUNT: usize = IDS.as_flattened().len();

/// A transfer that did not end with `True` and one new booking at each bank.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct IdFailure {
    pub id: i64,
    /// The transfers that must come first: none, one, or else all that did.
    pub after: Vec<i64>,
    pub cause: Option<IdCause>,
}

/// The line at which a transfer with some id went wrong, and how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IdCause {
    /// The line asked a bank to book or prepare under the key of the transfer `owner`.
    SharedKey {
        line: u32,
        key: String,
        owner: i64,
    },
    Raised {
        line: u32,
        error: String,
    },
    Gap {
        line: u32,
        what: String,
    },
}

/// Finds the first id whose transfer goes wrong, and as few earlier ones as that takes.
pub fn first_failure(program: &Program) -> Option<IdFailure> {
    let failure_among = |ids: &[i64]| DirectService::new(program, ids, 0).first_failure();
    let Some(failure) = failure_among(IDS.as_flattened()) else { return short_key(program) };
    let pairs = failure.after.iter().map(|earlier| vec![*earlier, failure.id]);
    let mut shorter = [vec![failure.id]].into_iter().chain(pairs);
    shorter.find_map(|ids| failure_among(&ids)).or(Some(failure))
}

/// Finds a key from a short hash or a short random value. Two transfers will share it, though hardly two of [`IDS`].
///
/// Each id gets an empty log. So a key from a counter is the same for all, and is not reported.
fn short_key(program: &Program) -> Option<IdFailure> {
    let [first, others @ ..] = DISTANT_IDS.map(|id| {
        let ids = [id];
        let mut service = DirectService::new(program, &ids, id as u16);
        service.first_failure();
        service.last_keys
    });
    first.into_iter().enumerate().find_map(|(bank, sent)| {
        let (line, key) = sent?;
        let others = others.iter().filter_map(|keys| keys[bank].as_ref());
        let width = others.map(|(_, other)| differing_width(&key, other)).max()?;
        let what = format!(
            "the keys of two transfers differ in only {width} characters, so they may collide; use the whole id, or at least 16 digits"
        );
        let cause = Some(IdCause::Gap { line, what });
        (1..SAFE_WIDTH).contains(&width).then_some(IdFailure { id: DISTANT_IDS[0], after: Vec::new(), cause })
    })
}

/// Measures the longer of two keys without their common beginning and ending.
fn differing_width(one: &str, other: &str) -> usize {
    let is_same = |(one, other): &(u8, u8)| one == other;
    let beginning = one.bytes().zip(other.bytes()).take_while(is_same).count();
    let ending = one.bytes().rev().zip(other.bytes().rev()).take_while(is_same).count();
    one.len().max(other.len()).saturating_sub(beginning + ending)
}

/// A program with its log and the keys of both banks. A key's owner is an index into `ids`.
struct DirectService<'p> {
    program: &'p Program,
    ids: &'p [i64],
    place: Arc<Place>,
    log: DurableLog,
    banks: [Keys; 2],
    /// The number of random values drawn.
    drawn: u16,
    /// The line and the key of the latest call to each bank that books or prepares.
    last_keys: [Option<(u32, String)>; 2],
}

impl<'p> DirectService<'p> {
    fn new(program: &'p Program, ids: &'p [i64], drawn: u16) -> DirectService<'p> {
        let (log, banks, last_keys) = Default::default();
        DirectService { program, ids, place: program.start(), log, banks, drawn, last_keys }
    }

    fn first_failure(&mut self) -> Option<IdFailure> {
        for (nth, &id) in self.ids.iter().enumerate() {
            if nth % IDS[0].len() == 0 {
                self.place = self.program.start();
            }
            let (mut answer, mut cause) = (None, None);
            for _ in 0..MOST_ASKS {
                answer = self.attempt(nth, &mut cause);
                if answer.is_some() || matches!(cause, Some(IdCause::Gap { .. })) {
                    break;
                }
            }
            let is_booked = |keys: &Keys| {
                keys.count(KeyState::has_moved_money) == nth + 1
                    && keys.count(|state| state == KeyState::Prepared) == 0
            };
            if answer != Some(true) || !self.banks.iter().all(is_booked) {
                return Some(IdFailure { id, after: self.ids[..nth].to_vec(), cause });
            }
        }
        None
    }

    /// Calls `transfer` once with the `nth` id, and returns its answer. Notes the last thing that went wrong in `cause`.
    fn attempt(&mut self, nth: usize, cause: &mut Option<IdCause>) -> Option<bool> {
        let (mut reply, mut answer) = (request(self.ids[nth]), None);
        for _ in 0..=MOST_CALLS + 1 {
            let next = self.program.step(&self.place, Reply::Value(reply));
            self.place = Arc::clone(&next.place);
            if let Some(Ending::Raised { error, line }) = next.ended {
                *cause = Some(IdCause::Raised { line, error });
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
                    *cause = Some(IdCause::Gap { line: self.place.line, what: gap_of(need) });
                    return None;
                }
            };
        }
        *cause = Some(IdCause::Gap { line: self.place.line, what: too_many_calls() });
        None
    }

    /// Returns whether the bank accepts the call.
    fn call_bank(
        &mut self,
        nth: usize,
        operation: Operation,
        is_south: bool,
        key: Option<&String>,
        cause: &mut Option<IdCause>,
    ) -> bool {
        let (keys, caller) =
            (&mut self.banks[usize::from(is_south)], ServedTransfer(PaymentId(nth as u32)));
        let known = keys.find(key);
        if let Some(key) = key
            && operation.is_first_step()
        {
            let line = self.place.line;
            self.last_keys[usize::from(is_south)] = Some((line, key.clone()));
            if let Some(known) = known.filter(|known| known.owner != caller) {
                let owner = self.ids[known.owner.0.0 as usize];
                *cause = Some(IdCause::SharedKey { line, key: key.clone(), owner });
            }
        }
        let (new, _) = KeyState::after(known.map(|record| record.state), operation, true);
        new.inspect(|state| keys.set(key, *state, caller)).is_some()
    }
}
