//! Exports a run as an animated GIF. A hidden stage is frozen at each frame, and `static/film.js` captures it.

use std::sync::Arc;

use faultline_engine::Timeline;
use faultline_engine::words::{Lang, narrate};
use faultline_lessons::{LessonState, chapters};
use faultline_pictures::key_moments::KeyMoment;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use web_sys::Element;

use super::picture::import_module;
use crate::player::film::Film;
use crate::player::run::Run;
use crate::player::stage::{MOVE_END, StageView, StageViewProps};
use crate::widgets::{busy, dom};

#[wasm_bindgen]
extern "C" {
    /// The module `static/film.js`.
    type Studio;
    #[wasm_bindgen(method)]
    fn camera(this: &Studio) -> Promise;

    type Camera;
    #[wasm_bindgen(method)]
    fn shoot(
        this: &Camera,
        drawing: &Element,
        title: &str,
        verdict: &str,
        is_bad: bool,
        words: &str,
        ms: u32,
    ) -> Promise;
    #[wasm_bindgen(method)]
    fn bytes(this: &Camera) -> usize;
    #[wasm_bindgen(method, catch)]
    fn save(this: &Camera, name: &str) -> Result<(), JsValue>;
}

const STAGE: (i32, i32) = (960, 420);
/// The size budget in bytes at the film's start and at its end. Frames are skipped while the film
/// is over budget. The rest of 2 MB is reserved for the frame that exceeds the budget and for the
/// last frame.
const BYTES: [f64; 2] = [400_000.0, 1_650_000.0];
/// The maximum number of frames per film, and per step.
const MOST_FRAMES: usize = 480;
const FRAMES_OF_MOVE: usize = 8;
const FRAME_MS: u32 = 50;
/// The pause after each step, and at the end of the film.
const REST_MS: u32 = 200;
const END_MS: u32 = 4_000;

/// The texts around the stage.
#[derive(Default)]
struct FilmTitles {
    heading: String,
    verdict: String,
    is_bad: bool,
    words: String,
}

impl FilmTitles {
    fn of(lang: Lang, run: &Timeline, title: &str, captions: &[(usize, String)]) -> FilmTitles {
        let laws = run.broken().into_iter().map(|(law, _)| law);
        let (verdict, is_bad) = narrate::news_of_run(lang, run, laws);
        let caption = captions.iter().rfind(|(from, _)| *from <= run.position());
        let words = caption.map(|(_, words)| words.clone()).unwrap_or_default();
        FilmTitles {
            heading: format!("{title} · {}", narrate::span(lang, run.now())),
            verdict,
            is_bad,
            words,
        }
    }
}

/// Records a run from its start to its current step, and saves the file. Stops if `place` is
/// removed from the document.
pub(super) async fn save(
    lang: Lang,
    (run, title): (&Run, &str),
    place: &Element,
    tell_percent: &dyn Fn(usize),
) -> Result<(), JsValue> {
    let studio: Studio = import_module("./static/film.js").await?.unchecked_into();
    let camera: Camera = studio.camera().await?.unchecked_into();
    let (captions, last) = (captions(lang, run), run.look().position());
    let lesson = run.lesson_state().map(|lesson_state| lesson_state.lesson().id);
    let name = lesson.filter(|id| chapters::position(id).is_some()).unwrap_or("film");
    let mut run = Run::new(run.look().clone());
    run.change(|timeline| timeline.seek(0));
    let easel = dom::element("div", &[("class", "handout")])?;
    place.append_child(&easel)?;
    let props = |run: &Run, share: f64| {
        let run = run.clone();
        yew::props!(StageViewProps { run, lang, size: STAGE, motion_ms: 1, held_at: share })
    };
    let mut stage =
        yew::Renderer::<StageView>::with_root_and_props(easel.clone(), props(&run, MOVE_END))
            .render();
    let frames = (MOST_FRAMES / last.max(1)).clamp(1, FRAMES_OF_MOVE);
    let recorded: Result<(), JsValue> = async {
        let mut before = FilmTitles::default();
        for step in (0..last).step_by(last.div_ceil(MOST_FRAMES).max(1)).chain([last]) {
            let done = step as f64 / last.max(1) as f64;
            tell_percent((100.0 * done) as usize);
            run.change(|timeline| timeline.seek(step));
            let after = FilmTitles::of(lang, &run.look(), title, &captions);
            let is_repeat = run.look().index().repeats(step) > 0;
            for frame in if step == 0 || is_repeat { frames } else { 1 }..=frames {
                stage.update(props(&run, MOVE_END * (frame as f64 / frames as f64)));
                busy::yew_is_idle().await;
                let drawing = easel.query_selector("svg")?.filter(|svg| svg.is_connected());
                let drawing = drawing.ok_or("stopped")?;
                let ends = step == last && frame == frames;
                // Show a step's texts only after its event has happened.
                let (FilmTitles { heading, verdict, is_bad, words }, ms) = match frame == frames {
                    true if ends => (&after, END_MS),
                    true if after.words != before.words => (&after, reading_ms(&after.words)),
                    true if is_repeat => (&after, FRAME_MS),
                    true => (&after, REST_MS),
                    false => (if 2 * frame > frames { &after } else { &before }, FRAME_MS),
                };
                if ends || camera.bytes() as f64 <= BYTES[0] + (BYTES[1] - BYTES[0]) * done {
                    camera.shoot(&drawing, heading, verdict, *is_bad, words, ms).await?;
                }
            }
            before = after;
        }
        Ok(())
    }
    .await;
    stage.destroy();
    recorded?;
    camera.save(&format!("faultline-{name}.gif"))
}

/// Lists the captions, each with the step at which it appears. Uses the lesson's texts for the
/// shown run, or else the key moments.
fn captions(lang: Lang, run: &Run) -> Vec<(usize, String)> {
    let own = || {
        let run = run.look();
        KeyMoment::up_to(&run, run.position())
            .iter()
            .map(|moment| (moment.step, moment.sentence(&run, lang)))
            .collect()
    };
    let Some(shown) = run.lesson_state() else { return own() };
    let Ok(mut lesson_state) = LessonState::new(Arc::clone(shown.lesson())) else { return own() };
    // A lesson's texts do not describe a run that the learner has changed, and a review's texts
    // would give away the answer.
    if !shown.is_on_its_way() || shown.tryout_number().is_some() || shown.review.is_some() {
        return own();
    }
    let mut captions = Vec::new();
    for number in 1..=lesson_state.count() {
        lesson_state.turn_to(number);
        if lesson_state.shown_run() == shown.shown_run() {
            captions.push((lesson_state.target(), lesson_state.key(lang, false).replace('`', "")));
        }
    }
    if shown.number() == 0
        && let Some(film) = Film::of(shown.lesson().id)
    {
        captions = film.captions(lang).chain(captions.pop()).collect();
    }
    captions
}

/// Estimates the time to read a caption. A Chinese character has three bytes, and takes as long as three letters.
fn reading_ms(words: &str) -> u32 {
    (500 + 35 * words.len() as u32).min(END_MS)
}
