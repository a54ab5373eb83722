//! Plans the passes of a timed search. Each allows a number of faults, and the first breach ends the search.
//!
//! The usual pass has all requests at the start. Three variations multiply the number of states, so they are tried with
//! at most one fault:
//! - **Fewer requests.** A later payment can repair what an earlier one has broken, and so hide it. So a setting of three
//!   payments is also searched with one and with two, and likewise every other kind of request.
//! - **The last request at any moment**, if [`Bounds::any_time`] asks for that.
//! - **A [slow wire](super::slow_wire).**

use std::collections::VecDeque;

use faultline_arenas::actor::World;

use super::{Bounds, Fault, Faults, Question, TimedTask, Way};

#[derive(Clone, Debug, Default)]
pub(super) struct Pass {
    pub(super) faults: u8,
    pub(super) any_time: bool,
    /// Whether a later pass tries all runs of this one again.
    pub(super) is_repeated: bool,
    withheld: Vec<u16>,
    slows_a_wire: bool,
}

impl Pass {
    /// Lists the passes of a search from `world` with at most `most_faults`, in order.
    pub(super) fn all(world: &World, question: &Question, most_faults: u8) -> VecDeque<Pass> {
        let Question { bounds, laws, .. } = question;
        let any_time = bounds.any_time && open_requests(world).next().is_some();
        let mut passes = VecDeque::new();
        for faults in 0..=most_faults {
            let (usual, is_varied) =
                (Pass { faults, ..Pass::default() }, faults == most_faults.min(1));
            passes.push_back(Pass {
                is_repeated: faults < most_faults || is_varied && any_time,
                ..usual.clone()
            });
            if is_varied {
                let fewer = |withheld| Pass { any_time, withheld, ..usual.clone() };
                passes.extend(withheld_requests(world).into_iter().map(fewer));
                passes.extend(any_time.then(|| Pass { any_time, ..usual.clone() }));
                let slows_a_wire = !bounds.judged_under_slow_wire(laws).is_empty();
                passes.extend(slows_a_wire.then_some(Pass { slows_a_wire, ..usual }));
            }
        }
        passes
    }

    /// Returns the task of this pass. `base` is that of any other pass of the same `question`.
    pub(super) fn task(&self, base: TimedTask, question: &Question) -> TimedTask {
        let Pass { faults, any_time, slows_a_wire, .. } = *self;
        let mut task = TimedTask {
            bounds: Bounds { way: Way::Timed { faults }, any_time, ..question.bounds.clone() },
            laws: question.laws.clone(),
            withheld: self.withheld.clone(),
            slows_a_wire,
            ..base
        };
        if slows_a_wire {
            task.laws = question.bounds.judged_under_slow_wire(&question.laws);
            task.bounds.faults = Faults::NONE.with(Fault::Delay, 1);
        }
        let faults_end = task.start.budget.faults_end;
        task.start.budget = task.bounds.budget();
        task.start.budget.faults_end = faults_end;
        task
    }
}

fn open_requests(world: &World) -> impl Iterator<Item = u16> {
    (0..).take(world.protocol().commands.len()).filter(|nth| !world.was_given(*nth))
}

/// Lists the ways to leave out the last requests of each kind, but never its first. The smallest workloads come first.
fn withheld_requests(world: &World) -> Vec<Vec<u16>> {
    let system = world.protocol();
    // Calls of SQL differ from each other, and the user has listed each of them.
    if system.interleaves {
        return Vec::new();
    }
    let kind = |nth: u16| system.commands[usize::from(nth)].1.kind();
    let is_further = |nth: &u16| (0..*nth).any(|earlier| kind(earlier) == kind(*nth));
    let mut ways: Vec<Vec<u16>> = vec![Vec::new()];
    for nth in open_requests(world).filter(is_further) {
        let extended = |way: Vec<u16>| {
            let may_come = way.iter().all(|withheld| kind(*withheld) != kind(nth));
            [[&way[..], &[nth]].concat()].into_iter().chain(may_come.then_some(way))
        };
        ways = ways.into_iter().flat_map(extended).collect();
    }
    ways.retain(|way| !way.is_empty());
    ways
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Script;

    #[test]
    fn each_kind_of_request_is_tried_in_every_smaller_number() {
        let script = Script::parse("run cache/leases\nset payments 3\nset readers 2").unwrap();
        let run = script.setup.open();
        // Requests 0 to 2 are the payments, and 3 and 4 the readers.
        let ways: [&[u16]; 5] = [&[1, 2, 4], &[1, 2], &[2, 4], &[2], &[4]];
        assert_eq!(withheld_requests(run.world()), ways);
    }
}
