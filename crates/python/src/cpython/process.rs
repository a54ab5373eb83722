//! One Python process, and the messages to and from it. `shim/link.py` is the other end.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::os::unix::net::{UnixListener, UnixStream};
use std::sync::{Mutex, PoisonError};

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::{Data, Paused};

/// Bytes of a stack that are read from a process that dies.
const LONGEST_STACK: u64 = 1 << 20;

#[derive(Serialize)]
pub(super) enum Message<'a> {
    /// Go on with these replies, and send a [`Report`] at the first call that has none.
    Replies(Vec<&'a Data>),
    /// Connect to this address, say so, and leave the new connection to a fork.
    Fork(&'a str),
    /// Import these libraries. Only the process that runs no program takes this.
    Import(&'a [String]),
}

/// Where a program waits.
#[derive(Deserialize)]
pub(super) struct Report {
    pub(super) paused: Paused,
    /// How many replies it has used: fewer than it was sent, if it met a gap or could not be loaded.
    pub(super) replies: usize,
    /// A checksum of all its calls before this one.
    pub(super) trail_before: u32,
    /// A checksum of all its calls.
    pub(super) trail: u32,
    /// Time since the last message.
    pub(super) seconds: f64,
    /// False while it has several threads.
    pub(super) can_fork: bool,
    /// The modules of libraries that it has imported since its last report.
    pub(super) imported: Vec<String>,
}

/// Why a process gave no answer.
#[derive(Debug)]
pub(super) struct Failure {
    pub(super) what: String,
    /// The program's line, or 0.
    pub(super) line: u32,
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Failure {
        Failure { what: format!("the connection to Python failed: {error}"), line: 0 }
    }
}

impl Failure {
    /// Reads what Python's `faulthandler` wrote as the process died. `shim/limits.py` sets it up.
    fn from_stack(stack: &str) -> Failure {
        let first = stack.lines().next().unwrap_or_default();
        let what = if let Some(cause) = first.strip_prefix("Fatal Python error: ") {
            format!("Python crashed: {cause}")
        } else if first.starts_with("Stack") {
            "the program runs for more than 2 s without a call to Redis or the bank; is it stuck here?".into()
        } else if first.starts_with("Current thread") || first.starts_with("Thread") {
            "a library opens its own socket in C, which is not simulated".into()
        } else {
            "Python ended unexpectedly; is this computer out of memory?".into()
        };
        let line = stack.split("File \"<program>\", line ").nth(1);
        let line = line.and_then(|rest| rest.split_whitespace().next()?.parse().ok());
        Failure { what, line: line.unwrap_or(0) }
    }
}

/// The socket at which forks connect.
pub(super) struct Door {
    address: String,
    /// Locked from the request to connect until the connection is accepted, so that no two are mixed up.
    listener: Mutex<UnixListener>,
}

impl Door {
    pub(super) fn open(address: String) -> io::Result<Door> {
        Ok(Door { listener: Mutex::new(UnixListener::bind(&address)?), address })
    }
}

/// A connection to a process, which ends when this is dropped.
pub(super) struct Process(BufReader<UnixStream>);

impl Process {
    pub(super) fn new(stream: UnixStream) -> Process {
        Process(BufReader::new(stream))
    }

    pub(super) fn send(&mut self, message: &impl Serialize) -> Result<(), Failure> {
        let mut line = serde_json::to_vec(message).map_err(io::Error::from)?;
        line.push(b'\n');
        Ok(self.0.get_mut().write_all(&line)?)
    }

    /// Waits for a message. The process limits its own time, so this needs no time-out.
    pub(super) fn receive<T: DeserializeOwned>(&mut self) -> Result<T, Failure> {
        let mut text = Vec::new();
        self.0.read_until(b'\n', &mut text)?;
        if text.starts_with(b"{") || text.starts_with(b"\"") {
            return Ok(serde_json::from_slice(&text).map_err(io::Error::from)?);
        }
        // What was read before an error is still worth showing.
        let _ = self.0.by_ref().take(LONGEST_STACK).read_to_end(&mut text);
        Err(Failure::from_stack(&String::from_utf8_lossy(&text)))
    }

    /// Copies the process as it is now.
    pub(super) fn fork(&mut self, door: &Door) -> Result<Process, Failure> {
        let listener = door.listener.lock().unwrap_or_else(PoisonError::into_inner);
        self.send(&Message::Fork(&door.address))?;
        self.receive::<String>()?;
        Ok(Process::new(listener.accept()?.0))
    }
}
