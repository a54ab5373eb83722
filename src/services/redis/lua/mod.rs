//! Scripts in Lua, whatever they say.
//!
//! A script runs from its start, with the replies that its commands have had, up to the next one without a reply. So the
//! interpreter needs no access to the keys. A browser loads it only for those who bring a program.

mod interpreter;

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::OnceLock;

use super::bytes::Bytes;
use super::commands::{self, Answer};
use super::database::Database;
use super::reply::Reply;
use super::resp::parse_reply;

/// As each command begins the script anew, their time grows with the square of their number.
const MOST_COMMANDS: usize = 1_000;

/// A script and the replies that it has had.
struct Task {
    text: Bytes,
    keys: Vec<Bytes>,
    arguments: Vec<Bytes>,
    replies: Vec<Reply>,
}

#[derive(Clone)]
enum Next {
    /// It waits for the reply to this command.
    Asks(Vec<Bytes>),
    Ends(Reply),
}

/// Takes a script and the replies that it has had, and returns the command that comes next, or the end. Both are RESP.
pub type Interpreter = fn(&[u8]) -> Option<Vec<u8>>;

static INTERPRETER: OnceLock<Interpreter> = OnceLock::new();

/// Where the interpreter is not part of this program.
pub fn connect(interpreter: Interpreter) {
    let _ = INTERPRETER.set(interpreter);
}

pub fn answer(task: &[u8]) -> Option<Vec<u8>> {
    Some(interpreter::run(&Task::read(task)?).write())
}

pub(super) fn run(
    database: &mut Database<'_>,
    text: &Bytes,
    keys: &[Bytes],
    arguments: &[Bytes],
) -> Answer {
    let (keys, arguments) = (keys.to_vec(), arguments.to_vec());
    let mut task = Task { text: text.clone(), keys, arguments, replies: Vec::new() };
    loop {
        match task.next() {
            Next::Asks(_) if task.replies.len() == MOST_COMMANDS => {
                return Err(Reply::too_much("this script calls over 1,000 commands"));
            }
            Next::Asks(command) => {
                let answer = commands::run_in_script(database, &command);
                let reply = answer.unwrap_or_else(|error| error);
                if reply.gap().is_some() {
                    return Err(reply);
                }
                task.replies.push(reply);
            }
            Next::Ends(error @ Reply::Error(_)) => return Err(error),
            Next::Ends(reply) => return Ok(reply),
        }
    }
}

/// Why a text is no Lua.
pub(super) fn compile(text: &Bytes) -> Result<(), Reply> {
    const COMPILE: &str = "local script, why = loadstring(ARGV[1], '@user_script')
        return script and 1 or { err = 'ERR Error compiling script (new function): ' .. why }";
    let (keys, arguments, replies) = (Vec::new(), vec![text.clone()], Vec::new());
    match (Task { text: COMPILE.into(), keys, arguments, replies }).next() {
        Next::Ends(error @ Reply::Error(_)) => Err(error),
        _ => Ok(()),
    }
}

/// Lua 5.1 has no integers, so a number passes through a double: it loses digits beyond 2^53, and beyond 64 bits it
/// becomes what x86-64 makes of it.
pub(super) fn whole(number: f64) -> i64 {
    const FIRST_PAST_THE_END: f64 = 9_223_372_036_854_775_808.0;
    let fits = (-FIRST_PAST_THE_END..FIRST_PAST_THE_END).contains(&number);
    if fits { number as i64 } else { i64::MIN }
}

impl Task {
    fn next(&self) -> Next {
        /// In bytes. A search asks the same short things again and again; what is longer is not kept.
        const LONGEST: usize = 4_000;
        const MOST_KNOWN: usize = 1_000;
        thread_local! {
            static KNOWN: RefCell<HashMap<Vec<u8>, Next>> = RefCell::default();
        }
        let request = self.write();
        if request.len() > LONGEST {
            return self.find_next(&request);
        }
        KNOWN.with_borrow_mut(|known| {
            if known.len() >= MOST_KNOWN {
                known.clear();
            }
            known.entry(request).or_insert_with_key(|request| self.find_next(request)).clone()
        })
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn find_next(&self, _: &[u8]) -> Next {
        interpreter::run(self)
    }

    #[cfg(target_arch = "wasm32")]
    fn find_next(&self, request: &[u8]) -> Next {
        let answer = INTERPRETER.get().and_then(|interpreter| Next::read(&interpreter(request)?));
        answer.unwrap_or_else(|| {
            Next::Ends(Reply::error("the browser stopped this script for Faultline"))
        })
    }

    fn write(&self) -> Vec<u8> {
        let Task { text, keys, arguments, replies } = self;
        let parts = [Reply::bulk(text.clone()), texts(keys), texts(arguments)];
        Reply::Array([&parts[..], &[Reply::Array(replies.clone())]].concat()).to_resp()
    }

    fn read(bytes: &[u8]) -> Option<Task> {
        let Reply::Array(parts) = parse_reply(bytes).ok()??.0 else { return None };
        let [Reply::Bulk(Some(text)), keys, arguments, Reply::Array(replies)] = &parts[..] else {
            return None;
        };
        let (text, replies) = (text.clone(), replies.clone());
        Some(Task { text, keys: read_texts(keys)?, arguments: read_texts(arguments)?, replies })
    }
}

impl Next {
    fn write(self) -> Vec<u8> {
        let (asks, what) = match self {
            Next::Asks(command) => (1, texts(&command)),
            Next::Ends(reply) => (0, reply),
        };
        Reply::Array(vec![Reply::Integer(asks), what]).to_resp()
    }

    #[cfg(target_arch = "wasm32")]
    fn read(bytes: &[u8]) -> Option<Next> {
        let Reply::Array(parts) = parse_reply(bytes).ok()??.0 else { return None };
        Some(match &parts[..] {
            [Reply::Integer(1), command] => Next::Asks(read_texts(command)?),
            [_, reply] => Next::Ends(reply.clone()),
            _ => return None,
        })
    }
}

fn texts(all: &[Bytes]) -> Reply {
    Reply::Array(all.iter().cloned().map(Reply::bulk).collect())
}

fn read_texts(all: &Reply) -> Option<Vec<Bytes>> {
    let Reply::Array(all) = all else { return None };
    all.iter().map(|one| one.as_bulk().cloned()).collect()
}
