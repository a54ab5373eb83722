//! The calls of a program, as the simulation understands them. Three engines make the same ones: our interpreter
//! (`python/modules/`), a real CPython (`python/cpython/`), and a recording of its calls.
//!
//! Most calls are answered at once. `wait` and `order` take time: each of their arguments is a list that starts or
//! stops something on a `Channel`, and their reply is the first `Event` on any channel.

use faultline_kernel::Span;
use faultline_kernel::services::redis;
use faultline_python_calls::{Data, Reply};

use super::http;
use super::transfer::TransferCall;
use crate::ledger::PaymentId;

/// The index of one of a worker's connections or concurrent sleeps. A channel has at most one request and one timer.
pub type Channel = u8;

const CHANNELS: i64 = 16;

/// The call at which a program is paused, which the worker must answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Need {
    Now,
    Monotonic,
    Unique,
    Random,
    Pid,
    Hostname,
    /// The program waits for an event.
    Wait,
    /// The program waits for an event or an order: `pay` is not running.
    Order,
    /// The program has met something that is not simulated, and never goes on.
    Gap(String),
    Transfer(TransferCall),
}

/// A request or timer that a program begins on a channel before it waits.
#[derive(Clone, Debug, PartialEq)]
pub enum Start {
    /// Redis commands that are sent in one message.
    Redis {
        address: String,
        db: u8,
        requests: Vec<redis::Request>,
    },
    Bank(BankRequest),
    /// A request that does not reach the bank's books, and its status.
    Elsewhere(u16),
    Timeout(Span),
    Sleep(Span),
    Close,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BankRequest {
    pub order: Order,
    pub token: Option<u64>,
    /// The charge to make, or `None` if the request only asks whether the order is paid.
    pub charge: Option<Charge>,
    pub api: Api,
    /// The host of the request's URL, or an empty string for the module `bank`.
    pub host: String,
}

/// The way in which a request names its order.
#[derive(Clone, Debug, PartialEq)]
pub enum Order {
    /// The request names no order, so it refers to the one that the program is working on.
    Current,
    Number(PaymentId),
    /// The request uses a name with several numbers, such as `EU1-42`.
    Among(Vec<PaymentId>),
}

impl Order {
    /// Returns the order that is meant while the program works on `current`.
    pub fn at(&self, current: PaymentId) -> Result<PaymentId, String> {
        match self {
            Order::Number(number) => Ok(*number),
            Order::Among(numbers) if !numbers.contains(&current) => Err(format!(
                "the bank knows orders by their number, and this name has several, but not {}",
                current.0
            )),
            Order::Current | Order::Among(_) => Ok(current),
        }
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Charge {
    pub key: Option<String>,
    /// A hash of the parameters that must match whenever the key is reused, or `None` if the bank does not compare
    /// them.
    pub terms: Option<u64>,
}

/// The form in which a program expects the bank's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Api {
    Module,
    Http,
    /// The address names a payment, which is not found while the order is unpaid.
    HttpPayment,
    Stripe,
}

/// An event that ends the wait on a channel.
pub enum Event<'e> {
    Timeout,
    Reset,
    /// Redis refuses the connection.
    NoServer,
    Redis(&'e [redis::Reply]),
    Http(u16, String),
    Bank(Data),
    /// An exception from the module `bank`: its class and its message.
    Refused(&'static str, String),
}

impl Event<'_> {
    pub fn on(self, channel: Channel) -> Reply {
        let (kind, details) = match self {
            Event::Timeout => ("timeout", vec![]),
            Event::Reset => ("reset", vec![]),
            Event::NoServer => ("no-server", vec![]),
            Event::Redis(replies) => ("redis", replies.iter().map(data).collect()),
            Event::Http(status, body) => ("http", vec![Data::Int(status.into()), Data::Str(body)]),
            Event::Bank(value) => ("bank", vec![value]),
            Event::Refused(class, why) => {
                ("refused", vec![Data::Str(class.into()), Data::Str(why)])
            }
        };
        let head = [Data::Int(channel.into()), Data::Str(kind.into())];
        Reply::Value(Data::List(head.into_iter().chain(details).collect()))
    }
}

pub(super) fn data(reply: &redis::Reply) -> Data {
    let text = |bytes: &[u8]| Data::Str(String::from_utf8_lossy(bytes).into_owned());
    match reply {
        redis::Reply::Status(status) => text(status),
        redis::Reply::Error(why) => Data::List(vec![Data::Bool(false), text(why)]),
        redis::Reply::Integer(number) => Data::Int(*number),
        redis::Reply::Bulk(None) | redis::Reply::NoArray => Data::None,
        redis::Reply::Bulk(Some(bytes)) => Data::Bytes(bytes.to_vec()),
        redis::Reply::Array(all) => Data::List(all.iter().map(data).collect()),
    }
}

/// Reads a call. Whatever is not understood is a [`Need::Gap`].
pub(super) fn read(name: &str, arguments: &[Data]) -> (Need, Vec<(Channel, Start)>) {
    let call = match (name, arguments) {
        ("now", []) => Need::Now,
        ("monotonic", []) => Need::Monotonic,
        ("unique", []) => Need::Unique,
        ("random", []) => Need::Random,
        ("pid", []) => Need::Pid,
        ("hostname", []) => Need::Hostname,
        ("gap", [Data::Str(what)]) => Need::Gap(what.clone()),
        ("banks", [Data::Str(name), arguments @ ..]) => TransferCall::read(name, arguments)
            .map_or_else(|| Need::Gap(not_understood(name)), Need::Transfer),
        ("wait" | "order", items) => match starts(items) {
            Ok(starts) => return (if name == "wait" { Need::Wait } else { Need::Order }, starts),
            Err(what) => Need::Gap(what),
        },
        _ => Need::Gap(not_understood(name)),
    };
    (call, Vec::new())
}

fn not_understood(name: &str) -> String {
    format!("'{name}' is not simulated with these arguments")
}

fn starts(items: &[Data]) -> Result<Vec<(Channel, Start)>, String> {
    let mut starts: Vec<(Channel, Start)> = Vec::new();
    for item in items {
        let Data::List(item) = item else { return Err(not_understood("wait")) };
        let [Data::Str(name), Data::Int(channel @ 0..CHANNELS), arguments @ ..] = &item[..] else {
            return Err(format!("a worker can wait for at most {CHANNELS} things at once"));
        };
        let channel = *channel as Channel;
        let latest =
            starts.iter_mut().rfind(|it| it.0 == channel && !matches!(it.1, Start::Timeout(_)));
        match (start(name, arguments)?, latest) {
            (Start::Redis { requests: more, .. }, Some((_, Start::Redis { requests, .. }))) => {
                requests.extend(more);
            }
            (start, _) => starts.push((channel, start)),
        }
    }
    Ok(starts)
}

pub(super) fn start(name: &str, arguments: &[Data]) -> Result<Start, String> {
    let bank = |order, token, charge| {
        let (order, token) = (Order::Number(order_of(order)?), token_of(token)?);
        Ok(Start::Bank(BankRequest { order, token, charge, api: Api::Module, host: String::new() }))
    };
    match (name, arguments) {
        ("redis", [Data::Str(address), Data::Int(db @ 0..16), words @ ..]) => {
            let words: Option<Vec<&[u8]>> = words.iter().map(bytes_of).collect();
            let request = redis::Request::new(words.ok_or_else(|| not_understood(name))?);
            let address = address.replace("127.0.0.1", "localhost");
            Ok(Start::Redis { address, db: *db as u8, requests: vec![request] })
        }
        ("http", [Data::Str(method), Data::Str(url), body, headers @ ..]) => {
            let text = |data| bytes_of(data).map(String::from_utf8_lossy).unwrap_or_default();
            let headers = headers
                .as_chunks()
                .0
                .iter()
                .map(|[name, value]| (text(name).into(), text(value).into()));
            http::route(method, url, headers.collect(), bytes_of(body).unwrap_or_default())
        }
        ("is_paid", [order, token]) => bank(order, token, None),
        ("charge", [order, key, token]) => {
            let key = if let Data::Str(key) = key { Some(key.clone()) } else { None };
            bank(order, token, Some(Charge { key, terms: None }))
        }
        ("timeout", [seconds]) => span_of(seconds).map(Start::Timeout),
        ("sleep", [seconds]) => span_of(seconds).map(Start::Sleep),
        ("close", []) => Ok(Start::Close),
        _ => Err(not_understood(name)),
    }
}

fn bytes_of(data: &Data) -> Option<&[u8]> {
    match data {
        Data::Str(text) => Some(text.as_bytes()),
        Data::Bytes(bytes) => Some(bytes),
        _ => None,
    }
}

fn span_of(seconds: &Data) -> Result<Span, String> {
    let seconds = match seconds {
        Data::Float(bits) => f64::from_bits(*bits),
        Data::Int(seconds) => *seconds as f64,
        _ => return Err("a time is a number of seconds".into()),
    };
    Ok(Span::us((seconds * 1e6).round() as u64).min(Span::LONGEST))
}

fn order_of(data: &Data) -> Result<PaymentId, String> {
    let order = match data {
        Data::Int(order) => u32::try_from(*order).ok(),
        Data::Str(order) => order.parse().ok(),
        _ => None,
    };
    order.map(PaymentId).ok_or_else(|| "the bank knows orders by their number".into())
}

fn token_of(data: &Data) -> Result<Option<u64>, String> {
    match data {
        Data::None => Ok(None),
        Data::Int(token) if *token >= 0 => Ok(Some(*token as u64)),
        _ => Err("a fencing token is a whole number from 0 on".into()),
    }
}
