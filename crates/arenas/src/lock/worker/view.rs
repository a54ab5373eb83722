//! Displays a worker's memory, as items on its card and as rows of text.

use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Span, phrase};

use super::{Activity, CurrentJob, Lock, Memory, Phase, Timer, Worker};
use crate::actor::Seen;
use crate::card::{Card, Item, Stamp};
use crate::lock::{cards, event, worker_letter};
use crate::remark::Remark;
use crate::simulation::StepRecord;
use crate::wording::Phrase;
use crate::{Glance, Row};

const LEASE_LEFT: Text = Text::new("lease left by its clock", "按本机时钟的剩余租约");

/// Returns a remark on the clock check that ends a lock request, unless the request has failed for another reason.
pub(super) fn clock_check(step: &StepRecord) -> Option<Remark> {
    let row = step.changes.iter().find(|change| change.label == LEASE_LEFT.into())?;
    let (&Some(Phrase::Time(left)), None) = (&row.before, &row.after) else { return None };
    let (value, stamp) = if left.is_zero() {
        (phrase!("lease over", "租约已过期"), Stamp::Refused)
    } else if *step.events.first()?.verb == event::ACQUIRES {
        (phrase!("{} left", "还剩 {}", Phrase::Time(left)), Stamp::Done)
    } else {
        return None;
    };
    Some(Remark::lasting(phrase!("clock check", "检查时钟"), value, stamp))
}

fn waiting_for(peer: NodeId, card: Card) -> Card {
    let full = phrase!("waits for worker-{}", "等待 worker-{}", worker_letter(peer));
    card.bar(Stamp::Tentative, full, phrase!("waits", "等待"))
}

impl<L: Lock> Worker<L> {
    pub(super) fn card_of(&self, node: &Seen<'_, Self>) -> Card {
        let memory = node.memory.map(|memory| self.items(node.id, memory));
        let card = Card::of(memory.unwrap_or_default(), []).vacant(cards::NO_LOCK);
        let card = Card { shows_claims: self.lock.is_absent(), ..card };
        if let Some(Memory {
            task: Some(CurrentJob { phase: Phase::Acquiring { .. }, .. }),
            client,
        }) = node.memory
            && let Some(peer) = self.lock.awaited(client)
        {
            return waiting_for(peer, card);
        }
        card
    }

    pub(super) fn glance_at(&self, node: &Seen<'_, Self>) -> Glance {
        let mut glance =
            node.memory.map_or_else(Glance::default, |memory| self.glance_memory(memory));
        if let Some(left) = self.lease_left(node) {
            glance.memory.push(Row::new(LEASE_LEFT, Phrase::Time(left)));
        }
        glance.disk = vec![Row::new(Text::new("attempts begun", "已开始的尝试"), node.disk.jobs)];
        glance.disk.extend(self.lock.glance_disk(&node.disk.kept));
        glance
    }

    fn lease_left(&self, node: &Seen<'_, Self>) -> Option<Span> {
        self.lock.lease_left(&node.memory?.client, &|timer| node.remaining(&Timer::Lock(timer)))
    }

    fn items(&self, me: NodeId, memory: &Memory<L::Client>) -> Vec<Item> {
        let peers: Vec<_> =
            (1..=self.workload.workers).map(NodeId).filter(|it| *it != me).collect();
        let mut items = self.lock.items(&memory.client, &peers);
        if let Some(CurrentJob { phase: Phase::Holding { hold, .. }, .. }) = memory.task
            && let Some(fence) = hold.fence
        {
            let label = if self.lock.is_absent() {
                Text::new("my version", "我的版本")
            } else {
                Text::new("my token", "我的令牌")
            };
            items.insert(0, Item::token(label, fence.0));
        }
        items
    }

    fn glance_memory(&self, memory: &Memory<L::Client>) -> Glance {
        let Some(task) = memory.task else {
            let memory = self.lock.glance(&memory.client);
            let badge = Some(Text::new("idle", "空闲").into());
            return Glance { badge, memory, ..Glance::default() };
        };
        let badge = match task.phase {
            Phase::Acquiring { .. } if self.lock.is_absent() => {
                Text::new("raises the version", "更新版本")
            }
            Phase::Waiting { .. } if self.lock.is_absent() => Text::new("backs off", "退避中"),
            Phase::Acquiring { .. } => Text::new("asks for the lock", "申请锁"),
            Phase::Waiting { .. } => Text::new("waits for the lock", "等待锁"),
            Phase::Holding { doing, .. } => match doing {
                Activity::Reading => Text::new("asks: paid?", "查询是否已付"),
                Activity::Working => Text::new("works", "处理中"),
                Activity::Charging => Text::new("charges", "扣款中"),
                Activity::Checking => Text::new("checks the lock", "检查锁"),
            },
            Phase::Releasing(_) => Text::new("releases the lock", "释放锁"),
        };
        let mut rows = vec![
            Row::new(Text::new("order", "订单"), task.job.order),
            Row::new(Text::new("attempt", "本次尝试"), task.job.id),
            Row::new(Text::new("doing", "正在做"), badge),
        ];
        match task.phase {
            Phase::Acquiring { tries } | Phase::Waiting { tries } => {
                let label = Text::new("times it asked for the lock", "申请锁的次数");
                rows.push(Row::new(label, tries));
            }
            Phase::Holding { hold, .. } => {
                let believes = Text::new("believes it holds the lock", "自认为持有锁");
                rows.extend(
                    (!self.lock.is_absent()).then(|| Row::new(believes, Text::new("yes", "是"))),
                );
                let token = Text::new("fencing token", "栅栏令牌");
                rows.extend(hold.fence.map(|fence| Row::new(token, fence.0)));
            }
            Phase::Releasing(_) => {}
        }
        rows.extend(self.lock.glance(&memory.client));
        Glance { badge: Some(badge.into()), busy: true, memory: rows, ..Glance::default() }
    }
}
