//! A worker's channels: the requests that it has open, their timers, and the answers in the form that it expects.

use super::wire::{Alarm, Tag, Timer};
use super::worker::Context;
use crate::kernel::Span;
use crate::protocols::connection::{Connection, Numbering};
use crate::protocols::lock::ledger::Answer;
use crate::protocols::program::call::{Api, Channel, Event};
use crate::python::Data;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Line {
    pub redis: Connection,
    pub bank: Connection,
    /// The form of the open request to the bank.
    pub api: Option<Api>,
    /// Whether Redis keeps watched keys or a transaction for this connection.
    pub continues: bool,
    alarm: Option<Alarm>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Channels {
    /// The number of the worker's start.
    epoch: u32,
    lines: Vec<Line>,
}

impl Channels {
    pub(super) fn new(epoch: u32) -> Channels {
        let mut channels = Channels { epoch, lines: Vec::new() };
        channels.line(0);
        channels
    }

    pub(super) fn line(&mut self, channel: Channel) -> &mut Line {
        while self.lines.len() <= channel.into() {
            let redis = Connection::new(Numbering::InOrder, self.epoch);
            let bank = Connection::new(Numbering::Unordered, self.epoch);
            self.lines.push(Line { redis, bank, api: None, continues: false, alarm: None });
        }
        &mut self.lines[usize::from(channel)]
    }

    /// Starts a channel's timer, in place of any other.
    pub(super) fn set(&mut self, channel: Channel, alarm: Option<(Alarm, Span)>, cx: &mut Context) {
        let line = self.line(channel);
        if let Some(old) = line.alarm.take() {
            cx.cancel_timer(Timer(old, channel));
        }
        if let Some((alarm, after)) = alarm {
            line.alarm = Some(alarm);
            cx.set_timer(Timer(alarm, channel), after);
        }
    }

    pub(super) fn alarm(&mut self, channel: Channel) -> Option<Alarm> {
        self.line(channel).alarm
    }

    /// Takes a reply from Redis, if it is awaited.
    pub(super) fn take_redis(&mut self, tag: Tag, continues: bool, cx: &mut Context) -> Option<()> {
        let line = self.lines.get_mut(usize::from(tag.channel))?;
        line.redis.accept(tag.ticket).then(|| line.continues = continues)?;
        self.set(tag.channel, None, cx);
        Some(())
    }

    /// Takes an answer of the bank, if it is awaited, and returns the form of its request.
    pub(super) fn take_bank(&mut self, tag: Tag, cx: &mut Context) -> Option<Api> {
        let line = self.lines.get_mut(usize::from(tag.channel))?;
        let api = line.bank.accept(tag.ticket).then(|| line.api.take())??;
        self.set(tag.channel, None, cx);
        Some(api)
    }

    /// Drops a channel's request and connection, and returns the event of the timer that has ended it.
    pub(super) fn end(&mut self, Timer(alarm, channel): Timer) -> Event<'static> {
        let api = self.line(channel).close();
        match (alarm, api) {
            (Alarm::Sleep | Alarm::RedisTimeout | Alarm::BankTimeout, _) => Event::Timeout,
            (Alarm::Reset, _) => Event::Reset,
            (Alarm::ServerError(status), Some(Api::Module)) => {
                Event::Refused("Unavailable", format!("error {status}"))
            }
            (Alarm::ServerError(502), _) => Event::Http(502, "<h1>502 Bad Gateway</h1>".into()),
            (Alarm::ServerError(status), _) => error(status, "api_error", "try again"),
            (Alarm::Answer(200), _) => Event::Http(200, "{}".into()),
            (Alarm::Answer(status), _) => {
                error(status, "invalid_request_error", "bad amount, token or JSON")
            }
        }
    }

    pub(super) fn close(&mut self, channel: Channel, cx: &mut Context) {
        self.set(channel, None, cx);
        self.line(channel).close();
    }
}

impl Line {
    fn close(&mut self) -> Option<Api> {
        for connection in [&mut self.redis, &mut self.bank].into_iter().filter(|it| it.is_open()) {
            connection.abandon();
        }
        (self.continues, self.alarm) = (false, None);
        self.api.take()
    }
}

fn error(status: u16, kind: &str, why: &str) -> Event<'static> {
    let word = if status == 402 { "declined" } else { "error" };
    Event::Http(
        status,
        format!(r#"{{"status": "{word}", "error": {{"type": "{kind}", "message": "{why}"}}}}"#),
    )
}

/// Puts the bank's answer into the form of its request. `None`: the key belongs to another payment.
pub(crate) fn from_bank(answer: Option<Answer>, api: Api) -> Event<'static> {
    let charged =
        |word| format!(r#"{{"id": "ch_1", "object": "charge", "paid": true, "status": "{word}"}}"#);
    let stale = |newest: u64| format!("stale token, newest is {newest}");
    match (answer, api) {
        (Some(Answer::Paid(paid)), Api::Module) => Event::Bank(Data::Bool(paid)),
        (Some(Answer::Charged), Api::Module) => Event::Bank(Data::None),
        (Some(Answer::Stale { newest }), Api::Module) => {
            Event::Refused("StaleToken", stale(newest.0))
        }
        (_, Api::Module) => Event::Refused("Declined", "declined".into()),
        (Some(Answer::Paid(paid)), _) => {
            let status = if paid || api != Api::HttpPayment { 200 } else { 404 };
            let word = if paid { "paid" } else { "unpaid" };
            Event::Http(status, format!(r#"{{"paid": {paid}, "status": "{word}"}}"#))
        }
        (Some(Answer::Charged), Api::Stripe) => Event::Http(200, charged("succeeded")),
        (Some(Answer::Charged), _) => Event::Http(201, charged("charged")),
        (Some(Answer::Stale { newest }), _) => {
            error(409, "invalid_request_error", &stale(newest.0))
        }
        (Some(Answer::Declined), _) => error(402, "card_error", "declined"),
        (None, _) => {
            let status = if api == Api::Stripe { 400 } else { 422 };
            error(status, "idempotency_error", "this key was used for another payment")
        }
    }
}
