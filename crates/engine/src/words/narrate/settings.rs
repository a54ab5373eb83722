//! Settings and their values.

use faultline_arenas::settings::{Setting, SettingError, Value};
use faultline_kernel::text::labelled;

use super::fragments::{list, quoted, span};
use crate::words::{Lang, say};

/// Formats a setting with its value, such as `Fencing tokens: off`.
pub fn setting(lang: Lang, setting: &Setting) -> String {
    labelled(lang, setting.title.say(lang), &value(lang, &setting.value))
}

/// Formats a setting's value, such as `delete without checking`, `30 s` or `2`.
pub fn value(lang: Lang, value: &Value) -> String {
    match value {
        Value::Choice(choice) => choice.title.say(lang).into(),
        Value::Time(time) => span(lang, *time),
        Value::Count(count) => count.to_string(),
    }
}

pub fn setting_error(lang: Lang, error: &SettingError) -> String {
    let row = |names: &[&str]| {
        let names: Vec<String> = names.iter().map(|name| (*name).to_string()).collect();
        list(lang, &names)
    };
    if let Some(time) = error.with_unit() {
        return say(
            lang,
            "A time needs a unit: write {}.",
            "时间要带单位，请写成{}。",
            &[&quoted(&time)],
        );
    }
    match error {
        SettingError::Unknown { name, known } => say(
            lang,
            "There is no setting {}. There are: {}.",
            "没有叫{}的设置。现有设置：{}。",
            &[&quoted(name), &row(known)],
        ),
        SettingError::NoSuchValue { name, value, values } => say(
            lang,
            "{} cannot be {}. It can be: {}.",
            "{} 不能是{}。它可以是：{}。",
            &[name, &quoted(value), &row(values)],
        ),
        SettingError::OutOfRange { name, value, least, most } => say(
            lang,
            "{} cannot be {}. It goes from {} to {}.",
            "{} 不能是{}。它的范围是 {} 到 {}。",
            &[name, &quoted(value), least, most],
        ),
    }
}
