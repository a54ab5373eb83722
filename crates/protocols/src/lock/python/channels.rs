//! A worker's channels: the requests that it has open, and their timers.

use faultline_arenas::connection::{Connection, Numbering, Ticket};
use faultline_arenas::program::answers::{elsewhere, error};
use faultline_arenas::program::call::{Api, Channel, Event};
use faultline_kernel::{Rare, Span};

use super::wire::{Alarm, Tag, Timer};
use super::worker::Context;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct ChannelState {
    redis: Connection,
    pub bank: Connection,
    /// The API that the open request to the bank uses.
    pub api: Option<Api>,
    /// Whether Redis keeps watched keys or a transaction for this connection.
    pub continues: bool,
    alarm: Option<Alarm>,
    /// Whether the open request to Redis has no ticket of its own, so that only its timer can end it.
    lacks_ticket: Rare<bool>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Channels {
    /// The number of times that the worker has started.
    epoch: u32,
    lines: Vec<ChannelState>,
}

impl Channels {
    pub(super) fn new(epoch: u32) -> Channels {
        let mut channels = Channels { epoch, lines: Vec::new() };
        channels.line(0);
        channels
    }

    pub(super) fn line(&mut self, channel: Channel) -> &mut ChannelState {
        while self.lines.len() <= channel.into() {
            let redis = Connection::new(Numbering::InOrder, self.epoch);
            let bank = Connection::new(Numbering::Unordered, self.epoch);
            self.lines.push(ChannelState {
                redis,
                bank,
                api: None,
                continues: false,
                alarm: None,
                lacks_ticket: Rare(false),
            });
        }
        &mut self.lines[usize::from(channel)]
    }

    /// Cancels a channel's timer, and starts a new one if `alarm` is given.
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

    /// Accepts a reply from Redis. Returns `None` if no request is waiting for it.
    pub(super) fn take_redis(&mut self, tag: Tag, continues: bool, cx: &mut Context) -> Option<()> {
        let line = self.lines.get_mut(usize::from(tag.channel))?;
        line.redis.accept(tag.ticket).then(|| line.continues = continues)?;
        self.set(tag.channel, None, cx);
        Some(())
    }

    /// Accepts an answer from the bank, and returns its request's API. Returns `None` if no request is waiting for it.
    pub(super) fn take_bank(&mut self, tag: Tag, cx: &mut Context) -> Option<Api> {
        let line = self.lines.get_mut(usize::from(tag.channel))?;
        let api = line.bank.accept(tag.ticket).then(|| line.api.take())??;
        self.set(tag.channel, None, cx);
        Some(api)
    }

    /// Drops a channel's request and connection after its timer has fired, and returns the event for the program.
    pub(super) fn end(&mut self, Timer(alarm, channel): Timer) -> Event<'static> {
        let line = self.line(channel);
        let (was_connected, api) = (line.continues, line.close());
        if alarm == Alarm::Refused {
            // A short outage can refuse any number of tries, and the first one after it must get its reply.
            line.redis.forget_unanswered();
        }
        match (alarm, api) {
            (Alarm::Sleep | Alarm::RedisTimeout | Alarm::BankTimeout, _) => Event::Timeout,
            (Alarm::Refused, _) if !was_connected => Event::NoServer,
            (Alarm::Reset | Alarm::Refused, _) => Event::Reset,
            (Alarm::ServerError(status), Some(Api::Module)) => {
                Event::Refused("Unavailable", format!("error {status}"))
            }
            (Alarm::ServerError(502), _) => Event::Http(502, "<h1>502 Bad Gateway</h1>".into()),
            (Alarm::ServerError(status), _) => error(status, "api_error", "try again"),
            (Alarm::Answer(status), _) => elsewhere(status),
        }
    }

    pub(super) fn close(&mut self, channel: Channel, cx: &mut Context) {
        self.set(channel, None, cx);
        self.line(channel).close();
    }
}

impl ChannelState {
    /// Opens a request to Redis.
    pub(super) fn ask_redis(&mut self) -> Ticket {
        let ticket = self.redis.open();
        self.lacks_ticket = Rare(!self.redis.is_open());
        ticket
    }

    pub(super) fn waits_for_redis(&self) -> bool {
        self.redis.is_open() || self.lacks_ticket.0
    }

    fn close(&mut self) -> Option<Api> {
        for connection in [&mut self.redis, &mut self.bank].into_iter().filter(|it| it.is_open()) {
            connection.abandon();
        }
        self.continues = false;
        self.alarm = None;
        self.lacks_ticket = Rare(false);
        self.api.take()
    }
}
