//! What must hold of a ledger that several replicas keep.

use faultline_kernel::NodeId;
use faultline_kernel::text::Text;
use litemap::LiteMap;

use crate::ledger::{Claim, Claimed, Fact, Law, Payment, Score, Settlement, settled};

/// The laws of a replicated ledger, the most serious first.
pub const LAWS: [Law; 6] = [
    Law::REPLICAS_NEVER_DISAGREE,
    Law::AN_ACKNOWLEDGED_DEPOSIT_SURVIVES,
    Law::A_DEPOSIT_IS_CREDITED_ONCE,
    Law::A_BALANCE_READ_IS_CURRENT,
    Law::ONE_LEADER_A_TERM,
    Law::EVERY_DEPOSIT_IS_SETTLED,
];

impl Law {
    /// No two replicas decide different entries for the same position in the ledger.
    pub const REPLICAS_NEVER_DISAGREE: Law = Law {
        name: "replicas_never_disagree",
        title: Text::new("Replicas never disagree", "副本之间从不矛盾"),
        sentence: Text::new(
            "What one replica has decided for a place in the ledger, no other replica decides differently.",
            "账本的每个位置，一旦有副本作出决定，其他副本就不会作出不同的决定。",
        ),
        breach: Text::new("copies of the ledger disagree", "各副本的账对不上"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let decided = score.decided.iter().flat_map(|(_, entries)| (1u32..).zip(entries));
            let known = decided.filter(|(_, entry)| **entry != Score::REPLACED);
            by_subject(known.map(|(place, entry)| (place, *entry)))
        },
    };

    /// All replicas that know a term's leader know the same one. Views, ballots and epochs count as terms.
    pub const ONE_LEADER_A_TERM: Law = Law {
        name: "one_leader_a_term",
        title: Text::new("One leader a term", "每个任期只有一位领导者"),
        sentence: Text::new(
            "All replicas that know a leader of a term know the same one. Views, ballots and epochs count as terms.",
            "对同一个任期，所有副本认定的领导者都相同。视图、提案编号和纪元也算任期。",
        ),
        breach: Text::new("two leaders in a term", "一个任期有两位领导者"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| by_subject(terms(score).map(|(term, it)| (term, it.whose.0.into()))),
    };

    /// A deposit that the customer was told is done is on the disks of the replicas that continue the ledger.
    pub const AN_ACKNOWLEDGED_DEPOSIT_SURVIVES: Law = Law {
        name: "an_acknowledged_deposit_survives",
        title: Text::new("An acknowledged deposit survives", "已确认的存款不会丢失"),
        sentence: Text::new(
            "If the customer was told that a deposit is done, those who go on with the ledger have it on disk.",
            "如果已经通知用户存款成功，继续保管账本的副本就已把这笔存款落盘。",
        ),
        breach: Text::new("confirmed deposit lost", "已确认的存款丢失"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let members = members(score);
            let fact = |deposit: &Payment| {
                let told = deposit.settlement == Settlement::Acknowledged;
                let has = |it: &&NodeId| deposit.bookings.iter().any(|booking| booking.at == **it);
                let lost = match &score.keepers[..] {
                    // A deposit is lost if a majority of the members lacks it. Exactly half is not a majority.
                    [] => members.iter().filter(|it| !has(it)).count() > members.len() / 2,
                    keepers => !keepers.iter().any(|keeper| has(&keeper)),
                };
                Fact::new(deposit.id, i64::from(told) + 2 * i64::from(lost), told && lost)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// No replica credits a deposit twice, however often the customer asks.
    pub const A_DEPOSIT_IS_CREDITED_ONCE: Law = Law {
        name: "a_deposit_is_credited_once",
        title: Text::new("A deposit is credited once", "一笔存款只入账一次"),
        sentence: Text::new(
            "No replica credits a deposit twice, however often the customer asks.",
            "无论用户请求多少次，任何副本都不会把同一笔存款入账两次。",
        ),
        breach: Text::new("deposit credited twice", "存款入账两次"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |it: &Payment| Fact::new(it.id, it.times(), it.times() > 1);
            score.books.payments.iter().map(fact).collect()
        },
    };

    /// A read never shows less than a balance that anybody was shown before the read began.
    pub const A_BALANCE_READ_IS_CURRENT: Law = Law {
        name: "a_balance_read_is_current",
        title: Text::new("A balance read is current", "读到的余额是最新的"),
        sentence: Text::new(
            "Whoever has heard of a deposit, and then reads the balance, finds it there.",
            "得知存款成功之后再读余额，一定能看到这笔存款。",
        ),
        breach: Text::new("customer saw an old balance", "用户看到了旧余额"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let reads = score.reads.iter();
            reads.map(|it| Fact::new(it.by, it.shown.0 - it.known.0, it.shown < it.known)).collect()
        },
    };

    /// In the end, the customer has an answer to every deposit.
    pub const EVERY_DEPOSIT_IS_SETTLED: Law = Law {
        name: "every_deposit_is_settled",
        title: Text::new("Every deposit is settled", "每笔存款都有结果"),
        sentence: Text::new("In the end the customer has an answer.", "最终，用户得到结果。"),
        breach: Text::new("deposit never finished", "存款悬而未决"),
        rests_on_clocks: true,
        is_of_the_end: true,
        facts: settled,
    };
}

/// Lists the replicas, except those that a majority of the others has removed from the cluster.
fn members(score: &Score) -> Vec<NodeId> {
    let others = score.decided.len() - 1;
    let removers = |it| score.removed.iter().filter(|(_, removed)| *removed == it).count();
    let all = score.decided.iter().map(|(replica, _)| *replica);
    all.filter(|replica| removers(*replica) <= others / 2).collect()
}

/// Lists each replica's claim of who leads, with its term.
fn terms(score: &Score) -> impl Iterator<Item = (u32, &Claim)> {
    score.claims.iter().filter_map(|claim| match claim.kind {
        Claimed::Leads(term) => Some((term, claim)),
        _ => None,
    })
}

/// Groups pairs of subject and value into one fact per subject. A subject with two different values breaks the law.
fn by_subject(said: impl Iterator<Item = (u32, u32)>) -> Vec<Fact> {
    // The first value stands apart, so that a subject on which all agree needs no allocation.
    let mut subjects: LiteMap<u32, (u32, Vec<u32>)> = LiteMap::new();
    for (about, what) in said {
        let (first, others) = subjects.entry(about).or_insert((what, Vec::new()));
        if what != *first && !others.contains(&what) {
            others.push(what);
        }
    }
    let fact = |(about, (first, others)): (&u32, &(u32, Vec<u32>))| {
        let value = others.iter().chain([first]).map(|what| i64::from(*what) + 1).sum::<i64>();
        Fact::new(*about, value, !others.is_empty())
    };
    subjects.iter().map(fact).collect()
}
