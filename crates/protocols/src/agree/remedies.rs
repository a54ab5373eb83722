//! The remedies that several protocols of the arena share.

use crate::weakness::Remedy;

/// The protocols that keep replicas in agreement when proposals compete.
pub(super) const CONSENSUS: &[Remedy] = &[
    Remedy::run("propose-accept", "paxos"),
    Remedy::run("propose-accept", "multi-paxos"),
    Remedy::run("propose-accept", "raft"),
];
