//! Acceptor and learner, and what a replica shows.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::wire::{Answer, Request};
use faultline_arenas::agree::words::{BALANCE, CANDIDATE, LEADER, heartbeat, leader_silent};
use faultline_arenas::agree::{AMOUNT, FIRST_REPLICA, Workload, event, items};
use faultline_arenas::card::{Card, Cell, Item};
use faultline_arenas::ledger::{Cents, Claim, Claimed, Score};
use faultline_arenas::wording::{Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, rule, sorted};
use litemap::LiteMap;

use super::state::{Ballot, Command, Proposal, Proposals, Slot, Stored};
use super::wire::Packet;
use crate::agree::deposits;

/// The shortest silence of the leader after which a replica starts phase 1. The longest is twice as long.
pub(crate) const SILENCE: Span = Span::ms(300);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Replica {
    pub workload: Workload,
    pub fills_holes: bool,
}

/// A replica's role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Part {
    /// A follower of the replica that owns the promised ballot.
    Follower,
    /// A replica in phase 1, with those that have promised and the highest-ballot proposal reported for each slot.
    Candidate { promised: Vec<NodeId>, accepted: Proposals },
    /// A replica in phase 2. For each undecided slot, it lists the replicas that have accepted its proposal.
    Leader(LiteMap<Slot, Vec<NodeId>>),
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    LeaderSilent,
    Heartbeat,
}

pub(crate) type Context<'a, 'w> = Cx<'a, 'w, Replica>;

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::LeaderSilent => leader_silent(),
            Timer::Heartbeat => heartbeat("heartbeat"),
        }
    }
}

impl Actor for Replica {
    type Memory = Part;
    type Disk = Stored;
    type Timer = Timer;

    fn new_disk(&self) -> Stored {
        Stored::default()
    }

    fn boot(&self, cx: &mut Context) -> Part {
        let is_first = cx.disk().promised == 0;
        self.wait_for_leader(if is_first { Span::ZERO } else { SILENCE }, cx);
        Part::Follower
    }

    fn on_message(&self, me: &mut Part, from: NodeId, message: &Message, cx: &mut Context) -> Rule {
        if let Some(request) = message.get::<Request>() {
            return rule!(self.on_request(me, from, *request, cx));
        }
        let Some(packet) = message.get::<Packet>() else { return Rule("ignore") };
        let promised = cx.disk().promised;
        match packet {
            // The acceptor keeps its promise: it refuses a lower ballot before any other rule sees it.
            Packet::Prepare { ballot, .. }
            | Packet::Accept { ballot, .. }
            | Packet::Heartbeat { ballot, .. }
                if *ballot < promised =>
            {
                rule!(self.refuse(from, cx))
            }
            Packet::Prepare { ballot, first } => {
                rule!(self.on_prepare(me, from, *ballot, *first, cx))
            }
            Packet::Accept { ballot, slot, command } => {
                let proposal = Proposal { ballot: *ballot, command: *command };
                rule!(self.on_accept(me, from, *slot, proposal, cx))
            }
            Packet::Heartbeat { ballot, slot_out } => {
                rule!(self.on_heartbeat(me, from, *ballot, *slot_out, cx))
            }
            Packet::Preempted { ballot } if *ballot > promised => {
                rule!(self.follow(me, *ballot, cx))
            }
            // A Promise or Accepted counts only for the ballot that it answers.
            Packet::Promise { ballot, accepted } if *ballot == promised => {
                rule!(self.on_promise(me, from, accepted, cx))
            }
            Packet::Accepted { ballot, slot } if *ballot == promised => {
                rule!(self.on_accepted(me, from, *slot, cx))
            }
            Packet::Decision { slot, command } => rule!(self.learn(me, *slot, *command, cx)),
            Packet::Missing { slot } => rule!(self.on_missing(from, *slot, cx)),
            Packet::Forward { client, request } => {
                rule!(self.on_request(me, *client, *request, cx))
            }
            Packet::Preempted { .. } | Packet::Promise { .. } | Packet::Accepted { .. } => {
                Rule("ignore")
            }
        }
    }

    fn on_timer(&self, me: &mut Part, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::LeaderSilent => rule!(self.on_leader_silent(me, cx)),
            Timer::Heartbeat => rule!(self.send_heartbeats(me, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let badge = match node.memory {
            Some(Part::Leader(_)) => Some(LEADER.into()),
            Some(Part::Candidate { .. }) => Some(CANDIDATE.into()),
            _ => None,
        };
        let slots = (1..=node.disk.last()).filter_map(|slot| {
            let label = match node.disk.accepted.get(&slot) {
                Some(Proposal { ballot, .. }) if !node.disk.decisions.contains_key(&slot) => {
                    Text::new("slot {}, proposed in ballot {}", "槽位 {}（提案编号 {} 的提案）")
                        .with([slot.into(), ballot.into()])
                }
                _ => Text::new("slot {}", "槽位 {}").with([slot.into()]),
            };
            Some(Row { label, value: node.disk.command(slot)?.what() })
        });
        let mut disk = vec![Row::new(Text::new("ballot", "提案编号"), node.disk.promised)];
        disk.extend(slots);
        disk.push(Row::new(BALANCE, balance(node.disk, node.disk.slot_out())));
        Glance { badge, ..Glance::of([], disk) }
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let leader = self.leader(node.disk.promised);
        let knows_leader = match node.memory {
            Some(Part::Follower) => leader != Some(node.id),
            Some(Part::Leader(_)) => true,
            _ => false,
        };
        if let Some(whose) = leader.filter(|_| knows_leader) {
            let kind = Claimed::Leads(node.disk.promised);
            score.claims.push(Claim { lane: node.id, kind, whose });
        }

        let slot_out = node.disk.slot_out();
        let performed = (1..slot_out).filter_map(|slot| node.disk.command(slot));
        let performed = performed.map(|command| match command {
            Command::NoOp => 0,
            Command::Serve { request: Request::Deposit(deposit), .. } => deposit.0,
            Command::Serve { request: Request::Balance(read), .. } => u32::MAX - u32::from(read),
        });
        score.decided.push((node.id, performed.collect()));

        let known = node.disk.deposits(node.disk.last() + 1);
        deposits::book(node.id, &node.disk.deposits(slot_out), &known, score);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        const BALLOT: Text = Text::new("ballot {}", "提案编号 {}");
        let Stored { promised, accepted, decisions } = node.disk;
        let cells = (1..=node.disk.last()).filter_map(|slot| {
            let command = node.disk.command(slot)?;
            let proposal = accepted.get(&slot).filter(|it| it.command == command);
            let cell = items::cell(slot as usize, command.request(), decisions.contains_key(&slot));
            Some(Cell { term: proposal.map(|it| (BALLOT, it.ballot)), ..cell })
        });
        let mut card =
            Card::of([], [Item::Log(cells.collect())]).status(BALLOT.with([promised.into()]));
        card.bars.extend(node.disk.bar());
        match node.memory {
            None => card,
            Some(Part::Follower) => card.role(items::FOLLOWER),
            Some(Part::Leader(_)) => card.role(LEADER),
            Some(Part::Candidate { promised, .. }) => {
                let tally = items::majority(items::PROMISES, self.workload.replicas(), &|it| {
                    promised.contains(it)
                });
                Card { memory: vec![tally], ..card }.role(CANDIDATE)
            }
        }
    }
}

impl Replica {
    pub(super) fn wait_for_leader(&self, shortest: Span, cx: &mut Context) {
        let nth = cx.me().0 - FIRST_REPLICA;
        let wait = cx.draw_apart(shortest, shortest + SILENCE, nth, self.workload.replicas);
        cx.set_timer(Timer::LeaderSilent, wait);
    }

    /// Promises to refuse ballots below `ballot`, and becomes a follower.
    fn follow(&self, me: &mut Part, ballot: Ballot, cx: &mut Context) {
        if ballot > cx.disk().promised {
            if matches!(me, Part::Leader(_)) {
                cx.happens(event::STEPS_DOWN.of([ballot.into()]));
            }
            // The promise is on disk before any reply reveals it, so a restart cannot break it.
            cx.write(|disk| disk.promised = ballot);
            cx.sync();
        }
        *me = Part::Follower;
        cx.cancel_timer(Timer::Heartbeat);
        self.wait_for_leader(SILENCE, cx);
    }

    fn refuse(&self, from: NodeId, cx: &mut Context) {
        cx.send(from, Packet::Preempted { ballot: cx.disk().promised });
    }

    /// Runs phase 1 (b): promises, and reports what it has accepted for slot `first` and later.
    fn on_prepare(
        &self,
        me: &mut Part,
        from: NodeId,
        ballot: Ballot,
        first: Slot,
        cx: &mut Context,
    ) {
        self.follow(me, ballot, cx);
        let accepted = cx.disk().accepted.iter().filter(|(slot, _)| **slot >= first);
        let accepted = sorted::map(accepted.map(|(slot, proposal)| (*slot, *proposal)));
        cx.send(from, Packet::Promise { ballot, accepted });
    }

    /// Runs phase 2 (b). `on_message` has already refused a ballot below the promised one.
    fn on_accept(
        &self,
        me: &mut Part,
        from: NodeId,
        slot: Slot,
        proposal: Proposal,
        cx: &mut Context,
    ) {
        self.follow(me, proposal.ballot, cx);
        accept(slot, proposal, cx);
        cx.send(from, Packet::Accepted { ballot: proposal.ballot, slot });
    }

    fn on_heartbeat(
        &self,
        me: &mut Part,
        from: NodeId,
        ballot: Ballot,
        slot_out: Slot,
        cx: &mut Context,
    ) {
        self.follow(me, ballot, cx);
        let slot = cx.disk().slot_out();
        if slot < slot_out {
            cx.send(from, Packet::Missing { slot });
        }
    }

    fn on_missing(&self, from: NodeId, first: Slot, cx: &mut Context) {
        for (slot, command) in cx.disk().decisions.clone() {
            if slot >= first {
                cx.send(from, Packet::Decision { slot, command });
            }
        }
    }

    /// Stores a decision, and performs the slots that it unblocks, in order. A hole holds back all slots after it.
    pub(super) fn learn(&self, me: &mut Part, slot: Slot, command: Command, cx: &mut Context) {
        let next = cx.disk().slot_out();
        cx.write(|disk| {
            disk.decisions.entry(slot).or_insert(command);
        });
        cx.sync();
        for slot in next..cx.disk().slot_out() {
            self.perform(me, slot, cx);
        }
    }

    /// Performs a decided slot. A deposit that is also in an earlier slot is not credited again. Only the leader
    /// answers.
    fn perform(&self, me: &Part, slot: Slot, cx: &mut Context) {
        let Some(Command::Serve { client, request }) = cx.disk().command(slot) else { return };
        if let Request::Deposit(deposit) = request
            && !cx.disk().deposits(slot).contains(&deposit)
        {
            cx.happens(event::CREDITS.of([deposit.into()]));
        }
        if matches!(me, Part::Leader(_)) {
            answer(client, request, slot, cx);
        }
    }
}

pub(crate) fn accept(slot: Slot, proposal: Proposal, cx: &mut Context) {
    // The proposal is on disk before it counts towards a majority, so a restart cannot undo a decision.
    cx.write(|disk| {
        disk.accepted.insert(slot, proposal);
    });
    cx.sync();
    if let Command::Serve { request: Request::Deposit(deposit), .. } = proposal.command {
        cx.happens(event::APPENDS.of([deposit.into()]));
    }
}

/// Answers the request in `slot`, with the balance after that slot.
pub(crate) fn answer(client: NodeId, request: Request, slot: Slot, cx: &mut Context) {
    let balance = balance(cx.disk(), slot + 1);
    let answer = match request {
        Request::Deposit(deposit) => Answer::Credited { deposit, balance },
        Request::Balance(read) => Answer::Balance { read, balance },
    };
    cx.send(client, answer);
}

/// Returns the balance after all slots before `end`.
fn balance(disk: &Stored, end: Slot) -> Cents {
    Cents(AMOUNT.0 * disk.deposits(end).len() as i64)
}
