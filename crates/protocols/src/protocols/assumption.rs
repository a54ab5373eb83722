//! Conditions on which a protocol's good results rest, and which the real product does not meet by default.
//!
//! A protocol's descriptor lists them. Whatever shows a tick or the code shows them, too.

use super::Entry;
use super::settings::Settings;
use crate::text::Text;

/// One such condition.
pub(super) struct Assumption {
    /// The settings with which it is made, as scripts write them. All must be set.
    pub(super) with: &'static [&'static str],
    /// The condition, and what goes wrong without it.
    pub(super) text: Text,
}

impl Entry {
    /// Lists what the protocol assumes with these settings, in whole sentences.
    #[doc(hidden)]
    pub fn assumptions(&self, settings: &Settings) -> Vec<Text> {
        let is_set = |wanted: &&str| settings.iter().any(|setting| setting.to_string() == *wanted);
        let all = self.descriptor().assumptions.iter();
        all.filter(|assumption| assumption.with.iter().all(is_set))
            .map(|assumption| assumption.text)
            .collect()
    }
}
