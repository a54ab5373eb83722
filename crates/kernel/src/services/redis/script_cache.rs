//! `SCRIPT LOAD` and `EVALSHA`: a client sends a script once, and from then on only its SHA1.

use faultline_resp::{Bytes, Reply, sha1_hex};
use litemap::LiteMap;

use super::commands::{CommandResult, Invocation};
use super::connection::unknown_subcommand;
use super::database::Database;
use super::eval;
use super::lua;
use super::request::Request;
use super::scripts::Script;

/// The scripts that a server was sent, by their SHA1. A restart forgets them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ScriptCache(LiteMap<Bytes, Bytes>);

impl ScriptCache {
    /// Caches the script of an `EVAL` or `SCRIPT LOAD`, and rewrites an `EVALSHA` of a cached script as `EVAL`. Returns
    /// every other request unchanged.
    pub fn resolve(&mut self, request: &Request) -> Request {
        let arguments = request.arguments();
        if let Some(text) = script_to_cache(arguments) {
            let name = sha1_hex(text).into();
            if !self.0.contains_key(&name) && is_script(text).is_ok() {
                self.0.insert(name, text.clone());
            }
        }
        match arguments {
            [name, sha1, count, operands @ ..] if name.eq_ignore_ascii_case(b"EVALSHA") => {
                let text = self.0.get(sha1.to_ascii_lowercase().as_slice()).cloned();
                let eval = |text| [&["EVAL".into(), text, count.clone()], operands].concat();
                text.map_or_else(|| request.clone(), |text| Request::new(eval(text)))
            }
            _ => request.clone(),
        }
    }
}

/// Returns the script of an `EVAL` or `SCRIPT LOAD`, unless Redis would reject the request before compiling it.
fn script_to_cache(arguments: &[Bytes]) -> Option<&Bytes> {
    match arguments {
        [name, text, _, ..] if name.eq_ignore_ascii_case(b"EVAL") => {
            eval::operands(arguments).ok().map(|_| text)
        }
        [name, load, text] if name.eq_ignore_ascii_case(b"SCRIPT") => {
            load.eq_ignore_ascii_case(b"LOAD").then_some(text)
        }
        _ => None,
    }
}

fn is_script(text: &Bytes) -> Result<(), Reply> {
    if Script::recognise(text).is_some() { Ok(()) } else { lua::compile(text) }
}

/// Handles `EVALSHA sha1 key-count [key ...] [argument ...]` for a script that is not in the cache.
pub(super) fn evalsha(_: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    if call.arguments[1].len() == 40 {
        eval::operands(call.arguments)?;
    }
    Err(Reply::Error("NOSCRIPT No matching script. Please use EVAL.".into()))
}

/// `SCRIPT LOAD script`
pub(super) fn script(_: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let subcommand = &call.arguments[1];
    match &call.arguments[2..] {
        _ if !subcommand.eq_ignore_ascii_case(b"LOAD") => {
            let known = ["debug", "exists", "flush", "help", "kill"];
            Err(unknown_subcommand("SCRIPT", subcommand, &known))
        }
        [text] => is_script(text).map(|()| Reply::bulk(sha1_hex(text))),
        _ => Err(Reply::wrong_arity("script|load")),
    }
}
