//! How a worker that waits for a task notices that its request, or the reply, is lost.
//!
//! A message is lost only with its connection. Real clients notice that, reconnect, and repeat the request. Here the
//! worker probes its connection, as TCP's keepalive does. If the queue has no open request from that worker, it resets
//! the connection. A reply that is only late arrives before that reset, so no request is answered twice.
//!
//! # What is not modelled
//! Real clients renew a blocking request every few seconds. That would fill the picture, so a worker probes less and
//! less often, and after a long wait it notices a loss later than they do.

use faultline_arenas::actor::{Actor, Cx, Message};
use faultline_arenas::queue::worker::{Context, Feed, Heard, IGNORED, Token};
use faultline_arenas::queue::{QUEUE, short};
use faultline_arenas::wording::{MessageWords, PROBE, Phrase, Timed, TimerWords, Worded, says};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, ran};

/// The waits between probes, in seconds. BullMQ gives up a blocking request after the first.
const WAITS: [u64; 5] = [6, 24, 96, 384, 1_536];

/// A worker's request counter. It changes when a wait starts or ends, so a reset for an earlier request is ignored.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Keepalive(u8);

/// The timer for the next probe, with its index in [`WAITS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Silence(u8);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Segment {
    Probe(Token, Keepalive),
    /// The queue does not know of this request.
    Reset(Token, Keepalive),
    /// The queue has crashed and is back.
    Restarted,
}

/// A feed whose requests block at the queue until it has a task.
pub(super) trait Blocking: Feed<Timer: From<Silence>> {
    /// Returns the longest wait between two probes. If it equals the period of the protocol's other timers, an idle run
    /// repeats its states, which shows that the run is over.
    fn longest_silence(&self) -> Span;
}

impl Keepalive {
    /// Begins to wait for the reply to a new request.
    pub(super) fn start_waiting<F: Blocking>(&mut self, feed: &F, cx: &mut Context<F>) {
        self.0 = self.0.wrapping_add(1);
        Keepalive::cancel_probes(cx);
        Silence(0).start(feed, cx);
    }

    /// Stops probing, and invalidates any reset that is still on its way.
    pub(super) fn stop_waiting<F: Blocking>(&mut self, cx: &mut Context<F>) {
        self.0 = self.0.wrapping_add(1);
        Keepalive::cancel_probes(cx);
    }

    fn cancel_probes<F: Blocking>(cx: &mut Context<F>) {
        (0..WAITS.len() as u8).for_each(|nth| cx.cancel_timer(F::Timer::from(Silence(nth))));
    }

    /// Asks whether the request is still open, and waits longer than before.
    pub(super) fn probe<F: Blocking>(self, feed: &F, Silence(nth): Silence, cx: &mut Context<F>) {
        cx.send(QUEUE, Segment::Probe(Token::of(cx), self));
        Keepalive::cancel_probes(cx);
        Silence((nth + 1).min(WAITS.len() as u8 - 1)).start(feed, cx);
    }

    /// Tells whether `message` resets the open request, which the worker must then repeat.
    pub(super) fn is_reset<F: Blocking>(self, message: &Message, cx: &Context<F>) -> bool {
        message.get() == Some(&Segment::Reset(Token::of(cx), self))
    }

    /// Probes at once if the queue has restarted. The open request may have reached the new process.
    pub(super) fn on_restart<F: Blocking>(
        self,
        feed: &F,
        message: &Message,
        cx: &mut Context<F>,
    ) -> (Rule, Heard) {
        match message.get() {
            Some(Segment::Restarted) => ran!(self.probe(feed, Silence(0), cx)),
            _ => IGNORED,
        }
    }
}

impl Silence {
    fn start<F: Blocking>(self, feed: &F, cx: &mut Context<F>) {
        let wait = Span::s(WAITS[usize::from(self.0)]).min(feed.longest_silence());
        cx.set_timer(F::Timer::from(self), wait);
    }
}

/// Handles a probe at the queue: resets the connection unless the worker is waiting there. Ignores other messages.
pub(super) fn answer_probe(
    message: &Message,
    waits: impl FnOnce(Token) -> bool,
    cx: &mut Cx<impl Actor>,
) -> Rule {
    let Some(&Segment::Probe(token, request)) = message.get() else { return Rule("ignore") };
    if !waits(token) {
        cx.send(token.worker, Segment::Reset(token, request));
    }
    Rule("answer_probe")
}

/// Tells the workers that the queue has started again.
pub(super) fn announce_restart(workers: impl Iterator<Item = NodeId>, cx: &mut Cx<impl Actor>) {
    workers.for_each(|worker| cx.send(worker, Segment::Restarted));
}

impl Timed for Silence {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "keepalive",
            Text::new("checks connection", "检查连接"),
            Text::new("{it} has heard nothing from its queue", "{it}一直没等到队列的响应"),
        )
    }
}

impl Dated for Segment {}

impl Worded for Segment {
    fn words(&self) -> MessageWords {
        match self {
            Segment::Probe(..) => {
                says!("keepalive", "checks its connection to {}", "检查与 {} 的连接")
            }
            Segment::Reset(..) => says!("RST", "resets the connection of {}", "重置 {} 的连接"),
            Segment::Restarted => {
                says!("listening", "is there again for {}", "重新接受 {} 的连接")
            }
        }
    }

    fn short(&self) -> Phrase {
        match self {
            Segment::Probe(..) => PROBE.into(),
            Segment::Reset(..) => short::CLOSED.into(),
            Segment::Restarted => phrase!("back", "已恢复"),
        }
    }
}
