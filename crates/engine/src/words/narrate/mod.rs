//! Sentences about steps, events, laws, refusals and settings, built from the records alone.
//!
//! Nothing here depends on a lesson. Unknown names are printed unchanged, so that a new protocol can be described
//! before its texts are written.

pub mod alike;
mod caption;
mod caveats;
#[cfg(test)]
mod coverage;
mod events;
mod faults;
mod fragments;
mod instructions;
mod labels;
mod laws;
mod mermaid;
mod money;
mod names;
mod one_message;
#[cfg(test)]
mod own_names_tests;
mod protocols;
mod refusals;
mod scripts;
mod seen;
mod settings;
mod steps;
#[cfg(test)]
mod tests;
mod undone;

pub use caption::{caption, damage::blockers};
pub use caveats::{missing_faults, still_paused};
pub use events::event_sentence;
pub use fragments::{list, span, subject};
pub(crate) use instructions::instruction_phrase;
pub(crate) use instructions::message_phrase;
pub use instructions::{crash_within, groups, interference, omission, suggestion};
pub use labels::phrase;
pub use laws::verdict_word;
pub use mermaid::mermaid;
pub(crate) use money::headline_of_calls;
pub use money::{account_name, drift, headline, news, payment_outcome, settlement_word, times};
pub use money::{has_balances, news_of_run, outcome_in_run, request_name, without_requests};
pub use names::{capitalised, node_name, shown_name, shown_names, spoken_names};
pub use one_message::{if_lost, send_sentence};
pub use protocols::protocol_title;
pub(crate) use refusals::misfire_sentence;
pub use refusals::refusal;
pub use scripts::{halt, link_error, logs_error, name_error, script_error, unmet};
pub use seen::{Sighting, is_seen_by, sightings};
pub use settings::{setting, setting_error, value};
pub use steps::step_sentence;
pub use undone::{undone, why_refused, why_undone};
