//! A run as its database sessions saw it: each statement, in the order of execution, with its result.

mod words;

use std::sync::Arc;

use faultline_kernel::services::redis;
use faultline_kernel::{Action, Fate, NodeId, Rng, Step};
use faultline_sql::{Answer, Candidate, Datum, Level, Recipe, Server, Sql, SqlHistory};
pub use faultline_sql::{Committed, Executed, Finding, Race, RaceKind};

use super::app::Request;
use super::database::{Memory, Stored, app_of, session};
use super::wire::{Locking, Query, Reply};
use super::{ARENA, PICK, ROW_COUNT, disks, found, level, recipe_of};
use crate::Entry;
use crate::actor::{Message, World};
use crate::settings::Settings;
use crate::wording::Timed;

pub use words::{Exchange, Passage, Told, plain_markdown};

/// One thing that a call does, or that happens to it.
enum Turn {
    Answered(Sql, Answer),
    /// A statement, and the calls whose locks it waits for.
    Waits(Sql, Vec<usize>),
    /// The end of a wait.
    GoesOn(Sql, Answer),
    Locks(String),
    FindsLocked(String),
    Unlocks(String),
    /// The call's lock in Redis has expired, or Redis has crashed.
    LosesLock(String),
    LosesRequest,
    LosesReply,
    Crashes,
    Pauses,
    Disconnects,
    BeginsAgain,
}

/// A row that a call took where SQL leaves the order open.
pub struct Picked {
    pub call: usize,
    pub step: usize,
    pub row: Candidate,
    /// Whether its statement has yet to be answered.
    is_open: bool,
}

pub struct Transcript {
    recipe: Arc<Recipe>,
    level: Level,
    counts_matched: bool,
    /// The turns in order, each with the index of its call.
    turns: Vec<(usize, Turn)>,
    /// The `never` queries that find rows after the last turn, each with its name.
    found: Vec<(String, Sql, Vec<Vec<Datum>>)>,
    /// Whether several statements could go on at the same moment.
    has_race: bool,
    /// Whether a deadlock's victim was not the one that a real server most likely chooses.
    has_rare_victim: bool,
    /// The number of steps replayed so far.
    steps: usize,
    history: SqlHistory,
    /// The calls that have released a lock in Redis, each with the step in which Redis learnt of it.
    unlocks: Vec<(usize, usize)>,
    pub picked: Vec<Picked>,
}

impl Transcript {
    /// Replays steps until a `never` query finds a row. `None` for a protocol that is not written in SQL.
    pub fn of(
        entry: &Entry,
        settings: &Settings,
        mut world: World,
        steps: impl Iterator<Item = (Step, Rng)>,
    ) -> Option<Transcript> {
        let mut transcript = Transcript {
            recipe: (*entry.arena == ARENA).then(|| recipe_of(entry.id, settings))??,
            level: level(settings),
            counts_matched: settings.is_at(&ROW_COUNT, "matched"),
            turns: Vec::new(),
            found: Vec::new(),
            has_race: false,
            has_rare_victim: false,
            steps: 0,
            history: SqlHistory::default(),
            unlocks: Vec::new(),
            picked: Vec::new(),
        };
        for (step, mut rng) in steps {
            transcript.follow(&mut world, &step, &mut rng)?;
            if found(&world).next().is_some() {
                break;
            }
        }
        let server = stored(&world)?;
        for never in transcript.recipe.nevers() {
            if let Some(rows) = server.finds(never).ok().filter(|rows| !rows.is_empty()) {
                transcript.found.push((never.name.clone(), Sql::new(&never.query, &[]), rows));
            }
        }
        Some(transcript)
    }

    /// Finds the last call that committed although another call had changed the data that it relied on.
    pub fn race(&self) -> Option<Race> {
        self.history.race(&self.recipe)
    }

    /// Finds the step and the line where a race's rival released a lock too early: after its write, but before both its
    /// commit and the other call's read.
    pub fn early_unlock(&self, race: &Race) -> Option<(usize, u32)> {
        let (call, last) = (race.rival.call, race.rival.step.min(race.read.step));
        let in_redis = self.unlocks.iter().rfind(|(whose, step)| *whose == call && *step < last);
        let in_redis = in_redis.and_then(|(_, step)| {
            Some((*step, self.recipe.unlock_after(call, race.rival_write.sql.line())?))
        });
        let advisory = self.history.advisory_unlock(call, last);
        let unlock = in_redis.or(advisory.map(|unlock| (unlock.step, unlock.sql.line())));
        unlock.filter(|(step, _)| *step > race.rival_write.step)
    }

    /// Tells whether the transcript shows a `BEGIN` that is not in the SQL file.
    fn adds_begin(&self) -> bool {
        self.turns.iter().any(|(_, turn)| turn.is_implied("BEGIN"))
    }

    fn has_statement(&self, test: &dyn Fn(&Sql) -> bool) -> bool {
        self.turns.iter().any(
            |(_, turn)| matches!(turn, Turn::Answered(sql, _) | Turn::Waits(sql, _) if test(sql)),
        )
    }

    /// Tells whether a statement has the name of a table or a column in double quotes.
    fn quotes_names(&self) -> bool {
        let is_name = |word: &str| {
            self.recipe.schema.tables.iter().any(|table| {
                table.name.eq_ignore_ascii_case(word)
                    || table.columns.iter().any(|column| column.name.eq_ignore_ascii_case(word))
            })
        };
        self.has_statement(&|sql| sql.to_string().split('"').any(is_name))
    }

    /// Lists the values in all results.
    fn values(&self) -> impl Iterator<Item = &Datum> {
        let results = self.turns.iter().filter_map(|(_, turn)| match turn {
            Turn::Answered(_, Answer::Rows(rows)) | Turn::GoesOn(_, Answer::Rows(rows)) => {
                Some(rows)
            }
            _ => None,
        });
        results.chain(self.found.iter().map(|(.., rows)| rows)).flatten().flatten()
    }

    fn follow(&mut self, world: &mut World, step: &Step, rng: &mut Rng) -> Option<()> {
        let before = world.clone();
        self.steps += 1;
        let outcome = world.apply(step, rng).ok()?;
        let sent = outcome.sent.iter().map(|sent| (sent.at.to, &sent.message));
        let sent: Vec<_> =
            sent.chain(outcome.unsent.iter().map(|(to, lost)| (*to, lost))).collect();
        self.note_faults(&before, step.action, world);
        if let Some(timer) = &outcome.fired {
            self.note_pick(&before, &timer.words().name);
        }
        match &outcome.arrived {
            Some((at, message, Fate::Handled)) => {
                let reply = sent.iter().find(|(to, _)| *to == at.from).map(|(_, reply)| *reply);
                self.note_request(at.from, message, reply, world);
            }
            Some((at, ..)) if at.to.index() < self.recipe.calls() => {
                self.turns.push((at.to.index(), Turn::LosesReply));
            }
            Some((at, ..)) => self.turns.push((at.from.index(), Turn::LosesRequest)),
            None => self.note_lost_locks(&before, world),
        }
        for (app, message) in sent {
            let Some(Reply::Answer(_, answer)) = message.get() else { continue };
            if matches!(answer, Answer::Failed(why) if why.is_deadlock()) {
                let victims = memory::<Memory>(&before)?.server.deadlocked();
                self.has_rare_victim |= victims.first() != Some(&session(app));
            }
            let (call, answer) = (app.index(), answer.clone());
            let mut picked = Vec::new();
            for pick in self.picked.iter_mut().filter(|pick| pick.call == call && pick.is_open) {
                picked.push(pick.row.clone());
                pick.is_open = false;
            }
            if let Some(sql) = self.note_answer(call, answer.clone())
                && let [Some(old), Some(new)] = [&before, &*world].map(stored)
            {
                self.history.note(
                    Executed { call, step: self.steps, sql, answer, picked },
                    old,
                    new,
                );
            }
        }
        self.note_closed_sessions(&before, world, false);
        self.has_race |= memory::<Memory>(world).is_some_and(|now| now.server.runnable().len() > 1);
        Some(())
    }

    /// Notes the row that a timer picks, if it is such a one.
    fn note_pick(&mut self, before: &World, timer: &str) -> Option<()> {
        let number: usize = timer.strip_prefix(PICK)?.parse().ok()?;
        let server = &memory::<Memory>(before)?.server;
        let call = app_of(server.undecided()?.0).index();
        let row = server.candidates().into_iter().nth(number - 1)?;
        self.picked.push(Picked { call, step: self.steps, row, is_open: true });
        Some(())
    }

    fn apps(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.recipe.calls() as u8).map(NodeId)
    }

    fn note_faults(&mut self, before: &World, action: Action, after: &World) {
        for app in self.apps() {
            let is_up =
                |world: &World| world.node(app).and_then(|node| node.life.process()).is_some();
            let attempt =
                |world: &World| Some(world.node(app)?.disk.read().get::<Request>()?.attempt);
            if action == Action::Pause(app) {
                self.turns.push((app.index(), Turn::Pauses));
            } else if is_up(before) && !is_up(after) {
                self.turns.push((app.index(), Turn::Crashes));
            } else if attempt(after) > attempt(before).max(Some(1)) {
                self.turns.push((app.index(), Turn::BeginsAgain));
            }
        }
        self.note_closed_sessions(before, after, true);
    }

    /// Notes the connections that a step has ended. Call it with `is_up` true before noting the step's statements, and
    /// with false after them: the database closes a session before it executes anything, but crashes afterwards.
    fn note_closed_sessions(&mut self, before: &World, after: &World, is_up: bool) {
        for app in self.apps() {
            let [old, new] =
                [before, after].map(|world| memory::<Memory>(world)?.connections.get(&app));
            if old.is_some() && old != new && memory::<Memory>(after).is_some() == is_up {
                self.turns.push((app.index(), Turn::Disconnects));
            }
        }
    }

    fn note_lost_locks(&mut self, before: &World, after: &World) {
        let [old, new] = [before, after]
            .map(|world| memory(world).map(super::redis::Memory::locks).unwrap_or_default());
        let lost = old.into_iter().filter(|lock| !new.contains(lock));
        self.turns.extend(lost.map(|(name, app)| (app.index(), Turn::LosesLock(name))));
    }

    /// Notes a request that has arrived. A statement counts as waiting until its answer is noted.
    fn note_request(
        &mut self,
        app: NodeId,
        request: &Message,
        reply: Option<&Message>,
        after: &World,
    ) {
        let mut note = |turn| self.turns.push((app.index(), turn));
        match (request.get(), reply.and_then(|reply| reply.get())) {
            (Some(Locking::Lock(_, name, _)), Some(Locking::Reply(_, reply))) => {
                let turn =
                    if *reply == redis::Reply::NIL { Turn::FindsLocked } else { Turn::Locks };
                note(turn(name.clone()));
            }
            (Some(Locking::Unlock(_, name, _)), _) => {
                note(Turn::Unlocks(name.clone()));
                self.unlocks.push((app.index(), self.steps));
            }
            _ => {}
        }
        if let Some(Query { statements, .. }) = request.get()
            && let Some((last, opening)) = statements.split_last()
            && !matches!(reply.and_then(|reply| reply.get()), Some(Reply::Closed(_)))
        {
            for sql in opening {
                note(Turn::Answered(sql.clone(), Answer::Done(sql.keyword(), None)));
            }
            let holders = memory::<Memory>(after).map(|now| now.server.waits_for(session(app)));
            let holders = holders.into_iter().flatten().map(|holder| app_of(holder).index());
            note(Turn::Waits(last.clone(), holders.collect()));
        }
    }

    /// Notes the answer to a call's waiting statement, and returns that statement.
    fn note_answer(&mut self, call: usize, answer: Answer) -> Option<Sql> {
        let mut turns = self.turns.iter().rev().enumerate();
        let (later, sql) = turns.find_map(|(later, turn)| match turn {
            (whose, Turn::Waits(sql, _)) if *whose == call => Some((later, sql.clone())),
            _ => None,
        })?;
        if later == 0 {
            self.turns.pop();
            // Show a snapshot as its own turn only if another turn separates it from its statement.
            self.turns.pop_if(|(whose, turn)| *whose == call && turn.is_snapshot());
            self.turns.push((call, Turn::Answered(sql.clone(), answer)));
            self.fold_autocommit(call);
        } else {
            self.turns.push((call, Turn::GoesOn(sql.clone(), answer)));
        }
        Some(sql)
    }

    /// Removes the implicit `BEGIN` and `COMMIT` around an autocommit write, if no other turn came between them.
    fn fold_autocommit(&mut self, call: usize) {
        if let Some(last @ [(_, begin), (_, Turn::Answered(write, _)), (_, commit)]) =
            self.turns.last_chunk()
            && last.iter().all(|(whose, _)| *whose == call)
            && begin.is_implied("BEGIN")
            && write.writes()
            && !write.goes_on()
            && commit.is_implied("COMMIT")
        {
            self.turns.pop();
            self.turns.remove(self.turns.len() - 2);
        }
    }
}

impl Turn {
    fn is_snapshot(&self) -> bool {
        matches!(self, Turn::Answered(sql, _) if sql.is_snapshot())
    }

    /// Tells whether this turn is a successful `keyword` statement that is implicit, not written in the SQL file.
    fn is_implied(&self, keyword: &str) -> bool {
        matches!(self, Turn::Answered(sql, Answer::Done(tag, _)) if *tag == keyword && sql.command.step.is_none())
    }
}

fn stored(world: &World) -> Option<&Server> {
    disks::<Stored>(world).next().map(|stored| &stored.server)
}

/// Finds the memory of the database or of Redis. Returns `None` if that node is down.
fn memory<T: 'static>(world: &World) -> Option<&T> {
    world.nodes().find_map(|(_, node)| node.life.process()?.memory.get())
}
