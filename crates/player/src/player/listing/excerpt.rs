//! Chooses the short excerpt of a listing that a lesson's part shows, or Why?.

use std::ops::{Range, RangeInclusive};

use faultline_lessons::listings::{Line, LineId, Listings};

const MOST_LINES: usize = 8;
/// The most lines beside the figure of Why?.
const MOST_OF_FUNCTION: usize = 14;

/// Lists the lines to keep in sight: the `selected` one, the first that contains `text`, and then the `marked` ones.
pub(super) fn in_order(
    listings: &Listings,
    selected: Option<LineId>,
    text: &str,
    marked: Vec<LineId>,
) -> Vec<LineId> {
    let named = if text.is_empty() { None } else { listings.line_with(text) };
    let mut wanted: Vec<LineId> = selected.into_iter().chain(named).chain(marked).collect();
    // A phone may show only the first wanted line, so that line must contain code, not just a comment.
    if let Some(nth) = wanted.iter().position(|id| !listings.line(*id).code.trim().is_empty()) {
        wanted.swap(0, nth);
    }
    wanted
}

/// Returns a role and a range of lines around the first `wanted` line, within one function. Adds
/// the next line first, then other wanted lines, then the rest of the paragraph. Leaves a row for
/// a missing line, if there is one.
pub(super) fn around(
    listings: &Listings,
    wanted: &[LineId],
    lacks_a_line: bool,
) -> Option<(usize, RangeInclusive<usize>)> {
    let LineId { role, line } = *wanted.first()?;
    let lines = &listings.roles[role].lines;
    let (function, most) = (function_with(lines, line), MOST_LINES - usize::from(lacks_a_line));
    let has_code = |at: usize| function.contains(&at) && !lines[at].code.trim().is_empty();
    let (mut first, mut last) = (line, line + usize::from(has_code(line + 1)));
    let mut needed = line..=line;
    for other in wanted.iter().filter(|other| other.role == role).map(|other| other.line) {
        if function.contains(&other) && other.max(last) - other.min(first) < most {
            first = first.min(other);
            last = last.max(other);
            needed = first..=other.max(*needed.end());
        }
    }
    for turn in 0..2 * MOST_LINES {
        match turn % 2 {
            _ if last - first + 1 == most => break,
            0 if first.checked_sub(1).is_some_and(has_code) => first -= 1,
            1 if has_code(last + 1) => last += 1,
            _ => {}
        }
    }
    // Trim the excerpt so that it neither begins nor ends in the middle of a statement or a block.
    let depth = |at: &usize| match lines[*at].code.trim() {
        "" | "}" => usize::MAX,
        _ => indent(&lines[*at]),
    };
    let first = (first..=*needed.start()).min_by_key(depth)?;
    let ends = |at: &usize| !lines[*at].code.trim_end().ends_with([':', '{', '(', ',']);
    Some((role, first..=(*needed.end()..=last).rfind(ends).unwrap_or(*needed.end())))
}

/// Returns the function that has a line, or as much of a long one as surrounds that line.
pub(super) fn function_around(listings: &Listings, id: LineId) -> Range<usize> {
    let lines = &listings.roles[id.role].lines;
    let mut function = function_with(lines, id.line);
    while function.end > id.line + 1 && lines[function.end - 1].code.trim().is_empty() {
        function.end -= 1;
    }
    let end =
        function.end.min((id.line + MOST_OF_FUNCTION / 3).max(function.start + MOST_OF_FUNCTION));
    function.start.max(end.saturating_sub(MOST_OF_FUNCTION))..end
}

fn indent(line: &Line) -> usize {
    line.code.len() - line.code.trim_start().len()
}

/// Returns the range of the function that contains `line`, including annotations. For SQL, which
/// has no functions, returns the whole listing.
fn function_with(lines: &[Line], line: usize) -> Range<usize> {
    let is_annotation = |at: usize| lines[at].code.starts_with('@');
    let opens =
        |at: usize| indent(&lines[at]) == 0 && lines[at].code.trim_end().ends_with([':', '{']);
    let begins = |&at: &usize| {
        (opens(at) || is_annotation(at)) && !at.checked_sub(1).is_some_and(is_annotation)
    };
    let end = (line + 1..lines.len()).find(begins).unwrap_or(lines.len());
    (0..=line).rfind(begins).unwrap_or(0)..end
}

#[cfg(test)]
mod tests {
    use faultline_lessons::mistakes::line_to_blame;
    use faultline_lessons::with_cures;

    use super::*;

    #[test]
    fn the_line_to_blame_comes_with_at_most_seven_others_of_its_function() {
        for lesson in with_cures() {
            let listings = Listings::of(&lesson.script.setup);
            let culprit = line_to_blame(lesson.id, &lesson.script.setup, &listings).unwrap().id;
            let (role, lines) = around(&listings, &[culprit], false).unwrap();
            assert!(role == culprit.role && lines.contains(&culprit.line), "{}", lesson.id);
            let shown = &listings.roles[role].lines[lines];
            let functions = shown.iter().filter(|line| line.code.starts_with("def ")).count();
            assert!(shown.len() <= MOST_LINES && functions <= 1, "{}", lesson.id);
            assert!(shown.len() == 1 || !shown[shown.len() - 1].code.starts_with("def "));
        }
    }
}
