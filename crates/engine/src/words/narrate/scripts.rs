//! What is wrong with a script, its run or a link, and what to do about it.

use faultline_arenas::settings::LogsError;
use faultline_kernel::text::fill;

use super::laws::verdict_word;
use super::money::times;
use super::refusals::refusal;
use super::settings::setting_error;
use crate::link::LinkError;
use crate::own_names::NameError;
use crate::run::timeline::{MOST_STEPS, MOST_UNDER_WAY, MOST_UNTIL_QUIET};
use crate::script::{ErrorKind, Found, Halt, LawReport, Unmet};
use crate::words::{Lang, Text};
use crate::{MoveError, PlayError};

pub fn script_error(lang: Lang, kind: &ErrorKind) -> String {
    match kind {
        ErrorKind::Setting(error) => setting_error(lang, error),
        _ => sentence(kind.say(lang)),
    }
}

/// Says why an own name is refused.
pub fn name_error(lang: Lang, error: &NameError) -> String {
    sentence(error.say(lang))
}

/// Says why given logs are refused.
pub fn logs_error(lang: Lang, error: &LogsError) -> String {
    sentence(error.say(lang))
}

pub fn link_error(lang: Lang, error: &LinkError) -> String {
    sentence(error.say(lang))
}

pub fn halt(lang: Lang, names: &[String], halt: &Halt) -> String {
    let why = match halt.why {
        MoveError::Refused(why) => refusal(lang, names, &why),
        MoveError::Play(PlayError::StandsStill) => {
            Text::new("Nothing more happens by itself before that.", "在那之前不会再有事自行发生。")
                .say(lang)
                .into()
        }
        MoveError::Play(PlayError::TooLong) => {
            let text = Text::new(
                "The run has reached the maximum length, {} steps.",
                "运行已达长度上限 {} 步。",
            );
            fill(text.say(lang), &[&MOST_STEPS.to_string()])
        }
        MoveError::Play(PlayError::NeverQuiet) => {
            let text = Text::new(
                "The run still goes on after {} steps. Say how long to play it.",
                "执行 {} 步后运行仍未停止。请写明要播放多久。",
            );
            fill(text.say(lang), &[&MOST_UNTIL_QUIET.to_string()])
        }
        MoveError::Play(PlayError::TooManyMessages) => {
            let text = Text::new(
                "{} messages are under way, more than a run can hold. Play for a shorter time.",
                "在途消息有 {} 条，超过了上限。请播放得短一些。",
            );
            fill(text.say(lang), &[&MOST_UNDER_WAY.to_string()])
        }
    };
    let remedy = if halt.instead.is_empty() {
        Text::new("Change the line or remove it.", "请修改或删去这一行。").say(lang).into()
    } else {
        let text = Text::new("Possible here: {}.", "此处可以写：{}。").say(lang);
        fill(text, &[&halt.instead.join(Text::new(", ", "、").say(lang))])
    };
    let text = Text::new("“{}” is not possible. {} {}", "“{}”做不到。{}{}").say(lang);
    fill(text, &[&halt.text, &why, &remedy])
}

/// Describes an unmet expectation, and what happened instead.
pub fn unmet(lang: Lang, unmet: &Unmet) -> String {
    let found = match unmet.found {
        Found::Law(LawReport { law, verdict, broken_at }) => {
            let values = [law.title.say(lang), verdict_word(lang, verdict)];
            let text = fill(Text::new("{}: {}", "{}：{}").say(lang), &values);
            let at = Text::new("{} at step {}", "{}（第 {} 步）").say(lang);
            broken_at.map_or(text.clone(), |step| fill(at, &[&text, &step.to_string()]))
        }
        Found::Times(count) => fill(Text::new("{}", "实际为{}").say(lang), &[&times(lang, count)]),
        Found::Balance(amount) => {
            let text = Text::new("the balance is {}", "余额是 {}").say(lang);
            fill(text, &[&amount.to_string()])
        }
        Found::Nothing => Text::new("not found", "没有找到").say(lang).into(),
        Found::Fingerprint(_) => Text::new(
            "this run differs from the one that the script was made from; after an upgrade, see docs/upgrading.md#fingerprints",
            "此运行与生成脚本时的运行不同；如果刚升级过，请看 docs/upgrading.md#fingerprints",
        )
        .say(lang)
        .into(),
    };
    let text = Text::new("Line {}: “{}” is not met: {}.", "第 {} 行：“{}”不成立：{}。");
    fill(text.say(lang), &[&unmet.line.to_string(), &unmet.text, &found])
}

/// Capitalises a message, and adds a full stop unless it ends with a question mark or a Chinese full stop.
fn sentence(mut clause: String) -> String {
    if let Some(first) = clause.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    if clause.ends_with(['?', '？', '。']) { clause } else { clause + "." }
}
