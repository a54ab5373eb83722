//! Serializable snapshot isolation: who read what another wrote, and who must fail for it.
//!
//! A read marks its table; or an index, as if that had one page, and the rows found through it.
//! Source: `src/backend/storage/lmgr/README-SSI` and `predicate.c` of PostgreSQL 15.

use faultline_kernel::Rare;

use crate::Session;
use crate::server::answer::Fault;
use crate::server::plan::Plan;
use crate::server::rows::{Row, Spot, add};
use crate::server::run::{Attempt, Run, fail};

/// A predicate lock.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Mark {
    Table(usize),
    Index(usize, usize),
    Row(Spot),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Name {
    Open(Session),
    /// The place among the commits that are still remembered.
    Committed(usize),
}

/// The place of an open transaction in the order of commits.
const LAST: usize = usize::MAX;

impl Name {
    fn place(self) -> usize {
        match self {
            Name::Open(_) => LAST,
            Name::Committed(place) => place,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Version {
    table: usize,
    row: Row,
    /// Whether the write replaced this version, instead of making it.
    is_old: bool,
}

/// A serializable transaction that is open, or that overlaps one that is.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Watched {
    name: Name,
    /// The number of remembered commits that its snapshot includes.
    saw: usize,
    reads: Vec<Mark>,
    writes: Vec<Version>,
    /// Whether it has written at all. A rollback to a savepoint does not make it read-only again.
    has_written: bool,
    /// Whether it fails at its next read, write or commit.
    is_doomed: bool,
    /// Whether it committed after a writer that it did not see.
    is_pivot: bool,
    /// For a pivot, the commits that a `READ ONLY` snapshot must include to have the first such writer.
    harms_from: Rare<usize>,
    /// Whether it was declared `READ ONLY`. Others count as that only once they commit.
    is_read_only: Rare<bool>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Dependencies {
    /// Sorted by name.
    watched: Vec<Watched>,
    /// Pairs of a reader and a writer that it did not see.
    edges: Vec<(Name, Name)>,
}

impl Dependencies {
    fn get(&self, name: Name) -> Option<&Watched> {
        self.watched.iter().find(|watched| watched.name == name)
    }

    fn get_mut(&mut self, name: Name) -> Option<&mut Watched> {
        self.watched.iter_mut().find(|watched| watched.name == name)
    }

    fn commits(&self) -> usize {
        self.watched.iter().filter(|watched| watched.name.place() < LAST).count()
    }

    fn watch(&mut self, watched: Watched) {
        self.watched
            .insert(self.watched.partition_point(|other| other.name < watched.name), watched);
    }

    pub(crate) fn begin(&mut self, session: Session, is_read_only: bool) {
        let (name, saw) = (Name::Open(session), self.commits());
        self.watch(Watched {
            name,
            saw,
            reads: Vec::new(),
            writes: Vec::new(),
            has_written: false,
            is_doomed: false,
            is_pivot: false,
            harms_from: Rare(0),
            is_read_only: Rare(is_read_only),
        });
    }

    /// Fails if the transaction is doomed.
    pub(in crate::server) fn check(&self, session: Session) -> Attempt<()> {
        match self.get(Name::Open(session)) {
            Some(watched) if watched.is_doomed => fail(Fault::Dependencies, ""),
            _ => Ok(()),
        }
    }

    pub(crate) fn versions(&self, session: Session) -> usize {
        self.get(Name::Open(session)).map_or(0, |watched| watched.writes.len())
    }

    pub(crate) fn forget_versions(&mut self, session: Session, kept: usize) {
        if let Some(watched) = self.get_mut(Name::Open(session)) {
            watched.writes.truncate(kept);
        }
    }

    pub(super) fn note_versions(
        &mut self,
        session: Session,
        table: usize,
        old: Option<&Row>,
        new: Option<&Row>,
    ) {
        let Some(watched) = self.get_mut(Name::Open(session)) else { return };
        watched.has_written = true;
        for (row, is_old) in [(old, true), (new, false)] {
            watched.writes.extend(row.map(|row| Version { table, row: row.clone(), is_old }));
        }
    }

    /// Lists the transactions that pass `test`, among those that the session's snapshot lacks.
    fn unseen(&self, session: Session, test: &dyn Fn(&Watched) -> bool) -> Vec<Name> {
        let Some(own) = self.get(Name::Open(session)) else { return Vec::new() };
        let is_unseen = |other: &Watched| other.name != own.name && other.name.place() >= own.saw;
        let found =
            self.watched.iter().filter(|other| !other.is_doomed && is_unseen(other) && test(other));
        found.map(|other| other.name).collect()
    }

    /// Tells whether two edges in a row can be part of a cycle: their far end committed first.
    fn is_dangerous(&self, first: Name, pivot: Name, last: Name) -> bool {
        let is_harmless = self.get(first).is_none_or(|reader| {
            let only_reads = reader.is_read_only.0 || first.place() < LAST && !reader.has_written;
            reader.is_doomed || only_reads && last.place() >= reader.saw
        });
        last.place() < pivot.place() && last.place() <= first.place() && !is_harmless
    }

    fn doom(&mut self, name: Name) {
        if let Some(watched) = self.get_mut(name) {
            watched.is_doomed = true;
        }
    }

    /// Adds an edge that a statement of `session` has found.
    fn depend(&mut self, session: Session, reader: Name, writer: Name) -> Attempt<()> {
        if self.edges.contains(&(reader, writer)) {
            return Ok(());
        }
        let saw = self
            .get(reader)
            .filter(|reader| reader.is_read_only.0)
            .map_or(LAST, |reader| reader.saw);
        let is_dangerous =
            self.get(writer).is_some_and(|writer| writer.is_pivot && saw >= writer.harms_from.0)
                || self.edges.iter().any(|&(from, to)| {
                    from == writer && self.is_dangerous(reader, writer, to)
                        || to == reader && self.is_dangerous(from, reader, writer)
                });
        if is_dangerous && (writer == Name::Open(session) || writer.place() < LAST) {
            // Only the statement fails: after a rollback to a savepoint, the transaction can commit.
            return fail(Fault::Dependencies, "");
        } else if is_dangerous {
            self.doom(writer);
        }
        add(&mut self.edges, (reader, writer));
        Ok(())
    }

    pub(crate) fn end(&mut self, session: Session, commits: bool) {
        let (open, committed) = (Name::Open(session), Name::Committed(self.commits()));
        let missed = self.edges.iter().filter(|(from, _)| *from == open);
        let first_missed = missed.map(|(_, to)| to.place()).min().unwrap_or(LAST);
        let has_read_only = self.watched.iter().any(|watched| watched.is_read_only.0);
        let Some(own) = self.get_mut(open) else { return };
        own.is_pivot = first_missed < LAST;
        if own.is_pivot && has_read_only {
            own.harms_from.0 = first_missed + 1;
        }
        self.rename(&|name| if name == open { commits.then_some(committed) } else { Some(name) });
        for (first, pivot) in self.edges.clone() {
            if self.edges.contains(&(pivot, committed))
                && self.is_dangerous(first, pivot, committed)
            {
                self.doom(pivot);
            }
        }
        // Commits that every open snapshot includes can be forgotten.
        let open = self.watched.iter().filter(|watched| watched.name.place() == LAST);
        let past = open.map(|watched| watched.saw).min().unwrap_or(LAST);
        self.rename(&|name| match name {
            Name::Committed(place) => place.checked_sub(past).map(Name::Committed),
            Name::Open(_) => Some(name),
        });
        for watched in &mut self.watched {
            watched.saw = watched.saw.saturating_sub(past);
            watched.harms_from.0 = watched.harms_from.0.saturating_sub(past);
        }
    }

    /// Renames transactions, and forgets those that get no name.
    fn rename(&mut self, renamed: &dyn Fn(Name) -> Option<Name>) {
        let Dependencies { watched, edges } = std::mem::take(self);
        for watched in watched {
            if let Some(name) = renamed(watched.name) {
                self.watch(Watched { name, ..watched });
            }
        }
        for (reader, writer) in edges {
            if let Some(edge) = renamed(reader).zip(renamed(writer)) {
                add(&mut self.edges, edge);
            }
        }
    }
}

impl Run<'_> {
    /// Marks what a scan of the `visible` rows reads, and finds the writes that it misses.
    pub(super) fn note_read(&mut self, table: usize, plan: &Plan, visible: &[Row]) -> Attempt<()> {
        let (schema, session) = (self.schema, self.session);
        let is_met = |row: &Row| {
            let entry = schema.indexed(table, plan.index, row);
            plan.prefixes.iter().any(|prefix| plan.side(&entry, prefix).is_eq())
        };
        if plan.prefixes.is_empty() {
            return Ok(());
        }
        let mut marks = vec![if plan.scans_everything() {
            Mark::Table(table)
        } else {
            Mark::Index(table, plan.index)
        }];
        for row in visible.iter().filter(|row| is_met(row)) {
            self.server.dependencies.check(session)?;
            let key = schema.key(table, row);
            if !plan.scans_everything() && !self.own().work.writes.contains_key(&key) {
                marks.push(Mark::Row(key));
            }
        }
        let dependencies = &mut self.server.dependencies;
        // A doomed transaction also fails at a version that it passes without seeing it.
        let mut versions = dependencies.watched.iter().flat_map(|watched| &watched.writes);
        if versions.any(|it| it.table == table && is_met(&it.row)) {
            dependencies.check(session)?;
        }
        if let Some(own) = dependencies.get_mut(Name::Open(session)) {
            marks.into_iter().for_each(|mark| add(&mut own.reads, mark));
        }
        let is_missed = |it: &Version| {
            it.table == table && is_met(&it.row) && (!it.is_old || visible.contains(&it.row))
        };
        for writer in dependencies.unseen(session, &|other| other.writes.iter().any(is_missed)) {
            dependencies.depend(session, Name::Open(session), writer)?;
        }
        Ok(())
    }

    /// Finds the readers whose marks a write touches.
    pub(super) fn note_write(&mut self, marks: &[Mark]) -> Attempt<()> {
        let (dependencies, session) = (&mut self.server.dependencies, self.session);
        dependencies.check(session)?;
        let has_read = |other: &Watched| marks.iter().any(|mark| other.reads.contains(mark));
        for reader in dependencies.unseen(session, &has_read) {
            dependencies.depend(session, reader, Name::Open(session))?;
        }
        Ok(())
    }
}
