//! The context that every part of the layout shares.

use std::rc::Rc;

use faultline_arenas::card::Machine;
use faultline_arenas::ledger::PaymentId;
use faultline_arenas::simulation::{Simulation, StepRecord};
use faultline_arenas::wording::Phrase;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Index, MessageLine, Timeline};
use faultline_kernel::{NodeId, Span};

use super::causes::Causes;
use super::causes::viewpoint::Viewer;
use super::labels::Rect;
use super::lettering::FEW_MESSAGES;
use super::{
    Ahead, Focus, Frame, GREY, Lettering, Rank, Sight, Track, claims, clock, duration, palette,
};
use crate::explanation::Explanation;
use crate::key_moments::KeyMoment;

pub(super) struct Plan<'a> {
    pub(super) timeline: &'a Timeline,
    pub(super) index: &'a Index,
    /// The last step that is drawn. `world` is the state after this step.
    pub(super) position: usize,
    pub(super) world: Simulation,
    pub(super) lang: Lang,
    pub(super) frame: Frame,
    pub(super) track: Track,
    pub(super) ahead: Ahead,
    pub(super) key_moments: Vec<KeyMoment>,
    /// The areas of bars and blocks.
    pub(super) covered: Vec<Rect>,
    pub(super) machines: Vec<Machine>,
    pub(super) names: Vec<String>,
    /// Whether a service keeps the lock.
    pub(super) is_served: bool,
    pub(super) is_bare: bool,
    pub(super) lettering: Lettering,
    pub(super) has_pins: bool,
    /// The causes, if only they are drawn.
    pub(super) causes: Option<&'a Causes<'a>>,
    pub(super) viewer: Option<Viewer>,
    pub(super) numbered: Option<&'a Explanation>,
    focus: &'a Focus,
    palette: Vec<&'static str>,
}

impl<'a> Plan<'a> {
    pub(super) fn new(
        timeline: &'a Timeline,
        sight: &'a Sight,
        frame: Frame,
        track: Track,
    ) -> Plan<'a> {
        let (position, frame) = (sight.last_step, frame.ended(track.end()));
        let is_there = timeline.position() == position;
        let world =
            if is_there { timeline.world().clone() } else { timeline.branch().world(position) };
        Plan {
            timeline,
            index: timeline.index(),
            position,
            lang: sight.viewport.lang,
            frame,
            lettering: sight.lettering,
            ahead: Ahead { start: track.end() + frame.nearest(), width: frame.future() },
            track,
            key_moments: if frame.is_strip || sight.is_bare {
                Vec::new()
            } else {
                KeyMoment::up_to(timeline, position)
            },
            covered: Vec::new(),
            machines: world.machines(),
            names: narrate::shown_names(sight.viewport.lang, timeline.world()),
            is_served: claims::is_served(timeline.index()),
            is_bare: sight.is_bare,
            has_pins: sight.has_pins,
            causes: None,
            viewer: None,
            numbered: sight.numbered.as_deref(),
            focus: &sight.focus,
            palette: palette(&world),
            world,
        }
    }

    /// Takes a machine's point of view. Only that machine keeps a colour.
    pub(super) fn see_as(&mut self, viewer: Viewer) {
        self.viewer = Some(viewer);
        self.palette =
            self.nodes().map(|node| if node == viewer.node { "of-1" } else { GREY }).collect();
    }

    /// Tells whether a node's lane may show only what the node knows.
    pub(super) fn is_viewer(&self, node: NodeId) -> bool {
        self.viewer.is_some_and(|viewer| viewer.node == node)
    }

    /// Tells whether the run is drawn as a textbook's figure, with a label on each arrow.
    pub(super) fn is_short(&self) -> bool {
        self.track.messages <= FEW_MESSAGES && !self.is_bare && self.causes.is_none()
    }

    pub(super) fn nodes(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..=u8::MAX).take(self.names.len()).map(NodeId)
    }

    /// Tells whether both ends of a message have an open lane.
    pub(super) fn has_lanes(&self, line: &MessageLine) -> bool {
        self.frame.has(line.from) && self.frame.has(line.to)
    }

    pub(super) fn is_in_sight(&self, area: &Rect) -> bool {
        area.x + area.w > self.left() && area.x < self.right()
    }

    /// Returns a message's short label, or `None` for a duplicate.
    pub(super) fn short(&self, number: usize) -> Option<String> {
        Some(self.phrase(&short_phrase(self.timeline, number)?))
    }

    pub(super) fn draws_step(&self, step: usize) -> bool {
        self.causes.map_or(self.track.has(step), |causes| causes.steps.contains(&step))
    }

    pub(super) fn draws_message(&self, number: u32) -> bool {
        self.causes.is_none_or(|causes| causes.messages.contains(&(number as usize)))
    }

    pub(super) fn record(&self, step: usize) -> Option<Rc<StepRecord>> {
        self.timeline.branch().cached_record(step)
    }

    pub(super) fn colour(&self, node: NodeId) -> &'static str {
        self.palette.get(node.index()).unwrap_or(&GREY)
    }

    /// Returns the sender's colour, or else the receiver's.
    pub(super) fn colour_of_message(&self, line: &MessageLine) -> &'static str {
        self.colour(if self.colour(line.from) == GREY { line.to } else { line.from })
    }

    pub(super) fn rank(&self, step: usize) -> Rank {
        if self.causes.is_some() {
            Rank::InFocus
        } else if self.key_moments.iter().any(|moment| moment.step == step) {
            Rank::Key
        } else if self.focus.has(step) {
            Rank::InFocus
        } else if self.index.makes_news(step) {
            Rank::News
        } else if self.track.is_dense {
            Rank::Background
        } else {
            Rank::Other
        }
    }

    /// Returns how far bars and blocks reach from a point of a lane: downwards for a `side` of 1, upwards for −1.
    pub(super) fn cover(&self, (x, y): (f64, f64), side: f64) -> f64 {
        if self.viewer.is_some_and(|viewer| self.frame.line(viewer.node) == y) {
            return self.frame.bar_height() / 2.0;
        }
        let reach = |area: &Rect| {
            let off = (area.centre().1 - y) * side;
            let is_on_line = off.abs() < 0.1 && (area.x - 0.1..area.x + area.w + 2.1).contains(&x);
            let is_next_row =
                (off - area.h - 1.0).abs() < 0.1 && (area.x + 0.1..area.x + area.w).contains(&x);
            (is_on_line || is_next_row).then_some(off + area.h / 2.0)
        };
        self.covered.iter().filter_map(reach).fold(0.0, f64::max)
    }

    pub(super) fn phrase(&self, phrase: &Phrase) -> String {
        self.timeline.renamed(narrate::phrase(self.lang, phrase))
    }

    /// Returns a text of the protocol, with the run's own names.
    pub(super) fn say(&self, text: Text) -> String {
        self.timeline.renamed(text.say(self.lang))
    }

    /// Returns a request's number, or the own name in its place.
    pub(super) fn number(&self, request: PaymentId) -> String {
        Renaming::of(&self.world).number(request)
    }

    pub(super) fn name(&self, node: NodeId) -> &str {
        self.names.get(node.index()).map_or("?", String::as_str)
    }

    pub(super) fn duration(&self, span: Span) -> String {
        duration(self.lang, span)
    }

    pub(super) fn now(&self) -> String {
        clock(self.lang, self.index.time(self.position))
    }

    /// Returns the left edge of the visible part.
    pub(super) fn left(&self) -> f64 {
        self.frame.gutter - self.frame.start()
    }

    /// Returns the right edge of the visible part.
    pub(super) fn right(&self) -> f64 {
        self.frame.width - self.frame.start() - 4.0
    }
}

/// Returns a message's short label as a phrase, or `None` for a duplicate.
pub(super) fn short_phrase(run: &Timeline, number: usize) -> Option<Phrase> {
    let line = run.index().messages().get(number)?;
    let record = run.branch().cached_record(line.sent as usize)?;
    Some(record.sent.get(usize::from(line.nth_send?))?.short.clone())
}
