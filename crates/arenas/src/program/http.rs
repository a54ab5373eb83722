//! Classifies a program's HTTP request as a charge, a query to the bank, or a notice to another service.
//!
//! Any other request is a gap (not simulated). Treating it as harmless could hide a second charge.

use serde_json::Value;
use xxhash_rust::xxh3::xxh3_64;

use super::call::{Api, BankRequest, Charge, Order, Start};
use crate::ledger::PaymentId;

/// The last path segments that mark a charge. Comparison ignores case, `-` and `_`.
const CHARGES: &[&str] = &["charge", "charges", "pay", "payment", "payments", "paymentintents"];
const ORDERS: &[&str] = &["order", "orders"];

/// Words in the host or path of a service that moves no money.
pub(super) const BYSTANDERS: &[&str] = &[
    "alert",
    "analytics",
    "audit",
    "event",
    "hook",
    "logs",
    "mail",
    "metric",
    "notif",
    "receipt",
    "sendgrid",
    "slack",
    "sms",
    "twilio",
];

const KEY_HEADERS: &[&str] = &["idempotencykey", "xidempotencykey", "paypalrequestid"];
const KEY_FIELDS: &[&str] = &["idempotencykey", "outtradeno"];
const ORDER_FIELDS: &[&str] = &["order", "orderid", "orderno", "ordernumber"];
const TOKENS: &[&str] = &["fencingtoken", "xfencingtoken", "fence"];

/// The beginning of a placeholder in a recording, such as `{$1}`.
pub(super) const PLACEHOLDER: &str = "{$";

/// Names with their values, from a query, a form, JSON or headers.
#[derive(Default)]
struct Fields(Vec<(String, String)>);

impl Fields {
    fn add(&mut self, name: &str, value: &str) {
        self.0.push((field_name(name), value.trim().into()));
    }

    fn add_form(&mut self, form: &[u8]) {
        form_urlencoded::parse(form).for_each(|(name, value)| self.add(&name, &value));
    }

    fn add_json(&mut self, name: &str, value: &Value) {
        match value {
            Value::Null => {}
            Value::Object(all) => all.iter().for_each(|(name, value)| self.add_json(name, value)),
            Value::String(text) => self.add(name, text),
            other => self.add(name, &other.to_string()),
        }
    }

    fn get(&self, names: &[&str]) -> Option<&str> {
        let found =
            self.0.iter().find(|(name, value)| names.contains(&&**name) && !value.is_empty());
        found.map(|(_, value)| &**value)
    }
}

/// Normalises a field's name: `metadata[order_id]` becomes `orderid`.
fn field_name(name: &str) -> String {
    plain(name.trim_end_matches(']').rsplit('[').next().unwrap_or_default())
}

pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|c| !matches!(c, '-' | '_')).map(|c| c.to_ascii_lowercase()).collect()
}

/// Tells whether [`route`] reads the header `name`.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn reads_header(name: &str) -> bool {
    [KEY_HEADERS, TOKENS, &["contenttype", "contentencoding"]].concat().contains(&&*plain(name))
}

/// Tells whether [`route`] looks for `word`, as a part of a path, a field's name or a field's value.
#[cfg(not(target_arch = "wasm32"))]
pub(super) fn is_bank_word(word: &str) -> bool {
    let others = &["amount", "confirm", "capture", "capturemethod", "true", "false", "manual"];
    [CHARGES, ORDERS, KEY_FIELDS, ORDER_FIELDS, TOKENS, others].concat().contains(&&*plain(word))
}

#[cfg(not(target_arch = "wasm32"))]
pub(super) fn is_order_field(name: &str) -> bool {
    ORDER_FIELDS.contains(&&*field_name(name))
}

pub(super) struct Url<'u> {
    /// The host and the path, as written.
    address: &'u str,
    /// The host in lower case, without a usual port.
    pub host: String,
    pub path: &'u str,
    pub query: &'u str,
}

impl Url<'_> {
    pub(super) fn of(url: &str) -> Url<'_> {
        let address = url.split_once("://").map_or(url, |(_, rest)| rest);
        let (address, query) = address.split_once('?').unwrap_or((address, ""));
        let (host, path) = address.split_once('/').unwrap_or((address, ""));
        let host = host.trim_end_matches(":443").trim_end_matches(":80").to_ascii_lowercase();
        Url { address, host, path, query }
    }
}

/// Decides where a request goes, or says why that is not simulated.
pub(super) fn route(
    method: &str,
    url: &str,
    headers: Vec<(String, String)>,
    body: &[u8],
) -> Result<Start, String> {
    let Url { address, host, path, query } = Url::of(url);
    let written: Vec<&str> = path.split('/').filter(|segment| !segment.is_empty()).collect();
    let path: Vec<String> = written.iter().copied().map(plain).collect();
    let (mut head, mut fields) = (Fields::default(), Fields::default());
    headers.iter().for_each(|(name, value)| head.add(name, value));
    fields.add_form(query.as_bytes());
    let is_other_form = |it: &str| it.contains("multipart") || it.contains("xml");
    if head.get(&["contentencoding"]).is_some()
        || head.get(&["contenttype"]).is_some_and(is_other_form)
        || body.starts_with(b"<")
    {
        return Err(
            "a body that is compressed, XML or multipart is not simulated: send JSON or a form"
                .into(),
        );
    }
    let is_json = head.get(&["contenttype"]).is_some_and(|it| it.contains("json"));
    match serde_json::from_slice(body) {
        Ok(json) => fields.add_json("", &json),
        Err(_) if is_json && !body.is_empty() => return Ok(Start::Elsewhere(400)),
        Err(_) => fields.add_form(body),
    }

    let unknown = || {
        format!(
            "{method} {address} is not simulated: the bank has POST /charges and GET /orders/NUMBER, \
             and other services only take notices such as receipts"
        )
    };
    let is_among = |names: &[&str], part: &String| names.contains(&&**part);
    let names_bystander = |text: &String| BYSTANDERS.iter().any(|word| text.contains(word));
    let is_stripe = host.ends_with("stripe.com");
    let charges = path.last().is_some_and(|it| is_among(CHARGES, it));
    let has_bystander = names_bystander(&host) || path.iter().any(names_bystander);
    // `/webhooks/payments` and `/charge-with-receipt` may be either a charge or a notice.
    let may_charge = path.last().is_some_and(|it| it.contains("charge") || it.contains("pay"));
    let is_notice = has_bystander && !may_charge;
    let noun = path.iter().rposition(|it| is_among(ORDERS, it) || is_among(CHARGES, it));
    let after_noun = |names| {
        written.windows(2).find(|pair| is_among(names, &plain(pair[0]))).map(|pair| pair[1])
    };
    let mut api = if is_stripe { Api::Stripe } else { Api::Http };
    let mut order = fields
        .get(ORDER_FIELDS)
        .or(after_noun(ORDERS).filter(|name| !is_among(CHARGES, &plain(name))));
    let charge = match method {
        "POST" | "PUT" if is_notice && !is_stripe => return Ok(Start::Elsewhere(200)),
        "POST" if charges && !has_bystander => {
            let is_intent = path.last().is_some_and(|it| it == "paymentintents");
            let is = |name, value: &str| {
                fields.get(&[name]).is_some_and(|it| it.eq_ignore_ascii_case(value))
            };
            if is_intent && !is("confirm", "true")
                || is("capture", "false")
                || is("capturemethod", "manual")
            {
                return Err(
                    "a payment in two steps is not simulated: confirm and capture it at once"
                        .into(),
                );
            }
            let amount = fields.get(&["amount"]).map(|it| it.parse::<f64>().unwrap_or(0.0));
            if amount.is_some_and(|amount| amount.is_nan() || amount <= 0.0) {
                return Ok(Start::Elsewhere(400));
            }
            let key = head.get(KEY_HEADERS).or(fields.get(KEY_FIELDS)).map(String::from);
            // Stripe compares all parameters.
            let terms = if is_stripe { xxh3_64(body) } else { amount.map_or(0, f64::to_bits) };
            Some(Charge { key, terms: Some(terms) })
        }
        "POST" if may_charge && has_bystander => {
            return Err(format!(
                "POST {address} may be a charge or a notice: give a charge an address such as bank.example/charges, and \
                 end that of a notice with a word such as /events"
            ));
        }
        "GET" if !is_stripe && noun.is_some() && !is_notice => {
            if order.is_none() {
                order = Some(after_noun(CHARGES).ok_or_else(unknown)?);
                api = Api::HttpPayment;
            }
            None
        }
        _ => return Err(unknown()),
    };
    let order = order.map_or(Ok(Order::Current), order_in)?;
    let token = head.get(TOKENS).or(fields.get(TOKENS)).map(str::parse).transpose();
    let Ok(token) = token else { return Ok(Start::Elsewhere(400)) };
    Ok(Start::Bank(BankRequest { order, token, charge, api, host }))
}

/// Parses an order's name, such as `42`, `order-42`, `ORD00042` or `EU1-42`.
pub(super) fn order_in(name: &str) -> Result<Order, String> {
    // The number of a placeholder is no order's.
    let mut parts = name.split(PLACEHOLDER);
    let first = parts.next().into_iter();
    let parts = first.chain(parts.map(|part| part.split_once('}').map_or(part, |(_, rest)| rest)));
    let numbers = parts.flat_map(|part| part.split(|c: char| !c.is_ascii_digit()));
    let numbers = numbers.filter(|digits| !digits.is_empty());
    match &numbers.map(|it| it.parse().ok().map(PaymentId)).collect::<Vec<_>>()[..] {
        [Some(only)] => Ok(Order::Number(*only)),
        [] | [None] => Err(format!("the bank knows orders by their number, and '{name}' has none")),
        several => Ok(Order::Among(several.iter().flatten().copied().collect())),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn post(url: &str, headers: &[(&str, &str)], body: &str) -> Result<Start, String> {
        let headers = headers.iter().map(|(name, value)| ((*name).into(), (*value).into()));
        route("POST", url, headers.collect(), body.as_bytes())
    }

    /// Returns the order and the key of a charge.
    fn charge(routed: Result<Start, String>) -> (Order, Option<String>) {
        let Ok(Start::Bank(BankRequest { order, charge: Some(charge), .. })) = routed else {
            panic!("{routed:?} is no charge")
        };
        (order, charge.key)
    }

    #[test]
    fn a_key_is_found_wherever_providers_take_it() {
        const URL: &str = "https://bank.example/v1/charges";
        for routed in [
            post(URL, &[("idempotency-key", "k")], r#"{"order": 7}"#),
            post(URL, &[("X-Idempotency-Key", "k")], "metadata%5Border_id%5D=order-7"),
            post(URL, &[], r#"{"idempotencyKey": "k", "metadata": {"orderId": "7"}}"#),
            post("http://psp/orders/7/pay/?idempotency_key=k", &[], ""),
        ] {
            assert_eq!(charge(routed), (Order::Number(PaymentId(7)), Some("k".into())));
        }
        let other_names = post(URL, &[("X-Request-Id", "k"), ("Idempotency-Key", "")], "");
        assert_eq!(charge(other_names), (Order::Current, None));
    }

    #[test]
    fn a_name_with_several_numbers_must_have_that_of_the_current_order() {
        for url in ["http://bank/charges?order=EU1-00000042", "http://bank/orders/EU1-42/pay"] {
            let (order, _) = charge(post(url, &[], ""));
            assert_eq!(order.at(PaymentId(42)), Ok(PaymentId(42)));
            assert!(order.at(PaymentId(43)).is_err());
        }
    }

    #[test]
    fn only_notices_are_taken_for_harmless() {
        for url in ["https://mail.example/send", "https://bank.example/payments/7/receipt"] {
            assert_eq!(post(url, &[], ""), Ok(Start::Elsewhere(200)));
        }
        for url in [
            "https://backup.example/debit",
            "https://bank.example/refunds",
            "https://hooks.example/payments",
            "https://bank.example/webhooks/payments",
            "https://bank.example/charge-with-receipt",
            "https://api.stripe.com/v1/payment_intents",
        ] {
            assert!(post(url, &[], "").is_err(), "{url}");
        }
    }

    #[test]
    fn a_body_that_the_bank_cannot_read_is_a_gap() {
        for header in [("Content-Encoding", "gzip"), ("Content-Type", "multipart/form-data")] {
            assert!(post("http://bank/charges", &[header], "").is_err(), "{header:?}");
        }
        assert!(
            post("http://bank/charges", &[], "<xml><out_trade_no>7</out_trade_no></xml>").is_err()
        );
    }

    #[test]
    fn a_body_that_makes_no_sense_is_a_bad_request() {
        for body in [r#"{"amount": -1}"#, r#"{"amount": "ten"}"#, "{'amount': 1}"] {
            let routed = post("http://bank/charges", &[("Content-Type", "application/json")], body);
            assert_eq!(routed, Ok(Start::Elsewhere(400)));
        }
    }
}
