//! Puts placeholders into a step of a program: its call, and what it returned or raised.

use faultline_python_calls::{Call, Data, Ending, Paused};

use super::hide_http;
use super::placeholders::{Placeholders, map_enclosed, rewrite};

/// The marks around Lua's comments and strings.
const LUA_TEXTS: [(&str, &str); 6] =
    [("--[[", "]]"), ("--", "\n"), ("[[", "]]"), ("[=[", "]=]"), ("\"", "\""), ("'", "'")];

/// Returns the step without its variables and printed output, and with placeholders for its foreign values.
pub(super) fn step(paused: Paused, placeholders: &mut Placeholders) -> Paused {
    let Paused { mut call, line, state, mut ended, .. } = paused;
    match &mut ended {
        Some(Ending::Returned(result)) => value(result, placeholders),
        Some(Ending::Raised { error, .. }) => {
            if let Some((class, message)) = error.split_once(": ") {
                *error = format!("{class}: {}", text(message, placeholders));
            }
        }
        None => {}
    }
    for argument in call.iter_mut().flat_map(|Call { arguments, .. }| arguments) {
        match argument {
            Data::List(item) => start(item, placeholders),
            // A gap's explanation is ours, except for what it quotes.
            Data::Str(gap) => {
                if let Some((before, rest)) = gap.split_once('“')
                    && let Some((quoted, after)) = rest.rsplit_once('”')
                {
                    *gap = format!("{before}“{}”{after}", text(quoted, placeholders));
                }
            }
            other => value(other, placeholders),
        }
    }
    Paused { call, line, state, ended, variables: Vec::new(), printed: String::new() }
}

/// Hides the values in a list that begins with its kind, such as `redis` or `charge`.
fn start(item: &mut Vec<Data>, placeholders: &mut Placeholders) {
    let values = match &mut item[..] {
        [Data::Str(kind), ..] if kind == "http" => return hide_http::request(item, placeholders),
        [Data::Str(kind), _, address, _, Data::Str(command), words @ ..]
            if kind == "redis" && command.bytes().all(|byte| byte.is_ascii_alphabetic()) =>
        {
            value(address, placeholders);
            match words {
                [script, operands @ ..] if command == "EVAL" => {
                    rewrite(script, |script| lua(script, placeholders));
                    operands
                }
                _ => words,
            }
        }
        [_, values @ ..] => values,
        [] => return,
    };
    values.iter_mut().for_each(|data| value(data, placeholders));
}

fn lua(script: &[u8], placeholders: &mut Placeholders) -> Vec<u8> {
    map_enclosed(script, &LUA_TEXTS, |[open, inside, close], _| {
        [open, &placeholders.hide(inside), close].concat()
    })
}

fn value(data: &mut Data, placeholders: &mut Placeholders) {
    match data {
        Data::List(items) => items.iter_mut().for_each(|item| value(item, placeholders)),
        _ => rewrite(data, |bytes| placeholders.hide(bytes)),
    }
}

fn text(text: &str, placeholders: &mut Placeholders) -> String {
    String::from_utf8_lossy(&placeholders.hide(text.as_bytes())).into()
}
