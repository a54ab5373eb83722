//! The names of libraries and their functions that the analysis knows.
//!
//! The lists name what is harmless. A function that none of them has narrows its arguments, and a library or a Redis
//! command that none has gives an unknown value.

use super::graph::Mark;
use super::taint::{self, Taint};

/// Tells whether a word is among those of a list, which are separated by spaces.
pub(super) fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|it| it == word)
}

/// Tells whether a text contains one of the words of a list. Case, `-` and `_` do not count.
pub(super) fn mentions(list: &str, text: &str) -> bool {
    let plain = text.to_ascii_lowercase().replace(['-', '_'], "");
    list.split(' ').any(|it| plain.contains(it))
}

/// Functions of an HTTP library or of the bank that may charge.
pub(super) const CHARGES: &str = "charge post put request send sendall stream urlopen open create create_async \
    confirm capture pay raw_request";

pub(super) const KEYS: &str = "idempot outtradeno paypalrequestid";

/// Parts of the names of those fields and headers that the bank reads.
pub(super) const READ_BY_BANK: &str =
    "key idempot trade paypal order token fenc confirm capture header json data param body url";

/// Parts of the addresses of services that move no money.
pub(super) const NOTICES: &str = "alert audit hook mail metric notif receipt slack sms";

/// Tells whether a variable of the environment is one that all workers of a service share, such as `KEY_PREFIX`.
pub(super) fn is_shared_setting(variable: &str) -> bool {
    const SHARED: &str = "PREFIX NAMESPACE ENV ENVIRONMENT STAGE MERCHANT MCH TENANT SHOP";
    const NEUTRAL: &str =
        "APP SERVICE KEY IDEMPOTENCY IDEM REDIS LOCK PAYMENT PAYMENTS BILLING CHARGE ID NAME CODE";
    let words = || variable.split('_');
    is_in("APP_NAME SERVICE_NAME", variable)
        || words().any(|it| is_in(SHARED, it))
            && words().all(|it| is_in(SHARED, it) || is_in(NEUTRAL, it))
}

/// Options of libraries that do not change what a request means.
pub(super) const OPTIONS: &str = "timeout socket_timeout socket_connect_timeout blocking_timeout verify ssl host port \
    password username api_key api_base base_url max_network_retries max_retries ex px";

pub(super) const MUTATORS: &str = "append appendleft extend insert pop popitem popleft remove clear update setdefault \
    add discard sort reverse rotate put put_nowait set set_result write mount add_header __setitem__";

/// Methods of redis-py and of its replies that store nothing but locks.
pub(super) const STORE_NOTHING: &str = "Redis StrictRedis from_url ConnectionPool pipeline register_script lock acquire \
    release extend reacquire owned locked close aclose reset ping watch unwatch multi execute transaction get mget hget \
    hmget hgetall hexists exists sismember smembers lindex lrange llen scard hlen ttl pttl time keys";

/// Methods of redis-py that store or return whole values, and tell nothing about time or numbers.
pub(super) const PLAIN_COMMANDS: &str = "Redis StrictRedis from_url ConnectionPool pipeline register_script lock acquire \
    release extend reacquire owned locked close aclose reset ping watch unwatch multi execute transaction get mget hget \
    hmget hgetall hexists exists sismember smembers set setnx setex psetex getset getdel mset hset hsetnx sadd srem hdel \
    delete unlink expire pexpire persist";

/// Functions of redis-py that make a client.
pub(super) const CLIENTS: &str = "Redis StrictRedis from_url ConnectionPool";

/// Methods of redis-py that take an item from a list.
pub(super) const POPS: &str = "lpop rpop";

/// Methods of redis-py that return another of its objects.
pub(super) const CONNECTIONS: &str = "pipeline register_script lock client master_for from_url";

/// Methods of redis-py whose reply is a collection.
pub(super) const LISTINGS: &str = "mget hmget hgetall smembers execute";

/// Commands and options that give a key a time to live.
pub(super) const EXPIRY: &str = "ex px exat pxat setex psetex expire pexpire expireat pexpireat";

/// Tells which argument of a function is a time, if it has no keyword.
pub(super) fn place_of_time(function: &str) -> Option<usize> {
    let by_place =
        ["sleep Timer", "setex psetex expire pexpire expireat pexpireat lock wait_for", "set"];
    by_place.iter().position(|it| is_in(it, function))
}

pub(super) const COUNTERS: &str = "incr incrby decr decrby hincrby llen scard hlen lpush rpush next count pop popleft popitem remove rotate";

/// Functions whose result is another for other arguments.
pub(super) const WHOLE: &str = "str repr bytes hex decode format join upper lower strip zfill load loads quote quote_plus \
    urljoin b16encode b32encode md5 sha1 sha224 sha256 sha384 sha512 sha3_256 blake2b new \
    digest hexdigest UUID uuid3 uuid4 uuid5 token_hex token_urlsafe urandom asdict isoformat timestamp total_seconds now utcnow time monotonic";

/// The keywords with which these functions, `dumps` and `urlencode` still keep their arguments whole.
pub(super) const WHOLE_OPTIONS: &str = "sort_keys separators ensure_ascii indent allow_nan default doseq encoding safe \
    usedforsecurity key msg digestmod data salt person namespace name hex int bytes version tz sep";

/// Functions whose result is a hash.
pub(super) const DIGESTS: &str = "digest hexdigest uuid3 uuid4 uuid5 token_hex";

/// Functions that hand on the fields of their argument.
pub(super) const WRAPPERS: &str = "dict dumps encode urlencode copy deepcopy list tuple items keys values partial property cached_property";

pub(super) const COLLECTIONS: &str = "set frozenset deque defaultdict OrderedDict Counter";

/// Functions that hand on what they get or wait for, or only tell whether it is true.
pub(super) const HARMLESS: &str = "super run_until_complete run_in_executor setdefault update add append run gather wait wait_for \
    create_task ensure_future shield to_thread submit result exception done as_completed acquire release wraps \
    contextmanager asynccontextmanager dataclass staticmethod classmethod";

/// Attributes that have all of their object. A method among them may still narrow when it is called.
pub(super) const WHOLE_ATTRIBUTES: &str =
    "hex int bytes urn value response json raise_for_status get getresponse read replace";

/// Fields of the bank's answers that the search varies.
pub(super) const STATUSES: &str = "status_code http_status ok is_success is_error is_client_error is_server_error \
    status paid";

/// The statuses that are `True` or `False`.
pub(super) const FLAGS: &str = "ok is_success paid";

/// Modules, or their parts, whose results depend on nothing but their arguments, or on what [`source`] names.
const PURE: &str = "__future__ abc base64 binascii collections concurrent contextlib copy dataclasses datetime decimal \
    enum functools hashlib hmac http itertools json math operator re string struct types typing urllib uuid zlib \
    time.sleep secrets.compare_digest socket.timeout asyncio.run asyncio.gather asyncio.wait asyncio.wait_for \
    asyncio.create_task asyncio.ensure_future asyncio.shield asyncio.to_thread asyncio.sleep asyncio.timeout \
    asyncio.as_completed asyncio.TaskGroup asyncio.TimeoutError \
    asyncio.get_event_loop asyncio.get_running_loop asyncio.new_event_loop \
    threading.local";

/// Functions that fail for no order and no date, although they narrow them.
pub(super) const TOTAL: &str = "print len min max abs round hash sorted reversed split rsplit partition rpartition \
    startswith endswith strip lstrip rstrip ljust rjust format crc32 adler32 getattr vars pop clear discard strftime mktime timedelta Exception Random SimpleNamespace Decimal";

/// Functions of [`TOTAL`] that may still fail when they get a single argument.
pub(super) const NEED_DEFAULT: &str = "min max pop Decimal";

/// Functions that take numbers only up to a limit, which a counter may reach.
pub(super) const HAVE_RANGE: &str =
    "to_bytes pack pack_into chr bytes bytearray array exp pow ldexp date datetime index";

/// Functions that keep a text whole, but do not take every text.
pub(super) const PARSERS: &str = "int load loads decode UUID";

/// Functions that return an iterator.
pub(super) const LAZY: &str =
    "iter map zip filter enumerate reversed islice chain repeat takewhile accumulate";

/// Functions that fail once their iterator or collection is empty.
pub(super) const DRAINS: &str = "next pop popleft popitem";

/// Methods of locks, queues and pools that may wait or fail until somebody gives something back.
pub(super) const TAKES: &str = "acquire __enter__ get get_nowait put put_nowait wait wait_for join";

/// Options and methods that keep a connection out of its pool.
pub(super) const HOLDS_CONNECTION: &str = "stream preload_content get_connection";

/// Options and methods of redis-py that keep a connection for as long as their object lives.
pub(super) const BORROWS_CONNECTION: &str = "watch client pubsub monitor single_connection_client";

pub(super) const THREADS: &str = "Thread Timer submit map to_thread run_in_executor start_new_thread apply_async \
    map_async imap starmap add_done_callback";

/// Functions that find code by a text.
pub(super) const REFLECTION: &str = "getattr globals attrgetter methodcaller";

/// Functions that run code which is not in the text.
pub(super) const LOADERS: &str = "exec eval __import__ importlib.import_module runpy.run_path runpy.run_module \
    importlib.util.spec_from_file_location sys.path.insert sys.path.append";

/// Tells which server a module talks to.
pub(super) fn server(path: &str) -> Option<Mark> {
    match path.split('.').next()? {
        "redis" => Some(Mark::Redis),
        "bank" | "requests" | "httpx" | "stripe" | "urllib3" | "aiohttp" => Some(Mark::Bank),
        _ => ["urllib.request", "http.client"]
            .iter()
            .any(|it| path.starts_with(it))
            .then_some(Mark::Bank),
    }
}

/// Tells what the value of a library's name depends on, such as `time.time`.
pub(super) fn source(path: &str) -> Taint {
    let (module, name) = path.split_once('.').unwrap_or(("", path));
    let name = name.split('.').next().unwrap_or_default();
    match module {
        "time" if is_in("strftime gmtime localtime ctime asctime", name) => {
            taint::CLOCK | taint::CALENDAR
        }
        "time" if !is_in("sleep strptime mktime", name) => taint::CLOCK,
        "uuid" if is_in("uuid1 uuid4 uuid6 uuid7", name) => taint::UNIQUE,
        "secrets" if name.starts_with("token") => taint::UNIQUE,
        "os" if is_in("urandom getrandom", name) => taint::UNIQUE,
        "random" if !is_in("Random seed", name) => taint::LOCAL,
        "secrets" if name != "compare_digest" => taint::LOCAL,
        "os" if is_in("environ environb getenv path stat listdir access", name) => taint::SETTING,
        "pathlib" | "configparser" | "locale" => taint::SETTING,
        "" if is_in("open input __file__", name) => taint::SETTING,
        "sys" if is_in("argv platform version version_info executable flags", name) => {
            taint::SETTING
        }
        "os" | "platform" | "getpass" => taint::LOCAL,
        "multiprocessing" => taint::LOCAL | taint::BLOCKING,
        "socket" if name.starts_with("get") => taint::LOCAL,
        "threading" if is_in("get_ident get_native_id current_thread", name) => taint::LOCAL,
        "uuid" if name == "getnode" => taint::LOCAL,
        "queue" => taint::BLOCKING | taint::UNKNOWN,
        "threading" | "asyncio"
            if mentions("lock semaphore event condition barrier queue", name)
                && !name.contains('_') =>
        {
            taint::BLOCKING
        }
        "" if is_in("id hash object vars dir locals", name) => taint::LOCAL,
        "" if is_in("range enumerate", name) => taint::TURN,
        "" if is_in("set frozenset", name) => taint::UNSTEADY,
        // A name of the user, or one of Python's own.
        "" => 0,
        _ if server(path).is_some() || is_in(PURE, module) => 0,
        _ if is_in(PURE, &format!("{module}.{name}")) => 0,
        _ => taint::UNKNOWN,
    }
}

/// Tells what a format, the part after `:` or `%`, adds to a value. `None` unless it keeps all of it: it may only pad it on
/// the left.
pub(super) fn format_taint(format: &str) -> Option<Taint> {
    let width = format.trim_end_matches(['d', 'i', 'r', 's', 'x', 'X']);
    let width = width.trim_start_matches("0>").trim_start_matches('>');
    let base = if format.ends_with(['x', 'X']) { taint::HEX } else { 0 };
    width.bytes().all(|it| it.is_ascii_digit()).then_some(base)
}

/// Tells the same of all fields of a template for `%` or `format`.
pub(super) fn template_taint(template: &str) -> Option<Taint> {
    let is_name = |name: &str| name.chars().all(|it| it.is_alphanumeric() || "_!".contains(it));
    let of_field = |rest: &str| {
        let field = rest.split('}').next().unwrap_or_default();
        let (name, format) = field.split_once(':').unwrap_or((field, ""));
        format_taint(format).filter(|_| is_name(name))
    };
    let of_percent = |rest: &str| {
        let rest = rest.strip_prefix('(').and_then(|it| it.split_once(')')).map_or(rest, |it| it.1);
        format_taint(rest.trim_start_matches(|it: char| it.is_ascii_digit()).get(..1)?)
    };
    let fields = template.split('{').skip(1).map(of_field);
    fields.chain(template.split('%').skip(1).map(of_percent)).try_fold(0, |all, it| Some(all | it?))
}

/// Exceptions of Python that only a call over the network raises.
pub(super) const NETWORK_ERRORS: &str = "TimeoutError ConnectionError ConnectionResetError OSError";

/// Attributes of any object that read a clock.
pub(super) const CLOCKS: &str = "now utcnow today time elapsed";

/// Functions whose result depends on the time zone of the host.
pub(super) const BY_TIME_ZONE: &str = "timestamp fromtimestamp astimezone mktime tzname utcoffset";

/// Methods of a logger that take any plain values without an exception.
pub(super) const LOG_LEVELS: &str = "debug info warn warning error exception critical";

/// Functions after which a line of the log may run the user's code.
pub(super) const LOG_HOOKS: &str =
    "addFilter addHandler setLogRecordFactory setLoggerClass dictConfig fileConfig";

/// The commands of Redis that write a string, a hash, a list and a set.
pub(super) const WRITERS_BY_TYPE: [&str; 4] = [
    "set setnx setex psetex incr incrby decr decrby lock",
    "hset hsetnx hincrby",
    "lpush rpush",
    "sadd",
];
