//! The `EVAL` command. The scripts that our locks use are implemented as Rust functions that make the same calls,
//! because a search runs them often, and a browser loads the Lua interpreter only for a user's program.

use super::commands::{self, CommandResult, Invocation};
use super::database::Database;
use super::integer::integer;
use faultline_resp::script::whole;
use faultline_resp::{Bytes, Reply, sha1_hex};

use super::lua;
use super::scripts::{Script, line_of_call};

/// `EVAL script key-count [key ...] [argument ...]`
pub(super) fn eval(database: &mut Database<'_>, call: &Invocation<'_>) -> CommandResult {
    let text = &call.arguments[1];
    let (keys, arguments) = operands(call.arguments)?;
    let Some(script) = Script::recognise(text) else {
        return lua::run(database, text, keys, arguments);
    };
    let mut run = BuiltInRun { text, keys, arguments, database };
    match script {
        Script::CompareAndDelete => run.compare_and_delete(),
        Script::CompareAndExpire => run.compare_and_expire(),
        Script::AcquireWithToken => run.acquire_with_token(),
        Script::Lock => run.lock(false),
        Script::FencedLock => run.lock(true),
        Script::Unlock => run.unlock(),
        Script::Renew => run.renew(),
    }
}

/// Splits the operands of `EVAL` or `EVALSHA` into the script's keys and its arguments.
pub(super) fn operands(arguments: &[Bytes]) -> Result<(&[Bytes], &[Bytes]), Reply> {
    let key_count = integer(&arguments[2])?;
    let Ok(key_count) = usize::try_from(key_count) else {
        return Err(if key_count < 0 { negative_key_count() } else { too_many_keys() });
    };
    arguments[3..].split_at_checked(key_count).ok_or_else(too_many_keys)
}

fn negative_key_count() -> Reply {
    Reply::error("Number of keys can't be negative")
}

fn too_many_keys() -> Reply {
    Reply::error("Number of keys can't be greater than number of args")
}

/// A running built-in script. Keys and arguments that the client left out are treated as nil, as in Lua.
struct BuiltInRun<'a, 'd> {
    text: &'a Bytes,
    keys: &'a [Bytes],
    arguments: &'a [Bytes],
    database: &'a mut Database<'d>,
}

impl BuiltInRun<'_, '_> {
    fn key(&self, number: usize) -> Option<Bytes> {
        self.keys.get(number - 1).cloned()
    }

    fn argument(&self, number: usize) -> Option<Bytes> {
        self.arguments.get(number - 1).cloned()
    }

    fn compare_and_delete(&mut self) -> CommandResult {
        if !self.holds_own_value()? {
            return Ok(Reply::Integer(0));
        }
        self.call(1, &[Some("del".into()), self.key(1)])
    }

    fn compare_and_expire(&mut self) -> CommandResult {
        if !self.holds_own_value()? {
            return Ok(Reply::Integer(0));
        }
        self.call(1, &[Some("pexpire".into()), self.key(1), self.argument(2)])
    }

    fn acquire_with_token(&mut self) -> CommandResult {
        let set = [
            Some("set".into()),
            self.key(1),
            self.argument(1),
            Some("NX".into()),
            Some("PX".into()),
            self.argument(2),
        ];
        if self.call(0, &set)? == Reply::NIL {
            return Ok(Reply::NIL);
        }
        self.number(1, &[Some("incr".into()), self.key(2)])
    }

    fn lock(&mut self, fences: bool) -> CommandResult {
        const NONE: Reply = Reply::Integer(-1);
        let (key, owner) = (self.key(1), self.argument(1));
        if self.call(0, &[Some("exists".into()), key.clone()])? == Reply::Integer(1)
            && self.call(1, &[Some("hexists".into()), key.clone(), owner.clone()])?
                == Reply::Integer(0)
        {
            let left = self.number(2, &[Some("pttl".into()), key])?;
            return Ok(if fences { Reply::Array(vec![left, NONE]) } else { left });
        }
        self.call(3, &[Some("hincrby".into()), key.clone(), owner, Some("1".into())])?;
        self.call(4, &[Some("pexpire".into()), key, self.argument(2)])?;
        if !fences {
            return Ok(Reply::NIL);
        }
        let token = self.number(5, &[Some("incr".into()), self.key(2)])?;
        Ok(Reply::Array(vec![NONE, token]))
    }

    fn unlock(&mut self) -> CommandResult {
        let (key, owner) = (self.key(1), self.argument(1));
        if self.call(0, &[Some("hexists".into()), key.clone(), owner.clone()])? == Reply::Integer(0)
        {
            return Ok(Reply::NIL);
        }
        let left =
            self.call(1, &[Some("hincrby".into()), key.clone(), owner, Some("-1".into())])?;
        if matches!(left, Reply::Integer(1..)) {
            self.call(2, &[Some("pexpire".into()), key, self.argument(2)])?;
            return Ok(Reply::Integer(0));
        }
        self.call(3, &[Some("del".into()), key])?;
        self.call(4, &[Some("publish".into()), self.key(2), Some("0".into())])?;
        Ok(Reply::Integer(1))
    }

    fn renew(&mut self) -> CommandResult {
        let key = self.key(1);
        match self.call(0, &[Some("hexists".into()), key.clone(), self.argument(1)])? {
            Reply::Integer(0) => Ok(Reply::Integer(0)),
            _ => self.call(1, &[Some("pexpire".into()), key, self.argument(2)]),
        }
    }

    /// Evaluates `redis.call("get",KEYS[1]) == ARGV[1]`. In Lua a missing value is `false` and a missing argument is
    /// `nil`, so the two are not equal.
    fn holds_own_value(&mut self) -> Result<bool, Reply> {
        let value = self.call(0, &[Some("get".into()), self.key(1)])?;
        Ok(self.argument(1).is_some_and(|expected| value == Reply::bulk(expected)))
    }

    /// Runs a command like `call`, but rounds an integer reply through a double, as Lua does.
    fn number(&mut self, index: usize, arguments: &[Option<Bytes>]) -> CommandResult {
        Ok(match self.call(index, arguments)? {
            Reply::Integer(number) => Reply::Integer(whole(number as f64)),
            other => other,
        })
    }

    /// Runs the script's `redis.call` number `index`, counted from 0. Adds the script's hash and line to an error.
    fn call(&mut self, index: usize, arguments: &[Option<Bytes>]) -> CommandResult {
        let answer = match arguments.iter().cloned().collect::<Option<Vec<_>>>() {
            Some(arguments) => commands::run(self.database, &arguments),
            None => {
                Err(Reply::error("Lua redis lib command arguments must be strings or integers"))
            }
        };
        answer.map_err(|error| self.located(error, index))
    }

    fn located(&self, error: Reply, index: usize) -> Reply {
        let Reply::Error(text) = error else {
            return error;
        };
        let line = line_of_call(self.text, index);
        let place = format!(" script: {}, on @user_script:{line}.", sha1_hex(self.text));
        Reply::Error([&text, place.as_bytes()].concat().into())
    }
}
