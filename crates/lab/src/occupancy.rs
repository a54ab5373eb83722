//! Counts over a run's time: how many nodes held the lock or worked on a task, and how many requests were open.

use faultline_arenas::ledger::{Claim, Claimed};
use faultline_engine::Timeline;
use faultline_engine::figure::{Wave, Waves};
use faultline_engine::words::{Lang, Text};

use super::operations::Operation;

type Counted = (fn(&Claim) -> bool, Text);

const CLAIMS: [Counted; 7] = [
    (|it| it.kind == Claimed::Held, Text::new("hold a valid lease", "持有有效租约")),
    (|it| it.kind == Claimed::Believed, Text::new("believe they hold the lock", "认为自己持有锁")),
    (|it| it.kind == Claimed::InDoubt, Text::new("are in doubt", "处于未决状态")),
    (|it| it.kind == Claimed::Reserved, Text::new("have set money aside", "已冻结资金")),
    (
        |it| it.kind == Claimed::Undoable,
        Text::new("can still undo their part", "仍可回滚自己的部分"),
    ),
    (|it| matches!(it.kind, Claimed::WorksOn(_)), Text::new("work on a task", "正在处理任务")),
    (
        |it| matches!(it.kind, Claimed::Leads(_)) && it.lane == it.whose,
        Text::new("take themselves for the leader", "认为自己是 leader"),
    ),
];

const OPEN: Text = Text::new("requests without an answer yet", "尚未得到响应的请求");

/// Returns each count over time, with its label. Omits counts that are always zero.
pub(super) fn waves(run: &Timeline, operations: &[Operation]) -> Vec<(Text, Wave)> {
    let index = run.index();
    let time = |step: u32| index.time(step as usize).as_s();
    let claimed = CLAIMS.iter().map(|(is_it, text)| {
        let changes = index.claim_changes().iter();
        let count = |claims: &[Claim]| claims.iter().filter(|claim| is_it(claim)).count();
        (*text, changes.map(|(step, claims)| (time(*step), count(claims))).collect::<Wave>())
    });
    let mut ends: Vec<u32> =
        operations.iter().flat_map(|it| [Some(it.invoked), it.returned]).flatten().collect();
    ends.sort_unstable();
    ends.dedup();
    let open = |step: u32| {
        let is_open =
            |it: &&Operation| it.invoked <= step && it.returned.is_none_or(|end| end > step);
        operations.iter().filter(is_open).count()
    };
    let open = ends.into_iter().map(|step| (time(step), open(step))).collect();
    let all = claimed.chain([(OPEN, open)]);
    all.filter(|(_, wave)| wave.iter().any(|(_, count)| *count > 0)).collect()
}

pub(super) fn draw(lang: Lang, end: f64, waves: &[(Text, Wave)]) -> String {
    let waves = waves.iter().map(|(text, wave)| (text.say(lang).to_owned(), wave.clone()));
    let title = TITLE.say(lang).to_owned();
    let x = Text::new("seconds", "秒").say(lang).to_owned();
    Waves { title, x, end, waves: waves.collect() }.draw().inline()
}

pub(super) const TITLE: Text = Text::new("How many, over time", "数量随时间的变化");

#[cfg(test)]
mod tests {
    use faultline_engine::Script;

    use super::super::operations::operations;
    use super::*;

    fn highest(script: &str) -> Vec<(&'static str, usize)> {
        let run = Script::parse(faultline_lessons::scripts::find(script).unwrap().text)
            .unwrap()
            .play()
            .timeline;
        let waves = waves(&run, &operations(&run));
        let most = |wave: &Wave| wave.iter().map(|(_, count)| *count).max().unwrap_or(0);
        waves.iter().map(|(text, wave)| (text.say(Lang::En), most(wave))).collect()
    }

    #[test]
    fn one_holds_the_lock_and_two_believe_they_do() {
        let expected = [
            ("hold a valid lease", 1),
            ("believe they hold the lock", 2),
            ("requests without an answer yet", 2),
        ];
        assert_eq!(highest("the-lock-that-expired"), expected);
    }
}
