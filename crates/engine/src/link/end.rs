//! Records how a shared run ended, so that a later version can check whether the run still ends the same way.
//!
//! A fingerprint changes whenever something in the world is renamed. The visible outcome does not: the number of steps,
//! the balances, and which laws are broken. Newer links store it after the script:
//!
//! ```text
//!   1 byte    the version of this part
//!   3 bytes   the number of steps, little-endian
//!   4 bytes   a checksum of every account and its balance
//!   2 bytes   for each law, a checksum of its name; the highest bit is set if it is broken
//! ```

use faultline_arenas::ledger::Verdict;
use faultline_kernel::{Fingerprint, Span, sorted};
use xxhash_rust::xxh3::xxh3_64;

use crate::run::timeline::Timeline;
use crate::script::judge;

const VERSION: u8 = 1;

const BROKEN: u16 = 1 << 15;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct End {
    pub fingerprint: Fingerprint,
    /// The visible outcome, or `None` if the link lacks it or stores it in an unknown version.
    pub seen: Option<Visible>,
}

/// The outcome of a run that users can see: the number of steps, the balances and the broken laws.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Visible {
    steps: u32,
    money: u32,
    laws: Vec<u16>,
}

impl End {
    /// Records the outcome at the timeline's current step.
    pub fn of(timeline: &Timeline) -> End {
        let accounts = timeline.world().books().accounts.into_iter();
        let mut money: Vec<String> =
            accounts.map(|it| format!("{} {}\n", it.owner, it.balance)).collect();
        sorted::sort(&mut money);
        let law = |report: crate::script::LawReport| {
            let name = xxh3_64(report.law.name.as_bytes()) as u16 & !BROKEN;
            if report.verdict == Verdict::Broken { name | BROKEN } else { name }
        };
        let seen = Visible {
            steps: timeline.position() as u32,
            money: xxh3_64(money.concat().as_bytes()) as u32,
            laws: judge(timeline).into_iter().map(law).collect(),
        };
        End { fingerprint: timeline.fingerprint(), seen: Some(seen) }
    }

    /// Returns whether `timeline` has a visibly different outcome. Returns `false` if that cannot be determined.
    pub fn differs_from(&self, timeline: &Timeline) -> bool {
        let now = End::of(timeline);
        match self.seen.as_ref().zip(now.seen.as_ref()) {
            Some((then, now)) => !then.is_like(now),
            None => self.fingerprint != now.fingerprint && stops_early(timeline),
        }
    }
}

/// Protocols whose runs now take more steps than in the versions whose links had no [`Visible`], each with the time
/// from which its runs differ. A bank in Paxos Commit keeps asking, queue workers check their connections, and a
/// Sentinel client repeats its release.
const TAKE_LONGER: [(&str, Span); 7] = [
    ("paxos-commit", Span::s(35)),
    ("redis-list", Span::s(6)),
    ("redis-reliable", Span::s(6)),
    ("sharing", Span::s(6)),
    ("bullmq", Span::s(6)),
    ("celery", Span::ZERO),
    ("redis-failover", Span::s(4)),
];

/// Returns whether the recorded steps of a link without [`Visible`] now end before the run is decided.
fn stops_early(timeline: &Timeline) -> bool {
    let id = timeline.setup().entry.id;
    TAKE_LONGER.iter().any(|(known, after)| *known == id && timeline.now() >= *after)
        && judge(timeline).iter().any(|law| law.verdict == Verdict::Undecided)
}

impl Visible {
    /// Returns whether two outcomes match. Ignores laws that only one of them has, as the other version did not judge
    /// those.
    fn is_like(&self, other: &Visible) -> bool {
        let turned = |law: &u16| other.laws.contains(&(law ^ BROKEN));
        (self.steps, self.money) == (other.steps, other.money) && !self.laws.iter().any(turned)
    }

    pub(super) fn to_bytes(&self) -> Vec<u8> {
        let [first, second, third, _] = self.steps.to_le_bytes();
        let laws = self.laws.iter().flat_map(|law| law.to_le_bytes());
        let head = [VERSION, first, second, third].into_iter().chain(self.money.to_le_bytes());
        head.chain(laws).collect()
    }

    /// Decodes an outcome. Returns `None` if `bytes` is too short or has an unknown version.
    pub(super) fn from_bytes(bytes: &[u8]) -> Option<Visible> {
        let ([VERSION, first, second, third], rest) = bytes.split_first_chunk::<4>()? else {
            return None;
        };
        let (money, laws) = rest.split_first_chunk::<4>()?;
        let laws = laws.as_chunks().0.iter().map(|law| u16::from_le_bytes(*law));
        Some(Visible {
            steps: u32::from_le_bytes([*first, *second, *third, 0]),
            money: u32::from_le_bytes(*money),
            laws: laws.collect(),
        })
    }
}
