//! Explains a run by playing variations of it: why a law broke, which step decided that, and what would have prevented
//! it.

pub mod alike;
pub mod compare;
pub mod cures;
pub mod guilt;
pub mod lost_message;
pub mod map;
pub mod minimise;
mod reduce;
pub mod weak_spots;
pub mod what_if;
pub mod why;
