//! Texts that describe messages, timers and state. Each type declares its own texts in every language, and the views
//! build sentences from them.

use std::fmt::{self, Display};

pub(crate) use faultline_kernel::phrase;
pub use faultline_kernel::phrase::Phrase;
use faultline_kernel::phrase::printed;
use faultline_kernel::text::Text;

pub const HEARTBEAT: Text = Text::new("heartbeat", "心跳");
pub const PING: Text = Text::new("ping", "心跳");
pub const REDIS_PING: Text = Text::new("PING", "PING");
pub const PROBE: Text = Text::new("still there?", "还在吗？");

/// The labels by which a protocol declares that a message is only a sign of life. The timeline folds such messages.
pub(super) const SIGNS_OF_LIFE: [Text; 4] = [HEARTBEAT, PING, REDIS_PING, PROBE];

/// A message that can describe itself.
pub trait Worded {
    /// Returns the message's text on the wire, and its meaning.
    fn words(&self) -> MessageWords;

    /// Labels the message's envelope and its arrow, in about ten letters. By default, its first word on the wire.
    fn short(&self) -> Phrase {
        first_word(&self.words().wire)
    }

    /// Names the phase that this request belongs to, such as `Phase 1: vote`. The timeline writes it above a short run,
    /// or only the words after the colon if room is short. Replies need no phase.
    fn phase(&self) -> Option<Text> {
        None
    }

    /// Returns the message's yes or no, if a [`Tally`](crate::card::Tally) counts it. Captions need this for the last
    /// vote, after which the tally is gone.
    fn as_vote(&self) -> Option<bool> {
        None
    }
}

#[inline(never)]
fn first_word(wire: &str) -> Phrase {
    wire.split([' ', ';']).next().unwrap_or_default().into()
}

/// A message's text on the wire, and its meaning in plain words.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageWords {
    /// The message as the protocol writes it, such as `COMMIT`. It is not translated.
    pub wire: String,
    /// A clause without a subject that says what the sender does. The first `{}` is the recipient. It is `None` if the
    /// text on the wire is clear enough.
    pub means: Option<Phrase>,
    /// An explanation shown beside a terse wire text, as in `EN (miss)`. Empty in a language that needs none.
    pub gloss: Option<Text>,
}

impl MessageWords {
    /// Pairs the text on the wire with the clause for [`MessageWords::means`].
    pub fn new(wire: impl Into<String>, means: impl Into<Phrase>) -> MessageWords {
        MessageWords { wire: wire.into(), means: Some(means.into()), gloss: None }
    }

    /// Creates the words for `says!`. Takes `means` by reference to keep the code of the many call sites small.
    #[inline(never)]
    pub fn constant(wire: String, means: &'static Text) -> MessageWords {
        MessageWords::new(wire, *means)
    }

    /// Creates the words for a message whose `Display` output is its text on the wire.
    pub fn of(wire: impl Display, means: Option<Text>) -> MessageWords {
        MessageWords { wire: printed(&wire), means: means.map(Phrase::from), gloss: None }
    }

    /// Adds an explanation to show beside a terse wire text.
    pub fn glossed(self, gloss: Text) -> MessageWords {
        MessageWords { gloss: Some(gloss), ..self }
    }
}

/// Creates the words for a message whose text on the wire needs no explanation.
impl<T: Into<String>> From<T> for MessageWords {
    fn from(wire: T) -> MessageWords {
        MessageWords { wire: wire.into(), means: None, gloss: None }
    }
}

/// Describes a message by its text on the wire, and by what the sender does, in English and in Chinese.
#[macro_export]
macro_rules! says {
    ($wire:literal, $en:literal, $zh:literal $(,)?) => {
        $crate::wording::MessageWords::constant(
            format!($wire),
            const { &faultline_kernel::text::Text::new($en, $zh) },
        )
    };
}
pub use says;

/// A timer that can describe itself.
pub trait Timed {
    /// Returns the timer's name in scripts, and the texts that describe it.
    fn words(&self) -> TimerWords;
}

/// The grammatical subject of the clause that says that a timer has fired. It decides how the sentence continues with
/// the node's actions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// The node, as in `{it} gets no reply in time`.
    Node,
    /// Something that belongs to the node, as in `{it}’s lease is over`.
    NodesOwn,
    /// The thing that the timer is for, as in `{} expires at {it}`.
    Thing,
    /// Any other subject, as in `The money arrives at {it}`.
    Other,
}

impl Subject {
    /// Reads the subject off the placeholder with which the English clause begins.
    fn of(fired: Text) -> Subject {
        match fired.en.split_once("{it}") {
            _ if fired.en.starts_with("{}") => Subject::Thing,
            Some(("", rest)) if rest.starts_with(' ') => Subject::Node,
            Some((_, rest)) if rest.starts_with("’s") => Subject::NodesOwn,
            _ => Subject::Other,
        }
    }
}

/// A timer's name in scripts, and the texts that describe it.
///
/// In the texts, `{}` is the thing that the timer is for, and `{it}` is the timer's node. If one of them is the subject
/// of `fired`, the English text must begin with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimerWords {
    /// The timer's name in scripts.
    pub name: String,
    /// A label of a few words.
    pub title: Text,
    /// A clause that says that the timer has fired.
    pub fired: Text,
    /// The subject of `fired`.
    pub subject: Subject,
    /// A clause without a subject that says that the timer was set, with `{after}` for its duration. It is `None` if
    /// setting the timer is not worth mentioning.
    pub set: Option<Text>,
    /// The thing that the timer is for, which fills `{}` in the texts. It is empty by default.
    pub of: String,
    /// Whether a lease, or something else with a limited lifetime, expires when the timer fires.
    pub ends_lease: bool,
}

/// Writes the timer's name in scripts.
impl fmt::Display for TimerWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)
    }
}

impl TimerWords {
    /// Describes a timer that ends no lease, and whose setting is not mentioned.
    #[inline(never)]
    pub fn new(name: &str, title: Text, fired: Text) -> TimerWords {
        TimerWords {
            name: name.into(),
            title,
            fired,
            subject: Subject::of(fired),
            set: None,
            of: String::new(),
            ends_lease: false,
        }
    }

    /// Sets the thing that the timer is for, such as a key, and appends it to the timer's name.
    pub fn of(mut self, of: impl Display) -> TimerWords {
        self.of = printed(&of);
        self.name.push_str(&self.of);
        self
    }

    /// Returns the label, with `{}` filled in.
    pub fn title(&self) -> Phrase {
        self.title.with([self.of.clone().into()])
    }

    /// Adds the clause that says that the timer was set, with `{after}` for its duration.
    pub fn set(self, set: Text) -> TimerWords {
        TimerWords { set: Some(set), ..self }
    }

    /// Marks the timer as the end of a lease, or of something else with a limited lifetime.
    pub fn ends_lease(self) -> TimerWords {
        TimerWords { ends_lease: true, ..self }
    }
}

/// Returns the words for a timer that retries an unanswered request.
pub fn ask_again(of: impl Display) -> TimerWords {
    TimerWords::new(
        "ask-again-",
        Text::new("asks again", "重试"),
        Text::new("{it} has no answer yet", "{it}还没有收到响应"),
    )
    .of(of)
}

/// Returns the words for the wait before a statement, which a scheduler may end.
pub fn next_statement() -> TimerWords {
    TimerWords::new(
        "next",
        Text::new("next statement", "下一条语句"),
        Text::new("It is {it}’s turn", "轮到 {it}执行"),
    )
}

/// Tells whether the timer with this name represents a scheduling choice, rather than a real delay.
pub fn is_choice(timer: &str) -> bool {
    timer == "next" || timer.starts_with("choose-")
}

pub fn reply_timeout() -> TimerWords {
    TimerWords::new(
        "reply-timeout",
        Text::new("reply time-out", "响应超时"),
        Text::new("{it} gets no reply in time", "{it}等待响应超时"),
    )
}

pub fn bank_timeout() -> TimerWords {
    TimerWords::new(
        "bank-timeout",
        Text::new("bank time-out", "银行超时"),
        Text::new("{it} gets no answer from the bank in time", "{it}等待银行响应超时"),
    )
}

/// Returns the words for a database's `idle_in_transaction_session_timeout`.
pub fn idle_in_transaction(session: u32) -> TimerWords {
    TimerWords::new(
        "idle-",
        Text::new("idle time-out", "事务空闲超时"),
        Text::new(
            "At {it} a session has been idle in its transaction for too long",
            "{it}上有会话在事务中空闲太久",
        ),
    )
    .of(session)
}
