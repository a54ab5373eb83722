//! One branch of a run: its steps, with a snapshot of the world and the scheduler every `STRIDE` steps.
//!
//! A world between snapshots is rebuilt by replaying fewer than `STRIDE` steps on a copy, which shares unchanged data.
//! Step records are rebuilt on demand, and the most recently used blocks of them are cached.

use std::borrow::Cow;
use std::cell::RefCell;
use std::collections::VecDeque;
use std::rc::Rc;

use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_kernel::{Refusal, Seed, Span, Step};
use litemap::LiteMap;

use super::director::Director;
use super::index::{Index, UnderWay};
use super::instruction::Instruction;
use crate::catalog::{Draws, Setup};
use crate::own_names::Renaming;

/// The number of steps between snapshots. 100,000 steps keep about 1,500 worlds, and a seek replays at most 63 steps.
/// `make bench` prints what that costs in time and memory.
const STRIDE: usize = 64;

const KEPT_STRETCHES: usize = 8;
const KEPT_SINGLES: usize = 512;

/// An index into [`Timeline::branches`](crate::Timeline::branches).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct BranchId(pub usize);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum By {
    Director,
    /// A rule, or the automatic end of a timed fault. The value is the rule's line in the script, or 0 if there is
    /// none, as at the end of a manual fault.
    Rule(u32),
    Hand {
        /// The time after which the fault is undone automatically.
        lasts: Option<Span>,
    },
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Entry {
    pub step: Step,
    pub by: By,
}

/// A cached block of the step records that follow a snapshot, up to the last one that was requested.
#[derive(Clone)]
struct RecordBlock {
    /// The index of the snapshot in `Branch::snapshots`.
    number: usize,
    records: Vec<Rc<StepRecord>>,
    /// The world after the last step in `records`.
    world: Simulation,
}

#[derive(Clone)]
struct Snapshot {
    world: Rc<Simulation>,
    under_way: Rc<UnderWay>,
    director: Rc<Director>,
}

impl Snapshot {
    fn of(world: &Simulation, index: &Index, director: &Director) -> Snapshot {
        Snapshot {
            world: Rc::new(world.clone()),
            under_way: Rc::new(index.under_way().clone()),
            director: Rc::new(director.clone()),
        }
    }
}

#[derive(Clone)]
pub struct Branch {
    /// The name that the user gave the branch, or an empty string.
    pub name: String,
    /// The parent branch, and the step after which this branch forked from it.
    pub parent: Option<(BranchId, usize)>,
    seed: Seed,
    draws: Draws,
    log: Vec<Entry>,
    /// The snapshots after steps 0, `STRIDE`, 2·`STRIDE` and so on.
    snapshots: Vec<Snapshot>,
    index: Index,
    /// The scheduler's state after the last step.
    director: Director,
    /// The record of the last step. It is cached because playback requests it after every step.
    latest: Option<Rc<StepRecord>>,
    records: RefCell<VecDeque<Rc<RecordBlock>>>,
    /// A cache of single records in two generations, the newer first. A hit in the older generation is copied to the
    /// newer.
    singles: RefCell<[LiteMap<usize, Rc<StepRecord>>; 2]>,
}

impl Branch {
    pub(super) fn new(setup: &Setup, world: &Simulation, director: Director) -> Branch {
        let index = Index::new(world);
        Branch {
            name: String::new(),
            parent: None,
            seed: setup.seed,
            draws: setup.draws.clone(),
            log: Vec::new(),
            snapshots: vec![Snapshot::of(world, &index, &director)],
            index,
            director,
            latest: None,
            records: RefCell::default(),
            singles: RefCell::default(),
        }
    }

    /// Creates a branch that shares this one's steps up to `step`. `id` is the id of this branch, the parent.
    pub(super) fn fork(&self, id: BranchId, step: usize) -> Branch {
        Branch {
            name: String::new(),
            parent: Some((id, step)),
            seed: self.seed,
            draws: self.draws.clone(),
            log: self.log[..step].to_vec(),
            snapshots: self.snapshots[..=step / STRIDE].to_vec(),
            index: self.index.until(step, self.under_way(step), self.world(step).score()),
            director: self.director(step).into_owned(),
            latest: None,
            records: RefCell::default(),
            singles: RefCell::default(),
        }
    }

    /// Has all worlds of this branch carry other own names.
    pub(super) fn rename(&mut self, renaming: &Renaming) {
        for snapshot in &mut self.snapshots {
            renaming.give_to(Rc::make_mut(&mut snapshot.world));
        }
    }

    pub fn len(&self) -> usize {
        self.log.len()
    }

    pub fn is_empty(&self) -> bool {
        self.log.is_empty()
    }

    pub fn index(&self) -> &Index {
        &self.index
    }

    pub fn log(&self) -> &[Entry] {
        &self.log
    }

    /// Returns the step of the last snapshot at or before `step`.
    pub(super) fn snapshot_before(step: usize) -> usize {
        step / STRIDE * STRIDE
    }

    pub(super) fn fork_snapshot(&self, step: usize) -> Simulation {
        self.snapshots[step / STRIDE].world.as_ref().clone()
    }

    /// Advances `world` from its state after step `from` to its state after step `to`.
    pub fn replay(&self, world: &mut Simulation, from: usize, to: usize) {
        for number in from..to {
            let rng = &mut self.draws.rng(self.seed, number + 1);
            let applied = world.advance(&self.log[number].step, rng);
            debug_assert!(applied.is_ok(), "a step that was taken can be taken again");
        }
    }

    pub fn world(&self, step: usize) -> Simulation {
        let step = step.min(self.len());
        let snapshot_step = Branch::snapshot_before(step);
        let mut world = self.fork_snapshot(snapshot_step);
        self.replay(&mut world, snapshot_step, step);
        world
    }

    pub(super) fn push(&mut self, entry: Entry, record: StepRecord, world: &Simulation) {
        let now = self.index.time(self.len()) + entry.step.wait;
        self.director.follow(&entry, record.events.iter(), now);
        self.director.schedule_restart(record.crashed_mid_step(), now);
        self.director.slow.follow(&record);
        self.log.push(entry);
        self.index.push(entry.by, &record, world, &self.director);
        self.latest = Some(Rc::new(record));
        if self.log.len().is_multiple_of(STRIDE) {
            self.snapshots.push(Snapshot::of(world, &self.index, &self.director));
        }
    }

    /// Returns the scheduler's state after `step`.
    pub(crate) fn director(&self, step: usize) -> Cow<'_, Director> {
        if step == self.len() {
            return Cow::Borrowed(&self.director);
        }
        let mut director = Director::clone(&self.snapshots[step / STRIDE].director);
        for number in Branch::snapshot_before(step) + 1..=step {
            let events = self.index.events_between(number, number).iter();
            let events = events.map(|(_, event)| event);
            director.follow(&self.log[number - 1], events, self.index.time(number));
            director.schedule_restart(self.index.crashed_in(number), self.index.time(number));
            if director.slow.is_concerned_by(self.log[number - 1].step.action) {
                self.record(number).iter().for_each(|record| director.slow.follow(record));
            }
        }
        Cow::Owned(director)
    }

    pub(super) fn misfired(&mut self, line: u32, instruction: Instruction, why: Refusal) {
        self.index.misfired(line, instruction, why);
    }

    /// Returns the messages in flight after `step`, as indices into [`Index::messages`].
    pub fn under_way(&self, step: usize) -> UnderWay {
        let number = step.min(self.len()) / STRIDE;
        self.index.carry(UnderWay::clone(&self.snapshots[number].under_way), number * STRIDE, step)
    }

    /// Returns the record of `step`. Steps count from 1.
    pub fn record(&self, step: usize) -> Option<Rc<StepRecord>> {
        let at = step.checked_sub(1).filter(|at| *at < self.len())?;
        match &self.latest {
            Some(latest) if step == self.len() => Some(Rc::clone(latest)),
            _ => self.record_block(at / STRIDE, step).records.get(at % STRIDE).cloned(),
        }
    }

    /// Rebuilds one record. For a step beyond the first `KEPT_STRETCHES` blocks, does not build the earlier records of
    /// its block.
    fn single_record(&self, step: usize) -> Option<Rc<StepRecord>> {
        if !(KEPT_STRETCHES * STRIDE..self.len()).contains(&step) {
            return self.record(step);
        }
        let rng = &mut self.draws.rng(self.seed, step);
        self.world(step - 1).apply(&self.log[step - 1].step, rng).ok().map(Rc::new)
    }

    /// Returns a record and caches it individually. A picture of the whole run needs a few records from each of many
    /// blocks, and not all of those blocks fit in the cache.
    pub fn cached_record(&self, step: usize) -> Option<Rc<StepRecord>> {
        let [newer, older] = &mut *self.singles.borrow_mut();
        if !newer.contains_key(&step) {
            let record = older.get(&step).cloned().or_else(|| self.single_record(step))?;
            if newer.len() >= KEPT_SINGLES {
                *older = std::mem::take(newer);
            }
            newer.insert(step, record);
        }
        newer.get(&step).cloned()
    }

    /// Returns the block of records that follows snapshot `number`, rebuilt at least up to `step`.
    fn record_block(&self, number: usize, step: usize) -> Rc<RecordBlock> {
        let first = number * STRIDE;
        let mut cache = self.records.borrow_mut();
        let known = cache.iter().position(|block| block.number == number);
        let mut block = known.and_then(|at| cache.remove(at)).unwrap_or_else(|| {
            Rc::new(RecordBlock { number, records: Vec::new(), world: self.fork_snapshot(first) })
        });
        for at in first + block.records.len()..step.min(self.len()) {
            let RecordBlock { records, world, .. } = Rc::make_mut(&mut block);
            let rng = &mut self.draws.rng(self.seed, at + 1);
            let Ok(record) = world.apply(&self.log[at].step, rng) else { break };
            records.push(Rc::new(record));
        }
        cache.push_front(Rc::clone(&block));
        cache.truncate(KEPT_STRETCHES);
        block
    }
}
