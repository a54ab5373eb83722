//! The orchestrated saga: the transfer service runs the steps and logs its progress.

use std::hash::{Hash, Hasher};

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::card::{Card, Item, Machine, PlanStep, Stamp};
use faultline_arenas::commit::wire::Request as Customer;
use faultline_arenas::commit::{AMOUNT, Workload, back_off, event, items};
use faultline_arenas::ledger::{Booked, Booking, PaymentId, Score};
use faultline_arenas::settings::Settings;
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Clock, Countdown, Dated, NodeId, Rare, Rule, Span, phrase, rule};

use super::debt::{Debt, OnRefusal};
use super::operator::Escalation;
use super::words::{COMPENSATION, DEADLINE, FAILED_UNDO, SAGA, SAGA_LOG};
use crate::commit::local::{Key, Request};

/// How long the service waits for a bank before it first asks again.
const STEP_TIMEOUT: Span = Span::s(2);

#[derive(Clone, Debug)]
pub(super) struct Saga {
    pub(super) workload: Workload,
    pub(super) transfer: PaymentId,
    /// The banks in the order of the steps.
    steps: Vec<NodeId>,
    has_log: bool,
    /// The time after which a saga gives up. Zero means that it never does.
    deadline: Span,
    /// Whether a saga that gives up compensates all its steps at once.
    is_parallel: bool,
    pub(super) on_refusal: OnRefusal,
}

/// A saga's progress, which corresponds to the last record of a real saga log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct SagaState {
    attempt: u8,
    /// The index of the current step.
    step: u8,
    /// Whether the current step is being compensated.
    undoes: bool,
    /// Whether the transfer succeeded, or `None` while the saga is running.
    outcome: Option<bool>,
    /// After the deadline, a bit for each step whose compensation is not answered.
    unanswered: Rare<u8>,
    /// The state of the payer's refund, if the bank has refused it.
    debt: Rare<Option<Debt>>,
    furthest: FurthestStep,
}

/// The last step that was started. Only the card reads it, so equality and hashing ignore it.
#[derive(Clone, Copy, Debug, Default, Eq)]
struct FurthestStep {
    step: u8,
    /// Whether the deadline passed during this step. If so, this step is compensated too.
    is_late: bool,
}

impl PartialEq for FurthestStep {
    fn eq(&self, _: &FurthestStep) -> bool {
        true
    }
}

impl Hash for FurthestStep {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Service {
    pub(super) saga: Option<SagaState>,
    tries: u8,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct SagaLog {
    /// The number of times that the service has started. It gives each new attempt its own idempotency keys.
    starts: u8,
    saga: Option<SagaState>,
    /// The deadline of a saga that is still going forward.
    deadline: Rare<Option<Countdown>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Timer {
    /// The time-out for a bank's reply.
    Late,
    Deadline,
    /// The time until the next alert for a failed saga.
    Alert,
}

/// Hashes nothing for `Late`, so that released fingerprints stay valid.
impl Hash for Timer {
    fn hash<H: Hasher>(&self, state: &mut H) {
        Rare(*self as u8).hash(state);
    }
}

pub(super) type Context<'a, 'w> = Cx<'a, 'w, Saga>;

impl Dated for SagaLog {
    fn is_dated(&self) -> bool {
        self.deadline.0.is_some()
    }

    fn each_date(&mut self, change: &mut dyn FnMut(&mut Countdown)) {
        self.deadline.0.iter_mut().for_each(change);
    }
}

impl Timed for Timer {
    fn words(&self) -> TimerWords {
        match self {
            Timer::Late => TimerWords::new(
                "bank-late",
                Text::new("bank time-out", "银行超时"),
                Text::new("{it} has no answer from the bank", "{it}没有收到银行的响应"),
            ),
            Timer::Deadline => TimerWords::new(
                "deadline",
                Text::new("deadline", "超时期限"),
                Text::new("The saga at {it} has reached its deadline", "{it}的 Saga 到了超时期限"),
            ),
            Timer::Alert => TimerWords::new(
                "alert",
                Text::new("next alert", "再次告警"),
                Text::new("The saga at {it} is still failed", "{it}的 Saga 仍是失败状态"),
            ),
        }
    }
}

impl Actor for Saga {
    type Memory = Service;
    type Disk = SagaLog;
    type Timer = Timer;

    fn new_disk(&self) -> SagaLog {
        SagaLog::default()
    }

    /// Resumes the saga that the log records.
    fn boot(&self, cx: &mut Context) -> Service {
        cx.write(|log| log.starts = log.starts.wrapping_add(1));
        cx.sync();
        let mut service = Service { saga: cx.disk().saga, tries: 0 };
        if let Some(left) = cx.disk().deadline.0 {
            cx.set_timer(Timer::Deadline, left.local());
        }
        self.run_step(&mut service, cx);
        service
    }

    fn on_message(
        &self,
        service: &mut Service,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        match (message.get::<Customer>(), message.get::<Request>()) {
            (Some(Customer::Transfer(_)), _) => rule!(self.on_transfer(service, cx)),
            (_, Some(Request::Booked(key, booked))) => {
                rule!(self.on_booked(service, from, *key, *booked, cx))
            }
            _ if message.get::<Escalation>().is_some() => rule!(self.on_repair(service, cx)),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, service: &mut Service, timer: Timer, cx: &mut Context) -> Rule {
        match timer {
            Timer::Late => rule!(self.run_step(service, cx)),
            Timer::Deadline => rule!(self.give_up(service, cx)),
            Timer::Alert => rule!(self.alert(cx)),
        }
    }

    fn clock(&self, timer: &Timer) -> Clock {
        if *timer == Timer::Deadline { Clock::Wall } else { Clock::Monotonic }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let row = |saga: SagaState| Row::new(SAGA, saga.what());
        let running =
            node.memory.and_then(|service| service.saga).filter(|it| it.outcome.is_none());
        let badge = running.map(|it| match it.undoes {
            true => Text::new("undoes", "补偿中"),
            false => Text::new("runs a saga", "执行 Saga"),
        });
        let memory = node.memory.and_then(|service| service.saga).map(row);
        Glance::of(memory, node.disk.saga.map(row)).busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let known = node.memory.map_or(node.disk.saga, |service| service.saga);
        let state = match known {
            Some(saga) if saga.outcome.is_none() || saga.owes() => Booked::Pending,
            Some(saga) if saga.debt.0 == Some(Debt::Swallowed) => Booked::Refused,
            _ => return,
        };
        let rest = Booking { at: node.id, amount: Default::default(), state };
        score.books.payment(self.transfer, AMOUNT).bookings.push(rest);
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let items = |saga: Option<SagaState>| {
            [Some(self.plan(saga)), saga.and_then(|saga| self.debt_slip(saga))]
                .into_iter()
                .flatten()
        };
        let card = match self.has_log {
            true => Card::of([], items(node.disk.saga)),
            false => Card::of(node.memory.into_iter().flat_map(|service| items(service.saga)), []),
        };
        card.role(items::ORCHESTRATOR)
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Coordinator)
    }
}

impl Saga {
    pub(super) fn of(settings: &Settings, transfer: PaymentId) -> Saga {
        Saga {
            workload: Workload::of(settings),
            transfer,
            steps: super::steps(settings),
            has_log: settings.is_at(&SAGA_LOG, "durable"),
            deadline: settings.time_of(&DEADLINE),
            is_parallel: settings.is_at(&COMPENSATION, "in-parallel"),
            on_refusal: match settings.choice_of(&FAILED_UNDO) {
                "swallow" => OnRefusal::Swallow,
                "retry" => OnRefusal::Retry,
                _ => OnRefusal::Escalate,
            },
        }
    }

    /// Starts the saga for a customer's first request. If the saga has ended, repeats its answer.
    fn on_transfer(&self, service: &mut Service, cx: &mut Context) {
        match service.saga {
            Some(saga) => self.answer(saga, cx),
            None => {
                let attempt = cx.disk().starts;
                let first = SagaState {
                    attempt,
                    step: 0,
                    undoes: false,
                    outcome: None,
                    unanswered: Rare(0),
                    debt: Rare(None),
                    furthest: FurthestStep::default(),
                };
                if !self.deadline.is_zero() {
                    cx.set_timer(Timer::Deadline, self.deadline);
                }
                self.advance(service, first, cx);
            }
        }
    }

    /// Advances the saga after a bank's reply. A refused step starts the compensations.
    fn on_booked(
        &self,
        service: &mut Service,
        from: NodeId,
        key: Key,
        booked: bool,
        cx: &mut Context,
    ) {
        let Some(mut saga) = service.saga else { return };
        // A late reply to a step must not count as the reply to its compensation, or to another attempt.
        let is_current = (saga.attempt, saga.undoes) == (key.attempt, key.undo);
        if !is_current {
            return;
        }
        // A late copy of the refusal, or another bank's reply, must not count as the repayment.
        if saga.debt.0 == Some(Debt::Repaying)
            && booked
            && from == self.workload.payer(key.transfer)
        {
            return self.advance(service, saga.with(Debt::Repaid), cx);
        }
        let mut awaited = self.awaited(saga);
        let Some(step) = awaited.find(|step| self.steps[usize::from(*step)] == from) else {
            return;
        };
        if saga.undoes && !booked {
            let Some(debt) = self.debt_after_refusal(cx) else { return };
            saga = saga.with(debt);
        }
        let next = match (saga.undoes, booked) {
            _ if saga.unanswered.0 != 0 => saga.compensating(saga.unanswered.0 & !(1 << step)),
            (false, true) if usize::from(saga.step) + 1 == self.steps.len() => {
                SagaState { outcome: Some(true), ..saga }
            }
            (false, true) => {
                let step = saga.step + 1;
                SagaState { step, furthest: FurthestStep { step, is_late: false }, ..saga }
            }
            // Go back one step. A refused step has booked nothing, so it needs no compensation itself.
            _ if saga.step == 0 => SagaState { outcome: Some(false), ..saga },
            _ => SagaState { step: saga.step - 1, undoes: true, ..saga },
        };
        self.advance(service, next, cx);
    }

    /// Handles the deadline: compensates every step that has started, including the one that has not answered.
    fn give_up(&self, service: &mut Service, cx: &mut Context) {
        let Some(mut saga) = service.saga else { return };
        saga.furthest.is_late = true;
        cx.happens(event::ABORTS.of([self.transfer.into()]));
        // The current step may have been booked although no reply has come.
        self.advance(service, saga.compensating(u8::MAX >> (7 - saga.step)), cx);
    }

    /// Returns the card item that shows the state of each step and its compensation.
    fn plan(&self, saga: Option<SagaState>) -> Item {
        let is_debit = |bank: &NodeId| self.workload.part(self.transfer, *bank).0 < 0;
        let stamps = |step: u8, saga: SagaState| {
            let FurthestStep { step: furthest, is_late } = saga.furthest;
            let action = match saga.outcome {
                _ if step > furthest => return (None, None),
                _ if step < furthest => Stamp::Done,
                Some(true) => Stamp::Done,
                None if !saga.undoes => Stamp::Open,
                _ => Stamp::Refused,
            };
            let is_undone = if is_late {
                saga.unanswered.0 & (1 << step) == 0
            } else {
                step < furthest && (step > saga.step || saga.outcome.is_some())
            };
            let running = self.awaited(saga).any(|awaited| awaited == step).then_some(Stamp::Open);
            let debt = saga.debt.0.filter(|_| is_debit(&self.steps[usize::from(step)]));
            let compensation =
                debt.map(Debt::stamp).or(running).or(is_undone.then_some(Stamp::Done));
            (Some(action), if saga.undoes { compensation } else { None })
        };
        let step = |(step, bank): (u8, &NodeId)| {
            let (owner, (done, undone)) =
                (items::customer(*bank), saga.map(|saga| stamps(step, saga)).unwrap_or_default());
            let (action, compensation) = match is_debit(bank) {
                true => (phrase!("debit {}", "{} 扣款", owner), phrase!("refund", "退回")),
                false => (phrase!("credit {}", "{} 入账", owner), phrase!("reclaim", "收回")),
            };
            PlanStep { action: (action, done), compensation: (compensation, undone) }
        };
        Item::Plan((0..).zip(&self.steps).map(step).collect())
    }

    /// Lists the steps whose answers the saga waits for.
    fn awaited(&self, saga: SagaState) -> impl Iterator<Item = u8> + use<> {
        let parallel = if self.is_parallel { saga.unanswered.0 } else { 0 };
        let is_awaited = move |step: &u8| {
            saga.outcome.is_none() && (*step == saga.step || parallel & (1 << step) != 0)
        };
        (0..=saga.step).rev().filter(is_awaited)
    }

    /// Logs the saga's progress before acting on it. Then answers the customer or runs the next step.
    pub(super) fn advance(&self, service: &mut Service, saga: SagaState, cx: &mut Context) {
        *service = Service { saga: Some(saga), tries: 0 };
        let left = match self.deadline {
            Span::ZERO => None,
            _ if saga.undoes || saga.outcome.is_some() => cx.take_timer(Timer::Deadline).and(None),
            _ => cx.remaining(Timer::Deadline).map(Countdown::of),
        };
        // Mistake: with `saga-log: in-memory`, a crash forgets a half-done saga. A retry starts it again with new keys.
        if self.has_log {
            // Forced before the next request or answer, so that recovery knows every step that may have run.
            cx.write(|log| (log.saga, log.deadline) = (Some(saga), Rare(left)));
            cx.sync();
        }
        // A repair changes nothing for the gateway, which has its answer or asks again.
        if !matches!(saga.debt.0, Some(Debt::Repaying | Debt::Repaid)) {
            self.answer(saga, cx);
        }
        self.run_step(service, cx);
    }

    /// Asks a bank for its step, or for its compensation. A saga that has failed asks the operator.
    fn run_step(&self, service: &mut Service, cx: &mut Context) {
        let Some(saga) = service.saga.filter(|saga| saga.outcome.is_none() || saga.owes()) else {
            return cx.cancel_timer(Timer::Late);
        };
        // Every retry of a step has the same key, so the bank books it at most once.
        let key = Key { transfer: self.transfer, attempt: saga.attempt, undo: saga.undoes };
        match (saga.outcome, saga.debt.0) {
            (Some(_), Some(Debt::Recorded)) => {
                cx.cancel_timer(Timer::Late);
                return self.alert(cx);
            }
            (_, Some(Debt::Repaying)) => self.repay(key, cx),
            _ => {}
        }
        for bank in self.awaited(saga).map(|step| self.steps[usize::from(step)]) {
            let mut amount = self.workload.part(self.transfer, bank);
            if saga.undoes {
                amount.0 = -amount.0;
            }
            cx.send(bank, Request::Book(key, amount));
        }
        cx.set_timer(Timer::Late, back_off(STEP_TIMEOUT, &mut service.tries));
    }

    fn answer(&self, saga: SagaState, cx: &mut Context) {
        let answer = match saga.outcome {
            None => return,
            Some(true) => Customer::Done(self.transfer),
            // "Declined" would tell the customer that they still have their money.
            Some(false) if saga.owes() => Customer::Failed(self.transfer),
            Some(false) => Customer::Declined(self.transfer),
        };
        cx.send(self.workload.gateway_of(self.transfer), answer);
    }
}

impl SagaState {
    /// Returns the state in which the steps in the bit set `steps` still need compensation. The last of them runs next.
    fn compensating(self, steps: u8) -> SagaState {
        let (step, outcome) =
            (steps.checked_ilog2().unwrap_or(0) as u8, (steps == 0).then_some(false));
        SagaState { step, undoes: true, outcome, unanswered: Rare(steps), ..self }
    }

    pub(super) fn with(self, debt: Debt) -> SagaState {
        SagaState { debt: Rare(Some(debt)), ..self }
    }

    pub(super) fn debt(self) -> Option<Debt> {
        self.debt.0
    }

    /// Tells whether a refund is on record that the customer has not got yet.
    pub(super) fn owes(self) -> bool {
        self.debt.0.is_some_and(Debt::is_open)
    }

    fn what(self) -> Phrase {
        let step = (self.step + 1).into();
        match (self.outcome, self.undoes) {
            (Some(true), _) => Text::new("done", "已完成").into(),
            (Some(false), _) => {
                self.debt.0.and_then(Debt::status).unwrap_or(Text::new("undone", "已撤销")).into()
            }
            (None, false) => Text::new("step {}", "第 {} 步").with([step]),
            (None, true) => Text::new("undoes step {}", "撤销第 {} 步").with([step]),
        }
    }
}
