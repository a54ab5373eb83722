//! Texts that are nearly right, for tests that nothing panics.

use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select};

/// Generates copies of `text` in which a few pieces are removed, extended or replaced.
/// Pieces are words, numbers and punctuation.
pub(crate) fn mutated(text: &str) -> impl Strategy<Value = String> + use<> {
    let starts = |(at, c): (usize, char)| (at == 0 || !c.is_alphanumeric()).then_some(at);
    let starts: Vec<usize> = text.char_indices().filter_map(starts).collect();
    let ends = starts.iter().skip(1).copied().chain([text.len()]);
    let pieces: Vec<String> =
        starts.iter().zip(ends).map(|(start, end)| text[*start..end].into()).collect();
    let other = prop_oneof![select(pieces.clone()), "\\PC{0,6}", "-?[0-9]{1,25}"];
    vec((any::<Index>(), other, 0..3u8), 1..6).prop_map(move |changes| {
        let mut pieces = pieces.clone();
        for (at, other, how) in changes {
            let piece = &mut pieces[at.index(starts.len())];
            match how {
                0 => piece.clear(),
                1 => piece.push_str(&other),
                _ => *piece = other,
            }
        }
        pieces.concat()
    })
}
