//! Reads moves, such as `play until quiet` or `+1s crash redis`.

use faultline_kernel::{Action, Span};

use super::error::{ErrorKind, ScriptError, Want};
use super::phrase::{ParsedInstructions, Phrase};
use crate::run::instruction::{Instruction, Move, Until};
use crate::run::timeline::MOST_STEPS;

/// Parses a line into one move, or into two if it changes both directions of a link.
pub(super) fn move_line(mut phrase: Phrase<'_, '_>) -> Result<Vec<Move>, ScriptError> {
    if phrase.words.take_if("play") {
        let until = until(&mut phrase)?;
        phrase.words.end()?;
        return Ok(vec![Move::Play(until)]);
    }
    let Some(wait) = phrase.words.peek_text().strip_prefix('+') else {
        return if phrase.words.peek_text() == "elapse" && phrase.words.left() > 1 {
            elapse(phrase)
        } else {
            Ok(given(Span::ZERO, phrase.instruction()?))
        };
    };
    let wait = wait.parse().map_err(|why| phrase.words.fail(ErrorKind::Time(why)))?;
    phrase.words.take();
    Ok(given(wait, phrase.instruction()?))
}

fn given(wait: Span, parsed: ParsedInstructions) -> Vec<Move> {
    let lasts = parsed.lasts;
    let waits = std::iter::once(wait).chain(std::iter::repeat(Span::ZERO));
    let give = |(wait, instruction)| Move::Give { wait, instruction, lasts };
    waits.zip(parsed.instructions).map(give).collect()
}

/// Reads `elapse 10s`.
fn elapse(mut phrase: Phrase<'_, '_>) -> Result<Vec<Move>, ScriptError> {
    phrase.words.take();
    let wait = phrase.span()?;
    phrase.words.end()?;
    Ok(vec![Move::Give { wait, instruction: Instruction::Do(Action::Elapse), lasts: None }])
}

/// Reads `30s`, `12 steps`, `until 60s`, `until worker-a acquires #2` or `until quiet`.
fn until(phrase: &mut Phrase<'_, '_>) -> Result<Until, ScriptError> {
    let starts_with_digit = |text: &str| text.starts_with(|c: char| c.is_ascii_digit() || c == '-');
    if phrase.words.take_if("until") {
        return match phrase.words.peek_text() {
            "" => Err(phrase.words.expected(Want::Until)),
            "quiet" if phrase.words.left() == 1 => {
                phrase.words.take();
                Ok(Until::Quiet)
            }
            text if starts_with_digit(text) => phrase.span().map(Until::Time),
            _ => phrase.anchor().map(Until::Happens),
        };
    }
    let text = phrase.words.peek_text();
    if !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit()) {
        let steps = phrase.number(1, MOST_STEPS as u64)?;
        if !phrase.words.take_if("steps") && !phrase.words.take_if("step") {
            return Err(phrase.words.expected(Want::Until));
        }
        return Ok(Until::Steps(u32::try_from(steps).unwrap_or(u32::MAX)));
    }
    if starts_with_digit(text) {
        phrase.span().map(Until::For)
    } else {
        Err(phrase.words.expected(Want::Until))
    }
}
