//! The time-outs that a search has to outlast.

use std::ops::Deref;

use faultline_kernel::Span;

use crate::settings::{Settings, Value};

/// A source of time-outs for `Bounds::outlasting`.
pub trait Timeouts {
    /// Returns the longest time that a node may wait.
    fn longest_timeout(&self) -> Span;
}

impl Timeouts for Settings {
    fn longest_timeout(&self) -> Span {
        let times = self.iter().filter_map(|setting| match setting.value {
            Value::Time(time) => Some(time),
            _ => None,
        });
        times.max().unwrap_or_default()
    }
}

impl<T: Deref<Target: Timeouts>> Timeouts for T {
    fn longest_timeout(&self) -> Span {
        (**self).longest_timeout()
    }
}
