//! The command line.

mod clients;
mod code;
mod columns;
mod compare;
mod experiment;
mod explore;
mod first_screen;
mod fixes;
mod guess;
mod interrupt;
mod job;
mod linearizable;
mod list;
mod page;
mod plain_pages;
mod progress;
mod real_python;
mod report;
mod run;
mod rush_hour;
pub mod serve;
mod source;
mod sweep;
mod text;
mod transcript;
mod trials;
mod unended;
mod weak_spots;
mod why;

use std::io::{self, BufWriter, IsTerminal, Write};
use std::net::{Ipv4Addr, TcpListener};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::error::{ContextKind, ContextValue, ErrorKind};
use clap::{CommandFactory, Parser, Subcommand};
use clap_complete::Shell;
use faultline_engine::catalog::ARENAS;
use faultline_engine::words::Lang;
use faultline_engine::words::explore::with_commas;
use serde::Serialize;

pub use linearizable::{Judged, LinearizabilityReport, OperationReport, Pairs};

const EXIT_CODES: &str = "\
Exit codes:
  0  every law holds, every expectation is met, and every fault of the script happened;
     sweep, trials and experiment only measure, and exit with 0 even if their runs break laws
  1  a law is broken, money is lost for good, an expectation is not met, the compared runs differ,
     or the history is not linearizable
  2  the request is invalid or failed; a program needs something that is not simulated; or no law
     broke, but a fault of the script never happened or the race in the SQL was not tested
  3  a search gave up or was stopped before it had an answer, or random runs found nothing";

const EXAMPLES: &str = "\
Examples:
  faultline why the-lock-that-expired   explain how a built-in story ends in a double charge
  faultline explore wallet.sql          find the races in your own SQL, in PostgreSQL and MySQL
  faultline explore worker.py           find the faults that break your own worker or transfer in Python";

/// Real payment protocols, and your own SQL or Python, over a simulated network.
#[derive(Parser)]
#[command(name = "faultline", version, about, propagate_version = true, after_help = format!("{EXAMPLES}\n\n{EXIT_CODES}"))]
struct CommandLine {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand)]
enum Command {
    /// Open the page in your browser; the same as no command at all
    Open,
    /// List the protocols, or one protocol's settings, laws and scripts
    List(list::ListArgs),
    /// Print the code that each role of a protocol runs
    Code(code::CodeArgs),
    /// Run a script and print every step
    #[command(after_help = text::LEGEND)]
    Run(run::RunArgs),
    /// Search all runs of a protocol, or of your own SQL or Python, for one that breaks a law
    Explore(Box<explore::ExploreArgs>),
    /// Compare two scripts, or one script under two settings
    Compare(compare::CompareArgs),
    /// Explain why a script breaks a law: the few steps that led to it
    Why(why::WhyArgs),
    /// Try other values of a script's numbers: how long may the pause be before it does harm?
    Sweep(sweep::SweepAll),
    /// Try one fault at every step of a run, and show where it would hurt
    #[command(after_help = weak_spots::EXIT_CODES)]
    WeakSpots(weak_spots::WeakSpotsArgs),
    /// Measure a chance over many seeds, as a curve
    Experiment(experiment::ExperimentArgs),
    /// Run a thousand customers under the same faults, and count what becomes of them
    RushHour(Box<rush_hour::RushArgs>),
    /// Run every protocol of an arena under the same faults
    Trials(trials::TrialsArgs),
    /// Check whether a history of operations is linearizable
    Linearizable(linearizable::LinearizableArgs),
    /// Print all that a script from `explore --python` has recorded
    Recording {
        /// Script file, or `-` for standard input
        script: String,
    },
    /// Serve the simulated Redis or memcached, or the built page, on a local port
    #[command(subcommand)]
    Serve(Serve),
    /// Print the script that completes commands and options in a shell
    Completions {
        /// Shell to complete in
        shell: Shell,
    },
    /// Write the first screen into the built page
    #[command(hide = true)]
    FirstScreen(first_screen::FirstScreen),
    /// Write a plain page for each lesson into the built site
    #[command(hide = true)]
    PlainPages(plain_pages::PlainPages),
    /// Do a job of the page's worker, for the benchmark
    #[command(hide = true)]
    Job(job::JobArgs),
}

#[derive(Subcommand)]
enum Serve {
    /// Serve the simulated Redis, in real time, to any Redis client
    Redis {
        /// Port; 0 picks a free one
        #[arg(long, default_value_t = 6379)]
        port: u16,
        /// Print the address as JSON: `{"address":"127.0.0.1:6379"}`
        #[arg(long)]
        json: bool,
    },
    /// Serve the simulated memcached, in real time, to any client that speaks its text protocol
    Memcached {
        /// Port; 0 picks a free one
        #[arg(long, default_value_t = 11211)]
        port: u16,
        /// Print the address as JSON: `{"address":"127.0.0.1:11211"}`
        #[arg(long)]
        json: bool,
    },
    /// Serve the built page
    Page {
        /// Folder that `make dist` built [default: this program's own page, built at the first start if need be]
        #[arg(long)]
        dir: Option<PathBuf>,
        /// Port; 0 picks a free one
        #[arg(long, default_value_t = 8080)]
        port: u16,
        /// Print the address as JSON: `{"address":"127.0.0.1:8080"}`
        #[arg(long)]
        json: bool,
        /// Let a class vote by phone: listen on a private address of this computer, or on this one (0.0.0.0 for all)
        #[arg(long, value_name = "ADDRESS", num_args = 0..=1, conflicts_with = "json")]
        class: Option<Option<Ipv4Addr>>,
        #[command(flatten)]
        options: page::ClassOptions,
    },
}

impl Serve {
    fn run(&self) -> io::Result<()> {
        match self {
            Serve::Redis { port, json } => {
                serve::serve_redis_on(&listen(*port, *json, "listening on ADDRESS")?)
            }
            Serve::Memcached { port, json } => {
                serve::serve_memcached_on(&listen(*port, *json, "listening on ADDRESS")?)
            }
            Serve::Page { dir, port, class: Some(at), options, .. } => {
                page::serve_class(dir.as_deref(), *at, *port, options)
            }
            Serve::Page { dir, port, json, .. } => page::serve_page(dir.as_deref(), *port, *json),
        }
    }
}

fn bind(at: Ipv4Addr, port: u16) -> io::Result<TcpListener> {
    TcpListener::bind((at, port))
        .map_err(|why| io::Error::new(why.kind(), format!("port {port}: {why}")))
}

/// Listens on the loopback interface, and prints `sentence` with `ADDRESS` replaced by the address.
fn listen(port: u16, json: bool, sentence: &str) -> io::Result<TcpListener> {
    let listener = bind(Ipv4Addr::LOCALHOST, port)?;
    let address = listener.local_addr()?.to_string();
    let mut out = io::stdout().lock();
    if json {
        writeln!(out, "{}", serde_json::json!({ "address": address }))?;
    } else {
        writeln!(out, "{}", sentence.replace("ADDRESS", &address))?;
    }
    out.flush()?;
    Ok(listener)
}

/// Tells whether standard output is a terminal. Output to a pipe or a file keeps a stable format for programs.
fn is_for_a_person() -> bool {
    io::stdout().is_terminal()
}

fn language(tag: &str) -> Result<Lang, String> {
    Lang::of_tag(tag).ok_or_else(|| "use en or zh".into())
}

fn write_json(out: &mut impl Write, report: &impl Serialize) -> io::Result<()> {
    serde_json::to_writer_pretty(&mut *out, report)?;
    writeln!(out)
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Outcome {
    Good,
    Bad,
    Refused,
    Unfinished,
}

impl From<Outcome> for ExitCode {
    fn from(outcome: Outcome) -> ExitCode {
        ExitCode::from(match outcome {
            Outcome::Good => 0,
            Outcome::Bad => 1,
            Outcome::Refused => 2,
            Outcome::Unfinished => 3,
        })
    }
}

/// Gives a better tip than clap, which only compares spellings, for `--lang` and for a protocol's name.
fn with_tip(mut error: clap::Error) -> clap::Error {
    let context = |kind| error.get(kind).map(ToString::to_string).unwrap_or_default();
    let tip = match (error.kind(), context(ContextKind::InvalidArg).as_str()) {
        (ErrorKind::UnknownArgument, "--lang") => Some("this command answers in English only; for Chinese, try `faultline why SCRIPT --lang zh`".to_owned()),
        (ErrorKind::InvalidValue, "[ARENA|PROTOCOL]") if !ARENAS.iter().any(|arena| arena.id == context(ContextKind::SuggestedValue)) => {
            guess::protocol(&context(ContextKind::InvalidValue)).map(|protocol| format!("did you mean '{protocol}'?"))
        }
        _ => None,
    };
    if let Some(tip) = tip {
        error.remove(ContextKind::SuggestedArg);
        error.remove(ContextKind::SuggestedValue);
        error.remove(ContextKind::Usage);
        error.insert(ContextKind::Suggested, ContextValue::StyledStrs(vec![tip.into()]));
    }
    error
}

pub fn main() -> ExitCode {
    let line = CommandLine::try_parse().unwrap_or_else(|error| with_tip(error).exit());
    let command = line.command.unwrap_or(Command::Open);
    let mut out = SanitizingWriter(BufWriter::new(io::stdout().lock()));
    let done = match &command {
        Command::List(list) => Ok((Outcome::Good, list.write(&mut out))),
        Command::Code(code) => {
            code.report().map(|report| (Outcome::Good, code.write(&report, &mut out)))
        }
        Command::Sweep(sweep) => {
            sweep.report().map(|reports| (Outcome::Good, sweep.write(&reports, &mut out)))
        }
        Command::Experiment(experiment) => {
            experiment.report().map(|curves| (Outcome::Good, experiment.write(&curves, &mut out)))
        }
        Command::RushHour(rush) => {
            rush.play().map(|played| (played.outcome(), rush.write(&played, &mut out)))
        }
        Command::WeakSpots(spots) => spots.answer(&mut out),
        Command::Trials(trials) => {
            trials.report().map(|rows| (Outcome::Good, trials.write(&rows, &mut out)))
        }
        Command::Recording { script } => {
            real_python::recording(script).map(|text| (Outcome::Good, writeln!(out, "{text}")))
        }
        Command::Completions { shell } => Ok((Outcome::Good, out.write_all(&completions(*shell)))),
        Command::Open => served(page::open_page()),
        Command::Serve(serve) => served(serve.run()),
        Command::FirstScreen(screen) => served(screen.write()),
        Command::PlainPages(pages) => served(pages.write()),
        Command::Job(job) => job.answer().map(|text| (Outcome::Good, writeln!(out, "{text}"))),
        Command::Linearizable(history) => {
            history.judge().map(|show| (show.outcome(), show.write(&mut out)))
        }
        Command::Run(run) if run.fixes => {
            run.judge_fixes().map(|fixes| (fixes.outcome(), fixes.write(run.json, &mut out)))
        }
        Command::Run(run) => run.play().map(|show| (show.outcome(), show.write(&mut out))),
        Command::Explore(explore) => match explore.sql() {
            Some(file) => explore.grid(file).map(|grid| (grid.outcome(), grid.write(&mut out))),
            None => explore.search().map(|found| (found.outcome(), found.write(&mut out))),
        },
        Command::Compare(compare) => {
            compare.compare().map(|show| (show.outcome(), show.write(&mut out)))
        }
        Command::Why(why) => why.answer().map(|answer| (answer.outcome(), answer.write(&mut out))),
    };
    let (outcome, written) = match done {
        Ok((outcome, written)) => (outcome, written.and_then(|()| out.flush())),
        Err(message) => {
            complain(&message);
            (Outcome::Refused, Ok(()))
        }
    };
    interrupt::pass_on();
    match written {
        // The reader has closed the pipe, as `head` does.
        Err(error) if error.kind() == io::ErrorKind::BrokenPipe => outcome.into(),
        Err(error) => {
            complain(&format!("cannot write the output: {error}"));
            Outcome::Refused.into()
        }
        Ok(()) => outcome.into(),
    }
}

/// Generates a shell's completions. They go to memory first, as the generator panics at a closed pipe.
fn completions(shell: Shell) -> Vec<u8> {
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut CommandLine::command(), "faultline", &mut script);
    script
}

/// Converts the result of a command that prints its own output.
fn served(done: io::Result<()>) -> Result<(Outcome, io::Result<()>), String> {
    done.map(|()| (Outcome::Good, Ok(()))).map_err(|error| error.to_string())
}

/// Formats a count with its noun: `1 state`, `48,211 states`.
fn counted(number: u64, what: &str) -> String {
    format!("{} {what}{}", with_commas(number), if number == 1 { "" } else { "s" })
}

fn complain(message: &str) {
    // Not `eprintln`, which panics if stderr is closed.
    let _ = writeln!(SanitizingWriter(io::stderr()), "faultline: {message}");
}

/// A writer that replaces control characters, so that scripts and histories cannot send escape sequences to a terminal.
struct SanitizingWriter<W>(W);

impl<W: Write> Write for SanitizingWriter<W> {
    fn write(&mut self, text: &[u8]) -> io::Result<usize> {
        let commands = |c: char| c.is_control() && !matches!(c, '\n' | '\t');
        // `write!` hands over whole characters.
        let inert = String::from_utf8_lossy(text).replace(commands, "\u{fffd}");
        self.0.write_all(inert.as_bytes())?;
        Ok(text.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}
