//! What is said of messages, timers and state: declared where they are, in every language, and put into
//! sentences by those who watch.

use std::fmt::{self, Display};

pub(crate) use faultline_kernel::phrase;
pub use faultline_kernel::phrase::Phrase;
use faultline_kernel::phrase::printed;

use crate::text::Text;

/// A message that can describe itself.
pub trait Worded {
    fn words(&self) -> MessageWords;

    /// Labels the message's envelope and its arrow, in about ten letters. By default, its first word on the wire.
    fn short(&self) -> Phrase {
        first_word(&self.words().wire)
    }

    /// Returns the message's yes or no, if a [`Tally`](super::card::Tally) counts it. Captions need this for the last
    /// vote, after which the tally is gone.
    fn as_vote(&self) -> Option<bool> {
        None
    }
}

#[inline(never)]
fn first_word(wire: &str) -> Phrase {
    wire.split([' ', ';']).next().unwrap_or_default().into()
}

/// A message, as it is on the wire and as a person understands it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MessageWords {
    pub wire: String,
    /// What sending it means, as a clause without its subject; the first `{}` is who it goes to. `None`: its
    /// text says enough.
    pub means: Option<Phrase>,
    /// What a terse text means, to stand beside it: `EN (miss)`. Empty where a language needs none.
    pub gloss: Option<Text>,
}

impl MessageWords {
    pub fn new(wire: impl Into<String>, means: impl Into<Phrase>) -> MessageWords {
        MessageWords { wire: wire.into(), means: Some(means.into()), gloss: None }
    }

    /// For `says!`: a call that passes two pointers is small, and there are many.
    #[inline(never)]
    pub fn constant(wire: String, means: &'static Text) -> MessageWords {
        MessageWords::new(wire, *means)
    }

    /// A request to something that prints its own requests.
    pub fn of(wire: impl Display, means: Option<Text>) -> MessageWords {
        MessageWords { wire: printed(&wire), means: means.map(Phrase::from), gloss: None }
    }

    pub fn glossed(self, gloss: Text) -> MessageWords {
        MessageWords { gloss: Some(gloss), ..self }
    }
}

/// A message whose text says enough.
impl<T: Into<String>> From<T> for MessageWords {
    fn from(wire: T) -> MessageWords {
        MessageWords { wire: wire.into(), means: None, gloss: None }
    }
}

/// A message: its text on the wire, and what sending it means, in English and in Chinese.
macro_rules! says {
    ($wire:literal, $en:literal, $zh:literal $(,)?) => {
        $crate::protocols::wording::MessageWords::constant(
            format!($wire),
            const { &$crate::text::Text::new($en, $zh) },
        )
    };
}
pub(crate) use says;

/// A timer that can describe itself.
pub trait Timed {
    fn words(&self) -> TimerWords;
}

/// The subject of the clause that tells of a timer's end. It decides how a sentence goes on with the node's deeds.
#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Subject {
    /// `{it} gets no reply in time`
    Node,
    /// `{it}’s lease is over`
    NodesOwn,
    /// `{} expires at {it}`
    Thing,
    /// `The money arrives at {it}`
    Other,
}

/// A timer, as scripts write it and as people read it. In the words `{}` is what it is of, and `{it}` whose it
/// is. If either is the subject of `fired`, the English begins with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TimerWords {
    pub name: String,
    /// What it is, in a few words, for a label.
    pub title: Text,
    /// That it has ended, as a clause.
    pub fired: Text,
    /// That it was set, to end `{after}` a while, as a clause without its subject; `None`: not worth saying.
    pub set: Option<Text>,
    pub of: String,
    /// Whether a lease ends with it, or whatever else is valid for a time.
    pub ends_lease: bool,
}

/// As scripts write it.
impl fmt::Display for TimerWords {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.name)
    }
}

impl TimerWords {
    #[inline(never)]
    pub fn new(name: &str, title: Text, fired: Text) -> TimerWords {
        TimerWords {
            name: name.into(),
            title,
            fired,
            set: None,
            of: String::new(),
            ends_lease: false,
        }
    }

    /// Ends the name with what the timer is of.
    pub fn of(mut self, of: impl Display) -> TimerWords {
        self.of = printed(&of);
        self.name.push_str(&self.of);
        self
    }

    pub fn title(&self) -> Phrase {
        self.title.with([self.of.clone().into()])
    }

    /// Reads the subject off the placeholders of `fired`. A field for it would break those who build this struct.
    #[doc(hidden)]
    pub fn subject(&self) -> Subject {
        match self.fired.en.split_once("{it}") {
            _ if self.fired.en.starts_with("{}") => Subject::Thing,
            Some(("", rest)) if rest.starts_with(' ') => Subject::Node,
            Some((_, rest)) if rest.starts_with("’s") => Subject::NodesOwn,
            _ => Subject::Other,
        }
    }

    pub fn set(self, set: Text) -> TimerWords {
        TimerWords { set: Some(set), ..self }
    }

    pub fn ends_lease(self) -> TimerWords {
        TimerWords { ends_lease: true, ..self }
    }
}

/// Somebody has not answered, and is asked again.
pub fn ask_again(of: impl Display) -> TimerWords {
    TimerWords::new(
        "ask-again-",
        Text::new("asks again", "重试"),
        Text::new("{it} has no answer yet", "{it}还没有收到响应"),
    )
    .of(of)
}

/// Returns the words for the wait before a statement, which a scheduler may end.
#[doc(hidden)]
pub fn next_statement() -> TimerWords {
    TimerWords::new(
        "next",
        Text::new("next statement", "下一条语句"),
        Text::new("It is {it}’s turn", "轮到 {it}执行"),
    )
}

/// Tells by its name whether a timer stands for a choice of who goes first, rather than for a time.
#[doc(hidden)]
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
pub(crate) fn idle_in_transaction(session: u32) -> TimerWords {
    TimerWords::new(
        "idle-",
        Text::new("idle time-out", "空闲超时"),
        Text::new(
            "At {it} a session has been idle in its transaction for too long",
            "{it}上有会话在事务中空闲太久",
        ),
    )
    .of(session)
}
