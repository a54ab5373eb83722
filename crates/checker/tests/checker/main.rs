//! The search and the check of linearizability, against published results and against trying everything.

mod histories;
mod linearizability;
mod published;
mod search;
mod search_properties;
