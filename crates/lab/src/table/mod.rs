//! Every protocol of an arena under the same faults, as a table of runs.

pub(crate) mod glyphs;

use faultline_engine::Timeline;
use faultline_engine::catalog::Arena;
use faultline_engine::measure::costs::Cost;
use faultline_engine::measure::trials::{Candidate, Ending, Fate, candidates, comparable};
use faultline_engine::words::{Lang, Text, trials as say};

use super::footnotes::Footnotes;
use super::my_faults::MyFaults;
use super::runner::{Job, Working};
use super::sheet::{Block, Item, Line, Place, Sheet, Tone};

const USUAL: Text = Text::new("The usual faults", "常见故障");

/// The job that fills the table of an arena's protocols, one row at a time.
pub struct Table {
    arena: &'static Arena,
    /// The table of the run's own faults, which comes first.
    mine: Option<MyFaults>,
    left: std::vec::IntoIter<Candidate>,
    rows: Vec<CandidateRow>,
    /// Each candidate's costs by column. Only recommended and equally safe settings are included.
    costs: Vec<(Candidate, Vec<Option<Cost>>)>,
    /// The number of runs in the request. The table's runs are numbered after them.
    asked: u32,
}

struct CandidateRow {
    candidate: Candidate,
    endings: Vec<Option<Ending>>,
}

impl Table {
    pub fn of(arena: &'static Arena, asked: usize) -> Table {
        let left = candidates(arena).into_iter();
        Table { arena, mine: None, left, rows: Vec::new(), costs: Vec::new(), asked: asked as u32 }
    }

    /// Adds a first table, which tries the faults of `run` under every protocol.
    pub(super) fn with_faults_of(self, run: Timeline) -> Table {
        Table { mine: MyFaults::of(run), ..self }
    }

    /// Returns the rows of the table of trials. Each cell links to its run, whose script is added to `runs`.
    fn fates(&self, lang: Lang, runs: &mut Vec<String>, footnotes: &mut Footnotes) -> Vec<Line> {
        let mut line = |row: &CandidateRow| {
            let mut cell = |ending: &Option<Ending>| {
                let Some(ending) = ending else {
                    return Item { text: "–".into(), tone: Tone::Quiet, ..Item::default() };
                };
                let place = Place { run: self.asked + runs.len() as u32, step: ending.step as u32 };
                runs.push(ending.script.clone());
                let tone = match ending.fate {
                    Fate::Good => Tone::Good,
                    Fate::Broken => Tone::Bad,
                    Fate::Stuck => Tone::Open,
                };
                let text = say::ending(lang, self.arena, ending);
                let item = Item { text, tone, place: Some(place), ..Item::default() };
                footnotes.star(item, row.candidate.assumptions())
            };
            let cells = row.endings.iter().map(&mut cell).collect();
            Line { head: head(lang, &row.candidate), cells }
        };
        self.rows.iter().map(&mut line).collect()
    }

    /// Adds the table of the protocols' costs.
    fn add_costs(&self, sheet: Sheet, lang: Lang) -> Sheet {
        let Some(costs) = &self.arena.trials.costs else { return sheet };
        let cell = |cost: &Option<Cost>| {
            let text = cost.as_ref().map_or_else(|| "–".into(), |cost| say::cost(lang, cost));
            Item { text, ..Item::default() }
        };
        let line = |(candidate, costs): &(Candidate, Vec<_>)| Line {
            head: head(lang, candidate),
            cells: costs.iter().map(cell).collect(),
        };
        let heads = costs.columns.iter().map(|column| column.title.say(lang).to_owned());
        sheet
            .with(Block::Heading(costs.title.say(lang).to_owned()))
            .saying(Tone::Quiet, costs.gloss.say(lang))
            .with(Block::Table(heads.collect(), self.costs.iter().map(line).collect()))
    }
}

fn head(lang: Lang, candidate: &Candidate) -> Item {
    let (text, note) = say::candidate(lang, candidate);
    Item { text, note, ..Item::default() }
}

impl Job for Table {
    fn work(&mut self) -> bool {
        if self.mine.as_mut().is_some_and(MyFaults::work) {
            return false;
        }
        if let Some(candidate) = self.left.next() {
            let endings =
                self.arena.trials.all.iter().map(|trial| candidate.put_to(trial)).collect();
            let columns = self.arena.trials.costs.iter().flat_map(|costs| costs.columns);
            let costs =
                |it: &Candidate| columns.clone().map(|column| it.cost(column.measure)).collect();
            self.costs
                .extend(comparable(&candidate).into_iter().map(|it| (it.clone(), costs(&it))));
            self.rows.push(CandidateRow { candidate, endings });
        }
        self.left.len() == 0
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let trials = self.arena.trials;
        let mut sheet = Sheet { wide: true, ..Sheet::new(trials.title.say(lang)) };
        sheet = sheet.saying(Tone::Plain, self.arena.title.say(lang));
        if let Some(mine) = &self.mine {
            sheet =
                mine.add_to(sheet, lang, self.asked).with(Block::Heading(USUAL.say(lang).into()));
        }
        sheet = sheet.saying(Tone::Quiet, trials.gloss.say(lang));
        let mut footnotes = Footnotes::default();
        let lines = self.fates(lang, &mut sheet.runs, &mut footnotes);
        let heads = trials.all.iter().map(|trial| trial.title.say(lang).to_owned());
        sheet = footnotes.add_to(sheet.with(Block::Table(heads.collect(), lines)), lang);
        if state.done { self.add_costs(sheet, lang) } else { sheet }
    }
}
