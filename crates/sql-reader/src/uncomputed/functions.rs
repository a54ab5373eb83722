//! The functions of the engines and of common extensions that read no table, write none and take no lock.
//!
//! Each is written `name/counts`. The digits are the numbers of arguments that it takes. After the last one, `+` allows
//! any more, and `:` any more pairs.

use faultline_kernel::text::Short;

use super::super::{Read, only_in, refuse};
use faultline_sql::tree::Engine;

const BOTH: &str = "current_timestamp/01 current_time/01 localtimestamp/01 localtime/01 date/1 extract/1 row/0+ \
    coalesce/1+ nullif/2 abs/1 ceil/1 ceiling/1 floor/1 round/12 mod/2 power/2 pow/2 sqrt/1 sign/1 exp/1 ln/1 \
    lower/1 upper/1 length/1 char_length/1 character_length/1 octet_length/1 trim/12 left/2 right/2 substr/23 \
    substring/23 position/2 replace/3 regexp_replace/3456 regexp_like/23 reverse/1 repeat/2 concat/1+ concat_ws/2+ \
    md5/1 convert/23 json_array/0+ point/12 st_geomfromtext/123";
const POSTGRES: &str = "now/0 clock_timestamp/0 statement_timestamp/0 transaction_timestamp/0 timezone/2 date_trunc/23 \
    date_part/2 age/12 make_date/3 make_interval/01234567 to_char/2 to_date/2 to_timestamp/12 nextval/1 random/02 \
    gen_random_uuid/0 gen_random_bytes/1 uuid_generate_v1/0 uuid_generate_v1mc/0 uuid_generate_v4/0 uuidv4/0 uuidv7/01 \
    uuid/1 current_setting/12 txid_current/0 pg_current_xact_id/0 pg_notify/2 inet_client_addr/0 auth.uid/0 auth.jwt/0 \
    auth.role/0 greatest/1+ least/1+ num_nulls/1+ num_nonnulls/1+ trunc/12 initcap/1 btrim/12 ltrim/12 rtrim/12 lpad/23 \
    rpad/23 strpos/2 translate/3 split_part/3 format/1+ unaccent/12 sha256/1 digest/2 crypt/2 gen_salt/12 encode/2 \
    decode/2 to_hex/1 to_tsvector/12 setweight/23 to_json/1 to_jsonb/1 row_to_json/12 json_typeof/1 jsonb_typeof/1 \
    json_object/12 json_build_object/0: jsonb_build_object/0: json_build_array/0+ jsonb_build_array/0+ \
    jsonb_array_length/1 jsonb_extract_path_text/2+ jsonb_set/34 jsonb_insert/34 jsonb_strip_nulls/1 array_append/2 \
    array_length/2 array_to_string/23 cardinality/1 int4range/23 int8range/23 numrange/23 daterange/23 tsrange/23 \
    tstzrange/23 isempty/1 st_point/23 st_makepoint/234 st_setsrid/2";
const MYSQL: &str = "now/01 sysdate/01 curdate/0 current_date/0 curtime/01 utc_timestamp/01 unix_timestamp/01 \
    from_unixtime/12 date_format/2 date_add/2 date_sub/2 year/1 uuid/0 uuid_to_bin/12 rand/01 last_insert_id/01 if/3 \
    ifnull/2 greatest/2+ least/2+ ltrim/1 rtrim/1 lpad/3 rpad/3 format/23 char/1+ time/1 timestamp/12 sha1/1 sha2/2 \
    hex/1 unhex/1 inet_aton/1 inet6_aton/1 json_object/0: json_set/3: json_insert/3: json_replace/3: json_remove/2+ \
    json_extract/2+ json_unquote/1 json_valid/1 json_merge_patch/2+ json_array_append/3:";

fn counts(name: &str, engine: Engine) -> Option<&'static str> {
    let own = if engine == Engine::MySql { MYSQL } else { POSTGRES };
    let mut entries = own.split(' ').chain(BOTH.split(' '));
    entries.find_map(|entry| entry.strip_prefix(name)?.strip_prefix('/'))
}

/// Tells whether an engine has a function of this name, in lower case.
pub(crate) fn is_built_in(name: &str, engine: Engine) -> bool {
    counts(name, engine).is_some()
}

fn allows(counts: &str, given: usize) -> bool {
    counts.bytes().filter(u8::is_ascii_digit).any(|digit| {
        match given.checked_sub((digit - b'0').into()) {
            Some(0) => true,
            Some(more) => counts.ends_with('+') || counts.ends_with(':') && more % 2 == 0,
            None => false,
        }
    })
}

/// Refuses a call that `engine` is not known to accept.
pub(super) fn check_call(name: &str, given: usize, engine: Engine) -> Read<()> {
    let owner = Engine::ALL.into_iter().find(|&owner| is_built_in(name, owner));
    match (counts(name, engine), owner) {
        (Some(counts), _) if allows(counts, given) => Ok(()),
        (Some(_), _) => refuse(
            "`{}` has the wrong number of arguments for {}: {}. Check them, and the commas between them.",
            "`{}` 的参数个数不符合 {} 的要求：这里有 {} 个。请检查参数，以及它们之间的逗号。",
            &[name, engine.name(), &given.to_string()],
        ),
        (None, Some(owner)) => only_in(owner, engine, &format!("{name}()")),
        (None, None) => refuse(
            "The function `{}` is unknown. Check its spelling, or put a constant in its place.",
            "无法识别函数 `{}`。请检查拼写，或者用常量代替它。",
            &[&Short(name).to_string()],
        ),
    }
}
