//! The old way to walk through a program: one call at a time, and each reply is the call's result or its exception.
//!
//! A worker needs more than that, such as several requests at once, and uses [`Program::step`].

#![allow(deprecated)]

use std::sync::{Arc, Mutex};

use faultline_kernel::Span;
use faultline_kernel::services::redis;
use faultline_python::{Data, Reply};

use super::answers::from_bank;
use super::call::{Api, BankRequest, Event, Need, Order, Start, data};
use super::{Ending, Next, Place, Program, lock};
use crate::ledger::PaymentId;
use crate::lock::ledger::{Answer, Fence};

/// The maximum number of consecutive calls that `Program::after` answers by itself.
const MOST_SKIPPED: usize = 200;

/// The call at which a program is paused.
#[derive(Clone, Debug, PartialEq)]
#[deprecated(note = "use `python::run`, which returns a `python::Call`")]
pub enum Call {
    Redis(redis::Request),
    IsPaid {
        /// The order to look up, or `None` for the one that the program is working on.
        order: Option<PaymentId>,
        token: Option<u64>,
    },
    Charge {
        order: Option<PaymentId>,
        /// The idempotency key, or `None` to generate a new key for this request.
        key: Option<String>,
        token: Option<u64>,
    },
    Sleep(Span),
    Now,
    Unique,
    Hostname,
    /// The program waits for an order.
    Order,
}

/// Makes the reply to a charge or a sleep.
#[deprecated(note = "build a `python::Reply`")]
pub fn nothing() -> Reply {
    Reply::Value(Data::None)
}

#[deprecated(note = "build a `python::Reply`")]
pub fn text(text: impl Into<String>) -> Reply {
    Reply::Value(Data::Str(text.into()))
}

/// Makes a reply that raises, such as `TimeoutError` of `builtins` or `redis`, or `Declined` of `bank`.
#[deprecated(note = "build a `python::Reply`")]
pub fn exception(module: &str, class: &str, text: impl Into<String>) -> Reply {
    Reply::Raise { module: module.into(), class: class.into(), text: text.into() }
}

#[deprecated(note = "build a `python::Reply`")]
pub fn from_redis(reply: &redis::Reply) -> Reply {
    match reply {
        redis::Reply::Error(why) => {
            exception("redis", "ResponseError", String::from_utf8_lossy(why))
        }
        reply => Reply::Value(data(reply)),
    }
}

impl Program {
    /// Answers the [`Call`] at a place, and runs the program up to its next one.
    ///
    /// Random numbers are 0.5, the process number is 1, and notices succeed. A program that needs something for which
    /// there is no `Call`, such as a pipeline, ends with [`Ending::Raised`].
    #[deprecated(note = "use `python::run`, or play a script of `lock/python`")]
    pub fn after(&self, place: &Place, reply: Reply) -> Next {
        let known = lock(&self.places).get(&place.state).cloned();
        let mut next = self.step(known.as_deref().unwrap_or(place), translate(place, reply));
        let mut error = "this needs more than one call at a time".to_owned();
        for _ in 0..MOST_SKIPPED {
            let place = &next.place;
            let reply = match (&place.need, request(place)) {
                (Need::Random, _) => Reply::Value(Data::float(0.5)),
                (Need::Pid, _) => Reply::Value(Data::Int(1)),
                (Need::Wait, Some((channel, Start::Elsewhere(status)))) => {
                    Event::Http(*status, "{}".into()).on(*channel)
                }
                (Need::Gap(what), _) => {
                    error.clone_from(what);
                    break;
                }
                _ => match call_at(place) {
                    Some(call) => return Next { place: with_call(place, call), ..next },
                    None => break,
                },
            };
            next = self.step(place, reply);
        }
        Next { place: self.start(), ended: Some(Ending::Raised { error, line: next.place.line }) }
    }
}

/// Returns the request or sleep that a program waits for, or `None` unless there is exactly one.
fn request(place: &Place) -> Option<&(u8, Start)> {
    let mut all =
        place.starts.iter().filter(|it| !matches!(it.1, Start::Timeout(_) | Start::Close));
    let first = all.next()?;
    if all.next().is_none() { Some(first) } else { None }
}

fn call_at(place: &Place) -> Option<Call> {
    Some(match (&place.need, request(place).map(|it| &it.1)) {
        (Need::Order, _) => Call::Order,
        (Need::Now | Need::Monotonic, _) => Call::Now,
        (Need::Unique, _) => Call::Unique,
        (Need::Hostname, _) => Call::Hostname,
        (_, Some(Start::Sleep(time))) => Call::Sleep(*time),
        (_, Some(Start::Redis { requests, .. })) if requests.len() == 1 => {
            Call::Redis(requests[0].clone())
        }
        (_, Some(&Start::Bank(BankRequest { ref order, token, ref charge, .. }))) => {
            let order = if let Order::Number(number) = order { Some(*number) } else { None };
            match charge {
                Some(charge) => Call::Charge { order, key: charge.key.clone(), token },
                None => Call::IsPaid { order, token },
            }
        }
        _ => return None,
    })
}

fn with_call(place: &Arc<Place>, call: Call) -> Arc<Place> {
    if call == place.call {
        return Arc::clone(place);
    }
    Arc::new(Place {
        call,
        need: place.need.clone(),
        starts: place.starts.clone(),
        variables: place.variables.clone(),
        replies: place.replies.clone(),
        next: Mutex::default(),
        ..**place
    })
}

/// Turns the result of a call into the event that the program waits for.
fn translate(place: &Place, reply: Reply) -> Reply {
    if place.need != Need::Wait {
        return reply;
    }
    let Some((channel, start)) = request(place) else { return reply };
    let of_redis = |reply| {
        Reply::Value(Data::List(vec![
            Data::Int((*channel).into()),
            Data::Str("redis".into()),
            reply,
        ]))
    };
    let event = match (start, reply) {
        (Start::Redis { .. }, Reply::Value(value)) => return of_redis(value),
        (Start::Bank(it), Reply::Value(Data::Bool(paid))) if it.charge.is_none() => {
            from_bank(Some(Answer::Paid(paid)), it.api)
        }
        (Start::Bank(it), Reply::Value(_)) => from_bank(Some(Answer::Charged), it.api),
        (_, Reply::Value(_)) => Event::Timeout,
        (start, Reply::Raise { class, text, .. }) => match (start, &*class) {
            (Start::Redis { .. }, "ResponseError") => {
                return of_redis(Data::List(vec![Data::Bool(false), Data::Str(text)]));
            }
            (Start::Bank(it), "StaleToken") if it.api == Api::Module => {
                Event::Refused("StaleToken", text)
            }
            (Start::Bank(it), "StaleToken") => {
                let newest = text.rsplit(' ').next().and_then(|it| it.parse().ok());
                from_bank(Some(Answer::Stale { newest: Fence(newest.unwrap_or(0)) }), it.api)
            }
            (Start::Bank(it), "Declined") => from_bank(Some(Answer::Declined), it.api),
            (_, class) if class.contains("Timeout") => Event::Timeout,
            _ => Event::Reset,
        },
    };
    event.on(*channel)
}

/// Tells whether a program was run before its interpreter had been loaded.
#[deprecated(note = "ask `can_run` before running a program")]
pub fn is_awaited() -> bool {
    super::awaited().is_some()
}
