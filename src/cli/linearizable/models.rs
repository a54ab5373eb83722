//! How each model's operations are written.

use faultline_checker::linearizability::compiled::CompiledModel;
use faultline_checker::linearizability::models::{
    Account, AccountInput, FencedLock, FifoQueue, Kv, KvInput, LockInput, Mutex, QueueInput,
    Register, RegisterInput, Text,
};
use serde_json::Value;

use super::ModelName;
use super::parse::{Notation, parse};
use super::report::LinearizabilityReport;

/// Reads a history of a model, and judges it.
pub(super) fn judge(
    name: ModelName,
    text: &str,
    go_on: &dyn Fn() -> bool,
) -> Result<LinearizabilityReport, String> {
    let task = HistoryCheck { name, text, go_on };
    match name {
        ModelName::Register => task.judge_as(&Notation {
            model: Register::default(),
            operations: &["read", "write"],
            answers: "read",
            input: register,
            output: |value| Ok(any(value)),
        }),
        ModelName::CasRegister => task.judge_as(&Notation {
            model: Register::default(),
            operations: &["read", "write", "cas"],
            answers: "read",
            input: register,
            output: |value| Ok(any(value)),
        }),
        ModelName::Kv => task.judge_as(&Notation {
            model: Kv,
            operations: &["get", "put", "append"],
            answers: "get",
            input: |f, value| match (f, value.as_str()) {
                ("get", _) => Ok(KvInput::Get),
                ("put", Some(text)) => Ok(KvInput::Put(text.into())),
                (_, Some(text)) => Ok(KvInput::Append(text.into())),
                (_, None) => Err("a string".into()),
            },
            output: |value| match value {
                Value::String(text) => Ok(text.as_str().into()),
                Value::Null => Ok("".into()),
                _ => Err("a string, or null for the empty one".into()),
            },
        }),
        ModelName::Mutex => task.judge_as(&Notation {
            model: Mutex,
            operations: &["acquire", "release"],
            answers: "",
            input: |f, _| {
                Ok(if f == "acquire" { LockInput::Acquire } else { LockInput::Release(()) })
            },
            output: |_| Ok(()),
        }),
        ModelName::FencedLock => task.judge_as(&Notation {
            model: FencedLock,
            operations: &["acquire", "release"],
            answers: "acquire",
            input: |f, value| match (f, value.as_i64()) {
                ("acquire", _) => Ok(LockInput::Acquire),
                (_, None) if !value.is_null() => {
                    Err(format!("the token that is released, {SIGNED}, or null"))
                }
                (_, token) => Ok(LockInput::Release(token)),
            },
            output: |value| match value.as_i64() {
                None => {
                    Err(format!("the token, {SIGNED}; if the lock was refused, write \"fail\""))
                }
                token => Ok(token),
            },
        }),
        ModelName::FifoQueue => task.judge_as(&Notation {
            model: FifoQueue::default(),
            operations: &["enqueue", "dequeue"],
            answers: "dequeue",
            input: |f, value| match (f, any(value)) {
                ("dequeue", _) => Ok(QueueInput::Dequeue),
                (_, Some(value)) => Ok(QueueInput::Enqueue(value)),
                (_, None) => Err("anything but null, which stands for an empty queue".into()),
            },
            output: |value| Ok(any(value)),
        }),
        ModelName::Account => task.judge_as(&Notation {
            model: Account,
            operations: &["deposit", "withdraw", "balance"],
            answers: "balance",
            input: |f, value| match (f, value.as_u64()) {
                ("balance", _) => Ok(AccountInput::Balance),
                ("deposit", Some(amount)) => Ok(AccountInput::Deposit(amount)),
                (_, Some(amount)) => Ok(AccountInput::Withdraw(amount)),
                (_, None) => Err(format!("an amount, a whole number from 0 to {}", u64::MAX)),
            },
            output: |value| value.as_i64().ok_or_else(|| format!("the balance, {SIGNED}")),
        }),
    }
}

struct HistoryCheck<'t> {
    name: ModelName,
    text: &'t str,
    go_on: &'t dyn Fn() -> bool,
}

impl HistoryCheck<'_> {
    fn judge_as<M>(&self, notation: &Notation<M>) -> Result<LinearizabilityReport, String>
    where
        M: CompiledModel,
        M::Input: PartialEq,
        M::Output: Default,
    {
        let parsed = parse(notation, self.text)?;
        let verdict = notation.model.check_while(&parsed.history, self.go_on);
        Ok(LinearizabilityReport::of(self.name.id(), parsed, verdict))
    }
}

/// The valid range of tokens and balances, for error messages.
const SIGNED: &str = "a whole number from -9223372036854775808 to 9223372036854775807";

/// Converts any JSON value to a text that is only compared for equality. `null` becomes `None`.
fn any(value: &Value) -> Option<Text> {
    (!value.is_null()).then(|| value.to_string().into())
}

fn register(f: &str, value: &Value) -> Result<RegisterInput<Text>, String> {
    match (f, value.as_array().map(Vec::as_slice)) {
        ("read", _) => Ok(RegisterInput::Read),
        ("write", _) => Ok(RegisterInput::Write(any(value))),
        (_, Some([old, new])) => Ok(RegisterInput::Cas(any(old), any(new))),
        _ => Err("[old, new], as in [1,4]".into()),
    }
}

#[cfg(test)]
mod tests {
    use proptest::prelude::*;

    use super::*;
    use crate::mutated::mutated;

    const CAS: &str = r#"{"process": 0, "type": "invoke", "f": "cas", "value": [null, 2]}
{"process": 1, "type": "invoke", "f": "read", "time": 3}
{"process": 0, "type": "fail", "f": "cas"}
{"process": 1, "type": "ok", "f": "read", "value": null}
"#;
    const KV: &str = r#"{"process": 0, "type": "invoke", "f": "append", "key": "a", "value": "x"}
{"process": 1, "type": "invoke", "f": "get", "key": "a"}
{"process": 0, "type": "ok", "f": "append", "key": "a"}
{"process": 1, "type": "info", "f": "get", "key": "a"}
"#;

    fn judged(name: ModelName, text: &str) -> bool {
        judge(name, text, &|| true).is_ok()
    }

    proptest! {
        #![proptest_config(ProptestConfig { failure_persistence: None, ..ProptestConfig::default() })]

        #[test]
        fn no_history_panics(cas in mutated(CAS), kv in mutated(KV)) {
            prop_assert!(judged(ModelName::CasRegister, CAS) && judged(ModelName::Kv, KV));
            judged(ModelName::CasRegister, &cas);
            judged(ModelName::Kv, &kv);
        }
    }
}
