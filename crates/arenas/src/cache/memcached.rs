//! The cache as a node. A crash empties it.

use faultline_kernel::services::memcached::{
    self, Bytes, Cache, Deadlines, Key, Mark, Reply, Request,
};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, phrase, rule};

use super::wire::{Change, For};
use super::words::CACHED;
use super::{ALICE, APPS, Workload, event};
use crate::actor::{Actor, Cx, Message, Seen};
use crate::card::{Card, Item, Machine, Slip, Stamp};
use crate::ledger::{Cents, Claim, Claimed, Score};
use crate::wording::{MessageWords, Phrase, Timed, TimerWords, Worded};
use crate::{Glance, Row};

/// Returns the cache key of an owner's balance.
pub fn key(owner: &str) -> Key {
    format!("balance:{owner}").into()
}

fn owner(key: &Key) -> String {
    key.to_string().replace("balance:", "")
}

/// Encodes a balance for the cache, as in `100.00`.
pub fn cached(balance: Cents) -> Bytes {
    balance.to_string().into()
}

/// Decodes a value that [`cached`] made. Returns `None` if it is not a number.
pub fn balance(value: &[u8]) -> Option<Cents> {
    let digits = std::str::from_utf8(value).ok()?.replace('.', "");
    digits.parse().ok().map(Cents)
}

#[derive(Clone, Copy, Debug)]
pub(super) struct Server {
    pub workload: Workload,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Expires(Key);

impl Timed for Expires {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "item-expires-",
            Text::new("{} expires", "{} 过期"),
            Text::new("{} expires at {it}", "{it}上的 {} 过期"),
        )
        .of(&self.0)
        .ends_lease()
    }
}

impl Worded for Request {
    fn words(&self) -> MessageWords {
        let means = match self {
            Request::Get(_) | Request::MetaGet(..) => {
                Text::new("asks {} for the cached balance", "向 {} 查询缓存的余额")
            }
            Request::Delete(_) | Request::MetaDelete(..) => {
                Text::new("tells {} to delete the balance", "让 {} 删除缓存的余额")
            }
            _ => Text::new("asks {} to store the balance", "请 {} 缓存余额"),
        };
        MessageWords::of(self, Some(means))
    }

    fn short(&self) -> Phrase {
        match self {
            Request::Get(_) | Request::Gets(_) | Request::MetaGet(..) => {
                phrase!("balance?", "余额？")
            }
            Request::Delete(_) | Request::MetaDelete(..) => phrase!("delete", "删除"),
            Request::Set(_, it) | Request::Add(_, it) | Request::Cas(_, it, _) => {
                phrase!("set {}", "写入 {}", &it.value)
            }
            Request::MetaSet(_, value, _) => phrase!("set {}", "写入 {}", value),
            Request::Incr(..) | Request::Decr(..) | Request::Touch(..) => phrase!("update", "更新"),
        }
    }
}

/// Explains memcached's terse replies in words.
impl Worded for Reply {
    fn words(&self) -> MessageWords {
        let has_none = Text::new("tells {} that it has no balance", "告诉 {} 缓存里没有余额");
        let miss = Text::new("miss", "未命中");
        let (means, gloss) = match self {
            Reply::Values(values) if values.is_empty() => (has_none, miss),
            Reply::En => (has_none, miss),
            Reply::Va(value, marks) if value.is_empty() => {
                let gloss = match marks.last() {
                    Some(Mark::Won) => Text::new("miss, with a lease", "未命中，附租约"),
                    Some(Mark::AlreadySent) => Text::new("miss, wait", "未命中，请等待"),
                    _ => miss,
                };
                (has_none, gloss)
            }
            Reply::Values(_) | Reply::Va(..) => {
                let gives = Text::new("gives {} the cached balance", "把缓存的余额交给 {}");
                return MessageWords::of(self, Some(gives));
            }
            Reply::Stored => (
                Text::new("tells {} that it has stored it", "告诉 {} 已写入缓存"),
                Text::new("", "已写入"),
            ),
            Reply::Deleted => (
                Text::new("tells {} that it has deleted it", "告诉 {} 已删除"),
                Text::new("", "已删除"),
            ),
            Reply::NotFound => (
                Text::new("tells {} that there was nothing to delete", "告诉 {} 没有可删除的内容"),
                Text::new("", "未找到"),
            ),
            Reply::Hd(_) => (
                Text::new("tells {} that it has done it", "告诉 {} 已完成"),
                Text::new("done", "已完成"),
            ),
            Reply::Ex => (
                Text::new(
                    "refuses the balance of {}: its lease is void",
                    "拒绝 {} 的余额：租约已失效",
                ),
                Text::new("lease void", "租约已失效"),
            ),
            Reply::Nf => (
                Text::new(
                    "tells {} that there is no such balance or lease",
                    "告诉 {} 没有这个余额或租约",
                ),
                Text::new("none", "未找到"),
            ),
            _ => return self.to_string().into(),
        };
        MessageWords::of(self, Some(means)).glossed(gloss)
    }

    fn short(&self) -> Phrase {
        match self {
            Reply::Values(values) => {
                values.first().map_or(phrase!("miss", "未命中"), |it| Phrase::from(&it.value))
            }
            Reply::Va(value, marks) => match (value.is_empty(), marks.contains(&Mark::Won)) {
                (true, true) => phrase!("miss + lease", "未命中+租约"),
                (true, false) => phrase!("wait", "请等待"),
                (false, true) => format!("{value} + W").into(),
                (false, false) => value.into(),
            },
            Reply::En => phrase!("miss", "未命中"),
            Reply::Stored => phrase!("stored", "已写入"),
            Reply::Deleted => phrase!("deleted", "已删除"),
            Reply::Hd(_) => phrase!("done", "已完成"),
            Reply::NotFound | Reply::Nf => phrase!("not found", "未找到"),
            Reply::Ex => phrase!("lease void", "租约已失效"),
            _ => self.into(),
        }
    }
}

type Context<'a, 'w> = Cx<'a, 'w, Server>;

impl Actor for Server {
    type Memory = Cache;
    type Disk = ();
    type Timer = Expires;

    fn new_disk(&self) {}

    fn boot(&self, _: &mut Context) -> Cache {
        Cache::default()
    }

    fn on_message(
        &self,
        cache: &mut Cache,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(For(job, request)) = message.get() {
            let reply = execute(cache, &self.workload.key(*job), request, cx);
            cx.send(from, For(*job, reply));
            Rule("execute")
        } else if let Some(change) = message.get() {
            rule!(self.tell(*change, cx))
        } else {
            Rule("ignore")
        }
    }

    fn on_timer(&self, cache: &mut Cache, Expires(key): Expires, cx: &mut Context) -> Rule {
        rule!(expire(cache, &key, cx))
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let items = node.memory.into_iter().flat_map(Cache::iter);
        let row = |(key, item): (&Key, &memcached::Item)| {
            let value = Phrase::from(&item.value);
            let value = match (item.value.is_empty(), item.stale) {
                (true, _) => {
                    Text::new("none yet, lease {}", "暂无，租约 {}").with([item.cas.into()])
                }
                (_, true) => Text::new("{}, marked as old", "{}，已标记为过时").with([value]),
                _ => value,
            };
            Row::nth(CACHED, owner(key), value)
        };
        Glance::of(items.map(row), [])
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let shown = node.memory.and_then(|cache| shown(cache, &key(ALICE)));
        let claim = |balance| Claim {
            lane: node.id,
            kind: Claimed::Shows(balance),
            whose: self.workload.bank(),
        };
        score.claims.extend(shown.map(claim));
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let item = |owner: &str| node.memory?.item(&key(owner));
        let mut memory = Vec::new();
        if self.workload.accounts > 1 {
            // A miss leaves an empty item, until its reader brings the balance.
            let ticket = |owner: &&str| {
                let mark = if item(owner)?.value.is_empty() { "?" } else { "" };
                Some((Phrase::from(format!("{owner}{mark}")), None))
            };
            let keys: Vec<_> = self.workload.owners().iter().filter_map(ticket).collect();
            memory.extend(
                keys.chunks(3).map(|line| Item::Queue(phrase!("keys", "键"), line.to_vec())),
            );
        } else if let Some(placeholder) = item(ALICE).filter(|it| it.value.is_empty()) {
            memory.push(Item::token(phrase!("lease given", "已发租约"), placeholder.cas));
        } else if let Some(left) = node.remaining(&Expires(key(ALICE))) {
            memory.push(
                Slip::new(phrase!("lifetime", "有效期"), "", Stamp::Open).lasting(left).into(),
            );
        }
        let card = Card::of(memory, []).vacant(Text::new("no copy", "无缓存"));
        let mut owners = self.workload.owners().to_vec();
        owners.retain(|owner| item(owner).is_some_and(|item| !item.value.is_empty()));
        if self.workload.accounts == 1 || owners.is_empty() {
            return card;
        }
        let names = owners.join(", ");
        card.bar(Stamp::Open, phrase!("has {}", "缓存了 {}", &names), names.into())
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Cache)
    }
}

impl Server {
    fn tell(&self, change: Change, cx: &mut Context) {
        let verb = if change == Change::Joins { &event::JOINS } else { &event::LEAVES };
        cx.happens(verb.of([]));
        for nth in 0..APPS {
            cx.send(self.workload.app(nth), change);
        }
    }
}

/// Returns the cached balance, unless it is marked as stale.
fn shown(cache: &Cache, key: &Key) -> Option<Cents> {
    let item = cache.item(key).filter(|item| !item.stale)?;
    balance(&item.value)
}

fn execute(cache: &mut Cache, key: &Key, request: &Request, cx: &mut Context) -> Reply {
    let before = shown(cache, key);
    let reply = cache.execute(&mut Timers(cx), request);
    match (before, shown(cache, key)) {
        (before, Some(now)) if before != Some(now) => {
            cx.happens(event::balance(&event::STORES, now));
        }
        (Some(_), None) => cx.happens(event::FORGETS.of([])),
        _ if matches!((request, &reply), (Request::MetaSet(..), Reply::Ex | Reply::Nf)) => {
            cx.happens(event::REFUSES.of([]));
        }
        _ => {}
    }
    reply
}

fn expire(cache: &mut Cache, key: &Key, cx: &mut Context) {
    if cache.expire(key) {
        cx.happens(event::FORGETS.of([]));
    }
}

/// The deadlines of items, as timers.
struct Timers<'c, 'a, 'w>(&'c mut Context<'a, 'w>);

impl Deadlines for Timers<'_, '_, '_> {
    fn remaining_ms(&self, key: &Key) -> Option<u64> {
        self.0.remaining(Expires(key.clone())).map(Span::as_ms)
    }

    fn set(&mut self, key: &Key, ms: u64) {
        self.0.set_timer(Expires(key.clone()), Span::ms(ms));
    }

    fn clear(&mut self, key: &Key) {
        self.0.cancel_timer(Expires(key.clone()));
    }

    fn unix_ms(&self) -> Option<u64> {
        None
    }
}
