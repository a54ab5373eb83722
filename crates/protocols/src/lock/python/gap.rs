//! Reports [a gap](crate::protocols::program::gap) that a worker or a server has met.

use super::wire::Gap;
use crate::kernel::NodeId;
use crate::protocols::actor::{Actor, Cx};
use crate::protocols::lock::event;
pub(super) use crate::protocols::program::gap::claim;

/// Reports a gap, with an event and a message to the gateway.
pub(super) fn tell(line: u32, what: String, cx: &mut Cx<impl Actor>) {
    cx.happens(event::MEETS_GAP.of([line.into()]));
    cx.send(NodeId(0), Gap { line, what });
}
