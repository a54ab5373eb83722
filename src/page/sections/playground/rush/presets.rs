//! The suggested fault and fix for a protocol's rush hour, and the lessons that link to them.

use faultline_engine::measure::rush::{DotKind, Fault, RushHour};
use faultline_engine::words::Text;
use faultline_kernel::Span;
use faultline_lessons::LessonState;
use faultline_player::base::route::Route;

use super::{Rush, RushMessage};

struct Preset {
    /// The lesson that provides the setup, and offers the rush hour at its end.
    lesson: &'static str,
    /// The button's label and the fault. The time of the press replaces the fault's time.
    fault: Option<(Text, &'static str)>,
    /// The buttons and the settings that turn off the cures which would prevent the harm.
    mistakes: &'static [(Text, &'static str)],
    fix: (Text, &'static str),
}

const KEY: (Text, &str) = (Text::new("one key per order", "每个订单一个幂等键"), "key=per-order");
const NEW_KEYS: (Text, &str) = (
    Text::new("Run it with a new key for each attempt", "每次尝试换一个键再运行"),
    "key=per-attempt",
);

const PRESETS: [Preset; 4] = [
    Preset {
        lesson: "the-lock-that-expired",
        fault: Some((
            Text::new("Pause worker-a for 40 s", "让 worker-a 暂停 40 秒"),
            "at 0s pause worker-a 40s",
        )),
        mistakes: &[
            (Text::new("Run it without fencing", "关闭栅栏令牌再运行"), "fencing=off"),
            NEW_KEYS,
        ],
        fix: KEY,
    },
    Preset {
        lesson: "double-spend",
        fault: None,
        mistakes: &[(
            Text::new("Run it at read committed", "改用读已提交再运行"),
            "isolation=read-committed",
        )],
        fix: (Text::new("the check in the UPDATE", "把检查放进 UPDATE"), "guarded-update"),
    },
    Preset {
        lesson: "did-the-charge-go-through",
        fault: Some((
            Text::new("Lose the bank’s replies for 5 s", "让银行的响应丢失 5 秒"),
            "at 0s cut bank-north transfers 5s",
        )),
        mistakes: &[NEW_KEYS],
        fix: KEY,
    },
    Preset {
        lesson: "in-doubt-for-ever",
        fault: Some((
            Text::new("Crash the coordinator after a vote", "在投票之后让协调者崩溃"),
            "at 0s when bank-south promises crash transfers",
        )),
        mistakes: &[],
        fix: (Text::new("restart it automatically", "自动重启协调者"), "restart=12s"),
    },
];

/// A button's text and message.
pub(super) type SuggestedStep = (Text, RushMessage);

/// Returns the route to a lesson's rush hour, if the lesson has a preset and is on its last screen.
pub(crate) fn rush_after(lesson_state: &LessonState) -> Option<Route> {
    let lesson = lesson_state.lesson();
    let has_preset = PRESETS.iter().any(|preset| preset.lesson == lesson.id);
    if !has_preset || lesson_state.number() != lesson_state.count() {
        return None;
    }
    RushHour::of(&lesson.script.setup).map(|plan| Route::rush(&plan))
}

impl Rush {
    fn preset(&self) -> Option<&'static Preset> {
        let runs_it = |preset: &&Preset| {
            let entry =
                faultline_lessons::find(preset.lesson).map(|lesson| lesson.script.setup.entry);
            entry.is_some_and(|entry| std::ptr::eq(entry, self.plan.setup().entry))
        };
        PRESETS.iter().find(runs_it)
    }

    fn read_option(&self, option: (&str, &str)) -> Option<RushHour> {
        RushHour::with_options(self.plan.setup(), &[option]).ok()
    }

    /// Returns the suggested next step. This is the preset fault, until it is injected or a
    /// customer is harmed. After harm it is the fix, and after a harmless end it is turning a cure
    /// off.
    pub(super) fn offer(&self, now: Option<Span>) -> Option<SuggestedStep> {
        let Preset { fault, mistakes, fix, .. } = self.preset()?;
        let is_harmed =
            self.dots(0, now).iter().any(|dot| matches!(dot.kind(now), DotKind::Broken(_)));
        if !is_harmed && let Some((button, fault)) = *fault {
            let fault: Fault = self.read_option(("fault", fault))?.faults.pop()?;
            if self.plan.faults.iter().all(|made| made.harm != fault.harm) {
                return Some((button, RushMessage::Strike(fault)));
            }
        }
        let changes = self.plan.fixes();
        let if_new = |&(button, change): &(Text, &str)| {
            let change = self.read_option(("fix", change))?.fix.pop()?;
            (self.plan.fix.is_empty() && changes.contains(&change)).then_some((button, change))
        };
        if is_harmed {
            return if_new(fix).map(|(title, fix)| (title, RushMessage::Fix(vec![fix])));
        }
        let (button, mistake) = mistakes.iter().find_map(if_new)?;
        (now.is_none() && self.is_computed()).then_some((button, RushMessage::DropCure(mistake)))
    }

    /// Chooses the next action of a slide clicker: inject the fault, skip to the result, apply the
    /// fix, then leave.
    pub(super) fn next_step(&self, now: Option<Span>) -> RushMessage {
        match self.offer(now) {
            Some((_, strike @ RushMessage::Strike(_))) => strike,
            _ if now.is_some() => RushMessage::Skip,
            Some((_, change)) => change,
            None if !self.is_computed() => RushMessage::Skip,
            None => RushMessage::Leave,
        }
    }
}
