//! Classes of columns and variables whose values meet, by a copy or by a test for equality.

use std::collections::{BTreeMap, BTreeSet};

use crate::tree::{Datum, Type};

/// A holder of values, or a fact about them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Place {
    /// A table and its column.
    Column(usize, usize),
    /// A call and its variable.
    Variable(usize, usize),
    Null,
    Constant(i128),
    /// The integer type that the values must fit.
    Range {
        min: i128,
        max: i128,
    },
    /// Any other origin or use.
    Observed,
}

impl Place {
    pub(super) fn of(value: &Datum) -> Place {
        match value {
            Datum::Null => Place::Null,
            Datum::Number(number) if number.scale == 0 => Place::Constant(number.units),
            _ => Place::Observed,
        }
    }

    pub(super) fn of_type(of_type: &Type) -> Place {
        match *of_type {
            Type::Integer { min, max } => Place::Range { min, max },
            _ => Place::Observed,
        }
    }
}

/// The places that each column and variable meets directly.
#[derive(Default)]
pub(super) struct Classes(BTreeMap<Place, Vec<Place>>);

impl Classes {
    /// Notes that two places meet. A fact does not connect the holders that share it.
    pub(super) fn join(&mut self, one: Place, other: Place) {
        for (from, to) in [(one, other), (other, one)] {
            if matches!(from, Place::Column(..) | Place::Variable(..)) {
                self.0.entry(from).or_default().push(to);
            }
        }
    }

    pub(super) fn of(&self, member: Place) -> BTreeSet<Place> {
        let (mut class, mut next) = (BTreeSet::new(), vec![member]);
        while let Some(place) = next.pop() {
            if class.insert(place) {
                next.extend(self.0.get(&place).into_iter().flatten());
            }
        }
        class
    }
}
