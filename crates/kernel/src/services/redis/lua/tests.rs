//! Tests that a script can neither catch a "not modelled" error nor use unlimited time or memory.

use super::super::{Calendar, Keyspace, Reply, Request};

fn eval(script: &str) -> Reply {
    Keyspace::default().execute(&mut Calendar::default(), &Request::new(["EVAL", script, "0"]))
}

#[track_caller]
fn assert_gaps(why: &str, scripts: &[&str]) {
    for script in scripts {
        let reply = eval(script);
        assert!(reply.gap().is_some_and(|gap| gap.contains(why)), "{script}: {reply}");
    }
}

#[test]
fn no_script_can_catch_a_gap() {
    assert_gaps("'zadd'", &["redis.pcall('zadd', 'z', 1, 'a')", "pcall(redis.call, 'zadd', 'z')"]);
    assert_gaps("'cjson.encode'", &["pcall(function() return cjson.encode({}) end)"]);
    assert_gaps("'math.random'", &["xpcall(function() math.random() end, function() end)"]);
    assert_gaps("'redis.setresp'", &["if redis.setresp then return 3 end"]);
    assert_gaps("'zadd'", &["pcall(loadstring('redis.call(...)'), 'zadd')"]);
    assert_gaps("'#! in a script'", &["#!lua\nreturn 1"]);
}

#[test]
fn ordinary_errors_are_no_gaps() {
    for script in ["return foo", "error('no')", "redis.call('get')", "return (", "('x'):rep()"] {
        let reply = eval(script);
        assert!(reply.is_error() && reply.gap().is_none(), "{script}: {reply}");
    }
}

#[test]
#[ignore = "thorough"]
fn instructions_count_and_cost_more_with_long_strings() {
    let scripts = [
        "while true do pcall(function() while true do end end) end",
        "local s = ('a'):rep(1e6) while true do s:upper() end",
        "local s = (' '):rep(1e6) .. '1' local n = 0 for i = 1, 1e4 do n = i end return s + n",
    ];
    assert_gaps("5,000,000 steps", &scripts);
}

#[test]
fn the_work_of_the_library_counts() {
    let scripts = [
        "return ('a'):rep(40):find(('a*'):rep(40) .. 'b')",
        "while true do pcall(string.find, 'aaab', 'a*a*b[') end",
        "return (''):rep(2 ^ 30)",
        "table.insert({}, -2 ^ 30, 1)",
        "local t = {} for i = 1, 5000 do t[i] = -i end while true do table.sort(t) end",
        "local s, t = ('x'):rep(1e6), {} for i = 1, 1e4 do t[i] = s end return #table.concat(t)",
    ];
    assert_gaps("5,000,000 steps", &scripts);
    assert_gaps("a pattern", &["return ('('):rep(1e5):find('%b()')"]);
}

#[test]
#[ignore = "thorough"]
fn commands_count() {
    assert_gaps("5,000,000 steps", &["while not redis.call('get', 'a') do end"]);
    let reads = "redis.call('set', 'a', ('x'):rep(15e5)) return redis.call('mget', 'a', 'a', 'a')";
    assert_gaps("reads over 4 MB", &[reads]);
    let pushes = "local t = {} for i = 1, 200 do t[i] = '' end
        while true do redis.call('rpush', 'l', unpack(t)) end";
    assert_gaps("large values", &[pushes]);
}

#[test]
#[ignore = "thorough"]
fn a_script_runs_thousands_of_commands() {
    for command in [
        "'incr', 'n'",
        "'set', 'order:' .. i, i, 'px', 30000",
        "'rpush', 'l', i",
        "'hset', 'h', 'order:' .. i, i",
        "'sadd', 's', string.format('order:%d', i)",
    ] {
        let script = format!("for i = 1, 1000 do redis.call({command}) end return 1");
        assert_eq!(eval(&script), Reply::Integer(1), "{command}");
    }
    let script = "for i, key in ipairs(KEYS) do redis.call('set', key, ARGV[i]) end return 1";
    let operands = (0..2000).map(|number| format!("lock:order:{number}"));
    let request =
        Request::new(["EVAL", script, "1000"].map(String::from).into_iter().chain(operands));
    assert_eq!(Keyspace::default().execute(&mut Calendar::default(), &request), Reply::Integer(1));
    let counts = "for i = 1, 4999 do redis.call('incr', 'n') end return redis.call('incr', 'n')";
    // The second evaluation takes its first commands from the cache.
    assert_eq!([eval(counts), eval(counts)], [5000; 2].map(Reply::Integer));
}

#[test]
#[ignore = "thorough"]
fn loaded_code_and_its_compiling_count() {
    let scripts = [
        "loadstring('while true do end')()",
        "while true do loadstring('return 1') end",
        "load(function() return ' ' end)",
        "loadstring('return ' .. ('a or '):rep(1e5) .. 'a')",
    ];
    assert_gaps("5,000,000 steps", &scripts);
    let chain = "return #loadstring('local s = ... return s' .. ('..s'):rep(190))(('x'):rep(1e6))";
    assert_gaps("KB of memory", &[chain]);
}

#[test]
fn a_result_counts_each_time_that_it_holds_a_table() {
    assert_gaps("10 deep", &["local t = {} for i = 1, 10 do t[i] = t end return t"]);
    let shared = "local t = {} for i = 1, 9 do t = { t, t, t, t, t, t, t, t, t, t } end return t";
    assert_gaps("5,000,000 steps", &[shared]);
}

#[test]
fn memory_is_refused_before_it_is_taken() {
    let chain = format!("local s = ('x'):rep(1e6) return #({})", ["s"; 190].join(" .. "));
    let scripts = [
        "local s = 'x' while true do s = s .. s end",
        &chain,
        "return ('x'):rep(2 ^ 40)",
        "local s, t = ('x'):rep(1e5), {} for i = 1, 100 do t[i] = s end return #table.concat(t)",
        "local s = ('x'):rep(1e5) return #s:gsub('.', function() return s end)",
        "local s = ('x'):rep(1e5) return #s:gsub('.', { x = s })",
        "local s = ('x'):rep(1e5) return #s:gsub('.', s)",
        "local s = ('x'):rep(1e5) return #s:gsub('.+', ('%0'):rep(1e4))",
    ];
    assert_gaps("KB of memory", &scripts);
}

#[test]
fn the_stack_is_bounded() {
    let recursions = [
        "local function f() return 1 + f() end return f()",
        "return setmetatable({}, { __index = function(t, key) return t[key] end })[1]",
    ];
    assert_gaps("stack overflow", &recursions);
    assert_gaps("250 values", &["local function f(...) f(1, 2, 3, ...) end f()"]);
}

#[test]
fn a_busy_script_of_ordinary_size_runs() {
    let script = "local names = {}
        for i = 1, 200 do table.insert(names, string.format('order:%d', i)) end
        for i = 1, 10 do redis.call('set', names[i], i) end
        return { #table.concat(names, ','), redis.call('del', unpack(names)) }";
    assert_eq!(eval(script), Reply::Array(vec![Reply::Integer(1891), Reply::Integer(10)]));
}

#[test]
fn a_long_run_is_repeated_only_while_its_replies_are_the_same() {
    let script = "for i = 1, 50 do redis.call('incr', 'n') end return redis.call('incr', 'm')";
    let mut keys = Keyspace::default();
    let mut run = |request| keys.execute(&mut Calendar::default(), &request);
    assert_eq!(eval(script), Reply::Integer(1));
    assert_eq!(run(Request::new(["EVAL", script, "0"])), Reply::Integer(1));
    assert_eq!(run(Request::new(["DECRBY", "n", "50"])), Reply::Integer(0));
    assert_eq!(run(Request::new(["EVAL", script, "0"])), Reply::Integer(2));
    assert_eq!(run(Request::new(["INCR", "n"])), Reply::Integer(51));
}
