//! Tries every order of the statements under one setup.
//!
//! A move is one statement with all its messages, or the database's choice of which transaction to wake or abort. No
//! time passes, and there are no faults. The search is breadth-first, so each run that it shows is a shortest one. A row
//! of statements that no other call can notice counts as one move.

use std::collections::HashSet;

use faultline_arenas::actor::{World, score};
use faultline_arenas::event::Happening;
use faultline_arenas::ledger::{Law, Settlement};
use faultline_arenas::wallet::coverage::{Coverage, uncommitted};
use faultline_arenas::wallet::ids::{self, UnobservedIds};
use faultline_arenas::wallet::unnoticed::{Unnoticed, went_quietly};
use faultline_arenas::wallet::{self, event};
use faultline_arenas::wording::{Timed, is_choice};
use faultline_kernel::{Action, Fingerprint, NodeId, Rng, Step};

use super::frontier::{Frontier, RunId, TimerMove};
use super::{Gap, Limit, Limits, SerialBreach, Verdict, all_at_once, with_serial_check};
use crate::catalog::Setup;
use crate::run::timeline::Timeline;
use crate::run::turns::choose;

/// The peak memory for one state's fingerprint, link and queue entry, which is reached while their tables grow.
const STATE_BYTES: u64 = 96;
/// The memory limit for cached worlds. Worlds beyond it are rebuilt by replay.
const MOST_KEPT_BYTES: u64 = 128 << 20;

pub struct CellSearch {
    pub setup: Setup,
    pub verdict: Verdict,
    /// The laws that decide the verdict.
    pub(crate) laws: &'static [Law],
    /// The first run with a result that no serial order gives.
    anomaly: Option<RunId>,
    /// Whether the serial check could not decide about some run.
    has_serial_doubt: bool,
    /// The calls that break a rule without any race. It is looked for when the search has found a breach and stops.
    pub serial_breach: Option<SerialBreach>,
    calls: u8,
    frontier: Frontier,
    seen: HashSet<Fingerprint>,
    states: usize,
    /// The columns for which each call generates ids from its own sequence. Once a column is removed from this list,
    /// the search is invalid and must restart.
    pub(super) unobserved: Vec<UnobservedIds>,
    pub(super) unnoticed: Unnoticed,
    /// The run that shows the verdict.
    shown: RunId,
    /// Whether some order commits a change.
    has_written: bool,
    /// Whether a limit, a stop or a refusal has ended some order early.
    is_cut_short: bool,
    pub(super) limits: Limits,
    /// The limit that has ended the search.
    pub reached: Option<Limit>,
}

impl CellSearch {
    pub(super) fn new(setup: Setup, limits: Limits, unobserved: Vec<UnobservedIds>) -> CellSearch {
        let mut start = with_serial_check(setup.clone()).open().world().clone();
        let calls = start.protocol().commands.len() as u8;
        for nth in 0..calls.into() {
            // This cannot fail, because every node is up.
            let _ = start.apply(&Step::now(Action::Command(nth)), &mut Rng::Least);
        }
        if !unobserved.is_empty() {
            start = ids::numbered_by_call(&start, &unobserved);
        }
        let recipe = wallet::recipe_of(setup.entry.id, &setup.settings);
        CellSearch {
            unnoticed: recipe.map(|recipe| Unnoticed::of(&start, &recipe)).unwrap_or_default(),
            laws: setup.open().laws(),
            anomaly: None,
            has_serial_doubt: false,
            serial_breach: None,
            setup,
            verdict: Verdict::Safe,
            frontier: Frontier::new(start, MOST_KEPT_BYTES.min(limits.bytes / 4)),
            calls,
            seen: HashSet::new(),
            states: 1,
            unobserved,
            shown: None,
            has_written: false,
            is_cut_short: false,
            limits,
            reached: None,
        }
    }

    #[cfg(not(target_arch = "wasm32"))]
    pub(super) fn states(&self) -> usize {
        self.states
    }

    pub(super) fn is_exhaustive(&self) -> bool {
        self.frontier.is_empty() && !self.is_cut_short
    }

    /// Expands one state. Returns `false` if no state was left.
    pub(super) fn go_on(&mut self, coverage: &mut Coverage) -> bool {
        let replay = |world: &World, action| make(world, action, &mut |_| {}).0;
        let Some((last, world)) = self.frontier.pop(replay) else { return false };
        self.has_written |= wallet::writers(&world).next().is_some();
        for name in wallet::found(&world) {
            self.note(Verdict::Broken(vec![name.clone()]), last);
        }
        if let Some(refusal) = wallet::statement_refusal(&world) {
            self.note(Verdict::CannotTell(Gap::Refused(refusal.clone())), last);
            self.is_cut_short = true;
        } else {
            self.expand(&world, last, coverage);
        }
        if self.frontier.is_empty() && !self.has_written {
            self.note(Verdict::CannotTell(Gap::NothingWritten), self.shown);
        } else if self.frontier.is_empty() && self.calls < 2 {
            self.note(Verdict::CannotTell(Gap::OneCall), self.shown);
        } else if !self.frontier.is_empty() {
            let bytes = self.states as u64 * STATE_BYTES + self.frontier.bytes();
            self.reached = self.limits.reached(self.states, bytes);
        }
        if self.frontier.is_empty() || self.reached.is_some() {
            self.stop();
        }
        true
    }

    /// Ends the search with what is known so far, and frees all but the runs that it shows.
    pub(super) fn stop(&mut self) {
        if !self.frontier.is_empty() {
            self.note(Verdict::Unfinished, None);
            self.is_cut_short = true;
        }
        let breaks_rule = self.verdict.broken_law() == Some(Law::NO_NEVER_QUERY_FINDS_A_ROW);
        let is_first_stop = !self.seen.is_empty();
        if breaks_rule && is_first_stop {
            self.serial_breach = SerialBreach::find(&self.setup, |_| true);
        }
        self.seen = HashSet::new();
        self.frontier.keep_only(self.anomaly.iter_mut().chain([&mut self.shown]));
    }

    fn expand(&mut self, world: &World, last: RunId, coverage: &mut Coverage) {
        let choices = choices(world);
        if choices.is_empty() {
            coverage.record_end(world);
            self.note(
                wallet::reported_contention(world).map_or(Verdict::Safe, Verdict::from),
                last,
            );
            self.compare_with_serial_orders(world, last);
            let payments = score(world).books.payments;
            if payments.iter().any(|it| it.settlement == Settlement::Open) {
                self.note(Verdict::CannotTell(Gap::Waits), last);
            } else if self.verdict == Verdict::Safe {
                self.shown = self.shown.or(last);
            }
        }
        for (action, node, timer) in choices {
            let earlier = self.frontier.moves(last).map(|(_, mover, name)| (*mover, name));
            let moves = earlier.chain([(node, &timer)]);
            let movers: Vec<_> =
                moves.filter(|(_, name)| !name.starts_with(wallet::PICK)).collect();
            let alone = movers.iter().all(|(mover, _)| *mover == movers[0].0);
            let (next, trouble) =
                make(world, action, &mut |now| coverage.record_message(world, now, alone));
            self.unobserved.retain(|column| !ids::are_observed(&next, column));
            let (next, unnoticed) = self.past_unnoticed(next, node, alone, coverage);
            // Two branches can write the same rows, and each must be followed to its commit.
            let writes: Vec<_> = uncommitted(&next).collect();
            let (key, length) = Fingerprint::with_length(&(&next, writes));
            let is_new = self.seen.insert(key);
            if is_new || trouble.rank() > self.verdict.rank() {
                let run = self.frontier.extend(last, (action, node, timer));
                self.note(trouble, run);
                if is_new {
                    let run = unnoticed
                        .into_iter()
                        .fold(run, |run, made| self.frontier.extend(run, made));
                    self.states += 1;
                    self.frontier.push(run, next, world_bytes(length));
                }
            }
        }
    }

    /// Lets a call go on while no other can notice it, and returns the world and the moves.
    ///
    /// The last such statement of a row is left to the search. PostgreSQL may doom the call meanwhile, and it then fails
    /// there as it would have at any of the others.
    fn past_unnoticed(
        &mut self,
        mut world: World,
        app: NodeId,
        alone: bool,
        coverage: &mut Coverage,
    ) -> (World, Vec<TimerMove>) {
        let (mut moves, mut ahead) = (Vec::new(), None::<(World, TimerMove)>);
        loop {
            let last = ahead.as_ref().map_or(&world, |(ahead, _)| ahead);
            let is_next = self.unnoticed.is_next(last, app);
            let turn = is_next.then(|| choices(last).into_iter().find(|(_, node, _)| *node == app));
            let Some(turn) = turn.flatten() else { return (world, moves) };
            let (next, _) =
                make(last, turn.0, &mut |now| coverage.record_message(last, now, alone));
            self.unobserved.retain(|column| !ids::are_observed(&next, column));
            if !went_quietly(last, &next, app) {
                return (world, moves);
            } else if let Some((passed, made)) = ahead.replace((next, turn)) {
                world = passed;
                moves.push(made);
            }
        }
    }

    fn compare_with_serial_orders(&mut self, end: &World, last: RunId) {
        if self.anomaly.is_some() {
            return;
        }
        // Where the rules decide alone, the serial check does not affect the verdict, even if it is inconclusive.
        let decides = self.laws.contains(&Law::A_SERIAL_ORDER_GIVES_THE_RESULT);
        if wallet::anomaly(end).is_some() {
            self.anomaly = Some(last);
            if decides {
                self.note(Verdict::Broken(Vec::new()), last);
            }
        } else if decides && let Some(doubt) = wallet::serial_doubt(end) {
            self.note(Verdict::CannotTell(Gap::Refused(doubt.clone())), last);
            (self.has_serial_doubt, self.is_cut_short) = (true, true);
        }
    }

    pub(super) fn fails_only_serial_check(&self) -> bool {
        match &self.verdict {
            Verdict::Broken(rules) => rules.is_empty(),
            _ => self.has_serial_doubt,
        }
    }

    /// Tells whether a run has a result that no serial order gives, even if that does not decide the verdict.
    pub(super) fn has_anomaly(&self) -> bool {
        self.anomaly.is_some()
    }

    /// Plays the shortest run with a non-serializable result, with the serial check among its laws.
    pub fn anomalous_run(&self) -> Option<Timeline> {
        let last = self.anomaly?;
        Some(self.play(with_serial_check(self.setup.clone()), last))
    }

    /// Records `verdict` and its run if it is worse than the current verdict. Merges the names of two “broken”
    /// verdicts.
    fn note(&mut self, verdict: Verdict, after: RunId) {
        match (&mut self.verdict, verdict) {
            (Verdict::Broken(known), Verdict::Broken(mut new)) => {
                if known.is_empty() {
                    self.shown = after;
                }
                new.retain(|name| !known.contains(name));
                known.append(&mut new);
            }
            (known, verdict) if verdict.rank() > known.rank() => {
                *known = verdict;
                self.shown = after;
            }
            _ => {}
        }
    }

    /// Plays the shortest run that shows the verdict. If the cell is safe without any error, that is a whole run.
    /// If no race is needed, the run has none.
    pub fn run(&self) -> Timeline {
        match &self.serial_breach {
            Some(breach) => breach.run.clone(),
            None => self.play(self.setup.clone(), self.shown),
        }
    }

    fn play(&self, setup: Setup, last: RunId) -> Timeline {
        let moves: Vec<&TimerMove> = self.frontier.moves(last).collect();
        let mut run = all_at_once(setup);
        for (_, node, timer) in moves.into_iter().rev() {
            let made = choose(&mut run, *node, timer.clone());
            debug_assert!(made.is_ok(), "what the search did can be played: {made:?}");
        }
        run
    }
}

/// Estimates a world's memory from the length of its encoding. Rows that it shares with others count in full.
fn world_bytes(length: usize) -> u64 {
    4096 + 2 * length as u64
}

/// Fires a timer and delivers all resulting messages. Returns the next world, and the worst error that ends a call.
fn make(
    before: &World,
    mut action: Action,
    after_step: &mut dyn FnMut(&World),
) -> (World, Verdict) {
    let (mut world, mut worst) = (before.clone(), Verdict::Safe);
    while let Ok(outcome) = world.apply(&Step::now(action), &mut Rng::Least) {
        let fails = |happening: &Happening| matches!(happening, Happening::Event(own) if *own.verb == event::FAILS);
        if outcome.events.iter().any(fails) {
            worst = Verdict::Error;
        }
        after_step(&world);
        let Some((at, _)) = world.network().flights().next() else { break };
        action = Action::Deliver(at);
    }
    let worst = wallet::contention(&world).map_or(worst, Verdict::from);
    (world, worst)
}

/// Lists the timers that a scheduler may fire, each with its node and its name.
fn choices(world: &World) -> Vec<TimerMove> {
    let mut all = Vec::new();
    for (node, state) in world.nodes() {
        for (timer, it) in
            (0..).zip(state.life.process().into_iter().flat_map(|it| it.timers.keys()))
        {
            let name = it.words().name;
            if is_choice(&name) {
                all.push((Action::Fire { node, timer }, node, name));
            }
        }
    }
    // A statement takes its rows before any other begins.
    let is_pick = |(.., name): &TimerMove| name.starts_with(wallet::PICK);
    if all.iter().any(is_pick) {
        all.retain(is_pick);
    }
    all
}
