//! A text with its values, before its language is known.

use std::fmt::Display;

use crate::kernel::Span;
use crate::text::Text;

/// Something to be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phrase {
    /// The same in every language: a number, a name, a key.
    Data(String),
    Time(Span),
    /// Words, and what stands for each `{}`.
    Words(Text, Vec<Phrase>),
}

impl<T: Display> From<T> for Phrase {
    fn from(data: T) -> Phrase {
        Phrase::Data(printed(&data))
    }
}

/// Compiled once, not once a type.
#[inline(never)]
pub fn printed(data: &dyn Display) -> String {
    data.to_string()
}

impl From<Text> for Phrase {
    fn from(words: Text) -> Phrase {
        Phrase::Words(words, Vec::new())
    }
}

impl Text {
    /// Puts values into it, one for each `{}`.
    pub fn with<const N: usize>(self, values: [Phrase; N]) -> Phrase {
        Phrase::Words(self, values.into())
    }
}

/// A phrase in English and in Chinese, with a value for each `{}`.
#[doc(hidden)]
#[macro_export]
macro_rules! phrase {
    ($en:literal, $zh:literal $(, $value:expr)* $(,)?) => {
        $crate::text::Text::new($en, $zh).with([$($value.into()),*])
    };
}
