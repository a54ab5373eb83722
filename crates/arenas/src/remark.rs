//! Remarks: findings of a step that matter to the run but that no state records, such as a clock check, or a balance
//! check that reserves nothing.
//!
//! A world keeps no history, so an actor derives a remark from the step's record, and the run's index stores it.
//! Unlike events, remarks are invisible to scripts and searches.

use crate::card::Stamp;
use crate::simulation::{Simulation, StepRecord};
use crate::wording::Phrase;

/// A label and a value, which the timeline writes at their step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Remark {
    pub label: Phrase,
    pub value: Phrase,
    /// The stamp with which the remark stays on the node's card, until a crash or later remarks remove it.
    /// `None` if the card already shows the same information.
    pub stamp: Option<Stamp>,
}

impl Remark {
    /// Returns the remark of the actor that took `step`, if any. `world` is the state after the step.
    pub fn on(step: &StepRecord, world: &Simulation) -> Option<Remark> {
        if step.rule.is_none() || step.crashed_saving {
            return None;
        }
        let (id, world) = (step.node?, world.world());
        world.protocol().members[id.index()].actor.remark(id, world.node(id)?, step)
    }

    /// Creates a remark that only the timeline shows.
    pub fn passing(label: Phrase, value: Phrase) -> Remark {
        Remark { label, value, stamp: None }
    }

    /// Creates a remark that also stays on the stage.
    pub fn lasting(label: Phrase, value: Phrase, stamp: Stamp) -> Remark {
        Remark { label, value, stamp: Some(stamp) }
    }
}
