//! The list of commands, and the dispatch of requests to them.

use faultline_resp::{Bytes, Key, Reply};

use super::database::{Database, Role};
use super::hashes;
use super::keys::KeyPositions;
use super::lists;
use super::script_cache;
use super::{channels, eval, expiry, generic, sets, strings};

/// The result of a command. `Err` holds an error reply, so that `?` can end a command early.
pub(super) type CommandResult = Result<Reply, Reply>;

pub(super) struct Invocation<'a> {
    /// The command's name in lower case, as Redis writes it in errors.
    pub(super) name: &'static str,
    /// The command's name and arguments. The arity has been checked, and keys outside database 0 have been given their
    /// database's prefix.
    pub(super) arguments: &'a [Bytes],
    /// The command's name and arguments as the client sent them, without database prefixes.
    pub(super) as_sent: &'a [Bytes],
}

impl Invocation<'_> {
    /// Returns the arguments from index `first` on, or an arity error if their number is odd.
    pub(super) fn pairs_from(&self, first: usize) -> Result<&[Bytes], Reply> {
        let pairs = &self.arguments[first..];
        if pairs.len().is_multiple_of(2) { Ok(pairs) } else { Err(Reply::wrong_arity(self.name)) }
    }
}

struct Command {
    name: &'static str,
    arity: Arity,
    keys: KeyPositions,
    kind: CommandKind,
    run: Handler,
}

/// Whether a command writes, and so is rejected on a replica. Scripts count as reads, as each of their
/// calls is checked.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CommandKind {
    Reads,
    Writes,
}

/// How many arguments a command takes, its own name included.
enum Arity {
    Exactly(usize),
    AtLeast(usize),
}

type Handler = fn(&mut Database<'_>, &Invocation<'_>) -> CommandResult;

const fn reads(name: &'static str, arity: Arity, keys: KeyPositions, run: Handler) -> Command {
    Command { name, arity, keys, kind: CommandKind::Reads, run }
}

const fn writes(name: &'static str, arity: Arity, keys: KeyPositions, run: Handler) -> Command {
    Command { name, arity, keys, kind: CommandKind::Writes, run }
}

use Arity::{AtLeast, Exactly};
use KeyPositions::{All, AllButLast, EveryOther, First, FirstTwo, NoKey};

const MODELLED: &[Command] = &[
    writes("set", AtLeast(3), First, strings::set),
    reads("get", Exactly(2), First, strings::get),
    writes("del", AtLeast(2), All, generic::del),
    reads("eval", AtLeast(3), NoKey, eval::eval),
    reads("evalsha", AtLeast(3), NoKey, script_cache::evalsha),
    reads("script", AtLeast(2), NoKey, script_cache::script),
    writes("incr", Exactly(2), First, generic::incr),
    writes("expire", AtLeast(3), First, expiry::expire),
    writes("pexpire", AtLeast(3), First, expiry::pexpire),
    reads("ttl", Exactly(2), First, expiry::ttl),
    reads("pttl", Exactly(2), First, expiry::pttl),
    writes("persist", Exactly(2), First, expiry::persist),
    reads("exists", AtLeast(2), All, generic::exists),
    writes("decr", Exactly(2), First, generic::decr),
    writes("incrby", Exactly(3), First, generic::incrby),
    writes("decrby", Exactly(3), First, generic::decrby),
    reads("type", Exactly(2), First, generic::r#type),
    reads("ping", AtLeast(1), NoKey, generic::ping),
    reads("echo", Exactly(2), NoKey, generic::echo),
    writes("flushall", AtLeast(1), NoKey, generic::flushall),
    writes("setnx", Exactly(3), First, strings::setnx),
    writes("setex", Exactly(4), First, strings::setex),
    writes("psetex", Exactly(4), First, strings::psetex),
    writes("getset", Exactly(3), First, strings::getset),
    writes("getdel", Exactly(2), First, strings::getdel),
    writes("getex", AtLeast(2), First, strings::getex),
    writes("expireat", AtLeast(3), First, expiry::expireat),
    writes("pexpireat", AtLeast(3), First, expiry::pexpireat),
    writes("lpush", AtLeast(3), First, lists::lpush),
    writes("rpush", AtLeast(3), First, lists::rpush),
    writes("lpop", AtLeast(2), First, lists::lpop),
    writes("rpop", AtLeast(2), First, lists::rpop),
    reads("llen", Exactly(2), First, lists::llen),
    reads("lrange", Exactly(4), First, lists::lrange),
    reads("lindex", Exactly(3), First, lists::lindex),
    writes("ltrim", Exactly(4), First, lists::ltrim),
    writes("lrem", Exactly(4), First, lists::lrem),
    writes("lmove", Exactly(5), FirstTwo, lists::lmove),
    writes("rpoplpush", Exactly(3), FirstTwo, lists::rpoplpush),
    writes("blpop", AtLeast(3), AllButLast, lists::blpop),
    writes("brpop", AtLeast(3), AllButLast, lists::brpop),
    writes("blmove", Exactly(6), FirstTwo, lists::blmove),
    reads("hget", Exactly(3), First, hashes::hget),
    reads("hexists", Exactly(3), First, hashes::hexists),
    writes("hincrby", Exactly(4), First, hashes::hincrby),
    reads("publish", Exactly(3), NoKey, channels::publish),
    writes("unlink", AtLeast(2), All, generic::del),
    reads("mget", AtLeast(2), All, strings::mget),
    writes("mset", AtLeast(3), EveryOther, strings::mset),
    writes("msetnx", AtLeast(3), EveryOther, strings::msetnx),
    reads("strlen", Exactly(2), First, strings::strlen),
    writes("append", Exactly(3), First, strings::append),
    writes("brpoplpush", Exactly(4), FirstTwo, lists::brpoplpush),
    writes("hset", AtLeast(4), First, hashes::hset),
    writes("hmset", AtLeast(4), First, hashes::hmset),
    writes("hsetnx", Exactly(4), First, hashes::hsetnx),
    writes("hdel", AtLeast(3), First, hashes::hdel),
    reads("hmget", AtLeast(3), First, hashes::hmget),
    reads("hlen", Exactly(2), First, hashes::hlen),
    reads("hgetall", Exactly(2), First, hashes::list),
    reads("hkeys", Exactly(2), First, hashes::list),
    reads("hvals", Exactly(2), First, hashes::list),
    writes("sadd", AtLeast(3), First, sets::change),
    writes("srem", AtLeast(3), First, sets::change),
    reads("sismember", Exactly(3), First, sets::sismember),
    reads("scard", Exactly(2), First, sets::scard),
    reads("smembers", Exactly(2), First, sets::smembers),
];

/// All commands of Redis 7.0, as `COMMAND LIST` prints them, without subcommands.
const REDIS_7_0: &str = "\
    acl append asking auth bgrewriteaof bgsave bitcount bitfield bitfield_ro bitop bitpos blmove \
    blmpop blpop brpop brpoplpush bzmpop bzpopmax bzpopmin client cluster command config copy \
    dbsize debug decr decrby del discard dump echo eval eval_ro evalsha evalsha_ro exec exists \
    expire expireat expiretime failover fcall fcall_ro flushall flushdb function geoadd geodist \
    geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch \
    geosearchstore get getbit getdel getex getrange getset hdel hello hexists hget hgetall \
    hincrby hincrbyfloat hkeys hlen hmget hmset hrandfield hscan hset hsetnx hstrlen hvals incr \
    incrby incrbyfloat info keys lastsave latency lcs lindex linsert llen lmove lmpop lolwut \
    lpop lpos lpush lpushx lrange lrem lset ltrim memory mget migrate module monitor move mset \
    msetnx multi object persist pexpire pexpireat pexpiretime pfadd pfcount pfdebug pfmerge \
    pfselftest ping psetex psubscribe psync pttl publish pubsub punsubscribe quit randomkey \
    readonly readwrite rename renamenx replconf replicaof reset restore restore-asking role rpop \
    rpoplpush rpush rpushx sadd save scan scard script sdiff sdiffstore select set setbit setex \
    setnx setrange shutdown sinter sintercard sinterstore sismember slaveof slowlog smembers \
    smismember smove sort sort_ro spop spublish srandmember srem sscan ssubscribe strlen \
    subscribe substr sunion sunionstore sunsubscribe swapdb sync time touch ttl type unlink \
    unsubscribe unwatch wait watch xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending \
    xrange xread xreadgroup xrevrange xsetid xtrim zadd zcard zcount zdiff zdiffstore zincrby \
    zinter zintercard zinterstore zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange \
    zrangebylex zrangebyscore zrangestore zrank zrem zremrangebylex zremrangebyrank \
    zremrangebyscore zrevrange zrevrangebylex zrevrangebyscore zrevrank zscan zscore zunion \
    zunionstore";

/// The commands that scripts may not call.
const NOT_IN_SCRIPTS: &str = "\
    acl auth bgrewriteaof bgsave blmove blpop brpop brpoplpush bzpopmax bzpopmin client cluster \
    config debug discard eval eval_ro evalsha evalsha_ro exec failover fcall fcall_ro function \
    hello latency module monitor multi psubscribe psync punsubscribe quit replconf replicaof reset \
    role save script shutdown slaveof ssubscribe subscribe sunsubscribe sync unsubscribe unwatch \
    wait watch";

/// Returns the names of the commands that [`super::Keyspace::execute`] implements.
pub fn modelled_commands() -> impl Iterator<Item = &'static str> {
    MODELLED.iter().map(|command| command.name)
}

/// Checks that the command is modelled and has a valid number of arguments.
pub(super) fn check(arguments: &[Bytes]) -> Result<(), Reply> {
    find(arguments).map(drop)
}

/// Rejects unknown commands and newer `SET` options as not modelled. Redis 7.0's own error could be misleading, because
/// a user's program may be written for a later version or for a module.
pub(super) fn check_for_program(arguments: &[Bytes]) -> Result<(), Reply> {
    let name = arguments.first().map(|name| name.to_ascii_lowercase()).unwrap_or_default();
    if !modelled_commands().any(|modelled| modelled.as_bytes() == name) {
        return Err(Reply::not_modelled(&String::from_utf8_lossy(first(&name, QUOTED))));
    }
    let is_given = |option: &&str| arguments.iter().skip(3).any(|word| word.is_option(option));
    match ["ifeq", "ifne", "ifdeq", "ifdne"].into_iter().find(is_given) {
        Some(option) if name == b"set" => Err(Reply::not_modelled(&format!("set {option}"))),
        _ => Ok(()),
    }
}

/// Returns whether the command in `arguments` has `key` as one of its keys.
pub(super) fn names(arguments: &[Bytes], key: &Key) -> bool {
    find(arguments)
        .is_ok_and(|command| command.keys.places(arguments.len()).any(|at| arguments[at] == *key))
}

fn find(arguments: &[Bytes]) -> Result<&'static Command, Reply> {
    let name: &[u8] = arguments.first().map_or(b"", |name| name);
    let modelled =
        MODELLED.iter().find(|command| name.eq_ignore_ascii_case(command.name.as_bytes()));
    let Some(command) = modelled else {
        return Err(refuse(name, arguments));
    };
    let fits = match command.arity {
        Exactly(count) => arguments.len() == count,
        AtLeast(count) => arguments.len() >= count,
    };
    if fits { Ok(command) } else { Err(Reply::wrong_arity(command.name)) }
}

pub(super) fn run(database: &mut Database<'_>, as_sent: &[Bytes]) -> CommandResult {
    let command = find(as_sent)?;
    if command.kind == CommandKind::Writes && database.is_read_only() {
        return Err(Reply::read_only());
    }
    let renamed;
    let arguments = match database.role() {
        Role::Program { db: db @ 1.. } => {
            renamed = command.keys.in_database(db, as_sent);
            &renamed
        }
        _ => as_sent,
    };
    let answer = (command.run)(database, &Invocation { name: command.name, arguments, as_sent });
    database.end_command(arguments);
    answer
}

/// Runs a command that a script calls. As in Redis, some commands are forbidden and some errors are less detailed.
pub(super) fn run_in_script(database: &mut Database<'_>, arguments: &[Bytes]) -> CommandResult {
    let is = |name: &str| arguments[0].eq_ignore_ascii_case(name.as_bytes());
    if NOT_IN_SCRIPTS.split(' ').any(is) {
        return Err(Reply::error("This Redis command is not allowed from script"));
    }
    if let Role::Program { .. } = database.role() {
        check_for_program(arguments)?;
    }
    find(arguments).map_err(|error| {
        if modelled_commands().any(is) {
            Reply::error("Wrong number of args calling Redis command from script")
        } else if REDIS_7_0.split(' ').any(is) {
            error
        } else {
            Reply::error("Unknown Redis command called from script")
        }
    })?;
    match run(database, arguments)? {
        // Redis does not define the order of a set's members, and the script's behaviour could depend on it.
        Reply::Array(members) if is("smembers") && members.len() > 1 => {
            Err(Reply::not_modelled("the order of smembers in a script"))
        }
        reply => Ok(reply),
    }
}

fn refuse(name: &[u8], arguments: &[Bytes]) -> Reply {
    let real = REDIS_7_0.split(' ').find(|real| name.eq_ignore_ascii_case(real.as_bytes()));
    match real {
        Some(real) => Reply::not_modelled(real),
        None => unknown_command(arguments),
    }
}

/// Redis quotes 128 bytes of an unknown command's name and about as many of its arguments.
const QUOTED: usize = 128;

fn unknown_command(arguments: &[Bytes]) -> Reply {
    let (name, arguments) = arguments
        .split_first()
        .map_or((&[][..], &[][..]), |(name, rest)| (name.as_c_string(), rest));
    let mut quoted = Vec::new();
    for argument in arguments {
        if quoted.len() >= QUOTED {
            break;
        }
        let text = first(argument.as_c_string(), QUOTED - quoted.len());
        quoted.extend_from_slice(&[b"'", text, b"' "].concat());
    }
    let name = first(name, QUOTED);
    Reply::error([b"unknown command '", name, b"', with args beginning with: ", &quoted].concat())
}

fn first(bytes: &[u8], limit: usize) -> &[u8] {
    &bytes[..bytes.len().min(limit)]
}
