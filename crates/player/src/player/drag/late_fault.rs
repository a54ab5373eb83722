//! Moves a fault that was put on a machine after the run's end back to a moment that matters.

use std::rc::Rc;

use faultline_arenas::simulation::Health;
use faultline_engine::explain::weak_spots::{
    Baseline, MOST_PLAYED, Reduction, Spot, SpotFault, SpotOutcome, SpotTarget,
};
use faultline_engine::run::partition::Partition;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{BranchId, Instruction, Timeline};
use faultline_kernel::{Action, NodeId, Span};
use yew::prelude::*;

use super::spot_name::spot_name;
use crate::player::cx::PageCx;
use crate::player::free_play::last_decisive_step;
use crate::player::panel::Coverage;
use crate::player::{Player, PlayerMessage};

const CHANGES: Text = Text::new(
    "The run was over, so your fault on {} went back to where it changes the outcome: {}.",
    "运行已经结束，所以 {} 的故障被移回到能改变结果的时刻：{}。",
);
const BUSY: Text = Text::new(
    "The run was over, so your fault went back to where {} is busy: {}. The outcome is the same.",
    "运行已经结束，所以故障被移回到 {} 正忙的时刻：{}。结果没有变。",
);
/// The most moments that are tried, and the most steps that each is played after its fault has ended.
const MOST_TRIED: usize = 40;
const MOST_STEPS: usize = 400;

/// The search for the moment to which a late fault goes back.
#[derive(Clone)]
pub(super) struct EarlierMoment {
    /// The spot at which the user has put the fault.
    pub(super) asked: Spot,
    fault: SpotFault,
    /// The spots to try, the latest first. `asked` comes last, as it is tried first.
    untried: Vec<Spot>,
    /// The possible spots, each with the run's outcome if the fault changes it.
    tried: Vec<(Spot, Option<SpotOutcome>)>,
}

/// The note on a fault that was moved back, for the branch that has the fault.
pub struct MovedFault {
    branch: BranchId,
    note: [String; Lang::ALL.len()],
}

impl MovedFault {
    pub(crate) fn new(branch: BranchId, note: [String; Lang::ALL.len()]) -> Rc<MovedFault> {
        Rc::new(MovedFault { branch, note })
    }
}

impl EarlierMoment {
    /// Begins the search. Returns `None` unless the fault hits a running machine after the outcome is decided.
    pub(super) fn begin(
        baseline: &Baseline,
        fault: SpotFault,
        asked: Spot,
    ) -> Option<EarlierMoment> {
        let (run, node) = (&baseline.run, NodeId(asked.node));
        let damage = run.first_damage(run.len()).filter(|(law, _)| !law.is_of_the_end);
        let end = damage.map_or(last_decisive_step(run), |(_, step)| step);
        let hits_machine = fault.lasting(None).is_some();
        let is_up = || run.until(asked.after).world().health(node) == Some(Health::Up);
        if !hits_machine || asked.after < end || !is_up() {
            return None;
        }
        let acts = |step: usize| step <= run.len() && run.index().node(step) == Some(node);
        let mut untried = Vec::new();
        for after in (1..end).filter(|after| acts(*after) || acts(after + 1)) {
            untried.push(Spot::new(after, node.0, SpotTarget::Lane));
            if fault.kind() == SpotFault::CrashForGood.kind() && acts(after + 1) {
                let within = run.crash_points(after + 1).into_iter();
                untried.extend(
                    within.map(|sends| Spot::new(after, node.0, SpotTarget::Sending(sends))),
                );
            }
        }
        untried.truncate(MOST_TRIED);
        untried.reverse();
        untried.push(asked);
        Some(EarlierMoment { asked, fault, untried, tried: Vec::new() })
    }

    pub(super) fn is_done(&self) -> bool {
        self.untried.is_empty()
    }

    /// Tries up to `most` more spots.
    pub(super) fn go_on(&mut self, baseline: &Baseline, most: usize) {
        for _ in 0..most {
            let Some(spot) = self.untried.pop() else { return };
            self.try_spot(baseline, spot);
        }
    }

    fn try_spot(&mut self, baseline: &Baseline, spot: Spot) {
        let Some((mut run, mut rest)) = baseline.strike(self.fault, spot) else { return };
        rest.go_on(&mut run, MOST_STEPS);
        let harm = SpotOutcome::harm_of(&run);
        let is_changed = harm != SpotOutcome::harm_of(&baseline.run);
        let change = is_changed.then(|| harm.map_or(SpotOutcome::NoHarm, |(outcome, _)| outcome));
        if spot != self.asked {
            self.tried.push((spot, change));
        } else if is_changed {
            self.untried.clear();
        }
    }

    /// Chooses the middle one of the spots with the gravest change. The first is often too early to show anything.
    fn choice(&self) -> Option<(Spot, Option<SpotOutcome>)> {
        let rank = |(spot, change): &(Spot, Option<SpotOutcome>)| {
            (*change, spot.target == SpotTarget::Lane)
        };
        let best = self.tried.iter().map(rank).max()?;
        let all = Vec::from_iter(self.tried.iter().filter(|tried| rank(tried) == best));
        Some(*all[all.len() / 2])
    }

    /// Returns the spot at which the fault is made.
    pub(super) fn spot(&self) -> Spot {
        self.choice().map_or(self.asked, |(spot, _)| spot)
    }

    /// Returns the note for `branch`, if the fault was moved.
    pub(super) fn note(&self, baseline: &Baseline, branch: BranchId) -> Option<Rc<MovedFault>> {
        let (spot, change) = self.choice()?;
        let text = if change.is_some() { CHANGES } else { BUSY };
        let name = narrate::node_name(baseline.run.world(), NodeId(spot.node));
        let note = Lang::ALL.map(|lang| {
            let values = [narrate::phrase(lang, &name), spot_name(lang, &baseline.run, spot)];
            fill(text.say(lang), &values)
        });
        Some(MovedFault::new(branch, note))
    }
}

/// Finds the fault and the machine that a menu's choice stands for, if the tray has such a fault.
fn fault_on_machine(
    run: &Timeline,
    instructions: &[Instruction],
    lasts: Option<Span>,
) -> Option<(SpotFault, NodeId)> {
    let (kind, node) = match instructions {
        [Instruction::Do(Action::Crash { node, .. })] => (SpotFault::CrashForGood, *node),
        [Instruction::Do(Action::Pause(node))] => (SpotFault::PauseForGood, *node),
        _ => {
            let cuts_off = |node: &NodeId| {
                let wall = Partition::around(*node, &run.world().machines());
                wall.cuts()
                    .map(|(from, to)| Instruction::Do(Action::Cut(from, to)))
                    .eq(instructions.iter().cloned())
            };
            (SpotFault::CutOffForGood, run.world().world().node_ids().find(cuts_off)?)
        }
    };
    Some((kind.lasting(lasts)?, node))
}

impl Player {
    /// Tells whether a late fault goes back: in free play that has an end.
    pub(super) fn moves_late_faults(&self, cx: &PageCx) -> bool {
        self.has_tray(cx) && self.run(cx).is_free() && !self.run(cx).is_endless()
    }

    /// Makes the fault that the user has chosen in a menu.
    #[inline(never)]
    pub(crate) fn put_fault(
        &mut self,
        cx: &mut PageCx,
        instructions: Vec<Instruction>,
        lasts: Option<Span>,
    ) {
        if !self.moves_late_faults(cx) || self.put_late_fault(cx, &instructions, lasts).is_none() {
            // A lesson may take it as an answer.
            cx.queue(PlayerMessage::Give(instructions, lasts));
        }
    }

    /// Makes a fault at an earlier moment. Returns `None` if it stays where it is.
    fn put_late_fault(
        &mut self,
        cx: &mut PageCx,
        instructions: &[Instruction],
        lasts: Option<Span>,
    ) -> Option<()> {
        let (mut whole, here) =
            (self.run(cx).look().until(self.run(cx).look().len()), self.run(cx).look().position());
        let (fault, node) = fault_on_machine(&whole, instructions, lasts)?;
        whole.play_out_within(MOST_PLAYED);
        let baseline = Baseline::new(whole, Reduction::Nothing);
        let mut search =
            EarlierMoment::begin(&baseline, fault, Spot::new(here, node.0, SpotTarget::Lane))?;
        search.go_on(&baseline, usize::MAX);
        let (spot, _) = search.choice()?;
        let run = baseline.struck(fault, spot)?;
        let lapses = baseline.lapses(&run, Some(spot.after + 1));
        self.watch_from(cx, run, spot.after, lapses);
        let branch = self.run(cx).look().current();
        self.run_mut(cx).moved_fault = search.note(&baseline, branch);
        Some(())
    }
}

/// Says that the shown run's fault was moved back.
pub fn moved_fault_note(player: &Player, cx: &PageCx) -> Html {
    let run = player.run(cx);
    let is_shown = |moved: &&MovedFault| {
        moved.branch == run.look().current() && player.cover() < Coverage::Picture && run.is_free()
    };
    let note = run
        .moved_fault
        .as_deref()
        .filter(is_shown)
        .map(|moved| moved.note[cx.lang() as usize].clone());
    html! { <p class="moved-note" role="status">{ note }</p> }
}
