pub use super::text::fill;

use super::{Lang, Text, narrate};
use crate::kernel::Refusal;
use crate::ledger::Law;
use crate::protocols::wording::Phrase;

/// What the diagram says. See [`fill`] for `{}`.
#[derive(Debug)]
pub struct DiagramWords {
    pub title: &'static str,
    /// For screen readers: step, time, messages under way, timers.
    pub summary: &'static str,
    /// Name, state.
    pub summary_node: &'static str,
    pub summary_break: &'static str,
    pub start: &'static str,
    pub step: &'static str,
    pub axis: &'static str,
    /// How long, and how many steps without news.
    pub folded: &'static str,
    pub unfold: &'static str,
    /// Right of the playhead.
    pub under_way: &'static str,

    pub paused: &'static str,
    pub crashed: &'static str,
    pub clock_rate: &'static str,
    pub cut_to: &'static str,

    pub on_record: &'static str,
    pub believes: &'static str,
    /// Where there is little room.
    pub believes_short: &'static str,
    /// Where there is no room for the reason.
    pub believes_but: &'static str,
    pub but_on_record: &'static str,
    pub in_doubt: &'static str,
    pub reserved: &'static str,
    pub undoable: &'static str,
    pub works_on: &'static str,
    pub both_work_on: &'static str,
    /// Leader, term.
    pub leads: &'static str,
    pub leads_short: &'static str,
    pub but_replaced: &'static str,
    /// A balance, who has another one, which.
    pub but_has: &'static str,
    /// A payment's name, and how often it is booked.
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
    /// Node, rule.
    pub ran: &'static str,
    /// Node, timer.
    pub timer_ended: &'static str,
    pub by_hand: &'static str,
    /// An event that was written durably.
    #[doc(hidden)]
    pub on_disk: &'static str,

    pub message: &'static str,
    pub arrived: &'static str,
    pub dropped: &'static str,
    pub nobody_there: &'static str,
    pub at_a_cut: &'static str,
    pub arrives_in: &'static str,
    pub later_by: &'static str,
    /// Node, title, name in scripts, time left.
    pub timer: &'static str,
    /// Where the run begins.
    pub request: &'static str,

    pub hint: &'static str,
    pub legend: &'static str,
    pub node: &'static str,
    pub tools: &'static str,
    pub deliver_now: &'static str,
    pub delay_by: &'static str,
    pub drop: &'static str,
    pub double: &'static str,
    pub fire_now: &'static str,
    pub pause_for: &'static str,
    pub jump_by: &'static str,
    pub skew_by: &'static str,
    /// All links of a node.
    pub cut_off: &'static str,
    pub reconnect: &'static str,
    pub cut_link: &'static str,
    pub heal_link: &'static str,
    pub process: &'static str,
    pub clock: &'static str,
    pub links: &'static str,
    pub close: &'static str,
    /// Why a tool is disabled: tool, reason.
    pub off: &'static str,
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

    /// A terse message with its meaning: `EN (miss)`.
    pub fn glossed(&self, wire: &str, gloss: Text) -> Option<String> {
        let meaning = gloss.say(self.lang);
        let with = Text::new("{} ({})", "{}（{}）").say(self.lang);
        (!meaning.is_empty()).then(|| fill(with, &[wire.trim_end(), meaning]))
    }
}

pub fn diagram(lang: Lang) -> &'static DiagramWords {
    match lang {
        Lang::En => &EN,
        Lang::Zh => &ZH,
    }
}

static EN: DiagramWords = DiagramWords {
    title: "Space-time diagram of the run",
    summary: "After step {}, at {}. Messages under way: {}. Timers running: {}.",
    summary_node: "{} is {}.",
    summary_break: "Law broken at step {}: {}.",
    start: "Start, at {}",
    step: "Step {}, at {}",
    axis: "Time: go to a step",
    folded: "{} · {} steps",
    unfold: "{} steps are folded here. Click to see them.",
    under_way: "under way",
    paused: "paused",
    crashed: "crashed",
    clock_rate: "clock ×{}",
    cut_to: "cut → {}",
    on_record: "holder: {}",
    believes: "believes it holds the lock",
    believes_short: "believes",
    believes_but: "believes, wrongly",
    but_on_record: "believes, but {} has the lock",
    in_doubt: "in doubt",
    reserved: "reserved",
    undoable: "can still undo",
    works_on: "works on {}",
    both_work_on: "works on {}, and so does {}",
    leads: "{} leads term {}",
    leads_short: "term {}",
    but_replaced: "leads term {}, but {} has taken over",
    but_has: "{}, but {} has {}",
    booked: "{}: booked",
    booked_again: "{}: booked {} times",
    promised: "{}: not yet certain",
    but_nobody: "believes, but the lock is free",
    but_also: "believes, but so does {}",
    but_lease_over: "believes, but its lease is over",
    crash: "crash",
    about_to_crash: "about to crash",
    crash_sending: "Crash after 1 message",
    restart: "restart",
    pause: "pause",
    resume: "resume",
    clock_jump: "clock {}",
    clock_skew: "clock ×{}",
    cut: "cut → {}",
    heal: "heal → {}",
    delayed: "{} later",
    doubled: "duplicated",
    ran: "{}: {}",
    timer_ended: "{}: {}",
    by_hand: "by hand",
    on_disk: "{} (on disk)",
    message: "Message {} → {}: {}",
    arrived: "arrived",
    dropped: "lost on its way",
    nobody_there: "lost: the receiver had crashed",
    at_a_cut: "lost: the link was cut",
    arrives_in: "arrives in {}",
    later_by: "{} later",
    timer: "{}: {} (timer {}), in {}",
    request: "a request comes",
    hint: "To interfere, click a node, a timer or a message under way. Drag a message to delay it.",
    legend: "Time runs to the right. A lane is a node, an arrow a message. Dotted: paused. Dark: crashed. Dashed bar: not settled yet. Amber: a fault. Red: wrong. //: a long wait. Grey column: folded steps.",
    node: "{}: faults and clock",
    tools: "What you can do",
    deliver_now: "Deliver now",
    delay_by: "{} later",
    drop: "Drop",
    double: "Duplicate",
    fire_now: "Fire now",
    pause_for: "Pause {}",
    jump_by: "Clock {}",
    skew_by: "Clock ×{}",
    cut_off: "Cut off",
    reconnect: "Reconnect",
    cut_link: "Cut → {}",
    heal_link: "Heal → {}",
    process: "Process",
    clock: "Clock",
    links: "Links",
    close: "Close",
    off: "{}: {}",
    go_to_step: "Go to step {}",
    lang: Lang::En,
};

static ZH: DiagramWords = DiagramWords {
    title: "本次运行的时空图",
    summary: "第 {} 步之后，时刻 {}。{} 条消息在途，{} 个定时器在运行。",
    summary_node: "{} {}。",
    summary_break: "第 {} 步违反不变量：{}。",
    start: "起点，时刻 {}",
    step: "第 {} 步，时刻 {}",
    axis: "时间轴：跳到某一步",
    folded: "{} · {} 步",
    unfold: "这里折叠了 {} 步。点击查看。",
    under_way: "进行中",
    paused: "已暂停",
    crashed: "已崩溃",
    clock_rate: "时钟 ×{}",
    cut_to: "已断 → {}",
    on_record: "登记的持有者：{}",
    believes: "自认为持有锁",
    believes_short: "自认为持有",
    believes_but: "误以为独占锁",
    but_on_record: "自认为持有，但登记的是 {}",
    in_doubt: "未决",
    reserved: "已冻结",
    undoable: "仍可回滚",
    works_on: "正在处理 {}",
    both_work_on: "正在处理 {}，{} 也在处理",
    leads: "{} 领导任期 {}",
    leads_short: "任期 {}",
    but_replaced: "仍自认为是领导者（任期 {}），实际已被 {} 取代",
    but_has: "{}，但 {} 是 {}",
    booked: "{}：已记账",
    booked_again: "{}：记账 {} 次",
    promised: "{}：尚未确定",
    but_nobody: "自认为持有，但已无登记",
    but_also: "自认为持有，但 {} 也这么认为",
    but_lease_over: "自认为持有，但租约已到期",
    crash: "崩溃",
    about_to_crash: "即将崩溃",
    crash_sending: "发出 1 条消息后崩溃",
    restart: "重启",
    pause: "暂停",
    resume: "恢复",
    clock_jump: "时钟 {}",
    clock_skew: "时钟 ×{}",
    cut: "断开 → {}",
    heal: "恢复连接 → {}",
    delayed: "延迟 {}",
    doubled: "已重复",
    ran: "{}：{}",
    timer_ended: "{}：{}",
    by_hand: "手动",
    on_disk: "{}（已落盘）",
    message: "消息 {} → {}：{}",
    arrived: "已送达",
    dropped: "途中丢失",
    nobody_there: "丢失：接收方已崩溃",
    at_a_cut: "丢失：链路已断开",
    arrives_in: "还需 {} 送达",
    later_by: "延迟 {}",
    timer: "{}：{}（定时器 {}），还剩 {}",
    request: "请求到来",
    hint: "点击节点、定时器或在途消息即可干预。拖动消息可让它延迟到达。",
    legend: "时间从左向右。每行是一个节点，箭头是消息。点纹：暂停。深色：崩溃。虚线框：尚未确定。琥珀色：故障。红色：出错。//：长时间等待。灰色竖条：折叠的步骤。",
    node: "{}：故障与时钟",
    tools: "可用操作",
    deliver_now: "立即送达",
    delay_by: "延迟 {}",
    drop: "丢弃",
    double: "重复一次",
    fire_now: "立即触发",
    pause_for: "暂停 {}",
    jump_by: "时钟 {}",
    skew_by: "时钟 ×{}",
    cut_off: "隔离",
    reconnect: "恢复全部连接",
    cut_link: "断开 → {}",
    heal_link: "恢复连接 → {}",
    process: "进程",
    clock: "时钟",
    links: "链路",
    close: "关闭",
    off: "{}：{}",
    go_to_step: "跳到第 {} 步",
    lang: Lang::Zh,
};
