//! Random runs with many faults, as a job.

use faultline_arenas::ledger::Law;
use faultline_engine::Timeline;
use faultline_engine::explore::{Bounds, RandomRuns, at_the_start};
use faultline_engine::words::{Lang, Text, survey as say};

use super::{
    BREAKS, CANNOT_TELL, FoundRun, OPENED, OPTIONS, PAUSE, PAUSED, SEARCHING, STOP, question,
    why_button,
};
use crate::runner::{Job, Working};
use crate::sheet::{Block, Button, Sheet, StepRef, Tone};
use crate::{Command, Goal};

/// The number of runs per click. They take a few seconds.
const RUNS: u64 = 20_000;

pub(super) fn button(lang: Lang) -> Button {
    super::button(lang, Text::new("Try random runs", "尝试随机运行"), Command::Random(1))
}

pub(crate) struct Random {
    from: Timeline,
    bounds: Bounds,
    laws: Vec<Law>,
    seed: u32,
    batch: RandomRuns,
    has_ended: bool,
    found: Option<(Law, FoundRun)>,
}

impl Random {
    /// Creates a job that checks every safety law.
    pub(crate) fn of(run: &Timeline, seed: u32) -> Random {
        let within = Bounds::outlasting(run.setup());
        let bounds = Bounds { within, ..Bounds::random(RandomRuns::FAULTS) };
        let from = at_the_start(run.setup(), bounds.way);
        let mut question = question(bounds.clone(), run.world().laws());
        question.laws.retain(|law| !law.is_of_the_end);
        let batch = RandomRuns::new(&from, &question, RUNS, seed.into());
        Random { from, bounds, laws: question.laws, seed, batch, has_ended: false, found: None }
    }
}

impl Job for Random {
    fn work(&mut self) -> bool {
        if !self.batch.go_on() {
            self.stop();
        }
        self.has_ended
    }

    fn stop(&mut self) {
        self.has_ended = true;
        self.found = self.batch.found().and_then(|found| {
            Some((found.laws[0], FoundRun::of(&found, &self.from, found.laws[0])?))
        });
    }

    fn visit(&self) -> Option<StepRef> {
        self.found.as_ref().map(|(_, shown)| StepRef { run: 1, step: shown.step })
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let button = |label, command| super::button(lang, label, command);
        let law = self.found.as_ref().map(|(law, _)| *law);
        let headline = say::random_headline(lang, self.batch.done(), &self.laws, law);
        let more = button(
            Text::new("More random runs", "再来一批随机运行"),
            Command::Random(self.seed + 1),
        );
        let options = button(OPTIONS, Command::Form(Goal::Break));
        let (sheet, buttons) = match &self.found {
            Some((law, shown)) if *law == Law::EVERY_LINE_IS_SIMULATED => {
                let sheet =
                    Sheet { runs: vec![shown.script.clone()], ..Sheet::new(CANNOT_TELL.say(lang)) };
                (sheet.saying(Tone::Open, headline), vec![more, options])
            }
            Some((law, shown)) => {
                let small =
                    Text::new("Unneeded faults were removed.", "与违反无关的故障已经去掉。");
                let sheet =
                    Sheet { runs: vec![shown.script.clone()], ..Sheet::new(BREAKS.say(lang)) }
                        .saying(Tone::Bad, headline)
                        .saying(Tone::Plain, OPENED.say(lang))
                        .saying(Tone::Plain, small.say(lang));
                (sheet, vec![why_button(lang, *law, 1), more, options])
            }
            None if self.has_ended => {
                let title =
                    Text::new("No random run broke a safety law", "随机运行没有违反安全性不变量");
                let sheet = Sheet::new(title.say(lang));
                let mistakes = say::known_mistakes(lang, self.from.setup()).into_iter();
                let sheet = mistakes.fold(sheet.saying(Tone::Open, headline), |sheet, it| {
                    sheet.saying(Tone::Plain, it)
                });
                (sheet, vec![more, options])
            }
            None => {
                let sheet = Sheet::new(if state.paused { PAUSED } else { SEARCHING }.say(lang));
                let buttons =
                    vec![button(PAUSE, Command::Pause), button(STOP, Command::Stop), options];
                (sheet.saying(Tone::Quiet, say::counted_runs(lang, self.batch.done())), buttons)
            }
        };
        let bounds = say::random_bounds(lang, &self.bounds, self.seed.into());
        sheet.with(Block::Buttons(buttons)).saying(Tone::Quiet, bounds)
    }
}
