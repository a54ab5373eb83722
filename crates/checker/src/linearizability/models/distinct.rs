//! Linearizes a queue's history without a search, if all enqueued values are distinct.
//!
//! An enqueue and the dequeue that returned its value form an *item*. Enqueues and dequeues take effect in the
//! same order, so it is enough to order the items. One item can come before another unless the other's enqueue
//! completed before the first's was invoked, or the same is true of their dequeues, or the other's dequeue
//! completed before the first's enqueue was invoked.
//!
//! Among the remaining items, consider the enqueue and the dequeue that complete first. If that dequeue's item can be
//! next, it is placed next: any item that could come before it could also come after it. Otherwise that enqueue's item
//! must be next. A dequeue that found the queue empty is placed as early as possible. The only choice that can be wrong
//! is to move another dequeue ahead of such an empty dequeue. So if the algorithm then gets stuck before it has placed
//! the empty dequeue, the general search must decide.

use std::collections::HashMap;
use std::hash::Hash;

use super::{FifoQueue, QueueInput};
use crate::linearizability::{OperationId, Task};

const NEVER: usize = usize::MAX;

/// The interval from an operation's invocation to its completion.
#[derive(Clone, Copy, Debug)]
struct Window {
    began: usize,
    over: usize,
    id: OperationId,
}

#[derive(Clone, Copy, Default)]
struct Item {
    put: Option<Window>,
    take: Option<Window>,
    is_placed: bool,
}

/// The remaining enqueues, or the remaining dequeues, as (completion time, item). The earliest is at the end.
struct Lane(Vec<(usize, usize)>);

impl Lane {
    fn of(items: &[Item], window: impl Fn(&Item) -> Option<Window>) -> Self {
        let overs =
            items.iter().enumerate().filter_map(|(item, one)| Some((window(one)?.over, item)));
        let mut lane: Vec<(usize, usize)> = overs.collect();
        lane.sort_unstable_by(|one, other| other.cmp(one));
        Lane(lane)
    }

    /// Returns the earliest completion time among the unplaced items, and that item. The time is `NEVER` if
    /// none is left.
    fn first(&mut self, items: &[Item]) -> (usize, usize) {
        while self.0.last().is_some_and(|&(_, item)| items[item].is_placed) {
            self.0.pop();
        }
        self.0.last().copied().unwrap_or((NEVER, 0))
    }
}

/// Implements [`Model::order`](crate::linearizability::Model::order) for a queue whose values are distinct.
pub(super) fn order_distinct<V: Clone + Eq + Hash>(
    tasks: &[Task<'_, FifoQueue<V>>],
) -> Option<Option<Vec<OperationId>>> {
    let end = tasks.iter().map(|one| one.due).max().unwrap_or(0);
    let mut items: HashMap<&V, Item> = HashMap::new();
    let (mut any, mut empties, mut got_twice) = (Vec::new(), Vec::new(), false);
    for one in tasks.iter().rev() {
        let over = if one.output.is_none() { NEVER } else { end - one.begin.min(end) };
        let window = Window { began: end - one.due, over, id: one.id };
        match (one.input, one.output) {
            (QueueInput::Enqueue(value), _) => {
                if items.entry(value).or_default().put.replace(window).is_some() {
                    return None;
                }
            }
            (_, Some(Some(value))) => {
                got_twice |= items.entry(value).or_default().take.replace(window).is_some();
            }
            (_, Some(None)) => empties.push(window),
            (_, None) => any.push(window),
        }
    }
    // An open enqueue whose value nobody got need not have taken effect.
    let counts = |item: &Item| item.take.is_some() || item.put.is_some_and(|put| put.over < NEVER);
    let mut items: Vec<Item> = items.into_values().filter(counts).collect();
    items.sort_unstable_by_key(|item| item.put.map(|put| put.id));
    if got_twice || items.iter().any(|item| item.put.is_none()) {
        return Some(None);
    }
    let (mut puts, mut takes) = (Lane::of(&items, |one| one.put), Lane::of(&items, |one| one.take));
    let mut any = any.into_iter();
    let mut soonest: Vec<usize> = empties.iter().map(|one| one.over).collect();
    for place in (1..soonest.len()).rev() {
        soonest[place - 1] = soonest[place - 1].min(soonest[place]);
    }
    // The sort key of each operation: the number of empty dequeues before it, its earliest possible time, whether it is
    // a dequeue, and its insertion order.
    let mut order: Vec<(usize, usize, bool, usize, OperationId)> = Vec::new();
    let (mut found, mut put_at, mut take_at, mut latest, mut passed) = (0, 0, 0, 0, 0);
    loop {
        let (put_over, first) = puts.first(&items);
        let (named_over, next) = takes.first(&items);
        let take_over = named_over.min(soonest.get(found).copied().unwrap_or(NEVER));
        if take_over == NEVER {
            break;
        }
        let may_find = |one: &Window| one.began < put_over.min(take_over) && latest < put_over;
        if let Some(one) = empties.get(found).filter(|one| may_find(one)) {
            latest = latest.max(one.began);
            take_at = take_at.max(put_at).max(one.began);
            put_at = take_at;
            order.push((found, NEVER, true, order.len(), one.id));
            found += 1;
            continue;
        }
        let may_be_put = |put: Window| put.began < put_over.min(take_over);
        let is_next = named_over == take_over && items[next].put.is_some_and(may_be_put);
        let item = if is_next { next } else { first };
        let taker = if is_next || put_over < take_over {
            items[item].take.or_else(|| any.next())
        } else {
            None
        };
        let Some((put, take)) = items[item].put.zip(taker.filter(|take| take.began < take_over))
        else {
            return (found >= passed).then_some(None);
        };
        if latest < take.began && put_over <= take.began {
            passed = passed.max(empties.partition_point(|one| one.began < take.began));
        }
        latest = latest.max(take.began);
        put_at = put_at.max(put.began);
        take_at = take_at.max(put_at).max(take.began);
        order.push((found, put_at, false, order.len(), put.id));
        order.push((found, take_at, true, order.len(), take.id));
        items[item].is_placed = true;
    }
    while let (1..NEVER, item) = puts.first(&items) {
        items[item].is_placed = true;
        let Some(put) = items[item].put else { continue };
        put_at = put_at.max(put.began);
        order.push((found, put_at, false, order.len(), put.id));
    }
    order.sort_unstable();
    Some(Some(order.into_iter().map(|(.., id)| id).collect()))
}
