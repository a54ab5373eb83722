//! What to use instead of what the simulation does not have.

use crate::gaps::REMEDY;

/// For `import …`.
pub(super) fn instead_of_module(name: &str, is_transfer: bool) -> &'static str {
    match name {
        _ if is_transfer => {
            "a transfer has north, south, log and a few modules, such as json and uuid"
        }
        "banks" => "it is for a program that defines transfer(id) and no pay(order)",
        "psycopg" | "psycopg2" | "pymysql" | "sqlite3" | "pymongo" | "sqlalchemy" | "django" => {
            "there is no database here: keep what workers share in `redis`"
        }
        "multiprocessing" | "subprocess" => "each worker is one process here",
        "braintree" | "adyen" | "paypalrestsdk" => "use bank.charge(order, key=…), or `requests`",
        _ => REMEDY,
    }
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
