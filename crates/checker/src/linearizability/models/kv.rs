//! One key of a key-value store with append.

use std::sync::Arc;

use crate::linearizability::Model;

/// The string that a [`Kv`] stores. It is cheap to clone.
pub type Text = Arc<str>;

/// An operation on one key of a [`Kv`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum KvInput {
    /// Reads the string.
    Get,
    /// Replaces the string.
    Put(Text),
    /// Adds text to the end of the string.
    Append(Text),
}

/// A key whose string starts empty. `Get` returns the string; other outputs are ignored.
#[derive(Clone, Copy, Debug, Default)]
pub struct Kv;

impl Model for Kv {
    /// The required string, or `None` if any is allowed.
    type State = Option<Text>;
    type Input = KvInput;
    type Output = Text;

    fn anything(&self) -> Option<Text> {
        None
    }

    fn holds_at_first(&self, text: &Option<Text>) -> bool {
        text.as_ref().is_none_or(|text| text.is_empty())
    }

    fn before(
        &self,
        after: &Option<Text>,
        input: &KvInput,
        output: Option<&Text>,
    ) -> Option<Option<Text>> {
        match (input, after) {
            (KvInput::Get, None) => Some(output.cloned()),
            (_, None) => Some(None),
            (KvInput::Get, Some(after)) => {
                output.is_none_or(|got| got == after).then(|| Some(after.clone()))
            }
            (KvInput::Put(value), Some(after)) => (value == after).then_some(None),
            (KvInput::Append(value), Some(after)) => {
                Some(Some(after.strip_suffix(&**value)?.into()))
            }
        }
    }

    fn only_reads(&self, input: &KvInput, _output: Option<&Text>) -> bool {
        match input {
            KvInput::Get => true,
            KvInput::Put(_) => false,
            KvInput::Append(value) => value.is_empty(),
        }
    }
}
