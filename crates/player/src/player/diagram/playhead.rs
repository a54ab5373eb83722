//! Draws the parts that depend on the playhead: its line and handle, the overlay that dims later
//! steps, each lane's name and state, and a drag handle on each message in flight.

use faultline_arenas::simulation::Health;
use faultline_engine::words::stage::CRASHED;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::rivals::RunOutcome;
use faultline_pictures::scene::labels::{Face, Label, Rect, width};
use faultline_pictures::scene::wording::{ARRIVES_IN, MESSAGE, PAUSED, STEP_AT};
use faultline_pictures::scene::{Frame, HANDLE, Lane, Scene, clock, duration};
use yew::prelude::*;

use super::TimelineProps;
use super::figure::each;
use super::gestures::DraggedMessage;
use super::shapes::{curve, disc, path, plate, px, rectangle, shift, text, way};
use super::target::TimelineTarget;
use crate::player::selection::Selection;

const FOLD: Text = Text::new("Fold the lane of {}", "折叠 {} 这一行");
const UNFOLD: Text = Text::new("Open the lane of {}", "展开 {} 这一行");
const DIFFERENCE: Text = Text::new("First difference", "第一处不同");
const AXIS: Text = Text::new("Time: go to a step", "时间轴：跳到某一步");
const NODE_MENU: Text = Text::new("{}: faults and clock", "{}：故障与时钟");
const LATER_BY: Text = Text::new("{} later", "延迟 {}");

/// The maximum number of messages in flight that get a drag handle.
const MOST_GRIPS: usize = 24;

pub(super) fn veil(frame: &Frame, class: &'static str, x: f64) -> Html {
    rectangle(class, &Rect { x, y: 0.0, w: frame.width - x, h: frame.height }, 0.0)
}

pub(super) fn line(frame: &Frame, x: f64) -> Html {
    let d = if frame.is_strip {
        String::new()
    } else {
        way((x, frame.top - 4.0), (x, frame.axis + 3.0))
    };
    path("diagram-playhead", d)
}

/// Marks where two runs first differ. The label is drawn between the runs, on the upper run's axis.
pub(super) fn parting(frame: &Frame, x: f64, lang: Lang, is_lower: bool) -> Html {
    let (name, band) = (
        DIFFERENCE.say(lang),
        Rect { x: x - 9.0, y: frame.top, w: 18.0, h: frame.axis - frame.top + 4.0 },
    );
    let w = width(name, Face::Strong) + 4.0;
    let label = (!is_lower && x < frame.width).then(|| {
        Label::at(name.into(), Face::Strong, (x - w / 2.0).min(frame.width - w), frame.axis + 12.0)
    });
    html! { <g class="diagram-parting">{ rectangle("diagram-parting-band", &band, 4.0) }{ plate("diagram-flag-text", &label) }</g> }
}

/// Draws the heading above a run: its name and its outcome.
pub(crate) fn heading(name: &str, outcome: &RunOutcome) -> Html {
    html! { <h2 class="diagram-heading"><span>{ name }</span>{ " " }<b class={outcome.tone.name()}>{ outcome.line() }</b></h2> }
}

fn lanes(scene: &Scene) -> impl Iterator<Item = &Lane> {
    scene.frame.lanes().map(|node| &*scene.lanes[node.index()])
}

fn name(lane: &Lane, frame: &Frame) -> Html {
    let role = (!lane.role.is_empty())
        .then(|| Label::at(lane.role.clone(), Face::Sans, frame.indent() - 2.0, lane.line + 13.0));
    html! { <><text class={classes!("diagram-name", lane.colour)} x={px(frame.indent())} y={px(lane.line + 4.0)}>{ &lane.name }</text>{ text("diagram-role", &role) }</> }
}

/// Draws the lanes' names as plain text rather than as buttons.
pub(super) fn names(scene: &Scene) -> Html {
    each(lanes(scene), |lane| name(lane, &scene.frame))
}

pub(super) fn controls(scene: &Scene, props: &TimelineProps, pull: Option<DraggedMessage>) -> Html {
    let (run, frame) = (props.run.look(), &scene.frame);
    let (step, top) = (run.position(), if frame.is_strip { 0.0 } else { frame.axis });
    let x = scene.x(step.min(scene.position));
    let slider = rectangle(
        "diagram-slider",
        &Rect { x: frame.gutter, y: top, w: frame.width - frame.gutter, h: frame.height - top },
        0.0,
    );
    let slider = TimelineTarget::Axis.area(Classes::new(), AXIS.say(props.lang), slider);
    if frame.is_strip {
        // The thumb is a ring, so that the current step's symbol stays visible.
        return Html::from_iter([disc("diagram-thumb", (x, frame.rail()), 7.5), slider]);
    }
    let now = clock(props.lang, run.now());
    let spoken = fill(STEP_AT.say(props.lang), &[&step.to_string(), &now]);
    // The time of an off-screen playhead is drawn at the edge, below a different moment, so add an arrow.
    let now = if x > frame.width {
        format!("{now} →")
    } else if x < frame.gutter {
        format!("← {now}")
    } else {
        now
    };
    let room = frame.knob(x, &now);
    let knob = plate("diagram-flag-text", &Some(Label { text: now, x, y: room.y + 13.2, room }));
    let times = scene
        .ticks
        .iter()
        .map(|tick| &tick.label)
        .chain(scene.breaks.iter().map(|fold| &fold.label));
    let time = |label: &Option<Label>| {
        let is_covered = label.as_ref().is_some_and(|label| {
            room.overlaps(&Rect { x: label.room.x + scene.shift, ..label.room })
        });
        text(if is_covered { "diagram-covered" } else { "diagram-time" }, label)
    };
    let can_fold = props.is_live && !scene.is_figure && scene.is_crowded();
    let chosen =
        scene.arrows.iter().find(|arrow| props.selected == Some(Selection::Step(arrow.step)));
    html! {
        <>
            <g transform={shift(scene.shift, 0.0)}>
                { path("diagram-on", chosen.map(|arrow| curve(&arrow.route)).unwrap_or_default()) }
                { each(times.filter(|label| label.is_some()), time) }
                if !scene.is_figure { { grips(scene, props, pull) } }
                { timers(scene, props) }
            </g>
            <g class="diagram-now" data-press={TimelineTarget::Step(step).code()} role="button" tabindex="0"><title>{ spoken }</title>{ knob }</g>
            { slider }
            <g>{ lanes(scene).map(|lane| head(lane, frame, props, can_fold)).collect::<Html>() }</g>
        </>
    }
}

/// Labels the arrow under the pointer, unless it has a label.
pub(super) fn pointed_label(scene: &Scene, number: u32) -> Option<Html> {
    let label = scene.label_on_demand(number)?;
    Some(html! { <g class="diagram-pointed">{ plate("diagram-flag-text", &Some(label)) }</g> })
}

/// Draws a lane's name, which opens the node's menu, and the button that folds the lane.
fn head(lane: &Lane, frame: &Frame, props: &TimelineProps, can_fold: bool) -> Html {
    let (node, is_open) = (lane.node, frame.has(lane.node));
    let state = match props.run.look().world().health(node) {
        Some(Health::Paused) => PAUSED.say(props.lang),
        Some(Health::Down) => CRASHED.say(props.lang),
        _ => "",
    };
    let h = (frame.height_of(node) - 1.0).min(40.0);
    let ground = |class, x, w| rectangle(class, &Rect { x, y: lane.line - h / 2.0, w, h }, 5.0);
    let hinge = html! {
        <>
            { ground("diagram-hit", 0.0, if is_open { frame.indent() - 2.0 } else { frame.gutter }) }
            <path transform={shift(frame.indent() / 2.0, lane.line)} d={if is_open { "M-3-2h6l-3 5z" } else { "M-2-3v6l5-3z" }} />
        </>
    };
    let head = html! {
        <>
            { ground("diagram-head-ground", frame.indent() - 2.0, frame.gutter - frame.indent() + 2.0) }
            { name(lane, frame) }{ " " }
            if let Some(below) = frame.note() {
                <text class="diagram-note" x={px(frame.indent())} y={px(lane.line + 4.0 + if lane.role.is_empty() { below } else { -below })}>{ state }</text>
            }
        </>
    };
    let class = classes!(
        "diagram-head",
        lane.colour,
        (props.selected == Some(Selection::Node(node))).then_some("diagram-chosen")
    );
    let spoken = fill(NODE_MENU.say(props.lang), &[format!("{} {state}", lane.name).trim_end()]);
    html! {
        <g key={node.0}>
            { if is_open { TimelineTarget::Name(node).button(class, &spoken, head) } else { name(lane, frame) } }
            if can_fold {
                { TimelineTarget::Hinge(node).button(classes!("diagram-hinge"), &fill(if is_open { FOLD } else { UNFOLD }.say(props.lang), &[&lane.name]), hinge) }
            }
        </g>
    }
}

/// Draws a drag handle on each message that is in flight at the playhead.
fn grips(scene: &Scene, props: &TimelineProps, pull: Option<DraggedMessage>) -> Html {
    let run = props.run.look();
    let known =
        scene.arrows.iter().filter(|arrow| (arrow.sent..arrow.step).contains(&run.position()));
    let known = known.map(|arrow| {
        let [from, to] = [arrow.from, arrow.to].map(|node| &scene.lanes[node.index()].name);
        let left = fill(
            ARRIVES_IN.say(props.lang),
            &[duration(props.lang, run.index().time(arrow.step).minus(run.now()))],
        );
        let name = if arrow.fate == faultline_kernel::Fate::Handled {
            format!("{} · {left}", fill(MESSAGE.say(props.lang), &[from, to, &arrow.text]))
        } else {
            arrow.name.clone()
        };
        (arrow.number, arrow.handle, arrow.colour, name)
    });
    let open = scene.flights.iter().filter(|flight| {
        flight.is_drawn && flight.sent <= run.position() && run.position() <= scene.position
    });
    let all = known.chain(
        open.map(|flight| (flight.number, flight.handle(), flight.colour, flight.name.clone())),
    );
    let grip = |(number, area, colour, name): (u32, Rect, &'static str, String)| {
        let (x, y) = area.centre();
        let pull = pull.filter(|pull| pull.number == number);
        let by = pull.map_or(0.0, |pull| pull.by);
        let later = pull.map(|pull| {
            fill(LATER_BY.say(props.lang), &[format!("+{}", duration(props.lang, pull.delay()))])
        });
        let later = later.map(|later| {
            Label::at(later, Face::Strong, (scene.frame.length() - x - by - 48.0).min(-48.0), -20.0)
        });
        let drawn = html! {
            <g transform={shift(x + by, y)}>
                { path("diagram-to-go", way((-by, 0.0), (0.0, 0.0))) }
                <circle class="diagram-hit" r="12" />
                <circle class="diagram-grip" r={px(area.w / 2.0)} />
                if area.w >= HANDLE { <path class="diagram-grip-sign" d="M-3-2.5l2.5 2.5l-2.5 2.5m3.5-5l2.5 2.5l-2.5 2.5" /> }
                { plate("diagram-later", &later) }
            </g>
        };
        let is_chosen = pull.is_some() || props.selected == Some(Selection::Message(number));
        let class = classes!("diagram-handle", is_chosen.then_some("diagram-chosen"));
        html! { <g key={number} class={classes!("diagram-flight", colour)}>{ TimelineTarget::Grip(number).button(class, &name, drawn) }</g> }
    };
    let in_sight = all
        .filter(|(_, area, ..)| (0.0..scene.frame.width - scene.shift).contains(&area.centre().0));
    html! { <g>{ in_sight.take(MOST_GRIPS).map(grip).collect::<Html>() }</g> }
}

/// Draws the timers that are pending after the last step, if the playhead is at that step.
fn timers(scene: &Scene, props: &TimelineProps) -> Html {
    let is_there = props.run.look().position() == scene.position;
    let shown = scene.timers.iter().enumerate().filter(|(_, tick)| {
        is_there && scene.frame.has(tick.node) && tick.at.0 + scene.shift < scene.frame.width
    });
    each(shown, |(nth, tick)| {
        let drawn = html! {
            <g transform={shift(tick.at.0, tick.at.1)}>
                <circle class="diagram-hit" r="12" />
                <path class="diagram-ring" d="M-6 0a6 6 0 0 1 12 0a6 6 0 0 1-12 0M0-3.4V0l2.4 1.7" />
            </g>
        };
        let button = TimelineTarget::Timer(nth).button(
            classes!("diagram-handle", "diagram-timer"),
            &tick.name,
            drawn,
        );
        Html::from_iter([button, text("diagram-timer-text", &tick.label)])
    })
}
