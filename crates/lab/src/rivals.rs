//! Plays the runs that the user's run can be compared with, and says how each ends.

use std::collections::VecDeque;

use faultline_arenas::ledger::Settlement;
use faultline_arenas::program::Language;
use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::replay::interference::Interference;
use faultline_engine::replay::{self, interference};
use faultline_engine::words::what_if::UNSETTLED;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{By, RunFault, Script, Timeline};
use faultline_kernel::{Action, Span};
use serde::{Deserialize, Serialize};

use crate::message::Topic;
use crate::sheet::Tone;
use crate::{json, runner};

pub const DOES_NOT_FIT: Text = Text::new("a fault does not apply here", "有故障不适用于此协议");
const UNANSWERED: Text = Text::new("the customer still waits", "用户仍在等待");
const STILL_CUT: Text = Text::new("the network is still cut", "网络仍未恢复");
const ENDLESS: Text = Text::new("the run has not ended", "运行仍未结束");
const UNPLAYABLE: Text = Text::new("This run could not be replayed", "无法重放这次运行");

/// The step limit of a run's first try. A longer run is played again after the short runs have their outcomes.
const SHORT_RUN: usize = 150;
/// The time past the end of the user's run after which a rival is assumed to loop, and gets no more steps.
const OVERTIME: Span = Span::s(300);

/// Lists the protocols under which the faults of a run of `own` can be replayed, including `own`.
pub fn protocols_beside(own: &'static Entry) -> impl Iterator<Item = &'static Entry> {
    catalog::all().filter(move |entry| {
        entry.arena == own.arena && (!entry.knobs.run_programs() || entry.id == own.id)
    })
}

/// The instructions for playing a run to compare with.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub enum RivalScript {
    /// A run that stops where its script does.
    Finished(String),
    /// A run that is played on to its end.
    Begun(String),
    /// The user's requests and faults under this script's setup. Crashed machines may restart after a time.
    Variant { setup: String, restart_us: Option<u64> },
}

/// A run to compare with, at its end.
pub struct RivalRun {
    pub run: Timeline,
    /// Whether one of the user's faults should have been replayed, but has no counterpart in this run.
    pub lacks_a_fault: bool,
}

impl RivalScript {
    pub fn variant(setup: Setup, restart: Option<Span>) -> RivalScript {
        let setup = Script::new(setup, Vec::new(), Vec::new()).to_string();
        RivalScript::Variant { setup, restart_us: restart.map(Span::as_us) }
    }

    /// Plays the rival run. `mine` is the user's run, at its last step.
    pub fn play(&self, mine: &Timeline) -> Option<RivalRun> {
        let short = self.play_within(mine, SHORT_RUN)?;
        if short.needs_more_steps(mine) { self.play_within(mine, MOST_PLAYED) } else { Some(short) }
    }

    fn play_within(&self, mine: &Timeline, steps: usize) -> Option<RivalRun> {
        let mut run = runner::replay(self.text())?;
        match self {
            RivalScript::Finished(_) => {}
            RivalScript::Begun(_) => drop(run.play_out_within(steps)),
            RivalScript::Variant { restart_us, .. } => {
                let restart = restart_us.map(Span::us);
                return Some(RivalRun::under(mine, run.setup().clone(), restart, steps));
            }
        }
        Some(RivalRun { run, lacks_a_fault: false })
    }

    fn text(&self) -> &str {
        let (RivalScript::Finished(text)
        | RivalScript::Begun(text)
        | RivalScript::Variant { setup: text, .. }) = self;
        text
    }
}

/// Lists the requests and faults of `mine`. With `restart`, a machine that crashes for good comes back after that time.
pub fn faults_with_restart(mine: &Timeline, restart: Option<Span>) -> Vec<Interference> {
    let mut list = interference::list(mine, mine.len());
    for made in &mut list {
        let is_crash =
            matches!(made.action(), Some(Action::Crash { .. } | Action::CrashSending { .. }));
        if is_crash && made.lasts.is_none() {
            made.set_length(restart);
        }
    }
    list
}

impl RivalRun {
    pub fn outcome(&self, lang: Lang) -> RunOutcome {
        RunOutcome::of(lang, &self.run)
            .with_caveat(self.lacks_a_fault.then(|| DOES_NOT_FIT.say(lang).into()))
    }

    /// Plays the requests and faults of `mine` under a setup, for at most `steps` after the last fault.
    pub(crate) fn under(
        mine: &Timeline,
        setup: Setup,
        restart: Option<Span>,
        steps: usize,
    ) -> RivalRun {
        let list = faults_with_restart(mine, restart);
        let (run, lapses) = replay::played_within(mine, &list, setup, steps);
        let has_come = |line| run.branch().log().iter().any(|entry| entry.by == By::Rule(line));
        let is_whole = lapses.is_empty()
            && run.rules().iter().all(|rule| has_come(rule.line))
            && RunFault::missing(mine, &run).is_empty();
        RivalRun { run, lacks_a_fault: !is_whole }
    }

    /// Returns whether the limit `SHORT_RUN` stopped the run too early.
    fn needs_more_steps(&self, mine: &Timeline) -> bool {
        self.run.len() >= SHORT_RUN
            && !self.run.is_quiet()
            && self.run.now().minus(mine.now()) < OVERTIME
    }
}

/// The verdict on one run at its current step. It tells nothing of other runs under that setup.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RunOutcome {
    pub news: String,
    /// The reasons why `news` may be incomplete or misleading.
    pub caveats: Vec<String>,
    pub tone: Tone,
}

impl RunOutcome {
    pub fn of(lang: Lang, run: &Timeline) -> RunOutcome {
        let broken = run.broken();
        let (news, _) = narrate::news_of_run(lang, run, broken.iter().map(|(law, _)| *law));
        let payments = run.world().books().payments;
        let unfinished = if !broken.is_empty() {
            None
        } else if payments.iter().any(|payment| payment.settlement == Settlement::Open) {
            Some(UNANSWERED)
        } else if run.lacks_a_result() || run.position() == 0 {
            Some(UNSETTLED)
        } else if !run.world().cuts().is_empty() {
            Some(STILL_CUT)
        } else {
            (run.position() >= SHORT_RUN && !run.is_quiet()).then_some(ENDLESS)
        };
        let tone = if broken.is_empty() { Tone::Good } else { Tone::Bad };
        RunOutcome { news, caveats: Vec::new(), tone }
            .with_caveat(unfinished.map(|text| text.say(lang).into()))
            .with_caveat(narrate::still_paused(lang, run))
    }

    /// Adds a caveat, which turns `Tone::Good` into `Tone::Open`.
    #[must_use]
    pub fn with_caveat(mut self, caveat: Option<String>) -> RunOutcome {
        if caveat.is_some() && self.tone == Tone::Good {
            self.tone = Tone::Open;
        }
        self.caveats.extend(caveat.filter(|caveat| !self.news.contains(caveat)));
        self
    }

    /// Writes the news and the caveats in one line.
    pub fn line(&self) -> String {
        [std::slice::from_ref(&self.news), &self.caveats].concat().join(" · ")
    }
}

/// A request for the outcomes of some runs. It replaces the previous request.
#[derive(Serialize, Deserialize)]
pub struct RivalsAsk {
    topic: Topic,
    number: u32,
    /// Whether static/lab.js has to load the interpreter or the parser first.
    needs_python: bool,
    needs_sql: bool,
    lang: Lang,
    /// The script of the user's run.
    mine: String,
    rivals: Vec<RivalScript>,
}

impl RivalsAsk {
    /// Writes the request. Its reports carry `number`. Without rivals, it stops the work.
    pub fn write(number: u32, lang: Lang, mine: String, rivals: Vec<RivalScript>) -> String {
        let scripts = rivals.iter().map(RivalScript::text).chain([mine.as_str()]);
        let languages: Vec<_> = scripts
            .filter_map(|text| Script::parse(text).ok()?.setup.entry.knobs.language())
            .collect();
        json::write(&RivalsAsk {
            topic: Topic::Rivals,
            number,
            needs_python: languages.contains(&Language::Python),
            needs_sql: languages.contains(&Language::Sql),
            lang,
            mine,
            rivals,
        })
    }
}

/// The outcome of the `nth` run of a request.
#[derive(Clone, Serialize, Deserialize)]
pub struct RivalReport {
    topic: Topic,
    pub number: u32,
    pub nth: usize,
    pub outcome: RunOutcome,
}

/// The runs of a request that have no outcome yet.
#[derive(Default)]
pub(crate) struct RivalQueue {
    number: u32,
    lang: Lang,
    mine: Option<Timeline>,
    /// Each run's index in the request, script and step limit.
    waiting: VecDeque<(usize, RivalScript, usize)>,
}

impl RivalQueue {
    pub(crate) fn of(ask: &RivalsAsk) -> RivalQueue {
        let rivals = ask.rivals.iter().cloned().enumerate();
        RivalQueue {
            number: ask.number,
            lang: ask.lang,
            mine: runner::replay(&ask.mine),
            waiting: rivals.map(|(nth, script)| (nth, script, SHORT_RUN)).collect(),
        }
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Plays the next run and returns its report. If the run needs more steps, requeues it and returns `None`.
    pub(crate) fn play_next(&mut self) -> Option<String> {
        let (nth, script, steps) = self.waiting.pop_front()?;
        let lang = self.lang;
        let outcome = match self.mine.as_ref().and_then(|mine| script.play_within(mine, steps)) {
            Some(rival)
                if steps == SHORT_RUN
                    && self.mine.as_ref().is_some_and(|mine| rival.needs_more_steps(mine)) =>
            {
                self.waiting.push_back((nth, script, MOST_PLAYED));
                return None;
            }
            Some(rival) => rival.outcome(lang),
            None => RunOutcome { news: UNPLAYABLE.say(lang).into(), ..RunOutcome::default() },
        };
        Some(json::write(&RivalReport { topic: Topic::Rivals, number: self.number, nth, outcome }))
    }
}
