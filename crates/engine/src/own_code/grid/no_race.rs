//! Finds an order in which the calls break a `never` query one after another. No lock prevents that.

use std::collections::VecDeque;
use std::ops::Range;

use faultline_arenas::ledger::Law;
use faultline_arenas::wallet;
use faultline_kernel::{Action, Span};

use crate::catalog::Setup;
use crate::run::turns::{choose, picks};
use crate::{Instruction, Timeline};

/// The most runs that are tried with another row than the first, where SQL leaves the order open.
const MAX_PICKED: usize = 100;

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
        let mut tries = 0..MAX_PICKED;
        while let Some((before, start)) = orders.pop_front() {
            for call in (0..names.len()).filter(|call| !before.contains(call)) {
                let (order, mut run) = ([&before[..], &[call]].concat(), start.clone());
                run.give(Span::ZERO, &Instruction::Do(Action::Command(call as u16)), None).ok()?;
                let mut runs = vec![run];
                while let Some(mut run) = runs.pop() {
                    runs.extend(play_out(&mut run, &mut tries));
                    if let Some(rule) = broken_rule(&run, start.len(), &counts) {
                        let order = order.iter().map(|call| names[*call].clone()).collect();
                        return Some(SerialBreach { rule, order, run });
                    }
                    orders.push_back((order.clone(), run));
                }
            }
        }
        None
    }
}

/// Plays a call to its end. Returns a run for each other row that it could have picked, while `tries` are left.
fn play_out(run: &mut Timeline, tries: &mut Range<usize>) -> Vec<Timeline> {
    let (start, mut others) = (run.len(), Vec::new());
    run.play_out();
    for step in start..run.len() {
        let fired = run.record(step + 1).and_then(|record| record.fired.clone());
        let Some(fired) = fired.filter(|timer| timer.name.starts_with(wallet::PICK)) else {
            continue;
        };
        let before = run.until(step);
        let rivals = picks(before.world()).into_iter().filter(|(_, timer)| *timer != fired.name);
        for ((node, timer), _) in rivals.zip(&mut *tries) {
            let mut other = before.clone();
            others.extend(choose(&mut other, node, timer).ok().map(|()| other));
        }
    }
    others
}

/// Finds a rule that counts, and is broken in a step after `from`. A later commit may have mended the rows.
fn broken_rule(run: &Timeline, from: usize, counts: impl Fn(&String) -> bool) -> Option<String> {
    let first = run.index().broken_at(Law::NO_NEVER_QUERY_FINDS_A_ROW)? as usize;
    (first.max(from)..=run.len()).find_map(|step| {
        wallet::found(run.branch().world(step).world()).find(|rule| counts(rule)).cloned()
    })
}
