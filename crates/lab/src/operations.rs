//! The operations of a run: each call with its answer.

use faultline_arenas::call::{Call, Passing, What};
use faultline_engine::Timeline;
use faultline_kernel::NodeId;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Operation {
    pub who: NodeId,
    pub call: &'static Call,
    number: u64,
    pub asked: Vec<i64>,
    /// The values of the answer. Empty unless the call succeeded.
    pub answer: Vec<i64>,
    /// The step of the call.
    pub invoked: u32,
    /// The step of the answer. If `None`, the call may or may not have taken effect.
    pub returned: Option<u32>,
    pub refused: bool,
}

/// Lists the operations of the current branch, in the order of the calls.
pub(crate) fn operations(run: &Timeline) -> Vec<Operation> {
    let mut all: Vec<Operation> = Vec::new();
    for step in 1..=run.len() as u32 {
        let Some(record) = run.record(step as usize) else { continue };
        let Some(who) = record.node else { continue };
        for Passing { call, number, what } in &record.calls {
            let open = all.iter_mut().find(|it| {
                (it.who, it.call, it.number) == (who, call, *number) && it.returned.is_none()
            });
            match (open, what) {
                (None, What::Asked(asked)) => all.push(Operation {
                    who,
                    call,
                    number: *number,
                    asked: asked.clone(),
                    answer: Vec::new(),
                    invoked: step,
                    returned: None,
                    refused: false,
                }),
                (Some(open), What::Done(answer)) => {
                    open.returned = Some(step);
                    open.answer = answer.clone();
                }
                (Some(open), What::Refused) => {
                    open.returned = Some(step);
                    open.refused = true;
                }
                // A retry, or one more answer to the same call.
                _ => {}
            }
        }
    }
    all
}

/// Groups operations by object. The objects are in the order of their first use.
pub(crate) fn by_object(operations: &[Operation]) -> Vec<Vec<&Operation>> {
    let mut parts: Vec<Vec<&Operation>> = Vec::new();
    for one in operations {
        match parts.iter_mut().find(|part| part[0].call.on == one.call.on) {
            Some(part) => part.push(one),
            None => parts.push(vec![one]),
        }
    }
    parts
}

#[cfg(test)]
mod tests {
    use faultline_arenas::call::Effect;
    use faultline_engine::Script;
    use faultline_lessons::scripts;

    use super::*;

    /// An operation's node, effect, first and last step, and answer. The answer of a refused call is `None`.
    type Summary = (String, Effect, u32, Option<u32>, Option<Vec<i64>>);

    fn of(id: &str) -> Vec<Summary> {
        let run = Script::parse(scripts::find(id).unwrap().text).unwrap().play().timeline;
        let names = run.world().names();
        let summaries = operations(&run).into_iter().map(|one| {
            let answer = (!one.refused).then_some(one.answer);
            (names[one.who.index()].clone(), one.call.does, one.invoked, one.returned, answer)
        });
        summaries.collect()
    }

    #[test]
    fn the_operations_of_the_first_lesson() {
        let (a, b) = (|| "worker-a".to_owned(), || "worker-b".to_owned());
        let done = || Some(Vec::new());
        let expected = [
            (a(), Effect::Acquire, 2, Some(4), done()),
            (a(), Effect::Read, 4, Some(24), Some(vec![0])),
            (b(), Effect::Acquire, 8, Some(10), None),
            ("redis".to_owned(), Effect::Expire, 11, Some(11), done()),
            (b(), Effect::Acquire, 12, Some(14), done()),
            (b(), Effect::Read, 14, Some(16), Some(vec![0])),
            (b(), Effect::Write, 17, Some(19), done()),
            (b(), Effect::Release, 19, Some(21), done()),
            (a(), Effect::Write, 26, Some(28), done()),
            (a(), Effect::Release, 28, Some(30), None),
        ];
        assert_eq!(of("the-lock-that-expired"), expected);
    }

    #[test]
    fn a_question_that_was_lost_stays_open() {
        let all = of("whose-lock-did-you-delete");
        assert_eq!((all[1].1, all[1].3), (Effect::Read, None));
    }
}
