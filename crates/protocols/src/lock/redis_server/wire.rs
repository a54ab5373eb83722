//! The messages between a client and Redis, and the server's timers.

use faultline_arenas::ledger::PaymentId;
use faultline_arenas::lock::ledger::Fence;
use faultline_arenas::lock::{JobId, labels, worker_letter};
use faultline_arenas::wording::{MessageWords, Phrase, Timed, TimerWords, Worded};
use faultline_kernel::services::redis::{Key, Reply, Request};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Span, phrase};

use super::is_granted;

/// The purpose of a client's request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Ask {
    /// Asks the monitor which server is the master.
    Master,
    /// Asks for the master again, because a renewal failed at the previous one.
    NewMaster,
    Lock,
    /// Asks for the next fencing token, if that does not come with the lock.
    Token,
    /// Sets a time to live on a lock that has none.
    Expiry(Option<Fence>),
    /// Asks with `WAIT` how many replicas have the lock.
    Replicas(Option<Fence>),
    /// Renews the lease.
    Renewal,
    Release,
    /// Acquires Redisson's reentrant lock, which counts how many times its owner holds it.
    Hold,
    /// Subscribes to notifications that the lock is free.
    Subscribe,
    Unsubscribe,
    /// Decrements the hold count of Redisson's reentrant lock.
    Unlock,
}

/// The identifier that matches a reply to its request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Call {
    pub job: JobId,
    /// The connection's number within the attempt, from 0.
    pub connection: u8,
    pub ask: Ask,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Message {
    Request {
        call: Call,
        request: Request,
    },
    Reply {
        call: Call,
        reply: Reply,
    },
    /// A message that Redis pushes to a channel's subscribers.
    Published(Reply),
}

impl Dated for Message {}

impl Worded for Message {
    fn words(&self) -> MessageWords {
        match self {
            Message::Request { call, request } => {
                MessageWords::new(request.to_string(), call.ask.means(request))
            }
            Message::Reply { call: Call { ask: Ask::Hold, .. }, reply } => {
                MessageWords::from(on_one_line(reply)).glossed(match hold(reply) {
                    Ok(_) => Text::new("granted", "拿到锁"),
                    Err(_) => Text::new("taken", "已被占用"),
                })
            }
            Message::Reply { call: Call { ask: Ask::Unlock, .. }, reply: Reply::Integer(0) } => {
                MessageWords::from("(integer) 0").glossed(Text::new("still held", "仍被持有"))
            }
            Message::Reply { reply, .. } => on_one_line(reply).into(),
            Message::Published(message) => MessageWords::new(
                on_one_line(message),
                Text::new("tells {} that the lock is free", "通知 {}：锁已释放"),
            ),
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Message::Request { call, request } => call.ask.short(request).into(),
            Message::Reply { call: Call { ask: Ask::HOLDER, job, .. }, reply } => {
                if is_held_by(*job, reply) {
                    phrase!("yours", "是你的锁")
                } else {
                    labels::NOT_YOURS.into()
                }
            }
            Message::Reply { call, reply } => call.ask.short_reply(reply),
            Message::Published(_) => phrase!("lock is free", "锁已释放"),
        }
    }

    fn as_vote(&self) -> Option<bool> {
        match self {
            Message::Reply { call: Call { ask: Ask::Lock, .. }, reply } => {
                Some(*reply == Reply::ok())
            }
            _ => None,
        }
    }
}

fn on_one_line(reply: &Reply) -> String {
    let Reply::Array(items) = reply else { return reply.to_string() };
    let items: Vec<String> =
        items.iter().map(|item| item.to_string().replace("(integer) ", "")).collect();
    format!("[{}]", items.join(", "))
}

/// Parses the reply to [`Ask::Hold`]. Returns `Ok` with the fencing token, if any, when the lock was
/// granted, and otherwise `Err` with the remaining time of the holder's lease.
///
/// A lock without a lease, whose `PTTL` is -1, lasts until it is released. An error reply is never a grant.
pub(crate) fn hold(reply: &Reply) -> Result<Option<Fence>, Span> {
    let taken = |left: i64| Err(u64::try_from(left).map_or(Span::LONGEST, Span::ms));
    match reply {
        Reply::Bulk(None) => Ok(None),
        Reply::Integer(left) => taken(*left),
        Reply::Array(parts) => match parts[..] {
            [Reply::Integer(left), Reply::Integer(-1)] => taken(left),
            [_, Reply::Integer(token)] => Ok(Some(Fence(token.unsigned_abs()))),
            _ => Err(Span::ZERO),
        },
        _ => Err(Span::ZERO),
    }
}

impl Ask {
    /// The request that reads the lock's holder with `GET`. A new variant would change
    /// fingerprints, so the request is encoded with an impossible token.
    pub(crate) const HOLDER: Ask = Ask::Replicas(Some(Fence(u64::MAX)));

    fn means(self, request: &Request) -> Text {
        let is_script = is_script(request);
        match self {
            Ask::HOLDER => Text::new("asks {} who holds the lock", "向 {} 查询锁的持有者"),
            Ask::Master | Ask::NewMaster => {
                Text::new("asks {} which server is the master", "问 {} 谁是主节点")
            }
            Ask::Lock if is_script => {
                Text::new("asks {} for the lock and a fencing token", "向 {} 申请锁和栅栏令牌")
            }
            Ask::Lock | Ask::Hold => Text::new("asks {} for the lock", "向 {} 申请锁"),
            Ask::Token => {
                Text::new("asks {} for the next fencing token", "向 {} 申请下一个栅栏令牌")
            }
            Ask::Expiry(_) => Text::new("asks {} to let the lock expire", "请 {} 给锁设置过期时间"),
            Ask::Replicas(_) => Text::new(
                "asks {} to wait until the replica has the lock",
                "请 {} 等到从节点也有了锁",
            ),
            Ask::Renewal => Text::new(
                "asks {} to renew the lock if it is still its own",
                "请 {} 在锁仍属于自己时续期",
            ),
            Ask::Subscribe => {
                Text::new("asks {} to tell when the lock is free", "请 {} 在锁释放时通知自己")
            }
            Ask::Unsubscribe => {
                Text::new("tells {} that it no longer waits for the lock", "告诉 {} 不必再通知")
            }
            Ask::Unlock => Text::new("tells {} to release the lock once", "让 {} 释放一次锁"),
            Ask::Release if is_script => Text::new(
                "tells {} to delete the lock if it is still its own",
                "让 {} 在锁仍属于自己时删除它",
            ),
            Ask::Release => Text::new(
                "tells {} to delete the lock, whoever holds it now",
                "让 {} 删除锁，不管锁现在是谁的",
            ),
        }
    }

    fn short(self, request: &Request) -> Text {
        match self {
            Ask::Master | Ask::NewMaster => Text::new("master?", "谁是主节点？"),
            Ask::Lock | Ask::Hold => labels::LOCK,
            Ask::HOLDER => Text::new("still mine?", "还是我的？"),
            Ask::Token => labels::TOKEN,
            Ask::Expiry(_) => Text::new("EXPIRE", "EXPIRE"),
            Ask::Replicas(_) => Text::new("WAIT", "WAIT"),
            Ask::Renewal => labels::RENEW,
            Ask::Release if !is_script(request) => Text::new("DEL", "DEL"),
            Ask::Release | Ask::Unlock => labels::UNLOCK,
            Ask::Subscribe => Text::new("subscribe", "订阅"),
            Ask::Unsubscribe => Text::new("unsubscribe", "取消订阅"),
        }
    }

    fn short_reply(self, reply: &Reply) -> Phrase {
        Phrase::from(match (self, reply) {
            (_, Reply::Error(_)) => labels::NO,
            (Ask::Hold, _) => labels::ok_if(hold(reply).is_ok()),
            (Ask::Token, Reply::Integer(token)) => return labels::token(token),
            (Ask::Replicas(_), Reply::Integer(0)) => Text::new("not copied", "未复制"),
            (Ask::Replicas(_), _) => Text::new("copied", "已复制"),
            (Ask::Unlock, Reply::Integer(0)) => Text::new("still held", "仍被持有"),
            (Ask::Release | Ask::Unlock | Ask::Renewal, _) if !is_granted(reply) => {
                labels::NOT_YOURS
            }
            (Ask::Release | Ask::Unlock, _) => labels::UNLOCKED,
            _ => labels::ok_if(is_granted(reply)),
        })
    }
}

/// Returns whether the reply to [`Ask::HOLDER`] names `job` as the holder.
pub(super) fn is_held_by(job: JobId, reply: &Reply) -> bool {
    *reply == Reply::Bulk(Some(job.to_string().into()))
}

fn is_script(request: &Request) -> bool {
    request.arguments().first().is_some_and(|command| **command == *b"EVAL")
}

/// A timer of a Redis server or of the failover monitor.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Timer {
    /// Fires when the key's time to live ends.
    Expiry(Key),
    /// Fires when it is time to sync the append-only file.
    Fsync,
    /// Fires when this client's `WAIT` times out.
    Wait(NodeId),
    /// Fires when a restarted server may answer requests again.
    Rejoin,
    /// Fires when the master has not answered the monitor's ping, or a replica's `PSYNC`, in time.
    Down,
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Expiry(key) => TimerWords::new(
                "expiry-",
                Text::new("{} expires", "{} 过期"),
                Text::new("{} expires at {it}", "{} 在 {it}上过期"),
            )
            .of(key)
            .ends_lease()
            .set(Text::new("will let {} expire in {after}", "将让 {} 在 {after}后过期")),
            Timer::Wait(client) => TimerWords::new(
                "wait-",
                Text::new("WAIT time-out", "WAIT 超时"),
                Text::new("{it} ends a client’s WAIT", "{it}结束客户端的 WAIT"),
            )
            .of(worker_letter(*client)),
            Timer::Rejoin => TimerWords::new(
                "rejoin",
                Text::new("answers again", "恢复服务"),
                Text::new("{it} has stayed away for long enough", "{it}的延迟重启期已过"),
            ),
            Timer::Down => TimerWords::new(
                "down-after",
                Text::new("master counts as down", "判定主节点下线"),
                Text::new(
                    "{it} has not heard from the master for too long",
                    "{it}太久没有收到主节点的响应",
                ),
            ),
            Timer::Fsync => TimerWords::new(
                "fsync",
                Text::new("fsync", "fsync 落盘"),
                Text::new("{it} writes its file to disk", "{it}把文件落盘"),
            ),
        }
    }
}

pub(crate) fn lock_key(order: PaymentId) -> String {
    format!("lock:order:{order}")
}

/// Returns the key of the counter that generates an order's fencing tokens.
pub(super) fn fence_key(order: PaymentId) -> String {
    format!("fence:order:{order}")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn neither_an_error_nor_a_lock_without_a_lease_is_a_grant() {
        let pair = |left, token| Reply::Array(vec![Reply::Integer(left), Reply::Integer(token)]);
        assert_eq!([hold(&Reply::NIL), hold(&pair(-1, 7))], [Ok(None), Ok(Some(Fence(7)))]);
        assert_eq!(hold(&Reply::Integer(500)), Err(Span::ms(500)));
        assert_eq!([hold(&Reply::Integer(-1)), hold(&pair(-1, -1))], [Err(Span::LONGEST); 2]);
        assert!(hold(&Reply::Error("WRONGTYPE".into())).is_err());
    }
}
