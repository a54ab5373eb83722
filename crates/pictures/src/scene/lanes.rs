//! Lanes: the nodes, their state now, and when they were down or paused.

use faultline_arenas::card::Machine;
use faultline_arenas::simulation::Health;
use faultline_engine::Timeline;
use faultline_engine::words::stage::CRASHED;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::{NodeId, Rate};

use super::digits::decimal;
use super::labels::{Face, Rect, shorten, width};
use super::wording::PAUSED;
use super::{BlockKind, LaneBlock, Plan};

#[derive(Clone, Debug, PartialEq)]
pub struct Lane {
    pub node: NodeId,
    pub name: String,
    pub health: Health,
    /// The node's health in words, or `None` if it is running.
    pub state: Option<&'static str>,
    /// The node's main value or state.
    pub badge: String,
    /// The notes on the node's clock rate and cut links.
    pub notes: String,
    pub top: f64,
    pub line: f64,
    /// The left end of the lane's line, in the content's coordinates.
    pub start: f64,
    pub colour: &'static str,
    /// The words below the node's name, such as `coordinator`.
    pub role: String,
}

impl Lane {
    /// Joins the lane's name, badge and notes into one line.
    pub fn all(&self) -> String {
        let parts = [&self.name, &self.badge, &self.notes].into_iter().map(String::as_str);
        parts.filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

/// An interval during which a node was down or paused.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct Band {
    pub node: NodeId,
    pub health: Health,
    /// The step at which the interval begins.
    pub since: usize,
    pub x: f64,
    pub w: f64,
    pub y: f64,
    pub h: f64,
}

impl Band {
    /// Makes the band of a block that is a crash or a pause.
    pub(super) fn of(block: &LaneBlock) -> Option<Band> {
        let health = match block.kind {
            BlockKind::Crash => Health::Down,
            BlockKind::Pause => Health::Paused,
            BlockKind::Link | BlockKind::Repeat => return None,
        };
        let Rect { x, y, w, h } = block.area;
        Some(Band { node: block.node, health, since: block.steps.0, x, w, y, h })
    }
}

pub(super) fn lanes(plan: &Plan<'_>) -> Vec<Lane> {
    plan.nodes().filter_map(|node| lane(plan, node)).collect()
}

fn lane(plan: &Plan<'_>, node: NodeId) -> Option<Lane> {
    let world = &plan.world;
    let (health, rate) = (world.health(node)?, world.world().node(node)?.rate);
    let frame = plan.frame;
    let state = match health {
        Health::Up => None,
        Health::Paused => Some(PAUSED.say(plan.lang)),
        Health::Down => Some(CRASHED.say(plan.lang)),
    };
    let badge = (state.is_none() && !frame.is_strip).then(|| world.badge(node)).flatten();
    let badge = badge.map(|badge| plan.phrase(&badge));
    let badge = badge.as_deref().or(state).unwrap_or_default();
    let room = if frame.gutter > 0.0 { frame.gutter - frame.indent() } else { f64::MAX };
    Some(Lane {
        node,
        name: name_within(plan, node, room).unwrap_or_default(),
        health,
        state,
        colour: plan.colour(node),
        role: role(plan, node, room).unwrap_or_default(),
        badge: badge.to_owned(),
        notes: notes(plan, node, rate, room),
        top: frame.lane_top(node),
        line: frame.line(node),
        start: if plan.track.is_whole { 0.0 } else { plan.left() },
    })
}

/// Shortens a lane's name to `room`. Own names tend to differ at their ends, which stay: `payment…2d41`.
fn name_within(plan: &Plan<'_>, node: NodeId, room: f64) -> Option<String> {
    let name = plan.name(node);
    let is_cut = plan.world.own_words().is_some() && width(name, Face::Strong) > room;
    let end = name.char_indices().nth_back(3).filter(|_| is_cut).map_or(name.len(), |(at, _)| at);
    let (start, end) = name.split_at(end);
    let left = if is_cut { room - width(end, Face::Strong) } else { room };
    Some(shorten(start, Face::Strong, left)? + end)
}

/// Returns a node's role, if the role lasts for the whole run and is not evident from the node's name.
pub(super) fn lasting_role(run: &Timeline, node: NodeId, lang: Lang) -> Option<String> {
    let (Machine::Coordinator | Machine::Worker | Machine::Database) =
        run.world().machines()[node.index()]
    else {
        return None;
    };
    let role = narrate::phrase(lang, &run.branch().world(0).card(node)?.role?);
    // `coordinator` stays a role, also where the machine of that name has got another.
    let (names, renamed) = (narrate::shown_names(lang, run.world()), run.renamed(&role));
    let role = if names.contains(&renamed) { role } else { renamed };
    (!names[node.index()].starts_with(&role)).then_some(role)
}

/// Returns the role to show below a lane's name, if it fits.
/// Outside the figure of Why?, only coordinators and a user's calls show a role.
fn role(plan: &Plan<'_>, node: NodeId, room: f64) -> Option<String> {
    let is_told = plan.causes.is_some()
        || !plan.world.calls().is_empty()
        || plan.machines[node.index()] == Machine::Coordinator;
    if !is_told || !plan.frame.has(node) || plan.frame.is_strip || plan.frame.note().is_none() {
        return None;
    }
    lasting_role(plan.timeline, node, plan.lang)
        .filter(|role| width(role, Face::Sans) <= room + super::frame::MARGIN)
}

const ONE_CUT: Text = Text::new("1 cut", "1 处断开");
const CUTS: Text = Text::new("{} cuts", "{} 处断开");
const CLOCK_RATE: Text = Text::new("clock ×{}", "时钟 ×{}");
const CUT_TO: Text = Text::new("cut → {}", "已断 → {}");

/// Names a node's clock rate and cuts. Cuts whose names do not fit into `room` are counted.
fn notes(plan: &Plan<'_>, node: NodeId, rate: Rate, room: f64) -> String {
    let skewed = (rate != Rate::TRUE).then(|| fill(CLOCK_RATE.say(plan.lang), &[&factor(rate)]));
    let cuts = plan.world.cuts().into_iter().filter(|(from, _)| *from == node);
    let mut cuts: Vec<_> =
        cuts.map(|(_, to)| fill(CUT_TO.say(plan.lang), &[plan.name(to)])).collect();
    let all = |cuts: &[String]| [cuts, skewed.as_slice()].concat().join(" · ");
    if !cuts.is_empty() && width(&all(&cuts), Face::Sans) > room {
        let counted = if cuts.len() == 1 { ONE_CUT } else { CUTS };
        cuts = vec![fill(counted.say(plan.lang), &[cuts.len().to_string()])];
    }
    shorten(&all(&cuts), Face::Sans, room).unwrap_or_default()
}

/// Formats a clock rate as a factor, such as `2` or `0.5`.
pub(super) fn factor(rate: Rate) -> String {
    decimal(rate.as_permille().into(), 3)
}
