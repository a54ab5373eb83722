//! Everything that the stage shows after one step, without positions.

use faultline_arenas::card::{Card, Follower, Item, Machine};
use faultline_arenas::damage::Mark;
use faultline_arenas::simulation::{Health, TimerView};
use faultline_arenas::wording::Phrase;
use faultline_engine::Timeline;
use faultline_engine::run::partition::{Cut, Partition};
use faultline_engine::run::slow::Slow;
use faultline_kernel::{Action, Jump, NodeId, Rate, Span};

use super::content::{self, Locking, Piece, Wait};
use super::grid::Row;
use super::mail::{self, Envelope};
use super::majority::{Majority, MajorityDrawing};
use super::needs::{StageNeeds, cards, claims};
use super::past_faults::Past;
use super::pen::{DANGER, WRONG};
use super::{Cast, Layout, Wall, Wire, damage};
use crate::scene::claims::ClaimStatus;
use crate::scene::labels::Rect;

/// The number of red cards above which a further law gets no marks, as none would stand out.
const MOST_MARKED: usize = 3;

pub struct StageState {
    pub step: usize,
    pub time: Span,
    pub nodes: Vec<NodeState>,
    pub cuts: Vec<(NodeId, NodeId)>,
    pub slow_wires: Vec<Slow>,
    pub(super) partitions: Vec<Partition>,
    pub(super) actor: Option<NodeId>,
    pub(super) waits: Vec<Wait>,
    pub(super) mail: Vec<Envelope>,
    pub(super) marks: Vec<Mark>,
    /// The amber label of one card: the cause of the damage, or else the waste.
    pub(super) warning: Option<(NodeId, Phrase)>,
    pub(super) majorities: Vec<Majority>,
    /// The newest leader's record of the other logs.
    pub(super) followers: Vec<Follower>,
    pub past: Past,
}

pub struct NodeState {
    pub health: Health,
    /// The time at which the node's health last changed.
    pub(super) since: Span,
    pub(super) role: Option<Phrase>,
    pub(super) status: Option<Phrase>,
    /// The timer that ends next, and its full length.
    pub(crate) timer: Option<(TimerView, Span)>,
    /// For a leader, whether another node has taken over. `None` for other nodes.
    pub(super) crown: Option<bool>,
    pub(super) clock: Clock,
    /// The content of the memory. For a crashed node, the content that was lost.
    pub(super) memory: Vec<Piece>,
    pub(super) disk: Vec<Piece>,
    /// The part of the disk that is shown in the grid.
    pub(super) row: Option<Row>,
}

/// A node's clock. Worlds hold no dates, so it is worked out from the run's faults.
#[derive(Clone, Copy)]
pub(super) struct Clock {
    /// The sum of the clock's jumps.
    pub(super) set_ms: i64,
    /// The time that the clock has gained by running fast; negative if it has run slow.
    pub(super) gained_ms: i64,
    pub(super) rate: Rate,
}

impl StageState {
    pub(super) fn marks(&self, node: NodeId) -> impl Iterator<Item = &Mark> {
        self.marks.iter().filter(move |mark| mark.node == node)
    }

    /// Returns the text and the colour of a card's label: its most serious mark, or else its warning.
    pub(super) fn label(&self, node: NodeId) -> Option<(&Phrase, &'static str)> {
        let warning = self.warning.iter().find(|(own, _)| *own == node);
        let worst = self.marks(node).next().map(|mark| (&mark.text, WRONG));
        worst.or(warning.map(|(_, text)| (text, DANGER)))
    }

    /// Tells whether nothing about a node draws the eye: it runs, breaks no law, and has no message coming or going.
    pub fn is_uneventful(&self, node: NodeId) -> bool {
        let NodeState { health, memory, .. } = &self.nodes[node.index()];
        let is_wrong = |piece: &Piece| matches!(piece, Piece::Belief { is_wrong: true, .. });
        *health == Health::Up
            && self.label(node).is_none()
            && !memory.iter().any(is_wrong)
            && self.mail.iter().all(|mail| ![mail.at.from, mail.at.to].contains(&node))
    }

    /// Returns the colour of whatever is wrong: red only while a law is broken.
    pub(super) fn alarm(&self) -> &'static str {
        if self.marks.is_empty() { DANGER } else { WRONG }
    }

    pub fn majorities(&self, layout: &Layout) -> MajorityDrawing {
        MajorityDrawing::of(&self.majorities, layout, &self.card_areas(layout))
    }

    /// Lists the areas that nothing else may cover.
    pub fn covered(&self, layout: &Layout) -> Vec<Rect> {
        [self.card_areas(layout), self.majorities(layout).areas].concat()
    }

    /// Lists the areas of the cards, with their labels and tags.
    fn card_areas(&self, layout: &Layout) -> Vec<Rect> {
        let mut areas = Vec::new();
        for place in &layout.places {
            let label = self.label(place.node).map_or(0.0, |_| damage::OVERHANG);
            areas.push(Rect { h: place.card.h + label, ..place.card });
            if place.is_round && label > 0.0 {
                let (w, h) = damage::BELOW_DISC;
                areas.push(Rect::around((place.card.centre().0, place.memory.y + h / 2.0), w, h));
            }
            let NodeState { clock, health, .. } = self.nodes[place.node.index()];
            let has_tally = place.is_round && !self.nodes[place.node.index()].memory.is_empty();
            if has_tally
                || self.nodes[place.node.index()].crown.is_some()
                || health != Health::Up && !place.is_round
                || clock.set_ms != 0
                || !self.past.tags(place.node, health).is_empty()
            {
                areas.push(Rect { y: place.head.y - 18.0, h: 18.0, ..place.head });
            }
        }
        areas.extend(layout.grid);
        for slow in &self.slow_wires {
            let wire = layout.wire(slow.from, slow.to);
            areas.extend(wire.map(|wire| Rect::around(wire.clock_at(slow.from), 22.0, 22.0)));
        }
        areas
    }

    pub fn walls(&self, layout: &Layout) -> Vec<Wall> {
        self.partitions.iter().map(|it| Wall::of(layout, it)).collect()
    }

    /// Tells whether a wire is left out while nothing travels on it. A customer with a cut wire shows all of its wires, so
    /// that one sees whom it still reaches.
    pub fn hides(&self, wire: &Wire, cast: &Cast) -> bool {
        let is_cut = |end: &NodeId| self.cuts.iter().any(|(from, to)| [from, to].contains(&end));
        wire.is_spoke && !wire.ends.iter().any(|end| cast.is_customer(*end) && is_cut(end))
    }

    /// Lists the cuts that are not part of a partition.
    pub fn lone_cuts(&self) -> Vec<Cut> {
        let is_walled =
            |(from, to): &Cut| self.partitions.iter().any(|it| it.separates(*from, *to));
        self.cuts.iter().copied().filter(|it| !is_walled(it)).collect()
    }

    /// Reads the run's state at its current step, and grows `survey` to fit that state.
    pub fn of(run: &Timeline, survey: &mut StageNeeds) -> StageState {
        let (world, step) = (run.world(), run.position());
        let (cards, claims) = (cards(world), claims(run.index(), step));
        let (locking, clocks) = (content::locking(&cards), clocks(run, cards.len()));
        let majorities = Majority::all(run, &cards, survey);
        let is_newest = |node: NodeId| {
            claims.iter().any(|(of, whose, says)| {
                [*of, *whose] == [node; 2] && matches!(says, ClaimStatus::Leads(_))
            })
        };
        let leader = (0..).map(NodeId).zip(&cards).find(|(node, _)| is_newest(*node));
        let followers = leader.map(|(_, card)| card.followers.clone()).unwrap_or_default();
        let state = |(node, mut card): (NodeId, Card)| {
            count(run, node, &mut card);
            let health = world.health(node).unwrap_or(Health::Down);
            let changes = run.index().health_changes();
            let changes = &changes[..changes.partition_point(|(at, _)| *at as usize <= step)];
            let same = changes.iter().rev().take_while(|(_, all)| all[node.index()] == health);
            let since = same.last().map_or(0, |(at, _)| *at as usize);
            let memory = match health {
                Health::Down => lost(run, node, since.saturating_sub(1), survey),
                _ => {
                    let readings = survey.readings(run, step, node, &card);
                    content::memory(node, &card, readings, &claims, &locking, survey)
                }
            };
            let mut disk = content::disk(&card, world.durable_card(node).as_ref());
            let mut row = survey.take_row(node, &card, &mut disk);
            row.iter_mut().for_each(|row| row.recall(run, node));
            survey.measure(node, Some(health), [&memory, &disk]);
            // Show no timer for a lease, which has its own ring, or for a server, whose timers only clean up.
            let is_server = matches!(survey.cast.kind(node), Machine::Server | Machine::Cache);
            let has_lease = content::locks(&card).any(|lock| lock.left.is_some());
            let timer = world.timers(node).into_iter().min_by_key(|it| it.remaining);
            let timer = match timer {
                Some(timer) if health == Health::Up && !has_lease && !is_server => {
                    let whole = survey.whole(node, &timer.name, timer.remaining);
                    Some((timer, whole))
                }
                _ => None,
            };
            let mut own = claims.iter().filter(|(of, whose, _)| *of == node && *whose == node);
            let crown = own.find_map(|(.., says)| match says {
                ClaimStatus::Leads(_) => Some(false),
                ClaimStatus::Replaced(..) => Some(true),
                _ => None,
            });
            let Card { role, status, .. } = card;
            let status = status.or_else(|| role.is_none().then(|| world.badge(node))?);
            let (since, clock) = (run.index().time(since), clocks[node.index()]);
            NodeState { health, since, role, status, timer, crown, clock, memory, disk, row }
        };
        let nodes = (0..).map(NodeId).zip(cards).map(state).collect();
        let marks = crate::breaches::marks(run, MOST_MARKED);
        let mail = mail::envelopes(run, survey, !marks.is_empty());
        for envelope in &mail {
            survey.cast.connect(envelope.at.from, envelope.at.to);
        }
        let partitions = Partition::among(&world.cuts(), &survey.cast.machines).into_iter();
        StageState {
            step,
            time: run.now(),
            nodes,
            partitions: partitions.map(|partition| survey.cast.walled(partition)).collect(),
            cuts: world.cuts(),
            slow_wires: run.slow_wires(),
            actor: run.index().node(step),
            waits: locking.waits,
            mail,
            majorities,
            followers,
            marks,
            warning: damage::cause(run, &survey.cast.machines)
                .or_else(|| run.waste(step).map(|waste| (waste.node, waste.text))),
            past: Past::of(run, &survey.cast.machines),
        }
    }
}

/// Replaces each `Item::Count` on a card with the number of such events at the node so far.
fn count(run: &Timeline, node: NodeId, card: &mut Card) {
    for item in card.memory.iter_mut().chain(&mut card.disk) {
        if let Item::Count(label, verb) = item {
            let events = run.index().events_between(1, run.position()).iter();
            let times = events.filter(|(_, it)| it.node == node && it.verb == *verb).count();
            *item = Item::fact(label.clone(), times);
        }
    }
}

/// Lists what a node had in memory at the last step before its crash.
fn lost(run: &Timeline, node: NodeId, step: usize, survey: &mut StageNeeds) -> Vec<Piece> {
    let mut card = Card { vacant: None, ..run.branch().world(step).card(node).unwrap_or_default() };
    // Hide the tally, which is outdated: the node counted further votes in the step in which it crashed.
    if run.record(step + 1).is_some_and(|record| record.crashed_mid_step().is_some()) {
        card.memory.retain(|item| !matches!(item, Item::Tally(_)));
    }
    count(run, node, &mut card);
    let (readings, claims) = (survey.readings(run, step, node, &card), claims(run.index(), step));
    content::memory(node, &card, readings, &claims, &Locking::default(), survey)
}

fn clocks(run: &Timeline, nodes: usize) -> Vec<Clock> {
    let mut clocks = vec![Clock { set_ms: 0, gained_ms: 0, rate: Rate::TRUE }; nodes];
    for (step, entry) in (1..).zip(&run.branch().log()[..run.position()]) {
        match entry.step.action {
            Action::Jump(node, Jump::Forward(by)) => {
                clocks[node.index()].set_ms += by.as_ms() as i64
            }
            Action::Jump(node, Jump::Back(by)) => clocks[node.index()].set_ms -= by.as_ms() as i64,
            Action::Skew(node, rate) => {
                let clock = &mut clocks[node.index()];
                let faster = i64::from(rate.as_permille()) - i64::from(clock.rate.as_permille());
                let since = run.now().minus(run.index().time(step));
                clock.gained_ms += (since.as_s() * faster as f64) as i64;
                clock.rate = rate;
            }
            _ => {}
        }
    }
    clocks
}
