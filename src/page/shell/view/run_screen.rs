//! The screen of a run: the story, picture and verdict, and the optional panes.

use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_engine::script::View;
use faultline_engine::words::Text;
use faultline_lessons::ReviewTask;
use faultline_pictures::scene::Frame;
use faultline_player::base::choices::{Dialog, DisplayMode};
use faultline_player::base::section::Section;
use faultline_player::player::diagram::size::use_size;
use faultline_player::player::drag::held::HeldFault;
use faultline_player::player::drag::late_fault::moved_fault_note;
use faultline_player::player::drag::view::tray;
use faultline_player::player::inspect::rule::use_sources;
use faultline_player::player::inspect::view::{drawer, use_sight_of_drawer};
use faultline_player::player::listing::panel::CodePanel;
use faultline_player::player::see_as::SeeAs;
use faultline_player::player::view::board::{BoardProps, board};
use faultline_player::player::view::divider::Divider;
use faultline_player::player::view::stage::{stage_place, timeline_place, use_sight_of_lane};
use faultline_player::player::view::steps::{under_stage, use_steps};
use faultline_player::player::view::transport::transport;
use faultline_player::questions::comparison::compared;
use faultline_player::questions::fixes::view::{fix_note, fixes_under_why};
use faultline_player::questions::history::HistoryTab;
use faultline_player::questions::row::{lesson_tools, run_head};
use faultline_player::questions::sheet::panel::JobPanel;
use faultline_player::questions::sheet::view::lab_sheet;
use faultline_player::questions::weak_spots::in_lesson::LessonMaps;
use faultline_player::questions::weak_spots::map_behind_undo;
use faultline_player::questions::why::{self, OpenWhy, asked_why};
use faultline_player::widgets::named::point_out;
use yew::prelude::*;

use super::panes::{CodeExtent, shows_story, shows_whole_code, use_panes};
use crate::page::sections::code::view::listing::program_story;
use crate::page::sections::learn::view::challenge::challenge;
use crate::page::sections::lesson::fix::view::run_label;
use crate::page::sections::lesson::view::ending::use_before_and_after;
use crate::page::sections::lesson::view::screen::lesson;
use crate::page::sections::playground::draft::view::has_one_verdict;
use crate::page::sections::playground::view::cluster::ClusterBar;
use crate::page::sections::playground::view::story::{draft_story, free_play};
use crate::page::sections::teach::view::agenda::opening;
use crate::page::sections::teach::view::class::class_orders;
use crate::page::sections::teach::view::exercise;
use crate::page::sections::teach::view::presenting::remote;
use crate::page::sections::teach::view::slide::{slide, text_slide};
use crate::page::shell::state::State;

const THE_RUN: Text = Text::new("The run", "运行画面");

/// The number of machines from which the stage also needs the timeline's space.
const CROWD: usize = 7;

#[derive(Properties)]
pub(crate) struct RunScreenProps {
    pub(crate) state: Rc<State>,
    /// The estimated size of the timeline's container, used until it is measured.
    pub(crate) size: (i32, i32),
}

impl PartialEq for RunScreenProps {
    fn eq(&self, other: &RunScreenProps) -> bool {
        Rc::ptr_eq(&self.state, &other.state)
    }
}

#[component]
pub(crate) fn RunScreenView(props: &RunScreenProps) -> Html {
    let (page, cx, screen) = (&*props.state, &props.state.cx, props.state.run_screen());
    let (held, sheet) = (screen.player.panel::<HeldFault>(), screen.player.panel::<JobPanel>());
    let to_rush = page.playground.back_to_rush(cx).filter(|_| cx.section() == Section::Playground);
    let shelf = use_sources(screen.run(cx).look().setup().entry);
    let place = use_node_ref();
    let size = use_size(&place, props.size);
    let above = use_node_ref();
    let stage_size = use_size(&above, crate::page::shell::view::FIRST_STAGE.take());
    let panes = use_panes(screen, cx);
    let ending = use_before_and_after(&screen.player, cx, panes.is_ending);
    use_sight_of_lane(&place, size, &screen.player, cx);
    let shows_machines = screen.player.shows_machines(cx);
    use_sight_of_drawer(screen.player.inspected(cx).is_some(), shows_machines);
    let list = use_steps(&screen.player, cx);
    let beside = use_mut_ref(|| None);

    let (run, lang) = (screen.run(cx).clone(), cx.lang());
    let facts = BoardProps { run: run.clone(), lang };
    let has_sentence = run.lesson_state().is_some()
        && shows_story(&screen.player)
        && !screen.run(cx).is_at_fix()
        && compared(&screen.player).is_none();
    let is_cluster = screen.run(cx).shows_cluster();
    // Reuse the side panels during a drag of the playhead or a fault, because they are too slow to redraw.
    let mut beside = beside.borrow_mut();
    if !screen.player.is_scrubbing() && held.as_deref().is_none_or(HeldFault::is_of_goal) {
        *beside = None;
    }
    let SidePanels { story, caption, drawer } = beside.get_or_insert_with(|| SidePanels {
        story: frozen(match &sheet {
            Some(sheet) => {
                let leads_back = matches!(cx.section(), Section::Code(_)) || to_rush.is_some();
                let crumb = leads_back.then(|| page.open_section().crumb(cx));
                lab_sheet(&screen.player, cx, sheet, crumb)
            }
            None => story(page),
        }),
        // A lesson shows the caption in its story instead, in place of its own sentence.
        caption: if has_sentence { Html::default() } else { under_stage(&screen.player, &facts) },
        drawer: frozen(screen.player.inspected(cx).map_or_else(Html::default, |tab| {
            let (player, is_playing) = (&screen.player, screen.player.is_playing());
            let history = html! { <HistoryTab run={run.clone()} {is_playing} /> };
            drawer(player, tab, &facts, &list, &shelf, lesson_tools(player, cx), history)
        })),
    });
    let why = screen
        .player
        .panel::<OpenWhy>()
        .as_ref()
        .map(|why| Rc::clone(&why.marks))
        .unwrap_or_default();
    let code = match &panes.code {
        CodeExtent::Hidden => Html::default(),
        CodeExtent::Excerpt(text) => {
            html! { <CodePanel run={run.clone()} excerpt={text.clone()} /> }
        }
        CodeExtent::Mistake => html! { <CodePanel run={run.clone()} {why} is_mistake_only=true /> },
        CodeExtent::Whole => html! { <CodePanel run={run.clone()} {why} /> },
    };
    let is_outside_lesson = run.lesson_state().is_none() && !panes.has_band;
    let has_head = cx.window.mode != DisplayMode::Embedded
        && (is_outside_lesson || compared(&screen.player).is_some())
        || map_behind_undo(&screen.player, cx).is_some();
    let has_lanes = f64::from(size.1) >= Frame::STRIP;
    let has_maps = has_sentence
        && run.lesson_state().is_some_and(|lesson_state| !lesson_state.maps().is_empty());
    let has_history =
        has_sentence && run.lesson_state().is_some_and(|lesson_state| lesson_state.calls_history());
    let is_beside_story = run.lesson_state().is_some() && shows_whole_code(&screen.player, cx);
    let class = classes!(
        "page",
        cx.window.mode.name(),
        format!("view-{}", panes.view.map_or("auto", |it| it.name())),
        if panes.has_band { "banded" } else { "sided" },
        (run.lesson_state().is_some() && shows_story(&screen.player)).then_some("told"),
        compared(&screen.player).is_some().then_some("comparing"),
        screen.player.panel::<OpenWhy>().as_ref().map(|why| if why.shows_all {
            "explained"
        } else {
            "explained causes"
        }),
        asked_why(&screen.player).map(|_| "why-open"),
        has_lanes.then_some("has-lanes"),
        (screen.player.leg(cx).is_some() && !cx.window.reduces_motion).then_some("flowing"),
        panes.is_called.then_some("called"),
        (cx.preferences.shows_code() == Some(true)).then_some("wants-code"),
        screen.shows_more(cx).then_some("more"),
        sheet.as_ref().is_some_and(|sheet| sheet.is_wide()).then_some("wide"),
        screen.player.is_story_covered().then_some("asks"),
        (screen.player.inspected(cx).is_none() || shows_machines).then_some("no-tools"),
        // Why?, a sheet and a comparison need the whole height.
        (shows_machines && shows_story(&screen.player) && compared(&screen.player).is_none())
            .then_some("side-by-side"),
        (cx.dialog() == Some(Dialog::Settings)).then_some("beside-settings"),
        screen.player.is_scrubbing().then_some("dragged"),
        screen.run(cx).is_at_prologue().then_some("prologue"),
        (run.review_task() == Some(ReviewTask::Mark) && shows_story(&screen.player))
            .then_some("marking"),
        screen.run(cx).is_at_fix().then_some("fixing"),
        panes.is_ending.then_some("ending"),
        (has_maps || has_history).then_some("mapped"),
        run.lesson_state().and_then(|lesson_state| lesson_state.viewpoint()).map(|_| "veiled"),
        screen.player.panel::<SeeAs>().and_then(|see_as| see_as.class()),
        screen.player.shows_goal_lanes(cx).then_some("at-goal"),
        screen.player.has_tray(cx).then_some("has-tray"),
        held.as_deref().map(HeldFault::classes),
        has_head.then_some("free"),
        run.draft.as_ref().map(|_| "drafting"),
        is_cluster.then_some("cluster"),
        (run.look().world().machines().len() >= CROWD).then_some("crowded"),
    );
    html! {
        <main {class} onmouseover={point_out} onmouseout={point_out}>
            { screen.slide(cx).map(|it| slide(screen, cx, it)) }
            { text_slide(screen, cx) }
            { screen.is_at_opening(cx).then(|| opening(screen, cx)) }
            <div class="screen">
                { story.clone() }
                { code }
                <div class="controls">
                    { transport(&screen.player, cx, map_behind_undo(&screen.player, cx).is_some()) }
                    { panes.buttons(screen, cx, has_lanes) }
                    { remote(screen, cx, to_rush) }
                </div>
                <section class="stage" aria-label={THE_RUN.say(lang)}>
                    { challenge(&screen.player, cx) }
                    { run_label(screen, cx) }
                    { if has_one_verdict(&screen.player, cx) { Html::default() } else { fix_note(&screen.player, cx) } }
                    { moved_fault_note(&screen.player, cx) }
                    // An `Option` would shift its siblings, and Yew would then recreate the
                    // elements whose size is observed.
                    { screen.player.panel::<OpenWhy>().as_ref().map(why::view::headline).unwrap_or_default() }
                    { ending }
                    if has_maps { <LessonMaps run={run.clone()} /> }
                    if has_history {
                        <div class="lesson-history"><HistoryTab run={run.clone()} is_playing=false is_brief=true /></div>
                    }
                    if is_cluster { <ClusterBar run={run.clone()} /> }
                    { stage_place(&screen.player, cx, &above, if panes.view == Some(View::Timeline) { (0, 0) } else { stage_size }, is_beside_story, class_orders(screen, cx).unwrap_or_default()) }
                    { caption.clone() }
                    <>{ for screen.player.panels().map(|panel| panel.view(&screen.player, cx)) }</>
                    { tray(&screen.player, cx) }
                    <Divider />
                    { timeline_place(&screen.player, cx, &place, size, compared(&screen.player), screen.player.panel::<OpenWhy>().map(|why| why.drawn())) }
                    { asked_why(&screen.player).map(|why| why::view::sentences(&screen.player, cx, &why)).unwrap_or_default() }
                </section>
                if has_head { { run_head(&screen.player, cx, &facts, page.playground.tools(cx)) } } else { { board(&facts) } }
                { fixes_under_why(&screen.player, cx) }
            </div>
            { drawer.clone() }
        </main>
    }
}

/// Draws the story: the lesson, a program's story, a draft, or free play.
pub(crate) fn story(page: &State) -> Html {
    let (cx, screen, run) = (&page.cx, page.run_screen(), page.run());
    let (lesson_state, crumb) = (run.lesson_state(), || page.open_section().crumb(cx));
    html! {
        <section class="panel lesson" aria-labelledby="lesson-title">
            if let Some(lesson_state) = lesson_state {
                { lesson(screen, cx, &lesson_state) }
            } else if let Some(solution) = exercise::solution(screen, cx) {
                { solution }
            } else if run.look().setup().entry.knobs.language() == Some(Language::Python) {
                { program_story(&screen.player, cx, crumb()) }
            } else if let Some((open, draft)) = page.playground.open_draft_screen().zip(run.draft.as_ref()) {
                { draft_story(&screen.player, cx, crumb(), open, draft) }
            } else {
                { free_play(screen, cx, crumb()) }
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
