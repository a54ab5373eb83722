//! The rules of sections 2.2 to 2.4.

use faultline_arenas::actor::{Actor, Cx, Message, Seen};
use faultline_arenas::agree::one_entry::Ledger;
use faultline_arenas::agree::wire::Request;
use faultline_arenas::agree::{AMOUNT, FIRST_REPLICA, Workload, event, items};
use faultline_arenas::card::{Backing, Card, Item, Slip, Stamp, StateBar};
use faultline_arenas::ledger::{Booked, Booking, Cents, PaymentId, Score};
use faultline_arenas::wording::{Phrase, Timed, TimerWords};
use faultline_arenas::{Glance, Row};
use faultline_kernel::text::Text;
use faultline_kernel::{Dated, NodeId, Rule, Span, phrase, rule, sorted};
use litemap::LiteMap;

use super::wire::{Number, Packet, Proposal};

/// The time that a proposer waits for a majority before it sends again. Also the shortest back-off.
const TIMEOUT: Span = Span::ms(400);

#[derive(Clone, Copy, Debug)]
pub(crate) struct Replica {
    pub workload: Workload,
    pub forces_promises: bool,
    pub backs_off: bool,
}

/// A replica's state on disk: what the acceptor must not forget, and what the learner knows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Acceptor {
    /// The highest number that it has promised.
    promised: Option<Number>,
    /// The highest-numbered proposal that it has accepted.
    accepted: Option<Proposal>,
    chosen: Ledger,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Proposer {
    /// The customers who wait for an answer.
    waiting: LiteMap<NodeId, Request>,
    attempt: Option<Attempt>,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Attempt {
    number: Number,
    phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Phase {
    /// Phase 1: the acceptors that have promised, each with the proposal that it had accepted.
    One(LiteMap<NodeId, Option<Proposal>>),
    /// Phase 2: the proposed value, and the acceptors that have accepted it.
    Two(PaymentId, Vec<NodeId>),
}

/// The timer after which a proposer repeats its request or, after a back-off, starts a new attempt.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct TryAgain;

type Context<'a, 'w> = Cx<'a, 'w, Replica>;

impl Dated for Acceptor {}

impl Timed for TryAgain {
    fn words(&self) -> TimerWords {
        TimerWords::new(
            "proposes-again",
            Text::new("proposes again", "再次提议"),
            Text::new("{it} tries again with a higher number", "{it}换用更大的编号重试"),
        )
    }
}

impl Actor for Replica {
    type Memory = Proposer;
    type Disk = Acceptor;
    type Timer = TryAgain;

    fn new_disk(&self) -> Acceptor {
        Acceptor::default()
    }

    fn boot(&self, _: &mut Context) -> Proposer {
        Proposer::default()
    }

    fn on_message(
        &self,
        me: &mut Proposer,
        from: NodeId,
        message: &Message,
        cx: &mut Context,
    ) -> Rule {
        if let Some(request) = message.get::<Request>() {
            return rule!(self.on_request(me, from, *request, cx));
        }
        match message.get::<Packet>() {
            Some(Packet::Prepare(number)) => rule!(self.on_prepare(me, from, *number, cx)),
            Some(Packet::Promise(number, accepted)) => {
                rule!(self.on_promise(me, from, *number, *accepted, cx))
            }
            Some(Packet::Accept(proposal)) => rule!(self.on_accept(me, from, *proposal, cx)),
            Some(Packet::Accepted(number)) => rule!(self.on_accepted(me, from, *number, cx)),
            Some(Packet::Overtaken(number)) => rule!(self.on_overtaken(me, *number, cx)),
            Some(Packet::Chosen(value)) => rule!(self.learn(me, *value, cx)),
            None => Rule("ignore"),
        }
    }

    fn on_timer(&self, me: &mut Proposer, _: TryAgain, cx: &mut Context) -> Rule {
        match me.attempt {
            Some(_) => rule!(self.send_again(me, cx)),
            None => rule!(self.prepare(me, cx)),
        }
    }

    fn glance(&self, node: &Seen<'_, Self>) -> Glance {
        let Acceptor { promised, accepted, chosen } = node.disk;
        let attempt = node.memory.and_then(|me| me.attempt.as_ref());
        let proposes = Text::new("proposes, number {}", "提议，编号 {}");
        let badge = attempt.map(|it| proposes.with([it.number.into()]));
        let numbered = Text::new("number {}", "编号 {}");
        let promised = promised.map(|number| {
            Row::new(Text::new("promised", "已承诺"), numbered.with([number.into()]))
        });
        let proposal = Text::new("deposit {}, number {}", "存款 #{}，编号 {}");
        let accepted = accepted.map(|it| {
            let proposal = proposal.with([it.value.into(), it.number.into()]);
            Row::new(Text::new("accepted", "已接受"), proposal)
        });
        let disk = promised.into_iter().chain(accepted).chain([chosen.row()]);
        Glance::of([], disk).busy_with(badge)
    }

    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        let Acceptor { accepted, chosen, .. } = node.disk;
        chosen.report(node.id, score);
        if let Some(Proposal { value, .. }) = accepted.filter(|it| chosen.0 != Some(it.value)) {
            let booking = Booking { at: node.id, amount: Cents(0), state: Booked::Pending };
            score.books.payment(value, AMOUNT).bookings.push(booking);
        }
    }

    fn card(&self, node: &Seen<'_, Self>) -> Card {
        let Acceptor { promised, accepted, chosen } = node.disk;
        let slip = |label: Phrase, deposit, stamp| {
            Slip::new(label, items::entry(Some(Request::Deposit(deposit))), stamp).about(deposit)
        };
        let value = match chosen.0 {
            Some(deposit) => Some(slip(phrase!("chosen", "已选定"), deposit, Stamp::Done)),
            None => accepted.map(|Proposal { number, value }| {
                let label = phrase!("accepted {}", "已接受 {}", number);
                slip(label, value, Stamp::Tentative).by(number.proposer)
            }),
        };
        let backs = [
            promised.map(|number| Backing {
                label: phrase!("promised {}", "已承诺 {}", number),
                of: number.proposer,
            }),
            accepted.map(|Proposal { number, .. }| Backing {
                label: phrase!("accepted {}", "已接受 {}", number),
                of: number.proposer,
            }),
        ];
        let bars = Vec::from_iter(Replica::bar(node.disk));
        let backs = Some(backs.into_iter().flatten().collect());
        let promised = promised.map(|number| Item::token(phrase!("promised", "已承诺"), number));
        let disk = promised.into_iter().chain(value.map(Item::Slip));
        let Some(Attempt { number, phase }) = node.memory.and_then(|me| me.attempt.as_ref()) else {
            let status = node.remaining(&TryAgain).map(|_| phrase!("backs off", "退避中"));
            return Card { status, backs, bars, ..Card::of([], disk) }
                .role(phrase!("acceptor", "接受者"));
        };
        let all = self.workload.replicas();
        let tally = match phase {
            Phase::One(heard) => {
                items::majority(items::PROMISES, all, &|it| heard.contains_key(it))
            }
            Phase::Two(_, heard) => {
                items::majority(Text::new("accepts", "接受票"), all, &|it| heard.contains(it))
            }
        };
        Card { backs, bars, ..Card::of([tally], disk) }
            .role(phrase!("proposer", "提议者"))
            .status(number)
    }
}

impl Replica {
    /// Returns the timeline's bar for an acceptor's chosen value, or else for its latest acceptance or promise.
    fn bar(Acceptor { promised, accepted, chosen }: &Acceptor) -> Option<StateBar> {
        let entry = |deposit| items::entry(Some(Request::Deposit(deposit)));
        let (stamp, texts) = match (chosen.0, *accepted) {
            (Some(value), _) => {
                (Stamp::Done, [phrase!("chosen: {}", "已选定：{}", entry(value)), entry(value)])
            }
            (None, Some(Proposal { number, value })) if Some(number) >= *promised => {
                let short = phrase!("accepted {}", "已接受 {}", number);
                (
                    Stamp::Tentative,
                    [phrase!("{}: {}", "{}：{}", short.clone(), entry(value)), short],
                )
            }
            _ => {
                let number = (*promised)?;
                (Stamp::Open, [phrase!("promised {}", "已承诺 {}", number), number.into()])
            }
        };
        Some(StateBar { lane: None, stamp, texts })
    }

    /// Answers at once if the chosen value is known, since it never changes. Otherwise starts an attempt, unless one is
    /// running or the proposer is backing off.
    fn on_request(&self, me: &mut Proposer, client: NodeId, request: Request, cx: &mut Context) {
        me.waiting.insert(client, request);
        if cx.disk().chosen.0.is_some() {
            answer(me, cx);
        } else if !cx.is_set(TryAgain) {
            self.prepare(me, cx);
        }
    }

    /// Starts phase 1 (a), with a higher number than any that this replica has promised.
    fn prepare(&self, me: &mut Proposer, cx: &mut Context) {
        let round = cx.disk().promised.map_or(0, |promised| promised.round) + 1;
        let number = Number { round, proposer: cx.me() };
        // The proposer is an acceptor too. Its own promise also keeps it from using this number again.
        self.promise(number, cx);
        let own = (cx.me(), cx.disk().accepted);
        me.attempt = Some(Attempt { number, phase: Phase::One(sorted::map([own])) });
        cx.happens(event::PROPOSES.of([round.into()]));
        self.tell_others(Packet::Prepare(number), cx);
        cx.set_timer(TryAgain, TIMEOUT);
    }

    /// Repeats the current phase's request, which may have been lost. It keeps its number, as it knows of no higher
    /// one.
    fn send_again(&self, me: &Proposer, cx: &mut Context) {
        let Some(Attempt { number, phase }) = &me.attempt else { return };
        let packet = match phase {
            Phase::One(_) => Packet::Prepare(*number),
            Phase::Two(value, _) => Packet::Accept(Proposal { number: *number, value: *value }),
        };
        self.tell_others(packet, cx);
        cx.set_timer(TryAgain, TIMEOUT);
    }

    /// Runs phase 1 (b): promises and reports what it has accepted, unless it has promised a higher number.
    fn on_prepare(&self, me: &mut Proposer, from: NodeId, number: Number, cx: &mut Context) {
        match cx.disk().promised {
            Some(higher) if higher > number => cx.send(from, Packet::Overtaken(higher)),
            _ => {
                self.promise(number, cx);
                cx.send(from, Packet::Promise(number, cx.disk().accepted));
                self.on_overtaken(me, number, cx);
            }
        }
    }

    fn promise(&self, number: Number, cx: &mut Context) {
        cx.write(|disk| disk.promised = Some(number));
        // The promise must be on disk before the proposer hears of it and relies on it.
        // Mistake: `promise: in-memory` skips the sync. After a crash the acceptor can accept a lower number, and two
        // values can be chosen.
        if self.forces_promises {
            cx.sync();
        }
    }

    /// Counts a promise, and starts phase 2 (a) once a majority has promised.
    fn on_promise(
        &self,
        me: &mut Proposer,
        from: NodeId,
        number: Number,
        accepted: Option<Proposal>,
        cx: &mut Context,
    ) {
        let Some(attempt) = me.attempt.as_mut().filter(|it| it.number == number) else { return };
        let Phase::One(promises) = &mut attempt.phase else { return };
        promises.insert(from, accepted);
        if promises.len() < self.workload.majority() {
            return;
        }
        // A value may be chosen already. If so, it is that of the highest-numbered proposal that this majority reports.
        // So the proposer may use its own value only if nobody reports one.
        let highest = promises.values().flatten().max().map(|proposal| proposal.value);
        let wanted = me.waiting.values().find_map(|request| match request {
            Request::Deposit(deposit) => Some(*deposit),
            Request::Balance(_) => None,
        });
        match highest.or(wanted) {
            Some(value) => {
                attempt.phase = Phase::Two(value, vec![cx.me()]);
                let proposal = Proposal { number, value };
                // Its own acceptor needs no check: a higher promise would have ended this attempt.
                accept(proposal, cx);
                self.tell_others(Packet::Accept(proposal), cx);
            }
            // Only reads wait, and a majority has accepted nothing: no value was chosen when this attempt began.
            None => answer(me, cx),
        }
    }

    /// Runs phase 2 (b): accepts the proposal, unless it has promised a higher number.
    fn on_accept(&self, me: &mut Proposer, from: NodeId, proposal: Proposal, cx: &mut Context) {
        match cx.disk().promised {
            // Refuse: this acceptor has promised a higher number, and that proposer may pick its value without seeing
            // this proposal.
            Some(higher) if higher > proposal.number => cx.send(from, Packet::Overtaken(higher)),
            _ => {
                accept(proposal, cx);
                cx.send(from, Packet::Accepted(proposal.number));
                self.on_overtaken(me, proposal.number, cx);
            }
        }
    }

    /// Counts an acceptance. The value is chosen once a majority has accepted it under the same number.
    fn on_accepted(&self, me: &mut Proposer, from: NodeId, number: Number, cx: &mut Context) {
        let Some(attempt) = me.attempt.as_mut().filter(|it| it.number == number) else { return };
        let Phase::Two(value, accepted) = &mut attempt.phase else { return };
        if !accepted.contains(&from) {
            accepted.push(from);
            sorted::sort(accepted);
        }
        if accepted.len() >= self.workload.majority() {
            let value = *value;
            self.learn(me, value, cx);
            self.tell_others(Packet::Chosen(value), cx);
        }
    }

    /// Abandons the current attempt if an acceptor has promised a higher number, and arranges the next one.
    fn on_overtaken(&self, me: &mut Proposer, higher: Number, cx: &mut Context) {
        if me.attempt.as_ref().is_none_or(|attempt| attempt.number >= higher) {
            return;
        }
        me.attempt = None;
        if self.backs_off {
            let nth = cx.me().0 - FIRST_REPLICA;
            let wait = cx.draw_apart(TIMEOUT, TIMEOUT + TIMEOUT, nth, self.workload.replicas);
            cx.set_timer(TryAgain, wait);
        } else {
            // Mistake: `back-off: off` retries at once, so proposers can overtake each other for ever (section 2.4).
            self.prepare(me, cx);
        }
    }

    fn learn(&self, me: &mut Proposer, value: PaymentId, cx: &mut Context) {
        if cx.disk().chosen.0.is_none() {
            cx.write(|disk| disk.chosen = Ledger(Some(value)));
            cx.sync();
            cx.happens(event::CREDITS.of([value.into()]));
        }
        answer(me, cx);
    }

    fn tell_others(&self, packet: Packet, cx: &mut Context) {
        for other in self.workload.others(cx.me()) {
            cx.send(other, packet);
        }
    }
}

fn accept(proposal: Proposal, cx: &mut Context) {
    cx.write(|disk| {
        // Accepting also promises, so a late proposal with a lower number cannot replace this one.
        disk.promised = disk.promised.max(Some(proposal.number));
        disk.accepted = Some(proposal);
    });
    // The proposal is on disk before it counts towards a majority, so a restart cannot undo a choice.
    cx.sync();
    cx.happens(event::APPENDS.of([proposal.value.into(), proposal.number.round.into()]));
}

/// Ends the current attempt, and answers every waiting client from the ledger.
fn answer(me: &mut Proposer, cx: &mut Context) {
    me.attempt = None;
    cx.cancel_timer(TryAgain);
    let chosen = cx.disk().chosen;
    for (client, request) in std::mem::take(&mut me.waiting) {
        match request {
            Request::Deposit(deposit) => chosen.answer(client, deposit, cx),
            Request::Balance(read) => chosen.read(client, read, cx),
        }
    }
}
