//! `--python`: runs a program in the user's own CPython, and records its calls for the script that a search prints.

use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

use clap::Args;

use super::cpython::CPython;
use crate::engine::script::{Script, judge};
use crate::engine::why::why;
use crate::ledger::Verdict;
use crate::protocols::program::recording::Recording;
use crate::protocols::program::{Program, RealPython, use_real_python};
use crate::python::{Paused, Reply};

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
    /// While a run is being recorded.
    recording: Mutex<Option<Recording>>,
}

static PYTHON: OnceLock<Arc<Recorded>> = OnceLock::new();

impl RealPython for Recorded {
    fn run(&self, replies: &[Reply]) -> Paused {
        let paused = self.python.run(replies);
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
        let python = CPython::start(path, Some(Path::new(file)).filter(|it| it.is_file()), source)?;
        let python =
            PYTHON.get_or_init(|| Arc::new(Recorded { python, recording: Mutex::default() }));
        use_real_python(source, Arc::clone(python) as _);
        Ok(())
    }
}

/// Adds to a script the calls that its program makes in the real Python: in its run, and in those that `why` compares it with.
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
