//! The data that a timeline stores for every step, so that drawing it needs no replay: times, events, messages, and
//! every change of claims, bookings and node health.

use faultline_kernel::{Action, Fate, InFlight, NodeId, Refusal, Span};
use faultline_protocols::ledger::{Booked, Books, Claim, Law, PaymentId, Score};
use faultline_protocols::remark::Remark;
use faultline_protocols::simulation::{Event, Health, Simulation, StepRecord};
use litemap::LiteMap;

use super::branch::By;
use super::director::Director;
use super::instruction::Instruction;
use super::news::News;
use super::repeats::FreshSteps;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessageLine {
    pub from: NodeId,
    pub to: NodeId,
    /// The step that sent or duplicated the message, counted from 1.
    pub sent: u32,
    /// The message's index among those that its step sent, or `None` for a duplicate.
    pub nth_send: Option<u16>,
    /// The step at which the message left the network, and whether it was handled or lost.
    pub ended: Option<(u32, Fate)>,
}

/// A rule whose instruction was refused when its time came.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Misfire {
    pub step: u32,
    /// The line in the script; 0 if none.
    pub line: u32,
    pub instruction: Instruction,
    pub why: Refusal,
}

/// A summary of one node's bookings for one payment.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Posting {
    pub at: NodeId,
    pub payment: PaymentId,
    /// The number of completed bookings, or 0 if the payment is only promised.
    pub times: u32,
}

/// The times, events, messages and state changes of a branch, by step. Steps count from 1. A step includes the wait
/// before it, and a value stored for a step holds from the end of that step.
#[derive(Clone, Debug)]
pub struct Index {
    times: Vec<Span>,
    nodes: Vec<Option<NodeId>>,
    events: Vec<(u32, Event)>,
    remarks: Vec<(u32, Remark)>,
    /// All messages, in the order in which they were sent.
    messages: Vec<MessageLine>,
    /// Messages that left the network: the step, and the index in `messages`. In the order of
    /// leaving.
    arrivals: Vec<(u32, u32)>,
    under_way: UnderWay,
    /// Every change of `under_way`, so that it can be rebuilt for any step without a replay.
    traffic: Vec<(u32, Traffic)>,
    claims: Vec<(u32, Vec<Claim>)>,
    postings: Vec<(u32, Vec<Posting>)>,
    /// The steps in which a node dropped a payment that it had booked.
    losses: Vec<u32>,
    healths: Vec<(u32, Vec<Health>)>,
    /// The steps at which laws broke. A law breaks again only after a recovery.
    breaks: Vec<(Law, u32)>,
    /// The steps at which a broken liveness law held again, for example because a node recovered.
    recoveries: Vec<(Law, u32)>,
    misfires: Vec<Misfire>,
    /// The steps in the middle of which a node crashed.
    mid_step_crashes: Vec<(u32, NodeId)>,
    /// The notable steps, which a summary of the run would show.
    news: Vec<(u32, News)>,
    fresh: FreshSteps,
    /// The steps that send a heartbeat or a ping.
    heartbeats: Vec<u32>,
    /// The score after the last step.
    score: Score,
}

impl Index {
    pub fn new(world: &Simulation) -> Index {
        let score = world.score();
        Index {
            times: Vec::new(),
            nodes: Vec::new(),
            events: Vec::new(),
            remarks: Vec::new(),
            messages: Vec::new(),
            arrivals: Vec::new(),
            under_way: UnderWay::default(),
            traffic: Vec::new(),
            claims: vec![(0, score.claims.clone())],
            postings: vec![(0, postings(&score.books))],
            losses: Vec::new(),
            healths: vec![(0, healths(world))],
            breaks: Vec::new(),
            recoveries: Vec::new(),
            misfires: Vec::new(),
            mid_step_crashes: Vec::new(),
            news: Vec::new(),
            fresh: FreshSteps::default(),
            heartbeats: Vec::new(),
            score,
        }
    }

    pub fn len(&self) -> usize {
        self.times.len()
    }

    pub fn is_empty(&self) -> bool {
        self.times.is_empty()
    }

    /// Returns the time of `step` since the start of the run, or zero if there is no such step.
    pub fn time(&self, step: usize) -> Span {
        step.checked_sub(1).and_then(|at| self.times.get(at)).copied().unwrap_or(Span::ZERO)
    }

    pub fn node(&self, step: usize) -> Option<NodeId> {
        step.checked_sub(1).and_then(|at| self.nodes.get(at)).copied().flatten()
    }

    pub fn events(&self) -> &[(u32, Event)] {
        &self.events
    }

    /// Returns the events of the steps `first..=last`.
    pub fn events_between(&self, first: usize, last: usize) -> &[(u32, Event)] {
        between(&self.events, first, last, |(step, _)| *step)
    }

    #[doc(hidden)]
    pub fn remarks_between(&self, first: usize, last: usize) -> &[(u32, Remark)] {
        between(&self.remarks, first, last, |(at, _)| *at)
    }

    pub fn messages(&self) -> &[MessageLine] {
        &self.messages
    }

    /// Returns the indices of the messages sent or duplicated in the steps `first..=last`.
    pub fn sent_between(&self, first: usize, last: usize) -> std::ops::Range<usize> {
        let start = self.messages.partition_point(|line| (line.sent as usize) < first);
        let end = self.messages.partition_point(|line| line.sent as usize <= last);
        start..end.max(start)
    }

    /// Returns the messages that left the network in the steps `first..=last`, each as its step and its index in
    /// [`Index::messages`].
    pub fn arrivals_between(&self, first: usize, last: usize) -> &[(u32, u32)] {
        between(&self.arrivals, first, last, |(step, _)| *step)
    }

    /// Returns the message that arrived or was lost in a step.
    #[doc(hidden)]
    pub fn arrival(&self, step: usize) -> Option<&MessageLine> {
        self.messages.get(self.arrivals_between(step, step).first()?.1 as usize)
    }

    /// Lists the step that sent the message that arrives in `step`. For a reply, also lists the arrivals of earlier
    /// replies to the same round of requests, because the last vote decides only together with the others.
    #[doc(hidden)]
    pub fn causes(&self, step: usize) -> Vec<usize> {
        let Some(line) = self.arrival(step) else { return Vec::new() };
        let sent_in = |step: u32| &self.messages[self.sent_between(step as usize, step as usize)];
        let handled = |line: &MessageLine| line.ended.filter(|(_, fate)| *fate == Fate::Handled);
        let request = self.arrival(line.sent as usize).filter(|request| request.from == line.to);
        let round = request.map_or(&[][..], |request| sent_in(request.sent));
        let replies = round.iter().filter_map(handled).flat_map(|(step, _)| sent_in(step));
        let heard = replies.filter(|reply| reply.to == line.to).filter_map(handled);
        let earlier = heard.map(|(at, _)| at as usize).filter(|at| *at < step);
        earlier.chain([line.sent as usize]).collect()
    }

    #[doc(hidden)]
    pub fn is_news(&self, step: usize) -> bool {
        self.news.binary_search_by_key(&step, |(step, _)| *step as usize).is_ok()
    }

    #[doc(hidden)]
    pub fn sends_heartbeat(&self, step: usize) -> bool {
        self.heartbeats.binary_search(&(step as u32)).is_ok()
    }

    /// Counts the consecutive repetitive steps that end at `step`: heartbeats, polls and retries that resemble earlier
    /// ones.
    #[doc(hidden)]
    pub fn repeats(&self, step: usize) -> usize {
        self.fresh.repeats(step)
    }

    /// Returns whether a step is notable, or sends a message whose arrival is notable.
    #[doc(hidden)]
    pub fn makes_news(&self, step: usize) -> bool {
        let sent = &self.messages[self.sent_between(step, step)];
        let mut arrivals = sent.iter().filter_map(|line| line.ended);
        self.is_news(step) || arrivals.any(|(at, _)| self.is_news(at as usize))
    }

    #[doc(hidden)]
    pub fn is_paused(&self, node: NodeId, step: usize) -> bool {
        since(&self.healths, step).get(node.index()) == Some(&Health::Paused)
    }

    /// Returns the first step that happens later than `time`.
    #[doc(hidden)]
    pub fn first_after(&self, time: Span) -> usize {
        self.times.partition_point(|at| *at <= time) + 1
    }

    /// Returns whether a node ever takes a step, is sent a message, or starts with a claim.
    #[doc(hidden)]
    pub fn takes_part(&self, node: NodeId) -> bool {
        self.nodes.contains(&Some(node))
            || self.messages.iter().any(|line| line.to == node)
            || self.claims(0).iter().any(|claim| claim.lane == node)
    }

    pub fn under_way(&self) -> &UnderWay {
        &self.under_way
    }

    pub fn claims(&self, step: usize) -> &Vec<Claim> {
        since(&self.claims, step)
    }

    pub fn claim_changes(&self) -> &[(u32, Vec<Claim>)] {
        &self.claims
    }

    pub fn posting_changes(&self) -> &[(u32, Vec<Posting>)] {
        &self.postings
    }

    /// Lists the steps among `first..=last` in which a node dropped a payment, as a replica does from its log.
    #[doc(hidden)]
    pub fn losses_between(&self, first: usize, last: usize) -> &[u32] {
        between(&self.losses, first, last, |step| *step)
    }

    pub fn health_changes(&self) -> &[(u32, Vec<Health>)] {
        &self.healths
    }

    pub fn broken_at(&self, law: Law) -> Option<u32> {
        self.breaks.iter().find(|(known, _)| *known == law).map(|(_, step)| *step)
    }

    pub fn breaks(&self) -> &[(Law, u32)] {
        &self.breaks
    }

    /// Lists the laws that are still broken at `step`, each with the step that broke it.
    #[doc(hidden)]
    pub fn standing_breaks(&self, step: usize) -> impl Iterator<Item = &(Law, u32)> {
        self.breaks.iter().filter(move |(law, broken)| {
            let since = *broken as usize..=step;
            let mends =
                |(mended, at): &(Law, u32)| mended == law && since.contains(&(*at as usize));
            !since.is_empty() && !self.recoveries.iter().any(mends)
        })
    }

    /// Returns the score at the last step.
    pub(crate) fn score(&self) -> &Score {
        &self.score
    }

    pub(super) fn mid_step_crashes(&self) -> &[(u32, NodeId)] {
        &self.mid_step_crashes
    }

    /// Returns the node that crashed in the middle of a step.
    pub(crate) fn crashed_in(&self, step: usize) -> Option<NodeId> {
        Some(between(&self.mid_step_crashes, step, step, |(step, _)| *step).first()?.1)
    }

    pub fn misfires(&self) -> &[Misfire] {
        &self.misfires
    }

    /// Returns the notable steps, which a summary of the run would show, in order.
    pub fn news(&self) -> &[(u32, News)] {
        &self.news
    }

    pub(super) fn misfired(&mut self, line: u32, instruction: Instruction, why: Refusal) {
        let step = self.len() as u32;
        self.misfires.push(Misfire { step, line, instruction, why });
    }

    pub(super) fn push(
        &mut self,
        by: By,
        record: &StepRecord,
        world: &Simulation,
        director: &Director,
    ) {
        self.times.push(self.time(self.len()) + record.step.wait);
        self.nodes.push(record.node);
        let step = self.len() as u32;
        self.events.extend(record.events.iter().cloned().map(|event| (step, event)));
        self.remarks.extend(Remark::on(record, world).map(|remark| (step, remark)));
        self.follow_messages(step, record);
        self.mid_step_crashes.extend(record.crashed_mid_step().map(|node| (step, node)));
        let score = world.score();
        for law in world.laws() {
            // A node that is down may still recover and settle what is open, so a liveness law waits for it. A safety
            // law does not wait: nobody will do what the node has not promised by now.
            let is_at_rest = || !law.is_of_the_end && world.world().is_at_rest();
            let is_over = || {
                director.is_idle()
                    && (world.world().is_over() || is_at_rest())
                    && director.leaves_alone(world)
            };
            let was_broken = self.standing_breaks(self.len()).any(|(broken, _)| broken == law);
            if !was_broken && law.is_broken(&score, is_over) {
                self.breaks.push((world.as_broken(*law), step));
            } else if was_broken && law.is_of_the_end && !law.is_broken(&score, || true) {
                self.recoveries.push((*law, step));
            }
        }
        let broke = self.breaks.last().is_some_and(|(_, at)| *at == step);
        let news = if broke { Some(News::Broken) } else { News::of(record, &self.score, &score) };
        // Slowing a wire is notable, but the individual delays that follow are not.
        let is_routine = by == By::Director && record.moved.is_some();
        let news = if is_routine && !broke { None } else { news };
        self.heartbeats.extend(record.sends_heartbeat().then_some(step));
        self.fresh.push(step, record, by != By::Director, news.is_some());
        self.news.extend(news.map(|news| (step, news)));
        push_changed(&mut self.claims, step, &score.claims);
        let (before, after) = (since(&self.postings, self.len()), postings(&score.books));
        if *before != after {
            self.losses.extend(
                record.node.filter(|node| loses_payment(before, &after, *node)).map(|_| step),
            );
            self.postings.push((step, after));
        }
        self.score = score;
        push_changed(&mut self.healths, step, &healths(world));
    }

    /// Returns a copy of the index up to `step`. `under_way` and `score` must be those after that step.
    pub(super) fn until(&self, step: usize, under_way: UnderWay, score: Score) -> Index {
        let keep = |since: &u32| *since as usize <= step;
        let mut index = Index {
            times: self.times[..step].to_vec(),
            nodes: self.nodes[..step].to_vec(),
            events: self.events.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            remarks: self.remarks_between(0, step).to_vec(),
            messages: self.messages.iter().filter(|line| keep(&line.sent)).copied().collect(),
            arrivals: self.arrivals.iter().filter(|(at, _)| keep(at)).copied().collect(),
            under_way,
            traffic: between(&self.traffic, 0, step, |(at, _)| *at).to_vec(),
            claims: self.claims.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            postings: self.postings.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            losses: self.losses.iter().copied().filter(keep).collect(),
            healths: self.healths.iter().filter(|(at, _)| keep(at)).cloned().collect(),
            breaks: self.breaks.iter().filter(|(_, at)| keep(at)).copied().collect(),
            recoveries: self.recoveries.iter().filter(|(_, at)| keep(at)).copied().collect(),
            misfires: self.misfires.iter().filter(|one| keep(&one.step)).cloned().collect(),
            mid_step_crashes: between(&self.mid_step_crashes, 0, step, |(at, _)| *at).to_vec(),
            news: self.news.iter().filter(|(at, _)| keep(at)).copied().collect(),
            fresh: self.fresh.until(step),
            heartbeats: self.heartbeats.iter().copied().filter(keep).collect(),
            score,
        };
        for message in &mut index.messages {
            message.ended = message.ended.filter(|(at, _)| keep(at));
        }
        index
    }

    fn follow_messages(&mut self, step: u32, record: &StepRecord) {
        if let Some(arrived) = &record.arrived
            && let Some(number) = self.under_way.number(arrived.at)
        {
            self.arrivals.push((step, number));
            self.messages[number as usize].ended = Some((step, arrived.fate));
            self.note(step, Traffic::Ended(arrived.at));
        }
        match (record.moved, record.step.action) {
            (Some((_, copy)), Action::Duplicate(_)) => self.begin(step, copy, None),
            (Some((from, to)), _) => self.note(step, Traffic::Moved(from, to)),
            (None, _) => {}
        }
        for (nth, sent) in (0..).zip(&record.sent) {
            self.begin(step, sent.at, Some(nth));
        }
    }

    fn begin(&mut self, step: u32, at: InFlight, nth_send: Option<u16>) {
        self.messages.push(MessageLine {
            from: at.from,
            to: at.to,
            sent: step,
            nth_send,
            ended: None,
        });
        self.note(step, Traffic::Began(at));
    }

    fn note(&mut self, step: u32, traffic: Traffic) {
        self.under_way.follow(traffic);
        self.traffic.push((step, traffic));
    }

    /// Advances `under_way` from the messages in flight after step `from` to those after step `to`.
    pub(super) fn carry(&self, mut under_way: UnderWay, from: usize, to: usize) -> UnderWay {
        for (_, traffic) in between(&self.traffic, from + 1, to, |(step, _)| *step) {
            under_way.follow(*traffic);
        }
        under_way
    }
}

/// The messages in flight: for each link, the indices of its messages in order. A world does not number its messages,
/// so this tracks them through the step records.
#[derive(Clone, Debug, Default)]
pub struct UnderWay {
    links: LiteMap<(NodeId, NodeId), Vec<u32>>,
    begun: u32,
}

/// A change of the messages on a link.
#[derive(Clone, Copy, Debug)]
enum Traffic {
    /// A new message enters at this position, and gets the next index.
    Began(InFlight),
    Moved(InFlight, InFlight),
    Ended(InFlight),
}

impl UnderWay {
    /// Returns the index in [`Index::messages`] of the message at position `at`.
    pub fn number(&self, at: InFlight) -> Option<u32> {
        self.links.get(&(at.from, at.to))?.get(usize::from(at.nth)).copied()
    }

    pub fn len(&self) -> usize {
        self.links.values().map(Vec::len).sum()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    fn follow(&mut self, traffic: Traffic) {
        match traffic {
            Traffic::Began(at) => {
                self.insert(at, self.begun);
                self.begun += 1;
            }
            Traffic::Moved(from, to) => {
                self.take(from).into_iter().for_each(|number| self.insert(to, number))
            }
            Traffic::Ended(at) => _ = self.take(at),
        }
    }

    fn insert(&mut self, at: InFlight, number: u32) {
        let queue = self.links.entry((at.from, at.to)).or_default();
        queue.insert(usize::from(at.nth).min(queue.len()), number);
    }

    fn take(&mut self, at: InFlight) -> Option<u32> {
        let queue = self.links.get_mut(&(at.from, at.to))?;
        let nth = usize::from(at.nth);
        (nth < queue.len()).then(|| queue.remove(nth))
    }
}

/// Returns the value that holds after `step`. `changes` must begin with an entry for step 0.
fn since<T>(changes: &[(u32, T)], step: usize) -> &T {
    let after = changes.partition_point(|(since, _)| *since as usize <= step);
    &changes[after.max(1) - 1].1
}

fn between<T>(all: &[T], first: usize, last: usize, step: impl Fn(&T) -> u32) -> &[T] {
    let start = all.partition_point(|one| (step(one) as usize) < first);
    let end = all.partition_point(|one| step(one) as usize <= last);
    all.get(start..end).unwrap_or(&[])
}

fn push_changed<T: Clone + PartialEq>(changes: &mut Vec<(u32, T)>, step: u32, value: &T) {
    if changes.last().is_none_or(|(_, last)| last != value) {
        changes.push((step, value.clone()));
    }
}

fn postings(books: &Books) -> Vec<Posting> {
    let mut postings: Vec<Posting> = Vec::new();
    for payment in &books.payments {
        let first = postings.len();
        for booking in payment.bookings.iter().filter(|it| it.state != Booked::Refused) {
            let (at, payment, times) =
                (booking.at, payment.id, u32::from(booking.state == Booked::Done));
            match postings[first..].iter_mut().find(|known| known.at == at) {
                Some(known) => known.times += times,
                None => postings.push(Posting { at, payment, times }),
            }
        }
    }
    postings
}

fn loses_payment(before: &[Posting], after: &[Posting], node: NodeId) -> bool {
    let same = before.iter().zip(after).take_while(|(old, new)| old == new).count();
    let is_kept = |old: &Posting| {
        after[same..].iter().any(|new| (new.at, new.payment) == (node, old.payment))
    };
    before[same..].iter().any(|old| old.at == node && !is_kept(old))
}

fn healths(world: &Simulation) -> Vec<Health> {
    (0..).map_while(|id| world.health(NodeId(id))).collect()
}
