//! The search as a job.

mod form;
mod random;

use faultline_arenas::ledger::Law;
use faultline_engine::explore::{
    Bounds, Chosen, Fault, Faults, Finding, Found, Outcome, Progress, Question, SearchPlan, Way,
    after_script, at_the_start, tries_any_time,
};
use faultline_engine::judge::Judge;
use faultline_engine::own_code::grid::untested;
use faultline_engine::words::explore::{progress, round};
use faultline_engine::words::narrate::shown_names;
use faultline_engine::words::survey::{self as say, LawRow, Standing};
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text, grid};
use faultline_engine::{Script, Timeline};

use super::ask::{Ask, Command, Goal};
use super::filled::Filled;
use super::runner::{Job, Working};
use super::sheet::{Block, Button, Item, Sheet, StepRef, Tone};
use form::{FaultTargets, first_law, is_allowed, law_of};
pub(crate) use form::{Form, asks_for_nothing};
pub(super) use random::Random;

/// The search's memory limit, which is what browsers give a page without asking.
const MOST_BYTES: u64 = 512 << 20;
/// The most faults tried for a challenge's par.
const MOST_PAR: u8 = 3;

/// The label of the button that leads to the form.
const OPTIONS: Text = Text::new("More faults, or a proof…", "更多故障或证明…");
const HOLDS: Text = Text::new("It holds", "成立");
const BREAKS: Text = Text::new("It breaks", "发现反例");
const CANNOT_TELL: Text = Text::new("Cannot tell", "无法判断");
const OPENED: Text = Text::new(
    "The run opens at the step that breaks the law.",
    "这次运行打开后，停在违反不变量的那一步。",
);
const SEARCHING: Text = Text::new("Searching …", "正在搜索……");
const PAUSED: Text = Text::new("Search paused", "搜索已暂停");
const PAUSE: Text = Text::new("Pause or resume", "暂停或继续");
const STOP: Text = Text::new("Stop here", "停止搜索");
/// After this many milliseconds, the sheet explains how to finish sooner.
const LONG_MS: f64 = 20_000.0;

pub(crate) struct Search {
    /// The command that leads to the form.
    again: Command,
    judge: Judge,
    /// The number of states in the finished rounds. `now` is the progress of the current round.
    before: u64,
    now: Option<Progress>,
    /// The runs that the answer leads to, each with the law and standing of its row. `None` until the search has ended.
    runs: Option<Vec<((Law, Standing), FoundRun)>>,
}

/// A run that was found: its script, and the step that breaks the law.
struct FoundRun {
    script: String,
    step: u32,
}

impl FoundRun {
    fn of(found: &Found, from: &Timeline, law: Law) -> Option<FoundRun> {
        // If the search was not asked about `law`, use the run of the first law that it found broken.
        let searched = if found.laws.contains(&law) { law } else { *found.laws.first()? };
        let script = found.small_script(from, searched, "").ok()?;
        let run = script.play().timeline;
        let step = run.index().broken_at(law).unwrap_or(run.len() as u32);
        Some(FoundRun { script: script.to_string(), step })
    }
}

fn button(lang: Lang, label: Text, command: Command) -> Button {
    Button { label: label.say(lang).to_owned(), command, ..Button::default() }
}

/// Creates the primary button, Why?, for the sheet's run with the number `run`.
fn why_button(lang: Lang, law: Law, run: u32) -> Button {
    let (label, explains) = (WHY.say(lang).into(), Some(law.name.into()));
    Button { label, explains, run, primary: true, ..Button::default() }
}

fn question(bounds: Bounds, laws: &[Law]) -> Question {
    let limits = faultline_checker::Bounds { bytes: MOST_BYTES, ..faultline_checker::Bounds::NONE };
    let sleep_sets = matches!(bounds.way, Way::Asynchronous { .. });
    Question { limits, sleep_sets, ..Question::new(bounds, laws) }
}

impl Search {
    /// Creates the search that the form describes. Returns `None` if it cannot start at the chosen step.
    pub(crate) fn of(ask: &Ask, filled: &Filled, mut run: Timeline) -> Option<Search> {
        let prove = ask.command == Command::Search(Goal::Prove);
        let law = law_of(filled, &run)?;
        let number = |name| filled.value(name).and_then(|value| value.parse::<u8>().ok());
        let kinds = || Fault::ALL.into_iter().filter(|fault| is_allowed(filled, Some(law), *fault));
        // If no kind of fault is selected, the maximum in the form does not apply.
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
        let bounds = FaultTargets::of(filled, Some(law)).bound(bounds, &run);
        let start = filled.value("from") == Some("here");
        let from = if start {
            run.seek(ask.runs.first().map_or(0, |shown| shown.step) as usize);
            after_script(&Script::of(&run, ""), bounds.way).ok()?
        } else {
            at_the_start(run.setup(), bounds.way)
        };
        let chosen = Chosen { laws: true, faults: true, start, ..Chosen::default() };
        let survey =
            survey(form::add_second_click(filled, from), bounds, &[law], &chosen).with_outages();
        Some(Search::new(survey, Command::Form(if prove { Goal::Prove } else { Goal::Break })))
    }

    /// Searches every law under one fault. The law that the run breaks counts as the most serious.
    pub(crate) fn any(run: Timeline) -> Option<Search> {
        let first = first_law(&run)?;
        let mut laws = run.world().laws().to_vec();
        laws.sort_by_key(|law| *law != first || law.is_of_the_end);
        let bounds = Bounds::timed(1);
        let from = at_the_start(run.setup(), bounds.way);
        let survey = survey(from, bounds, &laws, &Chosen::default());
        Some(Search::new(survey, Command::Form(Goal::Break)))
    }

    /// Creates the search for the fewest faults that win a challenge. It tries every kind of fault, from the start.
    pub(crate) fn par(run: Timeline, law: Law) -> Option<Search> {
        let bounds = Fault::ALL
            .into_iter()
            .fold(Bounds::timed(MOST_PAR), |bounds, fault| bounds.with(fault, MOST_PAR));
        let from = at_the_start(run.setup(), bounds.way);
        let chosen = Chosen { laws: true, faults: true, start: true, ..Chosen::default() };
        Some(Search::new(survey(from, bounds, &[law], &chosen), Command::Par(law.name.into())))
    }

    fn new(survey: SearchPlan, again: Command) -> Search {
        Search { again, judge: Judge::of(survey), before: 0, now: None, runs: None }
    }

    fn settle(&mut self) {
        self.judge.stop();
        let shown = |row: LawRow<'_>| {
            let finding: &Finding = row.shown_by?;
            Some((
                (row.law, row.standing),
                FoundRun::of(finding.found()?, &finding.part.from, row.law)?,
            ))
        };
        let names = self.judge.survey.from.world().names();
        self.runs = Some(self.judge.rows(Lang::En, &names).into_iter().filter_map(shown).collect());
    }

    /// Finds the step that breaks a law, among the runs of the sheet.
    fn step_of(&self, law: Law, standing: Standing) -> Option<StepRef> {
        let mut runs = (1..).zip(self.runs.as_ref()?);
        runs.find(|(_, it)| it.0 == (law, standing))
            .map(|(run, (_, shown))| StepRef { run, step: shown.step })
    }

    fn progress_sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let mut sheet = Sheet::new(if state.paused { PAUSED } else { SEARCHING }.say(lang));
        if let Some((now, bounds)) = self.judge.survey.progress() {
            let states = self.before + now.statistics.distinct;
            let per_second = states as f64 * 1000.0 / state.spent_ms.max(1.0);
            sheet = sheet
                .saying(Tone::Plain, round(lang, bounds, now.faults))
                .saying(Tone::Quiet, progress(lang, now, per_second as u64));
        }
        // The buttons never change, so they keep the keyboard focus.
        let buttons =
            [(PAUSE, Command::Pause), (STOP, Command::Stop), (OPTIONS, self.again.clone())];
        let sheet = sheet.with(Block::Buttons(buttons.map(|it| button(lang, it.0, it.1)).into()));
        let patience = Text::new(
            "This is a large search. To finish sooner, allow fewer faults or fewer kinds of them, or use \
             fewer workers and servers (under “All settings”). If you stop now, you still get a \
             result for what was searched.",
            "这次搜索范围很大。减少故障数或故障种类，或在“全部设置”里减少 worker 和服务器，都能更快结束。现在停止，\
             已搜索的部分仍会给出结果。",
        );
        if state.spent_ms > LONG_MS { sheet.saying(Tone::Quiet, patience.say(lang)) } else { sheet }
    }

    fn title(&self, lang: Lang) -> (String, Tone) {
        let survey = &self.judge.survey;
        if self.judge.passes_program()
            && survey.breaches().next().is_none()
            && survey.loss().is_none()
        {
            return (self.judge.title_of_pass(lang), Tone::Good);
        }
        let (verdict, tone) = self.verdict();
        (verdict.say(lang).to_owned(), tone)
    }

    fn verdict(&self) -> (Text, Tone) {
        if self.judge.cannot_tell() {
            return (CANNOT_TELL, Tone::Open);
        }
        if self.judge.survey.breaches().next().is_some() {
            return (BREAKS, Tone::Bad);
        }
        if self.judge.survey.loss().is_some() {
            return (Text::new("An outage can lose money", "宕机可能造成资损"), Tone::Bad);
        }
        match self.judge.answer().map(|answer| answer.outcome) {
            Some(Outcome::Holds) if say::unshown_mistake(&self.judge.survey).is_none() => {
                let blocks = Text::new("It holds, but it can block", "成立，但可能阻塞");
                self.judge.survey.blocking().map_or((HOLDS, Tone::Good), |_| (blocks, Tone::Open))
            }
            Some(Outcome::Holds) if self.judge.survey.question.laws.len() == 1 => {
                (HOLDS, Tone::Open)
            }
            _ => (Text::new("Not decided", "尚无结论"), Tone::Open),
        }
    }

    /// Returns the sheet “Not tested” if the search found nothing and did not put the SQL to the test.
    fn untested(&self, lang: Lang) -> Option<Sheet> {
        if self.judge.survey.breaches().next().is_some() {
            return None;
        }
        let gaps = untested(self.judge.survey.from.setup());
        if gaps.is_empty() {
            return None;
        }
        let sheet = Sheet::new(Text::new("Not tested", "未测到").say(lang))
            .saying(Tone::Open, grid::not_tested(lang, &gaps));
        Some(
            gaps.iter()
                .fold(sheet, |sheet, gap| sheet.saying(Tone::Plain, grid::warning(lang, gap))),
        )
    }

    /// Lists the bounds and the statistics. The page collapses what follows the last heading, so a
    /// proof gets a second heading that keeps its bounds visible.
    fn small_print(&self, lang: Lang) -> Vec<Block> {
        let heading = |text: Text| Block::Heading(text.say(lang).to_owned());
        let note = |text| Block::Text(Item { text, tone: Tone::Quiet, ..Item::default() });
        let mut blocks = vec![heading(Text::new("Bounds", "搜索范围"))];
        blocks.extend(self.judge.notes(lang).into_iter().map(note));
        if self.judge.survey.worst_breach().is_none() {
            blocks.push(heading(Text::new("How it was searched", "搜索详情")));
        }
        if !self.judge.passes_program() {
            blocks.extend(self.judge.counts(lang).into_iter().map(note));
        }
        let draws = Text::new(
            "The search uses the shortest delays and waits (seed least) and tries everything else.",
            "延迟和等待都取最小值（seed least），其他可能性全部尝试。",
        );
        blocks.push(note(draws.say(lang).to_owned()));
        blocks
    }

    fn item(&self, lang: Lang, row: LawRow<'_>) -> Item {
        let mut said = [vec![row.faults], row.otherwise].concat();
        said.retain(|clause| !clause.is_empty());
        let faults = said.join(Text::new("; ", "；").say(lang));
        Item {
            at: row.standing.word().say(lang).to_owned(),
            text: row.law.title.say(lang).to_owned(),
            note: match row.shown_by {
                Some(_) => faults + Text::new(" · Show the run", " · 查看这次运行").say(lang),
                None => faults,
            },
            tone: match row.standing {
                Standing::Holds => Tone::Good,
                Standing::Broken | Standing::Lost => Tone::Bad,
                Standing::Blocked | Standing::Undecided => Tone::Open,
            },
            opens: row.shown_by.and_then(|_| self.step_of(row.law, row.standing)),
        }
    }
}

fn survey(from: Timeline, bounds: Bounds, laws: &[Law], chosen: &Chosen) -> SearchPlan {
    let is_timed = matches!(bounds.way, Way::Timed { .. });
    let any_time =
        is_timed && (!chosen.start || from.awaits_second_click()) && tries_any_time(&from);
    let bounds = Bounds { within: Bounds::outlasting(from.setup()), any_time, ..bounds };
    SearchPlan::new(from, question(bounds, laws), chosen)
}

impl Job for Search {
    fn work(&mut self) -> bool {
        let is_going = self.judge.go_on();
        let now = self.judge.survey.progress().map(|(progress, _)| progress);
        let states = |progress: Option<Progress>| progress.map_or(0, |it| it.statistics.distinct);
        if states(now) < states(self.now) {
            self.before += states(self.now);
        }
        self.now = now;
        if !is_going {
            self.settle();
        }
        !is_going
    }

    fn stop(&mut self) {
        if self.runs.is_none() {
            self.settle();
        }
    }

    fn visit(&self) -> Option<StepRef> {
        let gap = self.judge.gap().map(|_| Law::EVERY_LINE_IS_SIMULATED);
        self.step_of(gap.or_else(|| Some(self.judge.survey.worst_breach()?.1))?, Standing::Broken)
    }

    fn par(&self) -> Option<u32> {
        self.judge.survey.breaches().next().map(|(_, found)| found.faults.total().into())
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let Some(runs) = &self.runs else { return self.progress_sheet(lang, state) };
        if let Some(sheet) = self.untested(lang) {
            return sheet;
        }
        let (title, tone) = self.title(lang);
        let [headline, limits] =
            self.judge.answer_and_limits(lang, self.judge.survey.worst_breach());
        let mut sheet = Sheet::new(title).saying(tone, headline);
        if !limits.is_empty() {
            sheet = sheet.saying(Tone::Plain, limits);
        }
        sheet.runs = runs.iter().map(|(_, shown)| shown.script.clone()).collect();
        sheet = self
            .judge
            .scope(lang)
            .into_iter()
            .fold(sheet, |sheet, line| sheet.saying(Tone::Plain, line));
        let mut buttons = vec![button(lang, OPTIONS, self.again.clone())];
        if let (Some((finding, law)), Some(opens)) =
            (self.judge.survey.worst_breach(), self.visit())
        {
            let remedy = self.judge.remedy(lang, finding, law).into_iter();
            sheet = remedy.fold(sheet, |sheet, said| sheet.saying(Tone::Plain, said));
            sheet = sheet.saying(Tone::Plain, OPENED.say(lang));
            buttons.insert(0, why_button(lang, law, opens.run));
        } else if let Some(line) = self.judge.doubted_line(lang) {
            sheet = sheet.saying(Tone::Plain, line);
        } else if !self.judge.cannot_tell() {
            buttons.push(random::button(lang));
        }
        let names = shown_names(lang, self.judge.survey.from.world());
        let mut rows: Vec<Item> =
            self.judge.rows(lang, &names).into_iter().map(|row| self.item(lang, row)).collect();
        // Rows that lead to a run come first.
        rows.sort_by_key(|row| row.opens.is_none());
        sheet.blocks.extend([Block::Buttons(buttons), Block::List(rows)]);
        sheet.blocks.extend(self.small_print(lang));
        sheet
    }
}
