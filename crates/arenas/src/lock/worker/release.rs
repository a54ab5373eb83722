//! The end of a worker's attempt: it releases the lock, and then answers, starts over or gives up.

use faultline_kernel::NodeId;

use super::{CurrentJob, Cx, Lock, Memory, Phase, Request, Timer, Worker, event};
use crate::Role;
use crate::lock::call::RELEASE;

const GATEWAY: NodeId = NodeId(0);

/// The worker's next move after the release.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum AfterRelease {
    Paid,
    StartOver,
    Abandon,
}

impl<L: Lock> Worker<L> {
    /// Stops the work, and releases the lock: at once, or after the client has checked that it still holds it.
    pub(super) fn give_back(
        &self,
        memory: &mut Memory<L::Client>,
        ending: AfterRelease,
        cx: &mut Cx<L>,
    ) {
        let Some(task) = &mut memory.task else { return };
        for timer in [Timer::Work, Timer::BankTimeout, Timer::LeaseEnds] {
            cx.cancel_timer(timer);
        }
        if self.lock.check_before_release(&mut memory.client, task.job, cx) {
            task.phase = Phase::Releasing(ending);
        } else {
            self.release(memory, ending, cx);
        }
    }

    pub(super) fn release(
        &self,
        memory: &mut Memory<L::Client>,
        ending: AfterRelease,
        cx: &mut Cx<L>,
    ) {
        let Some(CurrentJob { job, .. }) = memory.task else { return };
        self.lock.release(&mut memory.client, job, cx);
        cx.happens(RELEASE.asked(job.id.number, vec![]));
        if cx.nodes(Role::Server).next().is_none() {
            cx.happens(RELEASE.done(job.id.number, vec![]));
        }
        cx.happens(event::RELEASES.of([job.order.into()]));
        self.end(memory, ending, cx);
    }

    pub(super) fn end(&self, memory: &mut Memory<L::Client>, ending: AfterRelease, cx: &mut Cx<L>) {
        let Some(CurrentJob { job, .. }) = memory.task.take() else { return };
        match ending {
            AfterRelease::Paid => cx.send(GATEWAY, Request::Paid(job.order)),
            AfterRelease::StartOver => {
                cx.happens(event::LOSES.of([job.order.into()]));
                self.on_pay(memory, job.order, cx);
            }
            AfterRelease::Abandon => cx.happens(event::ABANDONS.of([job.order.into()])),
        }
    }
}
