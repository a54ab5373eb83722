//! The errors after which a transaction has to run again.

/// An error that only a race causes, from the milder to the worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Contention {
    Serialization,
    Deadlock,
}

/// PostgreSQL's SQLSTATEs, and MySQL's numbers.
const CODES: [(&str, Contention); 4] = [
    ("40001", Contention::Serialization),
    ("40P01", Contention::Deadlock),
    ("1213", Contention::Deadlock),
    ("3058", Contention::Deadlock),
];

impl Contention {
    pub fn of(code: &str) -> Option<Contention> {
        CODES.iter().find(|(own, _)| *own == code).map(|(_, contention)| *contention)
    }

    /// Tells whether a handler for the codes that begin with `prefix` gets such an error.
    pub fn is_caught_by(prefix: &str) -> bool {
        CODES.iter().any(|(code, _)| code.starts_with(prefix))
    }
}
