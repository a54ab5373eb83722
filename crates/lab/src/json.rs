//! JSON, in which the page stores its session and talks to its workers and to a class.

use serde::Serialize;
use serde::de::DeserializeOwned;

/// Writes a value on one line.
pub fn write(value: &impl Serialize) -> String {
    // A derived `Serialize` fails only for a map whose keys are not text, and no message has a map.
    serde_json::to_string(value).unwrap_or_default()
}

pub fn read<T: DeserializeOwned>(text: &str) -> Option<T> {
    serde_json::from_str(text).ok()
}
