//! The words of the stage.

use super::Text;

pub const TITLE: Text =
    Text::new("Stage: the machines and their messages", "拓扑图：各台机器及其消息");
pub const HINT: Text = Text::new(
    "Tap a machine, envelope, wire or timeline arrow.",
    "点击机器、信封、连线或时间线上的箭头即可干预。",
);
pub const LEGEND: Text = Text::new(
    "On the stage, a card shows a machine’s memory, and below or beside it its disk. A ring is time that runs out. Amber is \
     a fault or a danger, red is a broken law. Pull an envelope along its wire to delay it, or off the wire to lose it. Swipe across \
     wires to cut them, or between machines to put a wall there.",
    "拓扑图上，卡片上先是机器的内存，其下方或旁边是磁盘。圆环表示剩余时间。琥珀色表示故障或隐患，红色表示不变量被违反。\
     沿连线拖动信封可延迟消息，拖离连线则丢弃；划过连线可将其切断，在机器之间划一道则形成分区。",
);
pub const VIEW: Text = Text::new("Picture", "视图");
pub const STAGE: Text = Text::new("Stage", "拓扑图");
pub const BOTH: Text = Text::new("Both", "两者");
pub const TIMELINE: Text = Text::new("Timeline", "时间线");

// Cards

pub const PAUSED: Text = Text::new("paused {}", "已暂停 {}");
pub const CRASHED: Text = Text::new("crashed", "已崩溃");
pub const RESTARTED: Text = Text::new("restarted", "崩溃过");
pub const WAS_PAUSED: Text = Text::new("was paused", "暂停过");
pub const WAS_CUT_OFF: Text = Text::new("was cut off", "曾被隔离");
pub const DAMAGE: Text = Text::new("damage: {}", "问题：{}");
pub const EARLIER: Text = Text::new("earlier: {}", "此前：{}");
pub const CLOCK: Text = Text::new("clock {}", "时钟 {}");
pub const ITS_CLOCK: Text = Text::new("clock", "本机时钟");
pub const WAITS: Text = Text::new("waits {}", "等待 {}");
pub const IN_MEMORY: Text = Text::new("in memory", "内存中");
pub const MEMORY_LOST: Text = Text::new("memory lost", "内存已丢失");
pub const ON_DISK: Text = Text::new("on disk", "磁盘上");
pub const DISK_STAYS: Text = Text::new("disk stays", "磁盘保留");
pub const UNSYNCED: Text = Text::new("not durable", "未刷盘");
pub const EMPTY: Text = Text::new("empty", "空");
pub const EMPTY_LOG: Text = Text::new("empty log", "日志为空");
pub const FREE: Text = Text::new("free", "空闲");
pub const LEFT: Text = Text::new("{} left", "剩余 {}");
pub const UNTIL: Text = Text::new("until {}", "至 {}");
pub const WAITING: Text = Text::new("waiting", "等待中");
pub const WAITER: Text = Text::new("{} waits", "{} 在等");
pub const LOCK: Text = Text::new("lock", "锁");
pub const COMMITTED: Text = Text::new("committed", "已提交");
pub const OVERWRITTEN: Text = Text::new("overwritten", "已被覆盖");
pub const MORE_ITEMS: Text = Text::new("{} more", "另有 {} 项");
pub const NEXT: Text = Text::new("next: {}", "下一条 {}");
pub const SENT: Text = Text::new("{} sent", "已发出 {}");
pub const ROW: Text = Text::new("row: {}", "行锁 {}");
pub const DEADLOCK: Text = Text::new("deadlock", "死锁");

// Beliefs

pub const HOLDS: Text = Text::new("I hold the lock", "锁在我手里");
pub const BUT_ON_RECORD: Text = Text::new("but {} has it", "但锁在 {} 手里");
pub const BUT_NOBODY: Text = Text::new("but the lock is free", "但锁已无人持有");
pub const BUT_ALSO: Text = Text::new("but so does {}", "但 {} 也这么认为");
pub const BUT_LEASE_OVER: Text = Text::new("but the lease is over", "但租约已过期");
pub const IN_DOUBT: Text = Text::new("Commit or abort?", "提交还是回滚？");
pub const LOCKED: Text = Text::new("account locked", "账户已锁定");
pub const RESERVED: Text = Text::new("Confirm or cancel?", "确认还是取消？");
pub const SET_ASIDE: Text = Text::new("money reserved", "资金已冻结");
pub const UNDOABLE: Text = Text::new("Keep or undo?", "保留还是回滚？");
pub const WRITTEN: Text = Text::new("already written", "已写入");
pub const TASK: Text = Text::new("task {}", "任务 {}");
pub const HAS_IT_TOO: Text = Text::new("{} has it, too", "{} 也在处理");
pub const COPY: Text = Text::new("copy", "缓存值");
pub const BUT_HAS: Text = Text::new("but {} has {}", "但 {} 里是 {}");
pub const VALUE_IS: Text = Text::new("{} is {}", "{} 是 {}");
pub const BUT_NOW: Text = Text::new("but now it is {}", "但现在已是 {}");
pub const HAS_READ: Text = Text::new("I read {} = {}", "我读到 {} = {}");
pub const BUT_IT_BECAME: Text = Text::new("but it became {}", "但它变成了 {}");
pub const WANTS: Text = Text::new("I wait for {}", "我在等 {}");
pub const LOCKED_BY: Text = Text::new("locked by {}", "已被 {} 锁定");

// Messages, wires, and what can be done to them

pub const UNREAD: Text = Text::new("unread", "未读");
pub const DUE_IN: Text = Text::new("in {}", "{} 后到达");
pub const ENVELOPE: Text = Text::new("Envelope from {} to {}", "{} 发给 {} 的信封");
pub const WIRE: Text = Text::new("Wire between {} and {}", "{} 与 {} 之间的连线");
pub const IS_CUT: Text = Text::new(", cut from {} to {}", "，{} 到 {} 已切断");
pub const PAUSE: Text = Text::new("Pause", "暂停");
pub const PAUSE_FOR_GOOD: Text = Text::new("Pause for good", "一直暂停");
pub const PAUSE_FOR: Text = Text::new("Pause {}", "暂停 {}");
pub const RESUME: Text = Text::new("Resume", "恢复");
pub const CRASH: Text = Text::new("Crash", "崩溃");
pub const RESTART: Text = Text::new("Restart", "重启");
pub const DELAY: Text = Text::new("Delay {}", "延迟 {}");
pub const LOSE: Text = Text::new("Lose", "丢弃");
pub const DUPLICATE: Text = Text::new("Duplicate", "重复投递");
pub const CUT: Text = Text::new("Cut", "切断");
pub const MEND: Text = Text::new("Reconnect", "接通");
pub const CUT_TO: Text = Text::new("Cut → {}", "切断 → {}");
pub const MEND_TO: Text = Text::new("Reconnect → {}", "接通 → {}");
pub const MORE: Text = Text::new("More", "更多");
pub const CUT_OFF: Text = Text::new("Cut off", "隔离");
pub const RECONNECT: Text = Text::new("Reconnect", "重新连通");
pub const WALL: Text = Text::new("Wall: {}", "分区：{}");
pub const PARTITION: Text = Text::new("partition", "网络分区");
pub const SPLIT: Text = Text::new("The network is split: {}.", "网络出现分区：{}。");
pub const JOINED: Text = Text::new("The partition is over: {}.", "网络分区已恢复：{}。");
pub const ARRIVED: Text = Text::new("arrived", "已到达");
pub const CRASH_BEFORE: Text = Text::new("Crash {} just before", "在此之前让 {} 崩溃");
pub const CRASH_AFTER: Text = Text::new("Crash {} just after", "在此之后让 {} 崩溃");
pub const LOCK_HOLDER: Text = Text::new("locked by", "持锁者");
pub const RUN_NEXT: Text = Text::new("Run {}", "执行 {}");
pub const RUN_NEXT_OF: Text = Text::new("Let {} run its next statement", "让 {} 执行下一条语句");

// Slow wires

pub const SLOW: Text = Text::new("Slow", "减速");
pub const SLOW_TO: Text = Text::new("Slow → {}", "减速 → {}");
pub const FAST: Text = Text::new("Speed up", "恢复速度");
pub const FAST_TO: Text = Text::new("Speed up → {}", "恢复速度 → {}");
pub const IS_SLOW: Text = Text::new(", {} slower from {} to {}", "，延迟 {}（从 {} 到 {}）");
pub const HOW_LONG: Text = Text::new("How long", "持续时间");
