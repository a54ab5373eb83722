//! The texts that stand in for values that are not computed, such as `‹line 11, 1, 70›`: a line, and its inputs.

use serde::{Deserialize, Serialize};

use super::{Action, Datum, Expr, Op, Place, Recipe, Shared};

const OPENING: &str = "‹line ";
const EMPTY_TEXT: &str = "\"\"";
const UUID: &str = "uuid-";

/// The facts that the model has about an expression that it does not compute.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Formula {
    /// The line, and the SQL too if that line has another value for the column.
    pub label: String,
    pub sql: String,
    /// For each input, whether it is a number or a boolean.
    pub numeric: Vec<bool>,
    /// The largest parts that can be computed. Together they cover every use of an input.
    pub terms: Vec<Term>,
    /// The sorted keys, if the value is a JSON object.
    pub keys: Option<Vec<String>>,
}

/// A part of a formula that can be computed. Its variables are the formula's inputs.
#[derive(Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Term {
    pub value: Expr,
    /// The keys and positions under which it is stored as it is. `None` inside any other function.
    pub path: Option<String>,
    /// Whether it gets a type that is not modelled, such as `FLOAT`.
    pub may_round: bool,
}

impl Formula {
    pub fn stand_in(&self, inputs: &[Datum]) -> Datum {
        let mut text = format!("{OPENING}{}", self.label);
        let special = if self.only_text().is_some() { "\\‹›" } else { "\\‹›," };
        for input in inputs {
            text += ", ";
            text += &write_input(input, special);
        }
        Datum::Text(text + "›")
    }

    /// Finds the only input that is not a number, if there is exactly one.
    /// Its commas are not escaped: they are unambiguous, and released fingerprints have no such escapes.
    fn only_text(&self) -> Option<usize> {
        let first = self.numeric.iter().position(|is_number| !is_number)?;
        (!self.numeric[first + 1..].contains(&false)).then_some(first)
    }

    /// Reads the inputs back from a stand-in; times become texts. `None` if this formula cannot have made it.
    pub(super) fn inputs_of(&self, value: &Datum) -> Option<Vec<Datum>> {
        let Datum::Text(text) = value else { return None };
        let pieces = split(inside(text)?.strip_prefix(&self.label)?)?;
        let ["", pieces @ ..] = &pieces[..] else { return None };
        let mut pieces: Vec<String> = pieces.iter().map(|piece| (*piece).to_owned()).collect();
        if let Some(text) = self.only_text() {
            while pieces.len() > self.numeric.len() {
                let rest = pieces.remove(text + 1);
                pieces[text].extend([",", &rest]);
            }
        }
        if pieces.len() != self.numeric.len() {
            return None;
        }
        let typed = pieces.iter().zip(&self.numeric);
        typed.map(|(piece, is_number)| read_input(piece.strip_prefix(' ')?, *is_number)).collect()
    }
}

fn inside(stand_in: &str) -> Option<&str> {
    stand_in.strip_prefix(OPENING)?.strip_suffix('›')
}

/// Splits at the commas that are neither escaped nor in an inner stand-in. `None` if the brackets do not match.
fn split(list: &str) -> Option<Vec<&str>> {
    let (mut depth, mut is_escaped) = (Some(0_usize), false);
    let is_break = |letter: char| {
        match letter {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = true,
            '‹' => depth = depth.map(|depth| depth + 1),
            '›' => depth = depth.and_then(|depth| depth.checked_sub(1)),
            _ => return letter == ',' && depth == Some(0),
        }
        false
    };
    let pieces = list.split(is_break).collect();
    (depth == Some(0)).then_some(pieces)
}

/// Writes an input, with a backslash before each `special` character of a text.
fn write_input(input: &Datum, special: &str) -> String {
    match input {
        Datum::Null => String::new(),
        Datum::Bool(truth) => u8::from(*truth).to_string(),
        Datum::Text(text) if text.is_empty() => EMPTY_TEXT.to_owned(),
        Datum::Text(text) if inside(text).and_then(split).is_some() => text.clone(),
        Datum::Text(text) => {
            let is_ambiguous = text == EMPTY_TEXT || text.starts_with(UUID);
            let mut escaped = String::from(if is_ambiguous { "\\" } else { "" });
            for letter in text.chars() {
                escaped.extend(special.contains(letter).then_some('\\'));
                escaped.push(letter);
            }
            escaped
        }
        _ => input.aged().to_string().replace(['\'', ','], ""),
    }
}

fn read_input(piece: &str, is_number: bool) -> Option<Datum> {
    Some(match piece {
        "" => Datum::Null,
        EMPTY_TEXT => Datum::Text(String::new()),
        _ if piece.starts_with(OPENING) => Datum::Text(piece.to_owned()),
        _ if is_number => Datum::Number(super::Decimal::parse(piece)?),
        _ if let Some(numbers) = piece.strip_prefix(UUID) => {
            let (session, nth) = numbers.split_once('-')?;
            Datum::Uuid(session.parse::<u32>().ok()?.wrapping_sub(1), nth.parse().ok()?)
        }
        _ => {
            let (mut text, mut letters) = (String::new(), piece.chars());
            while let Some(letter) = letters.next() {
                text.push(if letter == '\\' { letters.next()? } else { letter });
            }
            Datum::Text(text)
        }
    })
}

impl Datum {
    /// Tells whether the value is a stand-in, or a text that was joined with one.
    pub(crate) fn has_stand_in(&self) -> bool {
        matches!(self, Datum::Text(text) if text.contains(OPENING))
    }

    /// Tells whether the value is a stand-in that may have a random UUID among its inputs.
    pub(super) fn hides_uuid(&self) -> bool {
        matches!(self, Datum::Text(text) if text.contains(UUID) && inside(text).is_some())
    }
}

impl Action {
    /// Lists the values that are not computed, each after the column that gets it.
    pub fn formulas(&self) -> Vec<(Place, Shared<Formula>)> {
        let formula = |(value, place): (&Expr, Option<Place>)| match value {
            Expr::Apply(Op::StandIn(formula), _) => Some((place?, formula.clone())),
            _ => None,
        };
        self.expressions().into_iter().filter_map(formula).collect()
    }
}

impl Recipe {
    /// Lists the formulas of all calls, without repeats.
    pub fn formulas(&self) -> Vec<(Place, Shared<Formula>)> {
        let mut all = Vec::new();
        for formula in self.commands().flat_map(|command| command.action.formulas()) {
            if !all.contains(&formula) {
                all.push(formula);
            }
        }
        all
    }
}
