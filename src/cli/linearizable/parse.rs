//! Reads a history's lines.

use std::collections::HashMap;
use std::fmt;

use faultline_checker::linearizability::{History, Model, OperationId};
use faultline_engine::script::nearest;
use faultline_engine::words::text::Short;
use serde_json::{Map, Value};

use super::pairs::{self, Pairs};
use super::report::OperationReport;

/// How a model's operations are written. An error says what the value should be.
pub(super) struct Notation<M: Model> {
    pub(super) model: M,
    pub(super) operations: &'static [&'static str],
    /// The operation whose result matters.
    pub(super) answers: &'static str,
    pub(super) input: fn(&str, &Value) -> Result<M::Input, String>,
    pub(super) output: fn(&Value) -> Result<M::Output, String>,
}

pub(super) struct Parsed<M: Model> {
    /// The history, with each input's key as JSON text. A missing key is the empty string.
    pub(super) history: History<(String, M::Input), M::Output>,
    pub(super) operations: Vec<OperationReport>,
    /// The line of every event.
    pub(super) lines: Vec<usize>,
    pub(super) pairs: Option<Pairs>,
}

enum Process {
    Idle,
    Busy(OperationId),
    /// A process whose operation has an unknown outcome, with the line of its `info`.
    Gone(usize),
}

pub(super) fn parse<M: Model>(notation: &Notation<M>, text: &str) -> Result<Parsed<M>, String>
where
    M::Input: PartialEq,
    M::Output: Default,
{
    let at = |number: usize, why: String| format!("line {number}: {why}");
    let end = if text.contains('\n') { '\n' } else { '\r' };
    let lines = (1..).zip(text.split(end));
    let lines = lines.map(|(number, line)| (number, event(line)));
    // Report an unreadable line only if the lines before it have no error.
    let mut unreadable = None;
    let events = lines.map_while(|(number, event)| match event {
        Ok(event) => Some((number, event)),
        Err(why) => {
            unreadable = Some(at(number, why));
            None
        }
    });
    let events: Vec<(usize, Event)> =
        events.filter_map(|(number, event)| Some((number, event?))).collect();
    let pairs = pairs::pairs(notation, events.iter().map(|(_, event)| event));
    let (history, operations, lines) = (History::default(), Vec::new(), Vec::new());
    let parsed = Parsed { history, operations, lines, pairs };
    let mut reader = HistoryReader { notation, parsed, processes: HashMap::new() };
    for (number, mut event) in events {
        if pairs == Some(Pairs::Keys) {
            pairs::part(&mut event);
        }
        reader.event(number, &event).map_err(|why| at(number, why))?;
    }
    match unreadable {
        Some(why) => Err(why),
        None if reader.parsed.operations.is_empty() => {
            Err("it has no operation, so there is nothing to judge".into())
        }
        None => Ok(reader.parsed),
    }
}

struct HistoryReader<'n, M: Model> {
    notation: &'n Notation<M>,
    parsed: Parsed<M>,
    processes: HashMap<Value, Process>,
}

impl<M: Model> HistoryReader<'_, M>
where
    M::Output: Default,
{
    fn event(&mut self, number: usize, event: &Event) -> Result<(), String> {
        let process = scalar(event, "process")?
            .ok_or("it has no 'process'; write who does it, as in \"process\":0")?;
        match text(event, "type")? {
            Some("invoke") => self.invoke(number, process, event),
            Some(kind @ ("ok" | "fail" | "info")) => self.complete(number, process, event, kind),
            Some(other) => {
                Err(format!("there is no type '{}'; write invoke, ok, fail or info", short(&other)))
            }
            None => Err("it has no 'type'; write invoke, ok, fail or info".into()),
        }
    }

    fn invoke(&mut self, line: usize, process: &Value, event: &Event) -> Result<(), String> {
        let state = self.processes.entry(process.clone()).or_insert(Process::Idle);
        match state {
            Process::Idle => {}
            Process::Busy(id) => {
                return Err(format!(
                    "process {} invokes an operation, but that of line {} has not ended; \
                     complete it first, or use another process",
                    short(process),
                    self.parsed.operations[*id].invoked
                ));
            }
            Process::Gone(line) => {
                return Err(format!(
                    "process {} invokes an operation after the 'info' of line {line}, which may \
                     still take effect; use another process from here on",
                    short(process)
                ));
            }
        }
        let f = self.notation.operation(text(event, "f")?)?;
        let key = scalar(event, "key")?;
        let argument = event.get("value").unwrap_or(&Value::Null);
        let input = (self.notation.input)(f, argument);
        let input = input.map_err(|why| wrong_value("invoke", f, argument, &why))?;
        let object = key.map_or_else(String::new, Value::to_string);
        *state = Process::Busy(self.parsed.history.invoke((object, input)));
        self.parsed.lines.push(line);
        self.parsed.operations.push(OperationReport {
            process: process.clone(),
            f: f.to_string(),
            key: key.cloned(),
            argument: argument.clone(),
            result: None,
            invoked: line,
            completed: None,
        });
        Ok(())
    }

    fn complete(
        &mut self,
        line: usize,
        process: &Value,
        event: &Event,
        kind: &str,
    ) -> Result<(), String> {
        let Some(state @ &mut Process::Busy(id)) = self.processes.get_mut(process) else {
            let process = short(process);
            return Err(format!(
                "process {process} has nothing to complete; write its 'invoke' first"
            ));
        };
        let Parsed { history, operations, lines, .. } = &mut self.parsed;
        let operation = &mut operations[id];
        same(event, "f", &Value::from(operation.f.as_str()), operation.invoked)?;
        same(event, "key", operation.key.as_ref().unwrap_or(&Value::Null), operation.invoked)?;
        operation.completed = Some(line);
        if kind == "info" {
            *state = Process::Gone(line);
            return Ok(());
        }
        *state = Process::Idle;
        lines.push(line);
        if kind == "fail" {
            history.fail(id);
            return Ok(());
        }
        let (f, value) = (operation.f.as_str(), event.get("value").unwrap_or(&Value::Null));
        let output = if f == self.notation.answers {
            operation.result = Some(value.clone());
            (self.notation.output)(value).map_err(|why| wrong_value("ok", f, value, &why))?
        } else if *value == false && operation.argument != false {
            return Err(format!(
                "the value of {f}'s ok is false, but ok says that it took effect; if it did not, \
                 write \"type\":\"fail\", else leave the value out"
            ));
        } else {
            M::Output::default()
        };
        history.complete(id, output);
        Ok(())
    }
}

impl<M: Model> Notation<M> {
    /// Finds the operation named `f`, or returns an error that lists the valid names.
    fn operation(&self, f: Option<&str>) -> Result<&'static str, String> {
        let all = || self.operations.iter().copied();
        let names = self.operations.join(", ");
        let f = f.ok_or_else(|| format!("it has no 'f'; this model has {names}"))?;
        all().find(|name| *name == f).ok_or_else(|| {
            let guess = nearest(f, all());
            let guess = guess.map_or_else(String::new, |name| format!("; did you mean '{name}'?"));
            format!("this model has no operation '{}', it has {names}{guess}", short(&f))
        })
    }
}

type Event = Map<String, Value>;

/// Parses a line. Returns `None` for a blank line, or for an event of the nemesis.
fn event(line: &str) -> Result<Option<Event>, String> {
    let line = line.trim();
    if line.is_empty() {
        return Ok(None);
    }
    let event = object(line)?;
    // The nemesis is Jepsen's process that injects faults.
    let nemesis = event.get("process").and_then(Value::as_str);
    let is_fault = matches!(nemesis, Some("nemesis" | ":nemesis"));
    Ok((!is_fault).then_some(event))
}

fn object(line: &str) -> Result<Event, String> {
    match line.parse::<Value>() {
        Ok(Value::Object(mut event)) => {
            for name in ["process", "key", "value"] {
                event.get_mut(name).map_or(Ok(()), unify)?;
            }
            // Also accept `Write`, and `:write` as in Jepsen's own notation.
            for name in ["type", "f"] {
                if let Some(Value::String(word)) = event.get_mut(name) {
                    *word = word.trim().trim_start_matches(':').to_ascii_lowercase();
                }
            }
            Ok(event)
        }
        Ok(_) => Err("it is no JSON object; write {\"process\":0,\"type\":\"invoke\",…}".into()),
        Err(why) => {
            // serde_json adds its own line number, which is always 1 here.
            let (column, why) = (why.column(), why.to_string());
            let why = why.split(" at line ").next().unwrap_or_default();
            Err(format!("column {column}: it is no JSON ({why}); write one object a line"))
        }
    }
}

/// Normalises numbers, so that 1.0 equals 1.
/// Rejects numbers beyond 64 bits, which would lose digits and compare as equal.
fn unify(value: &mut Value) -> Result<(), String> {
    const TOO_LARGE: f64 = u64::MAX as f64;
    match value {
        Value::Number(number) if number.is_f64() => match number.as_f64().unwrap_or_default() {
            float if float >= TOO_LARGE || float < i64::MIN as f64 => {
                return Err(format!(
                    "{number} does not fit in 64 bits; write a smaller number, or a string"
                ));
            }
            float if float.fract() != 0.0 => {}
            float if float < 0.0 => *value = Value::from(float as i64),
            float => *value = Value::from(float as u64),
        },
        Value::Array(values) => values.iter_mut().try_for_each(unify)?,
        Value::Object(fields) => fields.values_mut().try_for_each(unify)?,
        _ => {}
    }
    Ok(())
}

/// Reads an optional field that must be a string.
fn text<'e>(event: &'e Event, name: &str) -> Result<Option<&'e str>, String> {
    match event.get(name) {
        None | Some(Value::Null) => Ok(None),
        Some(Value::String(text)) => Ok(Some(text)),
        Some(other) => Err(format!("'{name}' is {}; write a string", short(other))),
    }
}

/// Reads an optional field that must be a number or a string.
fn scalar<'e>(event: &'e Event, name: &str) -> Result<Option<&'e Value>, String> {
    match event.get(name) {
        None | Some(Value::Null) => Ok(None),
        Some(value @ (Value::Number(_) | Value::String(_))) => Ok(Some(value)),
        Some(other) => Err(format!("'{name}' is {}; write a number or a string", short(other))),
    }
}

/// Checks that a completion's field `name` is missing, or has the same value as in the invocation.
fn same(event: &Event, name: &str, invoked: &Value, line: usize) -> Result<(), String> {
    match event.get(name) {
        Some(completed) if !completed.is_null() && completed != invoked => Err(format!(
            "it completes what line {line} invoked, but its '{name}' is {} and not {}; write the \
             same, or leave it out",
            short(completed),
            short(invoked)
        )),
        _ => Ok(()),
    }
}

fn wrong_value(kind: &str, f: &str, value: &Value, why: &str) -> String {
    format!("the value of {f}'s {kind} is {}; it should be {why}", short(value))
}

fn short(written: &impl fmt::Display) -> String {
    Short(&written.to_string()).to_string()
}
