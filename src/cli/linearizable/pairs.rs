//! Jepsen's `independent` tests write the key into the value: `["a",1]` is the value 1 of the key "a".
//!
//! A register can also hold such a pair as its value. An operation whose own value cannot be a pair resolves the
//! ambiguity: a read is invoked without a value, so `["a",null]` there can only name a key.

use faultline_checker::linearizability::Model;
use serde::Serialize;
use serde_json::{Map, Value};

use super::parse::Notation;

/// How values such as `["a",1]` were read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Pairs {
    /// As a key and its value.
    Keys,
    /// As one value, though they might be keys and values.
    Values,
}

pub(super) fn pairs<'e, M: Model>(
    notation: &Notation<M>,
    events: impl Iterator<Item = &'e Map<String, Value>> + Clone,
) -> Option<Pairs>
where
    M::Input: PartialEq,
{
    let has_key = |event: &Map<String, Value>| event.get("key").is_some_and(|key| !key.is_null());
    if events.clone().any(has_key) {
        return None;
    }
    let invoked = events.filter(|event| event.get("type").is_some_and(|kind| kind == "invoke"));
    let invoked = invoked.filter_map(|event| {
        let f = event.get("f")?.as_str().filter(|f| notation.operations.contains(f))?;
        Some((f, event.get("value").unwrap_or(&Value::Null)))
    });
    let may_be_key = |(f, value): (&str, &Value)| {
        split(value).is_some_and(|(_, rest)| (notation.input)(f, rest).is_ok())
    };
    let is_no_value = |(f, value): (&str, &Value)| match (notation.input)(f, value) {
        Ok(input) => (notation.input)(f, &Value::Null).is_ok_and(|without| without == input),
        Err(_) => true,
    };
    let mut both = invoked.clone().filter(|one| may_be_key(*one)).peekable();
    both.peek()?;
    let keys = invoked.clone().all(may_be_key) && invoked.clone().any(is_no_value);
    Some(if keys { Pairs::Keys } else { Pairs::Values })
}

/// Moves the key out of an event's value.
pub(super) fn part(event: &mut Map<String, Value>) {
    let Some((key, value)) = event.get("value").and_then(split) else { return };
    let (key, value) = (key.clone(), value.clone());
    event.insert("key".into(), key);
    event.insert("value".into(), value);
}

fn split(value: &Value) -> Option<(&Value, &Value)> {
    match value.as_array().map(Vec::as_slice) {
        Some([key @ (Value::Number(_) | Value::String(_)), value]) => Some((key, value)),
        _ => None,
    }
}
