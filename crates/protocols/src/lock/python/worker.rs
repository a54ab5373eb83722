//! A worker that runs the user's program. Each blocking call becomes a message or a timer, and each reply is a step.

use std::sync::Arc;

use faultline_arenas::Glance;
use faultline_arenas::actor::{Actor, Cursor, Cx, Message, Seen, Source};
use faultline_arenas::card::Card;
use faultline_arenas::ledger::{Claim, Claimed, PaymentId, Score};
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::wire::Request;
use faultline_arenas::lock::{ORDER, cards, event, worker_letter};
use faultline_arenas::program::answers::from_bank;
use faultline_arenas::program::call::{Api, BankRequest, Channel, Event, Need, Start};
use faultline_arenas::program::settings::HIDDEN_CLOCK;
use faultline_arenas::program::{Ending, Program, Suspended};
use faultline_kernel::services::redis;
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span};
use faultline_python_calls::{Data, Reply};
use xxhash_rust::xxh3::xxh3_64;

use super::channels::Channels;
use super::gap;
use super::host::{self, HostState, RandomRange};
use super::wire::{
    Alarm, Answered, Asked, BankOperation, ChargeKey, ChargeRoute, Command, Failed, LockChange,
    Reminder, Replied, Tag, Timer, Unclear, Waiting,
};

/// The maximum number of calls in one step. A program that reads the clock this often is busy-waiting, and time does
/// not pass within a step.
const MOST_AT_ONCE: u32 = 200;

/// The time until a reset or an error 5xx takes the place of an answer.
const PROXY_PATIENCE: Span = Span::s(1);

/// A sleep of this length after a failure may outlast the usual requests of the gateway.
const LONG_BACK_OFF: Span = Span::s(60);

/// A duration longer than any round trip without a fault.
const ROUND_TRIP: Span = Span::ms(50);

const WAITS_WITHOUT_SLEEP: &str = "this loop waits for time to pass, but does not sleep";
const DRAWS_TOO_MANY: &str = "this draws 200 random values or more without a wait; draw fewer";
const SECOND_BANK: &str = "the program charges through the module bank, and also sends a request that looks like a \
    charge; put “bank” into the host of a charge, or end the address of a notice with a word such as /events";

pub(super) struct Worker {
    pub program: Arc<Program>,
    pub redis: NodeId,
    pub bank: NodeId,
    pub bank_timeout: Span,
    pub shortest_sleep: Span,
    /// The error that ends an unanswered request before the program's own time-out, if any.
    pub no_answer: Option<Alarm>,
    /// Whether the bank answers 200 for a payment that has not been made.
    pub finds_unpaid: bool,
    pub chance: RandomRange,
    pub knows_time_of_day: bool,
    /// The seconds by which this worker's clocks are ahead.
    pub ahead: f64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Memory {
    place: Arc<Suspended>,
    channels: Channels,
    /// The latest order, and the gateway that has asked for it.
    order: (PaymentId, NodeId),
    /// Hashes of the addresses of Redis and the bank. There is only one of each.
    addresses: [Option<u64>; 2],
    /// Whether Redis has told the worker that it holds a lock.
    has_lock: bool,
    /// Whether a request for this order went unanswered.
    had_trouble: bool,
    /// Whether the program used a key that will expire, or backed off for long: in this loop iteration, and in the
    /// previous one.
    has_wait_ahead: [bool; 2],
    /// Whether this attempt began with a `Reminder`, and the worker has not yet sent `Waiting` to the gateway.
    is_last_try: bool,
    has_gap: bool,
}

pub(super) type Context<'a, 'w> = Cx<'a, 'w, Worker>;

impl Actor for Worker {
    type Memory = Memory;
    type Disk = HostState;
    type Timer = Timer;

    fn new_disk(&self) -> HostState {
        HostState::new(self.knows_time_of_day)
    }

    fn boot(&self, cx: &mut Context) -> Memory {
        cx.write(|disk| disk.starts.0 += 1);
        cx.sync();
        Memory {
            place: self.program.start(),
            channels: Channels::new(cx.disk().starts.0),
            order: (ORDER, NodeId(0)),
            addresses: [None; 2],
            has_lock: false,
            had_trouble: false,
            has_wait_ahead: [false; 2],
            is_last_try: false,
            has_gap: false,
        }
    }

    fn on_message(
        &self,
        memory: &mut Memory,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if memory.has_gap {
            return Rule("ignore");
        }
        let reminded = message.get().map(|Reminder(order)| Request::Pay(*order));
        if let Some(&Request::Pay(order)) = message.get().or(reminded.as_ref()) {
            if memory.place.need != Need::Order {
                if reminded.is_some() {
                    memory.report_waiting(from, cx);
                }
                return Rule("on_pay_while_busy");
            }
            memory.order = (order, from);
            memory.had_trouble = false;
            memory.is_last_try = reminded.is_some();
            return self.resume_program(memory, Reply::Value(Data::Int(order.0.into())), cx);
        }
        if let Some(Replied { tag, replies, continues, expires, lock }) = message.get()
            && memory.channels.take_redis(*tag, *continues, cx).is_some()
        {
            memory.has_wait_ahead[0] |= expires;
            match lock {
                Some(LockChange::Taken) => {
                    memory.has_lock = true;
                    cx.happens(event::ACQUIRES.of([memory.order.0.into()]));
                }
                Some(LockChange::Deleted(_)) => memory.release(cx),
                None => {}
            }
            let event = if replies.is_empty() { Event::Reset } else { Event::Redis(replies) };
            return self.resume_program(memory, event.on(tag.channel), cx);
        }
        if let Some(Answered { tag, answer }) = message.get()
            && let Some(api) = memory.channels.take_bank(*tag, cx)
        {
            let api = if api == Api::HttpPayment && self.finds_unpaid { Api::Http } else { api };
            return self.resume_program(memory, from_bank(*answer, api).on(tag.channel), cx);
        }
        if let Some(Unclear) = message.get() {
            memory.has_gap = true;
            gap::tell(memory.place.line, SECOND_BANK.into(), cx);
            return rule_of(&memory.place);
        }
        Rule("ignore")
    }

    fn on_timer(&self, memory: &mut Memory, timer: Timer, cx: &mut Context) -> Rule {
        if memory.has_gap {
            return Rule("ignore");
        }
        memory.had_trouble |= !matches!(timer.0, Alarm::Sleep | Alarm::Answer(_));
        memory.has_wait_ahead = [false, memory.has_wait_ahead[0] && timer.0 == Alarm::Sleep];
        let reply = memory.channels.end(timer).on(timer.1);
        self.resume_program(memory, reply, cx)
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        node.memory.map(|memory| self.program.glance_at(&memory.place)).unwrap_or_default()
    }

    fn card(&self, _: &Seen<'_, Self>) -> Card {
        Card::default().vacant(cards::NO_LOCK)
    }

    fn source(&self, _: NodeId) -> Option<Source> {
        Some(self.program.listing(Text::new("Every worker", "每个 worker")))
    }

    fn cursor(&self, node: &Seen<'_, Self>) -> Option<Cursor> {
        node.memory?.place.cursor()
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        score.claims.extend(node.memory.filter(|it| it.has_gap).map(|_| gap::claim(node.id)));
        if node.memory.is_some_and(|memory| memory.has_lock) {
            score.claims.push(Claim { lane: node.id, kind: Claimed::Believed, whose: node.id });
        }
    }
}

impl Memory {
    fn release(&mut self, cx: &mut Context) {
        if std::mem::take(&mut self.has_lock) {
            cx.happens(event::RELEASES.of([self.order.0.into()]));
        }
    }

    /// Sends `Waiting` to the gateway if the worker's wait may end by itself.
    fn report_waiting(&mut self, gateway: NodeId, cx: &mut Context) {
        let end_is_known = self.has_wait_ahead.contains(&true);
        if end_is_known || cx.disk().knows_time_of_day && !self.had_trouble {
            cx.send(gateway, Waiting { end_is_known });
            self.is_last_try = false;
        }
    }

    fn note_sleep(&mut self, time: Span, cx: &mut Context) {
        self.has_wait_ahead[0] |= self.had_trouble && time >= LONG_BACK_OFF;
        if self.is_last_try {
            self.report_waiting(self.order.1, cx);
        }
    }

    /// Notes the address of Redis (0) or the bank (1), and refuses a second one.
    fn connect(&mut self, server: usize, address: &str) -> Result<(), String> {
        let hash = xxh3_64(address.as_bytes());
        if address.is_empty() || *self.addresses[server].get_or_insert(hash) == hash {
            return Ok(());
        }
        Err(format!(
            "{address} would be a second {}, and only one is simulated",
            ["Redis", "bank"][server]
        ))
    }

    /// Tells the gateway that `pay` has returned or raised.
    fn end(&mut self, ending: Ending, cx: &mut Context) {
        let ((order, gateway), had_trouble) = (self.order, std::mem::take(&mut self.had_trouble));
        self.has_lock = false;
        self.has_wait_ahead = [false; 2];
        self.is_last_try = false;
        if let Ending::Raised { line, .. } = ending {
            cx.happens(event::RAISES.of([line.into()]));
        }
        match ending {
            Ending::Paid => cx.send(gateway, Request::Paid(order)),
            ending => cx.send(gateway, Failed { ending, had_trouble }),
        }
    }
}

impl Worker {
    fn resume_program(&self, memory: &mut Memory, reply: Reply, cx: &mut Context) -> Rule {
        let rule = rule_of(&memory.place);
        if let Err(what) = self.run(memory, reply, cx) {
            memory.has_gap = true;
            gap::tell(memory.place.line, what, cx);
        }
        rule
    }

    /// Runs the program up to its next call that takes time, or to a gap.
    fn run(&self, memory: &mut Memory, mut reply: Reply, cx: &mut Context) -> Result<(), String> {
        let mut readings = [0.0; 2];
        let mut lead = |clock: usize| {
            readings[clock] += 1.0;
            self.ahead + host::TICK * (readings[clock] - 1.0)
        };
        for _ in 0..MOST_AT_ONCE {
            let next = self.program.step(&memory.place, reply);
            memory.place = Arc::clone(&next.place);
            if let Some(ending) = next.ended {
                memory.end(ending, cx);
            }
            reply = Reply::Value(match &next.place.need {
                Need::Wait | Need::Order => return self.begin(memory, &next.place.starts, cx),
                Need::Gap(what) => return Err(what.clone()),
                Need::Transfer(_) => return Err("only a transfer can use the module banks".into()),
                Need::Now => Data::float(host::time_of_day(cx).ok_or(HIDDEN_CLOCK)? + lead(0)),
                Need::Monotonic => Data::float(host::monotonic(cx) + lead(1)),
                Need::Unique => Data::Str(self.unique(cx)),
                Need::Random => Data::float(self.random(cx)),
                Need::Pid => Data::Int(host::process_number(cx)),
                Need::Hostname => Data::Str(format!("worker-{}", worker_letter(cx.me()))),
            });
        }
        let is_drawing = matches!(memory.place.need, Need::Unique | Need::Random);
        Err(if is_drawing { DRAWS_TOO_MANY } else { WAITS_WITHOUT_SLEEP }.into())
    }

    /// Sends the requests of a call, and then starts its timers.
    fn begin(
        &self,
        memory: &mut Memory,
        starts: &[(Channel, Start)],
        cx: &mut Context,
    ) -> Result<(), String> {
        for &(channel, ref start) in starts {
            match start {
                Start::Redis { address, db, requests } => {
                    memory.connect(0, address)?;
                    self.ask_redis(memory, channel, *db, requests, cx);
                    self.time(memory, channel, None, cx);
                }
                Start::Bank(request) => {
                    memory.connect(1, &request.host)?;
                    self.ask_bank(memory, channel, request, cx)?;
                    let timeout = (request.api == Api::Module).then_some(self.bank_timeout);
                    self.time(memory, channel, timeout, cx);
                }
                Start::Elsewhere(status) => {
                    memory.channels.set(channel, Some((Alarm::Answer(*status), ROUND_TRIP)), cx);
                }
                Start::Sleep(time) => {
                    cx.happens(event::SLEEPS.of([memory.place.line.into()]));
                    let time = (*time).max(self.shortest_sleep);
                    memory.note_sleep(time, cx);
                    memory.channels.set(channel, Some((Alarm::Sleep, time)), cx);
                }
                Start::Close => memory.channels.close(channel, cx),
                Start::Timeout(_) => {}
            }
        }
        for (at, &(channel, ref start)) in starts.iter().enumerate() {
            if let Start::Timeout(time) = start
                && !starts[at..].contains(&(channel, Start::Close))
            {
                self.time(memory, channel, Some(*time), cx);
            }
        }
        Ok(())
    }

    /// Sets a channel's timer to the program's time-out, or to the error that comes in its place.
    fn time(&self, memory: &mut Memory, channel: Channel, timeout: Option<Span>, cx: &mut Context) {
        if matches!(memory.channels.alarm(channel), Some(Alarm::Answer(_))) {
            return;
        }
        let line = memory.channels.line(channel);
        let (own, sooner) = match (line.api, line.waits_for_redis(), self.no_answer) {
            (Some(_), _, Some(Alarm::Refused)) => (Alarm::BankTimeout, None),
            (Some(_), _, error) => (Alarm::BankTimeout, error),
            (None, true, Some(Alarm::ServerError(_))) => (Alarm::RedisTimeout, None),
            (None, true, error) => (Alarm::RedisTimeout, error),
            (None, false, _) => (Alarm::Sleep, None),
        };
        if let (Alarm::Sleep, Some(time)) = (own, timeout) {
            memory.note_sleep(time, cx);
        }
        let patience =
            timeout.map_or(PROXY_PATIENCE, |it| PROXY_PATIENCE.min(Span::us(it.as_us() / 2)));
        let alarm = match sooner {
            Some(Alarm::Refused) => Some((Alarm::Refused, ROUND_TRIP)),
            Some(alarm) if patience >= ROUND_TRIP => Some((alarm, patience)),
            _ => timeout.map(|timeout| (own, timeout)),
        };
        memory.channels.set(channel, alarm, cx);
    }

    fn ask_redis(
        &self,
        memory: &mut Memory,
        channel: Channel,
        db: u8,
        requests: &[redis::Request],
        cx: &mut Context,
    ) {
        let (order, line) = (memory.order.0, memory.place.line);
        cx.happens(event::CALLS_REDIS.of([line.into()]));
        if requests.iter().any(releases_lock) {
            memory.release(cx);
        }
        let open = memory.channels.line(channel);
        let (tag, continues) = (Tag { channel, ticket: open.ask_redis() }, open.continues);
        cx.send(
            self.redis,
            Command { tag, db, requests: requests.to_vec(), continues, order, line },
        );
    }

    fn ask_bank(
        &self,
        memory: &mut Memory,
        channel: Channel,
        request: &BankRequest,
        cx: &mut Context,
    ) -> Result<(), String> {
        let (order, fence) = (request.order.at(memory.order.0)?, request.token.map(Fence));
        let ask = match &request.charge {
            None => BankOperation::Read { order, fence },
            Some(charge) => {
                if let Some(key) = &charge.key {
                    self.program.note_key(order.0, memory.place.line, key, charge.terms);
                }
                let key = charge
                    .key
                    .clone()
                    .map_or_else(|| ChargeKey::OfRequest(self.unique(cx)), ChargeKey::Given);
                let route = match request.api {
                    Api::Module => Some(ChargeRoute::Module),
                    Api::Http if !request.host.contains("bank") => Some(ChargeRoute::OtherHost),
                    _ => None,
                };
                BankOperation::Charge { order, key, terms: charge.terms, fence, route }
            }
        };
        cx.happens(event::CALLS_BANK.of([memory.place.line.into()]));
        let open = memory.channels.line(channel);
        open.api = Some(request.api);
        cx.send(self.bank, Asked { tag: Tag { channel, ticket: open.bank.open() }, ask });
        Ok(())
    }
}

/// Tells whether a request releases the program's lock: `DEL`, `UNLINK`, `GETDEL`, or a script that calls `DEL`.
fn releases_lock(request: &redis::Request) -> bool {
    let words = request.arguments();
    let is = |word: &[u8], name: &[u8]| word.eq_ignore_ascii_case(name);
    let deletes = |script: &[u8]| {
        [&b"\"del\""[..], b"'del'"].iter().any(|call| script.windows(5).any(|part| is(part, call)))
    };
    match words {
        [name, text, ..] if is(name, b"EVAL") => deletes(text),
        [name, ..] => [&b"DEL"[..], b"UNLINK", b"GETDEL"].iter().any(|one| is(name, one)),
        [] => false,
    }
}

fn rule_of(place: &Suspended) -> Rule {
    place.rule().unwrap_or(Rule("pay"))
}
