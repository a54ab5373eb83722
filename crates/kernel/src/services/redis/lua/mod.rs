//! Runs arbitrary Lua scripts.
//!
//! The interpreter has no access to the keys: it asks for the reply to each command. A browser loads the interpreter
//! only for a user's program. A search runs the same scripts many times, so their first commands are cached. On a cache
//! miss, the script runs once from its start, reusing the replies that it has already received. The latest run that is
//! too long for the cache is stored separately.

#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::cell::RefCell;
use std::collections::HashMap;
use std::rc::Rc;
use std::sync::OnceLock;

use faultline_resp::script::{DecodedServer, Next, Task, size};
use faultline_resp::{Bytes, Reply};

use super::commands::{self, CommandResult};
use super::database::Database;
use super::resp::parse_reply;

/// The maximum total size of the replies that one script receives.
const MOST_REPLY_BYTES: usize = 4 << 20;
/// The maximum total cost of one script's commands, which is computed from [`Database::weight_read`].
const MOST_WEIGHT: usize = 300_000_000;
/// The cost of copying a list element. Comparing the element with one argument of the command costs 1.
const WEIGHT_TO_COPY: usize = 16;
/// The maximum number of times that one script is restarted. An [`Interpreter`] restarts it for each command.
const MOST_RUNS: usize = 1_000;

/// The maximum size of a key or value in the `KNOWN` cache, in bytes. The next two constants limit the replies in a key
/// and the number of entries.
const LONGEST_KNOWN: usize = 4_000;
const MOST_KNOWN_REPLIES: usize = 32;
const MOST_KNOWN: usize = 1_000;

thread_local! {
    static KNOWN: RefCell<HashMap<Vec<u8>, Next>> = RefCell::default();
    static LAST: RefCell<Option<Rc<LongRun>>> = const { RefCell::new(None) };
}

/// A recorded run of a script that is too long for [`KNOWN`]. Without this record, each retry by a worker would run the
/// script again, which takes up to a second.
struct LongRun {
    task: Task,
    /// The commands that produced the last `commands.len()` replies in `task`.
    commands: Vec<Vec<Bytes>>,
    next: Next,
}

/// A function that takes a script with its replies so far, and returns the script's next command or its result. Input
/// and output are encoded in RESP.
pub type Interpreter = fn(&[u8]) -> Option<Vec<u8>>;

/// A function that takes a command and returns its reply, both in RESP. Returning `None` stops the script.
pub type Server<'a> = dyn FnMut(&[u8]) -> Option<Vec<u8>> + 'a;

/// An [`Interpreter`] that asks a server for further replies, and so runs a script only once.
pub type Runner = fn(&[u8], &mut Server<'_>) -> Option<Vec<u8>>;

static INTERPRETER: OnceLock<Interpreter> = OnceLock::new();
static RUNNER: OnceLock<Runner> = OnceLock::new();

/// Registers the function that runs scripts in WebAssembly builds, where the interpreter is a separate program.
pub fn connect(interpreter: Interpreter) {
    let _ = INTERPRETER.set(interpreter);
}

/// Registers `runner` to run scripts in WebAssembly builds. It takes priority over the function given to [`connect`].
pub fn connect_runner(runner: Runner) {
    let _ = RUNNER.set(runner);
}

/// Makes a [`Runner`] of the interpreter's `run`.
pub fn answer_with(
    run: fn(&Task, &mut DecodedServer<'_>) -> Next,
    task: &[u8],
    server: &mut Server<'_>,
) -> Option<Vec<u8>> {
    let mut ask = |command: &[Bytes]| read(&server(&Reply::texts(command).to_resp())?);
    Some(write_next(run(&read_task(task)?, &mut ask)))
}

pub(super) fn run(
    database: &mut Database<'_>,
    text: &Bytes,
    keys: &[Bytes],
    arguments: &[Bytes],
) -> CommandResult {
    refuse_flags(text)?;
    let (keys, arguments) = (keys.to_vec(), arguments.to_vec());
    let task = Task { text: text.clone(), keys, arguments, replies: Vec::new() };
    let mut running = ScriptHost { database, task, reply_bytes: 0, weight: 0, gap: None };
    for _ in 0..=MOST_RUNS {
        match running.next()? {
            Next::Asks(command) => drop(running.perform(&command)?),
            Next::Ends(error @ Reply::Error(_)) => return Err(error),
            Next::Ends(reply) => return Ok(reply),
        }
    }
    Err(Reply::too_much("this script has over 1,000 commands"))
}

/// The server's side of a running script. It limits the work of the script's commands; the interpreter limits its own.
struct ScriptHost<'a, 'd> {
    database: &'a mut Database<'d>,
    task: Task,
    reply_bytes: usize,
    weight: usize,
    /// The error of a command that is not modelled or exceeded a limit. It aborts the script.
    gap: Option<Reply>,
}

impl ScriptHost<'_, '_> {
    /// Returns the script's next command or its result, from a cache or by running the script. Fails if a command is
    /// not modelled or exceeds a limit.
    fn next(&mut self) -> Result<Next, Reply> {
        if let Some(next) = known(&self.task) {
            return Ok(next);
        }
        if let Some(next) = self.repeat_long_run()? {
            return Ok(next);
        }
        let mut commands = Vec::new();
        let next = interpret(&self.task.clone(), &mut |command| {
            remember(&self.task, || Next::Asks(command.to_vec()));
            let reply = self.perform(command).map_err(|gap| self.gap = Some(gap)).ok()?;
            commands.push(command.to_vec());
            Some(reply)
        });
        if key_of(&self.task).is_none() {
            let (task, next) = (self.task.clone(), next.clone());
            LAST.set(Some(Rc::new(LongRun { task, commands, next })));
        }
        self.gap.take().map_or(Ok(()), Err)?;
        remember(&self.task, || next.clone());
        Ok(next)
    }

    /// Replays the commands of the last long run, and returns its outcome if the script and all replies are the same.
    /// Fails if a command is not modelled or exceeds a limit.
    fn repeat_long_run(&mut self) -> Result<Option<Next>, Reply> {
        let Some(last) = LAST.with_borrow(Clone::clone) else { return Ok(None) };
        let (now, then) = (&self.task, &last.task);
        let is_same =
            (&now.text, &now.keys, &now.arguments) == (&then.text, &then.keys, &then.arguments);
        let rest = then.replies.strip_prefix(&now.replies[..]);
        let Some(rest) = rest.filter(|rest| is_same && rest.len() <= last.commands.len()) else {
            return Ok(None);
        };
        for (command, reply) in last.commands[last.commands.len() - rest.len()..].iter().zip(rest) {
            if self.perform(command)? != *reply {
                return Ok(None);
            }
        }
        Ok(Some(last.next.clone()))
    }

    /// Runs a command and records its reply. Fails only if the command is not modelled or exceeds a limit.
    fn perform(&mut self, command: &[Bytes]) -> CommandResult {
        let before = self.database.weight_read();
        let reply = commands::run_in_script(self.database, command).unwrap_or_else(|error| error);
        if reply.gap().is_some() {
            return Err(reply);
        }
        let read = self.database.weight_read().wrapping_sub(before);
        self.weight =
            self.weight.saturating_add(read.saturating_mul(WEIGHT_TO_COPY + command.len()));
        if self.weight > MOST_WEIGHT {
            return Err(Reply::too_much("this script works on large values too often"));
        }
        self.reply_bytes = size(&reply).saturating_add(self.reply_bytes);
        if self.reply_bytes > MOST_REPLY_BYTES {
            return Err(Reply::too_much("this script reads over 4 MB"));
        }
        self.task.replies.push(reply.clone());
        Ok(reply)
    }
}

/// Checks that `text` compiles as Lua, without running it.
pub(super) fn compile(text: &Bytes) -> Result<(), Reply> {
    refuse_flags(text)?;
    let text = [b"do return end ", &text[..]].concat().into();
    let task = Task { text, keys: Vec::new(), arguments: Vec::new(), replies: Vec::new() };
    let next = known(&task).unwrap_or_else(|| interpret(&task, &mut |_| None));
    remember(&task, || next.clone());
    match next {
        Next::Ends(error @ Reply::Error(_)) => Err(error),
        _ => Ok(()),
    }
}

fn refuse_flags(text: &Bytes) -> Result<(), Reply> {
    if text.starts_with(b"#!") { Err(Reply::not_modelled("#! in a script")) } else { Ok(()) }
}

/// Returns the task's key in [`KNOWN`], or `None` if the task is too large to cache.
fn key_of(task: &Task) -> Option<Vec<u8>> {
    let key = (task.replies.len() <= MOST_KNOWN_REPLIES).then(|| write_task(task))?;
    (key.len() <= LONGEST_KNOWN).then_some(key)
}

fn known(task: &Task) -> Option<Next> {
    KNOWN.with_borrow(|known| known.get(&key_of(task)?).cloned())
}

fn remember(task: &Task, next: impl Fn() -> Next) {
    let Some(key) = key_of(task) else { return };
    if write_next(next()).len() > LONGEST_KNOWN {
        return;
    }
    KNOWN.with_borrow_mut(|known| {
        if known.len() >= MOST_KNOWN {
            known.clear();
        }
        known.insert(key, next());
    });
}

#[cfg(not(target_arch = "wasm32"))]
fn interpret(task: &Task, ask: &mut DecodedServer<'_>) -> Next {
    faultline_lua::run(task, ask)
}

#[cfg(target_arch = "wasm32")]
fn interpret(task: &Task, ask: &mut DecodedServer<'_>) -> Next {
    let mut server = |command: &[u8]| Some(ask(&read_texts(&read(command)?)?)?.to_resp());
    let answer = match RUNNER.get() {
        Some(runner) => runner(&write_task(task), &mut server),
        None => INTERPRETER.get().and_then(|interpreter| interpreter(&write_task(task))),
    };
    let stopped = || Next::Ends(Reply::too_much("this script exhausts the browser"));
    answer.and_then(|answer| read_next(&answer)).unwrap_or_else(stopped)
}

fn write_task(task: &Task) -> Vec<u8> {
    let Task { text, keys, arguments, replies } = task;
    let parts = [Reply::bulk(text.clone()), Reply::texts(keys), Reply::texts(arguments)];
    Reply::Array([&parts[..], &[Reply::Array(replies.clone())]].concat()).to_resp()
}

fn read_task(bytes: &[u8]) -> Option<Task> {
    let Reply::Array(parts) = read(bytes)? else { return None };
    let [Reply::Bulk(Some(text)), keys, arguments, Reply::Array(replies)] = &parts[..] else {
        return None;
    };
    let (text, replies) = (text.clone(), replies.clone());
    Some(Task { text, keys: read_texts(keys)?, arguments: read_texts(arguments)?, replies })
}

fn write_next(next: Next) -> Vec<u8> {
    let (asks, what) = match next {
        Next::Asks(command) => (1, Reply::texts(&command)),
        Next::Ends(reply) => (0, reply),
    };
    Reply::Array(vec![Reply::Integer(asks), what]).to_resp()
}

#[cfg(target_arch = "wasm32")]
fn read_next(bytes: &[u8]) -> Option<Next> {
    let Reply::Array(parts) = read(bytes)? else { return None };
    Some(match &parts[..] {
        [Reply::Integer(1), command] => Next::Asks(read_texts(command)?),
        [_, reply] => Next::Ends(reply.clone()),
        _ => return None,
    })
}

fn read(resp: &[u8]) -> Option<Reply> {
    Some(parse_reply(resp).ok()??.0)
}

fn read_texts(all: &Reply) -> Option<Vec<Bytes>> {
    let Reply::Array(all) = all else { return None };
    all.iter().map(|one| one.as_bulk().cloned()).collect()
}
