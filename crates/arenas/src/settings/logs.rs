//! Given logs: the entries, the current term and the dead replicas with which a run starts.
//!
//! All replicas have the same current term, which is at least that of every entry, and nothing is known to be committed.
//! So each new leader has a term of its own, and Raft is as safe from here as from empty logs.

use faultline_kernel::text::{Lang, Short, Text, fill};

use super::{Settings, Value};

const MOST_ENTRIES: usize = 20;
const HIGHEST_TERM: u32 = 99;

const NO_TERM: Text = Text::new(
    "“{}” is not a term; write whole numbers from 1 to {}",
    "“{}”不是任期。请写 1 到 {} 之间的整数。",
);
const TOO_LONG: Text = Text::new(
    "this log has {} entries, and the limit is {}",
    "这份日志有 {} 条，最多只能有 {} 条。",
);
const FALLS: Text = Text::new(
    "term {} at index {} follows term {}, but the terms in a log never fall",
    "索引 {1} 的任期是 {0}，前一条却是 {2}。日志里的任期不能变小。",
);
const MISMATCH: Text = Text::new(
    "both {} and {} have term {} at index {}, but differ at index {}; that breaks Log Matching",
    "{} 和 {} 在索引 {3} 的任期都是 {2}，在索引 {4} 却不一致。这违反了日志匹配特性（Log Matching）。",
);
const TWO_BEGINNINGS: Text = Text::new(
    "term {} begins at index {} in {} and at index {} in {}, but its one leader began it at one index",
    "任期 {0} 在 {2} 从索引 {1} 开始，在 {4} 却从索引 {3} 开始。一个任期只有一位领导者，起点只能有一个。",
);
const TERM_TOO_LOW: Text = Text::new(
    "the current term cannot be {}, because {} has an entry of term {}",
    "当前任期不能是 {}，因为 {} 已有任期 {} 的日志。",
);

/// The logs with which the replicas start. The default is the usual start: no entries, term 0, and nobody down.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GivenLogs {
    term: u32,
    /// The logs of the first replicas. The last one is never the default, so that equal starts compare as equal.
    logs: Vec<GivenLog>,
}

/// One replica's start.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GivenLog {
    /// The term of each entry.
    pub terms: Vec<u32>,
    pub is_down: bool,
}

/// One replica's start, as somebody has typed it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct TypedLog {
    pub terms: String,
    pub is_down: bool,
}

/// The reason why given logs are refused.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogsError {
    /// The replica whose log is refused, counted from 0. `None` if the current term is.
    pub replica: Option<usize>,
    reason: Text,
    values: Vec<String>,
}

impl LogsError {
    fn new(reason: Text, values: &[&dyn std::fmt::Display]) -> LogsError {
        LogsError {
            replica: None,
            reason,
            values: values.iter().map(ToString::to_string).collect(),
        }
    }

    /// Says what is wrong. The English text has neither a capital nor a full stop, as it may follow a line number.
    pub fn say(&self, lang: Lang) -> String {
        fill(self.reason.say(lang), &self.values)
    }
}

impl GivenLogs {
    /// Reads the logs of the replicas with these `names`. An empty `term` stands for the highest term of any entry.
    ///
    /// # Errors
    /// Fails at the first text that cannot be read, and for logs that no run of Raft could leave behind because their
    /// terms fall, they break Log Matching, a term begins at two indexes, or an entry's term has not begun.
    #[inline(never)]
    pub fn read(typed: &[TypedLog], term: &str, names: &[String]) -> Result<GivenLogs, LogsError> {
        let mut logs: Vec<GivenLog> = Vec::new();
        for (nth, (typed, name)) in typed.iter().zip(names).enumerate() {
            let checked = typed.read().and_then(|log| {
                log.check_order()?;
                let mut earlier = logs.iter().zip(names);
                earlier.try_for_each(|(other, its_name)| {
                    log.check_match(other, [its_name, name])?;
                    log.check_beginnings(other, [its_name, name])
                })?;
                Ok(log)
            });
            logs.push(checked.map_err(|error| LogsError { replica: Some(nth), ..error })?);
        }
        let ends =
            logs.iter().zip(names).filter_map(|(log, name)| Some((*log.terms.last()?, name)));
        let newest = ends.max_by_key(|(term, _)| *term);
        let term = match words(term).join(" ").as_str() {
            "" => newest.map_or(0, |(term, _)| term),
            "0" => 0,
            word => read_term(word)?,
        };
        if let Some((highest, name)) = newest.filter(|(highest, _)| *highest > term) {
            return Err(LogsError::new(TERM_TOO_LOW, &[&term, name, &highest]));
        }
        let mut given = GivenLogs { term, logs };
        given.keep(usize::MAX);
        Ok(given)
    }

    /// Tells whether this is the usual start.
    pub fn is_empty(&self) -> bool {
        self.term == 0 && self.logs.is_empty()
    }

    /// Returns the current term of every replica.
    pub fn term(&self) -> u32 {
        self.term
    }

    /// Returns the start of a replica, counted from 0.
    pub fn of(&self, replica: usize) -> GivenLog {
        self.logs.get(replica).cloned().unwrap_or_default()
    }

    /// Drops the logs beyond a number of replicas.
    fn keep(&mut self, replicas: usize) {
        self.logs.truncate(replicas);
        while self.logs.pop_if(|log| *log == GivenLog::default()).is_some() {}
    }
}

impl GivenLog {
    /// Writes the log as a text that [`TypedLog::read`] reads back.
    pub fn typed(&self) -> TypedLog {
        let terms = match self.terms[..] {
            [only] if only >= 10 => format!("{only},"),
            _ => Vec::from_iter(self.terms.iter().map(u32::to_string)).join(" "),
        };
        TypedLog { terms, is_down: self.is_down }
    }

    fn check_order(&self) -> Result<(), LogsError> {
        match (2..).zip(self.terms.array_windows()).find(|(_, [before, term])| term < before) {
            Some((index, [before, term])) => Err(LogsError::new(FALLS, &[term, &index, before])),
            None => Ok(()),
        }
    }

    /// Checks Log Matching: logs that have the same term at an index are equal up to that index.
    fn check_match(&self, other: &GivenLog, [one, two]: [&String; 2]) -> Result<(), LogsError> {
        let mut pairs = (1..).zip(self.terms.iter().zip(&other.terms));
        let differing = pairs.find(|(_, (own, theirs))| own != theirs);
        match differing.zip(pairs.find(|(_, (own, theirs))| own == theirs)) {
            Some(((differs, _), (index, (term, _)))) => {
                Err(LogsError::new(MISMATCH, &[one, two, term, &index, &differs]))
            }
            None => Ok(()),
        }
    }

    /// Checks that a term which both logs have begins at the same index in both.
    fn check_beginnings(
        &self,
        other: &GivenLog,
        [one, two]: [&String; 2],
    ) -> Result<(), LogsError> {
        for term in &self.terms {
            let [theirs, own] =
                [other, self].map(|log| 1 + log.terms.partition_point(|earlier| earlier < term));
            if theirs != own && other.terms.contains(term) {
                return Err(LogsError::new(TWO_BEGINNINGS, &[term, &theirs, one, &own, two]));
            }
        }
        Ok(())
    }
}

impl TypedLog {
    /// Reads the terms, in whatever order. Digits without a separator are one term each: `1144`. So a log of one entry
    /// with two digits needs a comma: `12,`.
    ///
    /// # Errors
    /// Fails if a word is not a term, or if there are too many.
    pub fn read(&self) -> Result<GivenLog, LogsError> {
        let mut words = words(&self.terms);
        if let [only] = &words[..]
            && only.bytes().all(|byte| byte.is_ascii_digit())
            && (only.len() != 2 || !self.terms.contains([',', '，', '0']))
        {
            words = only.chars().map(String::from).collect();
        }
        if words.len() > MOST_ENTRIES {
            return Err(LogsError::new(TOO_LONG, &[&words.len(), &MOST_ENTRIES]));
        }
        let terms = words.iter().map(|word| read_term(word)).collect::<Result<_, _>>()?;
        Ok(GivenLog { terms, is_down: self.is_down })
    }
}

/// Splits a text at whatever people put between numbers, and narrows full-width characters.
fn words(typed: &str) -> Vec<String> {
    let narrow = |sign: char| match sign {
        '！'..='～' => char::from((u32::from(sign) - 0xfee0) as u8),
        _ => sign,
    };
    let separates =
        |sign: char| sign.is_whitespace() || ",、;|[]【】\u{200b}\u{feff}".contains(sign);
    let plain = String::from_iter(typed.chars().map(narrow));
    plain.split(separates).filter(|word| !word.is_empty()).map(String::from).collect()
}

fn read_term(word: &str) -> Result<u32, LogsError> {
    let term = word.parse().ok().filter(|term| (1..=HIGHEST_TERM).contains(term));
    term.ok_or_else(|| LogsError::new(NO_TERM, &[&Short(word), &HIGHEST_TERM]))
}

impl Settings {
    /// Returns the logs with which the replicas start.
    pub fn logs(&self) -> &GivenLogs {
        &self.logs
    }

    /// Lets the replicas start from `logs`. Only a protocol that [takes logs](crate::descriptor::Descriptor::takes_logs)
    /// looks at them.
    pub fn give_logs(&mut self, logs: GivenLogs) {
        self.logs = logs;
        self.drop_spare_logs();
    }

    /// Drops the logs of replicas that do not exist, as no script could name those.
    #[inline(never)]
    pub(super) fn drop_spare_logs(&mut self) {
        if let Some(Value::Count(replicas)) = self.get("replicas") {
            self.logs.keep(replicas as usize);
        }
    }
}
