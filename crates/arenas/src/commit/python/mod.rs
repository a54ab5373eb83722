//! The user's own transfer in Python, which runs against two banks and a durable log.
//!
//! The program defines `transfer(id)`. `True` tells the customer "done", and `False` "declined". After an exception or a
//! crash the gateway asks again, so the program needs no separate recovery.
//!
//! A program may book, undo and book again under another key. So no bank reports a booking as refused for good, and
//! half a transfer breaks a law only once it is declined, or the run is over.
//!
//! # What is not modelled
//! Two transfers or attempts at once, an auditor, clocks, and a Bob who spends the money before it is taken back.

mod bank;
mod direct;
mod gateway;
mod keys;
pub mod series;
mod service;
mod wire;

use std::sync::{Arc, LazyLock};

use faultline_kernel::text::Text;
use faultline_kernel::{Delivery, Fingerprint};

use super::wire::ERRAND;
use super::{
    ARENA, CUSTOMERS, GATEWAY, Nodes, SECOND, SERVICE, TRANSFER, Workload, dialect, named, words,
};
use crate::actor::{Member, Message, System, World};
use crate::assumption::Assumption;
use crate::card::Machine;
use crate::descriptor::{Descriptor, Guarantee};
use crate::dialect::Dialect;
use crate::gateway::{self as usual, Gateway, Submit};
use crate::ledger::{Account, Fact, Law, Payment, Settlement};
use crate::program::transfer::{CALLS, EXAMPLES, MOST_ASKS, NEXT, REFUSES};
use crate::program::{Language, Program};
use crate::settings::{Knobs, Settings};
use crate::simulation::Simulation;
use crate::weakness::{SpotFault, weakness};
use crate::{Entry, Role};
use bank::KeyedBank;
use gateway::DrivingGateway;
use keys::Keys;
use service::{ServiceDisk, ServiceMemory, TransferService};

pub static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "python",
    gloss: Text::new(
        "Your own Python: write transfer(id) against two banks and a durable log, as a saga or as two-phase commit.",
        "你自己的 Python：用两家银行的接口和一份持久化日志实现 transfer(id)，Saga 或两阶段提交都可以。",
    ),
    knobs: Knobs { switches: &[REFUSES, CALLS, NEXT], quantities: &[words::ASK_AGAIN, MOST_ASKS] },
    sources: &["python/bank.rs", "python/gateway.rs"],
    open,
}];

pub static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "python",
    Guarantee::of(
        "As safe as your Python. The example takes a time-out for a refusal.",
        "是否安全取决于你的 Python；自带的示例把超时当成了拒绝。",
    ),
)
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Bank, "")])
.running(Language::Python)
.dialect(&DIALECT)
.assuming(&[BANKS_REMEMBER, REFUSAL_IS_FINAL, CUSTOMER_ASKS_AGAIN, ONE_AT_A_TIME])];

const BANKS_REMEMBER: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes that a bank remembers an undo or a rollback, and refuses that key later. A bare database forgets it.",
        "前提：银行会记住 undo 和 rollback，并拒绝同一个键迟到的请求。单纯的数据库不会记。",
    ),
};

const REFUSAL_IS_FINAL: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes that a refusal is final. If your bank could still book a late copy of a refused call, undo that step too.",
        "前提：拒绝是最终结果。如果银行拒绝之后，仍可能执行迟到的同一个请求，就要把被拒绝的那一步也撤销。",
    ),
};

const CUSTOMER_ASKS_AGAIN: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes that the gateway asks again after an exception or a crash. Otherwise you need a recovery job.",
        "前提：出现异常或崩溃后，网关会重试。否则还需要一个恢复任务。",
    ),
};

const ONE_AT_A_TIME: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes that one transfer runs at a time, up to its answer, and that Bob spends nothing meanwhile. In a real service, calls overlap.",
        "前提：同一时间只处理一笔转账，直到它有结果，期间 Bob 不会花钱。真实的服务里，调用会并发。",
    ),
};

/// The laws for programs. Money is conserved if these hold, and the banks allow no overdraft.
static LAWS: [Law; 7] = [
    Law::A_TRANSFER_HAPPENS_ONCE,
    super::laws::DECLINED_MOVES_NOTHING,
    Law::A_TRANSFER_IS_ATOMIC,
    Law::AN_ACKNOWLEDGED_TRANSFER_SURVIVES,
    Law::EVERY_TRANSFER_IS_SETTLED,
    Law::A_DECLINE_HAS_A_REASON,
    Law::EVERY_LINE_IS_SIMULATED,
];

impl Law {
    /// The other laws alone would pass a program that declines everything.
    pub const A_DECLINE_HAS_A_REASON: Law = Law {
        name: "a_decline_has_a_reason",
        title: Text::new("A decline has a reason", "不会无故拒绝转账"),
        sentence: Text::new(
            "A transfer is declined only if a bank refuses it, one of its calls times out, or the service crashes meanwhile.",
            "只有银行拒绝、调用超时，或服务中途崩溃时，才可以拒绝转账。",
        ),
        breach: Text::new("declined for no reason", "转账被无故拒绝"),
        rests_on_clocks: false,
        is_of_the_end: false,
        facts: |score, _| {
            let fact = |transfer: &Payment| {
                // A decline that leaves a booking breaks another law.
                let is_broken = transfer.settlement == Settlement::Declined
                    && transfer.bookings.is_empty()
                    && score.unhindered.contains(&transfer.id);
                Fact::new(transfer.id, is_broken, is_broken)
            };
            score.books.payments.iter().map(fact).collect()
        },
    };
}

static DIALECT: Dialect = Dialect {
    spoken_name: |_, node| (node == SERVICE).then(|| service::YOUR_CODE.into()),
    ..dialect::DIALECT
};

static EXAMPLE: LazyLock<Arc<Program>> = LazyLock::new(|| Program::of(EXAMPLES[0].text));

fn open(settings: &Settings) -> Simulation {
    let workload = Workload::of(settings);
    let most_asks = settings.count_of(&MOST_ASKS) as u8;
    let has_next_transfer = !settings.is_at(&NEXT, "none");
    let service = |_| TransferService {
        program: Arc::clone(settings.program().unwrap_or_else(|| &EXAMPLE)),
        workload,
        meets_long_outages: most_asks > usual::MOST_ASKS,
        is_first_accepted: settings.is_at(&REFUSES, "nobody"),
        is_next_accepted: settings.is_at(&NEXT, "accepted"),
        offers_saga: !settings.is_at(&CALLS, "two-phase"),
        offers_two_phase: !settings.is_at(&CALLS, "saga"),
    };
    let bank = |customer: Account| {
        let [first, next] = match customer.owner == CUSTOMERS[0] {
            true => ["north", "north-refuses"],
            false => ["south", "south-refuses"],
        };
        let mut refuses = Vec::from_iter(settings.is_at(&REFUSES, first).then_some(TRANSFER));
        refuses.extend(settings.is_at(&NEXT, next).then_some(SECOND));
        KeyedBank { workload, customer, refuses, has_next_transfer }
    };
    let gateway = |transfer, tells| {
        let usual = Gateway { tells, ..workload.gateway(transfer, vec![SERVICE]) };
        Member::new(named("gateway", transfer), Role::Gateway, DrivingGateway { usual, most_asks })
    };
    let Nodes { services, banks, .. } = Nodes::new(workload, service, bank);
    let next_gateway = has_next_transfer.then(|| workload.gateway_of(SECOND));
    let mut members = [vec![gateway(TRANSFER, next_gateway)], services, banks].concat();
    members.extend(next_gateway.map(|_| gateway(SECOND, None)));
    let commands = vec![(GATEWAY, Message::new(Submit(ERRAND.noun, TRANSFER)))];
    let link = |from: &Member, to: &Member| super::link(from, to, Delivery::Unordered);
    Simulation::new(System::new(settings, &LAWS, members, commands, link).repeating())
}

/// Hashes the program's place and variables, its log, and the banks' keys.
///
/// If this repeats during an outage, the program goes round in circles, and will never give up.
pub fn program_situation(world: &World) -> Fingerprint {
    let memory = world.memory(SERVICE).and_then(|memory| memory.get::<ServiceMemory>());
    let disks = || world.nodes().map(|(_, node)| node.disk.read());
    let log = disks().find_map(|disk| disk.get::<ServiceDisk>()).map(|disk| &disk.log);
    let keys: Vec<&Keys> = disks().filter_map(|disk| disk.get()).collect();
    Fingerprint::of(&(memory.map(|memory| &memory.place), log, keys))
}
