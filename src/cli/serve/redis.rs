//! `serve redis`

use std::io::{self, ErrorKind, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use faultline_kernel::services::redis::connection::{Connection, Outcome, Statistics};
use faultline_kernel::services::redis::resp::RequestParser;
use faultline_kernel::services::redis::script_cache::ScriptCache;
use faultline_kernel::services::redis::waiting::{Waiting, patience_ms};
use faultline_kernel::services::redis::{Calendar, Keyspace, Reply, Request};

use super::{INPUT_BUFFER, PATIENCE, unix_ms};
use crate::cli::clients;

/// The number of buffered bytes above which replies are sent. They are also sent when every request is answered.
const OUTPUT_BUFFER: usize = 64 * 1024;
/// The interval between checks whether a client that is blocked on a list has hung up.
const LOOK_UP: Duration = Duration::from_millis(20);

/// Serves the simulated Redis for ever. All clients share one keyspace.
pub fn serve_redis_on(listener: &TcpListener) -> ! {
    let server = RedisServer::default();
    clients::serve(listener, PATIENCE, move |stream, id| server.serve(stream, Connection::new(id)))
}

#[derive(Default)]
struct RedisServer {
    store: Mutex<RedisStore>,
    /// The signal that a client that is blocked on a list may have a reply.
    served: Condvar,
}

#[derive(Default)]
struct RedisStore {
    keyspace: Keyspace,
    calendar: Calendar,
    scripts: ScriptCache,
    waiting: Waiting<u64>,
    /// The replies that their clients' threads have not taken yet, each with the client's id.
    replies: Vec<(u64, Reply)>,
}

impl RedisStore {
    /// Moves the clock to now, and expires what is due.
    fn advance(&mut self) {
        self.calendar.set_now(unix_ms());
        while let Some(key) = self.calendar.take_due() {
            self.keyspace.expire(&key);
        }
    }

    fn execute(&mut self, client: u64, request: &Request) {
        let RedisStore { keyspace, calendar, scripts, waiting, replies } = self;
        let request = scripts.resolve(request);
        replies.extend(waiting.perform(keyspace, calendar, client, &request).replies);
    }

    fn transact(&mut self, client: u64, requests: &[Request]) {
        let RedisStore { keyspace, calendar, scripts, waiting, replies } = self;
        let requests: Vec<Request> = requests.iter().map(|it| scripts.resolve(it)).collect();
        replies.extend(waiting.transact(keyspace, calendar, client, &requests).replies);
    }

    fn take_reply(&mut self, client: u64) -> Option<Reply> {
        let nth = self.replies.iter().position(|(served, _)| *served == client)?;
        Some(self.replies.swap_remove(nth).1)
    }

    fn statistics(&self) -> Statistics {
        Statistics { keys: self.keyspace.len(), expires: self.calendar.len() }
    }
}

impl RedisServer {
    fn serve(&self, mut stream: TcpStream, mut connection: Connection) -> io::Result<()> {
        let mut parser = RequestParser::default();
        let mut input = [0; INPUT_BUFFER];
        loop {
            let length = stream.read(&mut input)?;
            if length == 0 {
                return Ok(());
            }
            parser.feed(&input[..length]);
            if self.answer_all(&mut parser, &mut connection, &mut stream)? == ClientState::Closed {
                return Ok(());
            }
        }
    }

    /// Answers every request that has arrived completely.
    fn answer_all(
        &self,
        parser: &mut RequestParser,
        connection: &mut Connection,
        stream: &mut TcpStream,
    ) -> io::Result<ClientState> {
        let mut output = Vec::new();
        let state = loop {
            match parser.next_request() {
                Ok(Some(request)) => {
                    let (reply, state) = self.answer(connection, &request);
                    output.extend(reply.iter().flat_map(Reply::to_resp));
                    if state == ClientState::Waiting {
                        stream.write_all(&output)?;
                        output = self.wait(connection.id(), &request, stream)?.to_resp();
                    } else if state == ClientState::Closed {
                        break state;
                    }
                }
                Ok(None) => break ClientState::Open,
                Err(error) => {
                    output.extend(error.reply().to_resp());
                    break ClientState::Closed;
                }
            }
            if output.len() > OUTPUT_BUFFER {
                stream.write_all(&output)?;
                output.clear();
            }
        };
        stream.write_all(&output)?;
        Ok(state)
    }

    fn answer(
        &self,
        connection: &mut Connection,
        request: &Request,
    ) -> (Option<Reply>, ClientState) {
        let mut store = self.store();
        store.advance();
        match connection.handle(request, || store.statistics()) {
            Outcome::Reply(reply) => (Some(reply), ClientState::Open),
            Outcome::Close(reply) => (reply, ClientState::Closed),
            Outcome::ForKeyspace => {
                store.execute(connection.id(), request);
                self.reply(store, connection)
            }
            Outcome::Transaction(requests) => {
                store.transact(connection.id(), &requests);
                self.reply(store, connection)
            }
        }
    }

    /// Takes the reply for `to`, and wakes the blocked clients, which the command may have served too.
    fn reply(
        &self,
        mut store: MutexGuard<'_, RedisStore>,
        to: &Connection,
    ) -> (Option<Reply>, ClientState) {
        self.served.notify_all();
        let reply = store.take_reply(to.id());
        let state = if reply.is_some() { ClientState::Open } else { ClientState::Waiting };
        (reply, state)
    }

    /// Blocks until another client fills the list, the request times out, or the client hangs up.
    fn wait(&self, client: u64, request: &Request, stream: &TcpStream) -> io::Result<Reply> {
        let until = patience_ms(request).map(|ms| Instant::now() + Duration::from_millis(ms));
        let mut store = self.store();
        loop {
            if let Some(reply) = store.take_reply(client) {
                return Ok(reply);
            }
            let left = until.map(|until| until.saturating_duration_since(Instant::now()));
            let gone = has_hung_up(stream);
            if (gone || left.is_some_and(|left| left.is_zero()))
                && let Some(nil) = store.waiting.give_up(&client)
            {
                return if gone { Err(ErrorKind::ConnectionReset.into()) } else { Ok(nil) };
            }
            let pause = left.unwrap_or(LOOK_UP).min(LOOK_UP);
            let woken = self.served.wait_timeout(store, pause);
            store = woken.unwrap_or_else(PoisonError::into_inner).0;
        }
    }

    /// Locks the store. Ignores poisoning: commands do not panic, so the store is never left half-changed.
    fn store(&self) -> MutexGuard<'_, RedisStore> {
        self.store.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn has_hung_up(stream: &TcpStream) -> bool {
    let _ = stream.set_nonblocking(true);
    let seen = stream.peek(&mut [0]);
    let _ = stream.set_nonblocking(false);
    matches!(seen, Ok(0))
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum ClientState {
    Open,
    /// The client is blocked until a list has an element.
    Waiting,
    Closed,
}
