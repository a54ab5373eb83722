//! Records which parts of some SQL take effect in a search. A verdict says nothing about the others.
//!
//! A transaction knows which of its statements changed a row. That is not in its fingerprint, which scripts expect, so
//! the grid adds it to the key of a state.

use std::sync::Arc;

use faultline_kernel::NodeId;
use faultline_kernel::services::redis;
pub use faultline_sql::Reach;
use faultline_sql::{Answer, Call, Check, Never, Outcome, Recipe, RuleInputs, spelling};

use super::app::{Request, Running};
use super::database::{Memory, Stored, app_of};
use super::wire::{Locking, Query, Reply};
use super::{disks, writers};
use crate::actor::World;

/// A fact about some SQL that its verdict does not show. Calls count from 1.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Warning {
    /// No `-- run:` line calls this transaction.
    UnusedTransaction { line: u32, name: String },
    /// Nothing uses the result of the `SELECT` in this line, so the application's logic may be missing.
    UnusedRead(u32),
    /// This line of a log stores a number that the application may have computed.
    LoggedValue(u32),
    /// No order commits a change to what the `never` query in this line reads.
    UntestedRule { line: u32, name: String, reach: Reach },
    /// The call ends with an error in every order, and is not marked `declined`.
    FailingCall(usize),
    /// The call [must write](Recipe::must_write), and commits no change in any order.
    IdleCall(usize),
    /// The call only reads, and returns nothing that the model computes.
    UncomparedCall(usize),
    /// The write commits no change in any order. `call` is set if the same write does commit one in another call.
    IdleWrite { line: u32, keyword: &'static str, call: Option<usize> },
    /// An error other than a deadlock or a serialization failure. `alone` means that no other call had begun.
    Error { line: u32, message: String, alone: bool },
}

impl Warning {
    /// Tells whether the SQL lacks decisions or computations of its application.
    pub fn is_about_logic(&self) -> bool {
        matches!(self, Warning::UnusedRead(_) | Warning::LoggedValue(_))
    }

    /// Tells whether a call takes no part in the race.
    pub fn is_about_call(&self) -> bool {
        matches!(self, Warning::FailingCall(_) | Warning::IdleCall(_))
    }

    /// Tells whether a search that finds nothing has to answer “not tested”.
    pub fn voids_the_test(&self) -> bool {
        self.is_about_logic()
            || self.is_about_call()
            || matches!(self, Warning::UntestedRule { .. })
    }

    /// Tells whether part of the SQL may be untested. An error that only a race causes is often intended.
    pub fn casts_doubt(&self) -> bool {
        !matches!(self, Warning::Error { alone: false, .. })
    }
}

/// An application server, and a step of its call.
type Statement = (NodeId, usize);

/// The things that happened in at least one order.
#[derive(Default)]
pub struct Coverage {
    /// `None` if the SQL is refused.
    recipe: Option<Arc<Recipe>>,
    sent: Vec<Statement>,
    committed: Vec<Statement>,
    writers: Vec<NodeId>,
    /// The `never` queries that no commit has put to the test yet, each with how close one has come.
    untested: Vec<(Never, RuleInputs, Reach)>,
    /// The calls that ended without an error.
    passed: Vec<NodeId>,
    /// The calls that only read, and have returned something.
    readers: Vec<NodeId>,
    /// The errors, each with its line, its message, and whether its call ran alone.
    errors: Vec<(u32, String, bool)>,
    /// The checks of each call, with the ways that they have gone.
    checks: Vec<(NodeId, Check, bool)>,
    /// The secondary indexes that the model assumed the statements use.
    pub indexes: Vec<String>,
}

fn add_new<T: PartialEq>(known: &mut Vec<T>, items: impl IntoIterator<Item = T>) {
    for item in items {
        if !known.contains(&item) {
            known.push(item);
        }
    }
}

pub(super) fn memories<T: 'static>(world: &World) -> impl Iterator<Item = (NodeId, &T)> {
    world.nodes().filter_map(|(id, node)| Some((id, node.life.process()?.memory.get()?)))
}

fn call_of(world: &World, app: NodeId) -> Option<&Call> {
    let (_, running) = memories::<Option<Running>>(world).find(|(id, _)| *id == app)?;
    Some(&running.as_ref()?.call)
}

/// Lists the writes whose changes a commit would keep. The world's fingerprint leaves them out.
pub fn uncommitted(world: &World) -> impl Iterator<Item = Statement> {
    let steps = memories::<Memory>(world).flat_map(|(_, memory)| memory.server.uncommitted_steps());
    steps.map(|(session, step)| (app_of(session), step))
}

impl Coverage {
    pub fn new(recipe: Option<Arc<Recipe>>) -> Coverage {
        let rules = recipe.iter().flat_map(|recipe| recipe.rules_to_test());
        let untested =
            rules.map(|(never, inputs)| (never.clone(), inputs, Reach::OtherColumns)).collect();
        Coverage { recipe, untested, ..Coverage::default() }
    }

    /// Tells whether a rule or a call has yet to be put to the test.
    pub fn lacks_witness(&self) -> bool {
        let Some(recipe) = &self.recipe else { return false };
        let lacks = |app: NodeId| {
            self.always_fails(app) || !self.writers.contains(&app) && recipe.must_write(app.index())
        };
        !self.untested.is_empty() || (0..recipe.calls() as u8).map(NodeId).any(lacks)
    }

    pub fn clear(&mut self) {
        *self = Coverage::new(self.recipe.take());
    }

    /// Records the next message of `world`, during a statement that began in `before`.
    pub fn record_message(&mut self, before: &World, world: &World, alone: bool) {
        let Some((at, flight)) = world.network().flights().next() else { return };
        for sql in flight.message.get::<Query>().into_iter().flat_map(|query| &query.statements) {
            add_new(&mut self.sent, sql.command.step.map(|step| (at.from, step)));
            let indexes = disks::<Stored>(world).flat_map(|disk| disk.server.assumed_indexes(sql));
            add_new(&mut self.indexes, indexes);
        }
        match (flight.message.get(), flight.message.get()) {
            (Some(Reply::Answer(_, answer)), _) => self.record_checks(world, at.to, Some(answer)),
            (_, Some(Locking::Reply(_, reply))) if *reply != redis::Reply::NIL => {
                self.record_checks(world, at.to, None)
            }
            _ => {}
        }
        match flight.message.get() {
            Some(Reply::Answer(_, Answer::Done("COMMIT", _))) => {
                add_new(&mut self.committed, uncommitted(before).filter(|(app, _)| *app == at.to));
                for (old, new) in disks::<Stored>(before).zip(disks::<Stored>(world)) {
                    self.untested.retain_mut(|(_, inputs, reach)| {
                        *reach = inputs.reach(&old.server, &new.server).max(*reach);
                        *reach != Reach::Watched
                    });
                }
            }
            Some(Reply::Answer(_, Answer::Failed(why)))
                if !why.is_deadlock() && !why.is_serialization() =>
            {
                let (line, alone) = (self.line_of(world, at.to), alone && !self.is_declined(at.to));
                add_new(&mut self.errors, line.map(|line| (line, why.to_string(), alone)));
            }
            _ => {}
        }
    }

    fn is_declined(&self, app: NodeId) -> bool {
        self.recipe.as_ref().is_some_and(|recipe| recipe.programs[app.index()].is_declined)
    }

    fn line_of(&self, world: &World, app: NodeId) -> Option<u32> {
        call_of(world, app)?.line(self.recipe.as_ref()?)
    }

    fn record_checks(&mut self, world: &World, app: NodeId, answer: Option<&Answer>) {
        let Some((call, recipe)) = call_of(world, app).zip(self.recipe.as_ref()) else { return };
        let decided = call.checks_after(recipe, answer).into_iter();
        add_new(&mut self.checks, decided.map(|(check, holds)| (app, check, holds)));
    }

    /// Lists the lines with a check for which no single call has taken both branches.
    pub fn one_way_checks(&self) -> Vec<u32> {
        let Some(recipe) = &self.recipe else { return Vec::new() };
        let mut lines = Vec::new();
        for &(app, check @ (line, _), _) in &self.checks {
            let ways =
                |caller| self.checks.iter().filter(|way| (way.0, way.1) == (caller, check)).count();
            if self.checks.iter().all(|(caller, ..)| ways(*caller) < 2)
                && recipe.programs[app.index()].has_condition_in(line)
            {
                add_new(&mut lines, [line]);
            }
        }
        lines.sort_unstable();
        lines
    }

    /// Records the last world of an order.
    pub fn record_end(&mut self, world: &World) {
        add_new(&mut self.writers, writers(world));
        for (app, request) in (0..).map(NodeId).zip(disks::<Request>(world)) {
            let has_results = request.outcome.0.as_ref().is_some_and(Outcome::has_results);
            add_new(&mut self.passed, request.error.is_none().then_some(app));
            add_new(&mut self.readers, has_results.then_some(app));
        }
    }

    /// Lists the warnings. Only an exhaustive search shows that something never happens.
    pub fn warnings(&self, is_exhaustive: bool) -> Vec<Warning> {
        let Some(recipe) = &self.recipe else { return Vec::new() };
        let unused = |(line, name)| Warning::UnusedTransaction { line, name };
        let mut warnings: Vec<Warning> = recipe.unused.iter().cloned().map(unused).collect();
        warnings.extend(recipe.unused_reads.iter().copied().map(Warning::UnusedRead));
        warnings.extend(recipe.logged_values.iter().copied().map(Warning::LoggedValue));
        for (line, message, _) in &self.errors {
            let alone = self.errors.contains(&(*line, message.clone(), true));
            add_new(
                &mut warnings,
                [Warning::Error {
                    line: *line,
                    message: spelling::concrete_in(message, recipe),
                    alone,
                }],
            );
        }
        if is_exhaustive {
            for &(Never { line, ref name, .. }, _, reach) in &self.untested {
                warnings.push(Warning::UntestedRule { line, name: name.clone(), reach });
            }
            for app in (0..recipe.calls() as u8).map(NodeId).filter(|app| !self.is_declined(*app)) {
                add_new(&mut warnings, self.idle_call(recipe, app));
                add_new(&mut warnings, self.idle_writes(recipe, app));
            }
        }
        warnings
    }

    fn always_fails(&self, app: NodeId) -> bool {
        !self.passed.contains(&app) && !self.is_declined(app)
    }

    fn idle_call(&self, recipe: &Recipe, app: NodeId) -> Option<Warning> {
        let (call, number) = (app.index(), app.index() + 1);
        if self.always_fails(app) {
            Some(Warning::FailingCall(number))
        } else if self.writers.is_empty() || self.writers.contains(&app) {
            // If no call writes, the verdict already reports that.
            None
        } else if recipe.programs[call].only_reads() {
            (!self.readers.contains(&app)).then_some(Warning::UncomparedCall(number))
        } else {
            recipe.must_write(call).then_some(Warning::IdleCall(number))
        }
    }

    fn idle_writes(&self, recipe: &Recipe, app: NodeId) -> impl Iterator<Item = Warning> {
        let listing = |app: NodeId| &recipe.programs[app.index()].listing;
        let writes = recipe.writes(app.index());
        let is_copy = move |step: usize, (other, committed): Statement| {
            other == app && recipe.are_copies(app.index(), [step, committed])
        };
        let idle = writes
            .filter(move |(step, _)| !self.committed.iter().any(|done| is_copy(*step, *done)));
        idle.filter_map(move |(step, sql)| {
            let is_same = |other: &Statement| other.1 == step && listing(other.0) == listing(app);
            let call = self.committed.iter().any(is_same).then_some(app.index() + 1);
            // A branch may be meant for other calls, and a call that writes nothing has its own warning.
            let ran_without_effect =
                self.sent.contains(&(app, step)) && self.writers.contains(&app);
            let warning = Warning::IdleWrite { line: sql.line(), keyword: sql.keyword(), call };
            (call.is_none() && !recipe.forbids(&sql) || ran_without_effect).then_some(warning)
        })
    }
}
