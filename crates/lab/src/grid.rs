//! The grid of engines and isolation levels as a job. Each cell leads to its shortest run.

use faultline_arenas::wallet::{self, ENGINE, ISOLATION};
use faultline_engine::Script;
use faultline_engine::catalog::Setup;
use faultline_engine::own_code::grid::{Cell, Limits, Verdict, cells, why_one_engine};
use faultline_engine::words::{Lang, Text, grid as say, transcript};
use faultline_pictures::explanation::Explanation;

use super::ask::Command;
use super::runner::{Job, Working};
use super::sheet::{Block, Button, Item, Line, Sheet, StepRef, Tone};

const GLOSS: Text =
    Text::new("Select a cell to watch its shortest run.", "点开任意一格，可以看到最短的那次运行。");
const SEARCHING: Text =
    Text::new("Trying every order of the statements …", "正在尝试语句的所有执行顺序……");
const BY_RULES: Text = Text::new("Let my “never” queries decide alone", "只按我的 never 查询判断");
const STOP: Text = Text::new("Stop here", "停止搜索");

pub(super) struct Grid {
    /// The cells, ordered by engine and then by isolation level.
    cells: Vec<Cell>,
    /// The script and the length of each run, for the cells that are done.
    runs: Vec<(String, u32)>,
    /// The number of runs in the request. The grid's runs are numbered after them.
    asked: u32,
}

impl Grid {
    /// Creates the grid. Returns `None` if the run has no SQL.
    pub(super) fn of(setup: Setup, asked: usize) -> Option<Grid> {
        let cells = cells(setup, &[], Limits::DEFAULT);
        (!cells.is_empty()).then_some(Grid { cells, runs: Vec::new(), asked: asked as u32 })
    }

    /// Adds the blocks below the finished grid: warnings, the transcript of a run that goes wrong, and other notes.
    fn explain(&self, lang: Lang, mut sheet: Sheet) -> Sheet {
        let mut background = Vec::new();
        for note in say::notes(lang, &self.cells) {
            if note.is_urgent {
                sheet = sheet.saying(Tone::Plain, note.text);
            } else {
                background.push(note.text);
            }
        }
        background.push(say::scope(lang, &self.cells));
        let shown = self.cells.iter().find(|cell| cell.verdict().is_broken());
        let shown = shown.or_else(|| {
            self.cells.iter().find(|cell| cell.verdict().is_safe() && cell.beside().is_some())
        });
        let transcript = shown.and_then(|cell| transcript::tell(lang, &cell.run()));
        let setup = &self.cells[0].worst().setup;
        let sql = wallet::text_of(setup.entry.id, &setup.settings);
        let copy = super::grid_markdown::button(
            lang,
            &sheet.blocks,
            transcript.as_ref(),
            &background,
            sql,
        );
        sheet.blocks.extend(transcript.iter().flat_map(super::transcript::blocks));
        background.into_iter().fold(sheet.with(copy), |sheet, note| sheet.saying(Tone::Plain, note))
    }

    /// Names the mistake in the first broken cell's run, as Why? does.
    fn anomaly(&self, lang: Lang) -> Option<String> {
        let run = self.cells.iter().find(|cell| cell.verdict().is_broken())?.run();
        let explanation = Explanation::of_law(&run, run.headline_law()?.0, lang)?;
        let culprit = explanation.culprits.first()?;
        Some(faultline_engine::words::say(
            lang,
            "{}. {}",
            "{}。{}",
            &[&culprit.known_as(lang), &culprit.sentence],
        ))
    }

    fn item(&self, lang: Lang, at: usize) -> Item {
        let Some((_, step)) = self.runs.get(at) else {
            return Item { text: "…".into(), tone: Tone::Quiet, ..Item::default() };
        };
        let cell = &self.cells[at];
        let opens = Some(StepRef { run: self.asked + at as u32, step: *step });
        Item { text: say::cell(lang, cell), tone: tone(cell), opens, ..Item::default() }
    }
}

fn tone(cell: &Cell) -> Tone {
    match cell.verdict() {
        Verdict::Broken(_) => Tone::Bad,
        verdict if verdict.is_safe() && !cell.is_in_doubt() && cell.beside().is_none() => {
            Tone::Good
        }
        _ => Tone::Open,
    }
}

impl Job for Grid {
    fn work(&mut self) -> bool {
        if let Some(cell) = self.cells.get_mut(self.runs.len())
            && !cell.go_on()
        {
            let run = cell.run();
            self.runs.push((Script::of(&run, "").to_string(), run.len() as u32));
        }
        self.runs.len() == self.cells.len()
    }

    fn stop(&mut self) {
        self.cells.iter_mut().for_each(Cell::stop);
        while !self.work() {}
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let runs = self.runs.iter().map(|it| it.0.clone()).collect();
        let mut sheet = Sheet { runs, ..Sheet::new(say::TITLE.say(lang)) };
        sheet = if state.done {
            let worst = [Tone::Bad, Tone::Open]
                .into_iter()
                .find(|worst| self.cells.iter().any(|cell| tone(cell) == *worst));
            sheet.saying(worst.unwrap_or(Tone::Good), say::headline(lang, &self.cells))
        } else {
            sheet.saying(Tone::Plain, SEARCHING.say(lang))
        };
        // A level is a row, so that the table fits a phone.
        let (mut engines, levels) = (Vec::from_iter(ENGINE.values), ISOLATION.values);
        let engine_of = |cell: &Cell| cell.worst().setup.settings.choice_of(&ENGINE);
        engines.retain(|engine| self.cells.iter().any(|cell| engine_of(cell) == engine.name));
        let line = |level: usize| Line {
            head: Item { text: levels[level].title.say(lang).into(), ..Item::default() },
            cells: (0..engines.len())
                .map(|it| self.item(lang, it * levels.len() + level))
                .collect(),
        };
        let heads: Vec<String> = engines.iter().map(|it| it.title.say(lang).to_owned()).collect();
        sheet = sheet.with(Block::Table(heads, (0..levels.len()).map(line).collect()));
        if !state.done {
            let stop = Button {
                label: STOP.say(lang).into(),
                command: Command::Stop,
                ..Button::default()
            };
            return sheet.with(Block::Buttons(vec![stop]));
        }
        if let Some(anomaly) = self.anomaly(lang) {
            sheet = sheet.saying(Tone::Plain, anomaly);
        }
        sheet = sheet.saying(Tone::Quiet, GLOSS.say(lang));
        if self.cells.iter().any(Cell::fails_only_serial_check) {
            let (label, command) = (BY_RULES.say(lang).into(), Command::GridByRules);
            sheet =
                sheet.with(Block::Buttons(vec![Button { label, command, ..Button::default() }]));
        }
        if let Some(why) = why_one_engine(&self.cells) {
            sheet = sheet.saying(Tone::Plain, why.say(lang));
        }
        self.explain(lang, sheet)
    }
}
