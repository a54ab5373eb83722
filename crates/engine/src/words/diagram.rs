use faultline_kernel::Refusal;
use faultline_protocols::ledger::Law;
use faultline_protocols::wording::Phrase;

use super::{Lang, Text, narrate};

pub use super::text::fill;

/// The diagram's labels in one language. See [`fill`] for the `{}` placeholders.
#[derive(Debug)]
pub struct DiagramWords {
    pub title: &'static str,
    /// The summary for screen readers. Placeholders: step, time, messages under way, timers.
    pub summary: &'static str,
    /// A node's sentence in the summary. Placeholders: name, state.
    pub summary_node: &'static str,
    pub summary_break: &'static str,
    pub start: &'static str,
    pub step: &'static str,
    pub axis: &'static str,
    /// The label of folded, uneventful steps. Placeholders: duration, number of steps.
    pub folded: &'static str,
    pub unfold: &'static str,
    /// The label of the area to the right of the playhead.
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub under_way: &'static str,

    pub paused: &'static str,
    pub crashed: &'static str,
    pub clock_rate: &'static str,
    pub cut_to: &'static str,

    pub on_record: &'static str,
    pub believes: &'static str,
    /// The short form of `believes`, for narrow spaces.
    pub believes_short: &'static str,
    /// The label of a wrong belief, used where the reason does not fit.
    pub believes_but: &'static str,
    pub but_on_record: &'static str,
    pub in_doubt: &'static str,
    pub reserved: &'static str,
    pub undoable: &'static str,
    pub works_on: &'static str,
    pub both_work_on: &'static str,
    /// The label of a leader. Placeholders: leader, term.
    pub leads: &'static str,
    pub leads_short: &'static str,
    pub but_replaced: &'static str,
    /// The label of a stale balance. Placeholders: that balance, the node that has a different one, and that node's
    /// balance.
    pub but_has: &'static str,
    /// The label of a booked payment. Placeholder: the payment's name.
    pub booked: &'static str,
    pub booked_again: &'static str,
    pub promised: &'static str,
    pub but_nobody: &'static str,
    pub but_also: &'static str,
    pub but_lease_over: &'static str,

    pub crash: &'static str,
    pub about_to_crash: &'static str,
    pub crash_sending: &'static str,
    pub restart: &'static str,
    pub pause: &'static str,
    pub resume: &'static str,
    pub clock_jump: &'static str,
    pub clock_skew: &'static str,
    pub cut: &'static str,
    pub heal: &'static str,
    pub delayed: &'static str,
    pub doubled: &'static str,
    /// The label of a rule that ran. Placeholders: node, rule.
    pub ran: &'static str,
    /// The label of a timer that fired. Placeholders: node, timer.
    pub timer_ended: &'static str,
    pub by_hand: &'static str,
    /// The label of an event that was written durably.
    pub on_disk: &'static str,

    pub message: &'static str,
    pub arrived: &'static str,
    pub dropped: &'static str,
    pub nobody_there: &'static str,
    pub at_a_cut: &'static str,
    pub arrives_in: &'static str,
    pub later_by: &'static str,
    /// The description of a running timer. Placeholders: node, title, name in scripts, time left.
    pub timer: &'static str,
    /// The label of a request that has yet to be submitted.
    pub request: &'static str,

    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub hint: &'static str,
    pub legend: &'static str,
    pub node: &'static str,
    pub tools: &'static str,
    pub deliver_now: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub delay_by: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub drop: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub double: &'static str,
    pub fire_now: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub pause_for: &'static str,
    pub jump_by: &'static str,
    pub skew_by: &'static str,
    /// The label of the tool that cuts all links of a node.
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub cut_off: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub reconnect: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub cut_link: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub heal_link: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub process: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub clock: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub links: &'static str,
    pub close: &'static str,
    /// The explanation of a disabled tool. Placeholders: tool, reason.
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub off: &'static str,
    #[deprecated(note = "the page no longer shows this label; use your own text")]
    pub go_to_step: &'static str,

    pub lang: Lang,
}

impl DiagramWords {
    pub fn breach(&self, law: Law) -> &'static str {
        law.breach.say(self.lang)
    }

    pub fn why_not(&self, names: &[String], refusal: Refusal) -> String {
        narrate::refusal(self.lang, names, &refusal)
    }

    pub fn phrase(&self, phrase: &Phrase) -> String {
        narrate::phrase(self.lang, phrase)
    }

    /// Appends the meaning to a terse message, as in `EN (miss)`. Returns `None` if `gloss` is empty.
    pub fn glossed(&self, wire: &str, gloss: Text) -> Option<String> {
        let meaning = gloss.say(self.lang);
        let with = Text::new("{} ({})", "{}（{}）").say(self.lang);
        (!meaning.is_empty()).then(|| fill(with, &[wire.trim_end(), meaning]))
    }
}

pub fn diagram(lang: Lang) -> &'static DiagramWords {
    static WORDS: [DiagramWords; 2] = [words(Lang::ALL[0]), words(Lang::ALL[1])];
    &WORDS[lang as usize]
}

#[expect(deprecated, reason = "released labels keep their texts")]
const fn words(lang: Lang) -> DiagramWords {
    DiagramWords {
        title: Text::new("Space-time diagram of the run", "本次运行的时空图").say(lang),
        summary: Text::new(
            "After step {}, at {}. Messages under way: {}. Timers running: {}.",
            "第 {} 步之后，时刻 {}。{} 条消息在途，{} 个定时器在运行。",
        )
        .say(lang),
        summary_node: Text::new("{} is {}.", "{} {}。").say(lang),
        summary_break: Text::new("Law broken at step {}: {}.", "第 {} 步违反不变量：{}。")
            .say(lang),
        start: Text::new("Start, at {}", "起点，时刻 {}").say(lang),
        step: Text::new("Step {}, at {}", "第 {} 步，时刻 {}").say(lang),
        axis: Text::new("Time: go to a step", "时间轴：跳到某一步").say(lang),
        folded: Text::new("{} · {} steps", "{} · {} 步").say(lang),
        unfold: Text::new(
            "{} steps are folded here. Click to see them.",
            "这里折叠了 {} 步。点击查看。",
        )
        .say(lang),
        under_way: Text::new("under way", "进行中").say(lang),
        paused: Text::new("paused", "已暂停").say(lang),
        crashed: Text::new("crashed", "已崩溃").say(lang),
        clock_rate: Text::new("clock ×{}", "时钟 ×{}").say(lang),
        cut_to: Text::new("cut → {}", "已断 → {}").say(lang),
        on_record: Text::new("holder: {}", "登记的持有者：{}").say(lang),
        believes: Text::new("believes it holds the lock", "自认为持有锁").say(lang),
        believes_short: Text::new("believes", "自认为持有").say(lang),
        believes_but: Text::new("believes, wrongly", "误以为仍持锁").say(lang),
        but_on_record: Text::new("believes, but {} has the lock", "自认为持有，但登记的是 {}")
            .say(lang),
        in_doubt: Text::new("in doubt", "未决").say(lang),
        reserved: Text::new("reserved", "已冻结").say(lang),
        undoable: Text::new("can still undo", "仍可回滚").say(lang),
        works_on: Text::new("works on {}", "正在处理 {}").say(lang),
        both_work_on: Text::new("works on {}, and so does {}", "正在处理 {}，{} 也在处理")
            .say(lang),
        leads: Text::new("{} leads term {}", "{} 领导任期 {}").say(lang),
        leads_short: Text::new("term {}", "任期 {}").say(lang),
        but_replaced: Text::new(
            "leads term {}, but {} has taken over",
            "仍自认为是领导者（任期 {}），实际已被 {} 取代",
        )
        .say(lang),
        but_has: Text::new("{}, but {} has {}", "{}，但 {} 是 {}").say(lang),
        booked: Text::new("{}: booked", "{}：已记账").say(lang),
        booked_again: Text::new("{}: booked {} times", "{}：记账 {} 次").say(lang),
        promised: Text::new("{}: not yet certain", "{}：尚未确定").say(lang),
        but_nobody: Text::new("believes, but the lock is free", "自认为持有，但已无登记").say(lang),
        but_also: Text::new("believes, but so does {}", "自认为持有，但 {} 也这么认为").say(lang),
        but_lease_over: Text::new("believes, but its lease is over", "自认为持有，但租约已到期")
            .say(lang),
        crash: Text::new("crash", "崩溃").say(lang),
        about_to_crash: Text::new("about to crash", "即将崩溃").say(lang),
        crash_sending: Text::new("Crash after 1 message", "发出 1 条消息后崩溃").say(lang),
        restart: Text::new("restart", "重启").say(lang),
        pause: Text::new("pause", "暂停").say(lang),
        resume: Text::new("resume", "恢复").say(lang),
        clock_jump: Text::new("clock {}", "时钟 {}").say(lang),
        clock_skew: Text::new("clock ×{}", "时钟 ×{}").say(lang),
        cut: Text::new("cut → {}", "断开 → {}").say(lang),
        heal: Text::new("heal → {}", "恢复连接 → {}").say(lang),
        delayed: Text::new("{} later", "延迟 {}").say(lang),
        doubled: Text::new("duplicated", "已重复").say(lang),
        ran: Text::new("{}: {}", "{}：{}").say(lang),
        timer_ended: Text::new("{}: {}", "{}：{}").say(lang),
        by_hand: Text::new("by hand", "手动").say(lang),
        on_disk: Text::new("{} (on disk)", "{}（已落盘）").say(lang),
        message: Text::new("Message {} → {}: {}", "消息 {} → {}：{}").say(lang),
        arrived: Text::new("arrived", "已送达").say(lang),
        dropped: Text::new("lost on its way", "途中丢失").say(lang),
        nobody_there: Text::new("lost: the receiver had crashed", "丢失：接收方已崩溃").say(lang),
        at_a_cut: Text::new("lost: the link was cut", "丢失：链路已断开").say(lang),
        arrives_in: Text::new("arrives in {}", "还需 {} 送达").say(lang),
        later_by: Text::new("{} later", "延迟 {}").say(lang),
        timer: Text::new("{}: {} (timer {}), in {}", "{}：{}（定时器 {}），还剩 {}").say(lang),
        request: Text::new("a request comes", "请求到来").say(lang),
        hint: Text::new(
            "To interfere, click a node, a timer or a message under way. Drag a message to delay it.",
            "点击节点、定时器或在途消息即可干预。拖动消息可让它延迟到达。",
        )
        .say(lang),
        legend: Text::new(
            "Time runs to the right. A lane is a node, an arrow a message, and a number a key moment. Solid block: a fault. Dashed line: an expiry. Dashed bar: not settled yet. Red: wrong. ×3: a repeat. Grey column: folded steps. Press an arrow or a lane to go there and interfere.",
            "时间从左向右。每行是一个节点，箭头是消息，数字是关键时刻。实心色块：故障。竖虚线：过期。虚线框：尚未确定。红色：出错。×3：重复。灰色竖条：折叠的步骤。点击箭头或节点所在的行，即可跳到该处并注入故障。",
        )
        .say(lang),
        node: Text::new("{}: faults and clock", "{}：故障与时钟").say(lang),
        tools: Text::new("What you can do", "可用操作").say(lang),
        deliver_now: Text::new("Deliver now", "立即送达").say(lang),
        delay_by: Text::new("{} later", "延迟 {}").say(lang),
        drop: Text::new("Lose", "丢弃").say(lang),
        double: Text::new("Duplicate", "重复一次").say(lang),
        fire_now: Text::new("Fire now", "立即触发").say(lang),
        pause_for: Text::new("Pause {}", "暂停 {}").say(lang),
        jump_by: Text::new("Clock {}", "时钟 {}").say(lang),
        skew_by: Text::new("Clock ×{}", "时钟 ×{}").say(lang),
        cut_off: Text::new("Cut off", "隔离").say(lang),
        reconnect: Text::new("Reconnect", "恢复全部连接").say(lang),
        cut_link: Text::new("Cut → {}", "断开 → {}").say(lang),
        heal_link: Text::new("Heal → {}", "恢复连接 → {}").say(lang),
        process: Text::new("Process", "进程").say(lang),
        clock: Text::new("Clock", "时钟").say(lang),
        links: Text::new("Links", "链路").say(lang),
        close: Text::new("Close", "关闭").say(lang),
        off: Text::new("{}: {}", "{}：{}").say(lang),
        go_to_step: Text::new("Go to step {}", "跳到第 {} 步").say(lang),
        lang,
    }
}
