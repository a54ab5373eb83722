//! The table of an arena's protocols as the page shows it: a glyph for each run, and words where it ends unusually.

use faultline_arenas::trial::Trial;
use faultline_engine::catalog::{ARENAS, Arena};
use faultline_engine::measure::costs::Cost;
use faultline_engine::measure::trials::{Candidate, Ending, Fate, candidates, comparable};
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, trials as say};

use crate::footnotes::Footnotes;
use crate::runner::{Job, Working};
use crate::sheet::{Block, Item, Line, Sheet, StepRef, Tone};

const NO_HARM: Text = Text::new("no harm", "没有损失");
const HARM: Text = Text::new("harm", "造成损失");
const STUCK: Text = Text::new("stuck", "卡住");
const NOT_APPLICABLE: Text = Text::new("does not apply", "不适用");
const RECOMMENDED: Text = Text::new("With the recommended settings.", "使用推荐设置。");
const WITH_FENCING: Text = Text::new(
    "With the recommended settings: fencing tokens are on wherever a lock has them.",
    "使用推荐设置：支持栅栏令牌的锁都已开启令牌。",
);
const LEAD: Text = Text::new(
    "Each fault strikes at one fixed moment, so a tick is no proof. Select a cell to see its run.",
    "每种故障只在一个固定的时机注入，所以打勾不等于证明。点任意一格，查看那次运行。",
);

/// The job that fills the table. A cell's `note` has its whole outcome, and its `text` the words to show.
pub(crate) struct GlyphTable {
    arena: &'static Arena,
    left: std::vec::IntoIter<Candidate>,
    rows: Vec<CandidateRow>,
    /// Each candidate's costs by column. Only recommended and equally safe settings are included.
    costs: Vec<(Candidate, Vec<Option<Cost>>)>,
}

struct CandidateRow {
    candidate: Candidate,
    endings: Vec<Option<Ending>>,
}

impl GlyphTable {
    pub(crate) fn of(arena_id: &str) -> Option<GlyphTable> {
        let arena = ARENAS.iter().find(|arena| arena.id == arena_id)?;
        // The page collapses the rows with mistakes, so they are played last.
        let (recommended, mistakes): (Vec<_>, Vec<_>) =
            candidates(arena).into_iter().partition(|candidate| candidate.set.is_empty());
        let left = [recommended, mistakes].concat().into_iter();
        Some(GlyphTable { arena, left, rows: Vec::new(), costs: Vec::new() })
    }

    /// Draws a candidate's row, which is blank until it has been played. Adds its cells' scripts to `runs`.
    fn line(
        &self,
        lang: Lang,
        candidate: &Candidate,
        runs: &mut Vec<String>,
        footnotes: &mut Footnotes,
    ) -> Line {
        let (GlyphTable { arena, rows, .. }, head) = (self, head(lang, candidate));
        let is_same =
            |other: &Candidate| other.entry.id == candidate.entry.id && other.set == candidate.set;
        let Some(row) = rows.iter().find(|row| is_same(&row.candidate)) else {
            return Line { head, cells: vec![Item::default(); arena.trials.all.len()] };
        };
        // The first trial has no fault.
        let mut undisturbed = rows.iter().filter_map(|row| row.endings.first()?.as_ref());
        let first_good = undisturbed.find(|ending| ending.fate == Fate::Good);
        let usual = first_good.map(|ending| say::ending(lang, arena, ending));
        let cell = |(trial, ending): (&Trial, &Option<Ending>)| {
            let Some(ending) = ending else {
                let legend = legend(lang, None);
                return Item { text: String::new(), note: legend.text, ..legend };
            };
            let note = say::ending(lang, arena, ending);
            let is_usual = ending.fate == Fate::Good && usual.as_ref() == Some(&note);
            // The glyph already says that a run is stuck.
            let words = note.trim_start_matches(labelled(lang, STUCK.say(lang), "").as_str());
            let text = if is_usual { String::new() } else { words.to_owned() };
            let opens = Some(StepRef { run: runs.len() as u32, step: ending.step as u32 });
            runs.push(script(candidate, trial, ending));
            let item = Item { text, note, opens, ..legend(lang, Some(ending.fate)) };
            footnotes.star(item, candidate.assumptions())
        };
        Line { head, cells: arena.trials.all.iter().zip(&row.endings).map(cell).collect() }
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

/// Returns a fate's glyph and its meaning. `fate` is `None` if the fault does not apply to the protocol.
fn legend(lang: Lang, fate: Option<Fate>) -> Item {
    let (glyph, tone, meaning) = match fate {
        Some(Fate::Good) => ("✓", Tone::Good, NO_HARM),
        Some(Fate::Broken) => ("✕", Tone::Bad, HARM),
        Some(Fate::Stuck) => ("!", Tone::Open, STUCK),
        None => ("–", Tone::Quiet, NOT_APPLICABLE),
    };
    Item { at: glyph.into(), text: meaning.say(lang).into(), tone, ..Item::default() }
}

/// Writes a cell's run as a script that says, in both languages, which cell it is.
fn script(candidate: &Candidate, trial: &Trial, ending: &Ending) -> String {
    let [(title_en, task_en), (title_zh, task_zh)] = [Lang::En, Lang::Zh].map(|lang| {
        let (protocol, mistakes) = say::candidate(lang, candidate);
        let settings = if mistakes.is_empty() { RECOMMENDED.say(lang).into() } else { mistakes };
        (labelled(lang, &protocol, trial.title.say(lang)), settings)
    });
    format!("title {title_en}\nzh {title_zh}\ntask {task_en}\nzh {task_zh}\n{}", ending.script)
}

impl Job for GlyphTable {
    fn work(&mut self) -> bool {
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

    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let (arena, mut footnotes) = (self.arena, Footnotes::default());
        let fates = [Some(Fate::Good), Some(Fate::Broken), Some(Fate::Stuck), None];
        let settings =
            if arena.trials.hides == Some("fencing") { WITH_FENCING } else { RECOMMENDED };
        let lead = [settings.say(lang), LEAD.say(lang)].join(Text::new(" ", "").say(lang));
        let mut sheet = Sheet::default()
            .saying(Tone::Plain, lead)
            .with(Block::List(fates.map(|fate| legend(lang, fate)).into()));
        let line = |candidate| self.line(lang, &candidate, &mut sheet.runs, &mut footnotes);
        let lines = candidates(arena).into_iter().map(line).collect();
        let heads =
            arena.trials.all.iter().map(|trial| crate::designs::column_head(lang, trial.title));
        sheet = sheet.with(Block::Table(heads.collect(), lines));
        sheet = footnotes.add_to(sheet, lang).saying(Tone::Quiet, arena.trials.gloss.say(lang));
        self.add_costs(sheet, lang)
    }
}
