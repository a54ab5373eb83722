//! Runs long series of transfers without faults, to find two ids that a program confuses, or something that it uses up.
//!
//! A run has only the transfers 7 and 8, which most shortened keys still tell apart.

use super::direct::DirectService;
use crate::program::Program;

/// The ids, in rows that are likely to be confused.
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
pub const ID_COUNT: usize = IDS.as_flattened().len();
/// The number of alike transfers after which the process restarts.
pub const IN_A_ROW: usize = 24;

/// A transfer of a series.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SeriesTransfer {
    pub id: i64,
    /// Whether Alice's bank refuses it, and whether Bob's does.
    pub refusals: [bool; 2],
    pub follows_restart: bool,
}

/// A transfer whose answer or bookings are wrong.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SeriesFailure {
    /// The transfers that must come first: none, one, or else all that did.
    pub after: Vec<SeriesTransfer>,
    pub transfer: SeriesTransfer,
    pub answer: Option<bool>,
    /// The change in the number of debits, and of credits.
    pub bookings: [i64; 2],
    pub cause: Option<SeriesCause>,
}

/// The line at which a transfer of a series went wrong, and how.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SeriesCause {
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

impl SeriesTransfer {
    fn accepted(id: i64) -> SeriesTransfer {
        SeriesTransfer { id, refusals: [false; 2], follows_restart: false }
    }

    pub fn is_refused(self) -> bool {
        self.refusals.contains(&true)
    }
}

/// Runs all of `IDS`, which both banks accept.
pub fn with_many_ids(program: &Program) -> Option<SeriesFailure> {
    let transfer = |(nth, id): (usize, &i64)| SeriesTransfer {
        follows_restart: nth == IN_A_ROW,
        ..SeriesTransfer::accepted(*id)
    };
    let series: Vec<_> = IDS.as_flattened().iter().enumerate().map(transfer).collect();
    shortest_failure(program, &series).or_else(|| short_key(program))
}

/// Lets each bank refuse a row of transfers, and accept the next.
pub fn with_many_refusals(program: &Program) -> Option<SeriesFailure> {
    [[false, true], [true, false]].into_iter().find_map(|refusals| {
        let last = IN_A_ROW as i64 + 1;
        let refused =
            (1..last).map(|id| SeriesTransfer { refusals, ..SeriesTransfer::accepted(id) });
        shortest_failure(program, &Vec::from_iter(refused.chain([SeriesTransfer::accepted(last)])))
    })
}

/// Finds the first transfer that goes wrong, and as few earlier ones as that takes.
fn shortest_failure(program: &Program, series: &[SeriesTransfer]) -> Option<SeriesFailure> {
    let failure_in =
        |series: &[SeriesTransfer]| DirectService::new(program, series, 0).first_failure();
    let failure = failure_in(series)?;
    let last = |follows_restart| SeriesTransfer { follows_restart, ..failure.transfer };
    let mut shorter = vec![vec![last(false)]];
    for follows_restart in [false, true] {
        let pair = |earlier: &SeriesTransfer| {
            vec![SeriesTransfer { follows_restart: false, ..*earlier }, last(follows_restart)]
        };
        shorter.extend(failure.after.iter().map(pair));
    }
    shorter.iter().find_map(|series| failure_in(series)).or(Some(failure))
}

/// Finds a key from a short hash or a short random value. Two transfers will share it, though hardly two of [`IDS`].
///
/// Each id gets an empty log. So a key from a counter is the same for all, and is not reported.
fn short_key(program: &Program) -> Option<SeriesFailure> {
    let [first, others @ ..] = DISTANT_IDS.map(|id| {
        let series = [SeriesTransfer::accepted(id)];
        let mut service = DirectService::new(program, &series, id as u16);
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
        (1..SAFE_WIDTH).contains(&width).then(|| SeriesFailure {
            after: Vec::new(),
            transfer: SeriesTransfer::accepted(DISTANT_IDS[0]),
            answer: Some(true),
            bookings: [1, 1],
            cause: Some(SeriesCause::Gap { line, what }),
        })
    })
}

/// Measures the longer of two keys without their common beginning and ending.
fn differing_width(one: &str, other: &str) -> usize {
    let is_same = |(one, other): &(u8, u8)| one == other;
    let beginning = one.bytes().zip(other.bytes()).take_while(is_same).count();
    let ending = one.bytes().rev().zip(other.bytes().rev()).take_while(is_same).count();
    one.len().max(other.len()).saturating_sub(beginning + ending)
}
