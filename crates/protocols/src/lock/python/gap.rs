//! Reports [a gap](crate::program::gap) that a worker or a server has met.

use faultline_kernel::NodeId;

use super::wire::Gap;
use crate::actor::{Actor, Cx};
use crate::lock::event;
pub(super) use crate::program::gap::claim;

/// Reports a gap, with an event and a message to the gateway.
pub(super) fn tell(line: u32, what: String, cx: &mut Cx<impl Actor>) {
    cx.happens(event::MEETS_GAP.of([line.into()]));
    cx.send(NodeId(0), Gap { line, what });
}
