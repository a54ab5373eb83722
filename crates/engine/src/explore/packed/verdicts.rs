//! Checks the laws on a packed world. The score is built node by node as usual, but each node's report is cached.

use faultline_arenas::ledger::{Cents, Law, Score, Verdict};
use faultline_kernel::NodeId;

use super::interner::{FastMap, Interner, bytes_of, mix};
use super::{Memo, Packed};

/// The number of slots for recent verdicts, small enough to fit in the processor's cache.
const LATELY: usize = 1 << 12;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Judged {
    Holds,
    BrokenIfOver,
    Broken,
    /// The world must be unpacked, because its score depends on more than the nodes' states and which timers are due.
    ByTheKernel,
}

/// A cache of the scores that a search has seen, and of the laws' verdict on each.
pub(super) struct Verdicts {
    pub(super) laws: Vec<Law>,
    /// The interned scores. Number 0 is the empty score without messages in flight, and number 1 the one with them.
    pub(super) scores: Interner<Score>,
    /// The score after a node's report, keyed by the previous score, the node's state and its due timers. The value is
    /// `None` if the report reads remaining times, and so cannot be cached.
    reports: FastMap<(u64, u64), Option<u32>>,
    /// The latest entry of `reports` for each node, without and with messages under way.
    latest: Vec<((u64, u64), Option<u32>)>,
    judged: FastMap<u32, Judged>,
    /// Recent verdicts, keyed by a hash of everything that they depend on.
    lately: Vec<(u64, Judged)>,
}

impl Verdicts {
    pub(super) fn new(laws: &[Law], nodes: usize) -> Verdicts {
        let mut scores = Interner::new();
        for under_way in [false, true] {
            scores.intern(Score { under_way, ..Score::default() }, |_| 0);
        }
        Verdicts {
            laws: laws.to_vec(),
            scores,
            reports: FastMap::default(),
            latest: vec![((u64::MAX, 0), None); 2 * nodes],
            judged: FastMap::default(),
            lately: vec![(0, Judged::ByTheKernel); LATELY],
        }
    }

    pub(super) fn bytes(&self) -> usize {
        let tables = bytes_of(&self.reports) + bytes_of(&self.judged);
        self.scores.bytes() + tables + size_of_val(&*self.lately)
    }

    fn of_score(&mut self, number: u32) -> Judged {
        *self.judged.entry(number).or_insert_with(|| {
            let score = self.scores.get(number);
            // The books do not balance, but the difference may be in the messages in flight.
            if score.under_way && score.books.drift() != Cents(0) {
                Judged::ByTheKernel
            } else if self.laws.iter().any(|law| law.is_broken(score, || false)) {
                Judged::Broken
            } else if self.laws.iter().any(|law| law.judge(score, true) == Verdict::Broken) {
                Judged::BrokenIfOver
            } else {
                Judged::Holds
            }
        })
    }
}

impl Packed {
    /// Tells whether any law of the search is broken.
    #[inline]
    pub(in super::super) fn is_broken(&self, memo: &mut Memo) -> bool {
        match self.judge(memo) {
            Judged::Holds => false,
            Judged::BrokenIfOver => !self.awaits_end_of_fault() && self.is_over(memo),
            Judged::Broken => true,
            Judged::ByTheKernel => {
                memo.effort += 20;
                memo.other_bulk += memo.verdicts.scores.most_bulk;
                !self.unpack(memo).broken(&memo.verdicts.laws).is_empty()
            }
        }
    }

    #[inline]
    pub(super) fn judge(&self, memo: &mut Memo) -> Judged {
        let mut key = u64::from(self.flights.is_empty());
        self.nodes.iter().for_each(|it| key = key.wrapping_add(it.hash));
        for (nth, _) in (0..).zip(&self.timers).filter(|(_, it)| it.left.as_ns() == 0) {
            key = mix(key ^ nth);
        }
        let place = key as usize % LATELY;
        if memo.verdicts.lately[place].0 != key {
            let score = self.score(memo);
            let judged = score.map_or(Judged::ByTheKernel, |it| memo.verdicts.of_score(it));
            memo.verdicts.lately[place] = (key, judged);
        }
        memo.verdicts.lately[place].1
    }

    fn score(&self, memo: &mut Memo) -> Option<u32> {
        let mut score = u32::from(!self.flights.is_empty());
        let mut timers = self.timers.iter();
        for (id, packed_node) in self.node_ids().zip(&self.nodes) {
            let mut due = 0;
            for timer in timers.by_ref().take(packed_node.timers.into()) {
                due |= u64::from(timer.left.as_ns() == 0).checked_shl(timer.nth.into())?;
            }
            let key = (u64::from(score) << 32 | u64::from(packed_node.number), due);
            let place = 2 * id.index() + usize::from(self.flights.is_empty());
            if memo.verdicts.latest[place].0 != key {
                let known = memo.verdicts.reports.get(&key).copied();
                let after = known.unwrap_or_else(|| self.report(id, score, key, memo));
                memo.verdicts.latest[place] = (key, after);
            }
            score = memo.verdicts.latest[place].1?;
        }
        Some(score)
    }

    /// Adds a node's report to a score, and caches the result under `key`.
    #[cold]
    fn report(&self, id: NodeId, score: u32, key: (u64, u64), memo: &mut Memo) -> Option<u32> {
        let mut after = memo.verdicts.scores.get(score).clone();
        let actor = &memo.system().members[id.index()].actor;
        let reads_times = actor.report_by_time(id, &self.node(id, memo), &mut after);
        let after = (!reads_times).then(|| memo.verdicts.scores.intern(after, |_| 160).number);
        memo.verdicts.reports.insert(key, after);
        after
    }
}
