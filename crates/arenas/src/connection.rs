//! A client's connection, which tracks the open request and its time-out, and matches replies to that request.
//!
//! A request carries a [`Ticket`], and the server copies it into the reply. A client accepts only a reply with the
//! ticket of its open request, and only once. No reply to an older request has that ticket.
//!
//! # Finite worlds
//! If ticket numbers only grew, a client in a loop would never return to an earlier state, and no search would end.
//! Three rules prevent that:
//! - A request that is sent again keeps its ticket, as a TCP segment keeps its sequence number.
//! - Numbers are reused when no older reply can arrive: see [`Numbering`].
//! - A client that gets no replies runs out of tickets: see `MOST_UNANSWERED`.

use faultline_kernel::{Dated, NodeId, Span};

use crate::actor::{Actor, Cx, Data, Message};
use crate::wording::{MessageWords, Phrase, Worded};

/// The maximum number of consecutive unanswered requests that get new tickets.
///
/// Later requests share the last ticket, so their replies cannot be told apart, and the requests time out. Such a reply
/// still shows that the server is back, so the next request gets a new ticket.
const MOST_UNANSWERED: u8 = 32;

/// The length of a cycle of [`Numbering::Unordered`].
const CYCLE: u32 = 16;

/// A request's identity, which its reply repeats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ticket {
    /// A number that the client never reuses, even after a crash: its count of starts, or its attempt number.
    pub epoch: u32,
    number: u32,
}

impl Ticket {
    /// Packs the ticket into one number, for protocols with a single id on the wire. A ticket with a field that exceeds
    /// 16 bits matches no reply.
    pub fn pack(self) -> u32 {
        self.epoch.min(0xffff) << 16 | self.number.min(0xffff)
    }

    pub fn unpack(packed: u32) -> Ticket {
        Ticket { epoch: packed >> 16, number: packed & 0xffff }
    }
}

/// The rule for when a ticket's number may be used again.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Numbering {
    /// Numbers are never reused, because a ticket also identifies something that outlives the reply, such as a watch.
    #[default]
    Unique,
    /// Numbers restart after the reply to a request that was sent only once. The server answers in order over a FIFO
    /// link, so no older reply can follow.
    InOrder,
    /// A number is reused after `CYCLE` answered requests, and never if its request went unanswered. So a late reply
    /// is never accepted, but a *duplicate* that is delayed for a whole cycle is. On a link that both reorders and
    /// duplicates, only unbounded numbers could prevent that.
    Unordered,
}

/// The state of the latest request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
enum Latest {
    #[default]
    Answered,
    Open,
    /// Open, and sent more than once, so several replies may come.
    Repeated,
    /// The client has given up on the request, and accepts no reply to it.
    Abandoned,
}

/// A client's side of a connection, with one open request at most.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Connection {
    numbering: Numbering,
    ticket: Ticket,
    latest: Latest,
    /// The number of tickets issued since a reply last matched the current ticket.
    unanswered: u8,
}

/// The result of accepting a reply to the open request.
#[derive(Clone, Copy, Debug)]
pub struct Taken {
    /// The time left on the request's timer, or `None` if the timer has fired.
    pub left: Option<Span>,
}

impl Connection {
    pub fn new(numbering: Numbering, epoch: u32) -> Connection {
        Connection { numbering, ticket: Ticket { epoch, number: 0 }, ..Connection::default() }
    }

    /// Returns this connection if its epoch is `epoch`, and otherwise a new connection with that epoch.
    pub fn in_epoch(self, epoch: u32) -> Connection {
        if self.ticket.epoch == epoch { self } else { Connection::new(self.numbering, epoch) }
    }

    /// Returns the ticket of the latest request.
    pub fn ticket(&self) -> Ticket {
        self.ticket
    }

    /// Tells whether the client waits for a reply.
    pub fn is_open(&self) -> bool {
        matches!(self.latest, Latest::Open | Latest::Repeated)
    }

    /// Tells whether `ticket` is that of the latest request, open or answered.
    pub fn is_current(&self, ticket: Ticket) -> bool {
        ticket == self.ticket && self.latest != Latest::Abandoned
    }

    /// Tells whether a connection with [`Numbering::Unordered`] has ever given up on a request.
    pub(crate) fn has_given_up(&self) -> bool {
        self.latest == Latest::Abandoned || self.ticket.number >= CYCLE
    }

    /// Opens a new request in place of any other, and starts its time-out.
    pub fn ask<A: Actor>(
        &mut self,
        timer: impl Into<A::Timer>,
        timeout: Span,
        cx: &mut Cx<A>,
    ) -> Ticket {
        cx.set_timer(timer, timeout);
        self.open()
    }

    /// Repeats the latest request and restarts its time-out. A reply to any copy is accepted. If the request was
    /// abandoned, opens a new one instead.
    pub fn ask_again<A: Actor>(
        &mut self,
        timer: impl Into<A::Timer>,
        timeout: Span,
        cx: &mut Cx<A>,
    ) -> Ticket {
        cx.set_timer(timer, timeout);
        if self.latest == Latest::Abandoned { self.open() } else { self.repeat() }
    }

    /// Returns the ticket for a lease renewal: repeats the open request, or opens one and starts `timer`.
    ///
    /// The timer therefore runs from the oldest unanswered request. Its remaining time is a lower bound for the lease,
    /// whichever of the requests the server has handled.
    pub fn renew<A: Actor>(
        &mut self,
        timer: impl Into<A::Timer>,
        lease: Span,
        cx: &mut Cx<A>,
    ) -> Ticket {
        if self.is_open() { self.repeat() } else { self.ask(timer, lease, cx) }
    }

    /// Accepts the first reply to the open request and cancels the time-out. Returns `None` for any other reply.
    pub fn take<A: Actor>(
        &mut self,
        ticket: Ticket,
        timer: impl Into<A::Timer>,
        cx: &mut Cx<A>,
    ) -> Option<Taken> {
        self.accept(ticket).then(|| Taken { left: cx.take_timer(timer) })
    }

    /// Gives up on the latest request, so that messages with its ticket are ignored.
    pub fn abandon(&mut self) {
        self.latest = Latest::Abandoned;
    }

    /// Lets further requests get new tickets, however many went unanswered. A loop then never repeats a state.
    pub fn forget_unanswered(&mut self) {
        self.unanswered = 0;
    }

    /// Opens a new request in place of any other. The caller must handle the time-out.
    pub fn open(&mut self) -> Ticket {
        if self.unanswered == MOST_UNANSWERED {
            self.abandon();
            return self.ticket;
        }
        let number = self.ticket.number;
        let cycle = number - number % CYCLE;
        self.ticket.number = match (self.numbering, self.latest) {
            (Numbering::Unordered, Latest::Answered) => cycle + (number + 1) % CYCLE,
            (Numbering::Unordered, _) => cycle + CYCLE,
            _ => number + 1,
        };
        self.latest = Latest::Open;
        self.unanswered += 1;
        self.ticket
    }

    fn repeat(&mut self) -> Ticket {
        self.latest = Latest::Repeated;
        self.ticket
    }

    /// Accepts the first reply to the open request. Returns `false` for any other reply.
    pub fn accept(&mut self, ticket: Ticket) -> bool {
        if ticket != self.ticket {
            return false;
        }
        self.unanswered = 0;
        if !self.is_open() {
            return false;
        }
        if (self.numbering, self.latest) == (Numbering::InOrder, Latest::Open) {
            self.ticket.number = 0;
        }
        self.latest = Latest::Answered;
        true
    }
}

/// The number of times that a client has started. It is stored on disk, and is the epoch of the client's connections.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Starts(pub u32);

impl Dated for Starts {}

/// A wrapper that adds a ticket to a message whose type has no field for one. Only the message is displayed.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Ticketed<M>(Ticket, M);

impl<M> Dated for Ticketed<M> {}

impl<M: Worded> Worded for Ticketed<M> {
    fn words(&self) -> MessageWords {
        self.1.words()
    }

    fn short(&self) -> Phrase {
        self.1.short()
    }
}

/// Sends a request or a reply, which must contain no dates. `ticket` is `None` if nobody waits for the reply.
pub fn send<M: Data + Dated + Worded>(
    to: NodeId,
    ticket: Option<Ticket>,
    message: M,
    cx: &mut Cx<impl Actor>,
) {
    match ticket {
        Some(ticket) => cx.send(to, Ticketed(ticket, message)),
        None => cx.send(to, message),
    }
}

/// Reads a message of type `M`, and the ticket that [`send`] gave it.
pub fn read<M: 'static>(message: &Message) -> Option<(Option<Ticket>, &M)> {
    match message.get() {
        Some(Ticketed(ticket, message)) => Some((Some(*ticket), message)),
        None => Some((None, message.get()?)),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::VecDeque;

    use proptest::prelude::*;

    use super::*;

    const ALL: [Numbering; 3] = [Numbering::Unique, Numbering::InOrder, Numbering::Unordered];

    #[test]
    fn a_client_that_hears_nothing_comes_to_rest_and_recovers() {
        for numbering in ALL {
            let mut connection = Connection::new(numbering, 1);
            let tickets: Vec<Ticket> = (0..1_000).map(|_| connection.open()).collect();
            let resting = connection;
            connection.open();
            assert_eq!(connection, resting);
            assert!(tickets.into_iter().all(|ticket| !connection.accept(ticket)));
            let ticket = connection.open();
            assert!(connection.accept(ticket));
        }
    }

    #[test]
    fn a_client_that_polls_comes_back_to_where_it_was() {
        for (numbering, polls) in [(Numbering::InOrder, 1), (Numbering::Unordered, CYCLE)] {
            let mut connection = Connection::new(numbering, 1);
            for _ in 0..polls {
                let ticket = connection.open();
                assert!(connection.accept(ticket) && !connection.accept(ticket));
            }
            assert_eq!(connection, Connection::new(numbering, 1));
        }
    }

    proptest! {
        /// Delays and drops replies, and reorders them on an unordered link, while the client retries and restarts.
        #[test]
        fn only_a_reply_to_the_latest_request_is_taken(
            numbering in prop::sample::select(&ALL[..]),
            moves in prop::collection::vec((0..10u8, 0..50usize), 0..300),
        ) {
            let mut connection = Connection::new(numbering, 1);
            let (mut latest, mut replies) = (0, VecDeque::new());
            let in_order = numbering == Numbering::InOrder;
            for (kind, n) in moves {
                match kind {
                    0..=2 => for _ in 0..if kind == 0 { n } else { 1 } {
                        latest += 1;
                        replies.push_back((connection.open(), latest));
                    },
                    3 if connection.is_open() && numbering != Numbering::Unordered => {
                        replies.push_back((connection.repeat(), latest));
                    }
                    4 => drop(replies.remove(n)),
                    5 if n < 5 => connection = connection.in_epoch(connection.ticket.epoch + 1),
                    _ => for _ in 0..n {
                        let next = if in_order { replies.pop_front() } else { replies.remove(n % 3) };
                        if let Some((ticket, request)) = next {
                            let is_awaited = connection.is_open() && request == latest;
                            prop_assert_eq!(connection.accept(ticket), is_awaited);
                        }
                    },
                }
            }
        }
    }
}
