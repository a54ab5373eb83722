//! The tray of faults, and the view that replaces the timeline while a fault is held.

mod gestures;
pub(crate) mod goal;
mod ground;
pub mod placed;

use std::rc::Rc;

use faultline_engine::explain::weak_spots::{Spot, SpotTarget};
use faultline_engine::replay::interference::Interference;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Text, narrate};
use faultline_kernel::Action;
use faultline_lab::weak_spots::words::fault_at;
use yew::prelude::*;

use super::goal::how_to_place;
use super::held::{FaultAim, FaultSource, HeldFault};
use super::spot_name::spot_name;
pub use super::{DragMessage, tray};
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::diagram::size::use_size;
use crate::player::spots::legend::legend;
use crate::widgets::busy;
use crate::widgets::context::{on_click, send};
use crate::widgets::focus::focus_without_scrolling;
use gestures::use_drag_gestures;
use ground::GroundLayout;

const TRAY_TITLE: Text = Text::new("Drag a fault onto the run", "把故障拖到运行上");
const TAKE: Text = Text::new("Take “{}”", "拿起“{}”");
const WITHOUT: Text = Text::new("The run without it", "没有它时的运行");
const ONTO_LANE: Text =
    Text::new("{}: choose a point on a lane, or a machine", "{}：选泳道上的一点，或一台机器");
const ONTO_ARROW: Text =
    Text::new("{}: choose an arrow, or an envelope", "{}：选一个箭头，或一个信封");
const ATTEMPT: Text =
    Text::new("Your run. Drag the fault to try again.", "你的这次运行。再拖一次故障，可以重试。");
const LET_GO: Text = Text::new("Let go to remove it", "松手即删除");
const PENDING: Text = Text::new("Playing it out …", "正在推演……");
const REFUSED: Text = Text::new("This fault cannot happen here", "这个故障无法在这里发生");
const KEYS: Text = Text::new(
    "Left and right move it, up and down change the lane, Enter drops it, Escape cancels.",
    "左右键移动，上下键换泳道，回车放下，Esc 取消。",
);
const TAKE_KEY: Text = Text::new("Enter takes it.", "按回车拿起。");
const CLOCK: Text = Text::new("Clock", "拨时钟");
const EARLIER: Text = Text::new("Earlier", "提前");
const LATER: Text = Text::new("Later", "推后");
const DROP: Text = Text::new("Drop here", "放在这里");
const CANCEL: Text = Text::new("Cancel", "取消");

/// The time budget for work between two frames, in milliseconds.
const WORK_MS: f64 = 8.0;

/// Draws the tray. It appears in the story panel on wide screens, and at the timeline on phones.
pub fn tray(player: &Player, cx: &PageCx) -> Html {
    if !player.has_tray(cx) {
        return Html::default();
    }
    let (lang, run) = (cx.lang(), player.run(cx));
    let chips = tray::faults(run).iter().enumerate().map(|(nth, fault)| {
        let name = tray::name(*fault, run).say(lang);
        html! {
            <button type="button" class="takes" data-fault={FaultSource::Tray(nth).code()} aria-label={fill(TAKE.say(lang), &[name])}>{ name }</button>
        }
    });
    html! {
        <div class="tray" role="group" aria-label={TRAY_TITLE.say(lang)}>
            <b aria-hidden="true">{ TRAY_TITLE.say(lang) }</b>
            { for chips }
        </div>
    }
}

impl HeldFault {
    /// Draws a placeholder for the verdict if the outcome is pending or the fault is impossible at its target.
    pub(crate) fn open_verdict(&self) -> Option<Html> {
        (self.is_pending() || self.is_refused()).then(|| {
            html! { <div class="panel board awaited"><p class="headline">{ self.why_no_outcome() }</p></div> }
        })
    }

    fn why_no_outcome(&self) -> &'static str {
        if self.is_refused() { REFUSED } else { PENDING }.say(self.lang)
    }

    /// Names the fault with its length: `Pause 40 s`.
    fn label(&self) -> String {
        let name = match self.baseline.taken_out.as_ref().and_then(Interference::action) {
            Some(Action::Jump(..) | Action::Skew(..)) => CLOCK,
            _ => tray::name(self.fault, &self.run),
        };
        let name = name.say(self.lang);
        self.fault
            .length()
            .map_or(name.into(), |length| format!("{name} {}", narrate::span(self.lang, length)))
    }

    /// Describes the spot under the pointer, or tells the user what to do.
    fn caption(&self) -> String {
        let (lang, run) = (self.lang, &self.baseline.run);
        match self.spot() {
            Some(_) if self.earlier_moment().is_some_and(|late| !late.is_done()) => {
                PENDING.say(lang).into()
            }
            Some(spot) if self.fault.hits_messages() => {
                fault_at(lang, &self.baseline, self.fault, spot)
            }
            Some(spot) => labelled(
                lang,
                &narrate::shown_names(lang, run.world())[usize::from(spot.node)],
                &spot_name(lang, run, spot),
            ),
            None if self.aim == FaultAim::Out => LET_GO.say(lang).into(),
            None if self.is_of_goal() => how_to_place(self.fault).say(lang).into(),
            None => fill(
                if self.fault.hits_messages() { ONTO_ARROW } else { ONTO_LANE }.say(lang),
                &[self.label()],
            ),
        }
    }

    /// Lists the codes of the stage's drop targets, each with whether the fault is over that target.
    pub(crate) fn stage_targets(&self) -> Vec<(String, bool)> {
        let spots = if self.staged().is(&self.run) { &self.on_stage[..] } else { &[] };
        let target = |spot: &_| (stage_code(spot), self.aim == FaultAim::Stage(*spot));
        spots.iter().map(target).collect()
    }

    /// Lists the player's classes while the fault is held.
    pub fn classes(&self) -> Classes {
        let is_veiled = self.is_pending() && matches!(self.aim, FaultAim::Timeline(_));
        classes!(
            if self.is_of_goal() { "aiming" } else { "holding" },
            is_veiled.then_some("awaits"),
            self.keeps_lanes_closed().then_some("lanes-closed"),
        )
    }
}

/// Returns the `data-target` value of a spot's machine or envelope on the stage.
fn stage_code(spot: &Spot) -> String {
    match spot.target {
        SpotTarget::Message(number) => format!("m{number}"),
        _ => format!("n{}", spot.node),
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct DragProps {
    pub(crate) held: Option<Rc<HeldFault>>,
}

/// Listens for a fault being taken, and draws it over the timeline.
#[component]
pub(crate) fn DragView(DragProps { held }: &DragProps) -> Html {
    let gestures = use_drag_gestures(held);
    match held.clone() {
        Some(held) => html! { <HeldView {held} {gestures} /> },
        None => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
struct HeldProps {
    held: Rc<HeldFault>,
    gestures: Rc<gestures::DragGestures>,
    #[prop_or_default]
    goal: goal::GoalMarks,
    /// Whether a goal's fault waits to be taken.
    #[prop_or_default]
    is_resting: bool,
    /// Whether picking the fault up is the learner's next action.
    #[prop_or_default]
    is_next: bool,
    /// Whether the run of the goal's attempt has the place of the lanes.
    #[prop_or_default]
    shows_attempt: bool,
}

#[component]
fn HeldView(
    HeldProps { held, gestures, goal, is_resting, is_next, shows_attempt }: &HeldProps,
) -> Html {
    let lang = held.lang;
    let size = use_size(&gestures.room, (0, 0));
    let layout = use_memo((Rc::as_ptr(&held.baseline), lang, held.steps.clone(), size), |_| {
        (size.0 > 0).then(|| Rc::new(GroundLayout::of(held, size)))
    });
    gestures.layout.replace(Option::clone(&layout));
    use_work(held);
    use_focus(&gestures.room, (!is_resting).then_some(held.source));
    let keys = if *is_resting { TAKE_KEY } else { KEYS }.say(lang);
    let attempt = if *shows_attempt && size.0 > 0 { goal.attempt.as_ref() } else { None };
    let (caption, spot) =
        (if *shows_attempt { ATTEMPT.say(lang).into() } else { held.caption() }, held.spot());
    let lanes = match attempt {
        Some(run) => ground::attempt(&run.look(), size, lang),
        None => layout.as_deref().map(|layout| layout.draw(held, goal)).unwrap_or_default(),
    };
    let spoken = match spot.map(|spot| held.mark(spot)) {
        Some(Some(mark)) => labelled(lang, &caption, &mark.ending),
        Some(None) if held.previews() => labelled(lang, &caption, held.why_no_outcome()),
        _ => caption.clone(),
    };

    html! {
        <div class={classes!("hand", is_resting.then_some("resting"), gestures.is_dragging().then_some("dragging"))}>
            <div class="hand-bar">
                if held.is_of_goal() {
                    <button type="button" class="takes" data-fault={held.source.code()} aria-label={fill(TAKE.say(lang), &[held.label()])}>{ held.label() }</button>
                } else {
                    <small>{ WITHOUT.say(lang) }</small>
                }
                <p class={spot.map(|_| "place")}>{ caption }</p>
                <div>
                    <button type="button" aria-label={EARLIER.say(lang)} onclick={on_click(DragMessage::Nudge { later: false })}>{ "‹" }</button>
                    <button type="button" aria-label={LATER.say(lang)} onclick={on_click(DragMessage::Nudge { later: true })}>{ "›" }</button>
                    <button type="button" class="primary" disabled={spot.is_none() || held.is_refused()} onclick={on_click(DragMessage::Drop)}>{ DROP.say(lang) }</button>
                    <button type="button" onclick={on_click(DragMessage::Cancel)}>{ CANCEL.say(lang) }</button>
                </div>
            </div>
            <div class="hand-ground" ref={&gestures.room} role="slider" tabindex="0" aria-label={labelled(lang, &held.label(), keys)} data-next={is_next.then_some("")}
                aria-valuemin="0" aria-valuemax={held.baseline.run.len().to_string()}
                aria-valuenow={spot.map_or(0, |spot| spot.after).to_string()} aria-valuetext={spoken}>
                { lanes }
            </div>
            <small class="hand-keys" aria-hidden="true">{ keys }</small>
            if held.previews() { { legend(lang, held.fault) } }
            <b class={classes!("hand-chip", matches!(held.aim, FaultAim::Timeline(_)).then_some("snapped"))} ref={&gestures.chip} aria-hidden="true">{ held.label() }</b>
        </div>
    }
}

/// Computes the outcomes of the untried spots between frames.
#[hook]
fn use_work(held: &Rc<HeldFault>) {
    use_effect_with(Rc::clone(held), move |held| {
        let timer = held.untried().map(|_| work_in_slices(DragMessage::Work));
        move || drop(timer)
    });
}

/// Schedules `message` to be sent repeatedly for up to `WORK_MS`. Dropping the returned timer cancels this.
fn work_in_slices(message: DragMessage) -> impl Sized {
    const MOST_SLICES: usize = 8;
    busy::draw_after(0, move || {
        let end = js_sys::Date::now() + WORK_MS;
        for _ in (0..MOST_SLICES).take_while(|slice| *slice == 0 || js_sys::Date::now() < end) {
            send(message);
        }
    })
}

/// Moves the focus to the held fault, and to Play after the drop. Also scrolls to the top, so that
/// a phone shows the pictures. For a goal, nothing scrolls and the lanes keep the focus.
#[hook]
fn use_focus(ground: &NodeRef, source: Option<FaultSource>) {
    use_effect_with((ground.clone(), source), |(ground, source)| {
        let is_free = source.is_some_and(|source| source != FaultSource::Goal);
        if is_free {
            gloo::utils::window().scroll_to_with_x_and_y(0.0, 0.0);
        }
        // Focusing fails only if the element has been removed, which is harmless.
        let _ = source.and(ground.cast()).map(|ground| focus_without_scrolling(&ground));
        move || {
            if is_free
                && let Ok(Some(play)) =
                    gloo::utils::document().query_selector(".transport .primary")
            {
                let _ = focus_without_scrolling(&play);
            }
        }
    });
}
