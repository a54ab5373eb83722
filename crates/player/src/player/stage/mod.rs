//! Draws the [stage](faultline_pictures::stage) as SVG, moves it from step to step, and lets people touch it.

mod clock;
pub mod hint;
pub mod irrelevant;
pub mod menu;
pub mod motion;
mod plan;
pub mod shapes;
pub mod touch;
mod veil;

use std::rc::Rc;

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, narrate, stage as words};
use faultline_pictures::scene::digits::{decimal, tenths};
use faultline_pictures::stage::{
    CardDrawing, Delivery, Envelope, GridDrawing, StageNeeds, Wire, deadlock, turns,
};
use yew::prelude::*;

use super::PlayerMessage;
use super::flow::Leg;
use super::run::Run;
use crate::base::choices::Dialog;
use crate::base::message::PageMessage;
use crate::widgets::context::{on_click, send};
use crate::widgets::focus;
use motion::{Frame, Motion, MovingEnvelope};
use shapes::{layer, shapes};
use touch::{Target, Touch};

#[derive(Properties, PartialEq)]
pub struct StageViewProps {
    pub run: Run,
    pub lang: Lang,
    /// The container's size, in pixels.
    pub size: (i32, i32),
    /// The container's size in the rest of the lesson, if different. The machines are arranged for that size.
    #[prop_or_default]
    pub(crate) usual_size: Option<(i32, i32)>,
    /// The duration of the animation to this step; 0 for a jump.
    pub motion_ms: u32,
    /// The leg that follows the run's step, if one has begun.
    #[prop_or_default]
    pub(crate) leg: Option<Leg>,
    #[prop_or_default]
    pub(crate) is_playing: bool,
    /// Whether the playhead is being dragged, so that each frame has other envelopes.
    #[prop_or_default]
    pub(crate) is_scrubbed: bool,
    /// The fraction at which the animation is frozen for a film's frame, regardless of the clock.
    #[prop_or_default]
    pub(crate) held_at: Option<f64>,
    /// Whether the stage is the picture of a slide. It then points at nothing, and does not depend on the lesson's words.
    #[prop_or_default]
    pub is_still: bool,
    /// The codes of a dragged fault's possible targets, each with whether the fault is over it. Each position of the
    /// fault makes a new run, so the stage skips the full scan for its `StageNeeds`.
    #[prop_or_default]
    pub(crate) targets: Option<Vec<(String, bool)>>,
}

impl StageViewProps {
    /// Returns the CSS classes that a dragged fault adds to a machine or an envelope.
    fn target_classes(&self, target: Target) -> &'static str {
        match self.targets.iter().flatten().find(|(code, _)| *code == target.code()) {
            Some((_, true)) => " s-target s-aimed",
            Some(_) => " s-target",
            None => "",
        }
    }
}

#[component]
pub fn StageView(props: &StageViewProps) -> Html {
    let redraw = use_force_update();
    let motion = use_mut_ref(|| Motion::new(props));
    let touch = use_memo((), |()| Touch::new(Rc::clone(&motion), redraw.clone()));
    if motion.borrow_mut().follow(props) {
        touch.forget_unless_at(props.run.look().position(), props.is_playing);
    }
    let frame = motion.borrow_mut().frame(props.held_at, redraw);
    let viewpoint = props.run.lesson_state().and_then(|lesson_state| lesson_state.viewpoint());
    let hold = if props.is_playing { touch.hold(&frame) } else { None };
    use_effect_with(hold, |&hold| {
        hold.inspect(|_| send(PlayerMessage::Hold(hold)));
        move || _ = hold.inspect(|_| send(PlayerMessage::Hold(None)))
    });
    use_effect_with(touch.open.get(), |open| {
        if let Some(Target::Node(node)) = open {
            send(PlayerMessage::ChooseNode(*node));
        }
    });
    let motion = motion.borrow();
    let (survey, layout, moment) = (&motion.survey, &motion.layout, &frame.picture.moment);
    let next = if frame.is_moving || props.is_still {
        None
    } else {
        hint::your_turn(&props.run, layout, &frame.picture)
    };
    use_effect_with(next, |_| focus::follow());
    // The hint has done its job once an envelope was touched.
    let is_known = use_mut_ref(|| false);
    let mut numbers = frame.envelopes.iter().map(|moving| moving.envelope.number);
    *is_known.borrow_mut() |= matches!(touch.open.get(), Some(Target::Message(_)))
        || numbers.any(|number| touch.pulled(number).is_some());
    let hints = !*is_known.borrow()
        && !props.is_still
        && props.targets.is_none()
        && !frame.is_moving
        && matches!(next, None | Some(Target::Message(_)));
    let hint = hints.then(|| hint::at_an_envelope(props.lang, layout, &frame, next)).flatten();
    let cards = CardDrawing::all(survey, layout, moment, frame.passed).into_iter();
    let quiet =
        if props.is_still { Vec::new() } else { irrelevant::machines(&props.run, survey, moment) };
    let cards = cards.map(|mut card| {
        if viewpoint.is_some_and(|own| own != card.node) {
            return veil::card(survey, layout, card.node).unwrap_or_default();
        }
        if quiet.contains(&card.node) {
            card.class += " s-idle";
        }
        let target = Target::Node(card.node);
        if touch.open.get() == Some(target) {
            card.class += " s-chosen";
        }
        card.class += props.target_classes(target);
        let layers = card.layers.into_iter().map(|(class, shapes)| layer(class, shapes));
        target.button(card.class, card.spoken, layers.collect(), next == Some(target))
    });
    // Where wires cross, the last wire drawn receives the touch.
    let mut wires: Vec<_> = layout.wires.iter().enumerate().collect();
    if let Some(Target::Wire(asked)) = next {
        wires[asked..].rotate_left(1);
    }
    let wires = wires.into_iter().map(|(nth, line)| wire(nth, line, survey, &frame, next));
    let cuts = moment.lone_cuts();
    let scissors: Vec<_> = layout.wires.iter().flat_map(|it| it.scissors(&cuts)).collect();
    let walls = frame.picture.walls.iter().enumerate().map(|(nth, wall)| {
        let label = fill(
            words::WALL.say(props.lang),
            &[narrate::groups(props.lang, &survey.names, &wall.partition)],
        );
        Target::Wall(nth).button(String::new(), label, shapes(&wall.shapes()), false)
    });
    let envelopes =
        (0..).zip(&frame.envelopes).map(|moving| envelope(props, moving, &touch, &motion, next));
    let turns = turns(survey, layout, moment).into_iter().map(|(node, drawn)| {
        let label = fill(words::RUN_NEXT_OF.say(props.lang), &[survey.name(node)]);
        let turn = Target::Turn(node);
        turn.button("s-turn".into(), label, shapes(&drawn), next == Some(turn))
    });
    let on = |handle: fn(&Touch, &PointerEvent)| {
        let touch = Rc::clone(&touch);
        Callback::from(move |event| handle(&touch, &event))
    };
    let (clicked, typed) = (Rc::clone(&touch), Rc::clone(&touch));
    html! {
        <>
            <svg class={classes!("stage-drawing", frame.is_moving.then_some("s-moving"))} ref={&touch.drawing}
                viewBox={format!("0 0 {} {}", tenths(layout.size.0), tenths(layout.size.1))}
                role="group" aria-label={words::TITLE.say(props.lang)} tabindex="-1"
                onpointerdown={on(Touch::press)} onpointermove={on(Touch::drag)}
                onpointerup={on(Touch::release)} onpointercancel={on(Touch::cancel)} onpointerleave={on(Touch::leave)}
                onclick={move |event: MouseEvent| clicked.click(&event)}
                onkeydown={move |event: KeyboardEvent| typed.key(&event)}>
                if let Some(grid) = frame.picture.grid.clone() { <Grid {grid} is_editable={has_editable_logs(props)} /> }
                { layer("s-inert s-overview", [frame.picture.majorities.outlines.clone(), layout.chain(&survey.cast)].concat()) }
                <g>{ for wires }</g>
                <g class="s-inert">{ for frame.envelopes.iter().filter_map(thread) }</g>
                { layer("s-inert", scissors) }
                <g class="s-inert">{ shapes(&moment.past.shapes(layout)) }</g>
                <g class="s-inert" aria-hidden="true">{ hint }</g>
                <g>{ for walls }</g>
                <g>{ for cards }</g>
                { layer("s-inert s-majority", frame.picture.majorities.labels.clone()) }
                <g>{ for envelopes }</g>
                <g class="s-inert">{ shapes(&deadlock(props.lang, layout, moment)) }</g>
                <g>{ for turns }</g>
                if let Some([from, to]) = touch.stroke() {
                    <line class="s-stroke" x1={tenths(from.0)} y1={tenths(from.1)} x2={tenths(to.0)} y2={tenths(to.1)} />
                }
            </svg>
            // Always render both nodes, or Yew would rebuild the drawing and lose its focus.
            { props.leg.as_ref().map(|leg| clock::clock(props.lang, leg, moment.time + frame.passed)).unwrap_or_default() }
            { menu::menu(&touch, &motion, &props.run.look()).unwrap_or_default() }
        </>
    }
}

fn wire(nth: usize, wire: &Wire, survey: &StageNeeds, frame: &Frame, next: Option<Target>) -> Html {
    let names = |(from, to)| [survey.name(from), survey.name(to)];
    let directions = wire.directions();
    let (mut label, mut class) =
        (fill(words::WIRE.say(survey.lang), &names(directions[0])), "s-link".to_owned());
    if frame.picture.moment.hides(wire, &survey.cast) {
        class += " s-spoke";
    }
    let mut tips = Vec::new();
    for direction in directions {
        let mut travelling = frame
            .envelopes
            .iter()
            .filter(|it| !it.is_dot)
            .map(|it| &it.envelope)
            .filter(|it| it.delivery == Delivery::Travelling);
        if frame.picture.moment.cuts.contains(&direction) {
            label += &fill(words::IS_CUT.say(survey.lang), &names(direction));
            class += " s-cut";
        } else if let Some(envelope) = travelling.find(|it| (it.at.from, it.at.to) == direction) {
            class = format!("{class} s-lit {}", envelope.colour);
            tips.extend(wire.tip(direction.0, envelope.colour));
        }
    }
    let slow = frame.picture.moment.slow_wires.iter();
    for slow in slow.filter(|slow| directions.contains(&(slow.from, slow.to))) {
        let ([from, to], by) = (names((slow.from, slow.to)), narrate::span(survey.lang, slow.by));
        label += &fill(words::IS_SLOW.say(survey.lang), &[&by, from, to]);
        class += " s-slow";
        tips.extend(wire.clock(slow.from));
    }
    html! { <WireButton {nth} wire={wire.clone()} {class} {label} {tips} is_next={next == Some(Target::Wire(nth))} /> }
}

#[derive(Properties, PartialEq)]
struct GridProps {
    grid: Rc<GridDrawing>,
    is_editable: bool,
}

/// Tells whether a click on the grid opens the table of given logs. The keyboard has a button above the stage for that.
fn has_editable_logs(StageViewProps { run, is_still, .. }: &StageViewProps) -> bool {
    !is_still && run.is_free() && run.look().setup().entry.descriptor().takes_logs()
}

#[component]
fn Grid(GridProps { grid, is_editable }: &GridProps) -> Html {
    let onclick = is_editable.then(|| on_click(PageMessage::Dialog(Some(Dialog::Logs))));
    html! { <g class={classes!("s-grid", is_editable.then_some("s-editable"))} role="img" {onclick}><title>{ &grid.spoken }</title>{ for grid.parts().map(|part| layer("", part.to_vec())) }</g> }
}

#[derive(Properties, PartialEq)]
struct WireButtonProps {
    nth: usize,
    wire: Wire,
    class: String,
    label: String,
    tips: Vec<faultline_pictures::stage::Shape>,
    is_next: bool,
}

#[component]
fn WireButton(
    WireButtonProps { nth, wire, class, label, tips, is_next }: &WireButtonProps,
) -> Html {
    let lines = html! { <><path class="s-wire" d={wire.path()} /><path class="s-along" d={wire.path()} />{ shapes(tips) }</> };
    Target::Wire(*nth).button(class.clone(), label.clone(), lines, *is_next)
}

/// Draws a line from an envelope beside its wire to its position on the wire.
fn thread(MovingEnvelope { envelope, at: (x, y), .. }: &MovingEnvelope) -> Option<Html> {
    let (dx, dy) = Some(envelope.aside).filter(|aside| *aside != (0.0, 0.0))?;
    Some(
        html! { <line class={classes!("s-thread", envelope.colour)} x1={tenths(x - dx)} y1={tenths(y - dy)} x2={tenths(*x)} y2={tenths(*y)} /> },
    )
}

pub fn envelope(
    props: &StageViewProps,
    (nth, moving): (u32, &MovingEnvelope),
    touch: &Touch,
    motion: &Motion,
    next: Option<Target>,
) -> Html {
    let (survey, MovingEnvelope { envelope, at, size, is_dot }) = (&motion.survey, moving);
    let Envelope { number, short, wire, .. } = envelope;
    let ((x, y), remark) = match touch.pulled(*number) {
        Some(to) => (to, Some(menu::for_pull(motion, envelope, to).text)),
        None => (*at, envelope.remark(survey.lang)),
    };
    let transform = format!(
        "translate({} {}) scale({})",
        tenths(x),
        tenths(y),
        decimal((size * 100.0) as i64, 2)
    );
    let mut drawn =
        layer("", if *is_dot { envelope.dot() } else { envelope.shapes(remark.as_deref()) });
    let is_read = envelope.delivery == Delivery::Read;
    let can_be_touched = envelope.is_under_way() || is_read;
    if can_be_touched {
        let remark = remark.or(is_read.then(|| words::ARRIVED.say(survey.lang).to_owned()));
        let names = [envelope.at.from, envelope.at.to].map(|it| survey.name(it));
        let said = format!("{short} {} ({wire})", remark.unwrap_or_default());
        let label = labelled(survey.lang, &fill(words::ENVELOPE.say(survey.lang), &names), &said);
        let target = Target::Message(*number);
        drawn = target.button(
            format!("s-envelope{}", props.target_classes(target)),
            label,
            drawn,
            next == Some(target),
        );
    }
    // An envelope keeps its element, and so the focus. While scrubbing, it is faster to reuse the elements.
    let key = if props.is_scrubbed { u32::MAX / 2 + nth } else { *number };
    html! { <g {key} class={(!can_be_touched).then_some("s-inert")} {transform}>{ drawn }</g> }
}

pub(crate) use motion::END as MOVE_END;
