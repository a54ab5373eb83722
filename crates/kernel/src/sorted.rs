//! Sorting that is compiled once.
//!
//! `slice::sort` is compiled anew for each type and each closure, some 5 KB every time. So is the sort behind a
//! `LiteMap`'s `collect` and `extend`. Code that is part of the page's program calls these functions instead.
//!
//! The page's program is optimised for size, whereas the web worker's is optimised for speed. Code size is also the
//! reason why small maps are sorted vectors (`litemap`).

use std::cmp::Ordering;

use litemap::LiteMap;

pub fn sort<T: Ord>(items: &mut [T]) {
    sort_by(items, T::cmp);
}

pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    sort_by(items, |one, other| key(one).cmp(&key(other)));
}

/// Sorts, and keeps the order of equal items.
pub fn sort_by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let swaps = swaps(items.len(), &|one, other| compare(&items[one], &items[other]));
    for (place, other) in swaps.into_iter().enumerate() {
        items.swap(place, other);
    }
}

/// Returns the swaps that sort the items: for each index in ascending order, the index to swap it with.
fn swaps(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut from: Vec<usize> = (0..count).collect();
    from.sort_by(|one, other| compare(*one, *other));
    for place in 0..count {
        // An earlier swap has moved the item away: follow it.
        while from[place] < place {
            from[place] = from[from[place]];
        }
    }
    from
}

/// Collects pairs into a map. If a key occurs several times, its last value wins.
pub fn map<K: Ord, V>(pairs: impl IntoIterator<Item = (K, V)>) -> LiteMap<K, V> {
    let mut map = LiteMap::new();
    extend(&mut map, pairs);
    map
}

/// Inserts pairs into `map`, replacing the values of existing keys.
pub fn extend<K: Ord, V>(map: &mut LiteMap<K, V>, pairs: impl IntoIterator<Item = (K, V)>) {
    for (key, value) in pairs {
        map.insert(key, value);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Returns every list of up to five keys from 0 to 4. Each key is paired with its index.
    fn lists() -> impl Iterator<Item = Vec<(u32, u32)>> {
        let list = |length, digits: u32| (0..length).map(move |at| (digits / 5u32.pow(at) % 5, at));
        (0..=5)
            .flat_map(move |length| (0..5u32.pow(length)).map(move |it| list(length, it).collect()))
    }

    #[test]
    fn it_sorts_as_the_standard_library_does() {
        for mut ours in lists() {
            let mut theirs = ours.clone();
            theirs.sort_by_key(|it| it.0);
            sort_by_key(&mut ours, |it| it.0);
            assert_eq!(ours, theirs);
        }
    }

    #[test]
    fn a_map_is_the_one_that_collect_makes() {
        for pairs in lists() {
            assert_eq!(map(pairs.clone()), LiteMap::from_iter(pairs));
        }
    }
}
