//! The experiments as jobs: probability curves that get more precise with each run, and the cost of a payment.

use faultline_engine::Script;
use faultline_engine::catalog::{Arena, Entry};
use faultline_engine::experiments::CHANCES;
use faultline_engine::figure::Drawing;
use faultline_engine::measure::costs::{self, PaymentCost};
use faultline_engine::measure::experiment::{Experiment, Measured};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, experiment as say};

use super::ask::Command;
use super::runner::{Job, Working};
use super::sheet::{Block, Button, File, Item, Sheet, StepRef, Tone};

pub const TITLE: Text = Text::new("Measured curves", "实测曲线");

const COSTS: &str = "costs";
/// The number of runs for each point. It keeps 95 % confidence intervals at most 0.12 wide.
const SEEDS: u64 = 300;

/// The job that shows a button for each experiment.
pub struct Menu;

/// An experiment under way.
pub struct Measuring {
    measured: Measured,
    /// The seed and the curve that come next.
    next: (u64, usize),
    /// The point and seed of each curve's example run: the lowest point with a hit.
    examples: Vec<Option<(u64, u64)>>,
}

/// The job that shows what a payment costs under each protocol of an arena.
pub struct Costs {
    arena: &'static Arena,
    costs: Vec<(&'static Entry, PaymentCost)>,
}

/// Creates the job for the experiment `name`, or the menu if the name is unknown.
pub fn begin(name: &str, arena: &'static Arena) -> Box<dyn Job> {
    match CHANCES.iter().find(|one| one.name == name) {
        Some(experiment) => Box::new(Measuring::of(experiment)),
        None if name == COSTS => Box::new(Costs { arena, costs: PaymentCost::all(arena) }),
        None => Box::new(Menu),
    }
}

/// Creates the button that opens the menu of experiments.
pub fn offer(lang: Lang) -> Block {
    let command = Command::Experiments;
    Block::Buttons(vec![Button { label: TITLE.say(lang).to_owned(), command, ..Button::default() }])
}

/// Creates a button for each experiment.
fn all(lang: Lang) -> Block {
    let chances = CHANCES.iter().map(|one| (one.name, one.title));
    let costs = (COSTS, Text::new("What does one payment cost?", "一笔付款的代价是多少？"));
    let button = |(name, title): (&str, Text)| Button {
        label: title.say(lang).to_owned(),
        command: Command::Experiment(name.to_owned()),
        ..Button::default()
    };
    Block::Buttons(chances.chain([costs]).map(button).collect())
}

/// Creates the figure's block, and the links that save it as SVG and CSV.
fn figure(lang: Lang, name: &str, drawing: &Drawing, csv: String) -> [Block; 2] {
    let file = |ending: &str, label: Text, mime: &str, content| File {
        name: format!("{name}.{ending}"),
        label: label.say(lang).to_owned(),
        mime: mime.to_owned(),
        content,
    };
    let files = vec![
        file("svg", Text::new("Save the figure", "保存图"), "image/svg+xml", drawing.file()),
        file("csv", Text::new("Save the counts", "保存数据"), "text/csv", csv),
    ];
    [Block::Figure(drawing.inline()), Block::Files(files)]
}

impl Job for Menu {
    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let gloss = Text::new(
            "Each is measured in thousands of runs with other latencies, waits and faults.",
            "每条曲线都由数千次运行测得，每次的延迟、等待和故障时刻都不同。",
        );
        Sheet::new(TITLE.say(lang)).saying(Tone::Quiet, gloss.say(lang)).with(all(lang))
    }
}

impl Measuring {
    fn of(experiment: &'static Experiment) -> Measuring {
        let examples = vec![None; experiment.curves.len()];
        Measuring { measured: Measured::nothing(experiment), next: (1, 0), examples }
    }

    fn progress_sheet(&self, lang: Lang, sheet: Sheet) -> Sheet {
        let so_far = Text::new("{} of {} runs for each point.", "每个点已运行 {}/{} 次。");
        let so_far =
            fill(so_far.say(lang), &[self.measured.seeds(), SEEDS].map(|it| it.to_string()));
        let button = |text: Text, command: Command| Button {
            label: text.say(lang).to_owned(),
            command,
            ..Button::default()
        };
        sheet.saying(Tone::Quiet, so_far).with(Block::Buttons(vec![
            button(Text::new("Pause or resume", "暂停或继续"), Command::Pause),
            button(Text::new("Stop here", "到此为止"), Command::Stop),
        ]))
    }

    /// Describes each curve, with a link to an example run. Adds the scripts of these runs to `runs`.
    fn curves(&self, lang: Lang, runs: &mut Vec<String>) -> Block {
        let experiment = self.measured.experiment;
        let mut opens = |nth: usize| {
            let (x, seed) = self.examples[nth].unwrap_or((*experiment.points.last()?, 1));
            let run = experiment.run(&experiment.curves[nth], x, seed)?.timeline;
            runs.push(Script::of(&run, "").to_string());
            let breaks = run.index().breaks().iter().map(|(_, step)| *step).min();
            Some(StepRef { run: runs.len() as u32, step: breaks.unwrap_or(run.len() as u32) })
        };
        let semicolon = Text::new("; ", "；").say(lang);
        let item = |(nth, course): (usize, say::Course)| Item {
            text: course.curve,
            note: [course.goes].into_iter().chain(course.fit).collect::<Vec<_>>().join(semicolon),
            opens: opens(nth),
            ..Item::default()
        };
        Block::List(say::courses(lang, &self.measured).into_iter().enumerate().map(item).collect())
    }
}

impl Job for Measuring {
    /// Measures one curve with one seed.
    fn work(&mut self) -> bool {
        let (seed, nth) = self.next;
        let experiment = self.measured.experiment;
        let tallies = experiment.measure(&experiment.curves[nth], seed);
        let mut hits = experiment.points.iter().zip(&tallies).filter(|(_, tally)| tally.hits > 0);
        if let Some((x, _)) = hits.next()
            && self.examples[nth].is_none_or(|(lowest, _)| *x < lowest)
        {
            self.examples[nth] = Some((*x, seed));
        }
        self.measured.add(nth, &tallies);
        self.next = if nth + 1 < experiment.curves.len() { (seed, nth + 1) } else { (seed + 1, 0) };
        self.next.0 > SEEDS
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let experiment = self.measured.experiment;
        let drawing = say::figure(lang, &self.measured).draw();
        let [figure, files] = figure(lang, experiment.name, &drawing, self.measured.to_csv());
        let mut sheet = Sheet { wide: true, ..Sheet::new(experiment.title.say(lang)) }
            .saying(Tone::Quiet, experiment.gloss.say(lang))
            .with(figure);
        if !state.done {
            return self.progress_sheet(lang, sheet);
        }
        let curves = self.curves(lang, &mut sheet.runs);
        let seen = Text::new(
            "Each line opens one of its runs: the first in which it happened, if it ever did.",
            "点击一行，打开其中一次运行：如果发生过，就是最先发生的那次。",
        );
        sheet
            .saying(Tone::Plain, experiment.finding.say(lang))
            .with(files)
            .saying(Tone::Quiet, say::runs(lang, &self.measured))
            .with(curves)
            .saying(Tone::Quiet, seen.say(lang))
            .with(all(lang))
    }
}

impl Job for Costs {
    fn sheet(&self, lang: Lang, _: &Working) -> Sheet {
        let bars = say::costs(lang, self.arena, &self.costs);
        let csv = costs::to_csv(self.arena, &self.costs);
        let [figure, files] = figure(lang, &format!("costs-{}", self.arena.id), &bars.draw(), csv);
        Sheet { wide: true, ..Sheet::new(bars.title) }.with(figure).with(files).with(all(lang))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn chinese_and_latin_letters_are_spaced() {
        for one in &CHANCES {
            let curves = one.curves.iter().map(|curve| curve.title);
            let texts = [one.title, one.gloss, one.finding, one.x, one.y].into_iter().chain(curves);
            for text in texts {
                assert_eq!(faultline_engine::words::unspaced(text.zh), None, "{}", text.zh);
            }
        }
    }

    #[test]
    fn a_curve_leads_to_one_of_its_runs() {
        let mut job = Measuring::of(&CHANCES[0]);
        for _ in CHANCES[0].curves {
            assert!(!job.work());
        }
        let sheet = job.sheet(Lang::En, &Working { done: true, ..Working::default() });
        assert!(sheet.blocks.iter().any(|block| matches!(block, Block::Figure(_))));
        let charges = sheet.runs.iter().map(|script| {
            let run = Script::parse(script).unwrap().play().timeline;
            run.world().books().payments[0].times()
        });
        assert_eq!(charges.collect::<Vec<_>>(), [2, 2, 2, 1], "the last one has fencing tokens");
    }
}
