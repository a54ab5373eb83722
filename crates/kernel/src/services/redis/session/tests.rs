//! Tests with two clients. Apart from "not modelled" errors, the expected replies are those of `redis-server` 7.0.15.

use super::super::Calendar;
use super::*;

#[derive(Default)]
struct World {
    keyspace: Keyspace,
    calendar: Calendar,
    sessions: [Session; 2],
}

impl World {
    fn ask(&mut self, client: usize, db: u8, request: &Request) -> Reply {
        let Self { keyspace, calendar, sessions } = self;
        let (reply, effects) = sessions[client].perform(db, keyspace, calendar, request);
        sessions[1 - client].notice(&effects);
        reply
    }

    /// Plays lines such as `b1 GET k -> (nil)`: the client, its database, a request and perhaps the reply.
    #[track_caller]
    fn play(&mut self, lines: &str) {
        for line in lines.split(';').map(str::trim) {
            let (asked, expected) = line.split_once(" -> ").unzip();
            let (who, request) = asked.unwrap_or(line).split_at(2);
            let db = who[1..].parse().expect("a digit");
            let reply = self.ask(usize::from(who.starts_with('b')), db, &Request::words(request));
            assert!(expected.is_none_or(|it| it == reply.to_string()), "{line}, but {reply}");
        }
    }
}

/// Returns whether `EXEC` succeeds if the commands in `between` run after `WATCH k`.
fn commits(before: &str, between: &str) -> bool {
    let mut world = World::default();
    world.play(&format!("{before}; a0 WATCH k -> OK; {between}; a0 MULTI -> OK"));
    let reply = world.ask(0, 0, &Request::words("EXEC"));
    assert!(world.sessions[0].is_idle());
    reply != Reply::NoArray
}

#[test]
fn a_change_of_a_watched_key_spoils_exec() {
    for between in [
        "b0 SET k v",
        "a0 SET k w",
        "b0 DEL k; b0 SET k v",
        "b0 EXPIRE k 100",
        "b0 MSET other 1 k v",
        "b1 FLUSHALL; b0 SET other 1",
        "b0 MULTI; b0 UNLINK other k; b0 EXEC",
        "b0 SET k w; a0 WATCH k",
    ] {
        assert!(!commits("b0 SET k v", between), "{between}");
    }
    assert!(!commits("b0 RPUSH l x", "b0 RPOPLPUSH l k; b0 DEL k"));
}

#[test]
fn what_leaves_a_watched_key_alone_does_not() {
    for between in
        ["b0 SET k w NX", "b1 SET k w", "b0 MSET other k", "b0 PERSIST k", "b0 DEL k; a0 UNWATCH"]
    {
        assert!(commits("b0 SET k v", between), "{between}");
    }
    for between in ["b0 DEL other k", "b0 FLUSHALL", "b0 PUBLISH k k"] {
        assert!(commits("b0 SET other v", between), "{between}");
    }
}

#[test]
fn a_key_that_expires_spoils_exec_unless_it_had_expired_before_watch() {
    let mut world = World::default();
    world.play("b0 SET k v PX 10; b0 SET old v PX 10; a0 WATCH k; a0 MULTI");
    world.calendar.set_now(10);
    world.play("a0 EXEC -> (nil); a0 WATCH old; b0 GET old; a0 MULTI; a0 EXEC -> (empty array)");

    world.play("b0 SET k v PX 10; a0 WATCH k");
    world.sessions[0].notice(&Effects::of_expiry(&"k".into()));
    world.play("a0 MULTI; a0 EXEC -> (nil)");
}

#[test]
fn only_the_end_of_a_transaction_ends_a_watch() {
    let mut world = World::default();
    world.play(
        "a0 WATCH k; a0 EXEC -> (error) ERR EXEC without MULTI; a0 DISCARD; a0 MULTI;
         a0 WATCH k -> (error) ERR WATCH inside MULTI is not allowed; a0 UNWATCH -> QUEUED;
         b0 SET k v; a0 EXEC -> (nil);
         a0 MULTI; a0 UNWATCH; a0 EXEC -> 1) OK;
         a0 WATCH k; b0 SET k v; a0 MULTI; a0 GET;
         a0 EXEC -> (error) EXECABORT Transaction discarded because of previous errors.;
         a0 WATCH k; a0 MULTI; a0 DISCARD -> OK",
    );
    assert!(world.sessions[0].is_idle());
}

#[test]
fn each_database_has_its_own_keys_in_scripts_too() {
    let mut world = World::default();
    world.play("a1 SET k one; a0 GET k -> (nil); a1 RPUSH l x");
    world.play("a1 BLPOP l 0 -> 1) \"l\"\n2) \"x\"");
    let script = Request::new(["EVAL", "return KEYS[1] .. redis.call('get', 'k')", "1", "k"]);
    assert_eq!(world.ask(0, 1, &script), Reply::bulk("kone"));
    assert_eq!(world.keyspace.get(&key_in(1, b"k")), Some(&"one".into()));
    assert_eq!(key_in(0, b"k"), "k".into());
}

#[test]
fn what_is_not_simulated_is_a_gap() {
    let gap = |request: &Request| World::default().ask(0, 0, request).gap().unwrap_or_default();
    for (line, what) in [
        ("SELECT 1", "select"),
        ("SUBSCRIBE c", "subscribe"),
        ("BLPOP l 1", "blpop on an empty list"),
        ("DELEX k IFEQ v", "delex"),
        ("SET k v IFEQ w", "set ifeq"),
    ] {
        let expected = format!("in Redis, '{what}' is not modelled by Faultline");
        assert_eq!(gap(&Request::words(line)), expected);
    }
    assert!(gap(&Request::new(["EVAL", "redis.pcall('delex', 'k')", "0"])).contains("'delex'"));
    assert_eq!(gap(&Request::words("INCRBY k x")), "");
}

#[test]
fn a_gap_shows_from_inside_a_transaction() {
    let mut world = World::default();
    world.play("a0 MULTI; a0 EVAL x=cjson.null 0 -> QUEUED");
    let reply = world.ask(0, 0, &Request::words("EXEC"));
    assert!(reply.gap().is_some_and(|gap| gap.contains("cjson.null")), "{reply}");
}
