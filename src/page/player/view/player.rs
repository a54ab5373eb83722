//! The player: a run's story, picture and verdict, and the optional panes.

use std::rc::Rc;

use faultline_engine::script::View;
use faultline_engine::words::Text;
use faultline_lessons::ReviewTask;
use faultline_pictures::scene::Frame;
use faultline_protocols::program::Language;
use yew::prelude::*;

use super::board::{BoardProps, board};
use super::divider::Divider;
use super::panes::{CodeExtent, use_panes};
use super::stage::{stage_place, timeline_place, use_sight_of_lane};
use super::steps::{under_stage, use_steps};
use super::transport::transport;
use crate::page::places::code::view::listing::program_story;
use crate::page::places::learn::fix::view::run_label;
use crate::page::places::learn::view::challenge::challenge;
use crate::page::places::learn::view::ending::use_before_and_after;
use crate::page::places::learn::view::lesson::lesson;
use crate::page::places::playground::view::cluster::ClusterBar;
use crate::page::places::playground::view::story::free_play;
use crate::page::places::teach::view::agenda::opening;
use crate::page::places::teach::view::exercise;
use crate::page::places::teach::view::presenting::remote;
use crate::page::places::teach::view::slide::{slide, text_slide};
use crate::page::player::diagram::use_size;
use crate::page::player::hand::HeldFault;
use crate::page::player::hand::late_fault::moved_fault_note;
use crate::page::player::hand::view::tray;
use crate::page::player::inspect::history::HistoryTab;
use crate::page::player::inspect::rule::use_sources;
use crate::page::player::inspect::view::{drawer, use_sight_of_drawer};
use crate::page::player::listing::CodePanel;
use crate::page::questions::fixes::view::{fix_note, fixes_under_why};
use crate::page::questions::lab::lab_sheet;
use crate::page::questions::row::run_head;
use crate::page::questions::weak_spots::in_lesson::LessonMaps;
use crate::page::questions::why;
use crate::page::state::{Act, Dialog, DisplayMode, State};
use crate::page::widgets::context::use_act;
use crate::page::widgets::named::point_out;

const THE_RUN: Text = Text::new("The run", "运行画面");

/// The number of machines from which the stage also needs the timeline's space.
const CROWD: usize = 7;

#[derive(Properties)]
pub(crate) struct PlayerProps {
    pub(crate) state: Rc<State>,
    /// The estimated size of the timeline's container, used until it is measured.
    pub(crate) size: (i32, i32),
}

impl PartialEq for PlayerProps {
    fn eq(&self, other: &PlayerProps) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

#[component]
pub(crate) fn Player(props: &PlayerProps) -> Html {
    let (state, act) = (&*props.state, use_act());
    let shelf = use_sources(state.run().look().setup().entry);
    let place = use_node_ref();
    let size = use_size(&place, props.size);
    let above = use_node_ref();
    let stage_size = use_size(&above, crate::page::shell::view::FIRST_STAGE.take());
    let panes = use_panes(state);
    let ending = use_before_and_after(state, panes.is_ending);
    use_sight_of_lane(&place, size, state);
    use_sight_of_drawer(state.inspected().is_some());
    let list = use_steps(state);
    let beside = use_mut_ref(|| None);

    let (run, lang) = (state.run().clone(), state.lang);
    let facts = BoardProps { run: run.clone(), lang, act: act.clone() };
    let has_sentence = run.lesson_state().is_some()
        && state.shows_story()
        && !state.is_at_fix()
        && state.comparison.is_none();
    let is_cluster = state.shows_cluster();
    // Reuse the side panels during a drag of the playhead or a fault, because they are too slow to redraw.
    let mut beside = beside.borrow_mut();
    if !state.dragged && state.hand.as_deref().is_none_or(HeldFault::is_of_goal) {
        *beside = None;
    }
    let SidePanels { story, caption, drawer } = beside.get_or_insert_with(|| SidePanels {
        story: frozen(if state.lab.is_open() {
            lab_sheet(state, &act)
        } else {
            story(state, &act)
        }),
        // A lesson shows the caption in its story instead, in place of its own sentence.
        caption: if has_sentence { Html::default() } else { under_stage(state, &facts) },
        drawer: frozen(
            state
                .inspected()
                .map(|tab| drawer(state, tab, &facts, &list, &shelf))
                .unwrap_or_default(),
        ),
    });
    let why = state.why.as_ref().map(|why| Rc::clone(&why.marks)).unwrap_or_default();
    let code = match &panes.code {
        CodeExtent::Hidden => Html::default(),
        CodeExtent::Excerpt(text) => {
            html! { <CodePanel run={run.clone()} excerpt={text.clone()} /> }
        }
        CodeExtent::Mistake => html! { <CodePanel run={run.clone()} {why} is_mistake_only=true /> },
        CodeExtent::Whole => html! { <CodePanel run={run.clone()} {why} /> },
    };
    let is_outside_lesson = run.lesson_state().is_none() && !panes.has_band;
    let has_head = state.guise != DisplayMode::Embedded
        && (is_outside_lesson || state.comparison.is_some())
        || state.map_behind_undo().is_some();
    let has_lanes = f64::from(size.1) >= Frame::STRIP;
    let has_maps = has_sentence
        && run.lesson_state().is_some_and(|lesson_state| !lesson_state.maps().is_empty());
    let has_history =
        has_sentence && run.lesson_state().is_some_and(|lesson_state| lesson_state.calls_history());
    let class = classes!(
        "page",
        state.guise.name(),
        format!("view-{}", panes.view.map_or("auto", |it| it.name())),
        if panes.has_band { "banded" } else { "sided" },
        (run.lesson_state().is_some() && state.shows_story()).then_some("told"),
        state.comparison.is_some().then_some("comparing"),
        state.why.as_ref().map(|why| if why.shows_all { "explained" } else { "explained causes" }),
        state.asked_why().map(|_| "why-open"),
        has_lanes.then_some("has-lanes"),
        (state.leg().is_some() && !state.still).then_some("flowing"),
        panes.is_called.then_some("called"),
        (state.shows_code == Some(true)).then_some("wants-code"),
        state.shows_more().then_some("more"),
        state.lab.is_wide().then_some("wide"),
        state.lab.is_open().then_some("asks"),
        state.inspected().is_none().then_some("no-tools"),
        (state.dialog == Some(Dialog::Settings)).then_some("beside-settings"),
        state.dragged.then_some("dragged"),
        state.is_at_prologue().then_some("prologue"),
        (run.review_task() == Some(ReviewTask::Mark) && state.shows_story()).then_some("marking"),
        state.is_at_fix().then_some("fixing"),
        panes.is_ending.then_some("ending"),
        (has_maps || has_history).then_some("mapped"),
        run.lesson_state().and_then(|lesson_state| lesson_state.viewpoint()).map(|_| "veiled"),
        state.shows_goal_lanes().then_some("at-goal"),
        state.has_tray().then_some("has-tray"),
        state.hand.as_deref().map(HeldFault::classes),
        has_head.then_some("free"),
        run.draft.as_ref().map(|_| "drafting"),
        is_cluster.then_some("cluster"),
        (run.look().world().machines().len() >= CROWD).then_some("crowded"),
    );
    html! {
        <main {class} onmouseover={point_out} onmouseout={point_out}>
            { state.slide().map(|it| slide(state, it, &act)) }
            { text_slide(state, &act) }
            { state.is_at_opening().then(|| opening(state, &act)) }
            <div class="screen">
                { story.clone() }
                { code }
                <div class="controls">
                    { transport(state, &act) }
                    { panes.buttons(state, has_lanes) }
                    { remote(state, &act) }
                </div>
                <section class="stage" aria-label={THE_RUN.say(lang)}>
                    { challenge(state, &act) }
                    { run_label(state) }
                    { fix_note(state) }
                    { moved_fault_note(state) }
                    // An `Option` would shift its siblings, and Yew would then recreate the
                    // elements whose size is observed.
                    { state.why.as_ref().map(why::view::headline).unwrap_or_default() }
                    { ending }
                    if has_maps { <LessonMaps run={run.clone()} /> }
                    if has_history {
                        <div class="lesson-history"><HistoryTab run={run.clone()} is_playing=false is_brief=true /></div>
                    }
                    if is_cluster { <ClusterBar run={run.clone()} /> }
                    { stage_place(state, &act, &above, if panes.view == Some(View::Timeline) { (0, 0) } else { stage_size }) }
                    { caption.clone() }
                    { tray(state) }
                    <Divider />
                    { timeline_place(state, &act, &place, size) }
                    { state.asked_why().map(|why| why::view::sentences(state, why)).unwrap_or_default() }
                </section>
                if has_head { { run_head(state, &facts) } } else { { board(&facts) } }
                { fixes_under_why(state) }
            </div>
            { drawer.clone() }
        </main>
    }
}

/// Draws the story: the lesson, a program's story, or free play.
pub(crate) fn story(state: &State, act: &Callback<Act>) -> Html {
    let lesson_state = state.run().lesson_state();
    html! {
        <section class="panel lesson" aria-labelledby="lesson-title">
            if let Some(lesson_state) = lesson_state {
                { lesson(state, &lesson_state, act) }
            } else if let Some(solution) = exercise::solution(state) {
                { solution }
            } else if state.run().look().setup().entry.knobs.language() == Some(Language::Python) {
                { program_story(state, act) }
            } else {
                { free_play(state, act) }
            }
        </section>
    }
}

/// The panels beside the diagram, as they were drawn when the playhead last rested.
struct SidePanels {
    story: Html,
    caption: Html,
    drawer: Html,
}

/// Wraps rendered HTML, so that Yew skips diffing when it gets a clone of the same wrapper.
fn frozen(drawn: Html) -> Html {
    html! { <Frozen drawn={Rc::new(drawn)} /> }
}

#[derive(Properties)]
struct FrozenProps {
    drawn: Rc<Html>,
}

impl PartialEq for FrozenProps {
    fn eq(&self, other: &FrozenProps) -> bool {
        Rc::ptr_eq(&self.drawn, &other.drawn)
    }
}

#[component]
fn Frozen(props: &FrozenProps) -> Html {
    Html::clone(&props.drawn)
}
