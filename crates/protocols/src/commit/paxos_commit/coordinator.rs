//! A coordinator. It is always an acceptor, and it is the leader of the ballots that belong to it.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Backing, Card, Item, Machine, Stamp, Tally};
use faultline_arenas::commit::database::Decision;
use faultline_arenas::commit::wire::Request;
use faultline_arenas::commit::words::{COLLECTS_VOTES, TAKES_OVER};
use faultline_arenas::commit::{BANKS, FIRST_BANK, event, items};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::{Glance, Never, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, phrase, rule, sorted};
use litemap::LiteMap;

use super::Cluster;
use super::acceptor::{Acceptor, Acceptors, Ballot, Value, Votes};
use super::wire::{About, Packet};

#[derive(Clone, Copy, Debug)]
pub(super) struct Coordinator {
    pub(super) cluster: Cluster,
}

/// A coordinator's in-memory state as the leader of a transfer. After a crash, the next leader recovers it from the
/// acceptors.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Leader {
    transfer: PaymentId,
    ballot: Ballot,
    phase: Phase,
    /// The acceptors' replies in the current phase.
    heard: LiteMap<NodeId, Votes>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Phase {
    One,
    /// The initial phase, because ballot 0 needs no phase 1.
    Two,
    Decided(Decision),
}

type Context<'a, 'w> = Cx<'a, 'w, Coordinator>;

impl Actor for Coordinator {
    type Memory = Vec<Leader>;
    type Disk = Acceptors;
    type Timer = Never;

    fn new_disk(&self) -> Acceptors {
        sorted::map(
            self.cluster.workload.transfers().map(|transfer| (transfer, Acceptor::default())),
        )
    }

    fn boot(&self, _: &mut Context) -> Vec<Leader> {
        self.cluster
            .workload
            .transfers()
            .map(|transfer| Leader::new(transfer, 0, Phase::Two))
            .collect()
    }

    fn on_message(
        &self,
        leaders: &mut Vec<Leader>,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        let about = message.get();
        let transfer = match (about, message.get()) {
            (Some(About(transfer, _)), _) | (_, Some(Request::Transfer(transfer))) => *transfer,
            _ => return Rule("ignore"),
        };
        let leader = leaders.iter_mut().find(|leader| leader.transfer == transfer);
        match (leader, about) {
            (Some(leader), Some(About(_, packet))) => self.on_packet(leader, from, packet, cx),
            (Some(leader), None) => rule!(self.prepare(leader, cx)),
            (None, _) => Rule("ignore"),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let badge = node.memory.into_iter().flatten().find_map(|it| match it.phase {
            _ if it.ballot == 0 && it.heard.is_empty() => None,
            Phase::One => Some(TAKES_OVER),
            Phase::Two => Some(COLLECTS_VOTES),
            Phase::Decided(_) => None,
        });
        let disk = node.disk.iter().flat_map(|(transfer, Acceptor { promised, accepted })| {
            let ballot = Text::new("ballot of transfer {}", "转账 #{} 的提案编号");
            let promised = (*promised > 0).then(|| Row::nth(ballot, transfer, promised));
            promised.into_iter().chain(accepted.values.iter().map(move |(bank, value)| {
                let bank = BANKS[usize::from(bank.0 - FIRST_BANK)];
                let value = match value {
                    Value::Prepared => Text::new("prepared, ballot {}", "已准备，提案编号 {}"),
                    Value::Aborted => Text::new("aborted, ballot {}", "已回滚，提案编号 {}"),
                };
                let label = Text::new(
                    "accepted of bank-{}, transfer {}",
                    "已接受的 bank-{} 状态，转账 #{}",
                );
                Row::new(
                    label.with([bank.into(), transfer.into()]),
                    value.with([accepted.ballot.into()]),
                )
            }))
        });
        Glance::of([], disk).busy_with(badge)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let workload = self.cluster.workload;
        let leads = |it: &Leader| {
            let label = match it.phase {
                Phase::Decided(decision) => return Some(decision.slip(it.transfer)),
                _ if it.heard.is_empty() => return None,
                Phase::One => phrase!("promises", "承诺"),
                Phase::Two => phrase!("accepts", "接受票"),
            };
            let votes = self.cluster.coordinators().map(|id| (id, it.heard.get(&id).map(|_| true)));
            Some(Item::Tally(Tally {
                label,
                votes: votes.collect(),
                needed: self.cluster.majority(),
            }))
        };
        let mut disk = Vec::new();
        for (transfer, Acceptor { accepted, .. }) in node.disk {
            if !accepted.values.is_empty() {
                let vote =
                    |bank| (bank, accepted.values.get(&bank).map(|it| *it == Value::Prepared));
                let (label, needed) = (
                    if workload.transfers > 1 {
                        phrase!("#{} votes", "#{} 投票", transfer)
                    } else {
                        items::VOTES.into()
                    },
                    workload.banks.into(),
                );
                disk.push(Item::Tally(Tally {
                    label,
                    votes: workload.banks().map(vote).collect(),
                    needed,
                }));
            }
        }
        let ballot = node.disk.values().map(|it| it.promised).max().filter(|it| *it > 0);
        let status = ballot.map(|ballot| phrase!("ballot {}", "提案编号 {}", ballot));
        let memory = node.memory.into_iter().flatten().filter_map(leads);
        let complete = node
            .disk
            .iter()
            .filter(|(_, acceptor)| acceptor.accepted.values.len() == usize::from(workload.banks));
        let backs = complete.map(|(transfer, Acceptor { accepted, .. })| {
            let label = match accepted.ballot {
                0 => phrase!("transfer {}", "转账 #{}", transfer),
                ballot => phrase!("#{}, ballot {}", "#{}，提案编号 {}", transfer, ballot),
            };
            Backing { label, of: self.cluster.leader_of(*transfer, accepted.ballot) }
        });
        let mut card = Card { status, backs: Some(backs.collect()), ..Card::of(memory, disk) }
            .role(items::COORDINATOR);
        let is_taking_over = |leader: &&Leader| {
            leader.phase == Phase::One && leader.ballot == node.disk[&leader.transfer].promised
        };
        let Some(leader) = node.memory.into_iter().flatten().find(is_taking_over) else {
            return card;
        };
        let lacks = phrase!("no majority yet", "尚未过半");
        card.memory.push(Item::Thought(lacks.clone()));
        let count = phrase!(
            "{}: {} of {}",
            "{}：{}/{}",
            lacks.clone(),
            leader.heard.len(),
            self.cluster.acceptors
        );
        card.bar(Stamp::Tentative, count, lacks)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

/// The dispatch of messages, including those that a coordinator sends to itself.
impl Coordinator {
    fn on_packet(
        &self,
        leader: &mut Leader,
        from: NodeId,
        packet: &Packet,
        cx: &mut Context,
    ) -> Rule {
        let leads = |ballot, phase| (leader.ballot, leader.phase) == (ballot, phase);
        match packet {
            Packet::Phase1a(ballot) if *ballot >= cx.disk()[&leader.transfer].promised => {
                rule!(self.phase1b(leader, *ballot, cx))
            }
            Packet::Phase2a(votes) if votes.ballot >= cx.disk()[&leader.transfer].promised => {
                rule!(self.phase2b(leader, votes, cx))
            }
            Packet::Phase1b(ballot, accepted) if leads(*ballot, Phase::One) => {
                rule!(self.phase2a(leader, from, accepted, cx))
            }
            Packet::Phase2b(accepted) if leads(accepted.ballot, Phase::Two) => {
                rule!(self.decide(leader, from, accepted, cx))
            }
            Packet::Inquire
                if leader.ballot > 0 && leader.ballot == cx.disk()[&leader.transfer].promised =>
            {
                rule!(self.repeat(leader, from, cx))
            }
            Packet::Inquire => rule!(self.phase1a(leader, from, cx)),
            Packet::Ended(decision) if !matches!(leader.phase, Phase::Decided(_)) => {
                rule!(self.answer(leader, *decision, cx))
            }
            _ => Rule("ignore"),
        }
    }

    /// Sends `packet` to all acceptors. This node handles it first, because a ballot must be on disk before other nodes
    /// learn of it.
    fn tell_acceptors(&self, leader: &mut Leader, packet: &Packet, cx: &mut Context) {
        let me = cx.me();
        self.on_packet(leader, me, packet, cx);
        for other in self.cluster.coordinators().filter(|it| *it != me) {
            cx.send(other, About(leader.transfer, packet.clone()));
        }
    }

    fn tell_leader(&self, leader: &mut Leader, ballot: Ballot, packet: Packet, cx: &mut Context) {
        let to = self.cluster.leader_of(leader.transfer, ballot);
        if to == cx.me() {
            self.on_packet(leader, to, &packet, cx);
        } else {
            cx.send(to, About(leader.transfer, packet));
        }
    }
}

/// The leader's rules.
impl Coordinator {
    /// Handles a customer's request: asks every bank to prepare, or repeats the decision if there is one.
    fn prepare(&self, leader: &mut Leader, cx: &mut Context) {
        if let Phase::Decided(decision) = leader.phase {
            return self.answer(leader, decision, cx);
        }
        for bank in self.cluster.workload.banks() {
            let prepare = Packet::Prepare(self.cluster.workload.part(leader.transfer, bank));
            cx.send(bank, About(leader.transfer, prepare));
        }
    }

    /// Handles an inquiry from a bank in doubt. Replies with the decision if it is known, and otherwise starts a ballot
    /// that is higher than any that this coordinator has seen.
    fn phase1a(&self, leader: &mut Leader, from: NodeId, cx: &mut Context) {
        if let Phase::Decided(decision) = leader.phase {
            return cx.send(from, About(leader.transfer, Packet::Tell(decision)));
        }
        let mut higher = cx.disk()[&leader.transfer].promised + 1..;
        let own = higher.find(|ballot| self.cluster.leader_of(leader.transfer, *ballot) == cx.me());
        let ballot = own.unwrap_or(Ballot::MAX);
        *leader = Leader::new(leader.transfer, ballot, Phase::One);
        cx.happens(event::TAKES_OVER.of([leader.transfer.into()]));
        self.tell_acceptors(leader, &Packet::Phase1a(ballot), cx);
    }

    /// Handles a repeated inquiry: resends the current phase's message to the acceptors, or replies with the decision.
    ///
    /// No higher ballot is known, so the current one is reused. If each inquiry started a new ballot, no state would
    /// repeat, and no search would end.
    fn repeat(&self, leader: &mut Leader, from: NodeId, cx: &mut Context) {
        let packet = match leader.phase {
            Phase::One => Packet::Phase1a(leader.ballot),
            Phase::Two => Packet::Phase2a(cx.disk()[&leader.transfer].accepted.clone()),
            Phase::Decided(decision) => {
                return cx.send(from, About(leader.transfer, Packet::Tell(decision)));
            }
        };
        self.tell_acceptors(leader, &packet, cx);
    }

    /// Collects promises. Once a majority has promised, proposes the values accepted in the highest ballot. For a bank
    /// without an accepted value the leader is free to choose, and proposes that the bank aborts.
    fn phase2a(&self, leader: &mut Leader, from: NodeId, accepted: &Votes, cx: &mut Context) {
        leader.heard.insert(from, accepted.clone());
        if leader.heard.len() < self.cluster.majority() {
            return;
        }
        let last = leader.heard.values().map(|votes| votes.ballot).max();
        let in_last = || leader.heard.values().filter(|votes| Some(votes.ballot) == last);
        let value = |bank| in_last().find_map(|votes| votes.values.get(&bank)).copied();
        let banks = self.cluster.workload.banks();
        let values = sorted::map(banks.map(|bank| (bank, value(bank).unwrap_or(Value::Aborted))));
        leader.phase = Phase::Two;
        leader.heard.clear();
        let votes = Votes { ballot: leader.ballot, values };
        self.tell_acceptors(leader, &Packet::Phase2a(votes), cx);
    }

    /// Collects accepted values. Commits once a majority has accepted *prepared* for every bank, and aborts once a
    /// majority has accepted *aborted* for any bank. Then tells the banks and the customer.
    fn decide(&self, leader: &mut Leader, from: NodeId, accepted: &Votes, cx: &mut Context) {
        leader.heard.insert(from, accepted.clone());
        let has_chosen = |bank, value| {
            let votes = leader.heard.values().filter(|it| it.values.get(&bank) == Some(&value));
            votes.count() >= self.cluster.majority()
        };
        let mut banks = self.cluster.workload.banks();
        let decision = if banks.clone().all(|bank| has_chosen(bank, Value::Prepared)) {
            Decision::Commit
        } else if banks.any(|bank| has_chosen(bank, Value::Aborted)) {
            Decision::Abort
        } else {
            return;
        };
        cx.happens(decision.event(leader.transfer));
        for bank in self.cluster.workload.banks() {
            cx.send(bank, About(leader.transfer, Packet::Tell(decision)));
        }
        self.answer(leader, decision, cx);
    }

    fn answer(&self, leader: &mut Leader, decision: Decision, cx: &mut Context) {
        leader.phase = Phase::Decided(decision);
        leader.heard.clear();
        let gateway = self.cluster.workload.gateway_of(leader.transfer);
        cx.send(gateway, decision.answer(leader.transfer));
    }
}

/// The acceptor's rules.
impl Coordinator {
    /// Promises to ignore lower ballots, and sends the accepted values to the leader.
    fn phase1b(&self, leader: &mut Leader, ballot: Ballot, cx: &mut Context) {
        write(leader.transfer, |acceptor| acceptor.promised = ballot, cx);
        let accepted = cx.disk()[&leader.transfer].accepted.clone();
        self.tell_leader(leader, ballot, Packet::Phase1b(ballot, accepted), cx);
    }

    /// Accepts the proposal. Reports to the leader in one message, once all banks have a value or one bank has aborted.
    fn phase2b(&self, leader: &mut Leader, proposed: &Votes, cx: &mut Context) {
        write(leader.transfer, |acceptor| acceptor.accept(proposed), cx);
        let accepted = cx.disk()[&leader.transfer].accepted.clone();
        let all = accepted.values.len() == usize::from(self.cluster.workload.banks);
        if all || accepted.values.values().any(|value| *value == Value::Aborted) {
            self.tell_leader(leader, accepted.ballot, Packet::Phase2b(accepted), cx);
        }
    }
}

fn write(transfer: PaymentId, change: impl FnOnce(&mut Acceptor), cx: &mut Context) {
    cx.write(|acceptors| acceptors.get_mut(&transfer).map_or((), change));
    cx.sync();
}

impl Leader {
    fn new(transfer: PaymentId, ballot: Ballot, phase: Phase) -> Leader {
        Leader { transfer, ballot, phase, heard: LiteMap::new() }
    }
}
