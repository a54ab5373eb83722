//! The figures of runs that one machine cannot tell apart.
//!
//! The machine's lane is on top. Its n-th step has one x coordinate in all figures, and up to “now” its lane is laid out
//! once, from the first run, and copied. What it cannot know, such as a cut or a pause, is drawn below its lane.

mod choice;
mod spacing;

use std::rc::Rc;

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_engine::{MessageLine, News, Timeline};
use faultline_kernel::{Fate, NodeId, sorted};

use crate::key_moments::KeyKind;
use crate::scene::labels::{Face, LINE, Label, Placer, Rect, width};
use crate::scene::track::rounded;
use crate::scene::{
    Bar, BarKind, BlockKind, Frame, Items, LaneBlock, Plan, Point, Scene, Sight, Viewport,
};
use choice::{Choice, OwnSteps};

const NOW: Text = Text::new("now", "现在");
const SILENCE: Text = Text::new("{} of silence", "静默 {}");
const AT_CUT: Text = Text::new("{} blocked", "{} 受阻");
const FOLDED: Text = Text::new("… {} steps …", "… {} 步 …");

/// The most steps of the machine that are drawn. A narrow figure has fewer.
const MOST_STEPS: usize = 8;
/// The factor by which the axis may be squeezed before steps are left out.
const TIGHTEST: f64 = 1.45;
const HIGHEST_LANE: f64 = 180.0;

/// A run up to the end of its figure.
pub struct AlikeRun {
    run: Timeline,
    now: usize,
}

impl AlikeRun {
    /// Cuts a run at the step `now`. With `goes_on`, cuts it at the later step that shows how it ends.
    pub fn new(run: &Timeline, now: usize, goes_on: bool) -> AlikeRun {
        let (mut run, now) = (run.clone(), now.min(run.len()));
        let mut last = now;
        if goes_on {
            run.seek(run.len());
            run.play_out();
            let mut news = run.index().news().iter().filter(|(step, _)| *step as usize > now);
            let outcome =
                news.clone().rfind(|(_, kind)| matches!(kind, News::Money | News::Broken));
            last = match run.telling_step() {
                damage if now < damage && damage < run.len() => damage,
                _ => outcome.or(news.next_back()).map_or(now, |(step, _)| *step as usize),
            };
        }
        AlikeRun { run: run.until(last), now }
    }
}

/// The figures, and what they share. The x coordinates are those of the scenes' content.
#[derive(Clone, Debug, PartialEq)]
pub struct Viewpoint {
    pub scenes: Vec<Rc<Scene>>,
    /// The machine's lane, with its name.
    pub band: Rect,
    /// The machine's steps.
    pub steps: Vec<Point>,
    pub now: f64,
    /// The texts on the machine's lane that belong to no step: “now”, silences and folds.
    pub notes: Vec<Label>,
}

/// The machine from whose point of view a figure is drawn.
#[derive(Clone, Copy)]
pub(in crate::scene) struct Viewer {
    pub(in crate::scene) node: NodeId,
    /// The last step that it has lived through.
    pub(in crate::scene) now: usize,
}

impl Viewer {
    /// Returns the y coordinate at which the machine's lane ends.
    fn edge(self, frame: &Frame) -> f64 {
        frame.line(self.node) + if frame.two_rows && frame.has_postings() { 31.0 } else { 14.0 }
    }

    fn has_handled(self, line: &MessageLine) -> bool {
        let is_past =
            |(step, fate): (u32, Fate)| fate == Fate::Handled && step as usize <= self.now;
        line.to == self.node && line.ended.is_some_and(is_past)
    }

    /// Moves the end of a message's line, so that it enters the machine's lane only to be handled.
    pub(in crate::scene) fn end_of(self, plan: &Plan<'_>, line: &MessageLine, end: Point) -> Point {
        let (x, y) = (end.0.min(plan.right() - 4.0), end.1);
        let from = plan.frame.line(line.from);
        match line.ended {
            None if plan.world.cuts().contains(&(line.from, line.to)) => {
                let reach = 0.42 * plan.frame.lane;
                (
                    x,
                    if y < from {
                        (from - reach).max(self.edge(&plan.frame))
                    } else {
                        from + reach
                    },
                )
            }
            _ if line.to != self.node || line.from == line.to => (x, y),
            Some((step, Fate::Handled)) => (plan.track.x(step as usize), y),
            Some(_) => (x, y.max(self.edge(&plan.frame) + 8.0)),
            None => (x, y.max(self.edge(&plan.frame))),
        }
    }
}

impl Viewpoint {
    /// Lays out runs in which `node` has seen the same, each `width` pixels wide. There must be at least one. The lanes
    /// move apart if `height` pixels leave room for that.
    #[inline(never)]
    pub fn of(
        runs: &[AlikeRun],
        node: NodeId,
        (width, height): (f64, f64),
        lang: Lang,
    ) -> Viewpoint {
        let (viewport, factor) = Viewport::enlarged((width, 0.0), lang);
        let (own, mut room) = (OwnSteps::of(runs, node), MOST_STEPS);
        loop {
            let choice = own.choose(room);
            let lanes = choice.figures[0].lanes.len() as f64;
            let with_lanes = |lane: f64| 52.0 + lane * lanes;
            // The axis is not shown, nor a part of the top lane: see `Viewpoint::visible`.
            let lane = ((height / factor - 32.0) / (lanes - 0.25)).min(HIGHEST_LANE);
            let least = with_lanes(choice.lane_height()).max(Frame::STRIP);
            let height = with_lanes(lane).max(least).floor();
            let viewport = Viewport { height, ..viewport };
            let frame = choice.figures[0].frame(&viewport);
            if room == 2 || choice.least_length(lang) <= TIGHTEST * frame.length() {
                return choice.lay_out(viewport, frame);
            }
            room -= 1;
        }
    }

    /// Returns the part of a scene that is in use, in the drawing's coordinates.
    pub fn visible(&self, scene: &Scene) -> Rect {
        let y = if scene.flags.is_empty() { self.band.y } else { 0.0 };
        Rect { x: 0.0, y, w: scene.frame.width, h: scene.frame.axis + 4.0 - y }
    }
}

impl Choice<'_> {
    fn lay_out(&self, viewport: Viewport, frame: Frame) -> Viewpoint {
        let (lang, viewer) = (viewport.lang, self.viewers[0]);
        let (tracks, line) = (self.tracks(frame.length(), lang), frame.line(viewer.node));
        let now = tracks[0].x(viewer.now + 1) - if self.goes_on() { 10.0 } else { 0.0 };
        let (top, edge) = (line - 28.0, viewer.edge(&frame));
        let band = Rect { x: 6.0 - frame.start(), y: top, w: frame.width - 12.0, h: edge - top };
        let steps: Vec<_> = self.shown[0].iter().map(|step| (tracks[0].x(*step), line)).collect();
        let mut notes = vec![Label::at(NOW.say(lang).into(), Face::Strong, now + 2.0, line - 18.0)];
        let (mut shared, mut scenes): (Option<Items>, Vec<Rc<Scene>>) = (None, Vec::new());
        for (nth, (causes, track)) in self.figures.iter().zip(tracks).enumerate() {
            let (sight, viewer) = (Sight::up_to(causes.last, viewport), self.viewers[nth]);
            let mut plan = Plan::new(causes.run, &sight, frame, track);
            plan.causes = Some(causes);
            plan.see_as(viewer);
            let mut items = crate::scene::items(&mut plan);
            sharpen(&plan, &mut items);
            let mut own = split_off(&mut plan, &mut items, viewer, now);
            let own = shared.get_or_insert_with(|| {
                own.marks.retain(|mark| self.shown[0].contains(&mark.step));
                let below = Rect { y: edge, h: frame.height, ..band };
                causes.label(&plan, &mut own, &[below, Rect { x: now + 2.0, ..band }]);
                notes.extend(self.gaps(&plan, &own, now));
                own
            });
            let past = Rect { w: now - band.x, ..band };
            let (_, mut flags) = causes.label(&plan, &mut items, &[past, notes[0].room]);
            flags.retain(|flag| flag.step > viewer.now);
            items.bars.extend_from_slice(&own.bars);
            items.blocks.extend_from_slice(&own.blocks);
            items.marks.extend_from_slice(&own.marks);
            let summary = summary(&plan, &items);
            let mut scene = Scene::assembled(plan, items, Vec::new(), flags);
            causes.name_shared_lanes(&mut scene, lang);
            scenes.push(Rc::new(Scene { summary, ..scene }));
        }
        Viewpoint { scenes, band, steps, now, notes }
    }

    /// Names the silences and the folds on the machine's lane, where the labels of its steps leave room.
    fn gaps(&self, plan: &Plan<'_>, own: &Items, now: f64) -> Vec<Label> {
        let (mut placer, mut labels, viewer) = (Placer::default(), Vec::new(), self.viewers[0]);
        let texts = own.marks.iter().map(|mark| &mark.label);
        let texts = texts.chain(own.blocks.iter().map(|block| &block.label));
        let texts = texts.chain(own.bars.iter().map(|bar| &bar.label));
        texts.flatten().for_each(|label| placer.take(label.room.grown(2.0)));
        let (mut from, y) = (plan.left(), plan.frame.line(viewer.node) - 18.0);
        for (nth, folded) in self.folded.iter().enumerate() {
            let to = self.shown[0].get(nth).map_or(now, |step| plan.track.x(*step));
            let silence =
                self.silence_before(nth).map(|span| plan.duration(rounded(span.as_us() as f64)));
            let is_down = own.blocks.iter().any(|block| (from - 1.0..to).contains(&block.area.x));
            let texts = match silence {
                _ if *folded == 1 => vec!["…".into()],
                _ if *folded > 1 => {
                    vec![fill(FOLDED.say(plan.lang), &[folded.to_string()]), "…".into()]
                }
                Some(length) if !is_down => vec![fill(SILENCE.say(plan.lang), &[&length]), length],
                _ => Vec::new(),
            };
            let place = |text: &String| {
                let w = width(text, Face::Sans) + 4.0;
                let rooms =
                    [from.midpoint(to), from + w / 2.0].map(|x| Rect::around((x, y), w, LINE));
                let room = rooms.into_iter().find(|room| w <= to - from && placer.is_free(room))?;
                Some(placer.write(text, room))
            };
            labels.extend(texts.iter().find_map(place));
            from = to;
        }
        labels
    }
}

/// Words the items for a small figure: decisions stand out, and a narrow block may leave out its duration.
fn sharpen(plan: &Plan<'_>, items: &mut Items) {
    for flight in items.flights.iter_mut().filter(|flight| flight.is_at_cut) {
        let blocked = |text: &str| fill(AT_CUT.say(plan.lang), &[text]);
        flight.name = blocked(flight.name.rsplit_once(" · ").map_or("", |(message, _)| message));
        flight.short = blocked(&flight.short);
    }
    for block in &mut items.blocks {
        block.texts.extend(block.texts.last().cloned());
    }
    let is_own = |step: usize| plan.index.node(step).is_some_and(|node| plan.is_viewer(node));
    items.marks.retain(|mark| {
        mark.kind.is_fault() || is_own(mark.step) || !plan.index.sends_heartbeat(mark.step)
    });
    for mark in &mut items.marks {
        let moment = plan.key_moments.iter().find(|moment| moment.step == mark.step);
        mark.is_money |= moment.is_some_and(|moment| moment.kind == KeyKind::Decision);
        // An input that has no arrow is named at its step.
        if let [(_, number)] = plan.index.arrivals_between(mark.step, mark.step)
            && is_own(mark.step)
            && mark.texts.is_empty()
            && !plan.draws_message(*number)
        {
            (mark.texts, mark.is_money) = (Vec::from_iter(plan.short(*number as usize)), true);
        }
    }
}

/// Takes out of `items` what the machine has seen on its lane, up to the x coordinate `now`.
fn split_off(plan: &mut Plan<'_>, items: &mut Items, viewer: Viewer, now: f64) -> Items {
    let (end, line) = (plan.track.end(), plan.frame.line(viewer.node));
    let mut own = Items::default();
    // A pending payment is described by what has become of it elsewhere.
    items.bars.retain(|bar| {
        bar.lane != viewer.node || bar.payment.is_none() || bar.kind != BarKind::Promised
    });
    items.bars.retain_mut(|bar| {
        bar.w = bar.w.min(end - bar.x);
        if bar.lane == viewer.node && bar.x < now {
            own.bars.push(Bar { w: bar.w.min(now - bar.x), ..bar.clone() });
            (bar.x, bar.w) = (now, bar.x + bar.w - now);
        }
        bar.w > 12.0 || bar.lane != viewer.node
    });
    items.blocks.retain_mut(|block| {
        let area = &mut block.area;
        area.w = area.w.min(end - area.x);
        if block.node != viewer.node {
            return true;
        }
        if block.kind != BlockKind::Crash {
            area.y = viewer.edge(&plan.frame) + 1.0;
            plan.covered.push(*area);
        } else if area.x < now {
            let area = Rect { w: area.w.min(now - area.x), ..*area };
            own.blocks.push(LaneBlock { area, ..block.clone() });
            block.area = Rect { x: now, w: block.area.x + block.area.w - now, ..area };
        }
        block.area.w > 3.0
    });
    own.marks.extend(items.marks.extract_if(.., |mark| mark.at.1 == line && mark.at.0 < now));
    for mark in &mut own.marks {
        (mark.is_wrong, mark.is_telling, mark.has_sign) = (false, false, false);
    }
    own
}

/// Describes a figure for screen readers, from left to right.
fn summary(plan: &Plan<'_>, items: &Items) -> String {
    let on_lane = |node: NodeId, text: &str| labelled(plan.lang, plan.name(node), text);
    let mut parts = Vec::new();
    parts.extend(items.arrows.iter().map(|arrow| (arrow.end.0, arrow.name.clone())));
    parts.extend(items.flights.iter().map(|flight| (flight.start.0, flight.name.clone())));
    parts.extend(items.blocks.iter().map(|block| (block.area.x, block.name.clone())));
    parts.extend(items.bars.iter().map(|bar| (bar.x, on_lane(bar.lane, &bar.name))));
    for mark in &items.marks {
        let lane = plan.frame.lanes().find(|node| plan.frame.line(*node) == mark.at.1);
        let text = lane.zip(mark.label.as_ref()).map(|(node, label)| on_lane(node, &label.text));
        parts.extend(text.map(|text| (mark.at.0, text)));
    }
    sorted::sort_by_key(&mut parts, |(x, _)| *x as usize);
    Vec::from_iter(parts.into_iter().map(|(_, text)| text)).join("; ")
}
