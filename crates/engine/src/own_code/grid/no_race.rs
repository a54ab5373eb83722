//! Finds an order in which the calls break a `never` query one after another. No lock prevents that.

use std::collections::VecDeque;

use faultline_kernel::{Action, Span};
use faultline_protocols::ledger::Law;
use faultline_protocols::wallet;

use crate::catalog::Setup;
use crate::{Instruction, Timeline};

/// A run without faults in which each call begins when the one before has ended, and a `never` query finds a row.
#[derive(Clone)]
pub struct SerialBreach {
    /// The name of that query.
    pub rule: String,
    /// The names of the calls, in their order.
    pub order: Vec<String>,
    pub run: Timeline,
}

impl SerialBreach {
    /// Finds the order with the fewest calls that breaks a rule for which `counts` is true, in the user's own SQL.
    pub fn find(setup: &Setup, counts: impl Fn(&String) -> bool) -> Option<SerialBreach> {
        if setup.entry.id != wallet::OWN {
            return None;
        }
        let recipe = wallet::recipe_of(wallet::OWN, &setup.settings)?;
        let names = wallet::call_names(&recipe);
        let mut orders = VecDeque::from([(Vec::new(), Timeline::new(setup.clone(), Vec::new()))]);
        while let Some((before, start)) = orders.pop_front() {
            for call in (0..names.len()).filter(|call| !before.contains(call)) {
                let (order, mut run) = ([&before[..], &[call]].concat(), start.clone());
                run.give(Span::ZERO, &Instruction::Do(Action::Command(call as u16)), None).ok()?;
                run.play_out();
                if let Some(rule) = broken_rule(&run, start.len(), &counts) {
                    let order = order.iter().map(|call| names[*call].clone()).collect();
                    return Some(SerialBreach { rule, order, run });
                }
                orders.push_back((order, run));
            }
        }
        None
    }
}

/// Finds a rule that counts, and is broken in a step after `from`. A later commit may have mended the rows.
fn broken_rule(run: &Timeline, from: usize, counts: impl Fn(&String) -> bool) -> Option<String> {
    let first = run.index().broken_at(Law::NO_NEVER_QUERY_FINDS_A_ROW)? as usize;
    (first.max(from)..=run.len()).find_map(|step| {
        wallet::found(run.branch().world(step).world()).find(|rule| counts(rule)).cloned()
    })
}
