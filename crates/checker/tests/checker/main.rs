//! Tests the model checker and the linearizability checker against published results and brute-force searches.

mod histories;
mod linearizability;
mod published;
mod search;
mod search_properties;
