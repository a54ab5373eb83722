//! Keeps a bank down for longer than the program's patience.
//!
//! A program that retries with a back-off, and then gives up, does so long after the window of a search has closed. Whether
//! that does harm depends on the moment of the restart: a rollback must arrive, but the commit before it must not. So the outage
//! is played once, and notes every *opening* for a restart: a call to that bank, or the end of an attempt. From there the
//! transfer is played to its end, and the next one follows.
//!
//! Most programs soon repeat themselves, which ends the outage. One that counts its tries has hundreds of openings, and each
//! costs the interpreter a replay of all earlier calls. So only those are tried that lead up to something new, or to the end.

use faultline_arenas::actor::{World, score};
use faultline_arenas::commit::event::{ASKS, CALLS, RETURNS, TIMES_OUT};
use faultline_arenas::commit::{SERVICE, program_situation};
use faultline_arenas::event::{Event, Happening};
use faultline_arenas::gateway::MOST_ASKS;
use faultline_arenas::lock::event::{MEETS_GAP, RAISES};
use faultline_kernel::{Action, NodeId, Rng, Span, Step};

use super::plan::{TransferWorld, submitted, without_faults};
use crate::catalog::Setup;
use crate::run::instruction::{Anchor, Move, Rule, Trigger, Until};
use crate::{Instruction, Script};

/// The number of time-outs after which a program that still tries is taken to try for ever.
pub(super) const MOST_TIME_OUTS: u32 = 200;
/// The longest outage. It ends a back-off without a cap, and leaves the gateway a dozen requests.
pub(super) const LONGEST_DAYS: u64 = 30;
const LONGEST: Span = Span::s(LONGEST_DAYS * 86_400);

/// The number of openings in a row that are tried, up to one at which the program does something new, or the last.
const LEAD: usize = 12;

/// The beginning of an outage.
#[derive(Clone, Copy)]
pub(super) struct Outage {
    refuses: &'static str,
    /// The program's call at which the bank crashes.
    anchor: Anchor,
    victim: NodeId,
    /// Whether the bank carries out the call, and crashes before its reply.
    is_carried_out: bool,
}

/// A moment at which an outage may end.
pub(super) struct Opening {
    run: BareRun,
    /// The length of the outage so far.
    after: Span,
    /// The program's events since the previous opening.
    events: Vec<Event>,
}

/// A run without records, which is many times faster than a timeline.
#[derive(Clone)]
struct BareRun {
    world: World,
    now: Span,
    asks: u8,
}

impl Outage {
    /// Lists the outages that can begin in the run without faults.
    pub(super) fn all(setup: &Setup, refuses: &'static str) -> Vec<Outage> {
        let run = without_faults(&TransferWorld::single(refuses).of(setup));
        let calls = run.index().events().iter().filter(|(_, event)| *event.verb == CALLS);
        let mut outages = Vec::new();
        for (nth, bank) in (1..).zip(calls.filter_map(|(_, call)| call.number("node"))) {
            let anchor = Anchor { node: SERVICE, verb: CALLS.name, nth };
            let victim = NodeId(bank as u8);
            let outage = |is_carried_out| Outage { refuses, anchor, victim, is_carried_out };
            outages.extend([false, true].map(outage));
        }
        outages
    }

    /// Finds the earliest opening at which a restart does harm.
    pub(super) fn harmful_restart(self, setup: &Setup) -> Option<Opening> {
        let setup = self.world("accepted", u8::MAX).of(setup);
        let mut openings = self.openings(self.begin(&setup)?);
        let is_new =
            |nth: usize| openings[..nth].iter().all(|old| old.events != openings[nth].events);
        let ends: Vec<usize> =
            (0..openings.len()).filter(|nth| is_new(*nth) || nth + 1 == openings.len()).collect();
        let leads_up = |nth: &usize| ends.iter().any(|end| (*nth..nth + LEAD).contains(end));
        let is_harmful =
            |nth: &usize| openings[*nth].run.clone().goes_wrong_after_restart(self.victim);
        let found = (0..openings.len()).filter(leads_up).find(is_harmful)?;
        let earliest = (0..found).filter(|nth| !leads_up(nth)).find(is_harmful).unwrap_or(found);
        Some(openings.swap_remove(earliest))
    }

    /// Plays the outage until the program answers or repeats itself, or up to the bounds.
    fn openings(self, mut run: BareRun) -> Vec<Opening> {
        let (began, mut time_outs) = (run.now, 0);
        let (mut openings, mut situations, mut events) = (Vec::new(), Vec::new(), Vec::new());
        while let Some(latest) = run.step()
            && run.now.minus(began) <= LONGEST
        {
            let has = |verb| latest.iter().any(|event| event.verb == verb);
            time_outs += u32::from(has(&TIMES_OUT));
            let has_ended = has(&RETURNS) || has(&MEETS_GAP);
            let is_opening = has_ended
                || has(&RAISES)
                || latest.iter().any(|event| self.is_call_to_victim(event));
            events.extend(latest.into_iter().filter(|event| *event.verb != ASKS));
            if !is_opening {
                continue;
            }
            let situation = program_situation(&run.world);
            if !has_ended && situations.contains(&situation) {
                break;
            }
            situations.push(situation);
            let (after, events) = (run.now.minus(began), std::mem::take(&mut events));
            openings.push(Opening { run: run.clone(), after, events });
            if has_ended || time_outs >= MOST_TIME_OUTS {
                break;
            }
        }
        openings
    }

    /// Writes the outage as scripts: without the next transfer, and with it.
    pub(super) fn scripts(self, setup: &Setup, restart: &Opening) -> [Script; 2] {
        // The previous call was sent a time-out ago, so a restart within the same second has the same effect.
        let lasts = Some(Span::s((restart.after.as_us() / 1_000_000).max(1)));
        let rule = |trigger, action, lasts| Rule {
            trigger,
            instruction: Instruction::Do(action),
            lasts,
            line: 0,
        };
        ["none", "accepted"].map(|next| {
            let setup = self.world(next, restart.run.asks.saturating_add(MOST_ASKS)).of(setup);
            let rules = vec![
                rule(Trigger::At(Span::ZERO), Action::Command(0), None),
                rule(Trigger::When(self.anchor), self.crash(), lasts),
            ];
            Script::new(setup, rules, vec![Move::Play(Until::Quiet)])
        })
    }

    fn world(self, next: &'static str, most_asks: u8) -> TransferWorld {
        TransferWorld { refuses: self.refuses, next, most_asks }
    }

    fn crash(self) -> Action {
        match self.is_carried_out {
            true => Action::CrashSending { node: self.victim, sends: 0 },
            false => Action::Crash { node: self.victim, keep: 0 },
        }
    }

    fn is_call_to_victim(self, event: &Event) -> bool {
        *event.verb == CALLS && event.numbers.contains(&("node", self.victim.into()))
    }

    /// Plays up to the moment at which the victim is down.
    fn begin(self, setup: &Setup) -> Option<BareRun> {
        let world = submitted(setup).world().world().clone();
        let (mut run, mut seen) = (BareRun { world, now: Span::ZERO, asks: 1 }, 0);
        while seen < self.anchor.nth as usize {
            seen += run.step()?.iter().filter(|event| event.verb.name == self.anchor.verb).count();
        }
        run.apply(Step::now(self.crash()))?;
        while run.world.node(self.victim)?.life.is_up() {
            run.step()?;
        }
        Some(run)
    }
}

impl BareRun {
    /// Takes the next step, and returns its events. Returns `None` at the end of the run.
    fn step(&mut self) -> Option<Vec<Event>> {
        self.apply(self.world.ordinary_step()?)
    }

    fn apply(&mut self, step: Step) -> Option<Vec<Event>> {
        let happenings = self.world.apply(&step, &mut Rng::Least).ok()?.events;
        let event =
            |happening| if let Happening::Event(event) = happening { Some(event) } else { None };
        let events: Vec<Event> = happenings.into_iter().filter_map(event).collect();
        self.now = self.now + step.wait;
        self.asks = self.asks.saturating_add(events.iter().any(|event| *event.verb == ASKS).into());
        Some(events)
    }

    /// Restarts the victim, and plays to the end. That end comes, as an attempt's calls and a gateway's requests are limited.
    fn goes_wrong_after_restart(mut self, victim: NodeId) -> bool {
        let breaks_law = |world: &World, is_over| {
            let score = score(world);
            world.protocol().laws.iter().any(|law| law.is_broken(&score, || is_over))
        };
        self.apply(Step::now(Action::Restart(victim)));
        while let Some(events) = self.step() {
            if !events.is_empty() && breaks_law(&self.world, false) {
                return true;
            }
        }
        breaks_law(&self.world, true)
    }
}
