//! Says how a fault is made on the stage, in the words of its menus.

use faultline_kernel::{Action, Jump};

use super::text::fill;
use super::{Lang, Text, stage};

const CARD: Text =
    Text::new("Press the card of {0}, and choose “{2}”.", "点击 {0} 的卡片，选择“{2}”。");
const ENVELOPE: Text = Text::new(
    "Press the envelope from {0} to {1}, and choose “{2}”.",
    "点击从 {0} 发往 {1} 的信封，选择“{2}”。",
);
const WIRE: Text = Text::new(
    "Press the wire between {0} and {1}, and choose “{2}”.",
    "点击 {0} 和 {1} 之间的连线，选择“{2}”。",
);
const TURN: Text = Text::new("Press “{2} …” on the card of {0}.", "点击 {0} 卡片上的“{2}…”。");

/// Returns the menu's words for a fault of a clock.
pub fn of_clock(action: Action) -> Text {
    match action {
        Action::Jump(_, Jump::Forward(_)) => Text::new("Set its clock ahead", "拨快时钟"),
        Action::Jump(..) => Text::new("Set its clock back", "拨慢时钟"),
        _ => Text::new("Change its clock’s speed", "改变时钟速度"),
    }
}

/// Describes what to press to perform `action`. Returns `None` unless it is a fault or fires a timer.
pub fn how(lang: Lang, names: &[String], action: Action) -> Option<String> {
    let (text, nodes, button) = match action {
        Action::Crash { node, .. } | Action::CrashSending { node, .. } => {
            (CARD, [node; 2], stage::CRASH)
        }
        Action::Pause(node) => (CARD, [node; 2], stage::PAUSE),
        Action::Jump(node, _) | Action::Skew(node, _) => (CARD, [node; 2], of_clock(action)),
        Action::Fire { node, .. } => (TURN, [node; 2], stage::RUN_NEXT),
        Action::Cut(from, to) => (CARD, [from, to], stage::CUT_TO),
        Action::Delay(at, _) if at.is_every() => (WIRE, [at.from, at.to], stage::SLOW),
        Action::Delay(at, _) => (ENVELOPE, [at.from, at.to], stage::DELAY),
        Action::Drop(at) => (ENVELOPE, [at.from, at.to], stage::LOSE),
        Action::Duplicate(at) => (ENVELOPE, [at.from, at.to], stage::DUPLICATE),
        _ => return None,
    };
    let [one, other] = nodes.map(|node| names.get(node.index()).map_or("", String::as_str));
    let button = fill(button.say(lang), &[if button == stage::CUT_TO { other } else { "" }]);
    Some(fill(text.say(lang), &[one, other, button.trim_end()]))
}
