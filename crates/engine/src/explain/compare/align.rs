//! Aligns two sequences so that the total similarity of the paired items is greatest (Needleman & Wunsch 1970).

/// The maximum number of rows, and of columns, in the alignment table.
const LONGEST: usize = 2_000;

pub(super) struct Aligned {
    /// The indices of the paired items, in ascending order.
    pub(super) pairs: Vec<(usize, usize)>,
    /// The number of items that were compared in each sequence.
    pub(super) ends: (usize, usize),
    /// Whether both sequences were compared completely.
    pub(super) whole: bool,
}

/// The similarity score of two equal items.
pub(super) const SAME: u16 = 4;

/// Aligns two sequences of the lengths `left` and `right`. `similarity` scores the items at two indices: 0 if they
/// cannot be paired, and at most [`SAME`].
pub(super) fn align(
    left: usize,
    right: usize,
    similarity: impl Fn(usize, usize) -> u16,
) -> Aligned {
    let shorter = left.min(right);
    let head = (0..shorter).take_while(|at| similarity(*at, *at) == SAME).count();
    let same_from_end = |n: &usize| similarity(left - 1 - n, right - 1 - n) == SAME;
    let tail = (0..shorter - head).take_while(same_from_end).count();
    let (rows, columns) = (left - head - tail, right - head - tail);
    let whole = rows <= LONGEST && columns <= LONGEST;
    let (rows, columns) = (rows.min(LONGEST), columns.min(LONGEST));
    let mut pairs: Vec<(usize, usize)> = (0..head).map(|at| (at, at)).collect();
    let middle = best(rows, columns, |at, to| similarity(head + at, head + to));
    pairs.extend(middle.into_iter().map(|(at, to)| (head + at, head + to)));
    if !whole {
        return Aligned { pairs, ends: (head + rows, head + columns), whole };
    }
    pairs.extend((0..tail).rev().map(|n| (left - 1 - n, right - 1 - n)));
    Aligned { pairs, ends: (left, right), whole }
}

/// Returns the pairs with the highest total score. Prefers earlier pairs if there is a tie.
fn best(
    rows: usize,
    columns: usize,
    similarity: impl Fn(usize, usize) -> u16,
) -> Vec<(usize, usize)> {
    let width = columns + 1;
    // The best total score from each cell to the end of both sequences.
    let mut reach = vec![0u16; (rows + 1) * width];
    for at in (0..rows).rev() {
        for to in (0..columns).rev() {
            let paired = match similarity(at, to) {
                0 => 0,
                score => score + reach[(at + 1) * width + to + 1],
            };
            let skipped = reach[(at + 1) * width + to].max(reach[at * width + to + 1]);
            reach[at * width + to] = paired.max(skipped);
        }
    }
    let (mut at, mut to, mut pairs) = (0, 0, Vec::new());
    while at < rows && to < columns {
        let here = reach[at * width + to];
        let score = similarity(at, to);
        if score > 0 && here == score + reach[(at + 1) * width + to + 1] {
            pairs.push((at, to));
            at += 1;
            to += 1;
        } else if here == reach[(at + 1) * width + to] {
            at += 1;
        } else {
            to += 1;
        }
    }
    pairs
}

#[cfg(test)]
mod tests {
    use super::*;

    fn pairs(left: &str, right: &str) -> Vec<(usize, usize)> {
        let (left, right) = (left.as_bytes(), right.as_bytes());
        let similarity = |at: usize, to: usize| match (left[at], right[to]) {
            (one, other) if one == other => SAME,
            (one, other) if one.eq_ignore_ascii_case(&other) => 1,
            _ => 0,
        };
        align(left.len(), right.len(), similarity).pairs
    }

    #[test]
    fn what_is_missing_shifts_nothing() {
        assert_eq!(pairs("abcd", "acd"), [(0, 0), (2, 1), (3, 2)]);
        assert_eq!(pairs("acd", "abcd"), [(0, 0), (1, 2), (2, 3)]);
        assert_eq!(pairs("abc", "abc"), [(0, 0), (1, 1), (2, 2)]);
        assert_eq!(pairs("", "abc"), []);
    }

    #[test]
    fn the_liker_partner_is_taken() {
        assert_eq!(pairs("xax", "yAay"), [(1, 2)]);
        assert_eq!(pairs("xax", "yAy"), [(1, 1)]);
    }

    #[test]
    fn what_is_too_long_is_compared_as_far_as_it_goes() {
        let aligned = align(5_000, 5_000, |at, to| u16::from(at == to));
        assert!(!aligned.whole);
        assert_eq!(aligned.ends, (LONGEST, LONGEST));
        assert_eq!(aligned.pairs.len(), LONGEST);
        let same = align(5_000, 5_000, |at, to| if at == to { SAME } else { 0 });
        assert!(same.whole && same.pairs.len() == 5_000);
    }
}
