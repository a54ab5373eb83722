//! A text with its values, before its language is known.

use std::fmt::Display;

use crate::Span;
use crate::text::Text;

/// A text for the user that can be rendered in any language.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Phrase {
    /// Text that is the same in every language, such as a number, a name or a key.
    Data(String),
    /// A duration, which is written in the reader's language.
    Time(Span),
    /// A translated template, and the value for each `{}` in it.
    Words(Text, Vec<Phrase>),
}

impl<T: Display> From<T> for Phrase {
    fn from(data: T) -> Phrase {
        Phrase::Data(printed(&data))
    }
}

/// Converts `data` to a string. Takes a trait object, so that the code is compiled once and not for each type.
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
    /// Creates a phrase from this template and one value for each `{}`.
    pub fn with<const N: usize>(self, values: [Phrase; N]) -> Phrase {
        Phrase::Words(self, values.into())
    }
}

/// Creates a phrase from an English template, a Chinese template and one value for each `{}`.
#[macro_export]
macro_rules! phrase {
    ($en:literal, $zh:literal $(, $value:expr)* $(,)?) => {
        $crate::text::Text::new($en, $zh).with([$($value.into()),*])
    };
}
