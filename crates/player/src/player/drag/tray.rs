//! The faults of the tray, and the lengths that they have in a protocol.

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::SpotFault;
use faultline_engine::replay::interference;
use faultline_engine::words::Text;
use faultline_kernel::{Action, Span};

use crate::player::free_play::stories;
use crate::player::menu::lengths::{Timers, outlasting};
use crate::player::run::Run;

/// One fault of each kind. `with_length` gives it its length.
pub const TRAY: [SpotFault; 6] = [
    SpotFault::PauseForGood,
    SpotFault::CrashForGood,
    SpotFault::CutOffForGood,
    SpotFault::DelayedMessage(Span::ZERO),
    SpotFault::LostMessage,
    SpotFault::SecondRequest,
];

/// The faults of Break it and of a challenge, which have a fixed workload.
const REVIEW_TRAY: [SpotFault; 6] =
    [TRAY[0], TRAY[1], TRAY[2], TRAY[3], TRAY[4], SpotFault::DuplicatedMessage];

fn of_draft(run: &Run) -> Option<&[SpotFault]> {
    run.draft.as_ref().map(|draft| &draft.tray[..]).filter(|tray| !tray.is_empty())
}

/// Lists the faults of a run's tray.
pub fn faults(run: &Run) -> &[SpotFault] {
    of_draft(run).unwrap_or(if run.is_broken_by_faults() { &REVIEW_TRAY } else { &TRAY })
}

/// Gives a fault the length that its kind has in the protocol's suggestions, unless a draft has set it. If no suggestion
/// has that kind, a crash is permanent and any other fault outlasts the time-outs.
pub(super) fn with_length(kind: SpotFault, shown: &Run) -> SpotFault {
    if of_draft(shown).is_some() {
        return kind;
    }
    let run = &*shown.look();
    let suggested = stories::suggestions(run.setup().entry)
        .flat_map(|script| interference::list(&Timeline::new(script.setup, script.rules), 0))
        .find(|made| made.action().and_then(kind_of) == Some(kind));
    let length = match suggested.and_then(|made| made.length()) {
        Some(length) => length,
        None if kind == SpotFault::CrashForGood => None,
        None => Some(outlasting(
            Timers::of(run, &Vec::from_iter(run.world().world().node_ids())).longest(),
        )),
    };
    kind.lasting(length).unwrap_or(kind)
}

fn kind_of(action: Action) -> Option<SpotFault> {
    match action {
        Action::Pause(_) => Some(SpotFault::PauseForGood),
        Action::Crash { .. } | Action::CrashSending { .. } => Some(SpotFault::CrashForGood),
        Action::Cut(..) => Some(SpotFault::CutOffForGood),
        Action::Delay(..) => Some(SpotFault::DelayedMessage(Span::ZERO)),
        _ => None,
    }
}

/// Names a fault in a word or two.
pub(super) fn name(fault: SpotFault, run: &Run) -> Text {
    match fault {
        SpotFault::Crash(_) if of_draft(run).is_some() => Text::new("Reboot", "重启"),
        SpotFault::Pause(_) | SpotFault::PauseForGood => Text::new("Pause", "暂停"),
        SpotFault::Crash(_) | SpotFault::CrashForGood => Text::new("Crash", "崩溃"),
        SpotFault::CutOff(_) | SpotFault::CutOffForGood => Text::new("Cut off", "断网"),
        SpotFault::DelayedMessage(_) => Text::new("Delay", "延迟"),
        SpotFault::LostMessage => Text::new("Lose", "丢消息"),
        SpotFault::SecondRequest if run.look().world().interleaves() => {
            Text::new("2nd payment", "第二笔付款")
        }
        SpotFault::SecondRequest => Text::new("2nd request", "第二个请求"),
        SpotFault::SlowWire(_) => Text::new("Slow", "变慢"),
        SpotFault::DuplicatedMessage => Text::new("Duplicate", "重复"),
        SpotFault::Mine => Text::new("My fault", "我的故障"),
    }
}
