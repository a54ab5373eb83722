//! The names of libraries and their functions that the analysis knows.

use super::graph::{Mark, Taint, taint};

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

/// Options of libraries that do not change what a request means.
pub(super) const OPTIONS: &str = "timeout socket_timeout socket_connect_timeout blocking_timeout verify ssl host port \
    password username api_key api_base base_url max_network_retries max_retries ex px";

pub(super) const MUTATORS: &str = "append appendleft extend insert pop popitem popleft remove clear update setdefault \
    add discard sort reverse rotate put put_nowait set set_result write mount add_header __setitem__";

/// Methods of redis-py and of its replies that store nothing but locks.
pub(super) const STORE_NOTHING: &str = "Redis StrictRedis from_url ConnectionPool pipeline register_script lock acquire \
    release extend reacquire owned locked close aclose reset ping watch unwatch multi execute get mget hget hmget \
    hgetall hexists exists sismember smembers lrange llen scard ttl pttl decode encode split strip items";

pub(super) const COUNTERS: &str =
    "incr incrby decr decrby hincrby llen scard hlen lpush rpush next count";

/// Functions whose result is the same for many arguments.
pub(super) const NARROWING: &str = "min max round floor ceil len divmod startswith endswith crc32 adler32 rstrip lstrip \
    match search fullmatch bisect isclose split rsplit partition rpartition";

/// Functions that hand on the fields of their argument.
pub(super) const WRAPPERS: &str = "dict dumps encode urlencode copy deepcopy";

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
        "os" | "platform" | "getpass" | "multiprocessing" => taint::LOCAL,
        "socket" if name.starts_with("get") => taint::LOCAL,
        "threading" if is_in("get_ident get_native_id current_thread", name) => taint::LOCAL,
        "uuid" if name == "getnode" => taint::LOCAL,
        "" if name == "id" => taint::LOCAL,
        "" if is_in("range enumerate", name) => taint::TURN,
        _ => 0,
    }
}

/// Attributes of any object that read a clock.
pub(super) const CLOCKS: &str = "now utcnow today time elapsed";
