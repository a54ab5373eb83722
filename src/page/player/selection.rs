use crate::kernel::NodeId;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Selection {
    Step(usize),
    Node(NodeId),
    /// A message in flight, by its number in [`Index::messages`](crate::engine::Index::messages).
    Message(u32),
    Timer {
        node: NodeId,
        name: String,
    },
}
