//! The broker: the partition's log, and the coordinator of its group.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::ledger::{PaymentId, Score};
use faultline_arenas::queue::worker::Token;
use faultline_arenas::queue::{AMOUNT, Workload, in_hand, short};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule};

use super::wire::{KafkaMessage, Membership, RecordOffset};
use super::words::{ASSIGNS, COMMITS, EXPIRES, REFUSES};

const OWNER: Text = Text::new("owner", "分区归属");
/// The number of records that the broker's card shows, around the committed offset.
const SHOWN_RECORDS: usize = 3;

pub(super) struct KafkaBroker {
    pub(super) workload: Workload,
    /// `session.timeout.ms`.
    pub(super) session: Span,
    /// The most records that one poll returns: the consumers' `max.poll.records`.
    pub(super) batch: usize,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct PartitionState {
    log: Vec<PaymentId>,
    /// The offset at which a new owner starts. It is all that the broker knows of the group's progress.
    committed: RecordOffset,
    /// The number of completed rebalances, modulo 256.
    generation: u8,
    /// The group's members, sorted by name. Between rebalances, the first one owns the partition.
    members: Vec<Token>,
    /// The members that have yet to rejoin. Empty unless a rebalance is in progress.
    awaited: Vec<Token>,
}

impl Dated for PartitionState {}

impl PartitionState {
    fn is_current_member(&self, membership: Membership) -> bool {
        membership.generation == Some(self.generation) && self.members.contains(&membership.member)
    }

    fn owner(&self) -> Phrase {
        match self.members.first() {
            Some(owner) if self.awaited.is_empty() => owner.into(),
            Some(_) => phrase!("rebalancing", "再均衡中"),
            None => phrase!("nobody", "无"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct SessionEnds(Token);

impl Timed for SessionEnds {
    fn words(&self) -> TimerWords {
        let fired = Text::new("{it} has missed the heartbeats of {}", "{it}一直没收到 {} 的心跳");
        let mut words =
            TimerWords::new("session-", Text::new("session of {}", "{} 的会话"), fired).of(self.0);
        words.name += &format!("-{}", self.0.start);
        words
    }
}

/// A fetch that waits for new records: its consumer and offset.
type ParkedFetch = Option<(NodeId, RecordOffset)>;
type Context<'a, 'w> = Cx<'a, 'w, KafkaBroker>;

impl Actor for KafkaBroker {
    type Memory = ParkedFetch;
    type Disk = PartitionState;
    type Timer = SessionEnds;

    fn new_disk(&self) -> PartitionState {
        PartitionState {
            members: self.workload.workers().map(|worker| Token { worker, start: 1 }).collect(),
            ..PartitionState::default()
        }
    }

    /// Gives every member a fresh session. A run begins with the owner waiting at the empty log.
    fn boot(&self, cx: &mut Context) -> ParkedFetch {
        for member in cx.disk().members.clone() {
            cx.set_timer(SessionEnds(member), self.session);
        }
        let owner = cx.disk().members.first()?.worker;
        cx.disk().log.is_empty().then_some((owner, 0))
    }

    fn on_message(
        &self,
        parked: &mut ParkedFetch,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match message.get() {
            Some(KafkaMessage::Produce(top_ups)) => rule!(self.append(parked, from, top_ups, cx)),
            Some(&KafkaMessage::Fetch(offset)) => rule!(self.fetch(parked, from, offset, cx)),
            Some(&KafkaMessage::Commit(membership, offset)) => {
                rule!(store_offset(membership, offset, cx))
            }
            Some(&KafkaMessage::Heartbeat(membership)) => rule!(self.on_heartbeat(membership, cx)),
            Some(&KafkaMessage::Join(member)) => rule!(self.on_join(member, cx)),
            Some(KafkaMessage::Leave(member)) if cx.disk().members.contains(member) => {
                rule!(remove_member(*member, cx))
            }
            _ => Rule("ignore"),
        }
    }

    fn on_timer(
        &self,
        _: &mut ParkedFetch,
        SessionEnds(member): SessionEnds,
        cx: &mut Context,
    ) -> Rule {
        // Redelivery, step 2 (silent): the session has expired. The member may be dead, or only paused or cut off.
        rule!(remove_member(member, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        Glance::of(
            [],
            [
                Row::new(Text::new("records", "消息条数"), node.disk.log.len()),
                Row::new(Text::new("committed offset", "已提交位点"), node.disk.committed),
                Row::new(Text::new("members", "成员数"), node.disk.members.len()),
                Row::new(OWNER, node.disk.owner()),
            ],
        )
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let (log, committed) = (&node.disk.log, node.disk.committed as usize);
        let first = committed.saturating_sub(1).min(log.len().saturating_sub(SHOWN_RECORDS));
        let slip = |(offset, top_up): (usize, &PaymentId)| {
            Slip::new(
                phrase!("offset {}", "位点 {}", offset),
                short::task(*top_up),
                if offset < committed { Stamp::Done } else { Stamp::Open },
            )
            .into()
        };
        let mut disk: Vec<Item> =
            log.iter().enumerate().skip(first).take(SHOWN_RECORDS).map(slip).collect();
        disk.insert(
            committed - first,
            Item::Position(phrase!("committed: {}", "已提交：{}", committed)),
        );
        Card::of(node.memory.map(|_| Item::fact(OWNER, node.disk.owner())), disk)
            .role(phrase!("one partition", "单个分区"))
            .bar(
                Stamp::Open,
                phrase!("committed offset {}", "已提交位点 {}", committed),
                phrase!("offset {}", "位点 {}", committed),
            )
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        for top_up in &node.disk.log[node.disk.committed as usize..] {
            score.books.payment(*top_up, AMOUNT).bookings.push(in_hand(node.id));
        }
    }
}

impl KafkaBroker {
    /// Adds records to the log, and answers the fetch that has waited for them.
    fn append(
        &self,
        parked: &mut ParkedFetch,
        from: NodeId,
        top_ups: &[PaymentId],
        cx: &mut Context,
    ) {
        // A repeated `Produce` is appended again, so the same top-up can also be in the log twice.
        cx.write(|state| state.log.extend(top_ups));
        // Synced before the reply, because the producer stops retrying once it has the reply.
        cx.sync();
        cx.send(from, KafkaMessage::Produced);
        if let Some((consumer, offset)) = parked.take() {
            self.fetch(parked, consumer, offset, cx);
        }
    }

    /// Sends the records from `offset` on, or waits for some. Does not check that the reader owns the partition.
    fn fetch(
        &self,
        parked: &mut ParkedFetch,
        from: NodeId,
        offset: RecordOffset,
        cx: &mut Context,
    ) {
        // Redelivery, step 5: a fetch neither removes nor marks a record, so the same offset returns it again.
        let records: Vec<_> =
            cx.disk().log.iter().copied().skip(offset as usize).take(self.batch).collect();
        if records.is_empty() {
            *parked = Some((from, offset));
        } else {
            cx.send(from, KafkaMessage::Records(offset, records));
        }
    }

    /// Renews a member's session. Tells the sender to rejoin during a rebalance, or if it is not a current member.
    fn on_heartbeat(&self, membership: Membership, cx: &mut Context) {
        let is_member = cx.disk().is_current_member(membership);
        if is_member {
            cx.set_timer(SessionEnds(membership.member), self.session);
        }
        if !is_member || !cx.disk().awaited.is_empty() {
            cx.send(membership.member.worker, KafkaMessage::Rejoin(membership, is_member));
        }
    }

    /// Adds a member, or records that it has rejoined. Between rebalances, a known member gets its assignment again.
    fn on_join(&self, member: Token, cx: &mut Context) {
        cx.set_timer(SessionEnds(member), self.session);
        let mut state = cx.disk().clone();
        match state.members.binary_search(&member) {
            Ok(_) if state.awaited.is_empty() => return send_assignment(member, cx),
            Ok(_) => {}
            Err(place) => state.members.insert(place, member),
        }
        rebalance(state, member, cx);
    }
}

/// Stores a committed offset, but only from a member of the current generation.
fn store_offset(membership: Membership, offset: RecordOffset, cx: &mut Context) {
    // Redelivery, step 3: a consumer that is out of the group must not overwrite the next owner's offset. So its commit
    // is refused even if it has processed the batch, and the committed offset stays where it was.
    let is_accepted = cx.disk().is_current_member(membership);
    if is_accepted {
        cx.write(|state| state.committed = offset);
        cx.sync();
        cx.happens(COMMITS.of([offset.into()]));
    } else {
        cx.happens(REFUSES.of([membership.member.worker.into()]));
    }
    cx.send(membership.member.worker, KafkaMessage::Committed(membership, offset, is_accepted));
}

/// Removes a member that has left or whose session has expired, and rebalances.
fn remove_member(member: Token, cx: &mut Context) {
    cx.cancel_timer(SessionEnds(member));
    cx.happens(EXPIRES.of([member.worker.into()]));
    let mut state = cx.disk().clone();
    state.members.retain(|other| *other != member);
    rebalance(state, member, cx);
}

/// Starts or continues a rebalance after the member `settled` has joined or been removed. Assigns the partition once
/// no member is awaited.
fn rebalance(mut state: PartitionState, settled: Token, cx: &mut Context) {
    if state.awaited.is_empty() {
        state.awaited.clone_from(&state.members);
    }
    state.awaited.retain(|member| *member != settled);
    // The partition does not move until every member has rejoined or been removed, so a live owner can commit first.
    if !state.awaited.is_empty() {
        return cx.save(state);
    }
    // From here on, commits and heartbeats of earlier generations are refused.
    state.generation = state.generation.wrapping_add(1);
    cx.save(state.clone());
    if let Some(owner) = state.members.first() {
        cx.happens(ASSIGNS.of([owner.worker.into(), state.committed.into()]));
    }
    state.members.into_iter().for_each(|member| send_assignment(member, cx));
}

fn send_assignment(member: Token, cx: &mut Context) {
    let state = cx.disk();
    // Redelivery, step 4: the owner starts at the committed offset, however far the previous owner had got.
    let offset = (state.members.first() == Some(&member)).then_some(state.committed);
    cx.send(
        member.worker,
        KafkaMessage::Assigned(Membership { member, generation: Some(state.generation) }, offset),
    );
}
