//! A chapter's table of designs, which Learn's home shows in place of the map. `lab::designs` computes it.

use std::rc::Rc;

use crate::lab::ask::Report;
use crate::lab::sheet::{self, Sheet};
use crate::lessons::chapters::Chapter;
use crate::page::place::{Place, Screen};
use crate::page::run::Run;
use crate::page::scripts;
use crate::page::state::{Act, State};
use crate::words::{Lang, Text};

pub(crate) const TITLE: Text = Text::new("Which design, when?", "方案怎么选？");

/// The table that was opened last.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Table {
    chapter: Option<&'static Chapter>,
    pub(crate) hides_map: bool,
    /// The number and the language of the ask for it.
    asked: Option<(u32, Lang)>,
    pub(super) sheet: Rc<Sheet>,
    pub(super) is_done: bool,
    /// The run of the cell that was opened last.
    run: Option<Run>,
    /// The step of that run that shows the cell's outcome.
    outcome_step: usize,
}

impl State {
    /// Returns the chapter whose table is on the screen.
    pub(crate) fn table_shown(&self) -> Option<&'static Chapter> {
        let is_home = self.screen == Screen { place: Place::Learn, is_home: true };
        if is_home && self.learn.table.hides_map { self.learn.table.chapter } else { None }
    }

    /// Returns the chapter whose table has opened the current run.
    pub(crate) fn table_of_run(&self) -> Option<&'static Chapter> {
        let table = &self.learn.table;
        if table.run.as_ref()?.is(self.run()) { table.chapter } else { None }
    }

    pub(crate) fn open_table(&mut self, chapter: &'static Chapter) {
        self.make_way();
        self.go_home(Place::Learn);
        let table = &mut self.learn.table;
        if !table.is_done || table.chapter.is_none_or(|last| last.id != chapter.id) {
            *table = Table { chapter: Some(chapter), ..Table::default() };
        }
        table.hides_map = true;
        self.ask_for_table();
    }

    /// Asks for the table on the screen, unless it is there or on its way in the page's language.
    pub(crate) fn ask_for_table(&mut self) {
        let Some(chapter) = self.table_shown() else { return };
        let Table { asked, is_done, .. } = self.learn.table;
        let stands = |(number, lang)| lang == self.lang && (is_done || number == self.lab.number());
        if !asked.is_some_and(stands) {
            self.ask_for_designs(chapter.id);
            self.learn.table.asked = Some((self.lab.number(), self.lang));
            self.learn.table.is_done = false;
        }
    }

    /// Takes the laboratory's report if it is about the table, and returns any other.
    pub(crate) fn receive_table_report(&mut self, report: Report) -> Option<Report> {
        let table = &mut self.learn.table;
        if table.asked.is_none_or(|(number, _)| number != report.number) {
            return Some(report);
        }
        table.sheet = Rc::new(report.sheet);
        table.is_done = report.is_done;
        if report.is_done {
            // The table may have displaced that search.
            self.ask_for_par();
        }
        None
    }

    /// Opens a cell's run and plays it to its outcome. It replaces the last cell's run, unless that was changed.
    pub(crate) fn open_cell(&mut self, cell: sheet::Place) {
        let Some(script) = self.learn.table.sheet.runs.get(cell.run as usize) else { return };
        let Ok((run, _)) = scripts::open(self.lang, script) else { return };
        let before = self.learn.table.run.replace(run.clone()).and_then(|run| self.index_of(&run));
        match before.filter(|at| self.runs[*at].earlier.is_empty()) {
            Some(at) => {
                self.replace_run(at, run);
                self.show_run(at);
            }
            None => self.open(run),
        }
        self.screen.is_home = false;
        self.fit = true;
        self.learn.table.outcome_step = cell.step as usize;
        self.perform(Act::Seek(if self.still { cell.step as usize } else { 0 }));
        self.playing = !self.still;
        self.to_beat = false;
    }

    /// Counts the steps to a cell's outcome. `None` past it, and in any run but the cell's unchanged one.
    pub(crate) fn steps_to_cell_outcome(&self) -> Option<usize> {
        if self.table_of_run().is_none() || !self.run().earlier.is_empty() {
            return None;
        }
        self.learn.table.outcome_step.checked_sub(self.run().look().position())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::Runner;
    use crate::lessons::chapters::CHAPTERS;
    use crate::page::message::Message;
    use crate::page::route::Route;
    use crate::page::state::LabAct;

    fn act(state: &mut State, act: Act) {
        state.update(Message::Act(act));
    }

    /// Delivers the last ask to a laboratory, and its first answer to the page.
    fn begin(state: &mut State) -> Runner {
        let mut runner = Runner::default();
        let answer = runner.ask(&state.lab.outgoing(0).last().unwrap()).unwrap();
        act(state, Act::Lab(LabAct::Answered(answer)));
        runner
    }

    #[test]
    fn every_chapter_has_a_table_at_its_address() {
        let mut state = State::new(Lang::En, true);
        for chapter in CHAPTERS {
            let address = format!("learn/{}/table", chapter.id);
            act(&mut state, Act::Follow(address.clone()));
            begin(&mut state);
            assert_eq!(state.route().to_string(), address);
            assert!(matches!(state.learn.table.sheet.blocks[1], sheet::Block::Table(..)));
        }
        act(&mut state, Act::Follow("learn".into()));
        assert_eq!(state.route(), Route::Home(Place::Learn));
    }

    #[test]
    #[ignore = "thorough"]
    fn a_cell_plays_its_run_past_two_holders_and_stops_at_the_damage() {
        let mut state = State::new(Lang::En, false);
        act(&mut state, Act::Follow("learn/locks/table".into()));
        let filled = begin(&mut state).work(|| 0.0).unwrap();
        act(&mut state, Act::Lab(LabAct::Answered(filled)));
        let sheet::Block::Table(_, lines) = &state.learn.table.sheet.blocks[1] else { panic!() };
        let paused_with_watchdog = lines[2].cells[2].place.unwrap();
        act(&mut state, Act::Lab(LabAct::Visit(paused_with_watchdog)));
        assert!(state.playing && state.run().look().position() == 0);
        while state.playing {
            act(&mut state, Act::Tick);
        }
        let run = state.run().look();
        assert_eq!(run.first_damage(run.len()).map(|(_, step)| step), Some(run.position()));
    }

    #[test]
    fn cells_share_one_run_and_only_another_language_asks_again() {
        let mut state = State::new(Lang::En, true);
        let table = Act::Follow("learn/caches/table".into());
        act(&mut state, table.clone());
        let filled = begin(&mut state).work(|| 0.0).unwrap();
        act(&mut state, Act::Lab(LabAct::Answered(filled)));
        let (runs, asks) = (state.runs.len(), state.lab.number());
        for (run, title) in [(0, "Delete, then write"), (5, "Write, then delete")] {
            act(&mut state, Act::Lab(LabAct::Visit(sheet::Place { run, step: 3 })));
            assert_eq!(state.title(), title);
            assert_eq!(state.table_of_run().unwrap().id, "caches");
            act(&mut state, table.clone());
        }
        assert_eq!((state.runs.len(), state.lab.number()), (runs + 1, asks));
        act(&mut state, Act::Lang(Lang::Zh));
        assert_eq!(state.lab.number(), asks + 1);
    }
}
