use faultline_arenas::lock::with_workload;
use faultline_arenas::settings::{Quantity, Range};
use faultline_kernel::Span;
use faultline_kernel::text::Text;

pub(super) const EPHEMERAL: Text = Text::new(
    "Whoever creates a node in ZooKeeper holds the lock; the node disappears with its creator’s \
     session. Nobody queues: a worker that comes second tries again later.",
    "谁在 ZooKeeper 里创建了节点，谁就持有锁；创建者的会话结束，节点随之删除。没有排队：没拿到锁的 \
     worker 稍后重试。",
);

pub(super) const SEQUENTIAL: Text = Text::new(
    "Every worker adds a numbered node to a queue and watches the one before its own. The first \
     has the lock. A node disappears with its worker’s session, even if the worker has not \
     noticed.",
    "每个 worker 在队列里创建一个带编号的节点，并监听前一个节点；排第一的持有锁。会话结束，节点就\
     被删除，哪怕 worker 还没察觉。",
);

pub(super) const QUANTITIES: [Quantity; 6] = with_workload([SESSION_TIMEOUT]);

pub(super) const SESSION_TIMEOUT: Quantity = Quantity {
    name: "session-timeout",
    title: Text::new("Session time-out", "会话超时"),
    gloss: Text::new(
        "How long a client may be silent before ZooKeeper ends its session and deletes its \
         nodes. The client sends a heartbeat every third of it. ZooKeeper grants 4 to 40 seconds.",
        "客户端沉默多久，ZooKeeper 就结束会话并删除它的节点。客户端每过三分之一的时长发一次心\
         跳。ZooKeeper 只接受 4 到 40 秒。",
    ),
    range: Range::Time { default: Span::s(30), least: Span::s(1), most: Span::s(600) },
};
