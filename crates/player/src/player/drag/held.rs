//! A fault that the user has picked up: the run without the fault, the spots where it can be
//! dropped, and the outcomes at the spots that it has been dragged over.

use std::cell::RefCell;
use std::ops::RangeInclusive;
use std::rc::Rc;

use faultline_engine::explain::weak_spots::{
    Baseline, MOST_MAPPED, MOST_PLAYED, PlayOut, Reduction, Spot, SpotFault, SpotTarget,
};
use faultline_engine::replay::interference;
use faultline_engine::words::Lang;
use faultline_engine::{Lapse, RunFault, Timeline};
use faultline_kernel::NodeId;
use faultline_lab::weak_spots::SpotMark;

use super::late_fault::EarlierMoment;
use super::spots::{self, order};
use super::tray::{self, with_length};
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::free_play::last_decisive_step;
use crate::player::run::Run;

/// The number of steps played at a time. They fit into one frame, and cover most runs of a lock or a commit.
const SLICE: usize = 48;
/// The fewest steps that the timeline shows, however narrow it is.
const FEWEST_SHOWN: usize = 16;

/// Where a fault is taken from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FaultSource {
    /// An index in the tray.
    Tray(usize),
    /// An index in the run's list of faults.
    Entry(usize),
    /// The step of a fault on the timeline.
    Step(usize),
    /// The number of a message that a fault has hit.
    Arrow(usize),
    /// The fault that a lesson's goal gives the learner.
    Goal,
}

impl FaultSource {
    /// Returns the value of the attribute `data-fault`, which makes an element draggable.
    pub fn code(self) -> String {
        let (letter, number) = match self {
            Self::Tray(nth) => ('t', nth),
            Self::Entry(nth) => ('e', nth),
            Self::Step(step) => ('s', step),
            Self::Arrow(number) => ('a', number),
            Self::Goal => ('g', 0),
        };
        format!("{letter}{number}")
    }

    pub(super) fn parse(code: &str) -> Option<FaultSource> {
        let number = code.get(1..)?.parse().ok()?;
        let all = [Self::Tray, Self::Entry, Self::Step, Self::Arrow].map(|source| source(number));
        all.into_iter().chain([Self::Goal]).find(|source| source.code() == code)
    }

    /// Finds the fault, and plays the run to its end without it.
    pub fn take_from(self, shown: &Run) -> Option<(SpotFault, Baseline)> {
        let run = &*shown.look();
        let mut whole = run.until(run.len());
        whole.play_out_within(MOST_PLAYED);
        let is_meant = |fault: &RunFault| match self {
            Self::Tray(_) | Self::Goal => false,
            Self::Entry(nth) => fault.has_entry(nth),
            Self::Step(step) => {
                step == fault.strikes
                    || (fault.step..fault.step + fault.made.instructions.len()).contains(&step)
            }
            Self::Arrow(number) => fault.message(&whole) == Some(number as u32),
        };
        if let Some(fault) = RunFault::all(&whole).into_iter().find(is_meant) {
            return Some((fault.kind(&whole), Baseline::without(&whole, &fault)));
        }
        let baseline = Baseline::new(whole, Reduction::Nothing);
        match self {
            Self::Tray(nth) => Some(match *tray::faults(shown).get(nth)? {
                SpotFault::SecondRequest => {
                    (SpotFault::SecondRequest, baseline.for_second_request())
                }
                kind => (with_length(kind, shown), baseline),
            }),
            Self::Entry(nth) => {
                let request = interference::list(run, run.len()).into_iter().nth(nth)?;
                let baseline = baseline.for_second_request();
                (baseline.mine.is_some() && baseline.taken_out == Some(request))
                    .then_some((SpotFault::SecondRequest, baseline))
            }
            Self::Step(_) | Self::Arrow(_) | Self::Goal => None,
        }
    }
}

/// The drop target under a held fault.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum FaultAim {
    Nothing,
    Timeline(Spot),
    /// A machine or an envelope, at the current step.
    Stage(Spot),
    /// Anywhere else, for a fault that was in the run: a drop removes it.
    Out,
}

impl FaultAim {
    pub fn spot(self) -> Option<Spot> {
        match self {
            FaultAim::Timeline(spot) | FaultAim::Stage(spot) => Some(spot),
            FaultAim::Nothing | FaultAim::Out => None,
        }
    }
}

/// A run with the fault at one spot, being played to its end. `run` is `None` if the fault is not
/// possible there.
struct SpotTrial {
    spot: Spot,
    run: Option<(Timeline, PlayOut)>,
}

#[derive(Clone)]
pub struct HeldFault {
    /// The user's run, which is paused while the fault is held.
    pub(super) run: Run,
    pub(super) was_playing: bool,
    pub(super) lang: Lang,
    pub(super) source: FaultSource,
    pub fault: SpotFault,
    pub baseline: Rc<Baseline>,
    /// The last step that scrolling can reach.
    pub(super) last_step: usize,
    /// The visible steps, and the spots within them where the fault can be dropped.
    pub(super) steps: RangeInclusive<usize>,
    pub spots: Rc<[Spot]>,
    /// The spots of the machines or envelopes that the fault can hit at the current step.
    pub(super) on_stage: Rc<[Spot]>,
    /// For each of those spots that comes after the run's end, the search for an earlier one.
    late: Vec<EarlierMoment>,
    /// Whether the fault has been on the lanes. Until then a drag leaves them closed, so that no machine moves.
    has_reached_lanes: bool,
    pub aim: FaultAim,
    pub marks: Vec<Rc<SpotMark>>,
    /// The spots that the fault was dragged over, queued to be tried and marked.
    passed: Vec<Spot>,
    /// The spots at which the fault turned out not to be possible.
    refused: Vec<Spot>,
    trial: Rc<RefCell<Option<SpotTrial>>>,
    /// The most recently tried target and its run, positioned at the damage or at the end.
    result: Option<(FaultAim, Run)>,
}

/// Compares by address. The state holds the fault in an `Rc` and copies it on write, so a change to
/// a shared fault gives a new address.
impl PartialEq for HeldFault {
    fn eq(&self, other: &HeldFault) -> bool {
        std::ptr::eq(self, other)
    }
}

impl HeldFault {
    /// Creates a held fault with no target and no visible spots yet.
    pub(super) fn new(
        run: &Run,
        lang: Lang,
        source: FaultSource,
        fault: SpotFault,
        baseline: Rc<Baseline>,
    ) -> HeldFault {
        HeldFault {
            run: run.clone(),
            was_playing: false,
            lang,
            source,
            fault,
            last_step: baseline.run.len(),
            baseline,
            steps: 1..=FEWEST_SHOWN,
            spots: Rc::default(),
            on_stage: Rc::default(),
            late: Vec::new(),
            has_reached_lanes: false,
            aim: FaultAim::Nothing,
            marks: Vec::new(),
            passed: Vec::new(),
            refused: Vec::new(),
            trial: Rc::default(),
            result: None,
        }
    }

    /// Takes a fault from the shown run or its tray. Returns `None` if the run has no spot for it.
    pub(super) fn take(
        player: &Player,
        cx: &PageCx,
        source: FaultSource,
        room: usize,
    ) -> Option<HeldFault> {
        let (run, room) = (player.run(cx).look(), room.clamp(FEWEST_SHOWN, MOST_MAPPED));
        let (fault, mut baseline) = source.take_from(player.run(cx))?;
        let mine = baseline.mine.as_ref().map(|mine| mine.spot);
        let middle = match mine {
            Some(mine) => mine.after,
            None if player.run(cx).is_endless() => run.position(),
            // A user who has watched the run to its end looks for a spot from the start.
            None if run.position() >= last_decisive_step(&baseline.run) => 0,
            None => run.position(),
        };
        while player.run(cx).is_endless()
            && baseline.run.len() < middle + room / 2
            && baseline.run.step().is_ok()
        {}
        let mut held = HeldFault {
            was_playing: player.is_playing(),
            steps: 1..=room,
            on_stage: spots_on_stage(&run, &baseline, fault).into(),
            ..HeldFault::new(player.run(cx), cx.lang(), source, fault, baseline.into())
        };
        // In a review the lanes take the stage's place at once, unless the user has stepped into the run.
        if !held.previews() && (run.position() <= 1 || !run.is_unsettled()) {
            held.on_stage = Rc::default();
        }
        if player.moves_late_faults(cx) {
            let late = |spot: &Spot| EarlierMoment::begin(&held.baseline, fault, *spot);
            held.late = held.on_stage.iter().filter_map(late).collect();
        }
        held.show_around(middle);
        held.aim_at(held.home());
        (!held.spots.is_empty()).then_some(held)
    }

    /// Returns whether the fault was taken out of the run, rather than from the tray or a goal.
    pub(super) fn is_from_run(&self) -> bool {
        !matches!(self.source, FaultSource::Tray(_) | FaultSource::Goal)
    }

    /// Tells whether outcomes are shown before the drop. In a lesson they would give the answer away.
    pub(super) fn previews(&self) -> bool {
        self.run.lesson_state().is_none()
    }

    pub(super) fn keeps_lanes_closed(&self) -> bool {
        !self.has_reached_lanes && !self.on_stage.is_empty() && !self.is_of_goal()
    }

    /// Returns the aim at which a drop changes nothing.
    pub(super) fn home(&self) -> FaultAim {
        match &self.baseline.mine {
            Some(mine) if self.is_from_run() => FaultAim::Timeline(mine.spot),
            _ => FaultAim::Nothing,
        }
    }

    pub(super) fn show_around(&mut self, step: usize) {
        let count = self.steps.clone().count();
        let last = (step + count / 2).max(count).min(self.last_step);
        self.steps = last.saturating_sub(count) + 1..=last;
        self.spots = self.baseline.places(self.fault, self.steps.clone()).into();
    }

    pub(super) fn can_scroll(&self, later: bool) -> bool {
        if later { *self.steps.end() < self.last_step } else { *self.steps.start() > 1 }
    }

    pub(super) fn scroll(&mut self, later: bool) {
        let count = self.steps.clone().count();
        let middle = self.steps.end() - count / 2;
        self.show_around(if later { middle + count / 6 } else { middle - count / 6 });
    }

    pub(super) fn nudge(&mut self, later: bool) {
        let Some(from) = self.aim.spot() else {
            let is_idle = |spot: &&Spot| {
                self.baseline.run.index().node(spot.after).is_none_or(|node| node.0 != spot.node)
            };
            let first = self.spots.iter().min_by_key(is_idle).copied();
            let first = first.map(|first| self.miss_near(first));
            return self.aim_at(first.map_or(FaultAim::Nothing, FaultAim::Timeline));
        };
        let next = |held: &HeldFault| {
            let row = spots::row(&held.spots, from);
            match later {
                true => row.filter(|spot| order(spot) > order(&from)).min_by_key(order),
                false => row.filter(|spot| order(spot) < order(&from)).max_by_key(order),
            }
        };
        if next(self).is_none() || !self.steps.contains(&from.after) {
            self.show_around(from.after);
        }
        if let Some(spot) = next(self) {
            self.aim_at(FaultAim::Timeline(spot));
        }
    }

    pub(super) fn aim_at(&mut self, aim: FaultAim) {
        // A fast drag skips spots. Queue the skipped spots too, so that they get their marks.
        if let (FaultAim::Timeline(from), FaultAim::Timeline(to)) = (self.aim, aim)
            && self.previews()
        {
            self.passed.push(from);
            if from.node == to.node && !self.fault.hits_messages() {
                let way = order(&from).min(order(&to))..order(&from).max(order(&to));
                self.passed
                    .extend(spots::row(&self.spots, to).filter(|spot| way.contains(&order(spot))));
            }
        }
        self.aim = aim;
        self.has_reached_lanes |= matches!(aim, FaultAim::Timeline(_));
        if aim == FaultAim::Out {
            self.show_result(self.baseline.run.clone());
        }
        self.work();
    }

    /// Returns the search for an earlier moment, if the fault is over a machine after the run's end.
    pub(super) fn earlier_moment(&self) -> Option<&EarlierMoment> {
        self.late.iter().find(|late| self.aim == FaultAim::Stage(late.asked))
    }

    /// Tries up to `most` moments for that search. Returns whether there were any to try.
    pub(super) fn find_earlier_moment(&mut self, most: usize) -> bool {
        let is_due =
            |late: &&mut EarlierMoment| self.aim == FaultAim::Stage(late.asked) && !late.is_done();
        self.late.iter_mut().find(is_due).map(|late| late.go_on(&self.baseline, most)).is_some()
    }

    /// Returns the spot at which a drop makes the fault.
    pub(super) fn spot(&self) -> Option<Spot> {
        let earlier = self.earlier_moment().filter(|late| late.is_done());
        earlier.map(EarlierMoment::spot).or(self.aim.spot())
    }

    /// Returns the next spot to try. The spot under the pointer comes first.
    pub fn untried(&self) -> Option<Spot> {
        let aimed = if self.is_pending() { self.spot() } else { None };
        let is_new = |spot: &Spot| self.mark(*spot).is_none() && !self.refused.contains(spot);
        aimed.or_else(|| self.passed.iter().copied().rfind(is_new))
    }

    pub(super) fn work(&mut self) {
        if self.find_earlier_moment(1) {
            return;
        }
        let Some(spot) = self.untried() else { return self.passed.clear() };
        let mut trial = match self.trial.take() {
            Some(trial) if trial.spot == spot => trial,
            _ => SpotTrial { spot, run: self.baseline.strike(self.fault, spot) },
        };
        if trial.run.as_mut().is_some_and(|(run, rest)| !rest.go_on(run, SLICE)) {
            self.trial.replace(Some(trial));
            return;
        }
        let Some((struck, _)) = trial.run else { return self.refused.push(spot) };
        if self.mark(spot).is_none() {
            self.marks.push(Rc::new(SpotMark::of_run(
                &self.baseline,
                self.fault,
                spot,
                Some(&struck),
                self.lang,
            )));
        }
        if self.spot() == Some(spot) {
            self.show_result(struck);
        }
    }

    fn show_result(&mut self, mut run: Timeline) {
        run.seek(run.telling_step());
        let lacks_a_fault = !self.lapses(&run).is_empty();
        let mut run = Run::new(run);
        run.lacks_a_fault = lacks_a_fault;
        self.result = Some((self.aim, run));
    }

    /// Lists the user's other faults that no longer happen in `run`, the run for the current target.
    pub(super) fn lapses(&self, run: &Timeline) -> Vec<Lapse> {
        self.baseline.lapses(run, self.spot().map(|spot| spot.after + 1))
    }

    /// Returns whether the fault is impossible at the spot under the pointer.
    pub fn is_refused(&self) -> bool {
        self.spot().is_some_and(|spot| self.refused.contains(&spot))
    }

    pub fn mark(&self, spot: Spot) -> Option<&SpotMark> {
        self.marks.iter().find(|mark| mark.spot == spot).map(Rc::as_ref)
    }

    /// Returns the run that a drop would give, once that is known.
    pub fn outcome(&self) -> Option<&Run> {
        self.result.as_ref().filter(|(aim, _)| *aim == self.aim).map(|(_, run)| run)
    }

    pub fn is_pending(&self) -> bool {
        self.previews()
            && self.aim != FaultAim::Nothing
            && self.outcome().is_none()
            && !self.is_refused()
    }

    /// Returns the run to show on the stage. While the fault is over the stage, this is the user's
    /// unchanged run. While an outcome is pending, the view dims the previous result.
    pub fn staged(&self) -> &Run {
        match (self.aim, &self.result) {
            (FaultAim::Timeline(_) | FaultAim::Out, Some((_, run))) if !self.is_refused() => run,
            _ => &self.run,
        }
    }

    /// Returns the run that a drop gives, and the step from which to watch it.
    pub(super) fn dropped(&self) -> Option<(Timeline, usize)> {
        if self.aim == FaultAim::Out {
            return Some((
                self.baseline.run.clone(),
                self.home().spot().map_or(0, |spot| spot.after),
            ));
        }
        let spot = self.spot()?;
        let shown = self.outcome().map(|run| run.look().clone());
        Some((shown.or_else(|| self.baseline.struck(self.fault, spot))?, spot.after))
    }
}

/// Lists the spots on the stage that `fault` can hit. The list is empty if `baseline` diverges from
/// `run` before the current step.
pub(super) fn spots_on_stage(run: &Timeline, baseline: &Baseline, fault: SpotFault) -> Vec<Spot> {
    let here = run.position();
    if !baseline.run.branch().log().starts_with(&run.branch().log()[..here]) {
        return Vec::new();
    }
    let (world, under_way) = (run.world().world(), run.under_way(here));
    let on_node = |node: NodeId| Spot::new(here, node.0, SpotTarget::Lane);
    let mut spots: Vec<Spot> = match fault {
        _ if fault.hits_messages() => (world.network().flights())
            .filter_map(|(at, _)| {
                Some(Spot::new(here, at.from.0, SpotTarget::Message(under_way.number(at)?)))
            })
            .collect(),
        SpotFault::SecondRequest | SpotFault::Mine => {
            baseline.lanes(fault).into_iter().map(on_node).collect()
        }
        _ => world.node_ids().map(on_node).collect(),
    };
    spots.retain(|spot| {
        baseline.actions(fault, *spot).iter().any(|action| world.may(action).is_ok())
    });
    spots
}
