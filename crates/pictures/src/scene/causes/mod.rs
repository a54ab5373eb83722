//! The figure of Why?: a timeline with only the causes.
//!
//! This module chooses the figure's steps, messages and lanes. The ordinary timeline code then lays them out.

mod alike;
mod lettering;
mod spacing;
pub(super) mod viewpoint;

use std::rc::Rc;

use faultline_arenas::card::Machine;
use faultline_arenas::damage;
use faultline_engine::Timeline;
use faultline_engine::words::{Lang, narrate};
use faultline_kernel::{NodeId, sorted};

use super::frame::Rows;
use super::{Bar, BarKind, Frame, Plan, Scene, Sight, Viewport, lanes, order};
use crate::explanation::{Explanation, NumberedSentence};
use crate::faults::ShownFault;
use crate::key_moments::KeyKind;

/// The parts of a run that a figure draws.
pub(super) struct Causes<'a> {
    run: &'a Timeline,
    sentences: &'a [NumberedSentence],
    /// The steps, in order.
    pub(super) steps: Vec<usize>,
    pub(super) messages: Vec<usize>,
    /// The faults that get a block.
    pub(super) outages: Vec<ShownFault>,
    /// The nodes of each lane, from the top. A lane's first node represents the others.
    lanes: Vec<Vec<NodeId>>,
    damage: Vec<damage::Mark>,
    last: usize,
}

impl Scene {
    /// Lays out an explanation's figure in `width` by `height` pixels, with text as large as the content allows.
    /// Also returns the scale factor to draw it with. A height of 0 means the natural height.
    #[inline(never)]
    pub fn of_causes(
        run: &Timeline,
        explanation: &Rc<Explanation>,
        (width, height): (f64, f64),
        lang: Lang,
    ) -> (Scene, f64) {
        let causes = Causes::of(run, explanation);
        let least_width = (140.0 + 44.0 * causes.steps.len() as f64).clamp(760.0, 960.0);
        let least_height = 62.0 + 50.0 * causes.lanes.len() as f64;
        let height =
            if height > 0.0 { height } else { 1.3 * least_height * (width / least_width).max(1.0) };
        let usual = Viewport::enlarged((width, height), lang).1;
        let factor = (width / least_width).min(height / least_height).max(usual);
        let [width, height] = [width, height].map(|length| (length / factor).floor());
        let sight = Sight::up_to(causes.last, Viewport { width, height, lang, fit: true });
        (Scene::in_sight(run, &Sight { causes: Some(Rc::clone(explanation)), ..sight }), factor)
    }
}

/// Lays out the figure of an explanation. It ends with the last cause, or with the damage.
#[inline(never)]
pub(super) fn scene(run: &Timeline, explanation: &Explanation, viewport: Viewport) -> Scene {
    let causes = Causes::of(run, explanation);
    let frame = causes.frame(&viewport);
    let sight = Sight::up_to(causes.last, viewport);
    let mut plan = Plan::new(run, &sight, frame, causes.track(frame.length(), viewport.lang));
    plan.causes = Some(&causes);
    let mut items = super::items(&mut plan);
    let (badges, flags) = causes.label(&plan, &mut items, &[]);
    let waits = causes.waits(&plan);
    let mut scene = Scene::assembled(plan, items, badges, flags);
    causes.name_shared_lanes(&mut scene, viewport.lang);
    Scene { waits, ..scene }
}

impl<'a> Causes<'a> {
    fn none(run: &'a Timeline) -> Causes<'a> {
        Causes {
            run,
            sentences: &[],
            steps: Vec::new(),
            messages: Vec::new(),
            outages: Vec::new(),
            lanes: Vec::new(),
            damage: Vec::new(),
            last: 0,
        }
    }

    fn name_shared_lanes(&self, scene: &mut Scene, lang: Lang) {
        let names = narrate::shown_names(lang, self.run.world());
        for nodes in self.lanes.iter().filter(|nodes| nodes.len() > 1) {
            let lane = Rc::make_mut(&mut scene.lanes[nodes[0].index()]);
            (lane.name, lane.role) = alike::name(&names, nodes);
        }
    }

    fn frame(&self, viewport: &Viewport) -> Frame {
        let (run, names) = (self.run, narrate::shown_names(viewport.lang, self.run.world()));
        let heads: Vec<_> = self.lanes.iter().map(|nodes| nodes[0]).collect();
        let mut titles: Vec<_> =
            self.lanes.iter().map(|nodes| alike::name(&names, nodes).0).collect();
        if viewport.width >= Frame::NARROW {
            titles.extend(
                heads.iter().filter_map(|node| lanes::lasting_role(run, *node, viewport.lang)),
            );
        }
        let mut frame = Frame::of(viewport, run, &Rows::even(heads), &titles);
        self.lanes.iter().for_each(|nodes| frame.share_lane(nodes));
        frame
    }

    fn of(run: &'a Timeline, explanation: &'a Explanation) -> Causes<'a> {
        let mut causes = Causes {
            sentences: &explanation.sentences,
            messages: explanation.messages.clone(),
            last: explanation.steps.last().map_or(0, |last| run.len().min(*last)),
            ..Causes::none(run)
        };
        causes.messages.retain(|number| *number < run.index().messages().len());
        causes.steps = explanation
            .steps
            .iter()
            .copied()
            .filter(|step| !causes.is_mere_request(*step))
            .collect();
        causes.add_damage();
        causes.add_breaches();
        causes.add_faults();
        causes.steps.retain(|step| (1..=causes.last).contains(step));
        sorted::sort(&mut causes.steps);
        causes.steps.dedup();
        causes.lanes = causes.group_alike(&order::of_setup(run.world()));
        let involved = causes.involved();
        causes.lanes.retain(|nodes| nodes.iter().any(|node| involved.contains(node)));
        causes.drop_parallels();
        causes
    }

    /// Extends the figure to the step that breaks a law, if a sentence mentions damage, and finds the damaged nodes.
    fn add_damage(&mut self) {
        if self.sentences.iter().any(|sentence| sentence.kind == KeyKind::Damage)
            && self.run.index().standing_breaks(self.last).next().is_none()
            && let Some((_, step)) = self.run.index().standing_breaks(self.run.len()).next()
        {
            self.last = self.last.max(*step as usize);
        }
        let mut then = self.run.clone();
        then.seek(self.last);
        self.damage = crate::breaches::marks(&then, usize::MAX);
    }

    /// Adds the steps on the lanes that break other laws, such as a second debit, as these laws are
    /// named above the figure.
    fn add_breaches(&mut self) {
        let (index, involved) = (self.run.index(), self.involved());
        for step in index.standing_breaks(self.last).map(|(_, step)| *step as usize) {
            if self.steps.contains(&step)
                || !index.node(step).is_some_and(|node| involved.contains(&node))
            {
                continue;
            }
            self.steps.push(step);
            for number in
                index.arrivals_between(step, step).iter().map(|(_, number)| *number as usize)
            {
                if involved.contains(&index.messages()[number].from) {
                    self.messages.push(number);
                    self.steps.extend(self.ends(number));
                }
            }
        }
    }

    /// Tells whether a step only hands a request to a customer's machine, which then needs no lane.
    fn is_mere_request(&self, step: usize) -> bool {
        let is_outside = |node: NodeId| self.run.world().machines()[node.index()].is_outside();
        self.run
            .record(step)
            .is_some_and(|record| record.submitted.is_some() && record.node.is_some_and(is_outside))
            && !self.is_numbered(step)
            && !self.has_arrow(step)
    }

    fn has_arrow(&self, step: usize) -> bool {
        self.messages.iter().any(|number| self.ends(*number).contains(&step))
    }

    /// Adds the start and end of each drawn fault, and the message that the fault hits.
    fn add_faults(&mut self) {
        let (run, told) = (self.run, self.steps.clone());
        self.steps.extend(told.iter().filter_map(|step| run.strikes_at(*step)));
        for fault in ShownFault::up_to(run, self.last) {
            let hit = fault.message(run);
            let own = fault.step + 1 - fault.links.len().max(1)..=fault.step;
            let end = fault.end(run, fault.links.first().copied());
            let is_told = self.steps.iter().any(|step| own.contains(step) || end == Some(*step));
            if !is_told && !hit.is_some_and(|number| self.messages.contains(&number)) {
                continue;
            }
            self.steps.retain(|step| !own.contains(step));
            self.steps.push(fault.step);
            if fault.lasts() {
                self.steps.extend(end);
                self.outages.push(fault);
            } else if let Some(number) = hit.filter(|number| !self.messages.contains(number)) {
                self.messages.push(number);
                self.steps.extend(self.ends(number));
            }
        }
    }

    /// Returns the steps at which a message is sent and ends. For a message in flight, both are the sending step.
    fn ends(&self, number: usize) -> [usize; 2] {
        let line = &self.run.index().messages()[number];
        [line.sent, line.ended.map_or(line.sent, |(step, _)| step)].map(|step| step as usize)
    }

    fn is_numbered(&self, step: usize) -> bool {
        self.sentences.iter().any(|sentence| sentence.step == step)
    }

    /// Lists the nodes that need a lane.
    fn involved(&self) -> Vec<NodeId> {
        let index = self.run.index();
        let mut nodes: Vec<_> = self.steps.iter().filter_map(|step| index.node(*step)).collect();
        nodes.extend(self.damage.iter().map(|mark| mark.node));
        for line in self.messages.iter().map(|number| &index.messages()[*number]) {
            nodes.extend([line.from, line.to]);
        }
        // A link's block is drawn at the node that has more of the fault's links.
        for ShownFault { links, .. } in &self.outages {
            let count = |node| links.iter().filter(|link| link.0 == node || link.1 == node).count();
            for &(from, to) in links {
                nodes.extend((count(from) >= count(to)).then_some(from));
                nodes.extend((count(to) >= count(from)).then_some(to));
            }
        }
        nodes
    }

    /// Lists the nodes on the lane of `node`.
    fn lane_of(&self, node: NodeId) -> &[NodeId] {
        self.lanes.iter().find(|nodes| nodes.contains(&node)).map_or(&[], Vec::as_slice)
    }

    /// Keeps the bars that span a drawn step. A bar that begins at the last step extends to the right edge.
    #[inline(never)]
    pub(super) fn trim(&self, plan: &Plan<'_>, bars: &mut Vec<Bar>) {
        let has_record = plan.is_served && bars.iter().any(|bar| bar.kind == BarKind::Record);
        bars.retain_mut(|bar| {
            bar.expected = None;
            if bar.since == self.last {
                bar.w = plan.right() - bar.x;
            }
            let holds = |step: &usize| (bar.x..bar.x + bar.w + 2.1).contains(&plan.track.x(*step));
            // A correct belief only repeats the service's record.
            let is_repeated =
                has_record && bar.kind == BarKind::Belief && !plan.is_viewer(bar.lane);
            let is_routine = bar.payment.is_some()
                && bar.kind == BarKind::Promised
                && matches!(
                    plan.machines[bar.lane.index()],
                    Machine::Worker | Machine::Coordinator
                );
            !is_repeated
                && !is_routine
                && bar.w > 3.0
                && self.steps.iter().chain([&self.last]).any(holds)
        });
    }
}
