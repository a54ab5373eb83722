//! Runs the timed search in rounds, one for each [`Pass`], until a law breaks.
//!
//! In each round the [`DepthFirst`] search does most of the work. The breadth-first search gets a small share, because
//! the depth-first search may take long to reach a breach near the start. When the depth-first search finds a breach,
//! the breadth-first search tries to replace it with a shortest run.
//!
//! Runs that a limit cuts off are always counted (`CutOff`). They are also kept, and continued while that is cheap.

use std::collections::VecDeque;

use faultline_checker::{Statistics, Why};

use super::breadth_first::BreadthFirst;
use super::depth_first::DepthFirst;
use super::packed::Memo;
use super::passes::Pass;
use super::route::Route;
use super::split_question::together;
use super::{
    Answer, CutOff, Happened, Outcome, Progress, Question, SearchOptions, Status, TimedTask,
};
use crate::run::timeline::Timeline;

// Work is measured in cached steps: one unit is the cost of looking up a step in the `Memo`.
/// The work of one call of `go_on` on one thread, which takes a millisecond or two.
const SLICE: u64 = 8_000;
/// The work after which a round uses all threads and longer slices.
const LARGE: u64 = 500_000;
/// The work that a round may spend with raised limits. A large round may spend a quarter of its own work instead.
const CHEAP: u64 = 1_000_000;
/// The maximum work spent on finding a shorter counterexample than the depth-first search's.
const SHORTENING: u64 = 5_000_000;
/// The ratio of the depth-first search's work to that of the breadth-first search.
const DEPTH_FIRST_SHARE: u64 = 64;

/// The limit on messages in flight is doubled only while it is below this value.
const MOST_UNDER_WAY: u16 = 192;

pub(super) struct Rounds {
    question: Question,
    most_faults: u8,
    /// The total work of all rounds, including the extra cost of large values, at which the search gives up.
    most_work: u64,
    /// One cache for each thread that has been used. The caches are kept between rounds.
    memos: Vec<Memo>,
    round: Round,
    /// The passes that have not begun.
    passes: VecDeque<Pass>,
    /// The runs cut off in the earlier rounds that no later round repeats.
    cut_off_before: Option<CutOff>,
    /// The size and the events of those among these rounds that allowed as many faults as the current one.
    counted_before: (Statistics, Happened),
    outcome: Option<Outcome>,
}

/// A search with a fixed maximum number of faults.
struct Round {
    pass: Pass,
    task: TimedTask,
    depth_first: DepthFirst,
    effort: u64,
    /// The breadth-first search, or `None` if it found nothing or was dropped to free memory.
    breadth_first: Option<BreadthFirst>,
    /// The counterexample that the depth-first search has found.
    found: Option<Route>,
    /// The runs that were cut off when the depth-first search last finished, and the effort at which the round stops
    /// trying higher limits. It is `None` until the depth-first search has finished once.
    complete: Option<(CutOff, u64)>,
    most_bytes: u64,
}

impl Round {
    fn new(pass: Pass, base: TimedTask, question: &Question) -> Round {
        let task = pass.task(base, question);
        let (depth_first, breadth_first) = (DepthFirst::new(&task), Some(BreadthFirst::new(&task)));
        let (effort, found, complete, most_bytes) = (0, None, None, 0);
        Round { pass, task, depth_first, effort, breadth_first, found, complete, most_bytes }
    }

    fn cut_off(&self) -> CutOff {
        self.complete.map_or_else(|| self.depth_first.cut_off(&self.task), |(cut_off, _)| cut_off)
    }

    /// Resumes the runs that were cut off, with higher limits. Returns `false` if there are none or that is not
    /// possible.
    fn raise_limits(&mut self) -> bool {
        let cut_off = self.depth_first.cut_off(&self.task);
        let until = self.effort + CHEAP.max(self.effort / 4);
        self.complete = Some((cut_off, self.complete.map_or(until, |(_, until)| until)));
        let under_way = &mut self.task.bounds.under_way;
        let makes_room =
            cut_off.crowded > 0 && self.task.raises_limits && *under_way < MOST_UNDER_WAY;
        if makes_room {
            *under_way = (*under_way * 2).max(1);
        }
        (makes_room || cut_off.endless > 0) && self.depth_first.requeue_cut_off()
    }
}

impl Rounds {
    pub(super) fn new(
        from: &Timeline,
        question: &Question,
        most_faults: u8,
        options: SearchOptions,
    ) -> Rounds {
        let mut question = question.clone();
        let mut task = TimedTask::new(from, &question);
        if let Some(deadline) = options.deadline(from, &question.bounds) {
            question.bounds.within = deadline;
            task.start.budget.faults_end = true;
        }
        let mut passes = Pass::all(&task.start.world, &question, most_faults);
        let round = Round::new(passes.pop_front().unwrap_or_default(), task, &question);
        let memos = vec![Memo::new(&round.task)];
        Rounds {
            question,
            most_faults,
            most_work: u64::MAX,
            memos,
            round,
            passes,
            cut_off_before: None,
            counted_before: Default::default(),
            outcome: None,
        }
    }

    pub(super) fn raise_limits(&mut self) {
        self.round.task.raises_limits = true;
    }

    /// Limits the total work. Also restricts the search to one thread, so that it always stops at the same state.
    pub(super) fn limit_work(&mut self, most: u64) {
        self.most_work = most;
        self.question.threads = 1;
    }

    pub(super) fn go_on(&mut self) -> bool {
        if self.outcome.is_none() {
            let is_complete = self.round.complete.is_some() && self.round.found.is_none();
            self.outcome = match self.work().or_else(|| self.exhausted().map(Outcome::Unfinished)) {
                // The round was complete before its limits were raised, so its result stands.
                Some(Outcome::Unfinished(_)) if is_complete => self.next_round(),
                Some(Outcome::Unfinished(why)) => Some(self.give_up(why)),
                Some(Outcome::Holds) => self.next_round(),
                other => other,
            };
        }
        self.outcome.is_none()
    }

    /// Does a slice of work. Returns the round's outcome, if it has one now.
    fn work(&mut self) -> Option<Outcome> {
        let states_left =
            u64::from(self.question.limits.states).saturating_sub(self.statistics().distinct);
        let effort = SLICE.min(states_left).max(1);
        let depth = self.question.limits.depth;
        let round = &mut self.round;
        let is_due = |breadth_first: &BreadthFirst| {
            round.complete.is_none()
                && breadth_first.effort * DEPTH_FIRST_SHARE + LARGE < round.effort
        };
        let alone = depth < u32::MAX || round.found.is_some();
        let Some(breadth_first) = round.breadth_first.as_mut().filter(|it| alone || is_due(it))
        else {
            return self.search_depth_first(effort);
        };
        match breadth_first.go_on(&round.task, &mut self.memos[0], effort, depth) {
            Status::Broken(route) => Some(Outcome::Broken(route.replay(&round.task))),
            Status::Going if round.found.is_none() || breadth_first.effort < SHORTENING => None,
            _ if breadth_first.is_too_deep || round.found.is_some() => {
                Some(Outcome::Unfinished(Why::Depth))
            }
            _ if alone => Some(Outcome::Holds),
            _ => {
                round.breadth_first = None;
                None
            }
        }
    }

    fn search_depth_first(&mut self, mut effort: u64) -> Option<Outcome> {
        let round = &mut self.round;
        let mut threads = 1;
        if round.effort > LARGE && self.question.threads > 1 && !round.task.slows_a_wire {
            threads = self.question.threads;
            effort *= 8;
            self.memos.resize_with(threads, || Memo::new(&round.task));
        }
        let spent = |memos: &[Memo]| memos.iter().map(|memo| memo.effort).sum::<u64>();
        let before = spent(&self.memos);
        let status = round.depth_first.go_on(&round.task, &mut self.memos[..threads], effort);
        round.effort += spent(&self.memos) - before;
        match status {
            Status::Broken(route) => {
                if round.complete.is_some() || round.breadth_first.is_none() {
                    round.breadth_first = Some(BreadthFirst::new(&round.task));
                }
                round.found = Some(route);
                None
            }
            Status::Done => (!round.raise_limits()).then_some(Outcome::Holds),
            Status::Going => {
                round.complete.filter(|(_, until)| round.effort > *until).map(|_| Outcome::Holds)
            }
        }
    }

    /// Checks the resource limits, and frees caches if memory is short. Returns the limit that is still exceeded, if
    /// any.
    fn exhausted(&mut self) -> Option<Why> {
        let (limits, states) = (self.question.limits, self.statistics().distinct);
        let round = &mut self.round;
        let memos = self.memos.iter().map(Memo::bytes).sum::<usize>() as u64;
        let breadth_first = round.breadth_first.as_ref().map_or(0, BreadthFirst::bytes) as u64;
        let bytes = memos + breadth_first + round.depth_first.bytes() as u64;
        round.most_bytes = round.most_bytes.max(bytes);
        if bytes <= limits.bytes {
            let work: u64 = self.memos.iter().map(|memo| memo.effort + memo.bulk()).sum();
            return (states >= limits.states.into() || work >= self.most_work)
                .then_some(Why::States);
        }
        if limits.depth < u32::MAX || round.found.is_some() {
            return Some(Why::Memory);
        }
        if round.breadth_first.take().is_some() {
            return None;
        }
        // With less than a quarter of the memory left for them, the caches would be cleared too often.
        if bytes - memos > limits.bytes / 4 * 3 {
            return Some(Why::Memory);
        }
        round.depth_first.unpack();
        self.memos.iter_mut().for_each(|memo| memo.forget(&round.task));
        let kept = self.memos.iter().map(Memo::bytes).sum::<usize>() as u64;
        (kept > limits.bytes / 8).then_some(Why::Memory)
    }

    /// Returns the outcome of a search that stops early: the depth-first search's counterexample if there is one, or
    /// else unfinished.
    fn give_up(&self, why: Why) -> Outcome {
        let found = self.round.found.as_ref().map(|route| route.replay(&self.round.task));
        found.map_or(Outcome::Unfinished(why), Outcome::Broken)
    }

    /// Begins the next round and returns `None`, or returns the final outcome if no round follows.
    fn next_round(&mut self) -> Option<Outcome> {
        let Round { pass: Pass { faults, is_repeated, .. }, task, .. } = &self.round;
        // If even the run without faults does not end, liveness cannot be judged.
        let of_the_end = self.question.laws.iter().filter(|law| law.is_of_the_end).count();
        let is_all_that_is_left = self.most_faults == 0 || of_the_end == self.question.laws.len();
        if *faults == 0 && of_the_end > 0 && is_all_that_is_left && self.round.cut_off().endless > 0
        {
            return Some(Outcome::Unfinished(Why::Depth));
        }
        let Some(pass) = self.passes.pop_front() else { return Some(Outcome::Holds) };
        if !is_repeated {
            self.cut_off_before = Some(self.cut_off());
            self.counted_before = (self.progress().statistics, self.happened());
        }
        if pass.faults > *faults {
            self.counted_before = Default::default();
        }
        self.round = Round::new(pass, task.clone(), &self.question);
        self.memos.iter_mut().for_each(|memo| memo.judge_by(&self.round.task));
        None
    }

    fn depth_limited_search(&self) -> Option<&BreadthFirst> {
        if self.question.limits.depth < u32::MAX { self.round.breadth_first.as_ref() } else { None }
    }

    fn statistics(&self) -> Statistics {
        let breadth_first = self.depth_limited_search().map(|it| it.statistics);
        let statistics = breadth_first.unwrap_or_else(|| self.round.depth_first.statistics());
        Statistics { bytes: self.round.most_bytes, ..statistics }
    }

    pub(super) fn progress(&self) -> Progress {
        let Pass { faults, any_time, .. } = self.round.pass;
        Progress {
            faults,
            any_time,
            statistics: together(self.counted_before.0, self.statistics()),
        }
    }

    fn happened(&self) -> Happened {
        let Round { task, depth_first, .. } = &self.round;
        let breadth_first = self.depth_limited_search().map(|it| &*it.counts);
        Happened::of(task.verbs, depth_first.counts().chain(breadth_first))
            .and(self.counted_before.1.clone())
    }

    pub(super) fn cut_off(&self) -> CutOff {
        let mut now = self.round.cut_off();
        now.crowded += self.depth_limited_search().map_or(0, |it| it.statistics.outside);
        let Some(before) = self.cut_off_before.filter(|it| it.runs() > 0) else { return now };
        // Report the lower of the two limits, but ignore the current one if it cut off no run.
        let lower = |runs: u64, now, before| if runs == 0 { before } else { u32::min(now, before) };
        CutOff {
            crowded: now.crowded + before.crowded,
            under_way: lower(now.crowded, now.under_way.into(), before.under_way.into()) as u16,
            endless: now.endless + before.endless,
            longest: lower(now.endless, now.longest, before.longest),
        }
    }

    pub(super) fn answer(&self) -> Answer {
        Answer {
            outcome: self.outcome.clone().unwrap_or_else(|| self.give_up(Why::Stopped)),
            proved: self.round.pass.faults.checked_sub(1),
            progress: self.progress(),
            happened: self.happened(),
        }
    }
}
