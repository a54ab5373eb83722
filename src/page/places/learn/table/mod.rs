//! The tables that replace a home screen: a chapter's designs in Learn, and an arena's protocols in
//! the Playground. The worker computes them (`lab::designs`, `lab::table`), and each cell opens a
//! run.

mod grid;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use std::rc::Rc;

use faultline_engine::catalog::Arena;
use faultline_engine::words::{Lang, Text};
use faultline_lab::ask::Report;
use faultline_lab::sheet::{self, Sheet};
use faultline_lessons::chapters::{CHAPTERS, Chapter};

use crate::page::player::run::{self, Run};
use crate::page::shell::place::{Place, Screen};
use crate::page::shell::route::Route;
use crate::page::shell::scripts;
use crate::page::state::{Act, State};

pub(crate) const DESIGNS: Text = Text::new("Which design, when?", "方案怎么选？");

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum TableSubject {
    Designs(&'static Chapter),
    Protocols(&'static Arena),
}

impl TableSubject {
    fn id(self) -> &'static str {
        match self {
            TableSubject::Designs(chapter) => chapter.id,
            TableSubject::Protocols(arena) => arena.id,
        }
    }

    pub(crate) fn route(self) -> Route {
        match self {
            TableSubject::Designs(chapter) => Route::Table(chapter),
            TableSubject::Protocols(arena) => Route::Protocols(arena),
        }
    }

    pub(crate) fn title(self) -> Text {
        match self {
            TableSubject::Designs(_) => DESIGNS,
            TableSubject::Protocols(arena) => arena.trials.title,
        }
    }

    pub(crate) fn chapter(self) -> Option<&'static Chapter> {
        match self {
            TableSubject::Designs(chapter) => Some(chapter),
            TableSubject::Protocols(arena) => {
                CHAPTERS.iter().find(|chapter| chapter.arenas.contains(&arena))
            }
        }
    }
}

#[derive(Clone, Default, PartialEq)]
pub(crate) struct Tables {
    /// The tables opened during this visit, most recent last. They are kept so that no table is computed twice.
    opened: Vec<Table>,
    /// Whether the most recent table is shown instead of its home screen.
    pub(crate) hides_home: bool,
}

#[derive(Clone, PartialEq)]
pub(crate) struct Table {
    subject: TableSubject,
    /// The number and the language of the request that computes the table.
    asked: Option<(u32, Lang)>,
    sheet: Rc<Sheet>,
    is_done: bool,
    /// The keys of the rows whose variants are shown.
    unfolded: Vec<String>,
    /// The run of the cell that was opened last.
    run: Option<Run>,
    /// The step of `run` that shows the cell's outcome.
    outcome_step: usize,
    /// The length of the undo history when `run` was opened. A longer history means that the user
    /// has changed the run.
    undo_depth: usize,
}

#[derive(Clone, PartialEq)]
pub(crate) enum TableMessage {
    /// Show or hide the variants of the row with this key.
    ToggleVariants(String),
    BackToRun,
}

impl Table {
    fn new(subject: TableSubject) -> Table {
        Table {
            subject,
            asked: None,
            sheet: Rc::default(),
            is_done: false,
            unfolded: Vec::new(),
            run: None,
            outcome_step: 0,
            undo_depth: 0,
        }
    }
}

impl Tables {
    /// Finds the table whose cell has opened a run.
    fn of_run(&self, run: &Run) -> Option<&Table> {
        self.opened.iter().find(|table| table.run.as_ref().is_some_and(|cell| cell.is(run)))
    }
}

impl State {
    /// Returns the table that is on the screen.
    pub(crate) fn table(&self) -> Option<&Table> {
        let table = self.tables.opened.last()?;
        let home = Screen { place: table.subject.route().place(), is_home: true };
        (self.tables.hides_home && self.screen == home).then_some(table)
    }

    pub(crate) fn table_shown(&self) -> Option<TableSubject> {
        Some(self.table()?.subject)
    }

    /// Returns the subject of the table that has opened the current run.
    pub(crate) fn table_of_run(&self) -> Option<TableSubject> {
        Some(self.tables.of_run(self.run())?.subject)
    }

    /// Finds the user's latest run in the arena whose table is shown.
    fn run_behind_table(&self) -> Option<&Run> {
        let TableSubject::Protocols(arena) = self.table_shown()? else { return None };
        self.recent_runs
            .iter()
            .rfind(|run| run.look().setup().entry.arena == arena && self.is_users_own(run))
    }

    /// Returns whether `run` was neither opened from a cell nor is a lesson at its cover.
    fn is_users_own(&self, run: &Run) -> bool {
        self.tables.of_run(run).is_none()
            && run.lesson_state().is_none_or(|lesson_state| lesson_state.number() > 0)
    }

    pub(crate) fn open_table(&mut self, subject: TableSubject) {
        self.make_way();
        self.go_home(subject.route().place());
        let known = self.tables.opened.extract_if(.., |table| table.subject == subject).next();
        self.tables.opened.push(known.unwrap_or_else(|| Table::new(subject)));
        self.tables.hides_home = true;
        // A cell's run may have the same address as the user's run. Back and a reload must find the user's run.
        if let Some(at) = self.run_behind_table().and_then(|run| self.index_of(run)) {
            self.recent_runs.retain(|run| self.tables.of_run(run).is_none());
            if self.runs[at].place == Place::Playground {
                self.show_run(at);
            }
        }
        self.ask_for_table();
    }

    #[inline(never)]
    pub(crate) fn update_table(&mut self, message: TableMessage) {
        match message {
            TableMessage::ToggleVariants(key) => {
                let Some(Table { unfolded, .. }) = self.tables.opened.last_mut() else { return };
                if unfolded.contains(&key) {
                    unfolded.retain(|other| *other != key);
                } else {
                    unfolded.push(key);
                }
            }
            TableMessage::BackToRun => {
                if let Some(at) = self.run_behind_table().and_then(|run| self.index_of(run)) {
                    self.show_run(at);
                    self.screen.is_home = false;
                }
            }
        }
    }

    /// Requests the shown table, unless it is already computed or being computed in the page's language.
    pub(crate) fn ask_for_table(&mut self) {
        let Some(&Table { subject, asked, is_done, .. }) = self.table() else { return };
        let stands = |(number, lang)| lang == self.lang && (is_done || number == self.lab.number());
        if asked.is_some_and(stands) {
            return;
        }
        self.ask_for_designs(subject.id());
        if let Some(table) = self.tables.opened.last_mut() {
            table.asked = Some((self.lab.number(), self.lang));
            table.is_done = false;
        }
    }

    /// Consumes a report that belongs to a table. Returns any other report unchanged.
    pub(crate) fn receive_table_report(&mut self, report: Report) -> Option<Report> {
        let has_asked =
            |table: &&mut Table| table.asked.is_some_and(|(number, _)| number == report.number);
        let Some(table) = self.tables.opened.iter_mut().find(has_asked) else {
            return Some(report);
        };
        table.sheet = Rc::new(report.sheet);
        table.is_done = report.is_done;
        if report.is_done {
            // The table's job may have cancelled the search for a challenge's par, so request that
            // search again.
            self.ask_for_par();
        }
        None
    }

    /// Opens a cell's run and plays it to its outcome. Replaces the previous cell's run, unless the
    /// user has changed that run.
    pub(crate) fn open_cell(&mut self, cell: sheet::Place) {
        let mine = self
            .recent_runs
            .iter()
            .rfind(|run| run.place == self.screen.place && self.is_users_own(run));
        let Some(table) = self.tables.opened.last_mut() else { return };
        let Some(script) = table.sheet.runs.get(cell.run as usize) else { return };
        let Ok((mut run, _)) = scripts::open(self.lang, script) else { return };
        table.outcome_step = cell.step as usize;
        run.change(|timeline| run::go_to(timeline, table.outcome_step));
        if let Some(mine) = mine {
            run.return_to_on_undo(mine);
        }
        let undo_depth = std::mem::replace(&mut table.undo_depth, run.earlier.len());
        let before = table.run.replace(run.clone()).and_then(|run| self.index_of(&run));
        match before.filter(|at| self.runs[*at].earlier.len() == undo_depth) {
            Some(at) => {
                self.replace_run(at, run);
                self.show_run(at);
            }
            None => self.open(run),
        }
        self.screen.is_home = false;
        self.fit = true;
        self.perform(Act::Seek(if self.still { cell.step as usize } else { 0 }));
        self.playing = !self.still;
        self.to_beat = false;
    }

    /// Returns the number of steps left to a cell's outcome. Returns `None` after the outcome, or
    /// if the shown run is not a cell's unchanged run.
    pub(crate) fn steps_to_cell_outcome(&self) -> Option<usize> {
        let table = self.tables.of_run(self.run())?;
        if self.run().earlier.len() > table.undo_depth {
            return None;
        }
        table.outcome_step.checked_sub(self.run().look().position())
    }
}
