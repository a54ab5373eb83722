//! A queue of ephemeral sequential nodes with watches, following the recipe "Locks" in the ZooKeeper manual.
//!
//! 1. Create a node with `-e -s` in the lock's folder.
//! 2. List the folder, without a watch.
//! 3. If your number is the lowest, you have the lock.
//! 4. Otherwise watch the node with the next lower number.
//! 5. When it is deleted, or if it already is, go to 2.
//!
//! To release the lock, delete your node.
//!
//! # Its mistakes
//! - `fencing: off` trusts that the node still exists when the worker charges. If the session expires,
//!   ZooKeeper deletes the node and notifies the next in the queue. The old holder is asleep, so both
//!   believe that they have the lock.
//! - `guid: off` cannot tell, when a connection is lost before the reply, whether the node was created.
//!   The client creates another and waits behind its own first one, which lives as long as the session:
//!   nobody ever gets the lock. With a GUID in the name, the client lists the folder and finds its node.
//!
//! `watch: parent` is correct but wasteful: every node that is deleted wakes all waiting workers, and
//! each lists the folder again. This is why the recipe watches only the predecessor.

use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{FENCING, IGNORED, Job, KEY, Progress, event};
use faultline_arenas::settings::{Knobs, Settings, Switch, choice, mistake};
use faultline_kernel::services::zookeeper::{
    Code, CreateMode, Op, Path, Reply, Request, SetWatches,
};
use faultline_kernel::text::Text;
use faultline_kernel::{Rule, Span, ran};

use super::serving::sequence;
use super::session::{Client, RecipeStep, created};
use super::words::QUANTITIES;
use super::{Cx, ZnodeRecipe, ZooKeeperLock, lock_path, timeout};

pub(crate) const KNOBS: Knobs = Knobs { switches: &SWITCHES, quantities: &QUANTITIES };

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Sequential {
    /// Whether a node's name says who created it.
    pub(super) guid: bool,
    /// Whether all clients watch the whole folder.
    herd: bool,
}

impl ZooKeeperLock {
    pub(super) fn sequential(settings: &Settings) -> ZooKeeperLock {
        ZooKeeperLock {
            recipe: ZnodeRecipe::Sequential(Sequential {
                guid: settings.is_at(&GUID, "on"),
                herd: settings.is_at(&WATCH, "parent"),
            }),
            fencing: settings.is_at(&FENCING, "on"),
            timeout: timeout(settings),
        }
    }

    /// Joins the queue in a new session, unless the client held the lock in the previous one.
    pub(super) fn enqueue_unless_holding(
        &self,
        recipe: Sequential,
        client: &mut Client,
        job: Job,
        cx: &mut Cx,
    ) {
        if client.step == RecipeStep::Creating {
            self.enqueue(recipe, client, job, cx);
        }
    }

    /// Creates a node at the end of the queue.
    fn enqueue(&self, recipe: Sequential, client: &mut Client, job: Job, cx: &mut Cx) {
        let op = Op::Create {
            path: format!("{}/{}", lock_path(job.order), prefix(recipe, job)).into(),
            data: Some(job.id.to_string().as_bytes().into()),
            mode: CreateMode::EphemeralSequential,
            // Mistake: `fencing: off` gets no token, so the bank accepts a charge after the session has expired.
            with_stat: self.fencing,
        };
        self.write(client, op, cx);
    }

    /// Lists the folder, to see who is first.
    pub(super) fn look(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        client.step = RecipeStep::Looking;
        self.list(client, job, cx);
    }

    fn list(&self, client: &mut Client, job: Job, cx: &mut Cx) {
        let herd = matches!(self.recipe, ZnodeRecipe::Sequential(Sequential { herd: true, .. }));
        let watch = herd && client.step == RecipeStep::Looking;
        self.ask(client, Request::GetChildren { path: lock_path(job.order), watch }, cx);
    }

    /// Resumes the current step after a reconnect or a missed notification. The result of a pending
    /// request is unknown, and watches must be set again.
    pub(super) fn resume(&self, recipe: Sequential, client: &mut Client, job: Job, cx: &mut Cx) {
        match &client.step {
            // Mistake: the first create may have succeeded. The client then waits behind its own orphaned node.
            RecipeStep::Creating if !recipe.guid => self.enqueue(recipe, client, job, cx),
            // The create may have succeeded, so look for a node with this attempt's GUID before creating another.
            RecipeStep::Creating | RecipeStep::Recovering => {
                client.step = RecipeStep::Recovering;
                self.list(client, job, cx);
            }
            RecipeStep::Looking | RecipeStep::Asking(_) => self.look(client, job, cx),
            RecipeStep::Waiting(path) => {
                // With `since`, ZooKeeper fires the watch at once if the client has missed the change.
                let mut lost = SetWatches { since: client.last_seen, ..SetWatches::default() };
                let watched = if recipe.herd { &mut lost.child } else { &mut lost.data };
                watched.push(path.clone());
                self.ask(client, Request::SetWatches(lost), cx);
            }
            RecipeStep::Holding | RecipeStep::Expired => {}
        }
    }

    /// Handles the reply to the current step's request. `left` is the session's remaining time.
    pub(super) fn on_reply(
        &self,
        recipe: Sequential,
        client: &mut Client,
        job: Job,
        (answer, left): (&Result<Reply, Code>, Span),
        cx: &mut Cx,
    ) -> (Rule, Progress) {
        match (&client.step, answer) {
            (RecipeStep::Creating, _) => match created(answer) {
                Some((path, stat)) => {
                    client.node = Some(path.clone());
                    client.created = stat.map(|stat| stat.czxid);
                    ran!(self.look(client, job, cx))
                }
                _ => ran!(self.give_up(client, cx)),
            },
            (RecipeStep::Recovering, Ok(Reply::Children(names, _))) => {
                ran!(self.recover(recipe, client, job, names, cx))
            }
            (RecipeStep::Recovering, Ok(Reply::Stat(stat))) => {
                client.created = Some(stat.czxid);
                ran!(self.look(client, job, cx))
            }
            (RecipeStep::Looking, Ok(Reply::Children(names, _))) => {
                ran!(self.on_list(recipe, client, job, (names, left), cx))
            }
            (RecipeStep::Asking(path), Ok(Reply::Stat(_))) => {
                let path = path.clone();
                ran!(self.wait(client, job, path, cx))
            }
            // The predecessor is already gone, so no notification will come.
            (RecipeStep::Asking(_), Err(_)) => ran!(self.look(client, job, cx)),
            _ => IGNORED,
        }
    }

    /// Looks for the client's node by name, in case it was created before the connection was lost.
    /// Creates the node if it is missing.
    fn recover(
        &self,
        recipe: Sequential,
        client: &mut Client,
        job: Job,
        names: &[Path],
        cx: &mut Cx,
    ) {
        let prefix = prefix(recipe, job);
        match names.iter().find(|name| name.starts_with(&prefix)) {
            Some(name) => {
                let path = in_folder(job, name);
                client.node = Some(path.clone());
                if self.fencing {
                    self.ask(client, Request::Exists { path, watch: false }, cx);
                } else {
                    self.look(client, job, cx);
                }
            }
            None => {
                client.step = RecipeStep::Creating;
                self.enqueue(recipe, client, job, cx);
            }
        }
    }

    /// Takes the lock if the client's node is first in the queue. Otherwise waits for the node before it to be deleted.
    fn on_list(
        &self,
        recipe: Sequential,
        client: &mut Client,
        job: Job,
        (names, left): (&[Path], Span),
        cx: &mut Cx,
    ) -> Progress {
        let own = client.node.as_deref().and_then(sequence);
        let before = names.iter().filter(|name| sequence(name) < own);
        let Some(ahead) = before.max_by_key(|name| sequence(name)) else {
            client.step = RecipeStep::Holding;
            // Nodes get the lock in the order of their creation, so the creating zxid grows with every grant.
            let fence = client.created.map(|zxid| Fence(zxid.0.unsigned_abs()));
            return Progress::Granted { fence, lease: Some(left) };
        };
        if recipe.herd {
            // Mistake: with `watch: parent`, every change of the queue wakes all waiters. That is safe but wasteful.
            self.wait(client, job, lock_path(job.order), cx);
        } else {
            let path = in_folder(job, ahead);
            client.step = RecipeStep::Asking(path.clone());
            self.ask(client, Request::Exists { path, watch: true }, cx);
        }
        Progress::Pending
    }

    /// Waits for a notification from the watch on `path`.
    fn wait(&self, client: &mut Client, job: Job, path: Path, cx: &mut Cx) {
        client.step = RecipeStep::Waiting(path);
        cx.happens(event::WAITS.of([job.order.into()]));
    }

    /// Closes the session, because the node could not be created: the lock's folder does not exist.
    fn give_up(&self, client: &mut Client, cx: &mut Cx) -> Progress {
        self.close_session(client, cx);
        Progress::Busy
    }
}

/// Returns the prefix of the names of an attempt's nodes. The attempt's identifier serves as the GUID.
fn prefix(recipe: Sequential, job: Job) -> String {
    if recipe.guid { format!("{}-lock-", job.id) } else { "lock-".into() }
}

fn in_folder(job: Job, name: &str) -> Path {
    format!("{}/{name}", lock_path(job.order)).into()
}

const SWITCHES: [Switch; 4] = [FENCING, KEY, GUID, WATCH];

pub(super) const GUID: Switch = Switch {
    name: "guid",
    title: Text::new("GUID in the name", "名字里的 GUID"),
    gloss: Text::new(
        "Whether a node’s name says who created it, for a client that lost the reply.",
        "节点名能否说明是谁创建的，供没收到响应的客户端辨认。",
    ),
    values: &[
        choice(
            "on",
            Text::new("on", "开"),
            Text::new(
                "After a lost connection the client lists the queue and finds its node.",
                "断线之后，客户端查询队列，就能找到自己的节点。",
            ),
        ),
        mistake(
            "off",
            Text::new("off", "关"),
            Text::new(
                "It creates a second node, and waits for ever behind its own first one.",
                "它会再创建一个节点，然后永远排在自己的第一个节点后面。",
            ),
        ),
    ],
};

const WATCH: Switch = Switch {
    name: "watch",
    title: Text::new("Watch", "监听"),
    gloss: Text::new(
        "What a waiting worker asks ZooKeeper to notify it of.",
        "排队的 worker 请 ZooKeeper 通知它什么变化。",
    ),
    values: &[
        choice(
            "predecessor",
            Text::new("the node before", "前一个节点"),
            Text::new(
                "Each node that is deleted wakes one worker.",
                "每删除一个节点，只唤醒一个 worker。",
            ),
        ),
        choice(
            "parent",
            Text::new("the whole queue", "整个队列"),
            Text::new(
                "Every change of the queue wakes all waiting workers, and each checks again: a \
                 thundering herd.",
                "队列一有变化，所有等待的 worker 都被唤醒，各自再查一遍：这就是惊群。",
            ),
        ),
    ],
};
