//! The questions about a run: Why?, Weak spots and Compare with…, and the laboratory's sheets.
//!
//! `faultline_lab` computes the longer answers in a web worker.

pub(crate) mod comparison;
pub(crate) mod fixes;
pub(crate) mod lab;
pub(crate) mod picture_link;
pub(crate) mod row;
pub(crate) mod sheet;
pub(crate) mod weak_spots;
pub(crate) mod why;
