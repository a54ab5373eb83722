//! Conditions that a protocol's guarantees depend on, and that the real product does not meet by default.
//!
//! A protocol's descriptor lists them. Every view that shows a passing result or the protocol's code shows them too.

use faultline_kernel::text::Text;

use crate::Entry;
use crate::settings::Settings;

/// A condition that a protocol's guarantees depend on.
pub struct Assumption {
    /// The settings under which the assumption applies, in script syntax. All of them must be set.
    pub with: &'static [&'static str],
    /// The condition, and what goes wrong without it.
    pub text: Text,
}

impl Entry {
    /// Lists what the protocol assumes with these settings, in whole sentences.
    pub fn assumptions(&self, settings: &Settings) -> Vec<Text> {
        let is_set = |wanted: &&str| settings.iter().any(|setting| setting.to_string() == *wanted);
        let all = self.descriptor().assumptions.iter();
        all.filter(|assumption| assumption.with.iter().all(is_set))
            .map(|assumption| assumption.text)
            .collect()
    }
}
