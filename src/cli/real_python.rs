//! `--python`: runs a program in the user's own CPython, and records its calls for the script that a search prints.

use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use clap::Args;
use faultline_engine::explain::why::why;
use faultline_engine::script::{Script, judge};
use faultline_protocols::ledger::Verdict;
use faultline_protocols::program::recording::Recording;
use faultline_protocols::program::{Lines, Program, RealPython, use_real_python};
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
    /// The recording in progress, if any.
    recording: Mutex<Option<Recording>>,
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

impl RealPython for Recorded {
    fn run(&self, replies: &[Reply]) -> Paused {
        let mut paused = self.python.run(replies);
        let is_witnessed = self.calls.fetch_add(1, Ordering::Relaxed) < MOST_WITNESSED;
        let request = |paused: &Paused| paused.call.clone().map(without_lines);
        let goes_on = paused.call.as_ref().is_some_and(|it| it.name != "gap");
        if is_witnessed
            && goes_on
            && self.witnesses.iter().any(|it| request(&it.run(replies)) != request(&paused))
        {
            let gap =
                Call { name: "gap".into(), arguments: vec![Data::Str(DEPENDS_ON_PROCESS.into())] };
            paused = Paused { call: Some(gap), ended: None, ..paused };
        }
        if let Some(recording) = &mut *self.recording.lock().unwrap_or_else(PoisonError::into_inner)
        {
            recording.add(replies, &paused);
        }
        paused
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
        let recorded =
            Recorded { python, witnesses, calls: AtomicUsize::new(0), recording: Mutex::default() };
        let python = PYTHON.get_or_init(|| Arc::new(recorded));
        use_real_python(source, Arc::clone(python) as _);
        Ok(())
    }
}

/// Adds to a script the calls that its program makes in the real Python, both in the script's run and in the replays
/// that `why` needs.
pub(super) fn recorded(mut script: Script) -> Script {
    let (Some(python), Some(program)) = (PYTHON.get(), script.setup.settings.program().cloned())
    else {
        return script;
    };
    let exchange = |new| {
        std::mem::replace(
            &mut *python.recording.lock().unwrap_or_else(PoisonError::into_inner),
            new,
        )
    };
    script.setup.settings.bring(Program::anew(program.source()));
    exchange(Some(Recording::new(python.versions())));
    let run = script.play().timeline;
    for report in judge(&run).into_iter().filter(|it| it.verdict == Verdict::Broken) {
        why(&run, report.law);
    }
    if let Some(recording) = exchange(None) {
        script.setup.settings.bring(Program::anew(&recording.below(program.source())));
    }
    script
}

/// Returns the recording of `script` in plain text.
pub(super) fn recording(script: &str) -> Result<String, String> {
    let (name, text) = source::read(script)?;
    let steps = Recording::contents(&text).map_err(|why| format!("{name}: {why}"))?;
    Ok(if steps.is_empty() { format!("{name} has no recording.") } else { steps.join("\n") })
}
