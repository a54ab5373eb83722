//! What a server keeps in memory, and which rule handles which message.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::words::{
    BALANCE, CANDIDATE, DEPOSIT, LEADER, election_timeout, follower_silent, heartbeat,
    leader_silent,
};
use faultline_arenas::agree::{AMOUNT, FIRST_REPLICA, Workload, items, letter};
use faultline_arenas::card::{Card, Cell, Item};
use faultline_arenas::ledger::{Booked, Booking, Cents, Claim, Claimed, Score};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, phrase, rule};
use litemap::LiteMap;

use super::clients::balance;
use super::history::{Epoch, Stored, Transaction, Zxid};
use super::wire::Packet;

/// The server that answers a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reads {
    /// The leader, when a quorum has confirmed the read like a deposit.
    Quorum,
    /// The leader alone, as with ZooKeeper's `sync`.
    Leader,
    /// Any server.
    Local,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Server {
    pub(super) workload: Workload,
    pub(super) synchronises: bool,
    pub(super) reads: Reads,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Memory {
    /// The number of transactions in its history that this server has delivered, that is, applied as committed.
    pub delivered: usize,
    pub part: Part,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Part {
    /// A server without a leader. It becomes a candidate when its election timer fires.
    Looking,
    Follower {
        leader: NodeId,
        phase: Phase,
    },
    Leader(Leading),
}

/// The phase of the protocol that a server is in. ZooKeeper calls it the Zab state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Phase {
    Election,
    Discovery,
    Synchronisation,
    /// Phase 3. A follower enters it as soon as it accepts NEWLEADER, so that it misses no proposal.
    Broadcast,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Leading {
    pub phase: Phase,
    /// The paper's `Q`: the followers, each with its latest reply. The leader is one of them.
    pub followers: LiteMap<NodeId, Said>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Said {
    /// CEPOCH: the last epoch that the follower has promised.
    CEpoch(Epoch),
    /// ACK-E: the follower's promise, with its current epoch and history.
    AckEpoch(Stored),
    /// ACK-LD or ACK: the follower has everything up to this transaction on disk.
    Has(Zxid),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// The time-out of a follower that hears nothing from its leader, or of a candidate that has not become leader.
    LeaderSilent,
    /// The random wait after which a server without a leader becomes a candidate.
    Election,
    FollowerSilent(NodeId),
    Heartbeat,
}

pub(crate) type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::LeaderSilent => leader_silent(),
            Timer::Election => election_timeout(),
            Timer::FollowerSilent(it) => {
                follower_silent(format!("replica-{}", letter(it.0 - FIRST_REPLICA)))
            }
            Timer::Heartbeat => heartbeat("heartbeat"),
        }
    }
}

impl Actor for Server {
    type Memory = Memory;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        Stored::default()
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        let mut me = Memory { delivered: 0, part: Part::Looking };
        self.look(&mut me, cx);
        me
    }

    fn on_message(
        &self,
        me: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(request) = message.get::<Request>() {
            return rule!(self.on_request(me, from, *request, cx));
        }
        let Some(packet) = message.get::<Packet>() else { return Rule("ignore") };
        match packet {
            Packet::Looking { latest } => rule!(self.on_looking(me, from, *latest, cx)),
            Packet::Leading => rule!(self.on_leading(me, from, cx)),
            Packet::CEpoch(promised) => rule!(self.on_cepoch(me, from, *promised, cx)),
            Packet::AckEpoch(stored) => rule!(self.on_ack_epoch(me, from, stored, cx)),
            Packet::AckLeader { epoch, last } | Packet::Ack { epoch, last } => {
                rule!(self.on_ack(me, from, *epoch, *last, cx))
            }
            Packet::Forward { client, request } => {
                rule!(self.on_request(me, *client, *request, cx))
            }
            // The remaining packets come from a leader, and only this server's own leader is obeyed. So a replaced
            // leader cannot add to the history or commit it.
            _ if me.leader() != Some(from) => Rule("ignore"),
            Packet::NewEpoch(epoch) => rule!(self.on_new_epoch(me, from, *epoch, cx)),
            Packet::NewLeader { epoch, history } => {
                rule!(self.on_new_leader(me, from, *epoch, history.as_ref(), cx))
            }
            Packet::Propose(transaction) => rule!(self.on_propose(me, from, *transaction, cx)),
            Packet::CommitLeader(last) | Packet::Commit(last) => {
                rule!(self.on_commit(me, *last, cx))
            }
            Packet::Ping(next) => rule!(self.on_ping(me, from, *next, cx)),
        }
    }

    fn on_timer(&self, me: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::LeaderSilent => rule!(self.look(me, cx)),
            Timer::Election => rule!(self.stand(me, cx)),
            Timer::FollowerSilent(who) => rule!(self.on_follower_silent(me, who, cx)),
            Timer::Heartbeat => rule!(self.ping(me, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Stored { accepted_epoch, current_epoch, history } = node.disk;
        let badge = node.memory.and_then(|me| match (me.phase(), &me.part) {
            (Phase::Election, _) => Some(Text::new("looks for a leader", "寻找领导者")),
            (Phase::Discovery, _) => Some(Text::new("discovery", "发现阶段")),
            (Phase::Synchronisation, _) => Some(Text::new("synchronisation", "同步阶段")),
            (Phase::Broadcast, Part::Leader(_)) => Some(LEADER),
            (Phase::Broadcast, _) => None,
        });
        let memory = node.memory.into_iter().flat_map(|me| {
            let balance = balance(&node.disk.history, me.delivered);
            let committed = Text::new("transactions committed", "已提交的事务数");
            [Row::new(committed, me.delivered), Row::new(BALANCE, balance)]
        });
        let mut disk = vec![
            Row::new(Text::new("epoch promised", "已承诺的纪元"), accepted_epoch),
            Row::new(Text::new("epoch of its history", "历史所属的纪元"), current_epoch),
        ];
        disk.extend(history.transactions().iter().map(|it| {
            let what = match it.deposit() {
                Some(deposit) => DEPOSIT.with([deposit.into()]),
                None => Text::new("sync, for a read", "sync（用于读取）").into(),
            };
            Row::nth(Text::new("transaction {}", "事务 {}"), it.zxid, what)
        }));
        Glance { badge: badge.map(Phrase::from), ..Glance::of(memory, disk) }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let transactions = node.disk.history.transactions();
        if let Some(me) = node.memory.filter(|me| me.phase() == Phase::Broadcast) {
            let kind = Claimed::Leads(node.disk.current_epoch);
            let whose = me.leader().unwrap_or(node.id);
            score.claims.push(Claim { lane: node.id, kind, whose });
        }
        // A server that is down has its history, but does not know what is committed.
        let delivered = node.memory.map_or(0, |me| me.delivered);
        let decided = transactions.iter().take(delivered).filter_map(Transaction::deposit);
        score.decided.push((node.id, decided.map(|deposit| deposit.0).collect()));
        for (nth, transaction) in transactions.iter().enumerate() {
            if let Some(deposit) = transaction.deposit() {
                let state = if nth < delivered { Booked::Done } else { Booked::Pending };
                // The amount is 0, since a replica's copy of a deposit moves no money.
                let booking = Booking { at: node.id, amount: Cents(0), state };
                score.books.payment(deposit, AMOUNT).bookings.push(booking);
            }
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        const EPOCH: Text = Text::new("epoch {}", "纪元 {}");
        let delivered = node.memory.map_or(0, |me| me.delivered);
        let cells = (1..).zip(node.disk.history.transactions()).map(|(index, it)| Cell {
            term: Some((EPOCH, it.zxid.epoch)),
            ..items::cell(index, Some(it.request), index <= delivered)
        });
        let card = Card::of([], [Item::Log(cells.collect())])
            .status(EPOCH.with([node.disk.accepted_epoch.into()]));
        match node.memory.map(|me| &me.part) {
            None => card,
            Some(Part::Looking) => card.role(phrase!("looking", "寻找领导者")),
            Some(Part::Follower { .. }) => card.role(items::FOLLOWER),
            Some(Part::Leader(Leading { phase: Phase::Broadcast, .. })) => card.role(LEADER),
            Some(Part::Leader(Leading { followers, .. })) => {
                let (label, all) = (Text::new("backers", "支持"), self.workload.replicas());
                let tally = items::majority(label, all, &|it| followers.contains_key(it));
                Card { memory: vec![tally], ..card }.role(CANDIDATE)
            }
        }
    }
}

impl Memory {
    pub(crate) fn leader(&self) -> Option<NodeId> {
        match self.part {
            Part::Follower { leader, .. } => Some(leader),
            _ => None,
        }
    }

    pub(crate) fn phase(&self) -> Phase {
        match &self.part {
            Part::Looking => Phase::Election,
            Part::Follower { phase, .. } | Part::Leader(Leading { phase, .. }) => *phase,
        }
    }
}

impl Said {
    pub(crate) fn has(&self) -> Option<Zxid> {
        match self {
            Said::Has(last) => Some(*last),
            _ => None,
        }
    }
}

impl Server {
    /// Changes the server's role, and cancels the timers of the old role.
    pub(super) fn change_part(&self, me: &mut Memory, part: Part, cx: &mut Context) {
        me.part = part;
        for timer in [Timer::LeaderSilent, Timer::Election, Timer::Heartbeat] {
            cx.cancel_timer(timer);
        }
        for other in self.workload.others(cx.me()) {
            cx.cancel_timer(Timer::FollowerSilent(other));
        }
    }

    /// Sends `packet` to every follower of this leader, except the leader itself.
    pub(super) fn tell(&self, me: &Memory, packet: &Packet, cx: &mut Context) {
        if let Part::Leader(Leading { followers, .. }) = &me.part {
            let me = cx.me();
            for follower in followers.keys().filter(|follower| **follower != me) {
                cx.send(*follower, packet.clone());
            }
        }
    }
}
