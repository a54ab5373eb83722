//! `--python`: runs a program in the user's own CPython, and records its calls for the script that a search prints.

use std::collections::{BTreeSet, HashSet};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use clap::Args;
use faultline_arenas::ledger::Verdict;
use faultline_arenas::program::recording::{Recorder, Recording};
use faultline_arenas::program::{Lines, Program, RealPython, use_real_python};
use faultline_engine::Timeline;
use faultline_engine::explain::why::why;
use faultline_engine::run::instruction::{Instruction, Move};
use faultline_engine::script::{Script, judge};
use faultline_python::cpython::CPython;
use faultline_python::{Call, Data, Paused, Reply};

use super::source;

#[derive(Args)]
pub(super) struct PythonOption {
    /// Run your program in this real Python, with its libraries [default: python3]
    ///
    /// This executes the program on your computer, with an empty environment. Its sockets, clocks and chance are
    /// simulated. That guards against accidents, but is no sandbox: use it only for code that you trust.
    #[arg(long, value_name = "PATH", num_args = 0..=1, default_missing_value = "python3")]
    python: Option<PathBuf>,
}

struct Recorded {
    python: CPython,
    /// Further Python processes, with other set orders and object addresses.
    /// Their first calls must match the calls of `python`.
    witnesses: Vec<CPython>,
    calls: AtomicUsize,
    /// The states in which a witness has made another call.
    disputed: Mutex<HashSet<u128>>,
    /// The recording in progress, if any.
    recorder: Mutex<Option<Recorder>>,
}

/// The number of calls that are compared with the witnesses. It covers the run without faults, which comes first.
const MOST_WITNESSED: usize = 300;

/// The number of witness processes for a program that seems to create a set. Any other program gets one witness.
const WITNESSES: u8 = 4;

const DEPENDS_ON_PROCESS: &str = "this call depends on the order of a set, on hash() or on the address of an object, which differ from \
    process to process; use sorted() or hashlib, and print no object";

/// Drops the lists of the lines that ran.
fn without_lines(mut call: Call) -> Call {
    Lines::take_from(&mut call.arguments);
    call
}

/// Tells whether a program looks as if it made a set: `set(…)`, `smembers`, `{a, b}`, `{a for …}` or `a.keys() & b`.
fn may_make_sets(source: &str) -> bool {
    let is_set =
        |inside: &str| !inside.contains(':') && (inside.contains(',') || inside.contains(" for "));
    let calls_set = source
        .match_indices("set(")
        .any(|(at, _)| source[..at].ends_with([' ', '(', '=', '[', 'n']));
    let has_any = |parts: &[&str]| parts.iter().any(|it| source.contains(it));
    calls_set
        || has_any(&[".keys()", ".items()"]) && has_any(&[" & ", " | ", " ^ ", " - "])
        || source.contains("smembers")
        || source.split('{').skip(1).any(|rest| is_set(rest.split('}').next().unwrap_or_default()))
}

static PYTHON: OnceLock<Arc<Recorded>> = OnceLock::new();

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

impl Recorded {
    /// Runs the program. A call that a witness has disputed becomes a gap.
    fn step(&self, replies: &[Reply], witnesses: &[CPython]) -> Paused {
        let paused = self.python.run(replies);
        let request = |paused: &Paused| paused.call.clone().map(without_lines);
        let goes_on = paused.call.as_ref().is_some_and(|call| call.name != "gap");
        let disputes = |witness: &CPython| request(&witness.run(replies)) != request(&paused);
        if goes_on && witnesses.iter().any(disputes) {
            lock(&self.disputed).insert(paused.state);
        }
        if !lock(&self.disputed).contains(&paused.state) {
            return paused;
        }
        let gap =
            Call { name: "gap".into(), arguments: vec![Data::Str(DEPENDS_ON_PROCESS.into())] };
        Paused { call: Some(gap), ended: None, ..paused }
    }
}

impl RealPython for Recorded {
    fn run(&self, replies: &[Reply]) -> Paused {
        if let Some(recorder) = &mut *lock(&self.recorder) {
            return recorder.run(replies, |replies| self.step(replies, &[]));
        }
        let is_witnessed = self.calls.fetch_add(1, Ordering::Relaxed) < MOST_WITNESSED;
        self.step(replies, if is_witnessed { &self.witnesses } else { &[] })
    }

    fn versions(&self) -> String {
        self.python.versions()
    }
}

impl PythonOption {
    pub(super) const NONE: PythonOption = PythonOption { python: None };

    pub(super) fn is_given(&self) -> bool {
        self.python.is_some()
    }

    /// Starts the real Python for the program in `file`, if it was asked for.
    pub(super) fn start(&self, file: &str, program: Option<&Program>) -> Result<(), String> {
        let Some(path) = &self.python else { return Ok(()) };
        let source =
            program.ok_or_else(|| format!("--python: {file} has no program in Python"))?.source();
        let start = |seed| {
            CPython::start(path, Some(Path::new(file)).filter(|it| it.is_file()), source, seed)
        };
        let python = start(0)?;
        let count = if may_make_sets(source) { WITNESSES } else { 1 };
        let witnesses = (1..=count).map(start).collect::<Result<_, _>>()?;
        let recorded = Recorded {
            python,
            witnesses,
            calls: AtomicUsize::new(0),
            disputed: Mutex::default(),
            recorder: Mutex::default(),
        };
        let python = PYTHON.get_or_init(|| Arc::new(recorded));
        use_real_python(source, Arc::clone(python) as _);
        Ok(())
    }
}

/// A script with a recording, and its run.
pub(super) struct Take {
    pub script: Script,
    pub run: Timeline,
    recorder: Recorder,
}

impl Take {
    /// Records the calls of a script's run, and of the replays that `why` needs. `foreign` has the values that the real
    /// run sends; those in `kept` get no placeholder.
    fn of(script: &Script, foreign: &[Vec<u8>], kept: Option<BTreeSet<Vec<u8>>>) -> Option<Take> {
        let (python, source) = (PYTHON.get()?, script.setup.settings.program()?.source());
        let (mut script, mut recorder) =
            (script.clone(), Recorder::new(source, python.versions(), kept));
        let moves = script.moves.iter_mut().filter_map(|step| match &mut step.what {
            Move::Give { instruction, .. } => Some(instruction),
            Move::Play(_) => None,
        });
        for instruction in moves.chain(script.rules.iter_mut().map(|rule| &mut rule.instruction)) {
            if let Instruction::Fire { timer, .. } = instruction
                && let Some(key) = timer.strip_prefix("expiry-")
            {
                *timer = format!("expiry-{}", recorder.hide_key(key, foreign));
            }
        }
        script.setup.settings.bring(Program::anew(source));
        *lock(&python.recorder) = Some(recorder);
        let run = script.play().timeline;
        for report in judge(&run).into_iter().filter(|report| report.verdict == Verdict::Broken) {
            why(&run, report.law);
        }
        let recorder = lock(&python.recorder).take()?;
        script.setup.settings.bring(Program::anew(&recorder.below(source)));
        Some(Take { script, run, recorder })
    }

    /// Tells whether both runs have the same events.
    fn goes_like(&self, other: &Take) -> bool {
        // Keys that expire together do so in the order of their names, which may move an event by a step.
        let [own, others] =
            [self, other].map(|take| take.run.index().events().iter().map(|(_, event)| event));
        own.eq(others)
    }
}

/// Records a script's program, if it runs in a real Python.
///
/// The search has used the real values, so placeholders cannot change a verdict. They could change the recorded run,
/// as when Lua takes a value apart. So a value stays if the run goes differently without it.
pub(super) fn recorded(script: &Script) -> Option<Take> {
    let real = Take::of(script, &[], None)?;
    let foreign = real.recorder.foreign();
    let (mut kept, mut best) = (BTreeSet::from_iter(foreign.iter().cloned()), None);
    let mut untried = vec![foreign];
    while let Some(values) = untried.pop() {
        let fewer = &kept - &values.iter().cloned().collect();
        let take = Take::of(script, foreign, Some(fewer.clone()))?;
        if take.goes_like(&real) {
            (kept, best) = (fewer, Some(take));
        } else if values.len() > 1 {
            untried.extend(values.chunks(values.len().div_ceil(2)));
        }
    }
    best.or(Some(real))
}

/// Returns the recording of `script` in plain text.
pub(super) fn recording(script: &str) -> Result<String, String> {
    let (name, text) = source::read(script)?;
    let steps = Recording::contents(&text).map_err(|why| format!("{name}: {why}"))?;
    Ok(if steps.is_empty() { format!("{name} has no recording.") } else { steps.join("\n") })
}
