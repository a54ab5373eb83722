//! A program that defines `transfer(id)`: how to recognise it, its settings, and the calls of its module `banks`.

use std::sync::Arc;

use faultline_kernel::text::Text;
use faultline_kernel::{Rule, Span};
use faultline_python_calls::Data;

use super::call::Need;
use super::recipes::{Recipe, recipe};
use crate::gateway;
use crate::settings::{Quantity, Range, Switch, choice};

/// The time after which a call to a bank raises `TimeoutError`.
pub const TIMEOUT: Span = Span::s(3);

/// The most calls of one attempt with no time-out between them. A program that makes more is taken to be in a loop.
pub(crate) const MOST_CALLS: u8 = 100;

/// The rule of a step in which an attempt begins.
pub const BEGINS: Rule = Rule("transfer");

/// The default program, which has a mistake, and its cure.
pub static EXAMPLES: &[Recipe] = &[
    recipe!("undo-after-time-out", "A wrong transfer", "有错的转账"),
    recipe!("saga", "A right transfer", "正确的转账"),
];

const REFUSES_ALL: Text =
    Text::new("It refuses to book and to prepare.", "记账和 prepare 请求都会被它拒绝。");

pub const REFUSES: Switch = Switch {
    name: "refuses",
    title: Text::new("Bank that refuses", "哪家银行拒绝"),
    gloss: Text::new("A refused call raises Refused.", "调用被拒绝时会抛出 Refused。"),
    values: &[
        choice(
            "nobody",
            Text::new("neither", "都不拒绝"),
            Text::new("Both banks accept the transfer.", "两家银行都接受这笔转账。"),
        ),
        choice("north", Text::new("only bank-north", "仅 bank-north"), REFUSES_ALL),
        choice("south", Text::new("only bank-south", "仅 bank-south"), REFUSES_ALL),
    ],
};

pub const NEXT: Switch = Switch {
    name: "next-transfer",
    title: Text::new("Next transfer", "下一笔转账"),
    gloss: Text::new(
        "Transfer 8 begins when transfer 7 has its answer. It uses the same process, log and banks.",
        "转账 #7 有了结果，转账 #8 才开始。两笔转账共用进程、日志和银行。",
    ),
    values: &[
        choice(
            "none",
            Text::new("none", "没有"),
            Text::new("There is only transfer 7.", "只有转账 #7。"),
        ),
        choice(
            "accepted",
            Text::new("accepted", "都不拒绝"),
            Text::new("Both banks accept transfer 8.", "两家银行都接受转账 #8。"),
        ),
        choice("north-refuses", Text::new("bank-north refuses", "bank-north 拒绝"), REFUSES_ALL),
        choice("south-refuses", Text::new("bank-south refuses", "bank-south 拒绝"), REFUSES_ALL),
    ],
};

pub const MOST_ASKS: Quantity = Quantity {
    name: "most-asks",
    title: Text::new("Most requests", "最多请求次数"),
    gloss: Text::new(
        "How often the gateway asks before it gives up. After the twelfth request, each wait is about 4 % longer than the last.",
        "网关最多请求多少次才放弃。第 12 次之后，每次的间隔比上一次长约 4%。",
    ),
    range: Range::Count {
        default: gateway::MOST_ASKS as u64,
        least: gateway::MOST_ASKS as u64,
        most: u8::MAX as u64,
    },
};

pub const CALLS: Switch = Switch {
    name: "calls",
    title: Text::new("Calls of the banks", "银行提供的接口"),
    gloss: Text::new("Any other call stops the program.", "调用其他接口，程序就会停止。"),
    values: &[
        choice(
            "all",
            Text::new("all", "全部"),
            Text::new("Those of a saga and of 2PC.", "Saga 和两阶段提交的接口都有。"),
        ),
        choice(
            "saga",
            Text::new("for a saga", "Saga 接口"),
            Text::new("Only debit, credit and undo.", "只有 debit、credit 和 undo。"),
        ),
        choice(
            "two-phase",
            Text::new("for 2PC", "两阶段提交接口"),
            Text::new("Only prepare, commit and rollback.", "只有 prepare、commit 和 rollback。"),
        ),
    ],
};

/// Tells whether a text defines `transfer` and no `pay`. It needs no interpreter, and tolerates syntax errors.
#[inline(never)]
pub fn is_transfer(text: &str) -> bool {
    let ends_name = |sign: char| !sign.is_alphanumeric() && sign != '_';
    let mut has_transfer = false;
    for line in text.split(['\n', '\r']) {
        // A pasted line may begin with its number or a prompt.
        let code = line.trim_start_matches(|sign: char| !sign.is_alphabetic() && sign != '#');
        let code = code.strip_prefix("async ").unwrap_or(code);
        let defined = code.strip_prefix("def").unwrap_or_default().trim_start();
        let name = defined.split(ends_name).next();
        let mut words = line.split(ends_name);
        let binds_pay = match words.next() {
            Some("from") => words.any(|word| word == "pay"),
            first => first == Some("pay"),
        };
        if name == Some("pay") || binds_pay {
            return false;
        }
        has_transfer |= name == Some("transfer");
    }
    has_transfer
}

/// A method of a bank.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Operation {
    Debit,
    Credit,
    Undo,
    Prepare,
    Commit,
    Rollback,
}

impl Operation {
    /// The operations, by their number in events.
    pub const ALL: &[Operation] =
        &[Self::Debit, Self::Credit, Self::Undo, Self::Prepare, Self::Commit, Self::Rollback];

    pub fn name(self) -> &'static str {
        ["debit", "credit", "undo", "prepare", "commit", "rollback"][self as usize]
    }

    /// Tells whether the call asks a bank to take on a transfer, which it may refuse.
    pub fn is_first_step(self) -> bool {
        matches!(self, Self::Debit | Self::Credit | Self::Prepare)
    }

    pub(crate) fn is_two_phase(self) -> bool {
        matches!(self, Self::Prepare | Self::Commit | Self::Rollback)
    }
}

/// A call that only a transfer makes.
#[derive(Clone, Debug, PartialEq)]
pub enum TransferCall {
    /// A request to a bank. The reply is whether the bank accepts it, or `None` after a time-out.
    Bank {
        operation: Operation,
        is_south: bool,
        key: Option<String>,
    },
    Get(String),
    Put(Arc<LogRecord>),
    Return {
        is_done: bool,
        line: u32,
    },
}

impl TransferCall {
    pub(super) fn read(name: &str, arguments: &[Data]) -> Option<TransferCall> {
        Some(match (name, arguments) {
            ("get", [Data::Str(key)]) => Self::Get(key.clone()),
            ("put", [Data::Str(key), value, Data::Str(shown)]) => Self::Put(Arc::new(LogRecord {
                key: key.clone(),
                value: value.clone(),
                shown: shown.clone(),
            })),
            ("return", &[Data::Bool(is_done), Data::Int(line)]) => {
                Self::Return { is_done, line: line as u32 }
            }
            (_, [Data::Bool(is_south), key]) => Self::Bank {
                operation: *Operation::ALL.iter().find(|operation| operation.name() == name)?,
                is_south: *is_south,
                key: if let Data::Str(key) = key { Some(key.clone()) } else { None },
            },
            _ => return None,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LogRecord {
    pub key: String,
    pub value: Data,
    /// The value as Python prints it.
    pub shown: String,
}

/// A program's durable log, with one record for each key. Its many versions in a search share their records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct DurableLog(pub Vec<Arc<LogRecord>>);

impl DurableLog {
    /// Returns the reply to `log.get`: a list of the key's value, or `None`.
    pub(crate) fn get(&self, key: &str) -> Data {
        let record = self.0.iter().find(|record| record.key == key);
        record.map_or(Data::None, |record| Data::List(vec![record.value.clone()]))
    }

    pub(crate) fn put(&mut self, new: &Arc<LogRecord>) {
        match self.0.iter_mut().find(|record| record.key == new.key) {
            Some(record) => *record = new.clone(),
            None => self.0.push(new.clone()),
        }
    }
}

/// Returns the reply that makes an idle program call `transfer(id)`.
pub(crate) fn request(id: impl Into<i64>) -> Data {
    Data::List(vec![Data::Int(id.into())])
}

/// Answers a request for a unique or random value. Equal seeds give equal values.
pub(crate) fn draw(need: &Need, seed: [u8; 2]) -> Data {
    let bits = xxhash_rust::xxh3::xxh3_128(&seed);
    match need {
        Need::Random => Data::float(f64::from(bits as u32) / (f64::from(u32::MAX) + 1.0)),
        _ => Data::Str(format!("{bits:032x}")),
    }
}

/// Says why a transfer cannot have what it needs.
pub(crate) fn gap_of(need: &Need) -> String {
    match need {
        Need::Gap(what) => what.clone(),
        Need::Now | Need::Monotonic => "the clock is not simulated in a transfer".into(),
        _ => "the host and its process are not simulated in a transfer".into(),
    }
}

pub(crate) fn too_many_calls() -> String {
    format!(
        "transfer(id) has made {MOST_CALLS} calls without returning; look for a loop that never ends"
    )
}
