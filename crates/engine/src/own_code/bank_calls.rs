//! The calls that a user's transfer has made to the banks in a run, and what became of each.

use faultline_arenas::Role;
use faultline_arenas::commit::event::{CALLS, GETS_REFUSAL, TIMES_OUT};
use faultline_arenas::commit::{SECOND, TRANSFER, Workload};
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::program::transfer::{BEGINS, Operation};
use faultline_arenas::simulation::Event;
use faultline_kernel::{Fate, NodeId};

use crate::run::timeline::Timeline;

#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct BankCall {
    /// The step that sent the request.
    pub step: usize,
    /// The transfer whose attempt made the call.
    pub transfer: PaymentId,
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
    let (mut calls, attempts) = (Vec::<BankCall>::new(), attempts(run, last));
    for (step, event) in run.index().events_between(1, last) {
        let step = *step as usize;
        match calls.last_mut() {
            Some(call) if *event.verb == TIMES_OUT => call.timed_out = Some(step),
            Some(call) if *event.verb == GETS_REFUSAL => call.refused = Some(step),
            _ if *event.verb == CALLS => {
                let attempt = attempts.iter().rfind(|(began, _)| *began <= step);
                calls.extend(attempt.and_then(|(_, transfer)| begun(step, *transfer, event)));
            }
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

/// Lists the steps up to `last` that call `transfer(id)`, each with its id.
pub(super) fn attempts(run: &Timeline, last: usize) -> Vec<(usize, PaymentId)> {
    let next_gateway = Workload::of(&run.setup().settings).gateway_of(SECOND);
    let begins =
        |step: &usize| run.record(*step).is_some_and(|record| record.rule == Some(BEGINS.0));
    let attempt = |(step, _): &(u32, u32)| {
        let step = *step as usize;
        let sender = run.index().arrival(step)?.from;
        (run.world().role(sender)? == Role::Gateway && begins(&step))
            .then_some((step, if sender == next_gateway { SECOND } else { TRANSFER }))
    };
    run.index().arrivals_between(1, last).iter().filter_map(attempt).collect()
}

fn begun(step: usize, transfer: PaymentId, event: &Event) -> Option<BankCall> {
    Some(BankCall {
        step,
        transfer,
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
    let message = run.index().arrival(step)?;
    if !matches!(message.ended, Some((_, Fate::Handled))) {
        return None;
    }
    Some(run.original(*message)?.sent as usize)
}
