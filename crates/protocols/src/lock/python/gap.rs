//! Reports [a gap](faultline_arenas::program::gap) that a worker or a server has met.

use faultline_arenas::actor::{Actor, Cx};
use faultline_arenas::lock::event;
use faultline_kernel::NodeId;

use super::wire::Gap;
pub(super) use faultline_arenas::program::gap::claim;

/// Reports a gap, with an event and a message to the gateway.
pub(super) fn tell(line: u32, what: String, cx: &mut Cx<impl Actor>) {
    cx.happens(event::MEETS_GAP.of([line.into()]));
    cx.send(NodeId(0), Gap { line, what });
}
