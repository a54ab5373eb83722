//! Random requests about few keys, so that they meet. Some are wrong.

use faultline_kernel::services::memcached::{Cache, Content, Flag, Key, Request};
use rand::RngExt;
use rand_pcg::Pcg64Mcg;

const KEYS: [&str; 3] = ["a", "b", "balance:alice"];
const VALUES: [&str; 10] =
    ["", "0", "9", "10", "100 ", "18446744073709551615", "18446744073709551616", "-1", "x", "7 x"];
/// A thousand seconds outlast the test. More than 30 days are a date.
const EXPTIMES: [i32; 8] = [0, 0, 1, 2, 3, 1_000, 2_592_000, i32::MAX];
const IN_THE_PAST: [i32; 2] = [-1, 2_592_001];
const WRONG: [&str; 10] =
    ["x", "-1", "+1", "1x", "1\t", "", "v", "noreply", "4294967297", "99999999999999999999"];

fn pick<T: Clone>(rng: &mut Pcg64Mcg, choices: &[T]) -> T {
    choices[rng.random_range(0..choices.len())].clone()
}

pub(crate) fn random_request(rng: &mut Pcg64Mcg, cache: &Cache) -> Vec<u8> {
    let key = Key::from(pick(rng, &KEYS));
    let cas = cache.item(&key).map_or(0, |item| item.cas) + pick(rng, &[0, 0, 0, 1]);
    let cas = cas.saturating_sub(pick(rng, &[0, 0, 0, 1, 100]));
    let content = Content {
        value: pick(rng, &VALUES).into(),
        client_flags: pick(rng, &[0, 0, 7, u32::MAX]),
        exptime: pick(rng, &[&EXPTIMES[..], &IN_THE_PAST].concat()),
    };
    let by = pick(rng, &[0, 1, 1, 90, u64::MAX]);
    let is_huge = is_huge(cache, &key);
    let request = match rng.random_range(0..16) {
        6 | 7 if is_huge => Request::Gets(vec![key]),
        0 => Request::Get(vec![key, pick(rng, &KEYS).into()]),
        1 => Request::Gets(vec![key]),
        2 => Request::Set(key, content),
        3 => Request::Add(key, content),
        4 => Request::Cas(key, content, cas),
        5 => Request::Delete(key),
        6 => Request::Incr(key, by),
        7 => Request::Decr(key, by),
        8 => Request::Touch(key, content.exptime),
        9..12 => Request::MetaGet(key, random_flags(rng, cas)),
        12..14 => {
            let mut flags = random_flags(rng, cas);
            flags.retain(|flag| *flag != Flag::Cas);
            Request::MetaSet(key, content.value, flags)
        }
        _ => Request::MetaDelete(key, random_flags(rng, cas)),
    };
    let bytes = request.to_bytes();
    if rng.random_range(0..12) == 0 { spoil(rng, &bytes) } else { bytes }
}

/// From 2⁶³ on, memcached looks for a minus sign beyond the value's end, in whatever stands there. So its answer to
/// `incr` and `decr` is luck.
fn is_huge(cache: &Cache, key: &Key) -> bool {
    let number =
        cache.item(key).map(|item| String::from_utf8_lossy(&item.value).trim().parse::<u64>());
    number.is_some_and(|number| number.is_ok_and(|number| i64::try_from(number).is_err()))
}

/// Each at most once, in any order. For a time in the past, `t` tells when the server was started.
fn random_flags(rng: &mut Pcg64Mcg, cas: u64) -> Vec<Flag> {
    let mut flags = vec![
        Flag::Value,
        Flag::Cas,
        Flag::ClientFlags,
        Flag::Ttl,
        Flag::Vivify(pick(rng, &EXPTIMES)),
        Flag::Recache(pick(rng, &EXPTIMES)),
        Flag::Exptime(pick(rng, &EXPTIMES)),
        Flag::SetClientFlags(7),
        Flag::IfCas(cas),
        Flag::Invalidate,
    ];
    let wanted = rng.random_range(0..6);
    while flags.len() > wanted {
        flags.swap_remove(rng.random_range(0..flags.len()));
    }
    flags
}

/// Replaces a word, but not the length of a value: for a longer one the server would wait.
fn spoil(rng: &mut Pcg64Mcg, bytes: &[u8]) -> Vec<u8> {
    let request = String::from_utf8_lossy(bytes);
    let (line, value) = request.split_once("\r\n").expect("a line");
    let mut words: Vec<&str> = line.split(' ').collect();
    let length_at = match words[0] {
        "set" | "add" | "cas" => 4,
        "ms" => 2,
        _ => words.len(),
    };
    let nth = rng.random_range(1..words.len());
    // The number under another key may be huge.
    let nth = if nth == 1 && ["incr", "decr"].contains(&words[0]) { 2 } else { nth };
    if nth != length_at {
        words[nth] = pick(rng, &WRONG);
    } else {
        words[nth] = pick(rng, &["0", "x", "-1"]);
    }
    format!("{}\r\n{value}", words.join(" ")).into_bytes()
}
