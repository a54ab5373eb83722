//! A client's connection, and the reply that it waits for.

use faultline_arenas::Row;
use faultline_arenas::lock::Job;
use faultline_kernel::Span;
use faultline_kernel::text::Text;
use faultline_sql::Statement;

use super::{Ask, Connection, Cx, Message};
use crate::lock::timers::Timer;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Client {
    pub(super) waits_for: Option<Ask>,
    connection: Option<Connection>,
    /// Whether `connection` is open, as far as the client knows.
    connected: bool,
    /// The last version of the lock's row that the client saw.
    pub(super) version: i64,
}

impl Client {
    pub(super) fn glance(&self) -> Vec<Row> {
        let about = Text::new("waits for the database’s reply about", "在等数据库响应");
        let row = |ask: Ask| Row::new(about, ask.words());
        self.waits_for.map(row).into_iter().collect()
    }

    /// Returns whether `message` is the reply that the client is waiting for. If so, the client stops waiting.
    pub(super) fn expects(&mut self, message: &Message, job: Job, cx: &mut Cx) -> bool {
        let Message::Reply { connection, job: to, ask, .. } = message else { return false };
        let expected = self.hears(*connection) && *to == job.id && self.waits_for == Some(*ask);
        if expected {
            self.waits_for = None;
            cx.cancel_timer(Timer::ReplyTimeout);
        }
        expected
    }

    fn hears(&self, connection: Connection) -> bool {
        self.connected && self.connection == Some(connection)
    }

    /// Returns whether `message` reports that the client's connection is closed. If so, cancels the reply's time-out.
    pub(super) fn is_closed(&self, message: &Message, cx: &mut Cx) -> bool {
        let closed = matches!(message, Message::Closed(connection, _) if self.hears(*connection));
        if closed {
            cx.cancel_timer(Timer::ReplyTimeout);
        }
        closed
    }

    /// Returns the open connection, or opens a new one.
    fn connect(&mut self, job: Job, cx: &mut Cx) -> Connection {
        let first = Connection { job: job.id, number: 0 };
        let connection = match self.connection {
            Some(open) if self.connected => return open,
            Some(Connection { job, number }) if job == first.job => {
                Connection { job, number: number.wrapping_add(1) }
            }
            _ => first,
        };
        self.connection = Some(connection);
        self.connected = true;
        cx.send(cx.server(0), Message::Connect(connection));
        connection
    }

    /// Abandons the connection. The next request opens a new one.
    pub(super) fn hang_up(&mut self) {
        self.waits_for = None;
        self.connected = false;
    }
}

pub(super) fn ask(
    client: &mut Client,
    job: Job,
    ask: Ask,
    statement: Statement,
    patience: Span,
    cx: &mut Cx,
) {
    client.waits_for = Some(ask);
    cx.set_timer(Timer::ReplyTimeout, patience);
    tell(client, job, ask, statement, cx);
}

pub(super) fn tell(client: &mut Client, job: Job, ask: Ask, statement: Statement, cx: &mut Cx) {
    let connection = client.connect(job, cx);
    cx.send(cx.server(0), Message::Request { connection, job: job.id, ask, statement });
}
