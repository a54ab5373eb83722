//! No lock: every worker goes ahead.
//!
//! This is the smallest lock, and shows what the others are for. Two workers read "unpaid" before either
//! has charged, and both charge. With `key: per-order` the bank takes the second charge for a repeat.

use faultline_arenas::card::Machine;
use faultline_arenas::descriptor::{Descriptor, Guarantee};
use faultline_arenas::dialect::Dialect;
use faultline_arenas::event::{Verb, verbs};
use faultline_arenas::lock::{
    self, Cx, Job, KEY, LAWS_WITHOUT_LOCK, Lock, ORDER, Progress, WORKLOAD, open,
};
use faultline_arenas::settings::Knobs;
use faultline_arenas::weakness::{SpotFault, weakness};
use faultline_arenas::{Arena, Entry, Never};
use faultline_kernel::Rule;
use faultline_kernel::text::Text;

pub(crate) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "none",
    gloss: Text::new(
        "Every worker goes ahead. Two of them read “unpaid” before either has charged, and both \
         charge.",
        "每个 worker 都直接执行。两个 worker 都在扣款前读到“未支付”，于是都扣了款。",
    ),
    knobs: Knobs { switches: &[KEY], quantities: &WORKLOAD },
    sources: &["none.rs"],
    open: |settings| open(settings, NoLock, []),
}];

/// A variant of the arena whose texts do not mention a lock.
pub(super) static ARENA: Arena = Arena {
    laws: &LAWS_WITHOUT_LOCK,
    bars: Text::new("Bars show who works on the order.", "横条表示谁正在处理订单。"),
    ..lock::ARENA
};

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "none",
    Guarantee::none(
        "a repeated request can charge the order twice.",
        "请求一重试，订单就可能重复扣款。",
    ),
)
.weaknesses(&[weakness(SpotFault::SecondRequest, Machine::Shop, "check-then-act race")])
.dialect(&DIALECT)];

pub(super) static DIALECT: Dialect =
    Dialect { verbs: &VERBS, unguarded: Some(ORDER), ..Dialect::PLAIN };

verbs! {
    ACQUIRES "acquires" "begins" "开始处理" ["order"]
        "{who} begins to work on order {order}" "{who}开始处理订单 {order}";
    RELEASES "releases" "ends" "处理结束" ["order"]
        "{who} ends its work on order {order}" "{who}结束对订单 {order} 的处理";
}

#[derive(Clone, Debug)]
struct NoLock;

impl Lock for NoLock {
    type Client = ();
    type Disk = ();
    type Timer = Never;

    fn acquire(&self, (): &mut (), _: Job, _: &mut Cx<Self>) -> (Rule, Progress) {
        (Rule("acquire"), Progress::Granted { fence: None, lease: None })
    }

    fn release(&self, (): &mut (), _: Job, _: &mut Cx<Self>) {}

    fn is_absent(&self) -> bool {
        true
    }
}
