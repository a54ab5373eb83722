//! The few ways in which most runs go wrong.
//!
//! A pattern looks for its facts in the run, and says only what it has found there. It blames a fault only if the
//! account's replays needed that fault, and confirms anything else by a replay of its own.

mod crash;
mod decisions;
mod missing;
mod network;
mod outdated;
mod own_code;
mod silence;
mod waiting;

#[cfg(test)]
mod tests;

use super::damage::Damage;
use super::outline::Outline;

/// A function that recognises one cause of damage. On a match, it adds its sentences and returns the headline.
type Pattern = fn(&Damage<'_>, &mut Outline<'_>) -> Option<String>;

/// The patterns, the most specific first.
pub(super) const PATTERNS: [Pattern; 17] = [
    own_code::blamed_line,
    waiting::deadlock,
    waiting::for_a_machine_that_is_gone,
    waiting::for_an_orphaned_lock,
    crash::lost_write,
    network::duplicate,
    decisions::opposite_decisions,
    decisions::spent_before_the_undo,
    outdated::old_answer,
    outdated::lost_lock,
    outdated::old_leader,
    crash::repeated_after_a_crash,
    network::overtaken,
    silence::slow_is_not_dead,
    silence::taken_for_failure,
    missing::message_that_never_came,
    crash::lost_memory,
];
