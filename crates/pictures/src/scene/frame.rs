//! The dimensions of the drawing, in pixels.

use faultline_arenas::Role;
use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_kernel::NodeId;

use super::labels::{self, Face, Rect};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    pub width: f64,
    /// The height that the lanes share. It is exceeded if their names would not fit. 0 means the natural height.
    pub height: f64,
    pub lang: Lang,
    /// Whether to shrink the whole run to fit, instead of showing the last steps at full size.
    pub fit: bool,
}

impl Viewport {
    /// Returns the viewport for `width` by `height` pixels, and the scale factor to draw it with.
    /// The factor makes text grow with the available room.
    pub fn enlarged((width, height): (f64, f64), lang: Lang) -> (Viewport, f64) {
        let by_height = if height > 0.0 {
            let in_low_place = BY_LOW_HEIGHT.factor(height).min(MAX_FACTOR_BY_LOW_HEIGHT);
            BY_HEIGHT.factor(height).max(in_low_place)
        } else {
            FACTOR_AT_NATURAL_HEIGHT
        };
        let factor = if (1.0..MIN_ENLARGED_HEIGHT).contains(&height) {
            1.0
        } else {
            BY_WIDTH.factor(width).min(by_height).clamp(1.0, MAX_FACTOR)
        };
        let [width, height] = [width, height].map(|length| (length / factor).floor());
        (Viewport { width, height, lang, fit: true }, factor)
    }
}

/// A factor of enlargement that grows linearly with a length.
struct Growth {
    /// The factor at a length of 0.
    base: f64,
    /// The length that adds 1 to the factor.
    pixels_per_unit: f64,
}

impl Growth {
    fn factor(&self, pixels: f64) -> f64 {
        self.base + pixels / self.pixels_per_unit
    }
}

const BY_WIDTH: Growth = Growth { base: 0.7, pixels_per_unit: 1_650.0 };
/// The growth that gives labels 13 pixels at a height of 220.
const BY_HEIGHT: Growth = Growth { base: 0.88, pixels_per_unit: 1_050.0 };
/// A steeper growth, so that labels reach 16 pixels at a height of 430.
const BY_LOW_HEIGHT: Growth = Growth { base: 0.55, pixels_per_unit: 540.0 };
const MAX_FACTOR_BY_LOW_HEIGHT: f64 = 1.35;
const FACTOR_AT_NATURAL_HEIGHT: f64 = 1.2;
const MAX_FACTOR: f64 = 2.0;
/// The least height that is enlarged. Below it, enlarging could leave room only for a strip.
const MIN_ENLARGED_HEIGHT: f64 = 1.1 * Frame::STRIP;

/// The width reserved after the last step for messages in flight and timers.
pub(super) const RESERVE: f64 = 64.0;
/// The height of a folded lane.
const FOLDED: f64 = 22.0;
/// The maximum number of lanes. Also the row number that means “no lane”.
const NO_ROW: u8 = 64;

/// The height of a bar.
const BAR: f64 = 18.0;

/// The distance between the names and the first step.
pub(super) const MARGIN: f64 = 12.0;

/// The minimum height of a lane, which just fits its name. `NATURAL` applies when no height is given.
const LEAST: f64 = 13.0;
const NATURAL: f64 = 80.0;
/// The least height of a lane that has a note below its name.
const NOTED: f64 = 28.0;

/// The lanes of a drawing from top to bottom, and those of them that get less height.
pub(super) struct Rows {
    pub(super) lanes: Vec<NodeId>,
    pub(super) folded: Vec<NodeId>,
    pub(super) quiet: Vec<NodeId>,
}

impl Rows {
    pub(super) fn even(lanes: Vec<NodeId>) -> Rows {
        Rows { lanes, folded: Vec::new(), quiet: Vec::new() }
    }
}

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
    /// The room that is kept for the future.
    pub reserve: f64,
    /// Whether there is room only for one rail, which all nodes share.
    pub is_strip: bool,
    /// The row of each node.
    rows: [u8; NO_ROW as usize],
    /// One bit for each row that is folded.
    folded: u64,
    /// One bit for each row that has little traffic. `quiet_lane` is the height of such a row.
    quiet: u64,
    quiet_lane: f64,
    /// Whether a node's bookings are drawn in a second row, below its other bars.
    pub(super) two_rows: bool,
}

impl Frame {
    /// The height below which the timeline is drawn as a strip.
    pub const STRIP: f64 = 130.0;
    /// The width below which the timeline gets narrower margins.
    pub const NARROW: f64 = 600.0;
    /// The room for the mark of a crash within a step.
    pub const PIN: f64 = 13.0;

    /// Computes the frame for these lanes, with a gutter wide enough for any of the `names`.
    pub(super) fn of(
        viewport: &Viewport,
        timeline: &Timeline,
        Rows { lanes, folded, quiet }: &Rows,
        names: &[String],
    ) -> Frame {
        let width = viewport.width.max(280.0).round();
        let (is_given, is_narrow) = (viewport.height > 0.0, width < Frame::NARROW);
        let is_strip = is_given && viewport.height < Frame::STRIP;
        let (top, below, least) = if is_strip { (4.0, 4.0, 0.5) } else { (28.0, 24.0, LEAST) };
        let (folded, open): (Vec<NodeId>, Vec<_>) =
            lanes.iter().partition(|node| !is_strip && folded.contains(node));
        let (mut rows, mut folded_rows, mut quiet_rows) = ([NO_ROW; NO_ROW as usize], 0, 0_u64);
        for (row, node) in (0..NO_ROW).zip(lanes) {
            folded_rows |= u64::from(folded.contains(node)) << row;
            quiet_rows |= u64::from(quiet.contains(node) && open.contains(node)) << row;
            rows.get_mut(node.index()).into_iter().for_each(|place| *place = row);
        }
        let count = open.len().max(1) as f64;
        // If the lanes are close together, a label below the last lane needs a little extra room.
        let is_close =
            !is_strip && (32.0..54.0).contains(&((viewport.height - top - below) / count));
        let shelf = FOLDED * folded.len() as f64 + if is_close { 10.0 } else { 0.0 };
        let lane = if is_given {
            ((viewport.height - top - below - shelf) / count).max(least)
        } else {
            NATURAL
        };
        let longest =
            names.iter().map(|name| labels::width(name, Face::Strong)).fold(56.0, f64::max);
        // Own names may be longer than any of ours.
        let more = if timeline.world().own_words().is_some() { 1.3 } else { 1.0 };
        let (gutter, reserve) = match is_narrow {
            _ if is_strip => (0.0, MARGIN),
            true => (longest.min(92.0 * more).ceil() + 13.0, 40.0),
            false => (longest.clamp(68.0, 140.0 * more).ceil() + 18.0, RESERVE),
        };
        let axis = (top + lane * count + shelf).round();
        let quiet_count = f64::from(quiet_rows.count_ones());
        let quiet_lane = (lane / 2.0).max(NOTED).min(lane);
        let lane = lane + (lane - quiet_lane) * quiet_count / (count - quiet_count).max(1.0);
        Frame {
            width,
            height: axis + below,
            gutter,
            top,
            lane,
            axis,
            playhead: width - reserve,
            reserve,
            is_strip,
            rows,
            folded: folded_rows,
            quiet: quiet_rows,
            quiet_lane,
            // A replica needs one row for its leader and one for its log.
            two_rows: !timeline.world().nodes_as(Role::Replica).is_empty(),
        }
    }

    pub fn is_narrow(&self) -> bool {
        self.width < Frame::NARROW
    }

    /// Returns the length of the axis, without the reserve.
    pub fn length(&self) -> f64 {
        self.width - self.start() - self.reserve
    }

    /// Returns the frame with its playhead at the end of a run that is `length` pixels long.
    pub fn ended(self, length: f64) -> Frame {
        Frame { playhead: self.start() + length, ..self }
    }

    /// Returns the x coordinate of the run's start when the whole run is shown.
    pub fn start(&self) -> f64 {
        self.gutter + MARGIN
    }

    /// Returns the length of an axis that ends at the right edge.
    pub(super) fn reach(&self) -> f64 {
        self.width - self.start() - 12.0
    }

    /// Returns the width between the lanes' names and the playhead.
    pub fn past(&self) -> f64 {
        self.playhead - self.gutter
    }

    /// Returns the distance from the playhead to the start of the future axis.
    pub fn nearest(&self) -> f64 {
        18.0
    }

    /// Returns the width of the future axis.
    pub fn future(&self) -> f64 {
        (self.width - self.playhead - self.nearest() - 14.0).clamp(8.0, 320.0)
    }

    fn row(&self, node: NodeId) -> u8 {
        self.rows.get(node.index()).copied().unwrap_or(NO_ROW)
    }

    /// Puts all `nodes` on the first node's lane.
    pub(super) fn share_lane(&mut self, nodes: &[NodeId]) {
        let row = self.row(nodes[0]);
        for node in nodes {
            self.rows.get_mut(node.index()).into_iter().for_each(|place| *place = row);
        }
    }

    /// Tells whether a node's bars and blocks are drawn: it has an open lane, and is the first on it.
    pub(super) fn heads_lane(&self, node: NodeId) -> bool {
        self.has(node) && !self.rows[..node.index()].contains(&self.row(node))
    }

    /// Returns whether a node has a lane that is not folded.
    pub fn has(&self, node: NodeId) -> bool {
        self.row(node) < NO_ROW && !self.is_folded(node)
    }

    pub fn is_folded(&self, node: NodeId) -> bool {
        self.folded.unbounded_shr(self.row(node).into()) & 1 == 1
    }

    /// Returns the height of a node's lane.
    pub fn height_of(&self, node: NodeId) -> f64 {
        match self.quiet.unbounded_shr(self.row(node).into()) & 1 {
            _ if !self.has(node) => FOLDED,
            1 => self.quiet_lane,
            _ => self.lane,
        }
    }

    /// Lists the vertical offsets from a lane's line at which a bar or block can be drawn, the best first.
    pub(super) fn rows_of_lane(&self) -> impl Iterator<Item = f64> + use<> {
        let row = self.bar_height() + 1.0;
        let count = if self.is_strip { 1.0 } else { self.lane / row };
        [0.0, row, -row].into_iter().take(count as usize)
    }

    /// Returns the left edge of the names.
    pub fn indent(&self) -> f64 {
        if self.width < Frame::NARROW { 12.0 } else { 16.0 }
    }

    /// Returns how far a lane's note stands below its name, if there is room for one.
    pub fn note(&self) -> Option<f64> {
        (self.lane >= NOTED).then_some(14.0)
    }

    /// Returns the area of the playhead's handle at `x`, sized for the text `now`.
    pub fn knob(&self, x: f64, now: &str) -> Rect {
        let w = labels::width(now, Face::Strong) + 8.0;
        Rect {
            x: (x - w / 2.0).max(self.gutter + 4.0).min(self.width - w),
            y: self.axis + 3.0,
            w,
            h: 18.0,
        }
    }

    pub(crate) fn lane_top(&self, node: NodeId) -> f64 {
        self.row_top(self.row(node))
    }

    fn row_top(&self, row: u8) -> f64 {
        let above = |rows: u64| f64::from(rows.unbounded_shl((NO_ROW - row).into()).count_ones());
        let (folded, quiet) = (above(self.folded), above(self.quiet));
        self.top
            + self.lane * (f64::from(row) - folded - quiet)
            + FOLDED * folded
            + self.quiet_lane * quiet
    }

    /// Lists the nodes that have a lane, from the top.
    pub fn lanes(&self) -> impl Iterator<Item = NodeId> {
        (0..NO_ROW)
            .map_while(|row| Some(NodeId(self.rows.iter().position(|own| *own == row)? as u8)))
    }

    /// Returns the y coordinate of a strip's rail.
    pub fn rail(&self) -> f64 {
        self.height / 2.0
    }

    /// Returns the y coordinate of the lane's centre line.
    pub fn line(&self, node: NodeId) -> f64 {
        if self.is_strip {
            return self.rail();
        }
        (self.lane_top(node) + self.height_of(node) / 2.0).floor() + 0.5
    }

    /// Returns the y coordinate at which crashes within a node's steps are marked.
    pub fn pins(&self, node: NodeId) -> f64 {
        self.line(node) - (self.lane / 2.0).min(22.0)
    }

    /// Returns the top of the lane's bars.
    pub fn bar(&self, node: NodeId) -> f64 {
        self.line(node) - self.bar_height() / 2.0
    }

    pub(crate) fn bar_height(&self) -> f64 {
        if self.is_strip {
            return 6.0;
        }
        // Thinner bars let a label pass between them.
        let most = if self.lane < 3.0 * BAR { BAR - 4.0 } else { BAR };
        ((self.lane * 0.41).floor() * 2.0).clamp(2.0, most)
    }

    /// Returns the top and the height of the bars that show a lane's bookings.
    pub(super) fn posting(&self, node: NodeId) -> (f64, f64) {
        let (top, height) = (self.bar(node), self.bar_height());
        (if self.two_rows { top + height + 1.0 } else { top }, height)
    }

    /// Returns whether the lanes have room to show bookings.
    pub(super) fn has_postings(&self) -> bool {
        !self.two_rows || self.lane >= 4.0 * BAR
    }

    /// Lists the y coordinates of the borders between lanes, in order from `from` to `to`.
    pub(super) fn gaps(&self, from: f64, to: f64) -> impl Iterator<Item = f64> {
        let tops = (1..NO_ROW).map(|row| self.row_top(row)).take_while(|top| *top < from.max(to));
        let mut gaps: Vec<_> = tops.filter(|top| *top > from.min(to)).collect();
        if to < from {
            gaps.reverse();
        }
        gaps.into_iter()
    }
}
