//! Counters that give out chosen ids, so that the serial check can repeat an order with the ids of another run.

use crate::server::{Server, Session, Unhashed};

/// An id that a session has drawn for a table.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Draw {
    pub table: usize,
    pub session: Session,
    pub id: i128,
}

#[derive(Clone, Debug)]
pub(in crate::server) struct IdPlan {
    planned: Vec<Draw>,
    drawn: Vec<Draw>,
}

impl IdPlan {
    /// Takes the session's next planned id for the table, or else the counter's.
    pub(super) fn draw(&mut self, counted: Draw) -> i128 {
        let is_next = |draw: &Draw| (draw.table, draw.session) == (counted.table, counted.session);
        let place = self.planned.iter().position(is_next);
        let draw = place.map_or(counted, |place| self.planned.remove(place));
        self.drawn.push(draw);
        draw.id
    }
}

impl Server {
    /// Returns a copy that gives out the `planned` ids first, and notes its [draws](Server::draws).
    pub(crate) fn with_ids(&self, planned: &[Draw]) -> Server {
        let plan = IdPlan { planned: planned.to_vec(), drawn: Vec::new() };
        Server { id_plan: Unhashed(Some(Box::new(plan))), ..self.clone() }
    }

    pub(crate) fn draws(&self) -> &[Draw] {
        self.id_plan.0.as_ref().map_or(&[], |plan| &plan.drawn)
    }
}
