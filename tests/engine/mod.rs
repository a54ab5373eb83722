//! The kernel, and everything that plays, searches or explains a run.

mod compare;
mod explore;
mod kernel;
mod link;
mod minimise;
mod one_judge;
mod random_runs;
mod rush;
mod scorecard;
mod script;
mod script_properties;
mod slow_wires;
mod trials;
mod why;
