//! The auditor adds up both accounts, again and again. It pays nothing, but it locks what it reads, so a
//! worker that wants to pay always meets a younger transaction.

use faultline_arenas::actor::{self, Actor, Message, Seen};
use faultline_arenas::card::{Card, Machine};
use faultline_arenas::lock::{Job, JobId, ORDER, Progress};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{NodeId, Rule, Span, rule};

use super::TwoLocks;
use super::transaction::{Client, TransactionStep, give_back};
use super::wire::{Account, Timer};

/// The delay between the auditor's start and its first audit.
const FIRST: Span = Span::ms(1);

pub(crate) struct Auditor {
    pub locks: TwoLocks,
    pub audits: u32,
}

type Cx<'a, 'w> = actor::Cx<'a, 'w, Auditor>;

impl Actor for Auditor {
    type Memory = Client;
    /// The number of audits begun.
    type Disk = u32;
    type Timer = Timer;

    fn new_disk(&self) -> u32 {
        0
    }

    fn boot(&self, cx: &mut Cx) -> Client {
        cx.set_timer(Timer::Audit, FIRST);
        Client::default()
    }

    fn on_message(&self, client: &mut Client, _: NodeId, message: &Message, cx: &mut Cx) -> Rule {
        let Some(message) = message.get() else { return Rule("ignore") };
        let (rule, progress) = self.locks.on_packet(client, ORDER, message, cx);
        self.apply_progress(client, progress, cx);
        rule
    }

    fn on_timer(&self, client: &mut Client, timer: Timer, cx: &mut Cx) -> Rule {
        match (timer, &client.step) {
            (Timer::Audit, TransactionStep::Holding) => rule!(self.close_audit(client, cx)),
            (Timer::Audit, TransactionStep::Over) if client.is_fresh() => {
                rule!(self.open_audit(client, cx))
            }
            (Timer::Audit, TransactionStep::Over) => rule!(self.go_on(client, cx)),
            _ => {
                let (rule, progress) = self.locks.on_client_timer(client, timer, cx);
                self.apply_progress(client, progress, cx);
                rule
            }
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let begun = Row::new(Text::new("audits started", "已开始的对账"), node.disk);
        let begun = (*node.disk > 0).then_some(begun);
        Glance::of(node.memory.into_iter().flat_map(Client::glance), begun)
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        Card::of(node.memory.map(Client::items).unwrap_or_default(), [])
    }

    fn machine(&self) -> Option<Machine> {
        Some(Machine::Watcher)
    }
}

impl Auditor {
    /// Begins the next audit, if there is one.
    fn open_audit(&self, client: &mut Client, cx: &mut Cx) {
        let begun = *cx.disk();
        if begun < self.audits {
            cx.save(begun + 1);
            client.forget_timestamp();
            self.go_on(client, cx);
        }
    }

    /// Begins the audit's transaction, or restarts it.
    fn go_on(&self, client: &mut Client, cx: &mut Cx) {
        let id = JobId { worker: cx.me(), number: *cx.disk() };
        self.locks.start(client, Job { id, order: ORDER }, Account::ALL, cx);
    }

    /// Ends an audit: releases both locks, and begins the next audit at once.
    fn close_audit(&self, client: &mut Client, cx: &mut Cx) {
        give_back(client, cx);
        self.open_audit(client, cx);
    }

    fn apply_progress(&self, client: &mut Client, progress: Progress, cx: &mut Cx) {
        match progress {
            Progress::Granted { .. } | Progress::Busy => {
                cx.set_timer(Timer::Audit, self.locks.visit);
            }
            Progress::Revoked => {
                give_back(client, cx);
                cx.set_timer(Timer::Audit, self.locks.visit);
            }
            Progress::Pending | Progress::Renewed(_) | Progress::Lost => {}
        }
    }
}
