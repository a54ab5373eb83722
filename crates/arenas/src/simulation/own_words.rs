//! A user's own names as they travel with a world. The engine's `own_names` builds them, and puts them into texts.

/// The own names that apply to a world. They are no part of its state.
#[derive(Debug, PartialEq, Eq)]
pub struct OwnWords {
    /// Each name in scripts that has an own name, with that name as it is shown.
    pub names: Vec<(String, String)>,
    /// The words to look for in a text, longest first.
    pub replacements: Vec<Replacement>,
}

/// Some words of a text, and what a reader gets in their place.
#[derive(Debug, PartialEq, Eq)]
pub struct Replacement {
    /// The words. Without a capital letter, they match in any case.
    pub words: String,
    /// The number of their first bytes that stay, such as the noun of `order 42`.
    pub kept: usize,
    /// The text that replaces the rest.
    pub name: String,
}
