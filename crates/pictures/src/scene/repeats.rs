//! Finds what a node does again and again: retries, polls and heartbeats.
//!
//! An exchange is a step that no message causes, with all messages that follow from it. An exchange
//! is a repeat if it changes nothing, and each of its messages matches an earlier message since the
//! last fault. A heartbeat that arrives and changes nothing is a repeat even the first time.

use faultline_engine::{Index, News};
use faultline_kernel::{Fate, NodeId, Span};

/// The number of steps above which repeats are not detected, and a run is folded by its news alone.
pub(super) const LONG_RUN: usize = 2_000;

/// The exchanges that one node repeats in a row.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Repeat {
    pub(super) node: NodeId,
    /// The first step of each exchange. There are at least two.
    pub(super) starts: Vec<usize>,
}

impl Repeat {
    pub(super) fn span(&self) -> (usize, usize) {
        (self.starts[0], self.starts[self.starts.len() - 1])
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Repeats {
    pub(super) rows: Vec<Repeat>,
    /// For each step, whether one of the `rows` represents it.
    by_step: Vec<bool>,
}

impl Repeats {
    /// Finds the repeats up to step `last`. An exchange that contains a `kept` step is never a repeat.
    pub(super) fn of(index: &Index, last: usize, kept: &[usize]) -> Repeats {
        if last > LONG_RUN {
            return Repeats::default();
        }
        let sent = |step| &index.messages()[index.sent_between(step, step)];
        let (mut starts, mut is_new) = (vec![0], vec![false; last + 1]);
        let is_beat: Vec<_> = (0..=last)
            .map(|step| index.sends_heartbeat(step) && is_smooth(index, step, 2))
            .collect();
        is_new[0] = true;
        for step in 1..=last {
            let start = index.arrival(step).map_or(step, |line| starts[line.sent as usize]);
            starts.push(start);
            // The first time-out is new, but the retry that it sends is not.
            let is_judged_later =
                start == step && sent(step).iter().any(|line| line.ended.is_some());
            is_new[start] |= index.is_news(step)
                || kept.contains(&step)
                || index.repeats(step) == 0 && !is_judged_later && !is_beat[start];
        }
        let (mut rows, mut open) = (Vec::new(), Vec::<Repeat>::new());
        for step in 1..=last {
            let (node, sends) = (index.node(step), !sent(step).is_empty());
            if is_new[starts[step]] {
                let is_fault = index.news().binary_search(&(step as u32, News::Fault)).is_ok();
                let acts = sends || index.is_news(step);
                rows.extend(open.extract_if(.., |row| is_fault || acts && Some(row.node) == node));
            } else if let Some(node) = node
                && sends
                && starts[step] == step
            {
                match open.iter_mut().find(|row| row.node == node) {
                    Some(row) => row.starts.push(step),
                    None => open.push(Repeat { node, starts: vec![step] }),
                }
            }
        }
        rows.append(&mut open);
        rows.retain(|row| row.starts.len() > 1);
        let mut is_counted = vec![false; last + 1];
        for row in &rows {
            let (first, last) = row.span();
            let idle = (first..last).filter(|step| !is_new[*step] && sent(*step).is_empty());
            idle.chain(row.starts.iter().copied()).for_each(|step| is_counted[step] = true);
        }
        // A row of heartbeats also represents its node's isolated heartbeats.
        for step in (1..=last).filter(|step| is_beat[*step] && !is_new[*step]) {
            is_counted[step] |=
                rows.iter().any(|row| Some(row.node) == index.node(step) && is_beat[row.starts[0]]);
        }
        Repeats { rows, by_step: starts.into_iter().map(|start| is_counted[start]).collect() }
    }

    pub(super) fn has(&self, step: usize) -> bool {
        self.by_step.get(step) == Some(&true)
    }
}

/// Tells whether a step has no event, and all that follows from it arrives promptly and ends within `hops` messages.
pub(super) fn is_smooth(index: &Index, step: usize, hops: u8) -> bool {
    index.events_between(step, step).is_empty()
        && index.messages()[index.sent_between(step, step)].iter().all(|line| {
            let Some((end, Fate::Handled)) = line.ended else { return false };
            let is_prompt = index.time(end as usize).minus(index.time(step)) < Span::s(1);
            hops > 0 && is_prompt && is_smooth(index, end as usize, hops - 1)
        })
}
