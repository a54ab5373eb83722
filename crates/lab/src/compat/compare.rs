//! The same faults under rival designs: two runs as pictures, one above the other, and in words.

use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::explain::compare::{Alike, Comparison, Side};
use faultline_engine::replay::{interference, played_out};
use faultline_engine::script::Script;
use faultline_engine::words::narrate::{news_of_run, setting, step_sentence, value};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, compare as say};
use faultline_pictures::scene::Scale;
use faultline_protocols::Entry;
use faultline_protocols::settings::{Setting, Value};

use super::picture::Picture;
use crate::ask::{Ask, Shown};
use crate::filled::Filled;
use crate::runner::{Job, Working, replay};
use crate::sheet::{Block, Field, Item, Kind, Place, Row, Sheet, Tone};

/// The number of equal rows shown before the first difference.
const BEFORE: usize = 3;
const MOST_ROWS: usize = 200;
/// The field that chooses the rival.
const WITH: &str = "with";

#[deprecated(note = "use `engine::compare`")]
pub struct Compare {
    asked: Vec<Shown>,
    left: Timeline,
    rivals: Vec<Rival>,
    /// The index of the rival that is shown.
    chosen: usize,
    compared: Option<Compared>,
}

/// A run to compare the user's run with.
enum Rival {
    /// The same faults with another value of a switch.
    Set(Setting),
    /// Another open run, by its index in the request.
    Run(usize),
    /// The same faults under another protocol.
    Under(&'static Entry),
}

impl Rival {
    /// Returns the rival's value in the form.
    fn key(&self) -> String {
        match self {
            Rival::Set(setting) => format!("set {setting}"),
            Rival::Run(at) => format!("run {at}"),
            Rival::Under(entry) => format!("run {}/{}", entry.arena.id, entry.id),
        }
    }
}

/// Returns the field name and value that select `run` as the rival. `None` selects the default rival.
#[doc(hidden)]
pub fn choice(run: Option<usize>) -> (String, String) {
    (WITH.into(), run.map(|at| Rival::Run(at).key()).unwrap_or_default())
}

struct Compared {
    right: Timeline,
    comparison: Comparison,
}

impl Compare {
    pub fn of(ask: &Ask, filled: &Filled) -> Option<Compare> {
        let script = &ask.runs.first()?.script;
        let left = finished(script)?;
        let rivals = rivals(&left, ask.runs.len());
        let mut compare =
            Compare { asked: ask.runs.clone(), left, rivals, chosen: 0, compared: None };
        compare.fill(filled);
        Some(compare)
    }

    fn right(&self) -> Option<Timeline> {
        let faults = interference::list(&self.left, self.left.len());
        let under = |setup: Setup| Some(played_out(&self.left, &faults, setup).0);
        let setup = self.left.setup();
        match self.rivals.get(self.chosen)? {
            Rival::Run(at) => finished(&self.asked.get(*at)?.script),
            Rival::Under(entry) => under(setup.under(entry)),
            Rival::Set(other) => {
                let mut setup = setup.clone();
                setup.settings.set(other.name, &other.value.to_string()).ok()?;
                under(setup)
            }
        }
    }

    /// Returns the number by which a `Place` refers to the run on `side`.
    fn number(&self, side: usize) -> u32 {
        match self.rivals.get(self.chosen) {
            _ if side == 0 => 0,
            Some(Rival::Run(at)) => *at as u32,
            _ => self.asked.len() as u32,
        }
    }

    fn names(&self, lang: Lang) -> [String; 2] {
        let own = self.asked.first().map(|shown| shown.title.clone()).unwrap_or_default();
        let rival = self.rivals.get(self.chosen).map(|rival| self.name(lang, rival));
        [own, rival.unwrap_or_default()]
    }

    fn name(&self, lang: Lang, rival: &Rival) -> String {
        let label = Text::new("The same faults with {}: {}", "同样的故障，“{}”改为：{}").say(lang);
        match rival {
            Rival::Set(it) => fill(label, &[it.title.say(lang), &value(lang, &it.value)]),
            Rival::Run(at) => self.asked.get(*at).map(|it| it.title.clone()).unwrap_or_default(),
            Rival::Under(entry) => {
                let protocol = Text::new("protocol", "协议").say(lang);
                let named = entry.arena.names.iter().find(|name| name.id == entry.id);
                fill(label, &[protocol, named.map_or(entry.id, |name| name.title.say(lang))])
            }
        }
    }

    fn field(&self, lang: Lang) -> Field {
        let name = |rival: &Rival| (rival.key(), self.name(lang, rival));
        Field {
            name: WITH.into(),
            label: Text::new("Compare with", "比较对象").say(lang).to_owned(),
            kind: Kind::Choice(self.rivals.iter().map(name).collect()),
            value: self.rivals.get(self.chosen).map(Rival::key).unwrap_or_default(),
        }
    }

    fn pictures(&self, lang: Lang, compared: &Compared, mut sheet: Sheet) -> Sheet {
        let runs = [&self.left, &compared.right];
        let scale = Scale::of(&runs);
        let differs = || compared.comparison.rows.iter().filter(|row| row.alike == Alike::Differs);
        let first = compared.comparison.first.and_then(|row| compared.comparison.rows.get(row));
        let time = |run: &Timeline, step: Option<u32>| Some(run.index().time(step? as usize));
        let parting = first.and_then(|row| {
            let times = [time(runs[0], row.left), time(runs[1], row.right)];
            times.into_iter().flatten().min()
        });
        for (side, (run, name)) in runs.into_iter().zip(self.names(lang)).enumerate() {
            let broken = run.broken().into_iter().map(|(law, _)| law);
            let (headline, bad) = news_of_run(lang, run, broken);
            let own = differs().filter_map(|row| [row.left, row.right][side]).collect();
            let picture = Picture {
                run,
                number: self.number(side),
                scale: &scale,
                name: format!("{name} · {headline}"),
                parting,
                own,
                lang,
            };
            let tone = match bad {
                true => Tone::Bad,
                false if run.lacks_a_result() => Tone::Open,
                false => Tone::Good,
            };
            sheet = sheet.with(Block::Heading(name)).saying(tone, headline);
            sheet = sheet.with(Block::Picture(picture.draw()));
        }
        sheet
    }

    /// Adds the first step in which the runs differ, and the remarks on the comparison.
    fn words(&self, lang: Lang, compared: &Compared, mut sheet: Sheet) -> Sheet {
        let comparison = &compared.comparison;
        if let Some(row) = comparison.first.and_then(|row| comparison.rows.get(row)) {
            let item = |side: usize, step| {
                let mut item = self.cell(lang, compared, side, step);
                if step.is_none() {
                    item.text = Text::new("This does not happen.", "没有发生。").say(lang).into();
                }
                item.note = self.short(lang, compared, side);
                item
            };
            let title = format!("≠ {}", say::PARTING.say(lang));
            let items = vec![item(0, row.left), item(1, row.right)];
            sheet = sheet.with(Block::Heading(title)).with(Block::List(items));
        }
        for remark in say::remarks(lang, comparison) {
            sheet = sheet.saying(Tone::Good, remark);
        }
        sheet
    }

    fn cell(&self, lang: Lang, compared: &Compared, side: usize, step: Option<u32>) -> Item {
        let run = [&self.left, &compared.right][side];
        let Some((step, record)) = step.and_then(|step| Some((step, run.record(step as usize)?)))
        else {
            return Item::default();
        };
        Item {
            at: step.to_string(),
            text: step_sentence(lang, &run.world().names(), &record),
            place: Some(Place { run: self.number(side), step }),
            ..Item::default()
        }
    }

    fn steps(&self, lang: Lang, compared: &Compared, sheet: Sheet) -> Sheet {
        let comparison = &compared.comparison;
        let first = comparison.first.unwrap_or(comparison.rows.len());
        let from = first.saturating_sub(BEFORE);
        let rows = comparison.rows.iter().skip(from).take(MOST_ROWS).map(|row| Row {
            cells: [
                self.cell(lang, compared, 0, row.left),
                self.cell(lang, compared, 1, row.right),
            ],
            differs: row.alike == Alike::Differs,
        });
        let rows: Vec<Row> = rows.collect();
        let left_out = comparison.rows.len() - from - rows.len();
        let same =
            Text::new("{} earlier steps are the same in both.", "前面的 {} 步在两次运行中相同。");
        let more = Text::new("{} more steps are not shown.", "还有 {} 步没有显示。");
        let with_count = |sheet: Sheet, text: Text, count: usize| {
            if count == 0 {
                return sheet;
            }
            sheet.saying(Tone::Quiet, fill(text.say(lang), &[&count.to_string()]))
        };
        let title = Text::new("Step by step", "逐步对照").say(lang);
        let sheet = with_count(sheet.with(Block::Heading(title.into())), same, from);
        let names = [0, 1].map(|side| self.short(lang, compared, side));
        with_count(sheet.with(Block::Rows(names, rows)), more, left_out)
    }

    /// Names the run on `side` by how it differs from the other run: `Fencing tokens: on`.
    fn short(&self, lang: Lang, compared: &Compared, side: usize) -> String {
        let run = [&self.left, &compared.right][side];
        match self.rivals.get(self.chosen) {
            Some(Rival::Run(_)) => self.names(lang)[side].clone(),
            Some(Rival::Set(other)) => {
                let set = run.setup().settings.iter().find(|it| it.name == other.name);
                set.map(|it| setting(lang, &it)).unwrap_or_default()
            }
            _ => {
                let entry = run.setup().entry;
                let named = entry.arena.names.iter().find(|name| name.id == entry.id);
                named.map_or(entry.id, |name| name.title.say(lang)).to_owned()
            }
        }
    }
}

impl Job for Compare {
    fn fill(&mut self, filled: &Filled) -> bool {
        let is_asked = |rival: &Rival| filled.value(WITH) == Some(rival.key().as_str());
        let chosen = self.rivals.iter().position(is_asked).unwrap_or(0);
        let changed = chosen != self.chosen;
        if changed {
            self.chosen = chosen;
            self.compared = None;
        }
        changed
    }

    fn work(&mut self) -> bool {
        self.compared = self.right().map(|right| {
            let comparison = Comparison::of(Side::of(&self.left), Side::of(&right));
            Compared { right, comparison }
        });
        true
    }

    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let mut sheet = Sheet::new("");
        sheet.wide = true;
        let sheet = sheet.asking([self.field(lang)]);
        let Some(compared) = &self.compared else { return sheet };
        let mut sheet = self.pictures(lang, compared, sheet);
        if self.number(1) as usize == self.asked.len() {
            sheet.runs = vec![Script::of(&compared.right, "").to_string()];
        }
        self.steps(lang, compared, self.words(lang, compared, sheet))
    }
}

/// Lists the rivals in this order: cures for the run's mistakes, other open runs, other settings, other protocols.
fn rivals(run: &Timeline, runs: usize) -> Vec<Rival> {
    let settings = &run.setup().settings;
    let mistaken = |value: Option<Value>| matches!(value, Some(Value::Choice(it)) if it.is_mistake);
    let (mut cures, mut others) = (Vec::new(), Vec::new());
    for switch in settings.knobs().switches {
        let now = settings.get(switch.name);
        for value in switch.values.iter().map(|value| switch.at(value)) {
            if now == Some(value.value) {
                continue;
            }
            let cures_it = mistaken(now) && !mistaken(Some(value.value));
            let kind = if cures_it { &mut cures } else { &mut others };
            kind.push(Rival::Set(value));
        }
    }
    let own = run.setup().entry;
    let designs = own.arena.protocols.iter().copied().flatten().filter(|it| it.id != own.id);
    let runs = (1..runs).map(Rival::Run);
    cures.into_iter().chain(runs).chain(others).chain(designs.map(Rival::Under)).collect()
}

fn finished(script: &str) -> Option<Timeline> {
    let mut run = replay(script)?;
    run.play_out();
    Some(run)
}

#[cfg(test)]
mod tests {
    use faultline_engine::catalog;
    use faultline_engine::words::unspaced;

    use super::*;

    #[test]
    fn in_chinese_what_is_offered_is_parted_from_its_value() {
        for entry in catalog::all() {
            let script = format!("run {}/{}\n", entry.arena.id, entry.id);
            let ask = Ask {
                number: 1,
                lang: Lang::Zh,
                command: crate::Command::Compare,
                values: vec![],
                runs: vec![Shown { script, ..Shown::default() }],
            };
            let compare = Compare::of(&ask, &Filled::default()).expect("it can be played");
            let Kind::Choice(offered) = compare.field(Lang::Zh).kind else { panic!("a choice") };
            for (_, label) in offered {
                assert_eq!(unspaced(&label), None, "{label}");
            }
        }
    }
}
