//! The bank's answers, in the form in which a program expects them.

use faultline_python_calls::Data;

use super::call::{Api, Event};
use crate::lock::ledger::Answer;

pub fn error(status: u16, kind: &str, why: &str) -> Event<'static> {
    let word = if status == 402 { "declined" } else { "error" };
    Event::Http(
        status,
        format!(r#"{{"status": "{word}", "error": {{"type": "{kind}", "message": "{why}"}}}}"#),
    )
}

/// Makes the answer to a request that does not reach the bank's books.
pub fn elsewhere(status: u16) -> Event<'static> {
    match status {
        200 => Event::Http(200, "{}".into()),
        _ => error(status, "invalid_request_error", "bad amount, token or JSON"),
    }
}

/// Converts the bank's answer to the event that `api` expects. An `answer` of `None` means that the idempotency key
/// belongs to another payment.
pub fn from_bank(answer: Option<Answer>, api: Api) -> Event<'static> {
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
