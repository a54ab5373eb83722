//! Gaps: what CPython does and this interpreter does not. A gap ends the run, and no `except` or `finally` sees it.

use std::fmt::Display;

use crate::value::Value;
use crate::{Interpreter, Run, Stop};

pub(super) const REMEDY: &str = "--python runs the program with your own Python";

pub(super) struct Gap {
    pub line: u32,
    /// A sentence for the program's author.
    pub what: String,
}

pub(super) fn not_simulated(what: impl Display) -> String {
    format!("{what} is not simulated; {REMEDY}")
}

fn types(values: &[&Value], between: &str) -> String {
    values.iter().map(|value| value.type_name()).collect::<Vec<_>>().join(between)
}

impl<'p> Interpreter<'p> {
    #[cold]
    pub(super) fn gap<T>(&self, what: impl Into<String>) -> Run<'p, T> {
        Err(Stop::Gap(Box::new(Gap { line: self.line(), what: what.into() })))
    }

    pub(super) fn unsupported<T>(&self, what: impl Display) -> Run<'p, T> {
        self.gap(not_simulated(what))
    }

    /// Refuses a call of a built-in function or method with arguments that it has no case for.
    pub(super) fn unsupported_call<T>(&self, name: &str, arguments: &[Value<'p>]) -> Run<'p, T> {
        let arguments: Vec<&Value> = arguments.iter().take(8).collect();
        self.unsupported(format!("{name}({})", types(&arguments, ", ")))
    }

    /// Fails for operands that do not fit an action: with a `TypeError` if that is sure, else with a gap.
    pub(super) fn mismatch<T>(
        &mut self,
        action: &str,
        operands: &[&Value<'p>],
        why: String,
    ) -> Run<'p, T> {
        match operands.iter().all(|operand| operand.is_fully_known()) {
            true => self.fail("TypeError", why),
            false => self.unsupported(format!("{action} {}", types(operands, " and "))),
        }
    }

    pub(super) fn too_large<T>(&self) -> Run<'p, T> {
        self.unsupported("this use of a whole number beyond 127 bits")
    }
}
