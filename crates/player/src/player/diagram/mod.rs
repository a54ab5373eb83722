//! The timeline: draws a [`Scene`] as SVG, and lets people press, drag and zoom it.
//!
//! `layout` keeps the scene while only the playhead moves, and `figure` is drawn again only for a new scene. `playhead`
//! draws the few things that follow each step.

mod buttons;
pub(crate) mod comparison;
mod fault_ends;
pub(crate) mod figure;
mod gestures;
mod layout;
pub(crate) mod playhead;
pub mod shapes;
pub mod size;
mod spoken;
mod target;
#[cfg(test)]
mod tests;

use std::cell::Cell;
use std::rc::Rc;

use faultline_engine::words::{Lang, Text};
use faultline_pictures::explanation::Explanation;
use faultline_pictures::scene::{Scene, Sight, Viewport};
use yew::prelude::*;

use super::PlayerMessage;
use super::menu::content::MenuSubject;
use super::menu::view::MenuView;
use super::run::Run;
use super::selection::Selection;
use crate::widgets::context::sender;
use buttons::TimelineButtons;
use comparison::RunComparison;
use fault_ends::FaultEnds;
use figure::{Figure, Layer};
use gestures::{Gestures, use_gestures};
use shapes::px;
use size::use_size;
use spoken::SpokenSteps;

const TITLE: Text = Text::new("Space-time diagram of the run", "本次运行的时空图");
pub(crate) const DIAGRAM: Text = Text::new("Space-time diagram", "时空图");

#[derive(Properties, PartialEq)]
pub struct TimelineProps {
    pub run: Run,
    pub lang: Lang,
    /// The size to use until the container has been measured.
    pub size: (i32, i32),
    /// Whether the timeline initially shows the whole run rather than the latest steps.
    pub fit: bool,
    #[prop_or_default]
    pub(crate) selected: Option<Selection>,
    /// Whether this is the player's timeline, which has buttons and also shows recorded steps beyond the playhead.
    #[prop_or_default]
    pub(crate) is_live: bool,
    #[prop_or_default]
    pub(crate) is_playing: bool,
    /// Whether the end of a fault can be dragged.
    #[prop_or_default]
    pub(crate) has_fault_ends: bool,
    #[prop_or_default]
    pub(crate) comparison: Option<Rc<RunComparison>>,
    #[prop_or_default]
    pub explained: Option<ExplainedSteps>,
}

/// The steps that the timeline of an explanation draws, wherever the playhead is.
#[derive(Clone, PartialEq)]
pub struct ExplainedSteps {
    pub explanation: Rc<Explanation>,
    pub last_step: usize,
    /// Whether steps other than the causes are drawn, too.
    pub shows_all: bool,
}

/// Draws a scene without a playhead as two layers, lines and texts, so that the caller can draw between them.
/// Fades the messages with the numbers in `lapsed`.
pub fn under_and_over(scene: &Rc<Scene>, lang: Lang, lapsed: &[u32]) -> [Html; 2] {
    let layer = |layer| html! { <Figure scene={Rc::clone(scene)} {layer} {lang} lapsed={lapsed.to_vec()} is_own=false /> };
    [
        layer(Layer::Lines),
        Html::from_iter([layer(Layer::Texts), layer(Layer::Margins), playhead::names(scene)]),
    ]
}

/// Draws a run up to its playhead, without controls, for a `size` in pixels.
#[inline(never)]
pub fn still_timeline(run: &Run, lang: Lang, size: (f64, f64)) -> Html {
    let (timeline, (viewport, _)) = (run.look(), Viewport::enlarged(size, lang));
    let sight =
        Sight { focus: layout::part_in_focus(run), ..Sight::up_to(timeline.position(), viewport) };
    let scene = Rc::new(Scene::in_sight(&timeline, &sight));
    let ticks = scene.ticks.iter().map(|tick| &tick.label);
    let times = ticks.chain(scene.breaks.iter().map(|fold| &fold.label));
    html! {
        <svg class="diagram-drawing" viewBox={format!("0 0 {} {}", px(scene.frame.width), px(scene.frame.height))}>
            { Html::from_iter(under_and_over(&scene, lang, &[])) }
            <g transform={shapes::shift(scene.shift, 0.0)}>{ for times.map(|time| shapes::text("diagram-time", time)) }</g>
        </svg>
    }
}

thread_local! {
    /// A counter that gives each timeline a unique id.
    static TIMELINES: Cell<u32> = const { Cell::new(0) };
}

#[component]
pub fn TimelineView(props: &TimelineProps) -> Html {
    let gestures = use_gestures();
    let size = use_size(&gestures.room, props.size);
    let id = use_memo((), |()| format!("timeline{}", TIMELINES.replace(TIMELINES.get() + 1)));
    let laid = gestures.layout.borrow_mut().follow(props, size);
    let (scene, run) = (&laid.scene, props.run.look());
    let x = scene.x(run.position().min(scene.position));
    let is_past = run.position() < scene.position;
    let drawing = |scene: &Rc<Scene>, side: usize, over: Html| {
        let (frame, is_own) = (&scene.frame, side == 1);
        let layer = |layer| html! { <Figure scene={Rc::clone(scene)} {layer} lang={props.lang} {is_own} /> };
        let veil = |class| playhead::veil(frame, class, if is_past { x } else { frame.width });
        let summary = format!("{id}-{side}");
        let is_listed = props.is_live && !props.is_playing && !frame.is_strip;
        html! {
            <>
                { laid.headings[side].clone() }
                <p id={summary.clone()} class="diagram-summary">{ &scene.summary }</p>
                if is_listed { <SpokenSteps scene={Rc::clone(scene)} lang={props.lang} /> }
                <svg class={classes!("diagram-drawing", frame.is_strip.then_some("diagram-strip"), (!is_own).then_some("diagram-earlier"))}
                    width={px(frame.width * laid.factor)} height={px(frame.height * laid.factor)}
                    viewBox={format!("0 0 {} {}", px(frame.width), px(frame.height))}
                    role={if is_own { "group" } else { "img" }} aria-label={TITLE.say(props.lang)} aria-describedby={summary}
                    ref={if is_own { gestures.drawing.clone() } else { NodeRef::default() }}>
                    { layer(Layer::Lines) }
                    { veil("diagram-veil") }
                    { playhead::line(frame, x) }
                    { laid.parting.map(|x| playhead::parting(frame, x, props.lang, is_own)).unwrap_or_default() }
                    <g aria-hidden={is_listed.then_some("true")}>{ layer(Layer::Texts) }</g>
                    { veil("diagram-veil diagram-thin") }
                    { layer(Layer::Margins) }
                    { over }
                </svg>
            </>
        }
    };
    let on = |handle: fn(&Gestures, &PointerEvent)| {
        let gestures = Rc::clone(&gestures);
        Callback::from(move |event| handle(&gestures, &event))
    };
    let (clicked, typed) = (Rc::clone(&gestures), Rc::clone(&gestures));
    html! {
        <>
            <div class="diagram" ref={&gestures.room} tabindex={props.is_live.then_some("-1")}
                onpointerdown={on(Gestures::press)} onpointermove={on(Gestures::drag)}
                onpointerover={on(Gestures::point_at)} onpointerleave={on(Gestures::point_at)}
                onpointerup={on(Gestures::release)} onpointercancel={on(Gestures::cancel)}
                onclick={move |event: MouseEvent| clicked.click(&event)} onkeydown={move |event: KeyboardEvent| typed.key(&event)}>
                <div>{ laid.difference.clone() }{ laid.earlier.as_ref().map(|earlier| drawing(earlier, 0, playhead::names(earlier))) }</div>
                { drawing(scene, 1, html! {
                    <>
                        { playhead::controls(scene, props, gestures.pulled()) }
                        if props.has_fault_ends && !scene.frame.is_strip { <FaultEnds scene={Rc::clone(scene)} run={props.run.clone()} /> }
                        { gestures.pointed.get().and_then(|number| playhead::pointed_label(scene, number)).unwrap_or_default() }
                    </>
                }) }
            </div>
            { menu(props, &gestures) }
            <TimelineButtons gestures={Rc::clone(&gestures)} is_whole={laid.is_whole} is_needed={scene.is_crowded()}
                is_narrow={(props.is_live && !scene.frame.is_strip).then(|| scene.frame.is_narrow())} />
        </>
    }
}

fn menu(props: &TimelineProps, gestures: &Gestures) -> Html {
    let Some(selected) = props.selected.clone() else { return Html::default() };
    let anchor = gestures.anchor.borrow().clone();
    html! {
        <MenuView run={props.run.clone()} lang={props.lang} subject={MenuSubject::Selected(selected)} {anchor}
            close={sender(|()| PlayerMessage::Select(None))} />
    }
}
