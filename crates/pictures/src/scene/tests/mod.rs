//! Tests of the timeline's layout.

mod accuracy;
mod causes;
mod figures;
mod handles;
mod layout;
mod legibility;
mod remarks;
mod short_runs;
mod states;
mod viewpoint;
mod wording;
