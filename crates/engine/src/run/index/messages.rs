//! The messages of a run: who sent each, and when it arrived or was lost.

use faultline_arenas::simulation::StepRecord;
use faultline_kernel::{Action, Fate, InFlight, NodeId};

use super::under_way::{Traffic, UnderWay};
use super::{Index, between};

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

impl Index {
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
    pub fn arrival(&self, step: usize) -> Option<&MessageLine> {
        self.messages.get(self.arrivals_between(step, step).first()?.1 as usize)
    }

    /// Lists the step that sent the message that arrives in `step`. For a reply, also lists the arrivals of earlier
    /// replies to the same round of requests, because the last vote decides only together with the others.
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

    pub(super) fn follow_messages(&mut self, step: u32, record: &StepRecord) {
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
    pub(in crate::run) fn carry(
        &self,
        mut under_way: UnderWay,
        from: usize,
        to: usize,
    ) -> UnderWay {
        for (_, traffic) in between(&self.traffic, from + 1, to, |(step, _)| *step) {
            under_way.follow(*traffic);
        }
        under_way
    }
}
