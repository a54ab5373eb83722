//! Measures of the drawing, in pixels.

use super::labels::{self, Face, Rect};
use crate::engine::Timeline;
use crate::kernel::NodeId;
use crate::protocols::Role;
use crate::words::Lang;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    pub width: f64,
    /// The lanes share it, as long as their names can be read. 0 uses the natural height.
    pub height: f64,
    pub lang: Lang,
    /// Show the whole run, drawn smaller, not the last steps in full.
    pub fit: bool,
}

/// The height of a bar.
const BAR: f64 = 16.0;

/// The distance between the names and the first step.
pub(super) const MARGIN: f64 = 12.0;

/// Heights of a lane: the least for its name, and without a given height.
const LEAST: f64 = 13.0;
const NATURAL: f64 = 80.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Frame {
    pub width: f64,
    pub height: f64,
    /// Width of the names left of the lanes.
    pub gutter: f64,
    pub top: f64,
    pub lane: f64,
    pub axis: f64,
    pub playhead: f64,
    /// Where the playhead is when there is nothing to fit.
    usual: f64,
    /// The room that is kept for the future.
    #[doc(hidden)]
    pub reserve: f64,
    /// Whether there is room only for one rail, which all nodes share.
    #[doc(hidden)]
    pub is_strip: bool,
    /// One bit for each node that has no lane.
    absent: u64,
    /// Whether what nodes have booked stands below their bars, not in their place.
    pub(super) two_rows: bool,
}

impl Frame {
    /// A lower place gets a strip.
    #[doc(hidden)]
    pub const STRIP: f64 = 130.0;
    /// A narrower place gets narrower margins.
    #[doc(hidden)]
    pub const NARROW: f64 = 600.0;

    /// Measures a drawing. If the run `is_known` to its end, nodes that never take part get no lane.
    pub(super) fn of(viewport: &Viewport, timeline: &Timeline, is_known: bool) -> Frame {
        let names = timeline.world().names();
        let width = viewport.width.max(280.0).round();
        let (is_given, is_narrow) = (viewport.height > 0.0, width < Frame::NARROW);
        let is_strip = is_given && viewport.height < Frame::STRIP;
        let (top, below, least) = if is_strip { (4.0, 4.0, 0.5) } else { (10.0, 22.0, LEAST) };
        let room = viewport.height - top - below;
        let leaves_out = is_known && is_given && !is_strip && !timeline.is_empty();
        let idle = (0..names.len().min(63) as u8)
            .filter(|node| leaves_out && !timeline.index().takes_part(NodeId(*node)));
        let absent = idle.fold(0u64, |bits, node| bits | 1 << node);
        let count = (names.len() - absent.count_ones() as usize).max(1) as f64;
        let lane = if is_given { (room / count).max(least) } else { NATURAL };
        let longest = names.iter().map(|it| labels::width(it, Face::Strong)).fold(56.0, f64::max);
        let gutter = match is_narrow {
            _ if is_strip => 0.0,
            true => longest.min(84.0).ceil() + 10.0,
            false => longest.min(140.0).ceil() + 24.0,
        };
        let reserve = match is_narrow {
            _ if is_strip => MARGIN,
            true => 60.0,
            false => 110.0,
        };
        let usual = (gutter + (width - gutter) * 0.7).floor();
        let axis = (top + lane * count).round();
        Frame {
            width,
            height: axis + below,
            gutter,
            top,
            lane,
            axis,
            playhead: if viewport.fit || is_strip { width - reserve } else { usual },
            usual,
            reserve,
            is_strip,
            absent,
            // A replica has a leader and a log.
            two_rows: !timeline.world().nodes_as(Role::Replica).is_empty(),
        }
    }

    /// While the run is too short to fill the past, the playhead is at the end of the run and moves
    /// right as it grows.
    pub(super) fn with_run(self, length: f64) -> Frame {
        Frame { playhead: self.playhead.min(self.gutter + MARGIN + length), ..self }
    }

    /// The playhead is at the end of a run of this length.
    #[doc(hidden)]
    pub fn ended(self, length: f64) -> Frame {
        Frame { playhead: self.start() + length, ..self }
    }

    /// Where a run begins that is seen as a whole.
    #[doc(hidden)]
    pub fn start(&self) -> f64 {
        self.gutter + MARGIN
    }

    /// The length of an axis that ends at the right edge.
    pub(super) fn reach(&self) -> f64 {
        self.width - self.start() - 12.0
    }

    /// Width of the past.
    pub fn past(&self) -> f64 {
        self.playhead - self.gutter
    }

    /// Distance from the playhead to the next moment.
    pub fn nearest(&self) -> f64 {
        18.0
    }

    /// Width of the axis ahead.
    pub fn future(&self) -> f64 {
        let room = |playhead: f64| self.width - playhead - self.nearest() - 14.0;
        room(self.playhead).min(room(self.usual) * 1.6).max(24.0)
    }

    /// Tells whether a node has a lane.
    #[doc(hidden)]
    pub fn has(&self, node: NodeId) -> bool {
        self.absent >> node.0.min(63) & 1 == 0
    }

    /// Returns the left edge of the names.
    #[doc(hidden)]
    pub fn indent(&self) -> f64 {
        if self.width < Frame::NARROW { 6.0 } else { 16.0 }
    }

    /// Returns how far a lane's note stands below its name, if there is room for one.
    #[doc(hidden)]
    pub fn note(&self) -> Option<f64> {
        (self.lane >= 28.0).then_some(14.0)
    }

    /// Measures the playhead's handle, which shows the time `now`.
    #[doc(hidden)]
    pub fn knob(&self, now: &str) -> Rect {
        let w = labels::width(now, Face::Strong) + 8.0;
        Rect { x: self.playhead - w / 2.0, y: self.axis + 3.0, w, h: 17.0 }
    }

    pub fn lane_top(&self, node: NodeId) -> f64 {
        let absent_above = (self.absent & ((1 << node.0.min(63)) - 1)).count_ones();
        self.top + self.lane * f64::from(u32::from(node.0) - absent_above)
    }

    /// Returns the height of a strip's rail.
    #[doc(hidden)]
    pub fn rail(&self) -> f64 {
        self.height / 2.0
    }

    /// The lane's centre line.
    pub fn line(&self, node: NodeId) -> f64 {
        if self.is_strip {
            return self.rail();
        }
        (self.lane_top(node) + self.lane / 2.0).floor() + 0.5
    }

    /// The top of the lane's bars.
    pub fn bar(&self, node: NodeId) -> f64 {
        self.line(node) - self.bar_height() / 2.0
    }

    pub(crate) fn bar_height(&self) -> f64 {
        if self.is_strip {
            return 6.0;
        }
        // Thinner bars let a label pass between them.
        let most = if self.lane < BAR + labels::LINE + 3.0 { BAR - 2.0 } else { BAR };
        ((self.lane * 0.41).floor() * 2.0).clamp(2.0, most)
    }

    /// The top and the height of what a lane has booked.
    pub(super) fn posting(&self, node: NodeId) -> (f64, f64) {
        let (top, height) = (self.bar(node), self.bar_height());
        (if self.two_rows { top + height + 2.0 } else { top }, height)
    }

    /// Tells whether there is room for what lanes have booked.
    pub(super) fn has_postings(&self) -> bool {
        !self.two_rows || self.lane >= NATURAL
    }

    /// Lists the middles of the gaps between lanes, on the way from one height to another.
    pub(super) fn gaps(&self, from: f64, to: f64) -> impl Iterator<Item = f64> {
        let [from, to] = [from, to].map(|y| ((y - self.top) / self.lane) as i32);
        let rows =
            (0..(to - from).abs()).map(move |n| if to > from { from + n + 1 } else { from - n });
        rows.map(|row| self.top + self.lane * f64::from(row))
    }
}
