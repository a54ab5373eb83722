//! Paints a map's marks: on the lanes and arrows of its run, and on one line for each fix.

use std::rc::Rc;

use faultline_engine::explain::weak_spots::{Spot, SpotFault, SpotOutcome, SpotPlan, SpotTarget};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_kernel::{NodeId, sorted};
use faultline_lab::fix::FixStanding;
use faultline_lab::weak_spots::{FixEffect, FixWindow, SpotMap, SpotMark, SpotWindow, words};
use faultline_pictures::scene::labels::{Face, Label, Rect, width};
use faultline_pictures::scene::{Lettering, Scene, Viewport};
use yew::prelude::*;

use super::geometry::{PIN, SpotGeometry};
use crate::player::diagram::shapes::{path, plate, px, rectangle, way};
use crate::player::diagram::under_and_over;

const WINDOW: Text = Text::new("window of {}", "窗口 {}");
const STEP: Text = Text::new("step", "步骤");
const WITHIN_A_STEP: Text = Text::new("within a step", "步骤执行到一半");

/// The minimum drawn width of a harmful window, and the minimum width of its click target.
const LEAST_WIDTH: f64 = 7.0;
const LEAST_TARGET: f64 = 24.0;
pub(crate) const LINE_HEIGHT: f64 = 26.0;
pub(super) const SWATCH: f64 = 26.0;

pub(crate) fn scene(plan: &SpotPlan, viewport: Viewport) -> Rc<Scene> {
    SpotGeometry::scene(&plan.baseline, plan.fault, plan.steps.clone(), viewport, Lettering::Usual)
}

fn look(outcome: SpotOutcome) -> &'static str {
    match outcome {
        SpotOutcome::NoHarm => "spot-no-harm",
        SpotOutcome::Late => "spot-late",
        SpotOutcome::NotJudged => "spot-not-judged",
        SpotOutcome::Stuck => "spot-stuck",
        SpotOutcome::Harm => "spot-harm",
    }
}

/// Paints a line. Each outcome has its own thickness and pattern.
pub(crate) fn stroke(outcome: SpotOutcome, d: &str) -> Html {
    let pattern = (outcome > SpotOutcome::Late).then(|| path("spot-pattern", d.into()));
    html! { <g class={look(outcome)}>{ path("spot-ground", d.into()) }{ pattern }</g> }
}

pub(crate) fn swatch(outcome: SpotOutcome) -> Html {
    html! { <g class="spot-small">{ stroke(outcome, &way((0.0, 8.0), (SWATCH, 8.0))) }</g> }
}

/// Draws the mark of a crash within a step.
pub(crate) fn pin(outcome: SpotOutcome, (x, y): (f64, f64)) -> Html {
    let sign = match outcome {
        SpotOutcome::NoHarm => path(
            "spot-bolt",
            format!("M{} {}l-4.4 5.4h2.8l-1 3.8 4.4-5.4h-2.8z", px(x + 1.3), px(y - 4.6)),
        ),
        _ => stroke(outcome, &way((x - 4.5, y), (x + 4.5, y))),
    };
    html! { <g class="spot-thin">{ rectangle("spot-pin", &Rect::around((x, y), 11.0, 12.0), 2.5) }{ sign }</g> }
}

/// Lists the signs of a map, each with its meaning.
pub(crate) fn legend(fault: SpotFault) -> impl Iterator<Item = (Html, Text)> {
    let within = matches!(fault, SpotFault::Crash(_) | SpotFault::CrashForGood)
        .then(|| (pin(SpotOutcome::NoHarm, (SWATCH - 7.0, 8.0)), WITHIN_A_STEP));
    words::LEGEND.into_iter().map(|(outcome, meaning)| (swatch(outcome), meaning)).chain(within)
}

/// Widens an interval around its middle to a width of at least `least`.
fn at_least(least: f64, (from, to): (f64, f64)) -> (f64, f64) {
    let more = (least - (to - from)).max(0.0) / 2.0;
    (from - more, to + more)
}

/// Lists a row's windows in drawing order, so that the worst outcomes are on top.
fn layers(map: &SpotMap, row: usize) -> Vec<SpotWindow<'_>> {
    let mut windows = map.rows.get(row).map(|row| row.windows()).unwrap_or_default();
    sorted::sort_by_key(&mut windows, |window| {
        (window.first().outcome, window.first().spot.target != SpotTarget::Lane)
    });
    windows
}

/// Returns the `data-spot` value that identifies a mark.
fn code(map: &SpotMap, row: usize, mark: &SpotMark) -> String {
    format!(
        "{row}-{}",
        map.rows[row].marks.iter().position(|known| known.spot == mark.spot).unwrap_or(0)
    )
}

/// Returns the row, the mark and the element that an event targets.
pub(crate) fn mark_of<'m>(
    map: &'m SpotMap,
    event: &Event,
) -> Option<(usize, &'m SpotMark, web_sys::Element)> {
    let element = event.target_dyn_into::<web_sys::Element>()?.closest("[data-spot]").ok()??;
    let code = element.get_attribute("data-spot")?;
    let (row, nth) = code.split_once('-')?;
    let row: usize = row.parse().ok()?;
    Some((row, map.rows.get(row)?.marks.get(nth.parse::<usize>().ok()?)?, element))
}

/// Draws the run with its marks.
pub(crate) fn lanes(scene: &Rc<Scene>, plan: &SpotPlan, map: &SpotMap, lang: Lang) -> Html {
    let painter = LanePainter { scene, plan, map, lang };
    // The worst mark is drawn last, to be on top. Make it the only tab stop; the arrow keys reach
    // the other marks.
    let worst =
        map.worst_window(plan).or_else(|| layers(map, 0).pop()).map(|window| window.first().spot);
    let mark = |window: SpotWindow| {
        let tabindex = if Some(window.first().spot) == worst { "0" } else { "-1" };
        let (outcome, drawn) = (window.first().outcome, painter.window(&window));
        html! {
            <g key={code(map, 0, window.first())}>
                <g class="spot" data-spot={code(map, 0, window.likeliest())} role="button" {tabindex}
                    aria-keyshortcuts="ArrowLeft ArrowRight" aria-label={words::window(lang, &window)}>{ drawn }</g>
                <g class={classes!("spot-backdrop", "spot-label", look(outcome))}>{ plate("spot-text", &painter.label(&window)) }</g>
            </g>
        }
    };
    let (pins, marks): (Vec<_>, Vec<_>) = layers(map, 0)
        .into_iter()
        .partition(|window| matches!(window.first().spot.target, SpotTarget::Sending(_)));
    let [pins, marks] = [pins, marks].map(|windows| {
        html! { <g class={classes!((scene.frame.lane < 44.0).then_some("spot-small"))}>{ windows.into_iter().map(mark).collect::<Html>() }</g> }
    });
    let [lines, texts] = under_and_over(scene, lang, &[])
        .map(|layer| html! { <g class="spot-backdrop" aria-hidden="true">{ layer }</g> });
    Html::from_iter(if plan.fault.hits_messages() {
        [marks, lines, texts, pins, painter.ruler(), painter.mine()]
    } else {
        [lines, marks, texts, pins, painter.ruler(), painter.mine()]
    })
}

struct LanePainter<'a> {
    scene: &'a Scene,
    plan: &'a SpotPlan,
    map: &'a SpotMap,
    lang: Lang,
}

impl LanePainter<'_> {
    fn geometry(&self) -> SpotGeometry<'_> {
        SpotGeometry { scene: self.scene, run: &self.plan.baseline.run }
    }

    fn x(&self, step: usize) -> f64 {
        self.geometry().x(step)
    }

    /// Returns the position of a time, in microseconds, between step `after` and the next.
    fn x_at(&self, after: usize, time: u64) -> f64 {
        let run = &self.plan.baseline.run;
        let [now, next] =
            [after, run.len().min(after + 1)].map(|step| run.index().time(step).as_us());
        let part = if next > now {
            (time - now) as f64 / (next - now) as f64
        } else {
            f64::from(time > now) / 2.0
        };
        self.x(after) + (self.x(after + 1) - self.x(after)) * part.min(1.0)
    }

    /// Returns the stretch of a lane from the start of one mark to the end of another.
    fn between(&self, first: &SpotMark, last: &SpotMark) -> (f64, f64) {
        let is_later = |other: &SpotMark| {
            other.spot.wait_us > last.spot.wait_us
                && Spot { wait_us: last.spot.wait_us, ..other.spot } == last.spot
        };
        let end = match self.map.rows[0].marks.iter().any(is_later) {
            true => self.x_at(last.spot.after, last.time.1),
            false => self.x(last.spot.after + 1),
        };
        (self.x_at(first.spot.after, first.time.0), end)
    }

    /// Draws a pointer to the user's own fault. For a message it points at the arrival, because
    /// several messages may leave from one point.
    fn mine(&self) -> Html {
        let Some(Spot { after, node, target, wait_us }) = self.plan.my_spot() else {
            return Html::default();
        };
        let mut lane = NodeId(node);
        let x = match target {
            // Move the pointer slightly into its mark, so that it does not seem to point at the previous mark.
            SpotTarget::Lane => self
                .x_at(after, self.plan.baseline.run.index().time(after).as_us() + wait_us)
                .max(self.x(after) + LEAST_WIDTH / 2.0),
            SpotTarget::Sending(_) => self.x(after + 1),
            SpotTarget::Message(number) => {
                let message = self.plan.baseline.run.index().messages()[number as usize];
                lane = message.to;
                self.x(message.ended.map_or(usize::MAX, |(step, _)| step as usize))
            }
        };
        let y = self.scene.frame.line(lane);
        let (label, side) = self.place_my_tag(x, y);
        html! {
            <g class="spot-backdrop spot-label spot-mine">
                { path("spot-pointer", format!("M{} {}l6 {}h-12z", px(x), px(y + 5.0 * side), px(11.0 * side))) }
                { plate("spot-text", &Some(label)) }
            </g>
        }
    }

    /// Places the tag that points at `x`, `y` where it covers the least text. Also returns its side of the lane: 1 for
    /// below, -1 for above.
    fn place_my_tag(&self, x: f64, y: f64) -> (Label, f64) {
        let (scene, text) = (self.scene, words::YOURS.say(self.lang));
        let labels = (scene.arrows.iter().map(|arrow| &arrow.label))
            .chain(scene.flights.iter().map(|flight| &flight.label))
            .chain(scene.marks.iter().map(|mark| &mark.label))
            .chain(scene.blocks.iter().map(|block| &block.label))
            .flatten();
        let covered = |tag: Rect| {
            let rooms =
                labels.clone().map(|label| Rect { x: label.room.x + scene.shift, ..label.room });
            let shared = |room: Rect| {
                ((room.x + room.w).min(tag.x + tag.w) - room.x.max(tag.x))
                    * ((room.y + room.h).min(tag.y + tag.h) - room.y.max(tag.y))
            };
            rooms.filter(|room| room.overlaps(&tag)).map(shared).sum::<f64>()
        };
        let wide = width(text, Face::Strong) + 4.0;
        let tag = |left: f64, side: f64| {
            Label::at(text.to_owned(), Face::Strong, x - left, y + 22.0 * side)
        };
        let mut best = (tag(wide / 2.0, 1.0), 1.0);
        for side in [1.0, -1.0] {
            for label in [wide / 2.0, 6.0, wide - 6.0].map(|left| tag(left, side)) {
                if label.room.y >= CROPPED.0 && covered(label.room) < covered(best.0.room) {
                    best = (label, side);
                }
            }
        }
        best
    }

    /// Draws the step numbers, skipping numbers that would overlap.
    fn ruler(&self) -> Html {
        let (frame, mut free) = (&self.scene.frame, 0.0);
        let numbers = self.plan.steps.clone().filter_map(|step| {
            let x = Some(self.x(step)).filter(|x| *x >= free)?;
            free = x + width(&step.to_string(), Face::Sans) + 10.0;
            Some(html! { <text class="diagram-time" x={px(x)} y={px(frame.axis + 4.0)} text-anchor="middle">{ step }</text> })
        });
        html! { <g class="spot-backdrop" aria-hidden="true"><text class="diagram-time" x={px(frame.indent())} y={px(frame.axis + 4.0)}>{ STEP.say(self.lang) }</text>{ for numbers }</g> }
    }

    fn window(&self, window: &SpotWindow) -> Html {
        let (Spot { after, node, target, .. }, outcome) =
            (window.first().spot, window.first().outcome);
        let y = self.scene.frame.line(NodeId(node));
        match target {
            SpotTarget::Lane => self.stretch(window, y),
            SpotTarget::Sending(sends) => {
                let (x, top) = self.geometry().pin(window.first().spot, sends);
                html! {
                    <g>
                        { path("spot-stem", way((self.x(after + 1), y), (x, top))) }
                        { pin(outcome, (x, top)) }
                        { rectangle("spot-hit", &Rect::around((x, top), PIN, 20.0), 3.0) }
                    </g>
                }
            }
            SpotTarget::Message(number) => {
                let scene = self.scene;
                let arrows = scene.arrows.iter().map(|arrow| (arrow.number, &arrow.label));
                let mut labels =
                    arrows.chain(scene.flights.iter().map(|flight| (flight.number, &flight.label)));
                let label = labels
                    .find(|(drawn, _)| *drawn == number)
                    .and_then(|(_, label)| label.as_ref());
                let label = label.map(|Label { room, .. }| {
                    rectangle("spot-hit", &Rect { x: room.x + scene.shift, ..*room }, 4.0)
                });
                let d = SpotGeometry::path(&self.geometry().wire(number));
                html! { <g class="spot-thin spot-wire">{ stroke(outcome, &d) }{ path("spot-reach", d) }{ label }</g> }
            }
        }
    }

    /// Returns the label of a harmful window: its duration, and its harm if there is room.
    fn label(&self, window: &SpotWindow) -> Option<Label> {
        let first = Some(window.first())
            .filter(|mark| mark.outcome.hurts() && mark.spot.target == SpotTarget::Lane)?;
        let (from, to) = self.between(first, window.last());
        let lasts = words::width_in(self.lang, self.plan, window);
        let named = if window.last().spot.after < *self.plan.steps.end() {
            fill(WINDOW.say(self.lang), &[&lasts])
        } else {
            lasts.clone()
        };
        let mut texts = [labelled(self.lang, &named, &first.harm), named, lasts].into_iter();
        let text = texts.find(|text| width(text, Face::Strong) + 14.0 < to - from)?;
        let x = from.midpoint(to) - width(&text, Face::Strong) / 2.0 - 2.0;
        Some(Label::at(text, Face::Strong, x, self.scene.frame.line(NodeId(first.spot.node))))
    }

    fn stretch(&self, window: &SpotWindow, y: f64) -> Html {
        let (first, hurts) = (window.first(), window.first().outcome.hurts());
        let ends = self.between(first, window.last());
        let (from, to) = if hurts { at_least(LEAST_WIDTH, (ends.0, ends.1 - 1.0)) } else { ends };
        let h = self.scene.frame.lane.min(36.0);
        let room = |class, (x, end): (f64, f64)| {
            rectangle(class, &Rect { x, y: y - h / 2.0, w: end - x, h }, 3.0)
        };
        let hits = window.0.iter().map(|mark| {
            html! { <g data-spot={code(self.map, 0, mark)}>{ room("spot-hit", self.between(mark, mark)) }</g> }
        });
        html! {
            <>
                { stroke(first.outcome, &way((from, y), (to, y))) }
                if hurts { { room("diagram-hit", at_least(LEAST_TARGET, ends)) } }
                { for hits }
            </>
        }
    }
}

/// Draws the marks of a fix on one line. All fixes share a scale of time, which ends soon after their last window.
pub(crate) fn fix_line(map: &SpotMap, nth: usize, length: f64) -> Html {
    let all = || map.rows.iter().skip(1).flat_map(|row| &row.marks);
    let start = all().map(|mark| mark.time.0).min().unwrap_or(0);
    let last = |hurts: bool| {
        all().filter(|mark| !hurts || mark.outcome.hurts()).map(|mark| mark.time.1 - start).max()
    };
    let whole = last(false)
        .into_iter()
        .chain(last(true).map(|end| 2 * end + 10_000))
        .min()
        .unwrap_or(0)
        .max(1);
    let x = |time: u64| {
        LEAST_WIDTH + (length - 2.0 * LEAST_WIDTH) * ((time - start) as f64 / whole as f64).min(1.0)
    };
    let y = LINE_HEIGHT / 2.0;
    let marks = layers(map, nth + 1).into_iter().map(|window| {
        let (outcome, ends) = (window.first().outcome, (x(window.first().time.0), x(window.last().time.1)));
        let ((from, to), (x, end)) = (at_least(LEAST_WIDTH, ends), at_least(LEAST_TARGET, ends));
        html! {
            <g data-spot={(outcome > SpotOutcome::Late).then(|| code(map, nth + 1, window.likeliest()))}>
                { stroke(outcome, &way((from, y), (to, y))) }
                if outcome > SpotOutcome::Late { { rectangle("spot-hit", &Rect { x, y: 1.0, w: end - x, h: LINE_HEIGHT - 2.0 }, 3.0) } }
            </g>
        }
    });
    html! { <g class="spot-small">{ path("diagram-lane", way((0.0, y), (length, y))) }{ for marks }</g> }
}

/// Returns the CSS class for a text that describes an outcome.
pub(crate) fn tone(outcome: SpotOutcome) -> &'static str {
    match outcome {
        SpotOutcome::Harm => "diagram-wrong",
        SpotOutcome::Stuck => "diagram-fault",
        SpotOutcome::NotJudged => "of-0",
        SpotOutcome::Late | SpotOutcome::NoHarm => "of-2",
    }
}

/// Returns the class of what the map's fault does under a fix. That is never green: only a verdict can be.
pub(crate) fn effect_tone(effect: &FixEffect) -> &'static str {
    tone(match effect.window {
        FixWindow::Open | FixWindow::OtherHarm => effect.outcome.max(SpotOutcome::Stuck),
        FixWindow::Closed | FixWindow::Unknown => SpotOutcome::NotJudged,
    })
}

/// Returns the class of a verdict in a picture.
pub(super) fn verdict_tone(standing: FixStanding) -> &'static str {
    tone(match standing {
        FixStanding::Holds => SpotOutcome::NoHarm,
        FixStanding::Conditional => SpotOutcome::Stuck,
        FixStanding::Undecided => SpotOutcome::NotJudged,
        FixStanding::Refuted => SpotOutcome::Harm,
    })
}

/// The height cropped from the top of the scene, where key moments would go, and the total height cropped.
pub(crate) const CROPPED: (f64, f64) = (22.0, 36.0);
