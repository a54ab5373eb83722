//! Leaves out what is not needed: `ddmin` (Zeller & Hildebrandt 2002, "Simplifying and Isolating
//! Failure-Inducing Input"), without its test of subsets.

/// Removes as many items as possible while `does` returns `true` for the rest: halves first, then quarters, down to
/// single items. The result is 1-minimal: no single item can be removed.
pub(super) fn reduce<T: Clone>(items: Vec<T>, mut does: impl FnMut(&[T]) -> bool) -> Vec<T> {
    let mut rest = items;
    let mut size = rest.len().div_ceil(2);
    while size > 0 && !rest.is_empty() {
        let before = rest.len();
        let mut start = 0;
        while start < rest.len() {
            let end = rest.len().min(start + size);
            let without = [&rest[..start], &rest[end..]].concat();
            if does(&without) {
                rest = without;
            } else {
                start = end;
            }
        }
        size = match size {
            1 if rest.len() < before => 1,
            _ => size / 2,
        };
    }
    rest
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_needed_stays() {
        let mut asked = 0;
        let rest = reduce((0..64).collect(), |items: &[u32]| {
            asked += 1;
            items.contains(&3) && items.contains(&57)
        });
        assert_eq!(rest, [3, 57]);
        assert!(asked < 64, "{asked}");
    }

    #[test]
    fn the_rest_is_minimal_even_where_one_item_makes_another_needless() {
        // Whether an item can be removed depends on how many others are left.
        let does = |items: &[u32]| items.len().is_multiple_of(2) || items.len() == 1;
        let rest = reduce((0..8).collect(), does);
        assert!((0..rest.len()).all(|nth| {
            let mut less = rest.clone();
            less.remove(nth);
            !does(&less)
        }));
        assert!(reduce(Vec::<u32>::new(), |_| true).is_empty());
    }
}
