//! Listings: each role's code as an engineer would write it, and the line that each machine is on.
//!
//! A built-in protocol has a `.listing` file beside its source; `docs/listings.md` has the format. Somebody's SQL or
//! Python is its own listing. One [`Tracker`] follows both kinds through a run.
//!
//! # Why listings are data
//! A line's cue names the rule, phase and effects of the steps that run it. So a listing adds nothing to the world or
//! to the page's program, and a line that declares a request is never marked without it. A node's state alone would not
//! do: one step can run several lines, and a crashed node has no state.

pub(crate) mod cue;
pub mod diff;
pub(crate) mod facts;
pub mod files;
mod parse;
mod printed;
#[cfg(test)]
pub(crate) mod tests;
mod tracker;
pub mod twin;

use faultline_arenas::settings::Setting;
use faultline_arenas::wording::Phrase;
use faultline_engine::catalog::Setup;
use faultline_kernel::NodeId;
use faultline_kernel::text::{Lang, Text};

use cue::Cue;
use files::File;

pub use diff::diff;
pub(crate) use parse::{bilingual, condition_holds, first_word};
pub use tracker::{Reading, Tracker};

/// The listings of all roles under one setup. Empty for a protocol that has none.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Listings {
    /// The settings to show above the code, as they configure a server and change no line.
    pub settings: Vec<Setting>,
    pub roles: Vec<Listing>,
    /// The code that the roles rely on and that no badge follows, such as a schema or a server's configuration.
    pub elsewhere: Vec<Listing>,
    /// The conditions without which the code is not safe.
    pub assumptions: Vec<Text>,
    /// Reviews by id, each with a piece of a line that counts as its mistake.
    blames: Vec<(&'static str, &'static str)>,
    /// Reviews by id, each with a piece of a line that is not to blame, and the answer to a mark on it.
    clears: Vec<(&'static str, &'static str, MarkAnswer)>,
    /// Pieces of the protocol's SQL, each with the longer form in which it is shown.
    spellings: Vec<(&'static str, &'static str)>,
    /// The name of the template of a twin in Python.
    twin: Option<&'static str>,
}

/// The answer to a learner who marks a line that is not a review's mistake.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum MarkAnswer {
    Innocent(Text),
    /// The line is a risk, too.
    Conceded(Text),
}

/// One role's code.
#[derive(Clone, Debug, PartialEq)]
pub struct Listing {
    pub title: Phrase,
    /// The machines that run this code.
    pub nodes: Vec<NodeId>,
    pub lines: Vec<Line>,
    /// The parts of the simulated role that the lines leave out.
    pub omits: Vec<Text>,
    /// The cues of the parts in `omits`.
    unlisted: Vec<(Mark, Cue)>,
    /// Patterns for the names of values, each with the cue at which a machine forgets these values.
    forgets: Vec<(&'static str, Cue)>,
}

/// The one comment in prose that the built-in SQL has.
const SQL_COMMENT: Text =
    Text::new("-- in app memory, not in the DB", "-- 在应用的内存里，不在数据库里");

/// A line of a listing.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Line {
    /// The text with its indentation.
    pub code: String,
    pub comment: Option<Text>,
    /// The line's number in a file of SQL or Python.
    pub number: Option<u32>,
    /// Whether the line is Java. Other lines are like Python, unless they come from a file of SQL.
    pub is_java: bool,
    /// Whether the line sets its protocol apart from others.
    is_point: bool,
    /// The number of parentheses that are open after the line, so that its statement goes on.
    open_parentheses: usize,
    /// The numbers of the lines in the protocol's SQL that this line represents.
    stands_for: Vec<u32>,
    cues: Vec<(Mark, Cue)>,
    variables: Vec<Variable>,
    /// A condition that holds while a running machine is at this line. Only tests read it.
    invariant: Option<Cue>,
}

/// A line's place: indices into [`Listings::roles`] and [`Listing::lines`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LineId {
    pub role: usize,
    pub line: usize,
}

/// The effect of a cue on the badge, which shows a machine's current line.
/// If a step runs several lines, the badge goes to the last line with the greatest mark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Mark {
    /// The line runs in the background, and the badge stays.
    Aside,
    Runs,
    /// The machine's task ends with this line.
    Ends,
    /// The machine waits at this line, even if the step also ran lines below it.
    Waits,
}

/// A value that a line reads.
#[derive(Clone, Debug, PartialEq)]
struct Variable {
    name: &'static str,
    /// The value's template. `{}` stands for the text that `read` captures.
    value: &'static str,
    read: Cue,
    /// The state of the world in which the value is no longer true.
    stale: Option<Cue>,
}

impl Listings {
    /// Builds the listings of a setup. On the page, most are empty until [`files::load`] has run.
    pub fn of(setup: &Setup) -> Listings {
        Listings::read(files::all(), setup).unwrap_or_default()
    }

    /// Builds the listings from these files, or names the first wrong line in them.
    fn read(files: &[File], setup: &Setup) -> Result<Listings, String> {
        let world = setup.open();
        let mut listings = parse::listings(files, setup.entry.id, setup, &world.names())?;
        listings.assumptions = setup.assumptions();
        for (node, member) in (0..).map(NodeId).zip(&world.world().protocol().members) {
            if listings.role_of(node).is_some() {
                continue;
            }
            let Some(source) = member.actor.source(node) else { continue };
            let line = |(number, code): (u32, String)| {
                let spellings = listings.spellings.iter();
                let code = spellings.fold(code, |code, (short, long)| code.replace(short, long));
                Line { code, number: Some(number), is_point: true, ..Line::default() }
            };
            let lines: Vec<Line> = source.lines.into_iter().map(line).collect();
            match listings.roles.iter_mut().find(|role| role.lines == lines) {
                Some(role) => role.nodes.push(node),
                None => {
                    listings.roles.push(Listing { lines, ..Listing::new(source.title, vec![node]) })
                }
            }
        }
        Ok(listings)
    }

    pub fn line(&self, id: LineId) -> &Line {
        &self.roles[id.role].lines[id.line]
    }

    /// Returns the index of the role that a machine runs.
    pub fn role_of(&self, node: NodeId) -> Option<usize> {
        self.roles.iter().position(|role| role.nodes.contains(&node))
    }

    /// Finds the main line of a review's mistake, under that review's setup.
    pub fn to_blame(&self, review: &str) -> Option<LineId> {
        self.all_to_blame(review).next()
    }

    /// Lists all lines that count as the mistake in a review.
    pub(crate) fn all_to_blame(&self, lesson: &str) -> impl Iterator<Item = LineId> {
        let blames = self.blames.iter().filter(move |(id, _)| *id == lesson);
        blames.filter_map(|(_, piece)| self.line_with(piece))
    }

    /// Finds the reason why a line is not the mistake in a review.
    pub fn why_clear(&self, lesson: &str, line: LineId) -> Option<MarkAnswer> {
        self.clears.iter().find_map(|(id, piece, reason)| {
            (*id == lesson && self.line_with(piece) == Some(line)).then_some(*reason)
        })
    }

    /// Finds the line with this number in a user's SQL or Python.
    pub fn line_numbered(&self, number: u32) -> Option<LineId> {
        let mut roles = self.roles.iter().enumerate();
        roles.find_map(|(role, listing)| Some(LineId { role, line: listing.numbered(number)? }))
    }

    /// Finds the line that equals `piece`, or else the first that contains it.
    /// `def cancel ... pass` finds the first `pass` below that line, in the same role.
    pub fn line_with(&self, piece: &str) -> Option<LineId> {
        self.roles.iter().enumerate().find_map(|(role, listing)| {
            let mut pieces = piece.split(" ... ");
            let (first, lines) = (pieces.next()?, &listing.lines);
            let below = |from: usize, piece: &str| {
                (from..lines.len()).find(|line| lines[*line].code.contains(piece))
            };
            let start = lines.iter().position(|line| line.code == first).or(below(0, first))?;
            let line = pieces.try_fold(start, |above, piece| below(above + 1, piece))?;
            Some(LineId { role, line })
        })
    }
}

impl Listing {
    fn new(title: Phrase, nodes: Vec<NodeId>) -> Listing {
        Listing {
            title,
            nodes,
            lines: Vec::new(),
            omits: Vec::new(),
            unlisted: Vec::new(),
            forgets: Vec::new(),
        }
    }

    /// Tells whether the role's machines run SQL or Python, and so report their current line themselves.
    fn is_of_a_program(&self) -> bool {
        self.lines.iter().any(|line| line.number.is_some() || !line.stands_for.is_empty())
    }
}

impl Line {
    /// Prints the code with its comment.
    pub fn text(&self, lang: Lang) -> String {
        match self.comment {
            Some(comment) if self.is_java => format!("{}// {}", self.code, comment.say(lang)),
            Some(comment) => format!("{}# {}", self.code, comment.say(lang)),
            None => self.code.replace(SQL_COMMENT.en, SQL_COMMENT.say(lang)),
        }
    }

    /// Tells whether a step can mark the line: it has a cue, represents SQL, or is a non-empty line of a program.
    pub fn can_run(&self) -> bool {
        self.number.is_some() && !self.code.trim().is_empty()
            || !self.cues.is_empty()
            || !self.stands_for.is_empty()
    }
}
