//! The endurance run: one worker pays order after order, with many numbers, through years, and without a fault. Only
//! one card is declined, which must not stop the orders after it.
//!
//! A search has three orders and one night. This run meets what comes only with another number, date or count, whatever
//! the program's text looks like. It is no run of the kernel and leaves no script, so it can only withhold “safe”.
//!
//! The [`plan`] lists the orders, and the [`servers`] answer the program.

mod plan;
mod servers;

use crate::kernel::Span;
use crate::ledger::PaymentId;
use crate::protocols::gateway::MOST_ASKS;
use crate::protocols::program::call::Need;
use crate::protocols::program::process::Process;
use crate::protocols::program::{Doubt, Ending, Language, Program};
use crate::protocols::settings::Settings;
use crate::python::{Data, Reply};
use crate::text::Text;

use plan::Date;
use servers::Servers;

/// The time between two orders, and between the first tries of one.
const INTERVAL: Span = Span::s(10);

/// The last try for an order. The waits double after the usual tries, so it comes after two weeks.
const LAST_ASK: u8 = MOST_ASKS + 16;

/// The events that a worker gets between two orders. Any others come late, as after a suspended machine.
const MOST_IDLE_EVENTS: usize = 8;

/// So many orders in a row that each take more calls than the one before show that the work has no bound.
const MOST_SLOWER: u32 = 20;

/// Makes the words for an order that went wrong, which get its number, the day, its place in the run and the details.
macro_rules! mishap {
    ($en:literal, $zh:literal) => {
        Text::new(
            concat!("in a long run without faults, order {0} (no. {2} of the run, on {1}) ", $en),
            concat!("在一次没有故障的长时间运行中，订单 {0}（第 {2} 单，{1}）", $zh),
        )
    };
}

const RAISES: Text = mishap!(
    "raised at each try: {3}. Let nothing here depend on the order’s number, the date or earlier orders",
    "每次重试都抛出异常：{3}。请不要让这里依赖订单号、日期或之前的订单"
);

const STAYS_OPEN: Text = mishap!(
    "was never reported paid. Let no marker, counter, date or number keep an order waiting",
    "始终没有报告付款成功。请不要让标记、计数器、日期或订单号使订单一直等下去"
);

const MISCOUNTS: Text = mishap!(
    "ended with {3} charges. Make each key and marker from the whole order alone",
    "最终扣款 {3} 次。请让每个幂等键和标记都只由完整的订单号决定"
);

const SLOWS_DOWN: Text = mishap!(
    "took more calls than the one before it, as did 20 in a row. Do not let the work grow with each order",
    "的调用次数比前一单多，连续 20 单都是如此。请不要让工作量随订单不断增长"
);

const MEETS_GAP: Text = mishap!("got here: {3}", "执行到了这里：{3}");

/// A line, the words for what went wrong there, and their details.
type Mishap = (u32, Text, String);

/// Gives the first order of the endurance run that is not paid exactly once as a reason for doubt.
pub(crate) fn doubt(settings: &Settings) -> Option<Doubt> {
    let program = settings.program_in(Language::Python).filter(|it| !it.is_recording())?;
    let servers = Servers::new(settings);
    let mut run = Run { program, process: Process::new(program), servers, calls: 0, line: 0 };
    let planned = plan::orders(program.source());
    let (mut date, mut calls_before, mut slower) = (Date::FIRST, 0, 0);
    for (nth, (order, day)) in planned.iter().copied().chain(plan::further()).enumerate() {
        if nth >= planned.len() && (!run.process.is_real() || run.process.is_worn_out()) {
            break;
        }
        date = day.unwrap_or(date);
        let mishap = run.serve(order, date).err();
        slower = if run.calls > calls_before { slower + 1 } else { 0 };
        calls_before = std::mem::take(&mut run.calls);
        let slow = (slower > MOST_SLOWER).then(|| (run.line, SLOWS_DOWN, String::new()));
        if let Some((line, why, details)) = mishap.or(slow) {
            let details =
                vec![order.0.to_string(), date.to_string(), (nth + 1).to_string(), details];
            return Some(Doubt { line, why, details });
        }
    }
    None
}

struct Run<'p> {
    program: &'p Program,
    process: Process<'p>,
    servers: Servers,
    /// The calls for the latest order.
    calls: usize,
    /// The line of the latest call inside `pay`.
    line: u32,
}

impl Run<'_> {
    /// Asks for an order as the gateway does, but goes on past its usual tries only while `pay` returns `False`.
    fn serve(&mut self, order: PaymentId, date: Date) -> Result<(), Mishap> {
        let mut next = date.unix_time().max(self.servers.after(INTERVAL));
        for tries in 1..=LAST_ASK {
            self.idle(next)?;
            self.servers.order = order;
            match self.work(Reply::Value(Data::Int(order.0.into())))? {
                Some(Ending::Paid) => {
                    return match self.servers.times_charged(order) {
                        1 => Ok(()),
                        times => Err((self.line, MISCOUNTS, times.to_string())),
                    };
                }
                _ if order == plan::DECLINED => return Ok(()),
                Some(Ending::Raised { error, line }) if tries >= MOST_ASKS => {
                    return Err((line, RAISES, error));
                }
                _ => {}
            }
            next =
                self.servers.after(Span::us(INTERVAL.as_us() << tries.saturating_sub(MOST_ASKS)));
        }
        Err((self.line, STAYS_OPEN, String::new()))
    }

    /// Lets time pass while no order is under way. A process that is worn out makes room for a new one.
    fn idle(&mut self, until: u64) -> Result<(), Mishap> {
        for _ in 0..MOST_IDLE_EVENTS {
            let Some(event) = self.servers.next_event(until) else { break };
            self.work(event)?;
        }
        self.servers.skip_to(until);
        if self.process.is_worn_out() {
            self.process = Process::new(self.program);
            self.servers.disconnect();
        }
        Ok(())
    }

    /// Runs the program until it waits for an order again, and returns how `pay` has ended, if it ran.
    fn work(&mut self, mut reply: Reply) -> Result<Option<Ending>, Mishap> {
        let mut ended = None;
        loop {
            let Some(step) = self.process.go_on(reply) else { return Ok(None) };
            (self.calls, ended) = (self.calls + 1, ended.or(step.ended));
            self.line = if step.line == 0 { self.line } else { step.line };
            let gap = |what| (step.line, MEETS_GAP, what);
            self.servers.begin(&step.starts).map_err(gap)?;
            reply = match step.need {
                Need::Order => return Ok(ended),
                Need::Gap(what) => return Err(gap(what)),
                need => self.servers.answer(&need).ok_or((self.line, STAYS_OPEN, String::new()))?,
            };
        }
    }
}
