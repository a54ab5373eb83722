//! `faultline explore`: searches every run within bounds.

mod grid;
mod random;
mod report;
mod start_script;
mod transfer;

use std::path::Path;
use std::time::Instant;

use clap::Args;
use faultline_arenas::ledger::Law;
use faultline_arenas::settings::SHORTEST_SLEEP;
use faultline_checker::all_threads;
use faultline_engine::Timeline;
use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::explore::{
    Bounds, Chosen, Fault, Faults, Progress, Question, RandomRuns, SearchOptions, SearchPlan, Way,
    after_script, at_the_start, tries_any_time, with_second_click,
};
use faultline_engine::judge::{Judge, cannot_tell};
use faultline_engine::own_code::grid::untested;
use faultline_engine::own_code::program::{Failure, fails_undisturbed};
use faultline_engine::script::{Vocabulary, nearest};
use faultline_engine::words::Lang;
use faultline_engine::words::explore::with_commas;
use faultline_kernel::{NodeId, Span};
use faultline_lessons::scripts;

use super::progress::ProgressLine;
use super::real_python::{PythonOption, recorded};
use super::source::{Source, is_program, is_sql, names_set, set_all};
use super::{counted, guess, interrupt};
pub(super) use grid::{cells_until_broken, outcome_of, verdict_of};
use report::ExploreReport;
pub(super) use transfer::transfer_verdict;

/// The default number of timers that may fire in an asynchronous search.
const TIMERS: u16 = 5;

const NO_CLICK: &str = "--second-click: this run takes no repeated request. Leave the option out, or search a protocol of lock, commit or checkout that has a customer";

const NO_TIME: &str = "--faults-end: no time is left for a fault to end in. Search from before the customer's last retry, with a --within above 0s";

#[derive(Args)]
pub(super) struct ExploreArgs {
    /// Protocol to search, as `list` names it, your own worker or transfer in Python, or your own SQL; optional with --from
    #[arg(value_name = "ARENA/PROTOCOL|WORKER.py|FILE.sql", required_unless_present = "from")]
    protocol: Option<String>,
    /// Change a setting
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Allow at most K faults [default: 1, for SQL 0, in random runs 8]
    ///
    /// All kinds are allowed except clock jumps and skews. The --max options limit single kinds. Without
    /// --faults, they name the only kinds that are allowed.
    #[arg(long, value_name = "K", conflicts_with = "asynchronous")]
    faults: Option<u8>,
    /// Try this many random runs with many faults instead; this never proves anything
    #[arg(long, value_name = "RUNS", value_parser = clap::value_parser!(u64).range(1..))]
    #[arg(conflicts_with_all = ["asynchronous", "max_states", "depth"])]
    random: Option<u64>,
    /// Draw the random runs from this seed [default: 1]
    #[arg(long, value_name = "N", requires = "random")]
    seed: Option<u64>,
    /// Deliver messages and fire timers in any order; laws about time are not judged
    #[arg(long)]
    asynchronous: bool,
    /// Fire at most N timers in an asynchronous search [default: 5]
    #[arg(long, value_name = "N", requires = "asynchronous")]
    max_timers: Option<u16>,
    /// Try independent events in one order only: the same states in fewer steps, on one thread
    #[arg(long, requires = "asynchronous", conflicts_with_all = ["threads", "max_under_way"])]
    sleep_sets: bool,
    /// Allow at most N crashes
    #[arg(long, value_name = "N")]
    max_crashes: Option<u8>,
    /// Allow at most N pauses
    #[arg(long, value_name = "N", conflicts_with = "asynchronous")]
    max_pauses: Option<u8>,
    /// Allow at most N cut links
    #[arg(long, value_name = "N", conflicts_with = "asynchronous")]
    max_cuts: Option<u8>,
    /// Allow at most N lost messages
    #[arg(long, value_name = "N")]
    max_drops: Option<u8>,
    /// Allow at most N duplicated messages
    #[arg(long, value_name = "N")]
    max_duplicates: Option<u8>,
    /// Allow at most N delayed messages, or one slow wire
    #[arg(long, value_name = "N", conflicts_with = "asynchronous")]
    max_delays: Option<u8>,
    /// Allow at most N clocks to jump forward
    #[arg(long, value_name = "N", conflicts_with = "asynchronous")]
    max_jumps: Option<u8>,
    /// Allow at most N clocks to run at double or half speed
    #[arg(long, value_name = "N", conflicts_with = "asynchronous")]
    max_skews: Option<u8>,
    /// Begin and end faults within this time, such as 90s [default: longer than every time-out]
    #[arg(long, value_name = "TIME", conflicts_with = "asynchronous")]
    within: Option<Span>,
    /// Assume that every fault ends, and check that every payment is settled under all of them
    ///
    /// Nodes restart or wake, links heal and late messages arrive: in the period of --within, and before the
    /// customer's last retry. Without this option, a fault may also last for ever.
    #[arg(long, conflicts_with_all = ["asynchronous", "random"])]
    faults_end: bool,
    /// Give all commands at the start
    ///
    /// By default the last one is then also given at any moment, with one fault at most. Where replicas
    /// agree, that would take too long.
    #[arg(long, conflicts_with = "asynchronous")]
    at_once: bool,
    /// Let the customer click twice: the first request comes again, at any moment
    ///
    /// That is no fault. It is possible in the arenas lock, commit and checkout.
    #[arg(long)]
    second_click: bool,
    /// Let only this node crash, pause or have a wrong clock; repeat for more [default: all]
    #[arg(long, value_name = "NODE")]
    victim: Vec<String>,
    /// Do not search on from states with more than N messages under way [default: 12, and more while that is cheap]
    #[arg(long, value_name = "N")]
    max_under_way: Option<u16>,
    /// Judge only this law; repeat for more [default: all]
    ///
    /// By default, one search judges the safety laws. A second judges any law about how a run ends, under
    /// faults that a protocol should survive: lost, duplicated or late messages, and crashes that leave one
    /// worker, or a majority of replicas or acceptors. More searches may follow, such as for a crash of
    /// another node. By default, random runs judge only the safety laws.
    #[arg(long, value_name = "LAW")]
    law: Vec<String>,
    /// Use N threads [default: all]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..))]
    threads: Option<u16>,
    /// Give up at about this much memory; some searches never end [default: 4096; for a file of SQL, 1024]
    #[arg(long, value_name = "MB")]
    memory_mb: Option<u64>,
    /// Give up after N states, counted anew for each number of faults
    #[arg(long, value_name = "N")]
    max_states: Option<u32>,
    /// Search runs of at most N steps
    #[arg(long, value_name = "N")]
    depth: Option<u32>,
    /// Run a script first and search from its end
    ///
    /// The script keeps its settings but runs with `seed least`. If ARENA/PROTOCOL is another protocol,
    /// the script runs there, with the settings that it has.
    #[arg(long, value_name = "SCRIPT")]
    from: Option<String>,
    #[command(flatten)]
    python: PythonOption,
    /// Print JSON
    #[arg(long)]
    json: bool,
}

impl ExploreArgs {
    pub(super) fn search(&self) -> Result<ExploreReport, String> {
        if let Some(note) = self.limit_above_total() {
            super::complain(&note);
        }
        let from = self.begin(self.bounds().way)?;
        if self.protocol.as_deref().is_some_and(is_program)
            && from.setup().entry.knobs.run_transfers()
        {
            return self.check_transfer(from.setup());
        }
        let from = if self.second_click { with_second_click(from).ok_or(NO_CLICK)? } else { from };
        let question = self.question(&from)?;
        if self.chosen().options.deadline(&from, &question.bounds) == Some(Span::ZERO) {
            return Err(NO_TIME.into());
        }
        let (setup, gaps) = (from.setup().clone(), untested(from.setup()));
        interrupt::catch();
        let start = Instant::now();
        let report = match self.random {
            Some(runs) => {
                let mut question = question;
                question.laws.retain(|law| !self.law.is_empty() || !law.is_of_the_end);
                random::run(&from, &question, runs, self.seed.unwrap_or(1))
            }
            None => ExploreReport::of(&survey(SearchPlan::new(from, question, &self.chosen()))),
        };
        // An interrupted search has an answer and an exit code like any other.
        interrupt::forget();
        let report = report?.unless_untested(&gaps).unless_serial(&setup);
        Ok(ExploreReport { seconds: start.elapsed().as_secs_f64(), json: self.json, ..report })
    }

    /// Returns the file, if it is SQL that is to be searched.
    pub(super) fn sql(&self) -> Option<&str> {
        self.protocol.as_deref().filter(|name| is_sql(name) && !self.python.is_given())
    }

    fn question(&self, from: &Timeline) -> Result<Question, String> {
        let vocabulary = Vocabulary::of(from.setup());
        Ok(Question {
            bounds: Bounds {
                victims: self.victims(&vocabulary)?,
                within: self.within.unwrap_or(Bounds::outlasting(from.setup())),
                any_time: !self.asynchronous
                    && !self.at_once
                    && (self.random.is_some() || tries_any_time(from)),
                ..self.bounds()
            },
            laws: self.laws(&vocabulary)?,
            limits: faultline_checker::Bounds {
                depth: self.depth.unwrap_or(u32::MAX),
                states: self.max_states.unwrap_or(u32::MAX),
                bytes: self.most_bytes(),
            },
            threads: self.threads.map_or_else(all_threads, usize::from),
            sleep_sets: self.sleep_sets,
        })
    }

    fn most_bytes(&self) -> u64 {
        let default = if self.sql().is_some() { 1_024 } else { 4_096 };
        self.memory_mb.unwrap_or(default).saturating_mul(1 << 20)
    }

    fn chosen(&self) -> Chosen {
        let has_faults = self.faults.is_some() || self.most().next().is_some();
        Chosen {
            laws: !self.law.is_empty(),
            faults: has_faults || self.asynchronous || !self.victim.is_empty(),
            under_way: self.max_under_way.is_some(),
            start: self.from.is_some(),
            settings: names_set(&self.set),
            options: if self.faults_end {
                SearchOptions::FAULTS_END
            } else {
                SearchOptions::default()
            },
        }
    }

    /// Lists the given limits on single kinds of fault, each with the name of its option.
    fn most(&self) -> impl Iterator<Item = (Fault, &'static str, u8)> + Clone {
        let most = [
            (Fault::Crash, "--max-crashes", self.max_crashes),
            (Fault::Pause, "--max-pauses", self.max_pauses),
            (Fault::Cut, "--max-cuts", self.max_cuts),
            (Fault::Drop, "--max-drops", self.max_drops),
            (Fault::Duplicate, "--max-duplicates", self.max_duplicates),
            (Fault::Delay, "--max-delays", self.max_delays),
            (Fault::Jump, "--max-jumps", self.max_jumps),
            (Fault::Skew, "--max-skews", self.max_skews),
        ];
        most.into_iter().filter_map(|(fault, name, most)| most.map(|most| (fault, name, most)))
    }

    fn bounds(&self) -> Bounds {
        let with = |faults: Faults, (fault, _, most)| faults.with(fault, most);
        let only = self.most().fold(Faults::NONE, with);
        let (usual, timed): (u8, fn(u8) -> Bounds) = match self.random {
            Some(_) => (RandomRuns::FAULTS, Bounds::random),
            None => (1, Bounds::timed),
        };
        let mut bounds = if self.asynchronous {
            let bounds = Bounds::asynchronous(self.max_timers.unwrap_or(TIMERS));
            Bounds { faults: only, ..bounds }
        } else if self.faults.is_none() && only != Faults::NONE {
            Bounds { faults: only, ..timed(only.total()) }
        } else {
            let all = self.faults.unwrap_or(usual);
            let bounds = timed(all);
            Bounds { faults: self.most().fold(bounds.faults, with).at_most(all), ..bounds }
        };
        bounds.under_way = self.max_under_way.unwrap_or(bounds.under_way);
        bounds
    }

    fn limit_above_total(&self) -> Option<String> {
        let all = self.faults?;
        let (_, name, most) = self.most().find(|(_, _, most)| *most > all)?;
        Some(format!(
            "{name} {most} has no effect above --faults {all}, which limits all kinds together"
        ))
    }

    fn begin(&self, way: Way) -> Result<Timeline, String> {
        if let Some(file) = self.protocol.as_deref().filter(|name| is_program(name) || is_sql(name))
        {
            let mut setup = Source::read_for(file, &self.python)?.written.setup;
            set_all(&mut setup, &self.set)?;
            if !setup.entry.knobs.run_transfers()
                && let Some(Failure { law, raised }) = fails_undisturbed(&setup)
            {
                if law == Law::EVERY_LINE_IS_SIMULATED
                    && let Some(gap) = &raised
                {
                    return Err(format!("{file}\n{}", cannot_tell(Lang::En, gap)));
                }
                let raised =
                    raised.map_or("Does pay(order) charge the order?".into(), |it| it.to_string());
                let mut quick = setup.clone();
                let is_stretched = quick.settings.set(SHORTEST_SLEEP.name, "10ms").is_ok()
                    && fails_undisturbed(&quick).is_none();
                let hint = if is_stretched {
                    "\nThat is only because short sleeps are stretched. Search with `--set shortest-sleep=10ms`."
                } else {
                    ""
                };
                return Err(format!(
                    "Cannot tell: {file} breaks {} even without faults\n{raised}{hint}",
                    law.name
                ));
            }
            return Ok(at_the_start(&setup, way));
        }
        let entry = self.protocol.as_deref().map(entry_of).transpose()?;
        let Some(from) = &self.from else {
            let entry = entry.ok_or("name a protocol to search, such as lock/redis")?;
            self.python.start(entry.id, None)?;
            let mut setup = Setup::of(entry);
            set_all(&mut setup, &self.set)?;
            return Ok(at_the_start(&setup, way));
        };
        let source = start_script::source(from, &self.python)?;
        let written = &source.written.setup;
        let mut setup = entry.map_or_else(|| written.clone(), |entry| written.under(entry));
        if let Some(note) = start_script::left_behind(written, &setup) {
            super::complain(&note);
        }
        set_all(&mut setup, &self.set)?;
        let script = source.in_setup(&setup)?;
        let start = after_script(&script, way).map_err(|halt| halt.to_string())?;
        if let Some(note) = start_script::other_draws(&script, &start) {
            super::complain(&note);
        }
        if let Some(note) = start_script::nothing_left(&start)
            && !self.second_click
        {
            super::complain(note);
        }
        Ok(start)
    }

    fn victims(&self, vocabulary: &Vocabulary) -> Result<Option<Vec<NodeId>>, String> {
        let names = || vocabulary.nodes.iter().map(String::as_str);
        let node = |word: &String| {
            let found = (0..).zip(names()).find(|(_, name)| name == word);
            found.map(|(id, _)| NodeId(id)).ok_or_else(|| unknown("--victim", word, names()))
        };
        if self.victim.is_empty() {
            return Ok(None);
        }
        let mut victims = Vec::new();
        for word in &self.victim {
            let victim = node(word)?;
            if !victims.contains(&victim) {
                victims.push(victim);
            }
        }
        Ok(Some(victims))
    }

    fn laws(&self, vocabulary: &Vocabulary) -> Result<Vec<Law>, String> {
        let judged = |law: &&Law| !(self.asynchronous && law.rests_on_clocks);
        if self.law.is_empty() {
            return Ok(vocabulary.laws.iter().filter(judged).copied().collect());
        }
        let law = |word: &String| {
            let names = vocabulary.laws.iter().map(|law| law.name);
            let law = vocabulary.laws.iter().find(|law| law.name == word);
            let law = law.ok_or_else(|| unknown("--law", word, names))?;
            judged(&law).then_some(*law).ok_or_else(|| {
                format!(
                    "--law {word}: an asynchronous search has no clocks to judge this law by; use --faults"
                )
            })
        };
        self.law.iter().map(law).collect()
    }
}

/// Searches until the survey is complete or Ctrl+C is pressed.
fn survey(survey: SearchPlan) -> Judge {
    let (mut judge, mut line) = (Judge::of(survey), ProgressLine::new(Instant::now()));
    while !interrupt::is_pressed() && judge.go_on() {
        line.show(|seconds| {
            judge.survey.progress().map_or_else(String::new, |it| progress(it.0, seconds))
        });
    }
    line.end();
    judge.stop();
    // The answer is printed as a part of the script, so it quotes the run with placeholders.
    judge.replace_shown_run(|script| Some(recorded(script)?.run));
    judge
}

fn progress(Progress { faults, statistics, .. }: Progress, seconds: f64) -> String {
    format!(
        "{}, {} waiting, depth {}, {}, {:.0} states/s, {} MiB",
        counted(statistics.distinct, "state"),
        with_commas(statistics.frontier),
        statistics.depth,
        counted(u64::from(faults), "fault"),
        statistics.distinct as f64 / seconds,
        statistics.bytes >> 20,
    )
}

pub(super) fn entry_of(protocol: &str) -> Result<&'static Entry, String> {
    let found = protocol.split_once('/').and_then(|(arena, id)| catalog::find(arena, id));
    found.ok_or_else(|| {
        let is_file = protocol == "-" || protocol.ends_with(".script") || Path::new(protocol).is_file();
        if is_file || scripts::find(protocol).is_some() {
            return format!(
                "'{protocol}' is not a protocol. To search from the end of a script: faultline explore --from {protocol}"
            );
        }
        let guess = did_you_mean(guess::protocol(protocol).as_deref());
        format!("there is no protocol '{protocol}'.{guess} `faultline list` names them all")
    })
}

fn unknown<'k>(what: &str, word: &str, known: impl Iterator<Item = &'k str> + Clone) -> String {
    let guess = did_you_mean(nearest(word, known.clone()));
    let known = known.collect::<Vec<_>>().join(", ");
    format!("{what}: there is no '{word}'.{guess} Available: {known}")
}

fn did_you_mean(guess: Option<&str>) -> String {
    guess.map_or_else(String::new, |name| format!(" Did you mean '{name}'?"))
}
