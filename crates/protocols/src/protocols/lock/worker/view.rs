//! Displays a worker's memory, as items on its card and as rows of text.

use super::{Activity, CurrentJob, Lock, Memory, Phase, Worker};
use crate::kernel::NodeId;
use crate::protocols::card::Item;
use crate::protocols::{Glance, Row};
use crate::text::Text;

impl<L: Lock> Worker<L> {
    pub(super) fn items(&self, me: NodeId, memory: &Memory<L::Client>) -> Vec<Item> {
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

    pub(super) fn glance_memory(&self, memory: &Memory<L::Client>) -> Glance {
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
