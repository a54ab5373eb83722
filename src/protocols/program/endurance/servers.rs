//! Redis, the bank, the clocks and chance of the endurance run. Every request is answered, a millisecond later.

use litemap::LiteMap;
use xxhash_rust::xxh3::{xxh3_64, xxh3_128};

use super::plan::DECLINED;
use crate::kernel::Span;
use crate::ledger::{Cents, PaymentId};
use crate::protocols::lock::ORDER;
use crate::protocols::lock::ledger::{Answer, Charge, Fence, Ledger};
use crate::protocols::program::answers::{elsewhere, from_bank};
use crate::protocols::program::call::{Api, BankRequest, Channel, Event, Need, Start};
use crate::protocols::program::settings::UNPAID;
use crate::protocols::settings::{SHORTEST_SLEEP, Settings};
use crate::python::{Data, Reply};
use crate::services::redis::{self, Calendar, Keyspace, Session};

const LATENCY: Span = Span::ms(1);

/// The charges that the declined card fails, as in a search.
const DECLINES: u8 = 12;

/// The seconds since 1970 at which the worker's machine was started.
const BOOTED: f64 = 1_798_700_000.0;

/// An event that is on its way to the program.
struct Pending {
    channel: Channel,
    at: u64,
    reply: Reply,
    is_timer: bool,
}

pub(super) struct Servers {
    /// The order that the program works on.
    pub order: PaymentId,
    /// In microseconds since 1970, as are all times here.
    now: u64,
    pending: Vec<Pending>,
    keyspace: Keyspace,
    calendar: Calendar,
    sessions: LiteMap<Channel, Session>,
    ledger: Ledger,
    /// The order and the terms of each key that has come over HTTP.
    terms: LiteMap<u64, (PaymentId, u64)>,
    /// Whether the bank answers 200 for a payment that has not been made.
    finds_unpaid: bool,
    shortest_sleep: Span,
    /// The charges of the declined order that the bank will still turn down.
    declines: u8,
    drawn: u32,
}

impl Servers {
    pub(super) fn new(settings: &Settings) -> Servers {
        Servers {
            order: ORDER,
            now: 0,
            pending: Vec::new(),
            keyspace: Keyspace::default(),
            calendar: Calendar::default(),
            sessions: LiteMap::new(),
            ledger: Ledger::new("alice", Cents::whole(10_000), "shop"),
            terms: LiteMap::new(),
            finds_unpaid: settings.choice_of(&UNPAID) == "200",
            shortest_sleep: settings.time_of(&SHORTEST_SLEEP),
            declines: DECLINES,
            drawn: 0,
        }
    }

    pub(super) fn after(&self, time: Span) -> u64 {
        self.now + time.as_us()
    }

    pub(super) fn skip_to(&mut self, time: u64) {
        self.now = self.now.max(time);
    }

    pub(super) fn times_charged(&self, order: PaymentId) -> u32 {
        self.ledger.times_charged(order)
    }

    /// Forgets the connections and timers of a process that has ended.
    pub(super) fn disconnect(&mut self) {
        self.pending.clear();
        self.sessions.clear();
    }

    /// Takes the earliest event, if it is due by `until`.
    pub(super) fn next_event(&mut self, until: u64) -> Option<Reply> {
        let all = self.pending.iter().enumerate().filter(|(_, it)| it.at <= until);
        let event = self.pending.remove(all.min_by_key(|(_, it)| it.at)?.0);
        self.skip_to(event.at);
        Some(event.reply)
    }

    /// Answers a call inside `pay`. Returns `None` if the program waits for something that never comes.
    pub(super) fn answer(&mut self, need: &Need) -> Option<Reply> {
        self.now += 1;
        let seconds = self.now as f64 / 1e6;
        Some(Reply::Value(match need {
            Need::Now => Data::float(seconds),
            Need::Monotonic => Data::float(seconds - BOOTED),
            Need::Unique => Data::Str(format!("{:032x}", self.draw())),
            Need::Random => Data::float((self.draw() >> 96) as u32 as f64 / 2f64.powi(32)),
            Need::Pid => Data::Int(1_001),
            Need::Hostname => Data::Str("worker-a".into()),
            Need::Wait | Need::Order | Need::Gap(_) => return self.next_event(u64::MAX),
        }))
    }

    fn draw(&mut self) -> u128 {
        self.drawn += 1;
        xxh3_128(&self.drawn.to_le_bytes())
    }

    /// Serves the requests of a call and starts its timers. Fails with what is not simulated.
    pub(super) fn begin(&mut self, starts: &[(Channel, Start)]) -> Result<(), String> {
        for &(channel, ref start) in starts {
            let is_answered = self.pending.iter().any(|it| it.channel == channel && !it.is_timer);
            let (time, reply) = match start {
                Start::Redis { db, requests, .. } => {
                    (LATENCY, Event::Redis(&self.ask_redis(channel, *db, requests)?).on(channel))
                }
                Start::Bank(request) => (LATENCY, self.ask_bank(request)?.on(channel)),
                Start::Elsewhere(status) => (LATENCY, elsewhere(*status).on(channel)),
                Start::Timeout(_) if is_answered => continue,
                Start::Timeout(time) => (*time, Event::Timeout.on(channel)),
                Start::Sleep(time) => (self.shortest_sleep.max(*time), Event::Timeout.on(channel)),
                Start::Close => {
                    self.pending.retain(|it| it.channel != channel);
                    self.sessions.remove(&channel);
                    continue;
                }
            };
            let is_timer = matches!(start, Start::Timeout(_) | Start::Sleep(_));
            self.pending.retain(|it| it.channel != channel);
            self.pending.push(Pending { channel, at: self.after(time), reply, is_timer });
        }
        Ok(())
    }

    fn ask_redis(
        &mut self,
        channel: Channel,
        db: u8,
        requests: &[redis::Request],
    ) -> Result<Vec<redis::Reply>, String> {
        self.calendar.set_now(self.now / 1_000);
        let mut session = self.sessions.remove(&channel).unwrap_or_default();
        let mut replies = Vec::new();
        for request in requests {
            let (reply, effects) =
                session.perform(db, &mut self.keyspace, &mut self.calendar, request);
            self.sessions.iter_mut().for_each(|(_, other)| other.notice(&effects));
            replies.push(reply);
        }
        self.sessions.insert(channel, session);
        replies.iter().find_map(redis::Reply::gap).map_or(Ok(replies), Err)
    }

    fn ask_bank(&mut self, request: &BankRequest) -> Result<Event<'static>, String> {
        let (order, fence) = (request.order.at(self.order)?, request.token.map(Fence));
        let answer = match &request.charge {
            None => Some(self.ledger.read(order, fence)),
            Some(_) if order == DECLINED && self.declines > 0 => {
                self.declines -= 1;
                Some(Answer::Declined)
            }
            Some(charge) => {
                let key = charge.key.clone().unwrap_or_else(|| self.draw().to_string());
                let idempotency_key = xxh3_64(key.as_bytes());
                let mut is_as_before =
                    |new| *self.terms.entry(idempotency_key).or_insert(new) == new;
                let is_allowed = charge.terms.is_none_or(|it| is_as_before((order, it)));
                is_allowed.then(|| {
                    self.ledger.charge(Charge {
                        order,
                        amount: Cents::whole(1),
                        idempotency_key,
                        fence,
                    })
                })
            }
        };
        let is_found = request.api == Api::HttpPayment && self.finds_unpaid;
        Ok(from_bank(answer, if is_found { Api::Http } else { request.api }))
    }
}
