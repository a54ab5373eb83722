//! The few whole lines that a lesson's part calls in.

use std::ops::RangeInclusive;

use crate::listings::{LineId, Listings};

const MOST_LINES: usize = 8;

/// Chooses lines in a row around the first that is `wanted`: others that are wanted too, and then its paragraph.
pub(super) fn around(
    listings: &Listings,
    wanted: &[LineId],
) -> Option<(usize, RangeInclusive<usize>)> {
    let LineId { role, line } = *wanted.first()?;
    let lines = &listings.roles[role].lines;
    let (mut first, mut last) = (line, line);
    for other in wanted.iter().filter(|other| other.role == role) {
        if other.line.max(last) - other.line.min(first) < MOST_LINES {
            (first, last) = (first.min(other.line), last.max(other.line));
        }
    }
    let needed = first;
    let code =
        |at: usize| lines.get(at).map(|line| &line.code).filter(|code| !code.trim().is_empty());
    for turn in 0..2 * MOST_LINES {
        match turn % 2 {
            _ if last - first + 1 == MOST_LINES => break,
            0 if first.checked_sub(1).and_then(code).is_some() => first -= 1,
            1 if code(last + 1).is_some() => last += 1,
            _ => {}
        }
    }
    // It does not begin in the middle of a statement or a block.
    let indent =
        |at: usize| code(at).map_or(usize::MAX, |code| code.len() - code.trim_start().len());
    let first = (first..=needed).min_by_key(|at| indent(*at))?;
    Some((role, first..=last))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lessons::with_cures;

    #[test]
    fn the_line_to_blame_comes_with_at_most_seven_others() {
        for lesson in with_cures() {
            let listings = Listings::of(&lesson.script.setup);
            let culprit = listings.to_blame(lesson.id).unwrap();
            let (role, lines) = around(&listings, &[culprit]).unwrap();
            assert!(role == culprit.role && lines.contains(&culprit.line), "{}", lesson.id);
            assert!(lines.count() <= MOST_LINES, "{}", lesson.id);
        }
    }
}
