//! A review's marked lines as sessions store them: `0.7 bank.charge(…`, the position and then the code.
//!
//! The code identifies the line after its listing is edited. Older marks have only a position, so `marks.txt` has the
//! start of their code: a review's id and role, and then a line for each position. That file is frozen.

use std::cmp::Reverse;

use crate::listings::{LineId, Listings};

const RELEASED: &str = include_str!("marks.txt");
/// The length in bytes of the common prefix from which a reworded line counts as the same line.
const SAME_START: usize = 12;

pub(super) fn write(listings: &Listings, LineId { role, line }: LineId) -> String {
    format!("{role}.{line} {}", listings.roles[role].lines[line].code.trim())
}

/// Finds a stored line in today's listings.
pub(super) fn read(listings: &Listings, review: &str, stored: &str) -> Option<LineId> {
    let (place, code) =
        stored.split_once(' ').map_or((stored, None), |(place, code)| (place, Some(code)));
    let (role, line) = place.split_once('.')?;
    let (role, line): (usize, usize) = (role.parse().ok()?, line.parse().ok()?);
    let lines = &listings.roles.get(role)?.lines;
    let code = code
        .or_else(|| released(review, role, line))
        .or_else(|| Some(lines.get(line)?.code.trim()))?;
    let likeness = |at: &usize| {
        let today = lines[*at].code.trim();
        let shared =
            today.bytes().zip(code.bytes()).take_while(|(one, other)| one == other).count();
        (shared, today == code, Reverse(at.abs_diff(line)))
    };
    let closest = (0..lines.len()).max_by_key(likeness)?;
    (likeness(&closest).0 >= code.len().min(SAME_START)).then_some(LineId { role, line: closest })
}

fn released(review: &str, role: usize, line: usize) -> Option<&'static str> {
    let (_, rest) = RELEASED.split_once(&format!("== {review} {role}\n"))?;
    rest.lines().take_while(|code| !code.starts_with("== ")).nth(line)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::find;

    fn listings(review: &str) -> Listings {
        Listings::of(&find(review).unwrap().script.setup)
    }

    #[test]
    fn every_released_mark_finds_its_line() {
        for section in RELEASED.split("== ").skip(1) {
            let (review, role) = section.lines().next().unwrap().split_once(' ').unwrap();
            let listings = listings(review);
            for (line, code) in section.lines().skip(1).enumerate() {
                let found = read(&listings, review, &format!("{role}.{line}")).expect(code);
                assert!(listings.roles[found.role].lines[found.line].code.trim().starts_with(code));
            }
        }
    }

    #[test]
    fn a_mark_follows_its_line_when_the_listing_grows() {
        let mut listings = listings("review-queues");
        let blamed = listings.to_blame("review-queues").unwrap();
        let stored = write(&listings, blamed);
        listings.roles[0].lines.insert(0, Default::default());
        assert_eq!(read(&listings, "review-queues", &stored), listings.to_blame("review-queues"));
        assert_eq!(read(&listings, "review-queues", "0.3 a_line_that_is_gone()"), None);
    }
}
