//! The things that a value may depend on, and how each kind of node hands them on.
//!
//! An operation keeps a value whole only if the [vocabulary](super::vocabulary) says so. Every other one narrows it.

use super::graph::{Graph, Id, Kind, Mark};

/// A set of the things below.
pub(super) type Taint = u32;

pub(super) const CLOCK: Taint = 1;
/// Chance, a part of a unique value, the process or the host.
pub(super) const LOCAL: Taint = 1 << 1;
/// The environment or a file.
pub(super) const SETTING: Taint = 1 << 2 | PREFIX;
/// A setting that all workers share, such as a prefix of keys.
pub(super) const PREFIX: Taint = 1 << 20;
/// A library, a Redis command, a Lua script or a part of an answer that the vocabulary does not have.
pub(super) const UNKNOWN: Taint = 1 << 3;
/// The order's number as a whole.
pub(super) const ORDER: Taint = 1 << 4;
/// A random value that never comes again, as a whole.
pub(super) const UNIQUE: Taint = 1 << 5;
/// A part of an order's number, or a fact about it.
pub(super) const PART: Taint = 1 << 6;
/// A counter that outlives a call, or a measure of something that was stored.
pub(super) const COUNT: Taint = 1 << 7;
/// A counter within a call.
pub(super) const TURN: Taint = 1 << 8;
/// A server's reply, or a collection that the program changes.
pub(super) const STATE: Taint = 1 << 9;
/// The content of Redis or of such a collection.
pub(super) const STORED: Taint = 1 << 10;
/// Content of Redis that was made from a sampled value.
pub(super) const STORED_SAMPLE: Taint = 1 << 11;
/// An answer of the bank or an exception, with texts and headers that no search varies.
pub(super) const ANSWER: Taint = 1 << 12;
/// The bank's word on whether an order is paid.
pub(super) const VERDICT: Taint = 1 << 13;
/// Whether an exception came or a key has expired, or the order of a set.
pub(super) const UNSTEADY: Taint = 1 << 14;
/// The value may be a text, whose items are letters.
pub(super) const TEXT: Taint = 1 << 15;
/// The value is a hash, whose first letters stand for all.
pub(super) const DIGEST: Taint = 1 << 16;

/// The hour or the date, for which a program may wait longer than the bank keeps a key.
pub(super) const CALENDAR: Taint = 1 << 17;

/// The reading of a clock, as it is.
pub(super) const INSTANT: Taint = 1 << 19;

/// A number in base 16, whose digits are those of another in base 10.
pub(super) const HEX: Taint = 1 << 21;

/// A lock, a semaphore or a queue of the process.
pub(super) const BLOCKING: Taint = 1 << 18;

/// The things that may keep an order from being charged for days.
pub(super) const LASTING: Taint = COUNT | PART | CALENDAR;

/// The things of which a search tries only some values.
pub(super) const SAMPLED: Taint = CLOCK | LOCAL | SETTING | UNKNOWN | PART | COUNT;

/// The things that may differ between two tries for one order, even if the search has not seen that.
pub(super) const VARYING: Taint = SAMPLED & !(PART | PREFIX) | TURN | ANSWER | VERDICT | UNSTEADY;

const WHOLE: Taint = ORDER | UNIQUE;

/// Returns `then` if `given` has one of `things`.
fn if_any(given: Taint, things: Taint, then: Taint) -> Taint {
    if given & things == 0 { 0 } else { then }
}

fn part_of(given: Taint) -> Taint {
    if_any(given, ORDER, PART) | if_any(given, UNIQUE, LOCAL)
}

/// Returns what a narrowed value depends on. A time that was remembered is no counter.
fn narrowed(given: Taint) -> Taint {
    given & !(WHOLE | DIGEST | INSTANT)
        | part_of(given)
        | if_any(given, STORED, COUNT) & !if_any(given, CLOCK, COUNT)
        | if_any(given, ANSWER, UNKNOWN)
}

/// Returns [`CALENDAR`] if a clock is compared with something that no clock has given.
fn fixed_date(clock: Taint, other: Taint) -> Taint {
    if other & (CLOCK | STORED) == 0 { if_any(clock, INSTANT, CALENDAR) } else { 0 }
}

fn matched(given: Taint) -> Taint {
    // To find an order among those that were stored is the same for every order.
    let part = if given & STORED == 0 { part_of(given) } else { 0 };
    given & !(WHOLE | TEXT) | part | if_any(given, STORED_SAMPLE | ANSWER, UNKNOWN)
}

impl Graph<'_> {
    pub(super) fn spread_taints(&mut self) {
        // What a node does with the other taints depends on these, so they come first.
        for kept in [CLOCK | STATE | STORED | TEXT | DIGEST, Taint::MAX] {
            while self.spread(kept) {}
        }
    }

    /// Returns the things that a node has, and its inputs have not.
    pub(super) fn brings(&self, id: Id) -> Taint {
        self.nodes[id].source | self.nodes[id].taint & !self.input_taint(id)
    }

    /// Tells whether a node makes a part of the order's number from the whole.
    pub(super) fn cuts_order(&self, id: Id) -> bool {
        self.brings(id) & PART != 0
    }

    /// Returns whether anything has changed.
    fn spread(&mut self, kept: Taint) -> bool {
        let mut has_changed = false;
        for id in 0..self.nodes.len() {
            let (node, given) = (&self.nodes[id], self.input_taint(id));
            let of = |input: Option<&Id>| input.map_or(0, |it| self.nodes[*it].taint);
            let (first, last) = (of(node.inputs.first()), of(node.inputs.last()));
            // In the first round, it is not yet known what is a text or a hash.
            let narrowed_if =
                |is_cut| if is_cut && kept == Taint::MAX { narrowed(given) } else { given };
            let handed_on = match node.kind {
                Kind::Symbol | Kind::Copy | Kind::Extra => given,
                Kind::Choice(_) | Kind::Guard => given & !(WHOLE | TEXT | DIGEST),
                Kind::Collection | Kind::Owner | Kind::Truth => given & !TEXT,
                Kind::Item => given | TEXT,
                Kind::Computed => given & !DIGEST | TEXT,
                Kind::Narrowed => narrowed(given) | TEXT,
                Kind::Ordered => {
                    narrowed(given) | fixed_date(first, last) | fixed_date(last, first)
                }
                Kind::Aspect => narrowed(given) | if_any(given, CLOCK, CALENDAR) | TEXT,
                Kind::Piece => {
                    narrowed_if(given & TEXT != 0 && self.functions_in(id).is_empty()) | TEXT
                }
                Kind::Head => narrowed_if(given & DIGEST == 0) | TEXT,
                Kind::Field => given | if_any(given, ANSWER | STORED_SAMPLE, UNKNOWN) | TEXT,
                Kind::Status => {
                    given & !ANSWER
                        | if_any(given, ANSWER, VERDICT)
                        | if_any(given, STORED_SAMPLE, UNKNOWN)
                }
                Kind::Bounded => {
                    given & !WHOLE
                        | if_any(given, STORED_SAMPLE, COUNT)
                        | if_any(given, ANSWER, UNKNOWN)
                }
                Kind::Exists => given & !(WHOLE | CLOCK | LOCAL | ANSWER | STORED_SAMPLE),
                Kind::Parsed => given & !TEXT | if_any(given, STORED, COUNT),
                Kind::Searched if first & last & TEXT != 0 => narrowed_if(true) & !TEXT,
                Kind::Searched | Kind::Matched => {
                    matched(given) | fixed_date(first, last) | if_any(given, HEX, PART)
                }
                Kind::State => given & (STATE | STORED),
                Kind::Remembered => if_any(given, SAMPLED & !PREFIX | TURN, STORED_SAMPLE),
                Kind::Causes => given & SAMPLED & !PREFIX,
                Kind::Beside => given & !PART,
                Kind::Control => 0,
                Kind::Reply if node.marks.contains(&Mark::Redis) => {
                    STATE | STORED | last & STORED_SAMPLE
                }
                Kind::Reply if node.marks.contains(&Mark::Charge) => STATE,
                // It may be a method of a text in the bank's answer.
                Kind::Reply => STATE | first & UNKNOWN,
            };
            let new = (node.taint | node.source | handed_on) & kept;
            has_changed |= std::mem::replace(&mut self.nodes[id].taint, new) != new;
        }
        has_changed
    }
}
