//! The user's program, as part of a run.
//!
//! A worker stores only its [`Suspended`] in the program. That caches where each reply led, so a search interprets a few
//! hundred steps and looks up the rest.
//!
//! A real Python interpreter is kept in a global, and matched by the program's text. A [`Program`] cannot own it,
//! because it would be lost when a script is printed and parsed again.

pub mod answers;
pub mod call;
mod coverage;
mod display;
pub mod gap;
mod http;
pub mod recipes;
pub mod recording;
pub mod settings;
pub mod transfer;

use std::collections::HashMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

use faultline_kernel::services::redis::lua;
use faultline_python_calls::{Data, Paused, Reply};

use call::{Channel, Need, Start};
pub use coverage::{Coverage, Lines};
use recording::Recording;

/// A function that runs a program with the given replies. It returns `None` until the interpreter is loaded.
type Interpreter = fn(&str, &[Reply]) -> Option<Paused>;

/// The Python interpreter. Native builds link it in; a browser loads it only when the user supplies a program.
static INTERPRETER: OnceLock<Interpreter> = OnceLock::new();
/// Whether a program is waiting for its interpreter to load, indexed by [`Language`].
static AWAITED: [AtomicBool; 2] = [AtomicBool::new(false), AtomicBool::new(false)];

/// The language of a user's program. A browser loads the interpreter for each language on demand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    Python,
    Sql,
}

impl Language {
    pub fn is_loaded(self) -> bool {
        match self {
            Language::Python => can_run(),
            Language::Sql => crate::wallet::source::can_read(),
        }
    }
}

/// Installs the Python interpreter, and the interpreter for the Lua scripts that programs send to Redis.
pub fn connect(interpreter: Interpreter, scripts: lua::Interpreter) {
    let _ = INTERPRETER.set(interpreter);
    lua::connect(scripts);
}

/// Returns the language of a program that was run before its interpreter had been loaded.
pub fn awaited() -> Option<Language> {
    let mut all = [Language::Python, Language::Sql].into_iter();
    all.find(|it| AWAITED[*it as usize].load(Ordering::Relaxed))
}

pub fn note_awaited(language: Language, is_awaited: bool) {
    AWAITED[language as usize].store(is_awaited, Ordering::Relaxed);
}

pub fn can_run() -> bool {
    run("", &[]).is_some()
}

fn run(text: &str, replies: &[Reply]) -> Option<Paused> {
    #[cfg(not(target_arch = "wasm32"))]
    let interpreter =
        INTERPRETER.get_or_init(|| |text, replies| Some(faultline_python::run(text, replies)));
    #[cfg(target_arch = "wasm32")]
    let interpreter = INTERPRETER.get()?;
    interpreter(text, replies)
}

/// A real Python that runs programs in place of our interpreter.
pub trait RealPython: Send + Sync {
    fn run(&self, replies: &[Reply]) -> Paused;

    /// Returns the versions of this Python and of the program's libraries.
    fn versions(&self) -> String;
}

/// The source that the command line was told to run in a real Python.
static REAL: OnceLock<(String, Arc<dyn RealPython>)> = OnceLock::new();

/// Runs this source in `python` from now on.
#[cfg(not(target_arch = "wasm32"))]
pub fn use_real_python(source: &str, python: Arc<dyn RealPython>) {
    let _ = REAL.set((source.trim_end().into(), python));
}

/// Names that read the time of day, besides those of the module `time`.
const CLOCKS: [&str; 6] = ["now", "utcnow", "today", "uuid1", "uuid7", "time_ns"];

const EXPIRY_AT_DATES: [&str; 4] = ["expireat", "pexpireat", "exat", "pxat"];

/// The order with which a program is tried first.
const FIRST_ORDER: i64 = 42;

/// The message with which a worker tells the gateway that `pay` returned `False`.
pub const NOT_PAID: &str = "409 not paid";

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Ending {
    Paid,
    NotPaid,
    Raised { error: String, line: u32 },
}

/// The result of giving a reply to a paused program.
#[derive(Clone)]
pub struct Next {
    pub place: Arc<Suspended>,
    /// The outcome of `pay`, if the reply ended the work on an order.
    pub ended: Option<Ending>,
}

pub struct Suspended {
    /// A hash of the program's state. Places with equal hashes behave the same from here on.
    state: u128,
    pub need: Need,
    /// The requests and timers that the program begins before it waits.
    pub starts: Vec<(Channel, Start)>,
    /// The line that the program is paused at, or 0 between orders.
    pub line: u32,
    /// The variables' names and values, for display.
    pub variables: Vec<(String, String)>,
    /// The replies that lead from the program's start to this place.
    replies: Vec<Reply>,
    next: Mutex<HashMap<Reply, (Next, Lines)>>,
}

impl PartialEq for Suspended {
    fn eq(&self, other: &Suspended) -> bool {
        self.state == other.state
    }
}

impl Eq for Suspended {}

impl Hash for Suspended {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.state.hash(hasher);
    }
}

impl fmt::Debug for Suspended {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {} {:?}", self.line, self.need)
    }
}

pub struct Program {
    text: String,
    places: Mutex<HashMap<u128, Arc<Suspended>>>,
    start: OnceLock<Arc<Suspended>>,
    recording: Option<Recording>,
    coverage: Mutex<Coverage>,
}

impl PartialEq for Program {
    fn eq(&self, other: &Program) -> bool {
        self.text == other.text
    }
}

impl Eq for Program {}

impl fmt::Debug for Program {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

impl Program {
    /// Returns the program with this text. Caches the most recent program, because a script is parsed many times.
    pub fn of(text: &str) -> Arc<Program> {
        static LAST: Mutex<Option<Arc<Program>>> = Mutex::new(None);
        let mut last = lock(&LAST);
        let known = last.take().filter(|program| program.text == text);
        let program = known.unwrap_or_else(|| Program::anew(text));
        *last = Some(Arc::clone(&program));
        program
    }

    /// Creates a program with an empty cache of steps.
    pub fn anew(text: &str) -> Arc<Program> {
        Arc::new(Program {
            text: text.into(),
            places: Mutex::default(),
            start: OnceLock::new(),
            recording: Recording::in_text(text),
            coverage: Mutex::default(),
        })
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    /// Returns the text without the calls that were recorded below it.
    pub fn source(&self) -> &str {
        recording::source(&self.text)
    }

    fn real_python(&self) -> Option<&dyn RealPython> {
        REAL.get()
            .filter(|(source, _)| source == self.source().trim_end())
            .map(|(_, python)| &**python)
    }

    /// Names the real Python that runs the program, or whose calls were recorded.
    pub fn versions(&self) -> Option<String> {
        let recorded = || self.recording.as_ref().map(|it| it.versions.clone());
        self.real_python().map(RealPython::versions).or_else(recorded)
    }

    /// Returns what the program has done since [`Program::forget_coverage`].
    pub fn coverage(&self) -> Coverage {
        lock(&self.coverage).clone()
    }

    pub fn forget_coverage(&self) {
        *lock(&self.coverage) = Coverage::default();
    }

    pub fn note_key(&self, order: u32, line: u32, key: &str, terms: Option<u64>) {
        lock(&self.coverage).note_key(order, line, key, terms);
    }

    /// Guesses, without running the program, whether it sends HTTP requests other than through the module `bank`.
    pub fn may_use_http(&self) -> bool {
        self.versions().is_some() || self.source().contains("requests")
    }

    pub fn note_repeated_draw(&self) {
        lock(&self.coverage).repeats_draws = true;
    }

    /// Returns a line by its number from 1, without white space around it.
    pub fn line(&self, number: u32) -> &str {
        let at = usize::try_from(number).ok().and_then(|number| number.checked_sub(1));
        at.and_then(|at| self.text.lines().nth(at)).map_or("", str::trim)
    }

    /// Guesses from its source whether the program reads the time of day. Only then does timing make runs differ. If
    /// the guess misses a read, the program needs the setting `time-of-day`.
    pub fn reads_clock(&self) -> bool {
        let code = self.source().lines().filter(|line| !line.trim_start().starts_with('#'));
        code.map(str::trim).filter(|line| *line != "import time").any(|line| {
            let harmless = ["time.sleep", "time.monotonic", "from time import sleep"];
            let line = harmless.iter().fold(line.to_owned(), |line, it| line.replace(it, ""));
            let mut names = line.split(|c: char| !c.is_alphanumeric() && c != '_');
            let lists_modules = line.starts_with("import ") && !line.contains(" as ");
            names.any(|name| name == "time" && !lists_modules || CLOCKS.contains(&name))
        })
    }

    /// Tells whether the program's source names a command or an option that lets a key of Redis expire at a date.
    pub fn expires_at_dates(&self) -> bool {
        let mut words = self.source().split(|sign: char| !sign.is_alphanumeric());
        words.any(|word| EXPIRY_AT_DATES.iter().any(|name| word.eq_ignore_ascii_case(name)))
    }

    /// Returns the line and the error that prevent the program from starting: invalid syntax, an unknown import, or a
    /// missing `pay`.
    pub fn trouble(&self) -> Option<(u32, String)> {
        self.trouble_as(transfer::is_transfer(self.source()))
    }

    /// Returns the [`Program::trouble`] of a program that must define `transfer`, or else `pay`.
    pub fn trouble_as(&self, is_transfer: bool) -> Option<(u32, String)> {
        let request = if is_transfer {
            transfer::request(crate::commit::TRANSFER.0)
        } else {
            Data::Int(FIRST_ORDER)
        };
        let Paused { call, ended, .. } = self.paused(&[Reply::Value(request)])?;
        match ended? {
            faultline_python_calls::Ending::Raised { error, line }
                if call.is_none() || line == 0 =>
            {
                Some((line, error))
            }
            _ => None,
        }
    }

    /// Returns the place of a newly started process, which loads the program when its first order arrives.
    pub fn start(&self) -> Arc<Suspended> {
        Arc::clone(self.start.get_or_init(|| {
            let start = Suspended {
                state: 0,
                need: Need::Order,
                starts: Vec::new(),
                line: 0,
                variables: Vec::new(),
                replies: Vec::new(),
                next: Mutex::default(),
            };
            Arc::new(start)
        }))
    }

    /// Gives `reply` to the program paused at `place`, and runs it to its next call. Caches the result.
    pub fn step(&self, place: &Suspended, reply: Reply) -> Next {
        if let Some((next, lines)) = lock(&place.next).get(&reply) {
            lock(&self.coverage).note(next, lines);
            return next.clone();
        }
        let found = self.run(place.replies.iter().chain([&reply]).cloned().collect());
        note_awaited(Language::Python, found.is_none());
        let Some((next, lines)) = found else {
            let error = "the Python interpreter has not been loaded".into();
            return Next { place: self.start(), ended: Some(Ending::Raised { error, line: 0 }) };
        };
        lock(&self.coverage).note(&next, &lines);
        lock(&place.next).insert(reply, (next.clone(), lines));
        next
    }

    fn paused(&self, replies: &[Reply]) -> Option<Paused> {
        match (self.real_python(), &self.recording) {
            (Some(python), _) => Some(python.run(replies)),
            // A recorded program still needs the interpreters, for its Lua scripts.
            (None, Some(recording)) => can_run().then(|| recording.run(replies)),
            (None, None) => run(self.source(), replies),
        }
    }

    fn run(&self, replies: Vec<Reply>) -> Option<(Next, Lines)> {
        let Paused { call, line, state, ended, variables, .. } = self.paused(&replies)?;
        let ended = ended.map(ending);
        let Some(faultline_python_calls::Call { name, mut arguments }) = call else {
            return Some((Next { place: self.start(), ended }, Lines::default()));
        };
        let lines = Lines::take_from(&mut arguments);
        let mut places = lock(&self.places);
        let place = places.entry(state).or_insert_with(|| {
            let ((need, starts), next) = (call::read(&name, &arguments), Mutex::default());
            Arc::new(Suspended { state, need, starts, line, variables, replies, next })
        });
        Some((Next { place: Arc::clone(place), ended }, lines))
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

fn ending(ending: faultline_python_calls::Ending) -> Ending {
    match ending {
        faultline_python_calls::Ending::Returned(Data::Bool(false)) => Ending::NotPaid,
        faultline_python_calls::Ending::Returned(_) => Ending::Paid,
        faultline_python_calls::Ending::Raised { error, line } => Ending::Raised { error, line },
    }
}
