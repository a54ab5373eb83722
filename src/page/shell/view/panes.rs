//! Decides whether the code and the timeline are shown, and draws the buttons that toggle them.
//!
//! The user's choice has priority and is remembered. Otherwise, a lesson's part opens the panes that it needs.

use faultline_arenas::program::Language;
use faultline_engine::script::{Show, View};
use faultline_engine::words::{Text, stage as words};
use faultline_lessons::ReviewTask;
use faultline_player::base::choices::DisplayMode;
use faultline_player::base::section::Section;
use faultline_player::player::cx::PageCx;
use faultline_player::player::inspect::{INSPECT, InspectTab};
use faultline_player::player::preferences::PreferencesMessage;
use faultline_player::player::{Player, PlayerMessage};
use faultline_player::questions::comparison::{self, compared};
use faultline_player::questions::why::asked_why;
use faultline_player::widgets::context::{on_click, send, use_lang};
use faultline_player::widgets::icons;
use yew::prelude::*;

use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;

const CODE: Text = Text::new("Code", "代码");

/// The window width below which player.css uses the phone layout.
const PHONE_WIDTH: i32 = 700;

fn is_phone() -> bool {
    gloo::utils::document_element().client_width() < PHONE_WIDTH
}

/// The amount of code that is shown.
#[derive(Clone, PartialEq)]
pub(crate) enum CodeExtent {
    Hidden,
    /// A few lines: see [`Show::Code`].
    Excerpt(String),
    /// The guilty line of an open Why?, within its function.
    Mistake,
    Whole,
}

pub(crate) struct Panes {
    /// The pictures to show. `None` leaves the timeline's height to the style sheet.
    pub(crate) view: Option<View>,
    /// Whether the lesson, rather than the user, has opened the timeline.
    pub(crate) is_called: bool,
    /// Whether a lesson's before-and-after comparison replaces the stage.
    pub(crate) is_ending: bool,
    pub(crate) code: CodeExtent,
    /// Whether the story is a band below the picture, and not a column beside it.
    pub(crate) has_band: bool,
    hide_timeline: Callback<MouseEvent>,
}

#[hook]
pub(crate) fn use_panes(screen: &RunScreen, cx: &PageCx) -> Panes {
    let run = screen.run(cx);
    let lesson_state = run.lesson_state();
    let lesson = lesson_state
        .as_ref()
        .map(|lesson_state| lesson_state.lesson().clone())
        .or_else(|| run.script());
    let source = lesson.map(|lesson| lesson.source.clone());
    let of_script = *use_memo(source, |source| View::of_script(source.as_ref()?));
    // The lesson part whose timeline the learner has closed.
    let dismissed = use_state_eq(|| None);
    let part = lesson_state.as_ref().map(|lesson_state| {
        (lesson_state.lesson().id, lesson_state.number(), lesson_state.interlude())
    });
    let needs_stage = lesson_state.as_ref().is_some_and(|lesson_state| {
        lesson_state.number() <= 1
            || lesson_state.interlude().is_some()
            || lesson_state.your_turn(cx.lang()).is_some()
    });
    let wants_code = cx.preferences.shows_code() == Some(true);
    // On a phone the code replaces the stage, so close the code when a lesson begins or asks for a move.
    use_effect_with(if needs_stage { part } else { None }, move |part| {
        if wants_code && part.is_some() && is_phone() {
            send(PreferencesMessage::ShowCode(None));
        }
    });
    let is_narrated = lesson_state.is_some() && shows_story(&screen.player);
    let show = match &lesson_state {
        Some(lesson_state) if is_narrated => lesson_state.show(),
        _ => Show::Stage,
    };

    let chosen = cx.preferences.view().or(of_script);
    let lacks_timeline = lesson_state.is_some() && chosen.is_none_or(|view| view == View::Stage);
    let calls = is_narrated
        && lesson_state.as_ref().is_some_and(|lesson_state| lesson_state.calls_timeline());
    let is_called = lacks_timeline && calls && *dismissed != part;
    let view = match lacks_timeline {
        _ if compared(&screen.player).is_some() || asked_why(&screen.player).is_some() => {
            Some(View::Timeline)
        }
        _ if screen.player.shows_goal_lanes(cx) => Some(View::Both),
        // A timeline would reveal the machines that the lesson hides.
        _ if matches!(show, Show::Only(_)) => Some(View::Stage),
        true if is_called => Some(View::Timeline),
        // Keep the timeline available while a sheet is open, because the sheet refers to it.
        true if !is_narrated => chosen,
        true => Some(View::Stage),
        false => chosen,
    };
    let is_at_ending = is_narrated
        && lesson_state.as_ref().is_some_and(|lesson_state| {
            lesson_state.is_cured_at_end() && !lesson_state.has_chosen_picture()
        });
    let is_ending = is_at_ending && view == Some(View::Stage) && screen.run(cx).is_at_end();
    let is_summary = lesson_state.as_ref().is_some_and(|lesson_state| lesson_state.is_at_figure());
    let code = match show {
        _ if shows_whole_code(&screen.player, cx) => CodeExtent::Whole,
        _ if asked_why(&screen.player).is_some_and(|why| why.marks.has_line()) => {
            CodeExtent::Mistake
        }
        _ if is_narrated && run.review_task() == Some(ReviewTask::Mark) => CodeExtent::Whole,
        // At the end of a lesson, only the advice behind More refers to the code.
        _ if (is_at_ending || is_summary) && !screen.shows_more(cx) => CodeExtent::Hidden,
        Show::Code(text) => CodeExtent::Excerpt(text),
        _ => CodeExtent::Hidden,
    };
    // Closing the timeline in a lesson must not close it in the Playground.
    let without = (!is_narrated || of_script.is_some()).then_some(View::Stage);
    let hide_timeline =
        use_callback((part, without, dismissed.setter()), |_, (part, without, dismissed)| {
            dismissed.set(*part);
            send(PlayerMessage::View(*without));
        });
    let is_watched = screen.projected_story().is_some() && shows_story(&screen.player);
    let has_band = (is_narrated || is_watched)
        && code != CodeExtent::Whole
        && !screen.player.shows_machines(cx);
    Panes { view, is_called, is_ending, code, has_band, hide_timeline }
}

/// Returns whether the run's story is visible, and not replaced by a sheet or by Why?.
pub(crate) fn shows_story(player: &Player) -> bool {
    !player.is_story_covered() && asked_why(player).is_none()
}

/// Returns whether the whole code is shown. Unless the user has chosen, it is shown for the
/// user's own program and at a review's fixes, but not in place of the guilty line of Why?.
pub(crate) fn shows_whole_code(player: &Player, cx: &PageCx) -> bool {
    let is_python =
        || player.run(cx).look().setup().entry.knobs.language() == Some(Language::Python);
    if asked_why(player).is_some_and(|why| why.marks.has_line()) {
        return cx.preferences.shows_code() == Some(true);
    }
    cx.preferences.shows_code().unwrap_or_else(|| {
        matches!(cx.section(), Section::Code(_))
            || player.run(cx).lesson_state().is_none() && is_python()
            || player.run(cx).is_at_fix()
                && player
                    .run(cx)
                    .lesson_state()
                    .is_some_and(|lesson_state| lesson_state.review.is_some())
    })
}
impl Panes {
    pub(crate) fn buttons(&self, screen: &RunScreen, cx: &SectionCx, has_timeline: bool) -> Html {
        let can_inspect =
            cx.window.mode == DisplayMode::Whole && screen.run(cx).review_task().is_none();
        // Lessons offer Compare inside Inspect. A presentation has no Inspect, so it needs the button here.
        let offers_compare = !can_inspect
            && screen.run(cx).is_at_fix()
            && (screen.run(cx).can_undo()
                || screen.attempts(cx).is_some_and(|attempts| attempts.chosen.is_some()))
            && compared(&screen.player).is_none();
        let compare =
            if offers_compare { comparison::view::button(&screen.player) } else { Html::default() };
        html! {
            <PaneButtons has_code={shows_whole_code(&screen.player, cx)} view={self.view} {has_timeline} is_lesson={screen.run(cx).lesson_state().is_some()}
                has_other_picture={compared(&screen.player).is_some() || asked_why(&screen.player).is_some()} {compare}
                is_inspecting={can_inspect.then(|| screen.player.inspected(cx).is_some())} hide_timeline={self.hide_timeline.clone()} />
        }
    }
}

#[derive(Properties, PartialEq)]
struct PaneButtonsProps {
    has_code: bool,
    view: Option<View>,
    has_timeline: bool,
    is_lesson: bool,
    /// Whether a comparison or Why? replaces the stage and the timeline.
    has_other_picture: bool,
    /// Whether Inspect is open, or `None` if Inspect is not available.
    is_inspecting: Option<bool>,
    compare: Html,
    hide_timeline: Callback<MouseEvent>,
}

#[component]
fn PaneButtons(props: &PaneButtonsProps) -> Html {
    let lang = use_lang();

    let choose = |view| on_click(PlayerMessage::View(Some(view)));
    let toggle = |name: &'static str, sign: Html, label: Text, is_on: bool, onclick| {
        html! {
            <button type="button" {name} aria-pressed={is_on.to_string()} {onclick}>{ sign }<span>{ label.say(lang) }</span></button>
        }
    };
    let code = on_click(PreferencesMessage::ShowCode(Some(!props.has_code)));
    let shown = match props.view {
        _ if props.has_other_picture => None,
        Some(view) => Some(view),
        None => Some(if props.has_timeline { View::Both } else { View::Stage }),
    };
    let picture = |view: View, sign, label| {
        let onclick = match view {
            View::Stage => props.hide_timeline.clone(),
            _ => closing_other_pane(&choose(view), props.has_code.then_some(&code)),
        };
        toggle(view.name(), sign, label, shown == Some(view), onclick)
    };
    let displaced = (props.has_timeline && !props.has_code && !props.has_other_picture)
        .then_some(&props.hide_timeline);
    // A lesson has one button until its timeline is open.
    let is_closed = props.is_lesson && props.view == Some(View::Stage);
    html! {
        <div class="views" role="group" aria-label={words::VIEW.say(lang)}>
            { props.compare.clone() }
            <div class={classes!("pictures", is_closed.then_some("closed"))}>
                { picture(View::Stage, sign("M1.5 5h4v6h-4zM10.5 5h4v6h-4zM5.5 8h5"), words::STAGE) }
                { picture(View::Both, sign("M2 2.5h12v11H2zM2 9h12"), words::BOTH) }
                { picture(View::Timeline, icons::timeline(), words::TIMELINE) }
            </div>
            { toggle("code", icons::code(), CODE, props.has_code, closing_other_pane(&code, displaced)) }
            if let Some(is_open) = props.is_inspecting {
                <button type="button" name="inspect" aria-expanded={is_open.to_string()}
                    onclick={on_click(PlayerMessage::Inspect((!is_open).then_some(InspectTab::Steps)))}>
                    { sign("M7 2.5a4.5 4.5 0 1 0 0 9a4.5 4.5 0 0 0 0-9M10.5 10.5l3.5 3.5") }<span>{ INSPECT.say(lang) }</span>
                </button>
            }
        </div>
    }
}

fn sign(d: &'static str) -> Html {
    html! { <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path {d} /></svg> }
}

/// Wraps a pane's click handler so that, on a phone, it also closes the `other` pane. Both panes
/// need the stage's space there.
fn closing_other_pane(
    own: &Callback<MouseEvent>,
    other: Option<&Callback<MouseEvent>>,
) -> Callback<MouseEvent> {
    let (own, other) = (own.clone(), other.cloned());
    Callback::from(move |event: MouseEvent| {
        if let Some(other) = &other
            && is_phone()
        {
            other.emit(event.clone());
        }
        own.emit(event);
    })
}
