//! The difference between two setups as a reviewer would see it: changed lines, and settings that change no line.

use faultline_engine::catalog::Setup;
use faultline_engine::words::narrate::{phrase, protocol_title};
use faultline_kernel::text::Lang;
use faultline_protocols::Entry;
use faultline_protocols::settings::{Setting, Value};
use faultline_protocols::wording::Phrase;
use similar::algorithms::Capture;
use similar::algorithms::lcs::diff_deadline_raw;
use similar::{DiffOp, DiffTag};

use super::{Line, Listing, Listings};

/// The number of rows above which a change of protocol counts as a rewrite. A rewrite shows only its new lines, up to
/// this number. Two SQL transactions are short, and are always compared in full.
const MOST_ROWS: usize = 10;

/// The changes that lead from one setup to another.
#[derive(Clone, Debug, Default)]
pub struct Diff {
    /// The new protocol, if the protocol changes.
    pub protocol: Option<&'static Entry>,
    /// The changed settings that no row shows, as pairs of old value and new setting.
    pub settings: Vec<(Option<Value>, Setting)>,
    pub roles: Vec<RoleDiff>,
}

/// The changes to one role's code, without the indentation that all rows share.
#[derive(Clone, Debug, PartialEq)]
pub struct RoleDiff {
    pub title: Phrase,
    pub rows: Vec<(Edit, Line)>,
}

/// The kind of a row in a diff.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Edit {
    Removed,
    Added,
    /// An unchanged line that shows where a change is, or `…` for lines that are left out.
    Context,
}

impl Edit {
    pub(crate) const fn sign(self) -> char {
        match self {
            Edit::Removed => '-',
            Edit::Added => '+',
            Edit::Context => ' ',
        }
    }
}

impl Diff {
    /// Prints the diff as plain text. A role is named only if several change.
    pub fn lines(&self, lang: Lang) -> Vec<String> {
        let mut lines = Vec::from_iter(
            self.protocol.map(|entry| format!("@ {}", protocol_title(lang, entry.arena, entry.id))),
        );
        for (old, Setting { name, value, .. }) in &self.settings {
            lines.extend(old.map(|old| format!("- {name} = {old}")));
            lines.push(format!("+ {name} = {value}"));
        }
        for role in &self.roles {
            if self.roles.len() > 1 {
                lines.push(format!("@ {}", phrase(lang, &role.title)));
            }
            lines.extend(
                role.rows.iter().map(|(edit, line)| format!("{} {}", edit.sign(), line.text(lang))),
            );
        }
        lines
    }

    /// Lists the added lines that distinguish a long diff from a rival fix of `old` that adds mostly the same lines.
    pub fn distinct_lines(&self, old: &Setup, rivals: &[Setup]) -> Vec<&Line> {
        let added = self.added();
        if added.len() <= MOST_ROWS {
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

    /// Prints the diff for display under a title. Roles become plain headings. The protocol's name
    /// is omitted if lines change, as it would repeat the title.
    pub fn lines_under_a_title(&self, lang: Lang) -> Vec<String> {
        let repeats = usize::from(self.protocol.is_some() && !self.roles.is_empty());
        let lines = self.lines(lang).into_iter().skip(repeats);
        lines.map(|line| line.strip_prefix("@ ").unwrap_or(&line).to_owned()).collect()
    }
}

/// Compares the listings and settings of two setups.
pub fn diff(old: &Setup, new: &Setup) -> Diff {
    let listings = Listings::of(new);
    let protocol = (old.entry.id != new.entry.id).then_some(new.entry);
    let before = Listings::of(old);
    let whole = changed_roles(&before, &listings);
    let mut roles: Vec<RoleDiff> = whole.iter().map(RoleDiff::hunks).collect();
    let rows: usize = roles.iter().map(|role| role.rows.len()).sum();
    let is_java = |listings: &Listings| {
        listings.roles.iter().any(|role| role.lines.iter().any(|line| line.is_java))
    };
    let is_sql = new.open().interleaves() && is_java(&before) == is_java(&listings);
    let is_rewrite = protocol.is_some() && !is_sql && rows > MOST_ROWS;
    if is_rewrite {
        let grown = whole.iter().filter(|role| role.has(Edit::Added));
        let share = MOST_ROWS / grown.clone().count().max(1);
        roles = grown.map(|role| role.new_lines(share)).collect();
    }
    let carried = old.under(new.entry);
    let mut settings = Vec::new();
    for setting in new.settings.iter() {
        let before = carried.settings.get(setting.name).unwrap_or(setting.value);
        if before == setting.value {
            continue;
        }
        let mut without = new.clone();
        let _ = without.settings.set(setting.name, &before.to_string());
        if is_rewrite || changed_roles(&Listings::of(&without), &listings).is_empty() {
            let old_value = old.settings.get(setting.name);
            settings.push((old_value.filter(|value| *value != setting.value), setting));
        }
    }
    Diff { protocol, settings, roles }
}

/// Lists all lines of each role that differs. Roles are paired by title, or else by place.
fn changed_roles(old: &Listings, new: &Listings) -> Vec<RoleDiff> {
    let mut unpaired: Vec<&Listing> = old.roles.iter().collect();
    let is_gone = |role: &&Listing| new.roles.iter().all(|other| other.title != role.title);
    let mut roles = Vec::new();
    for role in &new.roles {
        let namesake = unpaired.iter().position(|other| other.title == role.title);
        let partner = namesake.or_else(|| unpaired.iter().position(is_gone));
        let before = partner.map_or(&[][..], |at| &unpaired.remove(at).lines);
        roles.push(RoleDiff { title: role.title.clone(), rows: edits(before, &role.lines) });
    }
    for role in unpaired {
        roles.push(RoleDiff { title: role.title.clone(), rows: edits(&role.lines, &[]) });
    }
    roles.retain(|role| role.has(Edit::Added) || role.has(Edit::Removed));
    roles
}

/// Aligns two listings by their longest common subsequence. Comments and empty lines do not count.
fn edits(old: &[Line], new: &[Line]) -> Vec<(Edit, Line)> {
    let [old, new]: [Vec<&Line>; 2] =
        [old, new].map(|lines| lines.iter().filter(|line| !line.code.trim().is_empty()).collect());
    let [mut before, after]: [Vec<&str>; 2] =
        [&old, &new].map(|lines| lines.iter().map(|line| line.code.trim_end()).collect());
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

impl RoleDiff {
    fn has(&self, edit: Edit) -> bool {
        self.rows.iter().any(|row| row.0 == edit)
    }

    /// Keeps the changed lines. A pure insertion also keeps its neighbours, as no removed line shows where it is.
    fn hunks(&self) -> RoleDiff {
        let mut shown: Vec<bool> = self.rows.iter().map(|row| row.0 != Edit::Context).collect();
        let mut start: usize = 0;
        for hunk in
            self.rows.chunk_by(|one, next| (one.0 == Edit::Context) == (next.0 == Edit::Context))
        {
            let end = start + hunk.len();
            if hunk[0].0 == Edit::Added {
                shown[start.saturating_sub(1)..self.rows.len().min(end + 1)].fill(true);
            }
            start = end;
        }
        self.excerpt(&shown)
    }

    /// Keeps the new code from its first added line to its last, in `most` rows.
    fn new_lines(&self, most: usize) -> RoleDiff {
        let mut new = self.clone();
        new.rows.retain(|row| row.0 != Edit::Removed);
        let shown: Vec<bool> = new.rows.iter().map(|row| row.0 == Edit::Added).collect();
        let mut new = new.excerpt(&shown);
        if new.rows.len() > most {
            new.rows.truncate(most.saturating_sub(1));
            new.rows.pop_if(|row| row.0 == Edit::Context);
            new.rows.push(gap());
        }
        new
    }

    /// Keeps the `shown` rows and any single row between them. Replaces longer gaps with `…`.
    fn excerpt(&self, shown: &[bool]) -> RoleDiff {
        let is_kept = |at: &usize| {
            shown[*at] || (*at > 0 && shown[at - 1] && shown.get(at + 1) == Some(&true))
        };
        let kept: Vec<usize> = (0..shown.len()).filter(is_kept).collect();
        let indent =
            |at: &usize| self.rows[*at].1.code.bytes().take_while(|byte| *byte == b' ').count();
        let shared = kept.iter().map(indent).min().unwrap_or(0);
        let mut rows = Vec::new();
        for at in kept {
            if !rows.is_empty() && !is_kept(&(at - 1)) {
                rows.push(gap());
            }
            let (edit, line) = &self.rows[at];
            rows.push((*edit, Line { code: line.code[shared..].to_owned(), ..line.clone() }));
        }
        RoleDiff { title: self.title.clone(), rows }
    }
}

fn gap() -> (Edit, Line) {
    (Edit::Context, Line { code: "…".to_owned(), ..Line::default() })
}
