//! A plain ephemeral node: whoever creates it has the lock.
//!
//! Nobody queues. A worker that finds the node there closes its session and tries again later, or leaves
//! the payment to the next worker.
//!
//! # Its mistakes
//! - `delete: any-owner` releases the lock by deleting the node by name, whoever owns it now. ZooKeeper
//!   compares versions, not owners, and a new node has the same version as the one before. Closing the
//!   session deletes only the client's own nodes.
//! - `fencing: off` trusts that a worker which created the node still has it when it charges.

use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{FENCING, Job, KEY, Progress};
use faultline_arenas::settings::{Knobs, Settings, Switch, choice, mistake};
use faultline_kernel::Span;
use faultline_kernel::services::zookeeper::{Code, CreateMode, Op, Path, Reply};
use faultline_kernel::text::Text;

use super::session::{Client, RecipeStep, created};
use super::words::QUANTITIES;
use super::{Cx, ZnodeRecipe, ZooKeeperLock, lock_path, timeout};

pub(crate) const KNOBS: Knobs = Knobs { switches: &SWITCHES, quantities: &QUANTITIES };

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Ephemeral {
    deletes_any: bool,
}

impl Ephemeral {
    /// Returns the node to delete explicitly before the session is closed, if any.
    pub(super) fn to_delete(self, job: Job) -> Option<Path> {
        // Mistake: `delete: any-owner` deletes by path. If the session has expired, the node may be the next holder's.
        self.deletes_any.then(|| lock_path(job.order))
    }
}

impl ZooKeeperLock {
    pub(super) fn ephemeral(settings: &Settings) -> ZooKeeperLock {
        ZooKeeperLock {
            recipe: ZnodeRecipe::Ephemeral(Ephemeral {
                deletes_any: settings.is_at(&DELETE, "any-owner"),
            }),
            fencing: settings.is_at(&FENCING, "on"),
            timeout: timeout(settings),
        }
    }

    /// Tries to create the node. The zxid in its stat is the fencing token.
    pub(super) fn create(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let op = Op::Create {
            path: lock_path(job.order),
            data: Some(job.id.to_string().as_bytes().into()),
            // Only one client can create the path, and the node is deleted when that client's session ends.
            mode: CreateMode::Ephemeral,
            // Mistake: `fencing: off` gets no token, so the bank accepts a charge after the session has expired.
            with_stat: self.fencing,
        };
        self.write(client, op, cx);
    }

    /// Reports the lock as acquired if the node was created. Otherwise closes the session, to try again later.
    pub(super) fn on_create_reply(
        &self,
        client: &mut Client,
        answer: &Result<Reply, Code>,
        left: Span,
        cx: &mut Cx,
    ) -> Progress {
        if client.step != RecipeStep::Creating {
            return Progress::Pending;
        }
        if let Some((_, stat)) = created(answer) {
            client.step = RecipeStep::Holding;
            // Each holder creates the node anew, so its `czxid` is greater than that of every earlier holder.
            let fence = stat.map(|stat| Fence(stat.czxid.0.unsigned_abs()));
            return Progress::Granted { fence, lease: Some(left) };
        }
        self.close_session(client, cx);
        Progress::Busy
    }
}

const SWITCHES: [Switch; 3] = [FENCING, KEY, DELETE];

const DELETE: Switch = Switch {
    name: "delete",
    title: Text::new("Release", "释放锁的方式"),
    gloss: Text::new("How a worker releases the node of its lock.", "worker 怎样释放锁的节点。"),
    values: &[
        choice(
            "own",
            Text::new("close the session", "关闭会话"),
            Text::new(
                "ZooKeeper deletes what this session has created, and nothing else.",
                "ZooKeeper 只删除这个会话创建的节点。",
            ),
        ),
        mistake(
            "any-owner",
            Text::new("delete by name", "按名字删除"),
            Text::new(
                "The node is deleted whoever owns it now, so a late worker releases somebody \
                 else’s lock.",
                "不管节点现在是谁的都会删掉，迟到的 worker 会释放别人的锁。",
            ),
        ),
    ],
};
