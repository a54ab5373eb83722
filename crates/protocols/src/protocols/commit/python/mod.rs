//! The user's own transfer in Python, which runs against two banks and a durable log.
//!
//! The program defines `transfer(id)`. `True` tells the customer "done", and `False` "declined". After an exception or a
//! crash the gateway asks again, so the program needs no separate recovery.
//!
//! A program may book, undo and book again under another key. So no bank reports a booking as refused for good, and
//! half a transfer breaks a law only once it is declined, or the run is over.
//!
//! # What is not modelled
//! A second transfer, two attempts at once, an auditor, clocks, and a Bob who spends the money before it is taken back.

mod bank;
mod gateway;
mod service;
mod wire;

use std::sync::{Arc, LazyLock};

use super::wire::ERRAND;
use super::{ARENA, CUSTOMERS, GATEWAY, Nodes, SERVICE, TRANSFER, Workload, dialect, words};
use crate::kernel::Delivery;
use crate::ledger::{Account, Booked, Law};
use crate::protocols::actor::{Member, Message, System, World, score};
use crate::protocols::assumption::Assumption;
use crate::protocols::card::Machine;
use crate::protocols::descriptor::{Descriptor, Guarantee};
use crate::protocols::dialect::Dialect;
use crate::protocols::entry::notes;
use crate::protocols::gateway::Submit;
use crate::protocols::program::transfer::{CALLS, EXAMPLES, REFUSES};
use crate::protocols::program::{Language, Program};
use crate::protocols::settings::{Knobs, Settings};
use crate::protocols::simulation::Simulation;
use crate::protocols::weakness::{SpotFault, weakness};
use crate::protocols::{Entry, Notes, Role};
use crate::text::Text;
use bank::KeyedBank;
use gateway::DrivingGateway;
use service::TransferService;

pub(super) static ENTRIES: &[Entry] = &[Entry {
    arena: &ARENA,
    id: "python",
    gloss: Text::new(
        "Your own Python: write transfer(id) against two banks and a durable log, as a saga or as two-phase commit.",
        "你自己的 Python：用两家银行的接口和一份持久化日志实现 transfer(id)，Saga 或两阶段提交都可以。",
    ),
    knobs: Knobs { switches: &[REFUSES, CALLS], quantities: &[words::ASK_AGAIN] },
    sources: &["python/bank.rs"],
    open,
}];

pub(super) static DESCRIPTORS: &[Descriptor] = &[Descriptor::of(
    "python",
    Guarantee::of(
        "As safe as your Python. The example takes a time-out for a refusal.",
        "是否安全取决于你的 Python；自带的示例把超时当成了拒绝。",
    ),
)
.weaknesses(&[weakness(SpotFault::LostMessage, Machine::Bank, &[])])
.running(Language::Python)
.dialect(&DIALECT)
.assuming(&[BANKS_REMEMBER, CUSTOMER_ASKS_AGAIN, ONE_AT_A_TIME])];

pub(super) const STORIES: &[&str] = &[include_str!("python.story")];

pub(super) const NOTES: Notes = notes!("commit/python");

const BANKS_REMEMBER: Assumption = Assumption {
    with: &[],
    text: Text::new(
        "Assumes that a bank remembers an undo or a rollback, and refuses that key later. A bare database forgets it.",
        "前提：银行会记住 undo 和 rollback，并拒绝同一个键迟到的请求。单纯的数据库不会记。",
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
        "Assumes that one call of transfer runs at a time, and that Bob spends nothing meanwhile. In a real service, calls overlap.",
        "前提：同一时间只有一个 transfer 调用，期间 Bob 不会花钱。真实的服务里，调用会并发。",
    ),
};

/// The laws for programs. Money is conserved if these hold, and the banks allow no overdraft.
static LAWS: [Law; 6] = [
    Law::A_TRANSFER_HAPPENS_ONCE,
    Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED,
    Law::A_TRANSFER_IS_ATOMIC,
    Law::AN_ACKNOWLEDGED_TRANSFER_SURVIVES,
    Law::EVERY_TRANSFER_IS_SETTLED,
    Law::EVERY_LINE_IS_SIMULATED,
];

static DIALECT: Dialect = Dialect {
    spoken_name: |_, node| (node == SERVICE).then_some(service::YOUR_CODE),
    as_broken,
    ..dialect::DIALECT
};

/// Rewords "declined, but charged" if only the credit stands.
fn as_broken(law: Law, world: &World) -> Law {
    if law == Law::A_DECLINED_PAYMENT_IS_NOT_CHARGED
        && let [transfer] = &score(world).books.payments[..]
        && transfer.times() > 0
        && transfer.booked(Booked::Done).all(|booking| booking.amount.0 > 0)
    {
        return Law {
            breach: Text::new("declined, but Bob is paid", "已拒绝，却入了账"), ..law
        };
    }
    law
}

static EXAMPLE: LazyLock<Arc<Program>> = LazyLock::new(|| Program::of(EXAMPLES[0].text));

fn open(settings: &Settings) -> Simulation {
    let workload = Workload::of(settings);
    let service = |_| TransferService {
        program: Arc::clone(settings.program().unwrap_or_else(|| &EXAMPLE)),
        offers_saga: !settings.is_at(&CALLS, "two-phase"),
        offers_two_phase: !settings.is_at(&CALLS, "saga"),
    };
    let bank = |customer: Account| {
        let name = if customer.owner == CUSTOMERS[0] { "north" } else { "south" };
        KeyedBank { workload, customer, refuses: settings.is_at(&REFUSES, name) }
    };
    let Nodes { services, banks, .. } = Nodes::new(workload, service, bank);
    let gateway = DrivingGateway(workload.gateway(TRANSFER, vec![SERVICE]));
    let members = [vec![Member::new("gateway", Role::Gateway, gateway)], services, banks].concat();
    let commands = vec![(GATEWAY, Message::new(Submit(ERRAND.noun, TRANSFER)))];
    let link = |from: &Member, to: &Member| super::link(from, to, Delivery::Unordered);
    Simulation::new(System::new(settings, &LAWS, members, commands, link).repeating())
}
