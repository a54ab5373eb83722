//! What to use instead of what the simulation does not have.

use crate::gaps::REMEDY;
use crate::names::words;

/// Common modules of the standard library and of PyPI. A module that is not known may be the user's own.
const LIBRARIES: &[&str] = words! {
    argparse array atexit binascii bisect calendar collections concurrent configparser contextvars copy csv ctypes
    decimal email errno fcntl fractions gc glob gzip heapq http importlib io itertools numbers operator pathlib pickle
    platform pprint queue re sched select shutil signal ssl statistics struct sys tempfile textwrap traceback types
    unittest urllib warnings weakref xml zlib zoneinfo
    aiohttp aioredis anyio asyncpg attr attrs backoff boto3 botocore celery click dateutil dotenv fastapi flask gevent
    httpx kafka loguru numpy opentelemetry orjson pika pottery prometheus_client pydantic pydantic_settings pytest pytz
    redis_lock redlock retry retrying sentry_sdk six starlette stripe structlog tenacity typing_extensions ujson
    urllib3 valkey yaml
    bank redis requests
};

/// For `import name`, or `from name import wanted`.
pub(super) fn instead_of_module(name: &str, wanted: Option<&str>, is_transfer: bool) -> String {
    let what = wanted.map_or("what the program uses of it".into(), |wanted| {
        format!("the definition of `{wanted}`")
    });
    let paste = format!("if it is your own, paste {what} into this file");
    match (instead_of_library(name), is_transfer) {
        (Some(_), true) => {
            "a transfer has north, south, log and a few modules, such as json and uuid".into()
        }
        (Some(instead), false) => instead.into(),
        (None, true) => paste,
        (None, false) => format!("{paste}, such as `client = redis.Redis()`, or use --python"),
    }
}

fn instead_of_library(name: &str) -> Option<&'static str> {
    Some(match name {
        "banks" => "it is for a program that defines transfer(id) and no pay(order)",
        "psycopg" | "psycopg2" | "pymysql" | "sqlite3" | "pymongo" | "sqlalchemy" | "django" => {
            "there is no database here: keep what workers share in `redis`"
        }
        "multiprocessing" | "subprocess" => "each worker is one process here",
        "braintree" | "adyen" | "paypalrestsdk" => "use bank.charge(order, key=…), or `requests`",
        _ if name.starts_with('_') || LIBRARIES.contains(&name) => REMEDY,
        _ => return None,
    })
}

/// For `of.name`, where `of` is a module or a class.
pub(super) fn instead_of_attribute(of: &str) -> &'static str {
    match of {
        "asyncio" => {
            "coroutines run only in turn here, so await each, or use --python for real tasks"
        }
        "banks" => "there are north, south, log and Refused",
        "bank" => "there are bank.is_paid(order) and bank.charge(order, key=None, token=None)",
        _ => REMEDY,
    }
}

/// For a sign that Python does not know but that looks like one that it does, as Chinese keyboards and word
/// processors write them.
pub(super) fn instead_of_sign(sign: char) -> Option<char> {
    Some(match sign {
        '\u{ff01}'..='\u{ff5e}' => char::from_u32(sign as u32 - 0xfee0)?,
        '“' | '”' | '„' | '«' | '»' => '"',
        '‘' | '’' | '`' | '´' => '\'',
        '、' => ',',
        '。' => '.',
        '【' | '「' => '[',
        '】' | '」' => ']',
        '–' | '—' | '−' => '-',
        '\u{a0}' | '\u{3000}' | '\u{200b}' | '\u{feff}' => ' ',
        _ => return None,
    })
}
