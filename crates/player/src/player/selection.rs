use faultline_kernel::NodeId;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Selection {
    Step(usize),
    Node(NodeId),
    /// A message in flight, by its number in [`Index::messages`](faultline_engine::Index::messages).
    Message(u32),
    Timer {
        node: NodeId,
        name: String,
    },
}
