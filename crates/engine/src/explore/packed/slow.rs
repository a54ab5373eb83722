//! A slow wire in a packed world. Its messages are late from the moment they are sent, without steps of their own.

use faultline_kernel::Span;

use super::{Packed, PackedMessage};
use crate::explore::state::{HELD, is_held};
use crate::run::slow::Slow;

impl PackedMessage {
    #[inline]
    fn is_on(&self, wire: Slow) -> bool {
        (self.from, self.to) == (wire.from, wire.to)
    }
}

impl Packed {
    /// Returns the wire that is slow now, if any.
    #[inline]
    pub(super) fn slow_wire(&self) -> Option<Slow> {
        self.slow.filter(|wire| !wire.by.is_zero())
    }

    pub(in super::super) fn flights_on(&self, wire: Slow) -> impl Iterator<Item = &PackedMessage> {
        self.flights.iter().filter(move |flight| flight.is_on(wire))
    }

    /// Tells whether the same message is in flight on the same link.
    pub(in super::super) fn has_copy_of(&self, message: &PackedMessage) -> bool {
        self.flights
            .iter()
            .any(|flight| (flight.link(), flight.hash) == (message.link(), message.hash))
    }

    /// Counts the messages on a wire, without their copies.
    pub(in super::super) fn different_flights_on(&self, wire: Slow) -> usize {
        let mut hashes = Vec::new();
        for flight in self.flights_on(wire) {
            if !hashes.contains(&flight.hash) {
                hashes.push(flight.hash);
            }
        }
        hashes.len()
    }

    /// Counts the messages to which the limit on messages in flight applies. A slow wire has its own limits.
    #[inline]
    pub(in super::super) fn crowd(&self) -> usize {
        self.flights.len() - self.slow.map_or(0, |wire| self.flights_on(wire).count())
    }

    /// Adds the slow wire's delay to a message that is being sent on it.
    #[inline]
    pub(super) fn slowed(&self, flight: PackedMessage) -> PackedMessage {
        let by = self.slow.filter(|wire| flight.is_on(*wire)).map_or(Span::ZERO, |wire| wire.by);
        PackedMessage { remaining: flight.remaining + by, ..flight }
    }

    /// Slows a wire down by [`HELD`], makes it fast again, or replaces `HELD` with the wire's final delay.
    pub(super) fn change_wire(&mut self, change: Slow) {
        let Some(before) = self.slow.replace(change) else {
            let flights = self.flights.iter_mut().filter(|flight| flight.is_on(change));
            return flights.for_each(|flight| flight.remaining = flight.remaining + HELD);
        };
        if change.by.is_zero() {
            return;
        }
        if before.by.is_zero() {
            self.slow = Some(before);
        }
        // The late messages were sent first, so they win a tie.
        let (late, fresh): (Vec<_>, Vec<_>) = (self.flights)
            .extract_if(.., |flight| flight.is_on(change))
            .partition(|flight| is_held(flight.remaining));
        for flight in late {
            let remaining = (flight.remaining + change.by).minus(HELD);
            self.send(PackedMessage { remaining, ..flight });
        }
        fresh.into_iter().for_each(|flight| self.send(flight));
    }
}
