//! A consumer: the application's loop of poll, work and commit, and the client library's background thread.
//!
//! A record is delivered again if its consumer drops out of the group before its commit is stored: the next owner of
//! the partition starts at the old offset. The comments marked "Redelivery", here and in `broker.rs`, show the steps.

use faultline_arenas::actor::Message;
use faultline_arenas::card::{Card, Item, Slip, Stamp};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::queue::worker::{self, Feed, Heard, IGNORED, Token};
use faultline_arenas::queue::{FIRST_WORKER, QUEUE};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase};

use super::wire::{KafkaMessage, Membership, RecordOffset};
use super::words::LEAVES;
use crate::queue::cards;

/// librdkafka's default for `auto.commit.interval.ms`.
const AUTO_COMMIT_INTERVAL: Span = Span::s(5);

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CommitMode {
    AfterWork,
    BeforeWork,
    Auto,
}

#[derive(Clone, Debug)]
pub(super) struct KafkaConsumer {
    pub(super) commit: CommitMode,
    /// `session.timeout.ms`.
    pub(super) session: Span,
    /// `max.poll.interval.ms`.
    pub(super) poll_interval: Span,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ConsumerState {
    membership: Membership,
    phase: PollPhase,
    /// Whether the next poll must rejoin the group instead of fetching.
    must_join: bool,
    /// The offset of the next record to fetch, while the consumer believes it owns the partition. A crash loses it.
    position: Option<RecordOffset>,
    /// The records from the last poll that the application has not started yet.
    batch: Vec<PaymentId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum PollPhase {
    Joining,
    Polling,
    Working,
    Committing,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum ConsumerTimer {
    PollInterval,
    AutoCommit,
    Heartbeat,
}

impl Timed for ConsumerTimer {
    fn words(&self) -> TimerWords {
        match self {
            Self::PollInterval => TimerWords::new(
                "poll-interval",
                Text::new("poll interval", "最大拉取间隔"),
                Text::new("{it} has taken too long for its batch", "{it}处理这一批用时太久"),
            ),
            Self::AutoCommit => TimerWords::new(
                "auto-commit",
                Text::new("automatic commit", "自动提交"),
                Text::new("{it} commits in the background", "{it}在后台自动提交"),
            ),
            Self::Heartbeat => TimerWords::new(
                "heartbeat",
                Text::new("heartbeat", "心跳"),
                Text::new("{it} is due for a heartbeat", "{it}该发心跳了"),
            ),
        }
    }
}

type Context<'a, 'w> = worker::Context<'a, 'w, KafkaConsumer>;

impl Feed for KafkaConsumer {
    type Client = ConsumerState;
    type Timer = ConsumerTimer;
    type Clock = ();

    fn start(&self, cx: &mut Context) -> ConsumerState {
        self.plan_heartbeat(cx);
        ConsumerState {
            membership: Membership { member: Token::of(cx), generation: Some(0) },
            phase: PollPhase::Polling,
            must_join: false,
            position: (cx.me().0 == FIRST_WORKER).then_some(0),
            batch: Vec::new(),
        }
    }

    /// Joins as a new member. The crashed process stays in the group until its session expires.
    fn restart(&self, cx: &mut Context) -> ConsumerState {
        let mut state = ConsumerState { must_join: true, ..self.start(cx) };
        state.poll(cx);
        state
    }

    fn on_message(
        &self,
        state: &mut ConsumerState,
        _: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> (Rule, Heard) {
        let heard = |task: Option<PaymentId>| task.map_or(Heard::Nothing, Heard::Task);
        let is_mine = |membership: Membership| membership.member == state.membership.member;
        match (message.get(), state.phase) {
            (Some(KafkaMessage::Records(offset, top_ups)), PollPhase::Polling)
                if state.position == Some(*offset) =>
            {
                (Rule("on_records"), heard(self.on_records(state, top_ups, cx)))
            }
            (
                Some(&KafkaMessage::Committed(membership, offset, is_accepted)),
                PollPhase::Committing,
            ) if is_mine(membership) && state.position == Some(offset) => {
                (Rule("on_committed"), heard(state.on_committed(is_accepted, cx)))
            }
            (Some(&KafkaMessage::Assigned(membership, offset)), PollPhase::Joining)
                if is_mine(membership) =>
            {
                state.on_assigned(membership, offset, cx);
                (Rule("on_assigned"), Heard::Nothing)
            }
            (Some(&KafkaMessage::Rejoin(membership, _)), _) if membership == state.membership => {
                self.on_rebalance(state, cx);
                (Rule("on_rebalance"), Heard::Nothing)
            }
            _ => IGNORED,
        }
    }

    fn finish(
        &self,
        state: &mut ConsumerState,
        _: PaymentId,
        cx: &mut Context,
    ) -> Option<PaymentId> {
        if state.batch.is_empty() && self.commit == CommitMode::AfterWork {
            // Redelivery, step 1: the offset is committed only after the whole batch is processed. A crash before
            // this line loses no record, but the next owner repeats those that are already credited.
            state.begin(PollPhase::Committing, cx);
            return None;
        }
        state.next_record(cx)
    }

    fn on_timer(
        &self,
        state: &mut ConsumerState,
        timer: ConsumerTimer,
        cx: &mut Context,
    ) -> (Rule, Heard) {
        let rule = match timer {
            ConsumerTimer::PollInterval => faultline_kernel::rule!(state.leave(cx)),
            ConsumerTimer::AutoCommit => faultline_kernel::rule!(state.commit(cx)),
            ConsumerTimer::Heartbeat => faultline_kernel::rule!(self.heartbeat(state, cx)),
        };
        (rule, Heard::Nothing)
    }

    fn reserved(&self, state: &ConsumerState) -> Vec<PaymentId> {
        state.batch.clone()
    }

    fn items(&self, state: &ConsumerState) -> Vec<Item> {
        let position = match (state.position, state.membership.generation) {
            (Some(position), Some(_)) => position.into(),
            (Some(position), None) => phrase!("{}, left the group", "{}，已退组", position),
            (None, _) => phrase!("no partition", "没有分区"),
        };
        let batch = (!state.batch.is_empty())
            .then(|| cards::tasks(cards::WAITING, state.batch.iter().copied()));
        [Item::fact(phrase!("position", "消费位置"), position)].into_iter().chain(batch).collect()
    }

    fn with_deadline(
        &self,
        state: &ConsumerState,
        remaining: &dyn Fn(ConsumerTimer) -> Option<Span>,
        mut card: Card,
    ) -> Card {
        let limit = || Phrase::Time(self.poll_interval);
        let label = phrase!("{} limit", "限时 {}", limit());
        if let Some(left) = remaining(ConsumerTimer::PollInterval) {
            card.memory.push(Slip::new(label.clone(), "", Stamp::Open).lasting(left).into());
            card.bar(
                Stamp::Open,
                phrase!("must poll within {}", "须在 {}内再次拉取", limit()),
                label,
            )
        } else if state.position.is_some() && state.membership.generation.is_none() {
            card.memory.push(Slip::new(label, phrase!("missed", "已超时"), Stamp::Wrong).into());
            let full = phrase!("too late: out of the group", "已超时，退出了消费组");
            card.bar(Stamp::Tentative, full, phrase!("too late", "已超时"))
        } else {
            card
        }
    }
}

impl KafkaConsumer {
    fn plan_heartbeat(&self, cx: &mut Context) {
        cx.set_timer(ConsumerTimer::Heartbeat, Span::us(self.session.as_us() / 3));
    }

    /// Keeps the session alive, however long the work takes, and repeats any unanswered request.
    fn heartbeat(&self, state: &ConsumerState, cx: &mut Context) {
        if state.membership.generation.is_some() {
            cx.send(QUEUE, KafkaMessage::Heartbeat(state.membership));
        }
        state.request(cx);
        self.plan_heartbeat(cx);
    }

    /// Hands a batch to the application, and moves the position past the whole batch at once.
    fn on_records(
        &self,
        state: &mut ConsumerState,
        top_ups: &[PaymentId],
        cx: &mut Context,
    ) -> Option<PaymentId> {
        state.position = state.position.map(|position| position + top_ups.len() as RecordOffset);
        state.batch = top_ups.to_vec();
        cx.set_timer(ConsumerTimer::PollInterval, self.poll_interval);
        if self.commit == CommitMode::BeforeWork {
            // Mistake: commits before any record is processed. After a crash, the next owner skips the rest.
            state.begin(PollPhase::Committing, cx);
            return None;
        }
        if self.commit == CommitMode::Auto && !cx.is_set(ConsumerTimer::AutoCommit) {
            // Mistake: this timer commits the position even in mid-batch. A crash then loses the unfinished records.
            cx.set_timer(ConsumerTimer::AutoCommit, AUTO_COMMIT_INTERVAL);
        }
        state.next_record(cx)
    }

    /// Makes the next poll rejoin the group. A batch in progress is not interrupted.
    fn on_rebalance(&self, state: &mut ConsumerState, cx: &mut Context) {
        state.must_join = true;
        if state.phase == PollPhase::Polling {
            state.poll(cx);
        }
    }
}

impl ConsumerState {
    fn begin(&mut self, phase: PollPhase, cx: &mut Context) {
        self.phase = phase;
        self.request(cx);
    }

    /// Sends, or repeats, the request of the current phase.
    fn request(&self, cx: &mut Context) {
        match (self.phase, self.position) {
            (PollPhase::Joining, _) => cx.send(QUEUE, KafkaMessage::Join(self.membership.member)),
            (PollPhase::Polling, Some(position)) => cx.send(QUEUE, KafkaMessage::Fetch(position)),
            (PollPhase::Committing, _) => self.commit(cx),
            (PollPhase::Polling | PollPhase::Working, _) => {}
        }
    }

    /// Commits the position. It counts the records that were fetched, whether or not they are processed.
    fn commit(&self, cx: &mut Context) {
        if let Some(position) = self.position {
            cx.send(QUEUE, KafkaMessage::Commit(self.membership, position));
        }
    }

    /// Fetches the next batch, or gives up the partition and rejoins. Sends a pending auto-commit before it rejoins.
    fn poll(&mut self, cx: &mut Context) {
        cx.cancel_timer(ConsumerTimer::PollInterval);
        if !self.must_join {
            return self.begin(PollPhase::Polling, cx);
        }
        if cx.is_set(ConsumerTimer::AutoCommit) {
            cx.cancel_timer(ConsumerTimer::AutoCommit);
            self.commit(cx);
        }
        (self.position, self.membership.generation) = (None, None);
        self.begin(PollPhase::Joining, cx);
    }

    /// Returns the next record of the batch, or polls if none is left.
    fn next_record(&mut self, cx: &mut Context) -> Option<PaymentId> {
        if self.batch.is_empty() {
            self.poll(cx);
            return None;
        }
        self.phase = PollPhase::Working;
        Some(self.batch.remove(0))
    }

    /// Continues after the reply to a commit. If it was refused, leaves the batch to the next owner and rejoins.
    fn on_committed(&mut self, is_accepted: bool, cx: &mut Context) -> Option<PaymentId> {
        if !is_accepted {
            (self.must_join, self.batch) = (true, Vec::new());
        }
        self.next_record(cx)
    }

    /// Completes a join. If this consumer got the partition, it fetches from the group's committed offset.
    fn on_assigned(
        &mut self,
        membership: Membership,
        offset: Option<RecordOffset>,
        cx: &mut Context,
    ) {
        (self.membership, self.position, self.must_join) = (membership, offset, false);
        self.poll(cx);
    }

    /// Leaves the group because the poll interval has passed. The application is not told, and keeps working.
    fn leave(&mut self, cx: &mut Context) {
        // Redelivery, step 2 (too slow): without a generation, any later commit of this batch is refused.
        (self.membership.generation, self.must_join) = (None, true);
        cx.happens(LEAVES.of([]));
        cx.send(QUEUE, KafkaMessage::Leave(self.membership.member));
    }
}
