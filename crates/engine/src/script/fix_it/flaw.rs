//! The script errors that are specific to a lesson's Fix it exercise.
//!
//! Adding a variant to the public [`ErrorKind`] would be a breaking change. So each error is encoded as an
//! [`ErrorKind::Follows`] that names the missing line.

use faultline_kernel::text::Text;

use crate::script::ErrorKind;

pub(super) const NO_GOAL: ErrorKind = ErrorKind::Follows { line: "goal LAW" };
pub(super) const NO_FAULTS: ErrorKind = ErrorKind::Follows { line: "attack NUMBER" };
pub(super) const NO_LESSON: ErrorKind = ErrorKind::Follows { line: "remains LESSON" };
pub(super) const NO_CHANGE: ErrorKind = ErrorKind::Follows { line: "with CHANGE" };
pub(super) const NO_ANSWER: ErrorKind = ErrorKind::Follows { line: "answer WORD" };
pub(super) const OTHER_ARENA: ErrorKind = ErrorKind::Follows { line: "with run ARENA" };
pub(super) const NUMBER_OF_FIXES: ErrorKind = ErrorKind::Follows { line: "fix TITLE" };
pub(in crate::script) const BESIDE_SEQUELS: ErrorKind = ErrorKind::Follows { line: "run" };

impl ErrorKind {
    /// Returns the message for an error that is specific to Fix it, or `None` for any other error.
    pub(crate) fn about_fix_it(&self) -> Option<Text> {
        let (en, zh) = match *self {
            NO_GOAL => (
                "the fixes have no goal; add a line with the law to keep, such as 'goal an_order_is_charged_once'",
                "修复方案缺少目标。请加一行写明要保证的不变量，例如“goal an_order_is_charged_once”。",
            ),
            NO_FAULTS => (
                "the attack needs a number of faults; write 'attack 1' or 'attack 1 pause of worker-a'. Further lines can say 'attack set', 'attack blocking' or 'attack after'",
                "攻击缺少故障次数。请写“attack 1”或“attack 1 pause of worker-a”。还可以另起一行写“attack set”“attack blocking”或“attack after”。",
            ),
            NO_LESSON => (
                "the lesson is missing; name it before the law, as in 'remains the-lock-that-expired an_order_is_charged_once'",
                "缺少课程名。请把它写在不变量之前，例如“remains the-lock-that-expired an_order_is_charged_once”。",
            ),
            NO_CHANGE => (
                "a fix must change a setting or the protocol; write 'with set lease 60s' or 'with run lock/etcd' below its title",
                "修复方案必须修改设置或更换协议。请在它的标题下面写“with set lease 60s”或“with run lock/etcd”。",
            ),
            NO_ANSWER => (
                "this is none of the four answers; write fails, broken, remains or holds",
                "结论只有四种。请写 fails、broken、remains 或 holds。",
            ),
            OTHER_ARENA => (
                "this protocol solves another problem than the lesson's; choose one with the same word before the '/'",
                "这个协议解决的不是本课的问题。请选择“/”前面的部分与本课相同的协议。",
            ),
            NUMBER_OF_FIXES => (
                "a lesson offers two to four fixes; add or remove a 'fix' with its 'with' lines",
                "一课要有 2 到 4 个修复方案。请增加或删去“fix”及其“with”行。",
            ),
            BESIDE_SEQUELS => (
                "a lesson with 'then run' has no cure and no fixes; remove this line, or move it to a lesson of its own",
                "带“then run”的课不能再有 cure 或修复方案。请删去这一行，或把它移到单独的一课。",
            ),
            _ => return None,
        };
        Some(Text::new(en, zh))
    }
}
