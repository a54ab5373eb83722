//! Reads a protocol's `.listing` file under its settings. `docs/listings.md` has the format.

use faultline_arenas::settings::Value;
use faultline_engine::catalog::Setup;
use faultline_kernel::NodeId;
use faultline_kernel::text::Text;

use super::cue::{Cue, matches};
use super::files::File;
use super::{Line, Listing, Listings, Mark, MarkAnswer, Variable};

/// The first line of a role whose handlers are safe only one at a time, as the simulation runs them.
const SERIAL: Text = Text::new(
    "One handler runs at a time, until it waits",
    "同一时刻只运行一个处理函数，等待时才让出",
);

/// Reads the listing `name` in the setup's arena, if it exists. `names` are the names of the setup's machines.
pub(super) fn listings(
    files: &[File],
    name: &str,
    setup: &Setup,
    names: &[String],
) -> Result<Listings, String> {
    let mut reader = Reader {
        files,
        setup,
        names,
        listings: Listings::default(),
        origin: ("", 0),
        is_java: false,
    };
    if let Some(file) = reader.find(name) {
        reader.file(file, 0)?;
    }
    reader.listings.roles.retain(|role| !role.nodes.is_empty());
    reader.listings.elsewhere.retain(|part| !part.lines.is_empty());
    Ok(reader.listings)
}

struct Reader<'a> {
    files: &'a [File],
    setup: &'a Setup,
    names: &'a [String],
    listings: Listings,
    /// The file and number of the latest line that is not an `@`.
    origin: (&'static str, usize),
    is_java: bool,
}

impl Reader<'_> {
    fn find(&self, name: &str) -> Option<File> {
        let wanted = Some((self.setup.entry.arena.id, name));
        self.files.iter().copied().find(|(name, _)| name.split_once('/') == wanted)
    }

    fn file(&mut self, (name, text): File, indent: usize) -> Result<(), String> {
        let mut conditions: Vec<bool> = Vec::new();
        for (number, line) in (1..).zip(text.lines()) {
            let (word, rest) = first_word(line.trim());
            if word != "@" {
                self.origin = (name, number);
            }
            let read = match word {
                "" | "#" => Some(()),
                "if" | "else" | "end" => self.branch(word, rest, &mut conditions),
                _ if conditions.contains(&false) => Some(()),
                "include" => {
                    let (other, deeper) = first_word(rest);
                    let indent = indent + deeper.parse().unwrap_or(0);
                    self.find(other).map(|file| self.file(file, indent)).transpose()?
                }
                "|" | "!" => self.code(rest, indent, word == "!"),
                "@" => self.annotation(rest),
                _ => self.statement(word, rest),
            };
            read.ok_or_else(|| format!("{name}:{number}: cannot read '{line}'"))?;
        }
        if conditions.is_empty() { Ok(()) } else { Err(format!("{name}: an 'if' has no 'end'")) }
    }

    fn branch(&self, word: &str, condition: &str, open: &mut Vec<bool>) -> Option<()> {
        match (word, condition) {
            ("if", _) => open.push(!open.contains(&false) && self.holds(condition)?),
            ("else", "") => *open.last_mut()? ^= true,
            ("end", "") => _ = open.pop()?,
            _ => return None,
        }
        Some(())
    }

    fn holds(&self, condition: &str) -> Option<bool> {
        holds_in(condition, self.setup, self.is_java)
    }

    fn statement(&mut self, word: &str, rest: &'static str) -> Option<()> {
        let (subject, detail) = first_word(rest);
        match word {
            "role" => {
                let is_meant =
                    |name| subject.split(',').any(|pattern| matches(pattern, name).is_some());
                let nodes =
                    (0..).map(NodeId).zip(self.names).filter(|(_, name)| is_meant(name.as_str()));
                let nodes = nodes.map(|(node, _)| node).collect();
                self.listings.roles.push(Listing::new(bilingual(detail)?.into(), nodes));
            }
            "elsewhere" => {
                let title = bilingual(rest).unwrap_or(Text::new(rest, rest));
                self.listings.elsewhere.push(Listing::new(title.into(), Vec::new()));
            }
            ">" => {
                let line = self.line(rest, 0, self.listings.elsewhere.last()?)?;
                self.listings.elsewhere.last_mut()?.lines.push(Line { is_java: false, ..line });
            }
            "spells" => self.listings.spellings.push(rest.split_once(" => ")?),
            "shows" => {
                for name in rest.split(' ') {
                    let setting = self.setup.settings.iter().find(|setting| setting.name == name);
                    self.listings.settings.push(setting?);
                }
            }
            "blame" => self.listings.blames.push((subject, detail)),
            "clear" | "concede" => {
                let (piece, reason) = detail.split_once(" => ")?;
                let answer =
                    if word == "clear" { MarkAnswer::Innocent } else { MarkAnswer::Conceded };
                self.listings.clears.push((subject, piece, answer(bilingual(reason)?)));
            }
            "language" if rest == "java" => self.is_java = true,
            "serial" => {
                let line = Line { comment: Some(SERIAL), is_java: self.is_java, ..Line::default() };
                self.listings.roles.last_mut()?.lines.push(line);
            }
            "forgets" => {
                let cue = Cue { text: detail.strip_prefix("when ")?, origin: self.origin };
                let names = subject.split(',').map(|name| (name, cue));
                self.listings.roles.last_mut()?.forgets.extend(names);
            }
            "twin" => self.listings.twin = Some(rest),
            "omits" => self.listings.roles.last_mut()?.omits.push(bilingual(rest)?),
            "skips" | "leaves" => {
                let mark = if word == "skips" { Mark::Aside } else { Mark::Ends };
                let cue = Cue { text: rest, origin: self.origin };
                self.listings.roles.last_mut()?.unlisted.push((mark, cue));
            }
            _ => return None,
        }
        Some(())
    }

    fn code(&mut self, text: &'static str, indent: usize, is_point: bool) -> Option<()> {
        let (text, annotation) = text.split_once(" @ ").unwrap_or((text, ""));
        let line = self.line(text, indent, self.listings.roles.last()?)?;
        self.listings.roles.last_mut()?.lines.push(Line { is_point, ..line });
        if annotation.is_empty() { Some(()) } else { self.annotation(annotation) }
    }

    /// Reads the next line of `listing`.
    fn line(&self, text: &'static str, indent: usize, listing: &Listing) -> Option<Line> {
        let (code, comment) = match text.split_once("# ") {
            Some((code, comment)) => (code, Some(bilingual(comment)?)),
            None => (text.trim_end(), None),
        };
        let code = " ".repeat(indent) + &self.filled(code)?;
        let open_before = listing.lines.last().map_or(0, |line| line.open_parentheses);
        let [opened, closed] = ['(', ')'].map(|sign| code.matches(sign).count());
        // The body of a lambda has statements of its own.
        let open_parentheses =
            if code.ends_with('{') { 0 } else { (open_before + opened).saturating_sub(closed) };
        Some(Line { code, comment, is_java: self.is_java, open_parentheses, ..Line::default() })
    }

    /// Replaces each `${…}` by a setting's value, or by one of two texts.
    fn filled(&self, code: &str) -> Option<String> {
        let Some((before, rest)) = code.split_once("${") else { return Some(code.into()) };
        let (gap, after) = rest.split_once('}')?;
        let filling = if let Some((condition, texts)) = gap.split_once('?') {
            let (then, otherwise) = texts.split_once('|').unwrap_or((texts, ""));
            if self.holds(condition)? { then } else { otherwise }.into()
        } else {
            match self.setup.settings.get(gap.trim_end_matches(":ms"))? {
                Value::Time(span) => {
                    decimal(span.as_us(), if gap.ends_with(":ms") { 3 } else { 6 })
                }
                value => value.to_string(),
            }
        };
        Some([before, &filling, &self.filled(after)?].concat())
    }

    fn annotation(&mut self, text: &'static str) -> Option<()> {
        let cue = |text| Cue { text, origin: self.origin };
        let line = self.listings.roles.last_mut()?.lines.last_mut()?;
        let (word, rest) = text.split_once(' ')?;
        match word {
            "aside" => line.cues.push((Mark::Aside, cue(rest))),
            "runs" => line.cues.push((Mark::Runs, cue(rest))),
            "ends" => line.cues.push((Mark::Ends, cue(rest))),
            "waits" => line.cues.push((Mark::Waits, cue(rest))),
            "sql" => {
                line.stands_for =
                    rest.split(' ').map(|number| number.parse().ok()).collect::<Option<_>>()?
            }
            "while" => line.invariant = Some(cue(rest)),
            "reads" => {
                let (name, rest) = rest.split_once(" = ")?;
                let (value, read) = rest.split_once(" when ")?;
                line.variables.push(Variable { name, value, read: cue(read), stale: None });
            }
            "stale" => line.variables.last_mut()?.stale = Some(cue(rest)),
            _ => return None,
        }
        Some(())
    }
}

/// Evaluates a condition such as `fencing=on release!=delete protocol=redis,redlock`.
/// Returns `None` if a value is not valid for its switch.
pub(crate) fn condition_holds(condition: &str, setup: &Setup) -> Option<bool> {
    holds_in(condition, setup, false)
}

fn holds_in(condition: &str, setup: &Setup, is_java: bool) -> Option<bool> {
    let settings = &setup.settings;
    condition.split(' ').try_fold(true, |so_far, term| {
        let (left, values) = term.split_once('=')?;
        let name = left.trim_end_matches('!');
        let mut is_among = false;
        for value in values.split(',') {
            is_among |= name == "protocol" && value == setup.entry.id;
            is_among |= (name, value) == ("language", "java") && is_java;
            if settings.offers(name) {
                let mut wanted = settings.clone();
                wanted.set(name, value).ok()?;
                is_among |= wanted.get(name) == settings.get(name);
            }
        }
        Some(so_far && is_among == (name == left))
    })
}

pub(crate) fn first_word(text: &str) -> (&str, &str) {
    text.split_once(' ').unwrap_or((text, ""))
}

pub(crate) fn bilingual(text: &'static str) -> Option<Text> {
    text.trim().split_once(" // ").map(|(english, chinese)| Text::new(english, chinese))
}

/// Prints `number / 10^digits` without trailing zeros.
fn decimal(number: u64, digits: usize) -> String {
    let unit = 10_u64.pow(digits as u32);
    let text = format!("{}.{:0digits$}", number / unit, number % unit);
    text.trim_end_matches('0').trim_end_matches('.').into()
}
