//! The tables of two sections: a chapter's designs in Learn, and an arena's protocols in
//! the Playground. The worker computes them (`lab::designs`, `lab::table`), and each cell opens a
//! run.

mod grid;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;
pub(crate) mod view;

use std::rc::Rc;

use faultline_engine::catalog::Arena;
use faultline_engine::words::{Lang, Text};
use faultline_lab::designs::DesignsAsk;
use faultline_lab::message::{FromWorker, Topic};
use faultline_lab::sheet::{Sheet, StepRef};
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use faultline_player::base::jobs::{Job, WorkerNews};
use faultline_player::base::message::sendable;
use faultline_player::base::route::Route;
use faultline_player::player::cx::{Effect, PageCx};
use faultline_player::player::run::{self, Opener, Run};
use faultline_player::player::runs::RunId;
use faultline_player::player::{Player, scripts};
use faultline_player::widgets::context::way_back;
use yew::prelude::*;

use crate::page::sections::SectionCx;

pub(crate) const DESIGNS: Text = Text::new("Which design, when?", "方案怎么选？");

const BACK: Text = Text::new("Back to the table", "回到对比表");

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

    pub(crate) fn home(self, lang: Lang) -> (Route, String) {
        let chapter = self.chapter().map_or("", |chapter| chapter.title.say(lang));
        (self.route(), [self.title().say(lang), chapter].join(" · "))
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
}

#[derive(Clone, PartialEq)]
pub(crate) struct Table {
    subject: TableSubject,
    /// The job that computes the table, and its language.
    asked: Option<(Job, Lang)>,
    sheet: Rc<Sheet>,
    is_done: bool,
    /// The keys of the rows whose variants are shown.
    unfolded: Vec<String>,
    /// The run of the cell that was opened last.
    run: Option<Run>,
    /// The length of the undo history when `run` was opened. A longer history means that the user
    /// has changed the run.
    undo_depth: usize,
}

#[derive(Clone, PartialEq)]
pub enum TableMessage {
    /// Open the run of a cell.
    OpenCell(StepRef),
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
            undo_depth: 0,
        }
    }
}

impl Tables {
    /// Finds the table whose cell has opened a run.
    fn of_run(&self, run: &Run) -> Option<&Table> {
        self.opened.iter().find(|table| table.run.as_ref().is_some_and(|cell| cell.is(run)))
    }

    pub(crate) fn crumb(&self, run: &Run, lang: Lang) -> Option<Html> {
        Some(way_back(self.of_run(run)?.subject.route(), BACK.say(lang)))
    }

    /// Makes a table the open one.
    pub(crate) fn open(&mut self, subject: TableSubject) -> TableSubject {
        let known = self.opened.extract_if(.., |table| table.subject == subject).next();
        self.opened.push(known.unwrap_or_else(|| Table::new(subject)));
        subject
    }

    pub(crate) fn view(&self, cx: &SectionCx) -> Html {
        let behind = self.run_behind(cx).map(|id| cx.runs[id].route());
        self.opened.last().map(|table| view::screen(cx, table, behind)).unwrap_or_default()
    }

    /// Finds the user's latest run in the arena of the open table.
    pub(crate) fn run_behind(&self, cx: &PageCx) -> Option<RunId> {
        let TableSubject::Protocols(arena) = self.opened.last()?.subject else { return None };
        cx.runs.recent().rfind(|id| {
            cx.runs[*id].look().setup().entry.arena == arena && self.is_users_own(&cx.runs[*id])
        })
    }

    /// Returns whether `run` was neither opened from a cell nor is a lesson at its cover.
    fn is_users_own(&self, run: &Run) -> bool {
        self.of_run(run).is_none()
            && run.lesson_state().is_none_or(|lesson_state| lesson_state.number() > 0)
    }

    #[inline(never)]
    pub(crate) fn update(&mut self, player: &mut Player, cx: &mut PageCx, message: TableMessage) {
        match message {
            TableMessage::OpenCell(cell) => self.open_cell(player, cx, cell),
            TableMessage::ToggleVariants(key) => {
                let Some(Table { unfolded, .. }) = self.opened.last_mut() else { return };
                if unfolded.extract_if(.., |other| *other == key).next().is_none() {
                    unfolded.push(key);
                }
            }
            TableMessage::BackToRun => {
                self.run_behind(cx).into_iter().for_each(|id| cx.queue(Effect::ShowRun(id)))
            }
        }
    }

    /// Requests the open table, unless it is already computed or being computed in the page's language.
    pub(crate) fn ask(&mut self, cx: &mut PageCx) {
        let (Some(table), lang) = (self.opened.last_mut(), cx.lang()) else { return };
        if !table.asked.is_some_and(|(job, asked_in)| {
            asked_in == lang && (table.is_done || cx.jobs.is_running(job))
        }) {
            let job = cx
                .jobs
                .start(Topic::Sheet, &|number| DesignsAsk::table(number, lang, table.subject.id()));
            (table.asked, table.is_done) = (Some((job, lang)), false);
        }
    }

    pub(crate) fn receive(&mut self, news: WorkerNews) {
        let Some(FromWorker::Sheet(report)) = news else { return };
        for table in self
            .opened
            .iter_mut()
            .filter(|table| table.asked.is_some_and(|(job, _)| job.number == report.number))
        {
            (table.sheet, table.is_done) = (Rc::new(report.sheet.clone()), report.is_done);
        }
    }

    /// Opens a cell's run and plays it to its outcome. Replaces the previous cell's run, unless the user has changed that run.
    fn open_cell(&mut self, player: &mut Player, cx: &mut PageCx, cell: StepRef) {
        let mine = cx
            .runs
            .recent()
            .map(|id| &cx.runs[id])
            .rfind(|run| run.section == player.section() && self.is_users_own(run));
        let Some(table) = self.opened.last_mut() else { return };
        let Some(script) = table.sheet.runs.get(cell.run as usize) else { return };
        let Ok((mut run, _)) = scripts::open(cx.lang(), script) else { return };
        let (outcome, plays) = (cell.step as usize, !cx.window.reduces_motion);
        run.change(|timeline| run::go_to(timeline, outcome));
        if let Some(mine) = mine {
            run.return_to_on_undo(mine);
        }
        run.opener = Some(Opener::Cell(outcome));
        let undo_depth = std::mem::replace(&mut table.undo_depth, run.earlier.len());
        let before = table
            .run
            .replace(run.clone())
            .and_then(|run| cx.runs.id_of(&run))
            .filter(|id| cx.runs[*id].earlier.len() == undo_depth);
        player.open_over(cx, run, before);
        player.make_way(cx);
        player.show_whole_run(true);
        player.seek(cx, if plays { 0 } else { outcome });
        player.set_playing(plays);
    }
}

sendable!(TableMessage);
