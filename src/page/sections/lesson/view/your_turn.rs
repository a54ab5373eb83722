//! "Your turn": the task, the gesture or button that solves it, and the result of any other move.

use faultline_engine::script::TryKind;
use faultline_engine::words::{Text, gesture, narrate};
use faultline_kernel::Span;
use faultline_lessons::{LeaseSlider, LessonState};
use faultline_player::player::cx::PageCx;
use faultline_player::player::{Player, PlayerMessage};
use faultline_player::widgets::context::{on_click, on_press, sender, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::named::coloured;
use faultline_player::widgets::prose::prose;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

use super::terms::narrated;
use crate::page::sections::lesson::your_turn::Grip;
use crate::page::sections::lesson::{LessonMessage, RunScreen};
use crate::page::sections::playground::view::no_harm::NoHarmNote;

const YOUR_TURN: Text = Text::new("Your turn: ", "轮到你了：");
const HOW: Text = Text::new("How?", "怎么操作？");
const HOLD: Text = Text::new("Hold: ", "按住：");
const HOLDING: Text = Text::new("Keep holding. To let go ends it.", "继续按住，松手即恢复。");
const BREAKS: Text = Text::new("It breaks", "出问题了");
const HOLDS: Text = Text::new("No damage", "没有问题");
pub(super) const PLAYING: Text = Text::new("This run is your own try.", "这次运行是你自己的尝试。");
const SCHEDULING: Text = Text::new("Who runs next? ", "下一条让谁执行？");
pub(crate) const AGAIN: Text = Text::new("Try again", "再试一次");
const ONWARD: Text = Text::new("Next shows the lesson’s solution.", "下一步是本课的做法。");
const PLAY_OUT: Text = Text::new("See what comes of it", "看看后果");
pub(crate) const TO_LESSON: Text = Text::new("Back to the lesson", "回到课程");
const LESSON_LEFT: Text = Text::new(
    "You have left the lesson’s run. It waits here.",
    "你已离开课程的运行，它会在这里等你。",
);

pub(super) fn your_turn(
    screen: &RunScreen,
    cx: &PageCx,
    lesson_state: &LessonState,
    task: &str,
) -> Html {
    let (lang, label) = (cx.lang(), task.trim_end_matches(['.', '。']));
    // Key the button by part, so that releasing a press does not click the next part's button.
    let key = lesson_state.number();
    // A learner who has asked for a goal's solution gets a button instead of having to find the gesture.
    let is_pressed = lesson_state.is_at_solution() && lesson_state.try_kind() == TryKind::Plain;
    match if is_pressed { TryKind::Next } else { lesson_state.try_kind() } {
        TryKind::Next => html! {
            <div class="lesson-try pressed" {key}>
                <button type="button" class="move" data-next="" onclick={on_press(LessonMessage::Turn { onward: true })}>
                    { icon(Icon::Play) }<span>{ prose(label) }</span>
                </button>
            </div>
        },
        TryKind::Hold => {
            let left = lesson_state
                .target()
                .saturating_sub(lesson_state.position() + screen.player.steps_under_way(cx));
            let done = if lesson_state.is_holding() {
                lesson_state.steps().saturating_sub(left)
            } else {
                0
            };
            html! {
                <div class="lesson-try pressed" {key}>
                    <HoldButton label={label.to_owned()} is_gripped={screen.is_gripping()}
                        can_hold={!cx.window.reduces_motion} {done} steps={lesson_state.steps()} />
                </div>
            }
        }
        TryKind::Lease => html! {
            if let Some(slider) = lesson_state.lease_slider() { <Slider label={label.to_owned()} {slider} {key} /> }
        },
        TryKind::Plain => html! {
            <div class="lesson-try" {key}>
                <b>{ YOUR_TURN.say(lang) }</b>{ narrated(lesson_state, lang, task) }{ " " }
                if let Some(how) = how(cx, lesson_state) {
                    <details><summary>{ HOW.say(lang) }</summary><p>{ how }</p></details>
                }
            </div>
        },
    }
}

#[derive(Properties, PartialEq)]
struct HoldProps {
    label: String,
    is_gripped: bool,
    /// Whether the button can be held. With reduced motion no clock runs, so only a plain press works.
    can_hold: bool,
    /// The number of steps that the fault has lasted, out of `steps`.
    done: usize,
    steps: usize,
}

#[component]
fn HoldButton(props: &HoldProps) -> Html {
    let lang = use_lang();
    let sends = |grip| sender(move |()| LessonMessage::Grip(grip));
    let (button, down, up) = (use_node_ref(), sends(Grip::Down), sends(Grip::Up));
    let onpointerdown = {
        let button = button.clone();
        move |event: PointerEvent| {
            if event.is_primary() && event.button() == 0 {
                // Capturing fails only if the pointer no longer exists.
                let _ = button
                    .cast::<Element>()
                    .map(|button| button.set_pointer_capture(event.pointer_id()));
                down.emit(());
            }
        }
    };
    html! {
        <button type="button" class="move held" data-next="" ref={button} {onpointerdown}
            onpointerup={up.reform(|_| ())} onpointercancel={up.reform(|_| ())} onclick={sends(Grip::Press).reform(|_| ())}
            oncontextmenu={|event: MouseEvent| event.prevent_default()}>
            <progress aria-hidden="true" max={props.steps.to_string()} value={props.done.to_string()} />
            { icon(Icon::Pause) }
            <span>
                if props.is_gripped {
                    { HOLDING.say(lang) }
                } else {
                    { props.can_hold.then(|| HOLD.say(lang)) }{ prose(&props.label) }
                }
            </span>
        </button>
    }
}

#[derive(Properties, PartialEq)]
struct SliderProps {
    label: String,
    slider: LeaseSlider,
}

#[component]
fn Slider(SliderProps { label, slider }: &SliderProps) -> Html {
    let lang = use_lang();
    let oninput = sender(|event: InputEvent| {
        let seconds = event.target_unchecked_into::<HtmlInputElement>().value().parse();
        LessonMessage::DragLease(Span::s(seconds.unwrap_or(1)))
    });
    let [value, max] =
        [slider.lease, slider.most].map(|span| span.as_ms().div_ceil(1000).to_string());
    let (length, breaks) = (narrate::span(lang, slider.lease), slider.breaks == Some(true));
    html! {
        <label class={classes!("lesson-try", "slider", slider.breaks.map(|_| "right"), breaks.then_some("breaks"))}>
            <b>{ prose(label) }</b>
            <input type="range" min="1" {max} {value} aria-valuetext={length.clone()} {oninput} />
            <span>{ length }{ " " }<b>{ slider.breaks.map(|_| if breaks { BREAKS } else { HOLDS }.say(lang)) }</b></span>
        </label>
    }
}

fn how(cx: &PageCx, lesson_state: &LessonState) -> Option<String> {
    gesture::how(
        cx.lang(),
        &narrate::spoken_names(cx.lang(), lesson_state.timeline().world()),
        lesson_state.wanted_action()?,
    )
}

/// Draws the result of the learner's own try. It replaces the part's text, which describes another run.
pub(super) fn own_try(player: &Player, cx: &PageCx, lesson_state: &LessonState) -> Html {
    let (lang, world) = (cx.lang(), lesson_state.timeline().world());
    if let Some(task) = lesson_state.your_turn(lang)
        && lesson_state.is_scheduling()
    {
        return html! { <div class="lesson-try"><b>{ SCHEDULING.say(lang) }</b>{ narrated(lesson_state, lang, task) }</div> };
    }
    let report = lesson_state.try_report(lang);
    let counts = report.as_ref().is_some_and(|report| report.counts);
    let advice = match lesson_state.try_kind() {
        _ if counts => Some(ONWARD.say(lang).to_owned()),
        TryKind::Plain if !lesson_state.asks_for_order() => how(cx, lesson_state),
        _ => None,
    };
    html! {
        <div class={classes!("lesson-try", "tried", counts.then_some("right"))}>
            <b>{ report.as_ref().map_or(PLAYING.say(lang), |report| report.verdict) }</b>
            if let Some(report) = report {
                <p>{ coloured(world, &report.story) }</p>
                <NoHarmNote run={player.run(cx).clone()} />
            }
            <p class="again">
                <button type="button" data-next={(!counts).then_some("")} onclick={on_click(LessonMessage::Resume)}>{ AGAIN.say(lang) }</button>
                if lesson_state.arrived() { { advice } }
            </p>
        </div>
    }
}

/// Draws a button that returns to the lesson's step. After a fault that no task asked for, first
/// describes the fault's effect.
pub(super) fn aside(player: &Player, cx: &PageCx, lesson_state: &LessonState) -> Html {
    let (lang, run) = (cx.lang(), lesson_state.timeline());
    let has_left = !lesson_state.is_on_its_way();
    let story =
        (has_left && !player.is_playing()).then(|| lesson_state.story_of_change(lang)).flatten();
    let goes_on = has_left && !player.is_playing() && story.is_none();
    html! {
        <div class="lesson-aside">
            if let Some(story) = story {
                <p class="own-story" role="status">{ coloured(run.world(), &story) }</p>
            } else if has_left {
                <p>{ LESSON_LEFT.say(lang) }</p>
            }
            if goes_on { <button type="button" onclick={on_click(PlayerMessage::ToEnd)}>{ PLAY_OUT.say(lang) }</button> }
            <button type="button" onclick={on_click(LessonMessage::Resume)}>{ TO_LESSON.say(lang) }</button>
        </div>
    }
}
