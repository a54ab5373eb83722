//! Tests of the timeline's layout.

mod accuracy;
mod figures;
mod layout;
mod legibility;
mod states;
mod wording;
