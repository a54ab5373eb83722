//! The other protocols' names for Raft's term: view, ballot and epoch.

use faultline_arenas::dialect::Dialect;
use faultline_arenas::event::{Verb, verbs};
use faultline_arenas::ledger::Law;
use faultline_kernel::text::Text;

pub(super) static VIEWS: Dialect = Dialect {
    term: Text::new("view", "视图"),
    as_broken: |law, _| {
        two_leaders(law, Text::new("split brain: two primaries", "脑裂：两个主节点"))
    },
    ..Dialect::PLAIN
};
pub(super) static CHAIN: Dialect = Dialect {
    as_broken: |law, _| two_leaders(law, Text::new("split brain: two heads", "脑裂：两个链头")),
    ..VIEWS
};
pub(super) static BALLOTS: Dialect = Dialect {
    term: Text::new("ballot", "提案编号"),
    verbs: &ballots::VERBS,
    as_broken: |law, _| {
        two_leaders(law, Text::new("two leaders in a ballot", "一个提案编号有两位领导者"))
    },
    ..Dialect::PLAIN
};
pub(super) static EPOCHS: Dialect = Dialect {
    term: Text::new("epoch", "纪元"),
    verbs: &epochs::VERBS,
    as_broken: |law, _| {
        two_leaders(law, Text::new("two leaders in an epoch", "一个纪元有两位领导者"))
    },
    ..Dialect::PLAIN
};

/// Renames the violation of “One leader a term” for a protocol that has views, ballots or epochs instead of terms.
fn two_leaders(law: Law, breach: Text) -> Law {
    if law == Law::ONE_LEADER_A_TERM { Law { breach, ..law } } else { law }
}

mod ballots {
    use super::{Text, Verb, verbs};

    verbs! {
        STANDS "stands" "stands" "参选" ["term"]
            "{who} stands for election in ballot {term}" "{who}以提案编号 {term} 参加选举";
        LEADS "leads" "leads" "当选" ["term"]
            "{who} is the leader of ballot {term}" "{who}成为提案编号 {term} 的领导者";
        STEPS_DOWN "steps-down" "steps down" "退位" ["term"]
            "{who} learns of ballot {term}, and no longer leads" "{who}得知提案编号 {term} 已开始，不再是领导者";
    }
}

mod epochs {
    use super::{Text, Verb, verbs};

    verbs! {
        STANDS "stands" "stands" "参选" ["term"]
            "{who} stands for election in epoch {term}" "{who}在纪元 {term} 参加选举";
        VOTES "votes" "votes" "投票" ["term", "node"]
            "{who} votes for {node} in epoch {term}" "{who}在纪元 {term} 把票投给 {node}";
        LEADS "leads" "leads" "当选" ["term"]
            "{who} is the leader of epoch {term}" "{who}成为纪元 {term} 的领导者";
    }
}
