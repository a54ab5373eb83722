//! Runs scripts in Lua 5.1, as Redis 7.0 does. `prelude.lua` defines the globals that they see.

mod meter;

use std::cell::RefCell;
use std::rc::Rc;

use faultline_resp::script::{DecodedServer, Next, Task, size, whole};
use faultline_resp::{Bytes, Reply, one_line, sha1_hex};
use omnilua::{Function, Lua, LuaString, LuaVersion, Result, Table, Value, Variadic};

use meter::{Meter, exceeds};

const PRICES: &str = include_str!("prices.lua");
const PRELUDE: &str = include_str!("prelude.lua");

/// The key under which the Lua registry keeps the original `string.format`, before `prices.lua` wraps it.
const FORMAT: &str = "format";

/// How deeply the tables of a result may be nested.
const DEEPEST: usize = 10;

/// The source of replies to a script's commands: first the replies recorded in its task, then the server.
type Replies<'a> = RefCell<&'a mut DecodedServer<'a>>;

/// Runs a script from its start to its end, or to the first command that gets no reply.
pub fn run(task: &Task, ask: &mut DecodedServer<'_>) -> Next {
    let mut earlier = task.replies.iter().cloned();
    let mut ask = |command: &[Bytes]| earlier.next().or_else(|| ask(command));
    let replies: Replies<'_> = RefCell::new(&mut ask);
    let run = || {
        let lua = Lua::try_new_versioned(LuaVersion::V51)?;
        let (meter, _probes) = Meter::install(&lua, &task.text)?;
        let ended = lua.scope(|scope| {
            let [call, pcall] = [true, false].map(|raises| {
                let (meter, replies) = (&meter, &replies);
                scope.create_function(&lua, move |lua, words: Variadic<Value>| {
                    call(lua, meter, replies, &words, raises)
                })
            });
            interpret(&lua, &meter, task, [call?, pcall?])
        });
        meter.stopped_for().map_or_else(|| ended.map(Next::Ends), Ok)
    };
    run().unwrap_or_else(|error| {
        Next::Ends(Reply::error(format!("Faultline cannot run this script: {error}")))
    })
}

fn interpret(lua: &Lua, meter: &Rc<Meter>, task: &Task, callers: [Function; 2]) -> Result<Reply> {
    meter.pass(lua, task.text.len())?;
    let script = match lua.load(&task.text[..]).set_name("@user_script").into_function() {
        Ok(script) => script,
        Err(error) => {
            return Ok(Reply::error(format!("Error compiling script (new function): {error}")));
        }
    };
    set_prices(lua, meter)?;
    let start = prelude(lua, meter, callers)?;
    meter.begin(lua)?;
    let [keys, arguments] = [&task.keys, &task.arguments].map(|all| {
        let all = Reply::texts(all);
        meter.pass(lua, size(&all)).and_then(|()| value(lua, meter, &all))
    });
    match start.call((script, keys?, arguments?))? {
        (false, Value::Table(problem)) => located(task, &problem),
        (_, result) => reply(lua, meter, &result, DEEPEST),
    }
}

/// Runs `prices.lua`, which makes Lua's library functions charge their work to `meter`.
fn set_prices(lua: &Lua, meter: &Rc<Meter>) -> Result<()> {
    let string: Table = lua.globals().raw_get("string")?;
    lua.set_named_registry_value(FORMAT, string.raw_get::<_, Function>("format")?)?;
    let [spending, reserving] = [meter; 2].map(Rc::clone);
    let spend = lua.create_function(move |lua, steps: f64| spending.spend(lua, steps as u64))?;
    let reserve = lua.create_function(move |lua, bytes: f64| reserving.reserve(lua, bytes))?;
    let exceed = abort_function(lua, meter, exceeds)?;
    let compiling = Rc::clone(meter);
    let compile =
        lua.create_function(move |lua, text: LuaString| compiling.compile(lua, &text.as_bytes()?))?;
    let given = Variadic::from(vec![spend, reserve, exceed, compile]);
    lua.load(PRICES).set_name("=redis").into_function()?.call(given)
}

/// Sets up the globals, and returns a Lua function that runs a script in that environment.
fn prelude(lua: &Lua, meter: &Rc<Meter>, [call, pcall]: [Function; 2]) -> Result<Function> {
    let hash = lua.create_function(|_, text: LuaString| Ok(sha1_hex(&text.as_bytes()?)))?;
    let given = vec![call, pcall, hash, abort_function(lua, meter, Reply::not_modelled)?];
    lua.load(PRELUDE).set_name("=redis").into_function()?.call(Variadic::from(given))
}

/// Creates a Lua function that aborts the script with the error reply that `gap` builds from the function's argument.
fn abort_function(lua: &Lua, meter: &Rc<Meter>, gap: fn(&str) -> Reply) -> Result<Function> {
    let meter = Rc::clone(meter);
    lua.create_function(move |lua, what: LuaString| {
        meter.stop::<()>(lua, Next::Ends(gap(&String::from_utf8_lossy(&what.as_bytes()?))))
    })
}

/// Builds an error reply from the message and line that the prelude's `locate` found, and adds the script's hash.
fn located(task: &Task, problem: &Table) -> Result<Reply> {
    let text: LuaString = problem.raw_get("err")?;
    let line: Option<i64> = problem.raw_get("line")?;
    let line = line.map(|line| format!(", on @user_script:{line}.")).unwrap_or_default();
    let place = format!(" script: {}{line}", sha1_hex(&task.text));
    Ok(Reply::Error(one_line(&[&text.as_bytes()?[..], place.as_bytes()].concat())))
}

/// Runs `redis.call`, which raises errors, or `redis.pcall`.
fn call(
    lua: &Lua,
    meter: &Meter,
    replies: &Replies<'_>,
    words: &[Value],
    raises: bool,
) -> Result<Value> {
    let words = words.iter().map(|value| word(lua, meter, value));
    let answer = match words.collect::<Result<Option<Vec<_>>>>()? {
        None => Reply::error("Lua redis lib command arguments must be strings or integers"),
        Some(command) if command.is_empty() => {
            Reply::error("Please specify at least one argument for this redis lib call")
        }
        Some(command) => match replies.borrow_mut()(&command) {
            Some(reply) => reply,
            None => return meter.stop(lua, Next::Asks(command)),
        },
    };
    meter.pass(lua, size(&answer))?;
    let value = value(lua, meter, &answer)?;
    if raises && answer.is_error() {
        return lua.globals().raw_get::<_, Function>("error")?.call(value);
    }
    Ok(value)
}

/// Converts a Lua value to an argument of a command. Returns `None` unless it is a string or a number.
fn word(lua: &Lua, meter: &Meter, value: &Value) -> Result<Option<Bytes>> {
    let word: Bytes = match value {
        Value::String(text) => text.as_bytes()?.into(),
        Value::Integer(number) => (*number).into(),
        // Redis keeps all digits of a number.
        Value::Number(number) => {
            let format: Function = lua.named_registry_value(FORMAT)?;
            format.call::<_, String>(("%.17g", *number))?.into()
        }
        _ => return Ok(None),
    };
    meter.pass(lua, word.len())?;
    Ok(Some(word))
}

fn value(lua: &Lua, meter: &Meter, reply: &Reply) -> Result<Value> {
    let field = |name: &str, text: &Bytes| -> Result<Value> {
        let table = lua.create_table()?;
        table.raw_set(name, lua.create_string(&text[..])?)?;
        Ok(Value::Table(table))
    };
    Ok(match reply {
        Reply::Status(text) => field("ok", text)?,
        Reply::Error(text) => field("err", text)?,
        Reply::Integer(number) => Value::Number(*number as f64),
        Reply::Bulk(Some(text)) => Value::String(lua.create_string(&text[..])?),
        Reply::Bulk(None) | Reply::NoArray => Value::Boolean(false),
        Reply::Array(items) => {
            let table = lua.create_table()?;
            for (at, item) in (1_i64..).zip(items) {
                table.raw_set(at, value(lua, meter, item)?)?;
                meter.measure()?;
            }
            Value::Table(table)
        }
    })
}

/// Converts a script's result to a reply. A table that appears several times is charged to `meter` each time.
fn reply(lua: &Lua, meter: &Meter, value: &Value, depth: usize) -> Result<Reply> {
    let bytes = |text: &LuaString| {
        let bytes = text.as_bytes()?;
        meter.pass(lua, bytes.len()).map(|()| bytes)
    };
    meter.pass(lua, 0)?;
    Ok(match value {
        Value::String(text) => Reply::bulk(bytes(text)?),
        Value::Boolean(true) => Reply::Integer(1),
        Value::Integer(number) => Reply::Integer(*number),
        Value::Number(number) => Reply::Integer(whole(*number)),
        Value::Table(table) => {
            for (name, make) in [("err", Reply::Error as fn(Bytes) -> Reply), ("ok", Reply::Status)]
            {
                if let Value::String(text) = table.raw_get::<_, Value>(name)? {
                    return Ok(make(one_line(&bytes(&text)?)));
                }
            }
            let Some(depth) = depth.checked_sub(1) else {
                let gap = exceeds(&format!("returns tables nested over {DEEPEST} deep"));
                return meter.stop(lua, Next::Ends(gap));
            };
            let mut items = Vec::new();
            for at in 1_i64.. {
                match table.raw_get::<_, Value>(at)? {
                    Value::Nil => break,
                    item => items.push(reply(lua, meter, &item, depth)?),
                }
            }
            Reply::Array(items)
        }
        _ => Reply::NIL,
    })
}
