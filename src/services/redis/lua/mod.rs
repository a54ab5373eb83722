//! Scripts in Lua, whatever they say.
//!
//! A script runs from its start, with the replies that its commands have had, up to the next one without a reply. So the
//! interpreter needs no access to the keys. A browser loads it only for those who bring a program.

mod interpreter;
mod meter;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod tests;

use std::cell::RefCell;
use std::collections::HashMap;
use std::sync::OnceLock;

use super::bytes::Bytes;
use super::commands::{self, Answer};
use super::database::Database;
use super::reply::Reply;
use super::resp::parse_reply;

/// Of all replies that a script gets. They are copied for each run.
const MOST_REPLY_BYTES: usize = 1 << 20;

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
    refuse_flags(text)?;
    let (keys, arguments) = (keys.to_vec(), arguments.to_vec());
    let mut task = Task { text: text.clone(), keys, arguments, replies: Vec::new() };
    let mut reply_bytes = 0;
    // Every run costs steps, so the meter ends this loop.
    loop {
        match task.next() {
            Next::Asks(command) => {
                let answer = commands::run_in_script(database, &command);
                let reply = answer.unwrap_or_else(|error| error);
                if reply.gap().is_some() {
                    return Err(reply);
                }
                reply_bytes = size(&reply).saturating_add(reply_bytes);
                if reply_bytes > MOST_REPLY_BYTES {
                    return Err(Reply::too_much("this script reads over 1 MB"));
                }
                task.replies.push(reply);
            }
            Next::Ends(error @ Reply::Error(_)) => return Err(error),
            Next::Ends(reply) => return Ok(reply),
        }
    }
}

/// About as many bytes as a reply takes on the wire.
fn size(reply: &Reply) -> usize {
    match reply {
        Reply::Array(items) => items.iter().map(size).fold(8, usize::saturating_add),
        Reply::Bulk(Some(text)) | Reply::Status(text) | Reply::Error(text) => 8 + text.len(),
        _ => 8,
    }
}

/// Why a text is no Lua.
pub(super) fn compile(text: &Bytes) -> Result<(), Reply> {
    refuse_flags(text)?;
    let text = [b"do return end ", &text[..]].concat().into();
    match (Task { text, keys: Vec::new(), arguments: Vec::new(), replies: Vec::new() }).next() {
        Next::Ends(error @ Reply::Error(_)) => Err(error),
        _ => Ok(()),
    }
}

fn refuse_flags(text: &Bytes) -> Result<(), Reply> {
    if text.starts_with(b"#!") { Err(Reply::not_modelled("#! in a script")) } else { Ok(()) }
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
            if let Some(next) = known.get(&request) {
                return next.clone();
            }
            if known.len() >= MOST_KNOWN {
                known.clear();
            }
            let next = self.find_next(&request);
            if next.clone().write().len() <= LONGEST {
                known.insert(request, next.clone());
            }
            next
        })
    }

    #[cfg(not(target_arch = "wasm32"))]
    fn find_next(&self, _: &[u8]) -> Next {
        interpreter::run(self)
    }

    #[cfg(target_arch = "wasm32")]
    fn find_next(&self, request: &[u8]) -> Next {
        let answer = INTERPRETER.get().and_then(|interpreter| Next::read(&interpreter(request)?));
        let stopped = || Reply::too_much("this script exhausts the browser");
        answer.unwrap_or_else(|| Next::Ends(stopped()))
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
