//! Plays, searches and explains runs of any protocol.
//!
//! [`catalog`] finds a protocol by its name. [`engine`] turns a script into a run, steps through it in both directions,
//! and searches for the faults that break a law. [`words`] says what happened in English and Chinese. `judge` decides
//! what to say about somebody's Python. [`experiments`] lists what is measured over many runs, and [`figure`] draws it.

use faultline_checker::{checker, parallel};
use faultline_kernel::{kernel, sorted, text};
use faultline_protocols::{glossary, ledger, protocols};

pub mod catalog;
pub mod engine;
pub mod experiments;
pub mod figure;
#[doc(hidden)]
pub mod judge;
pub mod words;
