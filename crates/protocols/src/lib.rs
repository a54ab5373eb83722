//! The protocols, and the laws that they must keep.
//!
//! [`protocols`] has a folder for each arena, such as locks or commits. A protocol is a few actors that do no I/O.
//! Each actor reports its part of the [`ledger`]'s score, which the laws judge.

use faultline_kernel::{kernel, ran, rule, services, sorted, text};
use {faultline_python as python, faultline_sql as sql};

#[doc(hidden)]
pub mod glossary;
pub mod ledger;
pub mod protocols;
