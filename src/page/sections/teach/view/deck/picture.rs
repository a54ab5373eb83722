//! A slide's picture: the stage, the timeline, the figure of Why?, the code, one machine's view, or what a cure changes.

use std::sync::Arc;

use faultline_engine::script::Show;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, narrate};
use faultline_kernel::NodeId;
use faultline_lessons::{Lesson, LessonState};
use faultline_pictures::scene::labels::Rect;
use faultline_pictures::stage::CloseUp;
use faultline_player::player::diagram::shapes::{px, rectangle};
use faultline_player::player::diagram::still_timeline;
use faultline_player::player::listing::still::still_excerpt;
use faultline_player::player::picture::poster::poster;
use faultline_player::player::run::Run;
use faultline_player::player::scripts;
use faultline_player::player::see_as::view::HAS_SEEN;
use faultline_player::player::stage::StageView;
use faultline_player::questions::why::share::use_explanation;
use xxhash_rust::xxh3::xxh3_64;
use yew::prelude::*;

use super::searched::{AlikeRuns, History};
use super::words::{Align, NodeColours, Paragraph, column};
use super::{LessonSlide, SlideKind, TOP, turn};
use crate::page::sections::learn::view::cover::close_up_in;
use crate::page::sections::lesson::view::ending::{SAME_FAULT, SIDES};

/// The widths of what may stand beside the stage: the code, and what a machine has seen.
const CODE: f64 = 520.0;
const SEEN: f64 = 320.0;
const MOST_SEEN: usize = 6;

#[derive(Clone, Debug)]
enum Subject {
    Stage,
    /// The stage, and the lines around this text: see [`Show::Code`].
    Code(String),
    Timeline,
    Why,
    /// The stage, and what this machine has seen.
    Seen(NodeId),
    Alike(NodeId),
    History,
    /// The ends of the run without and with its cure.
    BeforeAndAfter,
}

/// What a picture is drawn from. Two pictures are equal if they look the same, whatever their lessons say.
#[derive(Clone)]
pub(super) struct SlidePicture {
    pub(super) fingerprint: u64,
    lesson: Arc<Lesson>,
    page: usize,
    kind: SlideKind,
    lang: Lang,
    subject: Subject,
    area: Rect,
}

impl PartialEq for SlidePicture {
    fn eq(&self, other: &SlidePicture) -> bool {
        self.fingerprint == other.fingerprint
    }
}

/// Hashes a lesson's runs, with their names and without its texts.
pub(super) fn fingerprint(lesson_state: &LessonState) -> u64 {
    xxh3_64(lesson_state.timelines().iter().map(scripts::whole).collect::<String>().as_bytes())
}

impl SlidePicture {
    /// Describes the picture of the open screen. `runs` is the [`fingerprint`] of the lesson.
    pub(super) fn of(lesson_state: &LessonState, slide: &LessonSlide, runs: u64) -> SlidePicture {
        let subject = match lesson_state.show() {
            _ if slide.kind == SlideKind::Recap => Subject::Why,
            _ if lesson_state.is_cured_at_end() && !lesson_state.has_chosen_picture() => {
                Subject::BeforeAndAfter
            }
            Show::Why => Subject::Why,
            _ if lesson_state.calls_timeline() => Subject::Timeline,
            _ if let Some(node) = lesson_state.alike_to() => Subject::Alike(node),
            _ if let Some(node) = lesson_state.seen_as() => Subject::Seen(node),
            Show::History => Subject::History,
            Show::Code(text) => Subject::Code(text),
            _ => Subject::Stage,
        };
        let area = Rect { x: 24.0, y: TOP, w: 1232.0, h: slide.picture_bottom() - TOP - 4.0 };
        let first_step = lesson_state.narrated_steps().map_or(0, |steps| *steps.start());
        let numbers = [
            slide.lang as usize,
            area.h as usize,
            lesson_state.shown_run(),
            first_step,
            lesson_state.position(),
            lesson_state.viewpoint().is_some().into(),
            lesson_state.shows_its_damage().into(),
            (lesson_state.begins_a_run() || lesson_state.ends()).into(),
        ];
        SlidePicture {
            fingerprint: xxh3_64(format!("{runs} {subject:?} {numbers:?}").as_bytes()),
            lesson: Arc::clone(lesson_state.lesson()),
            page: slide.page,
            kind: slide.kind,
            lang: slide.lang,
            subject,
            area,
        }
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct PictureViewProps {
    pub(super) picture: SlidePicture,
}

/// Draws a picture. Its key must be the picture's fingerprint, so that no layout of another picture is kept.
#[component]
pub(super) fn PictureView(PictureViewProps { picture }: &PictureViewProps) -> Html {
    let Ok(mut lesson_state) = LessonState::new(Arc::clone(&picture.lesson)) else {
        return Html::default();
    };
    turn(&mut lesson_state, picture.page, picture.kind);
    let (run, lang, area) = (Run::of_lesson(lesson_state), picture.lang, picture.area);
    let split = |w: f64| (Rect { w, ..area }, Rect { x: area.x + w, w: area.w - w, ..area });
    let scene = || RunInArea { run: run.clone(), lang, area };
    match &picture.subject {
        Subject::Stage => stage(&run, lang, area),
        Subject::Code(text) => {
            let (left, right) = split(CODE);
            match still_excerpt(&run, text, lang, CODE - 8.0) {
                Some(code) => Html::from_iter([within(left, code), stage(&run, lang, right)]),
                None => stage(&run, lang, area),
            }
        }
        Subject::Timeline => timeline(&run, lang, area),
        Subject::Why => html! { <WhyFigure shown={scene()} /> },
        Subject::Seen(node) => {
            let (left, right) = split(SEEN);
            Html::from_iter([seen(&run, *node, lang, left), stage(&run, lang, right)])
        }
        Subject::Alike(node) => html! { <AlikeRuns shown={scene()} node={*node} /> },
        Subject::BeforeAndAfter => before_and_after(&run, lang, area).unwrap_or_default(),
        Subject::History => html! { <History shown={scene()} /> },
    }
}

/// A run, and the part of a slide that shows it.
#[derive(Clone, PartialEq)]
pub(super) struct RunInArea {
    pub(super) run: Run,
    pub(super) lang: Lang,
    pub(super) area: Rect,
}

/// Scales a drawing that has no size of its own to `area`.
pub(super) fn within(area: Rect, drawing: Html) -> Html {
    html! { <svg x={px(area.x)} y={px(area.y)} width={px(area.w)} height={px(area.h)}>{ drawing }</svg> }
}

pub(super) fn sheet(area: Rect) -> Html {
    rectangle("slide-sheet", &area, 12.0)
}

/// Returns `area` without a margin on each side.
pub(super) fn inset(area: Rect, margin: f64) -> Rect {
    Rect::around(area.centre(), area.w - 2.0 * margin, area.h - 2.0 * margin)
}

pub(super) fn stage(run: &Run, lang: Lang, area: Rect) -> Html {
    let size = (area.w as i32, area.h as i32);
    within(area, html! { <StageView run={run.clone()} {lang} {size} motion_ms=0 is_still=true /> })
}

fn timeline(run: &Run, lang: Lang, area: Rect) -> Html {
    let inner = inset(area, 8.0);
    Html::from_iter([sheet(area), within(inner, still_timeline(run, lang, (inner.w, inner.h)))])
}

/// Lists the last things that a machine has seen.
fn seen(run: &Run, node: NodeId, lang: Lang, area: Rect) -> Html {
    let run = run.look();
    let name = &narrate::spoken_names(lang, run.world())[node.index()];
    let mut paragraphs =
        vec![Paragraph::new(&fill(HAS_SEEN.say(lang), &[name]), 22.0, "slide-strong")];
    let (left_out, seen) = narrate::sightings(lang, &run, node);
    for (nth, sighting) in seen.iter().enumerate().skip(seen.len().saturating_sub(MOST_SEEN)) {
        let times =
            if sighting.times > 1 { format!(" ×{}", sighting.times) } else { String::new() };
        let silence = sighting.silence(lang).unwrap_or_default();
        let text = format!("{}. {silence} {}{times}", left_out + nth + 1, sighting.text);
        let class = if sighting.is_forgotten { "slide-quiet s-struck" } else { "" };
        paragraphs.push(Paragraph::new(&text, 19.0, class));
    }
    let list = column(&paragraphs, inset(area, 16.0), Align::TopLeft, &NodeColours::default());
    Html::from_iter([sheet(area), list])
}

/// Draws how the run ends without and with its cure, side by side.
fn before_and_after(run: &Run, lang: Lang, area: Rect) -> Option<Html> {
    let lesson_state = run.lesson_state()?;
    let (outcomes, omissions) =
        (lesson_state.before_and_after(lang)?, lesson_state.ending_omissions(lang));
    let close_ups = CloseUp::before_and_after(&lesson_state.ending_stills(), lang);
    let after = if lesson_state.ends_under_faults() { SAME_FAULT } else { SIDES[1] };
    let (w, colours, mut drawn) = (area.w / 2.0 - 6.0, NodeColours::default(), Vec::new());
    for (side, (title, x)) in [(SIDES[0], area.x), (after, area.x + area.w - w)].iter().enumerate()
    {
        let (card, outcome) = (Rect { x: *x, w, ..area }, &outcomes[side]);
        let omission = omissions[side].as_deref().unwrap_or_default();
        let class = match outcome.is_bad {
            true => "slide-bad slide-strong",
            false if omission.is_empty() => "slide-good slide-strong",
            false => "slide-warn slide-strong",
        };
        let heading = [
            Paragraph::new(title.say(lang), 26.0, "slide-strong"),
            Paragraph::new(&outcome.label, 19.0, "slide-quiet"),
        ];
        let result =
            [Paragraph::new(&outcome.headline, 26.0, class), Paragraph::new(omission, 19.0, "")];
        let inner = inset(card, 16.0);
        let middle = Rect { y: inner.y + 80.0, h: inner.h - 156.0, ..inner };
        let below = Rect { y: middle.y + middle.h, h: 76.0, ..inner };
        drawn.extend([
            sheet(card),
            column(&heading, Rect { h: 80.0, ..inner }, Align::TopLeft, &colours),
            within(middle, close_up_in(&close_ups[side], (middle.w, middle.h))),
            column(&result, below, Align::Centre, &colours),
        ]);
    }
    Some(Html::from_iter(drawn))
}

#[derive(Properties, PartialEq)]
struct WhyFigureProps {
    shown: RunInArea,
}

/// Draws the answer to Why?, or the timeline if no law is broken.
#[component]
fn WhyFigure(WhyFigureProps { shown: RunInArea { run, lang, area } }: &WhyFigureProps) -> Html {
    let explanation = use_explanation(run, *lang);
    match explanation {
        Some(explanation) if !explanation.steps.is_empty() => {
            let inner = inset(*area, 6.0);
            let figure = poster(&run.look(), &explanation, *lang, (inner.w, inner.h));
            Html::from_iter([sheet(*area), within(inner, figure)])
        }
        None if run.look().headline_law().is_some() => {
            html! { <g aria-busy="true">{ sheet(*area) }</g> }
        }
        _ => timeline(run, *lang, *area),
    }
}
