//! Follows a run through its listings: the lines that each step runs, and where that leaves each machine.

use std::rc::Rc;

use faultline_arenas::actor::Cursor;
use faultline_arenas::ledger::Claim;
use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_arenas::wallet::observer::{Lookup, Observer, Trail, committed_value};
use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::run::branch::Entry;
use faultline_kernel::{Action, NodeId};

use super::cue::{capture, matches};
use super::{Line, LineId, Listing, Listings, Mark, facts};

/// The history of every machine's badge (its current line) in one branch of a run.
/// Each step is processed once, so moving the playhead is only a lookup.
pub struct Tracker {
    listings: Rc<Listings>,
    setup: Setup,
    names: Vec<String>,
    /// The source of the statements that each step runs. `None` unless the listings are SQL.
    observer: Option<Observer>,
    /// The steps that have been read, and the world after them.
    log: Vec<Entry>,
    world: Simulation,
    /// For each node: its positions, each with the step from which it holds.
    positions: Vec<Vec<(usize, ListingPosition)>>,
    /// The lines that ran, each with its step, in order.
    ran: Vec<(usize, LineId)>,
}

/// A machine's place in its listing. A paused or crashed machine keeps it; a restart clears it.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ListingPosition {
    /// The index of the line that has the machine's badge.
    pub line: Option<usize>,
    /// Whether the machine's task has ended at `line`. Its readings then no longer change.
    pub has_ended: bool,
    /// Whether `line` has yet to run, so that a scheduler may choose it.
    pub(crate) is_ready: bool,
    pub readings: Vec<Reading>,
}

/// A value that a machine has read.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Reading {
    /// The index of the line that read the value.
    pub line: usize,
    pub name: String,
    pub value: String,
    /// Whether the value is out of date. The machine's own request does not make it stale.
    pub is_stale: bool,
    /// The cue that matches while the value is stale.
    stale_if: Option<String>,
    /// In SQL, the query that checks whether the value is stale.
    /// It is dropped when the machine's own commit changes the result.
    pub lookup: Option<Lookup>,
    /// The latest result of `lookup` on the committed rows.
    pub truth: Option<String>,
}

impl Tracker {
    pub fn new(run: &Timeline) -> Tracker {
        Tracker::with(Listings::of(run.setup()), run)
    }

    pub(super) fn with(listings: Listings, run: &Timeline) -> Tracker {
        let names = run.world().names();
        Tracker {
            listings: Rc::new(listings),
            setup: run.setup().clone(),
            positions: vec![vec![(0, ListingPosition::default())]; names.len()],
            names,
            observer: Observer::of(run.setup().entry, &run.setup().settings),
            log: Vec::new(),
            world: run.branch().world(0),
            ran: Vec::new(),
        }
    }

    pub fn setup(&self) -> &Setup {
        &self.setup
    }

    pub fn listings(&self) -> &Rc<Listings> {
        &self.listings
    }

    /// Reads a run of the same setup up to step `until`, but at most `budget` new steps. Returns whether it got there.
    pub fn follow(&mut self, run: &Timeline, until: usize, budget: usize) -> bool {
        let log = run.branch().log();
        let common = self.log.iter().zip(log).take_while(|(read, taken)| read == taken).count();
        if common < self.log.len() {
            self.log.truncate(common);
            self.world = run.branch().world(common);
            self.ran.retain(|(step, _)| *step <= common);
            for positions in &mut self.positions {
                positions.retain(|(step, _)| *step <= common);
            }
        }
        let until = if self.listings.roles.is_empty() { 0 } else { until.min(log.len()) };
        for entry in log[..until].iter().skip(common).take(budget) {
            let rng = &mut self.setup.rng(self.log.len() + 1);
            self.log.push(*entry);
            let sql = self.observer.as_ref().map(|observer| (observer, self.world.clone()));
            if let Ok(record) = self.world.apply(&entry.step, rng) {
                let trail = sql.map(|(observer, before)| {
                    observer.trail(before.world(), &record, self.world.world()).unwrap_or_default()
                });
                self.move_badge(&record, trail);
                self.judge_readings(&record, run.index().claims(self.log.len()));
            }
        }
        self.log.len() >= until
    }

    /// Returns a machine's position after a step that has been read.
    pub fn position(&self, node: NodeId, step: usize) -> &ListingPosition {
        let positions = &self.positions[node.index()];
        &positions[positions.partition_point(|(since, _)| *since <= step) - 1].1
    }

    /// Lists the lines that a step ran.
    pub fn lines_at(&self, step: usize) -> impl Iterator<Item = LineId> + '_ {
        let from = self.ran.partition_point(|(at, _)| *at < step);
        self.ran[from..].iter().take_while(move |(at, _)| *at == step).map(|(_, line)| *line)
    }

    /// Lists the lines that a step ran. A server has no listing, so for its step these are the lines that sent the request.
    pub fn lines_behind(&self, run: &Timeline, step: usize) -> impl Iterator<Item = LineId> + '_ {
        let request = run.index().arrival(step);
        let request = request.filter(|message| self.listings.role_of(message.to).is_none());
        self.lines_at(request.map_or(step, |request| request.sent as usize))
    }

    /// Lists the steps read so far that ran `line`.
    pub fn steps_of(&self, line: LineId) -> impl Iterator<Item = usize> + '_ {
        self.ran.iter().filter(move |(_, ran)| *ran == line).map(|(step, _)| *step)
    }

    /// Lists the facts of a node's state after the last step that was read.
    pub(super) fn state_of(&self, id: NodeId) -> Vec<String> {
        facts::of_node(&self.world, id)
    }

    fn set_position(&mut self, node: NodeId, position: ListingPosition) {
        let step = self.log.len();
        if position != *self.position(node, step) {
            self.positions[node.index()].push((step, position));
        }
    }

    fn move_badge(&mut self, record: &StepRecord, trail: Option<Trail>) {
        let Some(node) = record.node else { return };
        let Some(role) = self.listings.role_of(node) else { return };
        let (listing, step) = (&self.listings.roles[role], self.log.len());
        let mut position = match record.step.action {
            Action::Restart(_) => ListingPosition::default(),
            _ => self.position(node, step).clone(),
        };
        let has_crashed = matches!(record.step.action, Action::Crash { .. })
            || record.crashed_mid_step().is_some();
        let is_program = listing.is_of_a_program();
        let mut facts = facts::of_step(record, &self.names);
        let ran = if facts.is_empty() || is_program && has_crashed {
            Vec::new()
        } else if let Some(trail) = trail {
            position.follow_trail(listing, self.world.cursor(node), trail)
        } else if is_program {
            position.follow_cursor(listing, self.world.cursor(node), !record.sent.is_empty())
        } else if let Some(last) = record.sent.last()
            && record.crashed_saving
        {
            let to = format!("to {}", self.names[last.at.to.index()]);
            position.stop_at_send(listing, facts, [facts::sends(&last.text), to])
        } else if let Some(unsent) = record.unsent.first() {
            let to = format!("to {}", self.names[unsent.to.index()]);
            position.stop_at_send(listing, facts, [facts::sends(&unsent.words.wire), to])
        } else {
            facts.extend(self.state_of(node));
            position.follow_cues(listing, &facts, &self.names[node.index()])
        };
        if has_crashed {
            position.readings.clear();
            position.is_ready = false;
        }
        self.ran.extend(ran.into_iter().map(|line| (step, LineId { role, line })));
        self.set_position(node, position);
    }

    /// Marks the readings that are no longer true after a step.
    fn judge_readings(&mut self, record: &StepRecord, claims: &[Claim]) {
        let sender = record.arrived.as_ref().map(|arrival| arrival.at.from);
        let mut world = None;
        for node in (0..).map(NodeId).take(self.names.len()) {
            let Some((since, position)) = self.positions[node.index()].last() else { continue };
            // A task's last step can read a value that is out of date already.
            if position.has_ended && *since < self.log.len() || position.readings.is_empty() {
                continue;
            }
            let mut position = position.clone();
            for reading in &mut position.readings {
                reading.ask_again(&self.world, sender == Some(node));
                let Some(cue) = &reading.stale_if else { continue };
                let world =
                    world.get_or_insert_with(|| facts::of_world(&self.world, &self.names, claims));
                let is_stale = capture(cue, world).is_some();
                if is_stale && !reading.is_stale && sender == Some(node) {
                    reading.stale_if = None;
                } else {
                    reading.is_stale = is_stale;
                }
            }
            self.set_position(node, position);
        }
    }
}

impl Reading {
    /// Compares a value from a `SELECT` with the committed rows.
    /// `is_own` tells whether the step handled a request of the machine that read the value.
    fn ask_again(&mut self, world: &Simulation, is_own: bool) {
        let Some(lookup) = &self.lookup else { return };
        let truth = committed_value(world.world(), lookup);
        if truth.is_none() || is_own && truth != self.truth {
            self.lookup = None;
        } else {
            self.is_stale = truth.as_ref() != Some(&self.value);
            self.truth = truth;
        }
    }
}

impl ListingPosition {
    /// Updates the position from the cues that match a step's facts. Returns the lines that ran.
    fn follow_cues(&mut self, listing: &Listing, facts: &[String], me: &str) -> Vec<usize> {
        if listing.unlisted.iter().any(|(mark, cue)| *mark == Mark::Ends && cue.fits(facts)) {
            self.readings.retain(|reading| reading.is_stale);
            self.line = None;
            self.has_ended = !self.readings.is_empty();
        }
        let mut marks = Vec::new();
        for (index, line) in listing.lines.iter().enumerate() {
            let fitting = line.cues.iter().filter(|(_, cue)| cue.fits(facts));
            marks.extend(fitting.map(|(mark, _)| (*mark, index)).max());
        }
        if let Some(&(mark, line)) = marks.iter().max().filter(|(mark, _)| *mark != Mark::Aside) {
            let starts_over =
                mark == Mark::Waits && marks.iter().any(|(mark, _)| *mark == Mark::Ends);
            if self.has_ended || starts_over {
                self.readings.clear();
            }
            self.line = Some(line);
            self.has_ended = mark == Mark::Ends;
        }
        let ran: Vec<usize> = marks.into_iter().map(|(_, line)| line).collect();
        self.readings.retain(|reading| !ran.contains(&reading.line));
        for (name, _) in listing.forgets.iter().filter(|(_, cue)| cue.fits(facts)) {
            self.readings.retain(|reading| matches(name, &reading.name).is_none());
        }
        for (index, line) in listing.lines.iter().enumerate() {
            for variable in &line.variables {
                let Some(captured) = capture(variable.read.text, facts) else { continue };
                let fill = |text: &str| text.replace("{}", captured).replace("{me}", me);
                let stale_if = variable.stale.map(|cue| fill(cue.text));
                self.read(index, variable.name.into(), fill(variable.value)).stale_if = stale_if;
            }
        }
        ran
    }

    /// Moves to the line of the send at which a crash has struck. `message` has the facts of that send.
    fn stop_at_send(
        &mut self,
        listing: &Listing,
        mut facts: Vec<String>,
        message: [String; 2],
    ) -> Vec<usize> {
        let ran = self.follow_cues(listing, &facts, "");
        facts.extend_from_slice(&message);
        // The crash also loses the events and timers after the send, so use the cue with the fewest mismatches.
        let misses = |(index, line): (usize, &Line)| {
            let declaring = line.cues.iter().filter(|(_, cue)| cue.declares(&message[0]));
            Some((declaring.map(|(_, cue)| cue.misses(&facts)).min()?, index))
        };
        let sending =
            listing.lines.iter().enumerate().filter_map(misses).min().map(|(_, line)| line);
        self.line = sending.or(self.line);
        self.has_ended = false;
        ran
    }

    /// Moves along a step's SQL, to the statement that comes next or waits. Returns the lines that ran.
    fn follow_trail(
        &mut self,
        listing: &Listing,
        cursor: Option<Cursor>,
        trail: Trail,
    ) -> Vec<usize> {
        if trail.is_first {
            *self = ListingPosition::default();
        }
        for assignment in trail.assignments {
            let Some(line) = listing.numbered(assignment.line) else { continue };
            self.read(line, assignment.name, assignment.value).lookup = assignment.lookup;
        }
        let ran: Vec<usize> =
            trail.lines.iter().filter_map(|line| listing.numbered(*line)).collect();
        let next = cursor.as_ref().and_then(|cursor| listing.numbered(cursor.line));
        self.line = next.or(ran.last().copied()).or(self.line);
        self.has_ended = cursor.is_none() && self.line.is_some();
        self.is_ready = cursor.is_some_and(|cursor| cursor.is_ready);
        ran
    }

    /// Moves to the line that a Python program reports. Returns the lines that ran.
    fn follow_cursor(
        &mut self,
        listing: &Listing,
        cursor: Option<Cursor>,
        has_sent: bool,
    ) -> Vec<usize> {
        let Some(cursor) = cursor else {
            self.has_ended = self.line.is_some();
            return Vec::new();
        };
        if self.has_ended {
            *self = ListingPosition::default();
        }
        let before = self.line;
        self.line = listing.numbered(cursor.line);
        let is = |reading: &Reading, (name, value): &(String, String)| {
            reading.name == *name && reading.value == *value
        };
        self.readings.retain(|reading| cursor.values.iter().any(|variable| is(reading, variable)));
        for variable in cursor.values {
            if !self.readings.iter().any(|reading| is(reading, &variable))
                && let Some(line) = listing.first_mention(&variable.0, before.unwrap_or(0))
            {
                self.read(line, variable.0, variable.1);
            }
        }
        if has_sent || before != self.line { Vec::from_iter(self.line) } else { Vec::new() }
    }

    fn read(&mut self, line: usize, name: String, value: String) -> &mut Reading {
        self.readings.retain(|reading| reading.name != name);
        let last = self.readings.len();
        self.readings.push(Reading { line, name, value, ..Reading::default() });
        &mut self.readings[last]
    }
}

impl Listing {
    /// Finds the listing's line for line `number` of the SQL or Python file.
    pub(super) fn numbered(&self, number: u32) -> Option<usize> {
        self.lines
            .iter()
            .position(|line| line.number == Some(number) || line.stands_for.contains(&number))
    }

    /// Finds the first line that has a variable's name as a word, beginning at `from` and wrapping around.
    fn first_mention(&self, name: &str, from: usize) -> Option<usize> {
        let is_between = |letter: char| !letter.is_alphanumeric() && letter != '_';
        let mentions =
            |line: &usize| self.lines[*line].code.split(is_between).any(|word| word == name);
        (from..self.lines.len()).chain(0..from).find(mentions)
    }
}
