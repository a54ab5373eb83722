//! The calls that a user's transfer has made to the banks in a run, and what became of each.

use crate::engine::timeline::Timeline;
use crate::kernel::{Fate, NodeId};
use crate::protocols::commit::event::{CALLS, GETS_REFUSAL, TIMES_OUT};
use crate::protocols::program::transfer::Operation;
use crate::protocols::simulation::Event;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BankCall {
    /// The step that sent the request.
    pub step: usize,
    pub line: u32,
    pub bank: NodeId,
    pub operation: Operation,
    pub has_key: bool,
    /// The steps in which the bank handled the request or a duplicate of it.
    pub handled: Vec<usize>,
    /// The step in which the call raised `TimeoutError`.
    pub timed_out: Option<usize>,
    /// The step in which the call raised `Refused`.
    pub refused: Option<usize>,
}

/// Lists the calls as they stand after the step `last`, in order.
pub fn of(run: &Timeline, last: usize) -> Vec<BankCall> {
    let mut calls: Vec<BankCall> = Vec::new();
    for (step, event) in run.index().events_between(1, last) {
        let step = *step as usize;
        match calls.last_mut() {
            Some(call) if *event.verb == TIMES_OUT => call.timed_out = Some(step),
            Some(call) if *event.verb == GETS_REFUSAL => call.refused = Some(step),
            _ if *event.verb == CALLS => calls.extend(begun(step, event)),
            _ => {}
        }
    }
    for (step, _) in run.index().arrivals_between(1, last) {
        let step = *step as usize;
        let sent = origin(run, step);
        if let Some(call) = calls.iter_mut().find(|call| Some(call.step) == sent) {
            call.handled.push(step);
        }
    }
    calls
}

fn begun(step: usize, event: &Event) -> Option<BankCall> {
    Some(BankCall {
        step,
        line: event.number("line")? as u32,
        bank: NodeId(event.number("node")? as u8),
        operation: *Operation::ALL.get(event.number("operation")? as usize)?,
        has_key: event.number("keyed")? == 1,
        handled: Vec::new(),
        timed_out: None,
        refused: None,
    })
}

/// Finds the step that sent the message which `step` handles. A duplicate counts as its original.
pub(super) fn origin(run: &Timeline, step: usize) -> Option<usize> {
    let mut message = run.index().arrival(step)?;
    if !matches!(message.ended, Some((_, Fate::Handled))) {
        return None;
    }
    while message.nth_send.is_none() {
        let copied = message.sent as usize;
        let (original, _) = run.record(copied)?.moved?;
        message = &run.index().messages()[run.under_way(copied - 1).number(original)? as usize];
    }
    Some(message.sent as usize)
}
