//! Finds the lines of a program of which a search may prove too little.
//!
//! A search tries some values of chance, clocks and orders, one order of threads, and a few environments. This analysis
//! reads the text instead. It goes by names, ignores the order of statements, and follows the user's own functions and
//! modules. It lists what is harmless and doubts the rest: a line too many only costs a “safe”.
//!
//! [`read`] makes a [`graph`] of values, with [`walks`] through it. [`link`], [`library`] and [`store`] connect its calls, and [`taint`] tells what each
//! value depends on. The [`judge`] looks at the [`charges`], at the [`waits`], [`raises`], [`refusals`] and [`rare`] branches that may put them off, and at the [`branches`],
//! [`checks`] and [`markers`] for which `pay` may report [`success`]. The [`switches`] tell which environments the search has to try.

mod branches;
mod charges;
mod checks;
mod graph;
mod harmless;
mod judge;
mod library;
mod link;
mod markers;
mod raises;
mod rare;
mod read;
mod refusals;
mod store;
mod success;
mod switches;
mod taint;
mod vocabulary;
mod waits;
mod walks;

use std::collections::BTreeSet;

use crate::python::program::Program;
use crate::python::{Call, Data, Paused, Reply};
pub(crate) use switches::{ANY_OTHER, Environment};

const NAME: &str = "suspects";

const LAST_LINE: u32 = (1 << 21) - 1;

/// Why a line may keep a search from proving anything.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Reason {
    /// The statement may charge. It must have run in a search with faults.
    Charges,
    /// The statement feeds the arguments of a charge. It must have run in a search with faults.
    FeedsCharge,
    /// The statement may lead `pay` to report success. It must have run.
    Succeeds,
    /// The statement swallows some exceptions of a charge, and no line shows whether one came.
    Swallows,
    /// The statement turns an order down or puts it off, because of a marker, a counter, the date or its number. It must have run.
    Refuses,
    /// The statement runs only for some orders, dates or counts. It must have run, and without a mistake.
    Rare,
    /// The line renews the expiry of a key for which a try is turned down: in that try, or for another order.
    Renews,
    /// A condition depends on something of which the search tries only some values.
    Sampled,
    /// The idempotency key depends on such a thing.
    KeyVaries,
    /// The idempotency key is kept in Redis for a time. That is harmless if it is the same whenever Redis has forgotten it.
    KeyExpires,
    /// The idempotency key has a setting that all workers are taken to share. That is no doubt, but the answer says it.
    SharesSetting,
    /// A key or a marker may have only a part of the order's number.
    CutsOrder,
    /// No value in the program is known to be an idempotency key. That is harmless unless a charge has one.
    HidesKey,
    /// `pay` may report success after the last of its tries, and no line shows that the search got there.
    LastTry,
    /// A charge or a success depends on something that the vocabulary does not have.
    Unknown,
    /// The line takes something of which the process has only so many, and may not give it back.
    MayLeak,
    /// The line may raise for some orders, dates or values of a counter.
    MayRaise,
    /// A charge carries a number from a counter of all orders, which Redis may forget.
    CounterRestarts,
    /// The same, but no other command goes to Redis. Its crash alone then cannot part a question from its charge.
    LoneCounterRestarts,
    /// A success depends on a variable or a key that several orders may share.
    Remembers,
    /// A thread writes something that a charge depends on.
    SharedByThreads,
    /// The line starts a thread. That is harmless unless several threads charge at once.
    StartsThread,
    /// The line imports or runs code whose lines are not watched.
    Unseen,
    /// The program and its modules are more than the analysis can follow.
    TooLarge,
}

const REASONS: [Reason; 24] = [
    Reason::Charges,
    Reason::FeedsCharge,
    Reason::Succeeds,
    Reason::Swallows,
    Reason::Refuses,
    Reason::Rare,
    Reason::Renews,
    Reason::Sampled,
    Reason::KeyVaries,
    Reason::KeyExpires,
    Reason::SharesSetting,
    Reason::CutsOrder,
    Reason::HidesKey,
    Reason::LastTry,
    Reason::Unknown,
    Reason::MayLeak,
    Reason::MayRaise,
    Reason::CounterRestarts,
    Reason::LoneCounterRestarts,
    Reason::Remembers,
    Reason::SharedByThreads,
    Reason::StartsThread,
    Reason::Unseen,
    Reason::TooLarge,
];

/// The kind of sampled value behind a suspect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Cause {
    Order,
    Clock,
    Counter,
    Chance,
    Setting,
    /// An answer of the bank, an exception, an expiry or the memory of the process.
    History,
}

const CAUSES: [Cause; 6] =
    [Cause::Order, Cause::Clock, Cause::Counter, Cause::Chance, Cause::Setting, Cause::History];

impl Cause {
    fn of(things: taint::Taint) -> Cause {
        // Every loop has a turn, so that is the last to blame.
        let turn = if things & (taint::LOCAL | taint::SETTING) == 0 { taint::TURN } else { 0 };
        let each = [taint::PART, taint::CLOCK, taint::COUNT | turn, taint::LOCAL, taint::SETTING];
        CAUSES[each.iter().take_while(|it| things & **it == 0).count()]
    }
}

/// A reason with its cause and its line, in a number that fits into the arguments of a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Suspect(pub u32);

impl Suspect {
    fn new(reason: Reason, line: u32) -> Suspect {
        Suspect((reason as u32) << 24 | line.min(LAST_LINE) << 3)
    }

    fn because_of(self, cause: Cause) -> Suspect {
        Suspect(self.0 | cause as u32)
    }

    pub(crate) fn cause(self) -> Cause {
        CAUSES.get(self.0 as usize & 7).copied().unwrap_or(Cause::History)
    }

    pub(crate) fn reason(self) -> Reason {
        REASONS.get((self.0 >> 24) as usize).copied().unwrap_or(Reason::Unseen)
    }

    pub(crate) fn line(self) -> u32 {
        self.0 >> 3 & LAST_LINE
    }
}

/// All that the text of a program tells about its search.
#[derive(Clone, Debug, Default)]
pub(crate) struct Analysis {
    /// The most serious first.
    pub suspects: Vec<Suspect>,
    /// The environments that the search must try besides the empty one.
    pub environments: Vec<Environment>,
}

impl Analysis {
    fn new(suspects: Suspects, environments: Vec<Environment>) -> Analysis {
        Analysis { suspects: suspects.into_iter().collect(), environments }
    }

    /// Reads the arguments of the call that answers a [`request`].
    pub(crate) fn from_arguments(arguments: &[Data]) -> Analysis {
        let mut analysis = Analysis::default();
        for argument in arguments {
            match argument {
                Data::Int(number) => analysis.suspects.push(Suspect(*number as u32)),
                Data::List(texts) => {
                    let pairs = texts.chunks_exact(2).filter_map(|it| match it {
                        [Data::Str(name), Data::Str(value)] => Some((name.clone(), value.clone())),
                        _ => None,
                    });
                    analysis.environments.push(pairs.collect());
                }
                _ => {}
            }
        }
        analysis
    }
}

/// Lists the names and values of an environment in turn.
pub(crate) fn as_data(environment: &Environment) -> Data {
    let texts = environment.iter().flat_map(|(name, value)| [name, value]);
    Data::List(texts.map(|it| Data::Str(it.clone())).collect())
}

/// A file of the user.
struct File {
    program: Program,
    /// The name of its module.
    name: String,
    /// The line of the program that leads to its import.
    imported_at: u32,
}

/// Makes the reply that asks the interpreter for the [`Analysis`] in place of a run. A browser has it in another module.
pub(crate) fn request() -> [Reply; 1] {
    [Reply::Value(Data::Str(NAME.into()))]
}

pub(super) fn is_request(replies: &[Reply]) -> bool {
    matches!(replies, [Reply::Value(Data::Str(name))] if name == NAME)
}

/// Gives the analysis of a program of one file as the arguments of a call.
pub(super) fn answer(program: &Program) -> Paused {
    let Analysis { suspects, environments } = judge::judge(program, &[]);
    let suspects = suspects.iter().map(|it| Data::Int(it.0.into()));
    let arguments = suspects.chain(environments.iter().map(as_data)).collect();
    Paused { call: Some(Call { name: NAME.into(), arguments }), ended: None, ..Paused::dead("") }
}

/// Analyses a program with the user's modules that it imports. `module` returns the text of one by its dotted name.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) fn find(text: &str, module: &dyn Fn(&str) -> Option<String>) -> Analysis {
    let program = Program::new(text);
    let mut wanted = read::imports(&program, "");
    let (mut helpers, mut seen) = (Vec::new(), BTreeSet::new());
    wanted.reverse();
    while let Some((name, imported_at)) = wanted.pop() {
        let Some(text) = seen.insert(name.clone()).then(|| module(&name)).flatten() else {
            continue;
        };
        let program = Program::new(&text);
        wanted.extend(read::imports(&program, &name).into_iter().map(|it| (it.0, imported_at)));
        helpers.push(File { program, name, imported_at });
    }
    judge::judge(&program, &helpers)
}

type Suspects = BTreeSet<Suspect>;

#[cfg(test)]
mod tests;
