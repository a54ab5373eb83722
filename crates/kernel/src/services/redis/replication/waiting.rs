//! Clients in `WAIT`.

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Waiting<C> {
    pub(super) client: C,
    /// The offset that replicas must reach.
    pub(super) offset: u64,
    /// The number of replicas that must reach `offset`.
    pub(super) needed: i64,
}
