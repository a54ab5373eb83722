//! What a trainer's page and the class's server share: the screens that phones get, the results, and the judge of
//! solutions.

pub(crate) mod exercise;
pub(crate) mod goal;
pub(crate) mod judge;
pub(crate) mod lead;
pub(crate) mod results;
pub(crate) mod screen;
