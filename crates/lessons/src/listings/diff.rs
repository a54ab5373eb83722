//! A fix as a reviewer would see it: changed lines, and settings that change no line.
//!
//! Another protocol is no edit of the old code. It is shown by the lines that its listing marks as its point.

use faultline_arenas::Entry;
use faultline_arenas::settings::{Setting, Value};
use faultline_arenas::wording::Phrase;
use faultline_engine::catalog::Setup;
use faultline_engine::words::narrate::{phrase, protocol_title};
use faultline_kernel::text::{Lang, Text, labelled};
use similar::algorithms::Capture;
use similar::algorithms::lcs::diff_deadline_raw;
use similar::{DiffOp, DiffTag};

use super::{Line, Listing, Listings};

/// The most added lines in which a reader finds the difference from a rival fix without help.
const SHORT_DIFF: usize = 10;
/// The beginnings of the comments that judge the code. In a diff they would tell which fix is right.
const JUDGEMENTS: [&str; 2] = ["Mistake:", "Risk:"];
pub const WHOLE_LISTING: Text = Text::new("The whole listing", "完整代码");

/// The changes that lead from one setup to another.
#[derive(Clone, Debug, Default)]
pub struct Diff {
    /// The new protocol, if the protocol changes.
    pub protocol: Option<&'static Entry>,
    /// The new setup, if the rows are an excerpt of its listing instead of edits.
    pub excerpt_of: Option<Setup>,
    /// The changed settings that no row shows, as pairs of old value and new setting.
    pub settings: Vec<(Option<Value>, Setting)>,
    pub roles: Vec<RoleDiff>,
}

/// The changes to one role's code, without the indentation that all rows share.
#[derive(Clone, Debug, PartialEq)]
pub struct RoleDiff {
    /// The heading. A machine's code has none if nothing else changes.
    pub title: Option<Phrase>,
    pub rows: Vec<(Edit, Line)>,
}

/// The kind of a row in a diff.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit {
    Removed,
    Added,
    /// An unchanged line that shows where a change is, or `…` for lines that are left out.
    Context,
    /// A line of another protocol.
    Quoted,
}

impl Edit {
    const fn sign(self) -> char {
        match self {
            Edit::Removed => '-',
            Edit::Added => '+',
            Edit::Context | Edit::Quoted => ' ',
        }
    }
}

impl Diff {
    /// Prints the diff for a terminal. An excerpt ends with the command that prints its whole listing.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let title = self.protocol.map(|entry| protocol_title(lang, entry.arena, entry.id));
        let whole = self.excerpt_of.as_ref().map(|Setup { entry, settings, .. }| {
            let mut command = format!("faultline code {}/{}", entry.arena.id, entry.id);
            for Setting { name, value, .. } in settings.changed() {
                command += &format!(" --set {name}={value}");
            }
            labelled(lang, WHOLE_LISTING.say(lang), &command)
        });
        let mut lines = Vec::from_iter(title.map(|title| format!("@ {title}")));
        lines.extend(self.rows(lang, "@ "));
        lines.extend(whole.map(|whole| format!("@ {whole}")));
        lines
    }

    /// Prints the diff for display under a title. The protocol's name is omitted if lines change, as it would repeat
    /// the title.
    pub fn lines_under_a_title(&self, lang: Lang) -> Vec<String> {
        let protocol = self.protocol.filter(|_| self.roles.is_empty());
        let title = protocol.map(|entry| protocol_title(lang, entry.arena, entry.id).to_owned());
        title.into_iter().chain(self.rows(lang, "")).collect()
    }

    fn rows(&self, lang: Lang, before_heading: &str) -> Vec<String> {
        let mut lines = Vec::new();
        for (old, Setting { name, value, .. }) in &self.settings {
            lines.extend(old.map(|old| format!("- {name} = {old}")));
            lines.push(format!("{} {name} = {value}", self.new_value().sign()));
        }
        for RoleDiff { title, rows } in &self.roles {
            lines.extend(title.iter().map(|title| [before_heading, &phrase(lang, title)].concat()));
            lines.extend(
                rows.iter().map(|(edit, line)| format!("{} {}", edit.sign(), line.text(lang))),
            );
        }
        lines
    }

    /// Returns the kind of row that has a setting's new value.
    pub fn new_value(&self) -> Edit {
        if self.excerpt_of.is_some() { Edit::Quoted } else { Edit::Added }
    }

    /// Lists the added lines that distinguish a long diff from a rival fix of `old` that adds mostly the same lines.
    pub fn distinct_lines(&self, old: &Setup, rivals: &[Setup]) -> Vec<&Line> {
        let added = self.added();
        if added.len() <= SHORT_DIFF {
            return Vec::new();
        }
        let against = |rival| {
            let rival = diff(old, rival);
            let (mut own, theirs) = (added.clone(), rival.added());
            own.retain(|line| theirs.iter().all(|other| other.code != line.code));
            (1..added.len() / 2).contains(&own.len()).then_some(own)
        };
        rivals.iter().find_map(against).unwrap_or_default()
    }

    fn added(&self) -> Vec<&Line> {
        let rows = self.roles.iter().flat_map(|role| &role.rows);
        rows.filter(|(edit, _)| *edit == Edit::Added).map(|(_, line)| line).collect()
    }
}

/// Compares the listings and settings of two setups.
pub fn diff(old: &Setup, new: &Setup) -> Diff {
    let (before, after) = (Listings::of(old), Listings::of(new));
    let protocol = (old.entry.id != new.entry.id).then_some(new.entry);
    let is_java = |listings: &Listings| listings.lines().any(|line| line.is_java);
    // A wallet's recipes are protocols only to the catalog: each is a few edits from the others in its language.
    let is_edit =
        protocol.is_none() || new.open().interleaves() && is_java(&before) == is_java(&after);
    let rows_to = |after: &Listings| {
        if is_edit { changed_roles(&before, after) } else { point(&before, after) }
    };
    let (roles, carried) = (rows_to(&after), old.under(new.entry));
    let mut settings = Vec::new();
    for setting in new.settings.iter() {
        let Some(value) = carried.settings.get(setting.name) else { continue };
        if value == setting.value {
            continue;
        }
        let mut without = new.clone();
        let _ = without.settings.set(setting.name, &value.to_string());
        if rows_to(&Listings::of(&without)) == roles {
            let old_value = old.settings.get(setting.name);
            settings.push((old_value.filter(|old| is_edit && *old != setting.value), setting));
        }
    }
    Diff { protocol, excerpt_of: (!is_edit).then(|| new.clone()), settings, roles }
}

/// Quotes all that `faultline code` prints of a setup's code.
pub fn whole(listings: &Listings) -> Vec<RoleDiff> {
    let quoted = |role: &Listing| RoleDiff {
        title: Some(role.title.clone()),
        rows: role.lines.iter().map(|line| (Edit::Quoted, line.clone())).collect(),
    };
    listings.parts().map(quoted).collect()
}

/// Quotes the point of another protocol, or its whole listing if it marks no line that the old one lacks.
fn point(old: &Listings, new: &Listings) -> Vec<RoleDiff> {
    if !new.has_point_against(old) {
        return whole(new);
    }
    let quoted = |role| {
        let rows = Vec::from_iter(lines_that_count(role).map(|line| (Edit::Quoted, line.clone())));
        excerpt(&rows, rows.iter().map(|(_, line)| line.is_point).collect())
    };
    headed(new.roles.iter().map(|role| (role, quoted(&role.lines))).collect())
}

/// Lists the hunks of each part that differs. Parts are paired by title.
fn changed_roles(old: &Listings, new: &Listings) -> Vec<RoleDiff> {
    let gone = old.parts().filter(|part| new.lines_of(part).is_empty());
    let changes = gone.chain(new.parts()).map(|part| {
        let mut rows = edits(old.lines_of(part), new.lines_of(part));
        // The lines of a schema or a configuration need no place.
        rows.retain(|(edit, _)| *edit != Edit::Context || !part.nodes.is_empty());
        (part, hunks(&rows))
    });
    headed(changes.collect())
}

/// Drops the parts without rows, and gives the others a heading where they need one.
fn headed(mut parts: Vec<(&Listing, Vec<(Edit, Line)>)>) -> Vec<RoleDiff> {
    parts.retain(|(_, rows)| !rows.is_empty());
    let are_several = parts.len() > 1;
    let title = |part: &Listing| (are_several || part.nodes.is_empty()).then(|| part.title.clone());
    parts.into_iter().map(|(part, rows)| RoleDiff { title: title(part), rows }).collect()
}

impl Listings {
    /// Lists the roles, and then the code that stands elsewhere.
    pub fn parts(&self) -> impl Iterator<Item = &Listing> {
        self.roles.iter().chain(&self.elsewhere)
    }

    fn lines(&self) -> impl Iterator<Item = &Line> {
        self.roles.iter().flat_map(|role| &role.lines)
    }

    /// Returns the lines of the part that has the same title as `namesake`.
    fn lines_of(&self, namesake: &Listing) -> &[Line] {
        self.parts().find(|part| part.title == namesake.title).map_or(&[], |part| &part.lines)
    }

    pub(crate) fn has_point_against(&self, old: &Listings) -> bool {
        let is_new = |line: &Line| old.lines().all(|other| key(other).trim() != key(line).trim());
        self.lines().any(|line| line.is_point && is_new(line))
    }
}

/// Returns the text by which lines are compared: the code, or the comment of a line without code.
fn key(line: &Line) -> &str {
    match line.comment {
        Some(comment) if line.code.trim().is_empty() => comment.en,
        _ => line.code.trim_end(),
    }
}

fn lines_that_count(lines: &[Line]) -> impl Iterator<Item = &Line> {
    let counts =
        |key: &str| !key.is_empty() && !JUDGEMENTS.iter().any(|word| key.starts_with(word));
    lines.iter().filter(move |line| counts(key(line)))
}

/// Aligns two listings by their longest common subsequence.
fn edits(old: &[Line], new: &[Line]) -> Vec<(Edit, Line)> {
    let [old, new]: [Vec<&Line>; 2] = [old, new].map(|lines| lines_that_count(lines).collect());
    let [mut before, after]: [Vec<&str>; 2] =
        [&old, &new].map(|lines| lines.iter().map(|line| key(line)).collect());
    // The library pairs common last lines first, so a new function would begin with the `}` of the one before it.
    before.push("");
    // Its other entry points would add all its algorithms to the page.
    let mut found = Capture::new();
    let Ok(()) =
        diff_deadline_raw(&mut found, &before, 0..before.len(), &after, 0..after.len(), None);
    let mut rows = Vec::new();
    for (tag, in_old, in_new) in found.ops().iter().map(DiffOp::as_tag_tuple) {
        let edit = if tag == DiffTag::Equal { Edit::Context } else { Edit::Added };
        if edit != Edit::Context {
            rows.extend(in_old.filter_map(|at| Some((Edit::Removed, (*old.get(at)?).clone()))));
        }
        rows.extend(in_new.map(|at| (edit, new[at].clone())));
    }
    rows
}

/// Keeps the changed lines. A hunk also keeps its neighbours, unless it replaces lines that occur nowhere else.
fn hunks(rows: &[(Edit, Line)]) -> Vec<(Edit, Line)> {
    let mut shown: Vec<bool> = rows.iter().map(|(edit, _)| *edit != Edit::Context).collect();
    let is_unique = |line: &Line| {
        rows.iter()
            .all(|(edit, other)| *edit != Edit::Context || key(other).trim() != key(line).trim())
    };
    let mut start: usize = 0;
    for hunk in rows.chunk_by(|one, next| (one.0 == Edit::Context) == (next.0 == Edit::Context)) {
        let end = start + hunk.len();
        let is_placed = match hunk {
            [(Edit::Context, _), ..] => true,
            [(Edit::Removed, first), .., (Edit::Added, _)] => is_unique(first),
            _ => false,
        };
        if !is_placed {
            shown[start.saturating_sub(1)..rows.len().min(end + 1)].fill(true);
        }
        start = end;
    }
    excerpt(rows, shown)
}

/// Keeps the statements that have a `shown` row, and any single row between them. Replaces longer gaps with `…`.
fn excerpt(rows: &[(Edit, Line)], mut shown: Vec<bool>) -> Vec<(Edit, Line)> {
    let mut start = 0;
    for statement in rows.split_inclusive(|(_, line)| line.open_parentheses == 0) {
        let shown = &mut shown[start..start + statement.len()];
        shown.fill(shown.contains(&true));
        start += statement.len();
    }
    let is_kept =
        |at: &usize| shown[*at] || (*at > 0 && shown[at - 1] && shown.get(at + 1) == Some(&true));
    let kept: Vec<usize> = (0..shown.len()).filter(is_kept).collect();
    let indent = |at: &usize| rows[*at].1.code.bytes().take_while(|byte| *byte == b' ').count();
    let shared = kept.iter().map(indent).min().unwrap_or(0);
    let mut excerpt = Vec::new();
    for at in kept {
        if !excerpt.is_empty() && !is_kept(&(at - 1)) {
            excerpt.push((Edit::Context, Line { code: "…".to_owned(), ..Line::default() }));
        }
        let (edit, line) = &rows[at];
        excerpt.push((*edit, Line { code: line.code[shared..].to_owned(), ..line.clone() }));
    }
    excerpt
}
