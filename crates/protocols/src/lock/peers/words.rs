use faultline_kernel::text::Text;

pub(super) const RICART_AGRAWALA: Text = Text::new(
    "A worker that wants the lock asks all others and waits for every reply. A worker that asked \
     earlier replies later. There is no server, and one dead worker stops everybody.",
    "worker 想要锁，就向其他所有 worker 发请求，并等每一个响应；更早发出请求的 worker 会推迟响应。\
     没有服务器，但只要有一个 worker 崩溃，大家都得停下。",
);

pub(super) const LAMPORT: Text = Text::new(
    "Every worker keeps a queue of all requests, ordered by logical clocks. The first in the queue \
     has the lock once every other worker has sent something later. This works only if messages do \
     not overtake each other.",
    "每个 worker 都维护一个请求队列，按逻辑时钟排序。排第一的 worker，收到其他每一个更晚的消息之后，\
     就持有锁。前提是消息必须先发先到。",
);

pub(super) const MAEKAWA: Text = Text::new(
    "Every worker asks only its quorum, and any two quorums share a member. A member is locked for \
     one request at a time. A worker that holds members but cannot get them all is asked to give \
     them back, or there would be a deadlock.",
    "每个 worker 只询问自己那一组成员（法定人数，quorum），任意两组都有共同成员，而成员一次只为一个请求\
     锁定。占着成员却凑不齐的 worker 会被要求让出，否则就会死锁。",
);
