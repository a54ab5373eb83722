//! The one rule for comparing values: two are the same, different, or not known to be either.
//!
//! “Safe” may rest only on values that are the same, and “broken” only on values that are different. Where an unknown
//! one would decide, the caller refuses and names the column.

use std::cmp::Ordering;
use std::mem::discriminant;

use super::stand_in::{Formula, Term};
use super::{Collation, Datum, Engine, Expr, Place, Schema, Shared, Type};

/// The hundredths from which a `FLOAT` may round two whole numbers to one.
const FLOAT_LIMIT: u64 = 100_000_000;

/// The result of a comparison. That of a compound value is the least among its parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Likeness {
    Different,
    Unknown,
    Same,
}

use Likeness::{Different, Same, Unknown};

/// A test of whether two random UUIDs play the same role. The flag says whether they are stored as they are.
pub(crate) type SameUuid<'t> = &'t mut dyn FnMut(&Datum, &Datum, bool) -> bool;

/// The tables and formulas that give stored values their meaning.
#[derive(Clone, Copy)]
pub struct Comparer<'r> {
    pub schema: &'r Schema,
    pub formulas: &'r [(Place, Shared<Formula>)],
}

impl Comparer<'_> {
    /// Compares two values of a column. All readings of the clock are the same, but an interval added to one counts.
    pub fn stored(self, place: Place, values: [&Datum; 2], uuids: SameUuid) -> Likeness {
        self.values(Some(place), values, uuids)
    }

    /// Compares two values. Without a `place`, they are inside values that are not computed.
    fn values(self, place: Option<Place>, [a, b]: [&Datum; 2], uuids: SameUuid) -> Likeness {
        let is_opaque = place.is_none_or(|(table, column)| {
            // The results of calls come after the tables.
            self.schema
                .tables
                .get(table)
                .is_some_and(|own| own.columns[column].of_type == Type::Opaque)
        });
        match (a, b) {
            (Datum::Uuid(..), Datum::Uuid(..)) if uuids(a, b, true) => Same,
            (Datum::Uuid(..), Datum::Uuid(..)) => Different,
            _ if a == b && !a.hides_uuid() || a.is_reading() && a.aged() == b.aged() => Same,
            _ if a.has_stand_in() || b.has_stand_in() => self.stand_ins(place, [a, b], uuids),
            (Datum::Null, _) | (_, Datum::Null) => Different,
            (Datum::Number(a), Datum::Number(b)) if a.trimmed(0) == b.trimmed(0) => Unknown,
            (Datum::Text(a), Datum::Text(b)) if is_opaque && words(a) == words(b) => Unknown,
            _ if is_opaque && discriminant(a) != discriminant(b) => Unknown,
            _ => Different,
        }
    }

    /// Compares values of which one is not computed. If several formulas fit a stand-in, they must agree.
    fn stand_ins(self, place: Option<Place>, values: [&Datum; 2], uuids: SameUuid) -> Likeness {
        let [ours, theirs] = values.map(|value| {
            let own = self.formulas.iter().filter(|(at, _)| place.is_none_or(|place| place == *at));
            own.filter_map(|(_, formula)| Some((&**formula, formula.inputs_of(value)?)))
                .collect::<Vec<_>>()
        });
        let mut results = Vec::new();
        for (a, a_inputs) in &ours {
            for (b, b_inputs) in &theirs {
                results.push(self.formulas([a, b], [a_inputs, b_inputs], uuids));
            }
        }
        if values.contains(&&Datum::Null) {
            for (formula, _) in ours.iter().chain(&theirs) {
                results.push(if formula.keys.is_some() { Different } else { Unknown });
            }
        }
        results.dedup();
        if let [agreed] = results[..] { agreed } else { Unknown }
    }

    fn formulas(self, [a, b]: [&Formula; 2], inputs: [&[Datum]; 2], uuids: SameUuid) -> Likeness {
        if a.keys.is_some() && b.keys.is_some() && a.keys != b.keys {
            return Different;
        }
        let is_one = a.sql == b.sql && a.terms == b.terms;
        let mut result = if is_one { Same } else { Unknown };
        for term in &a.terms {
            let is_beside = |other: &&Term| term.path.is_some() && other.path == term.path;
            if let Some(other) = if is_one { Some(term) } else { b.terms.iter().find(is_beside) } {
                result = result.min(self.terms([term, other], inputs, uuids));
            }
        }
        result
    }

    fn terms(self, terms: [&Term; 2], inputs: [&[Datum]; 2], uuids: SameUuid) -> Likeness {
        let [Some(a), Some(b)] = [0, 1].map(|side| self.computed(terms[side], inputs[side])) else {
            let differs = terms[0].value.any(&mut |part| {
                let Expr::Variable(nth) = *part else { return false };
                let pair = inputs[0].get(nth).zip(inputs[1].get(nth));
                pair.is_none_or(|(a, b)| self.hidden([a, b], uuids) != Same)
            });
            return if differs { Unknown } else { Same };
        };
        let may_round = terms.iter().any(|term| term.may_round) && may_round_alike(&a, &b);
        if terms[0].path.is_none() || may_round {
            self.hidden([&a, &b], uuids)
        } else {
            self.values(None, [&a, &b], uuids)
        }
    }

    /// Compares the arguments of a function that is not modelled. Different ones can give one result.
    fn hidden(self, values: [&Datum; 2], uuids: SameUuid) -> Likeness {
        self.values(None, values, &mut |a, b, _| uuids(a, b, false)).max(Unknown)
    }

    fn computed(self, term: &Term, inputs: &[Datum]) -> Option<Datum> {
        let variables: Vec<_> = inputs.iter().cloned().map(Some).collect();
        self.schema.compute(&term.value, &variables).ok()
    }
}

fn may_round_alike(a: &Datum, b: &Datum) -> bool {
    match (a.cents(), b.cents()) {
        (Some(a), Some(b)) => a.abs_diff(b) < 100 || a.unsigned_abs() >= FLOAT_LIMIT,
        _ => matches!((a, b), (Datum::Number(_), Datum::Number(_))),
    }
}

/// Lists a text's words without their order, case and spacing, which JSON and other types may ignore.
fn words(text: &str) -> Vec<String> {
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    let mut words: Vec<_> =
        words.filter(|word| !word.is_empty()).map(str::to_ascii_lowercase).collect();
    words.sort();
    words
}

impl Schema {
    /// Orders two texts. `None` if the server's locale decides, or a part of its collation that is not modelled.
    pub(crate) fn text_order(&self, a: &str, b: &str) -> Option<Ordering> {
        let (a, b) = (self.collation.key(a), self.collation.key(b));
        let Some((left, right)) = a.chars().zip(b.chars()).find(|(left, right)| left != right)
        else {
            return Some(a.cmp(&b));
        };
        let is_mysql = self.engine == Engine::MySql;
        let is_plain = |letter: char| {
            letter.is_ascii_alphanumeric()
                || is_mysql && ('\u{4e00}'..='\u{9fa5}').contains(&letter)
        };
        let order = left.cmp(&right);
        let is_alphabetical = order == left.to_ascii_lowercase().cmp(&right.to_ascii_lowercase());
        let is_binary = is_mysql && self.collation == Collation::Exact;
        (is_binary || is_plain(left) && is_plain(right) && is_alphabetical).then_some(order)
    }
}

/// Returns the one form of all spellings of a UUID. A hyphen may follow any group of four digits.
pub fn canonical_uuid(text: &str) -> Option<String> {
    let bare = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}')).unwrap_or(text);
    let mut digits = bare.replace('-', "").to_ascii_lowercase();
    let is_grouped = bare.split('-').all(|group| !group.is_empty() && group.len() % 4 == 0);
    if !is_grouped || digits.len() != 32 || !digits.bytes().all(|digit| digit.is_ascii_hexdigit()) {
        return None;
    }
    for place in [20, 16, 12, 8] {
        digits.insert(place, '-');
    }
    Some(digits)
}
