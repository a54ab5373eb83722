//! The search as a job.

mod form;

pub use form::{Form, asks_for_nothing};
use form::{Suffers, first_law, is_allowed, law_of};

use super::ask::{Ask, Command, Goal};
use super::filled::Filled;
use super::runner::{Job, Working};
use super::sheet::{Block, Button, Item, Place, Sheet, Tone};
use crate::checker;
use crate::engine::explore::{
    Answer, Bounds, Exploration, Fault, Faults, Found, Happened, Outcome, Progress, Question, Way,
    after_script, at_the_start, explore, tries_any_time,
};
use crate::engine::minimise::minimise;
use crate::engine::{Script, Timeline};
use crate::ledger::Law;
use crate::words::explore as say;
use crate::words::{Lang, Text};

/// The memory that browsers give a page without asking.
const MOST_BYTES: u64 = 512 << 20;
/// The most faults tried for a challenge's par.
const MOST_PAR: u8 = 3;

/// Leads to the form.
const OTHER: Text = Text::new("Other bounds", "其他范围");
/// After this many milliseconds, the sheet explains how to finish sooner.
const LONG_MS: f64 = 20_000.0;

pub struct Search {
    /// Judged together, the most serious first.
    laws: Vec<Law>,
    /// The command behind “Other bounds”.
    again: Command,
    bounds: Bounds,
    from: Timeline,
    search: Exploration,
    /// States seen in the finished rounds, with fewer faults, and in the current one.
    before: u64,
    now: u64,
    answer: Option<Answer>,
    /// The script that was found, and the step that breaks the law.
    found: Option<(String, u32)>,
    held: Vec<Held>,
    /// What breaks a less serious law than these.
    lesser: Option<Answer>,
    /// What must happen in the end, if that is still to be judged.
    in_the_end: Vec<Law>,
}

struct Held {
    laws: Vec<Law>,
    states: u64,
    bounds: Bounds,
    happened: Happened,
}

impl Search {
    /// The search that the form describes. `None` if it cannot begin at this step.
    pub fn of(ask: &Ask, filled: &Filled, run: Timeline) -> Option<Search> {
        let prove = ask.command == Command::Search(Goal::Prove);
        let law = law_of(filled, &run)?;
        let number = |name| filled.value(name).and_then(|value| value.parse::<u8>().ok());
        let kinds = || Fault::ALL.into_iter().filter(|fault| is_allowed(filled, Some(law), *fault));
        // Without any kind of fault, there are no faults.
        let most = if kinds().next().is_some() { number("faults").unwrap_or(1) } else { 0 };
        let faults = kinds().fold(Faults::NONE, |sum, fault| sum.with(fault, most));
        let bounds = if prove && filled.value("way") == Some("asynchronous") {
            let timers = u16::from(number("timers").unwrap_or(5));
            // Without time, pauses, cuts and delays only change the order of events.
            let real = [Fault::Crash, Fault::Drop, Fault::Duplicate];
            let faults =
                real.into_iter().fold(Faults::NONE, |sum, fault| sum.with(fault, faults.of(fault)));
            Bounds { faults, ..Bounds::asynchronous(timers) }
        } else {
            Bounds { faults, ..Bounds::timed(most) }
        };
        let stands = ask.runs.first().map_or(0, |shown| shown.step);
        let here = (filled.value("from") == Some("here")).then_some(stands);
        let suffers = Suffers::of(filled, Some(law));
        let goal = if prove { Goal::Prove } else { Goal::Break };
        Search::begin(run, vec![law], bounds, here, suffers, Command::Form(goal))
    }

    /// All that must always hold, in one search. If it does, then what must happen in the end.
    pub fn any(run: Timeline) -> Option<Search> {
        let first = first_law(&run)?;
        let others = run.world().laws().iter().copied().filter(|law| *law != first);
        let all = std::iter::once(first).chain(others);
        let (in_the_end, always): (Vec<Law>, Vec<Law>) = all.partition(|law| law.is_of_the_end);
        Some(Search { in_the_end, ..Search::usual(run, always)? })
    }

    /// One fault, of the kinds that these laws are usually judged by.
    fn usual(run: Timeline, laws: Vec<Law>) -> Option<Search> {
        let law = *laws.first()?;
        let kinds = Fault::ALL.into_iter();
        let kinds = kinds.filter(|fault| is_allowed(&Filled::default(), Some(law), *fault));
        let bounds = kinds.fold(Bounds::timed(1), |bounds, fault| bounds.with(fault, 1));
        let suffers = if law.is_of_the_end { Suffers::WhileOthersGoOn } else { Suffers::All };
        Search::begin(run, laws, bounds, None, suffers, Command::Form(Goal::Break))
    }

    /// What is still to be searched. If a law breaks, perhaps a more serious one does, too, only later.
    fn go_further(&mut self) -> Option<Search> {
        let answer = self.search.answer();
        let start = at_the_start(self.from.setup(), self.bounds.way);
        match &answer.outcome {
            Outcome::Broken(found) => {
                let more_serious = self.laws.iter().take_while(|law| !found.laws.contains(law));
                let more_serious: Vec<Law> = more_serious.copied().collect();
                let next = Search::usual(start, more_serious)?;
                Some(Search { lesser: Some(answer), ..next })
            }
            Outcome::Holds if self.lesser.is_none() => {
                self.held.push(Held {
                    laws: self.laws.clone(),
                    states: answer.progress.statistics.distinct,
                    bounds: self.bounds.clone(),
                    happened: answer.happened,
                });
                let next = Search::usual(start, std::mem::take(&mut self.in_the_end))?;
                Some(Search { held: std::mem::take(&mut self.held), ..next })
            }
            _ => None,
        }
    }

    /// The search for a challenge's par: any fault, from the start.
    pub fn par(run: Timeline, law: Law) -> Option<Search> {
        let bounds = Fault::ALL
            .into_iter()
            .fold(Bounds::timed(MOST_PAR), |bounds, fault| bounds.with(fault, MOST_PAR));
        Search::begin(run, vec![law], bounds, None, Suffers::All, Command::Par(law.name.into()))
    }

    fn begin(
        mut run: Timeline,
        laws: Vec<Law>,
        bounds: Bounds,
        here: Option<u32>,
        suffers: Suffers,
        again: Command,
    ) -> Option<Search> {
        let within = Bounds::outlasting(run.setup());
        let any_time = !matches!(again, Command::Par(_)) && here.is_none() && tries_any_time(&run);
        let bounds = Bounds { within, any_time, ..suffers.bound(bounds, &run) };
        let from = if let Some(step) = here {
            run.seek(step as usize);
            after_script(&Script::of(&run, ""), bounds.way).ok()?
        } else {
            at_the_start(run.setup(), bounds.way)
        };
        let limits = checker::Bounds { bytes: MOST_BYTES, ..checker::Bounds::NONE };
        let question = Question {
            bounds: bounds.clone(),
            laws: laws.clone(),
            limits,
            threads: 1,
            sleep_sets: matches!(bounds.way, Way::Asynchronous { .. }),
        };
        let search = explore(&from, &question);
        Some(Search {
            laws,
            again,
            bounds,
            from,
            search,
            before: 0,
            now: 0,
            answer: None,
            found: None,
            held: Vec::new(),
            lesser: None,
            in_the_end: Vec::new(),
        })
    }

    fn settle(&mut self) {
        let answer = self.search.answer();
        let lesser = self.lesser.take().filter(|_| !matches!(answer.outcome, Outcome::Broken(_)));
        let answer = lesser.unwrap_or(answer);
        if let Outcome::Broken(found) = &answer.outcome {
            self.found = self.readable(found);
        }
        self.answer = Some(answer);
    }

    /// The script without unnecessary steps, and the step that breaks the law.
    fn readable(&self, found: &Found) -> Option<(String, u32)> {
        let law = *found.laws.first()?;
        let script = found.script(&self.from, "").ok()?;
        let script = minimise(&script, law).map_or(script, |small| small.script);
        let run = script.play().timeline;
        let step = run.index().broken_at(law).unwrap_or(run.len() as u32);
        Some((script.to_string(), step))
    }

    fn all_hold(&self, lang: Lang) -> Sheet {
        let none = Text::new(
            "None of these laws breaks with one fault ({}):",
            "一个故障违反不了这些不变量（{}）：",
        );
        let states = say::states(lang, self.held.iter().map(|held| held.states).sum());
        let in_the_end = Text::new(
            "What must happen in the end was judged only under faults after which others can go on.",
            "最终必须发生的事，只在其他进程还能继续的故障下判断。",
        );
        let items = self.held.iter().flat_map(|held| {
            held.laws.iter().map(|law| Item {
                text: law.title.say(lang).to_owned(),
                tone: Tone::Good,
                ..Item::default()
            })
        });
        let mut sheet = Sheet::new(Text::new("It holds", "成立").say(lang))
            .saying(Tone::Good, none.say(lang).replace("{}", &states))
            .with(Block::List(items.collect()));
        for is_of_the_end in [false, true] {
            let mut alike = self.held.iter().filter(|it| it.laws[0].is_of_the_end == is_of_the_end);
            let Some(held) = alike.next() else { continue };
            if is_of_the_end {
                sheet = sheet.saying(Tone::Quiet, in_the_end.say(lang));
            }
            sheet = sheet.saying(Tone::Quiet, self.left_out(lang, &held.bounds));
        }
        let happened = self.held.iter().map(|held| held.happened.clone());
        let happened = happened.reduce(Happened::and).unwrap_or_default();
        sheet.saying(Tone::Quiet, say::happened(lang, &happened))
    }

    fn left_out(&self, lang: Lang, bounds: &Bounds) -> String {
        say::left_out(lang, &self.from.world().names(), bounds)
    }

    fn going_on(&self, lang: Lang, state: &Working) -> Sheet {
        let progress = self.search.progress();
        let states = self.before + self.now;
        let per_second = states as f64 * 1000.0 / state.spent_ms.max(1.0);
        let label = |text: Text| text.say(lang).to_owned();
        let button =
            |text, command: Command| Button { label: label(text), command, ..Button::default() };
        let title = if state.paused {
            Text::new("Search paused", "搜索已暂停")
        } else {
            Text::new("Searching …", "正在搜索……")
        };
        let patience = Text::new(
            "This is a large search. To finish sooner, allow fewer faults or fewer kinds of them, or use \
             fewer workers and servers (under “Protocol and settings”). If you stop now, you still get a \
             result for what was searched.",
            "这次搜索范围很大。减少故障数或故障种类，或在“协议与设置”里减少 worker 和服务器，都能更快结束。现在停止，\
             已搜索的部分仍会给出结果。",
        );
        let sheet = Sheet::new(title.say(lang))
            .saying(Tone::Plain, say::round(lang, &self.bounds, progress.faults))
            .saying(Tone::Quiet, say::progress(lang, progress, per_second as u64))
            // These never change, so they keep the focus.
            .with(Block::Buttons(vec![
                button(Text::new("Pause or resume", "暂停或继续"), Command::Pause),
                button(Text::new("Stop here", "停止搜索"), Command::Stop),
                button(OTHER, self.again.clone()),
            ]));
        if state.spent_ms > LONG_MS { sheet.saying(Tone::Quiet, patience.say(lang)) } else { sheet }
    }
}

impl Job for Search {
    fn work(&mut self) -> bool {
        let round = |progress: Progress| (progress.faults, progress.any_time);
        let before = round(self.search.progress());
        let more = self.search.go_on();
        let progress = self.search.progress();
        if round(progress) != before {
            self.before += self.now;
        }
        self.now = progress.statistics.distinct;
        if more {
            return false;
        }
        if let Some(next) = self.go_further() {
            *self = next;
            return false;
        }
        self.settle();
        true
    }

    fn stop(&mut self) {
        if self.answer.is_none() {
            self.settle();
        }
    }

    fn visit(&self) -> Option<Place> {
        self.found.as_ref().map(|(_, step)| Place { run: 1, step: *step })
    }

    fn par(&self) -> Option<u32> {
        match &self.answer.as_ref()?.outcome {
            Outcome::Broken(found) => Some(u32::from(found.faults.total())),
            _ => None,
        }
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let Some(answer) = &self.answer else { return self.going_on(lang, state) };
        let states = answer.progress.statistics.distinct;
        let timed = matches!(self.bounds.way, Way::Timed { .. });
        let button = |text: Text, command: Command, run, primary| Button {
            label: text.say(lang).to_owned(),
            command,
            run,
            primary,
        };
        let other = button(OTHER, self.again.clone(), 0, false);
        let mut sheet = match &answer.outcome {
            Outcome::Holds if self.held.iter().map(|held| held.laws.len()).sum::<usize>() > 1 => {
                self.all_hold(lang)
            }
            Outcome::Holds => Sheet::new(Text::new("It holds", "成立").say(lang))
                .saying(Tone::Good, say::holds(lang, self.laws[0], states, &self.bounds))
                .saying(Tone::Quiet, self.left_out(lang, &self.bounds))
                .saying(Tone::Quiet, say::happened(lang, &answer.happened)),
            Outcome::Unfinished(why) => {
                let mut sheet = Sheet::new(Text::new("Not decided", "未有定论").say(lang))
                    .saying(Tone::Open, say::unfinished(lang, *why, states, &self.bounds));
                if let Some(faults) = answer.proved {
                    sheet = sheet.saying(Tone::Good, say::proved(lang, faults));
                }
                sheet.saying(Tone::Quiet, self.left_out(lang, &self.bounds))
            }
            Outcome::Broken(found) => {
                let said = if timed {
                    say::broken(lang, found, states)
                } else {
                    say::broken_without_time(lang, found, states)
                };
                let opened = Text::new(
                    "The run is open at the step that breaks the law.",
                    "这次运行已经打开，停在违反不变量的那一步。",
                );
                Sheet::new(Text::new("It breaks", "会被违反").say(lang))
                    .saying(Tone::Bad, said)
                    .saying(Tone::Plain, opened.say(lang))
            }
        };
        let mut buttons = vec![other];
        if let (Some((script, _)), Outcome::Broken(found)) = (&self.found, &answer.outcome) {
            sheet.runs = vec![script.clone()];
            let law = found.laws.first().copied().unwrap_or(self.laws[0]);
            let why = Text::new("Why?", "为什么？");
            buttons.insert(0, button(why, Command::Why(law.name.into()), 1, true));
        }
        let draws = Text::new(
            "The search uses the shortest delays and waits (seed least) and tries everything else.",
            "延迟和等待都取最小值（seed least），其他可能性全部尝试。",
        );
        sheet.with(Block::Buttons(buttons)).saying(Tone::Quiet, draws.say(lang))
    }
}
