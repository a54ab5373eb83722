//! The master: it decides which servers are in the chain, and keeps no ledger itself.
//!
//! Every server renews its lease again and again, and without one it shows no balance. So when a lease has expired, its
//! server can be left out of the chain, whether it is dead, slow or only cut off.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::event;
use faultline_arenas::card::{Card, Machine, Slip, Stamp};
use faultline_arenas::ledger::Score;
use faultline_arenas::wording::{MessageWords, Phrase, Timed, TimerWords, Worded};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Countdown, Dated, NodeId, Rule, Span, phrase, rule};

use super::wire::{Renewal, names};

pub(crate) const LEASE: Span = Span::ms(700);

/// The servers that keep the ledger, from head to tail.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct View {
    /// The view's number, which grows with every change of the chain.
    pub number: u32,
    pub chain: Vec<NodeId>,
}

impl View {
    pub(crate) fn first(chain: impl Iterator<Item = NodeId>) -> View {
        View { number: 1, chain: chain.collect() }
    }

    pub(crate) fn head(&self) -> Option<NodeId> {
        self.chain.first().copied()
    }

    pub(crate) fn tail(&self) -> Option<NodeId> {
        self.chain.last().copied()
    }

    pub(crate) fn successor(&self, server: NodeId) -> Option<NodeId> {
        self.chain.iter().copied().skip_while(|it| *it != server).nth(1)
    }

    pub(crate) fn predecessor(&self, server: NodeId) -> Option<NodeId> {
        self.chain.iter().copied().find(|it| self.successor(*it) == Some(server))
    }

    #[must_use]
    pub(crate) fn without(&self, server: NodeId) -> View {
        let rest = self.chain.iter().copied().filter(|it| *it != server);
        View { number: self.number + 1, chain: rest.collect() }
    }

    pub(crate) fn rows(&self) -> Vec<Row> {
        let chain = Text::new("keep the ledger", "保管账本的副本");
        vec![Row::new(Text::new("view", "视图"), self.number), Row::new(chain, names(&self.chain))]
    }
}

impl Dated for View {}

/// The master's answer to a [`Renewal`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Grant {
    pub view: View,
    /// The rest of the lease, which has been running since the server asked for it.
    pub lease: Countdown,
}

impl Dated for Grant {
    fn is_dated(&self) -> bool {
        true
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        change(&mut self.lease);
    }
}

impl Worded for Grant {
    fn words(&self) -> MessageWords {
        let View { number, chain } = &self.view;
        MessageWords::new(
            format!("View {number} {}", names(chain)),
            Text::new(
                "tells {} who has a lease and keeps the ledger",
                "告知 {} 由谁持有租约并保管账本",
            ),
        )
    }

    fn short(&self) -> Phrase {
        phrase!("view {}", "视图 {}", self.view.number)
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Master {
    pub servers: Vec<NodeId>,
    /// Whether the servers use the master. If not, they decide for themselves who is dead.
    pub is_asked: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct LeaseOver(NodeId);

impl Timed for LeaseOver {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "leased-to-",
            Text::new("lease of {} expires", "{} 的租约到期"),
            Text::new("{}’s lease has expired", "{} 的租约已到期"),
        )
        .of(names(&[self.0]))
        .ends_lease()
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Master>;

/// The servers whose lease is not renewed, since their predecessor does not hear from them.
type Suspects = Vec<NodeId>;

impl Actor for Master {
    type Memory = Suspects;
    type Disk = View;
    type Timer = LeaseOver;

    fn new_disk(&self) -> View {
        View::first(self.servers.iter().copied())
    }

    /// Starts a full lease for every server in the chain.
    fn boot(&self, cx: &mut Context) -> Suspects {
        if self.is_asked {
            // Leases are not on disk. One granted before a crash may still run, so the master waits a full lease before
            // it removes anyone.
            for server in cx.disk().chain.clone() {
                cx.set_timer(LeaseOver(server), LEASE);
            }
        }
        Suspects::new()
    }

    fn on_message(
        &self,
        suspects: &mut Suspects,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(renewal) => rule!(self.on_renewal(suspects, from, *renewal, cx)),
            None => Rule("ignore"),
        }
    }

    fn on_timer(&self, _: &mut Suspects, LeaseOver(server): LeaseOver, cx: &mut Context) -> Rule {
        rule!(self.leave_out(server, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of([], node.disk.rows())
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        // Servers that run without the master have already reported their own views, unless all are down.
        if score.keepers.is_empty() {
            score.keepers.clone_from(&node.disk.chain);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        if !self.is_asked {
            return Card::default().status(phrase!("not asked", "未启用"));
        }
        let (mut leases, mut left_out) = (Vec::new(), Vec::new());
        for &server in &self.servers {
            let slip = |word: Phrase, stamp| Slip::new(names(&[server]), word, stamp).by(server);
            if !node.disk.chain.contains(&server) {
                left_out.push(slip(phrase!("left out", "已移出"), Stamp::Refused).into());
            } else if let Some(left) = node.remaining(&LeaseOver(server)) {
                leases.push(slip(phrase!("lease", "租约"), Stamp::Open).lasting(left).into());
            }
        }
        Card::of(leases, left_out).role(phrase!("grants leases", "授予租约"))
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl Master {
    /// Renews the lease of a server in the chain. A server that was left out only learns who is in it.
    fn on_renewal(
        &self,
        suspects: &mut Suspects,
        from: NodeId,
        renewal: Renewal,
        cx: &mut Context,
    ) {
        let view = cx.disk().clone();
        if let Some(silent) = renewal.silent
            && view.successor(from) == Some(silent)
            && !suspects.contains(&silent)
        {
            suspects.push(silent);
        }
        if view.chain.contains(&from) {
            // A suspect is not removed at once, since it may still answer reads. Its lease is left to expire.
            if suspects.contains(&from) {
                return;
            }
            // The server's countdown began when it asked, and this one begins later. So the server's lease ends first,
            // as long as the clocks keep pace.
            cx.set_timer(LeaseOver(from), LEASE);
        }
        cx.send(from, Grant { view, lease: renewal.lease });
    }

    /// Removes a server whose lease has expired. The last server stays, since no other has the ledger.
    fn leave_out(&self, server: NodeId, cx: &mut Context) {
        if cx.disk().chain.len() > 1 {
            // The view is forced before any server learns of it, so one number never names two different chains.
            cx.write(|view| *view = view.without(server));
            cx.sync();
            cx.happens(event::LEAVES_OUT.of([server.into()]));
        }
    }
}
