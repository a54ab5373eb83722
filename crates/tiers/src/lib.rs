//! The two tiers of Faultline's own tests; see `docs/testing.md`.
//!
//! `cargo test` is the quick tier. The thorough tier sets `FAULTLINE_THOROUGH`, and also runs the tests that are marked
//! `#[ignore = "thorough"]`. A sweep has no mark: it runs a few cases in the quick tier, and all in the thorough one.

/// The number of cases that [`sweep`] keeps in the quick tier.
const FEW: usize = 3;

/// Tells whether sweeps run all their cases, so that a test can assert something about their sum.
///
/// They also do under `UPDATE_GOLDEN`, which must leave no golden file behind.
pub fn is_thorough() -> bool {
    ["FAULTLINE_THOROUGH", "UPDATE_GOLDEN"].into_iter().any(|name| std::env::var_os(name).is_some())
}

/// Chooses the value for this tier, such as a number of random cases.
pub fn by_tier<T>(quick: T, thorough: T) -> T {
    if is_thorough() { thorough } else { quick }
}

/// Yields all cases in the thorough tier. The quick tier gets the first, and a few more at equal distances.
pub fn sweep<T>(cases: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    spread(cases.into_iter().collect(), by_tier(FEW, usize::MAX))
}

fn spread<T>(cases: Vec<T>, at_most: usize) -> impl Iterator<Item = T> {
    assert!(!cases.is_empty(), "a sweep without cases tests nothing");
    let distance = cases.len().div_ceil(at_most);
    cases.into_iter().step_by(distance)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_quick_tier_spreads_a_few_cases_and_the_thorough_one_has_all() {
        assert!(spread((0..70).collect(), FEW).eq([0, 24, 48]));
        assert!(spread((0..2).collect(), FEW).eq(0..2));
        assert!(spread((0..70).collect(), usize::MAX).eq(0..70));
    }
}
