//! How long it takes to judge 10,000 operations of 50 clients on 10 keys, without a mistake and with one:
//! `cargo bench --bench linearizable`.

#[path = "../crates/checker/tests/checker/histories/mod.rs"]
mod histories;

use std::time::Instant;

use faultline_checker::linearizability::models::{
    FencedLock, FifoQueue, Kv, Mutex, Register, RegisterInput,
};
use faultline_checker::linearizability::{Model, check};
use histories::{
    Cell, Fence, Keyed, Latch, Line, Object, Plan, Store, acquire_or_release, enqueue_or_dequeue,
    get_put_or_append, read_or_write, simulate, with_a_mistake,
};
use rand_pcg::Pcg32;

fn measure<O: Object, M>(
    name: &str,
    model: &M,
    ask: fn(&mut Pcg32, u64) -> O::Input,
    wrong: fn(&O::Input, &O::Output) -> Option<O::Output>,
) where
    M: Model<Input = O::Input, Output = O::Output>,
{
    let time = |history: &Keyed<O>| {
        let begun = Instant::now();
        check(model, history);
        begun.elapsed().as_secs_f64() * 1e3
    };
    let plan = Plan { clients: 50, operations: 10_000, keys: 10, lost: 0, seed: 1 };
    let good = simulate::<O>(&plan, ask);
    let bad = with_a_mistake(&good, |(_, input), output| wrong(input, output));
    let bad = bad.map_or_else(String::new, |bad| format!(", {:.0} ms with one", time(&bad)));
    println!("judging {name}: {:.0} ms without a mistake{bad}", time(&good));
}

fn main() {
    measure::<Cell, _>("registers", &Register::default(), read_or_write, |input, read| {
        (*input == RegisterInput::Read).then(|| read.map(|value| value.saturating_sub(150)))
    });
    measure::<Store, _>("strings", &Kv, get_put_or_append, |_, got| {
        got.rfind('x').filter(|&last| last > 0).map(|last| got[..last].into())
    });
    measure::<Latch, _>("mutexes", &Mutex, acquire_or_release, |_, ()| None);
    measure::<Fence, _>("fenced locks", &FencedLock, acquire_or_release, |_, token| {
        token.map(|token| Some(token - 1))
    });
    measure::<Line, _>("queues", &FifoQueue::default(), enqueue_or_dequeue, |_, got| {
        got.map(|value| Some(value + 1))
    });
}
