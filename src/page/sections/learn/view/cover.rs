//! A close-up of a lesson's run. The placeholder renders immediately; the run is played in a later
//! task, and the picture is cached.

use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::words::Lang;
use faultline_lessons::chapters::Cover;
use faultline_lessons::{LessonState, Side};
use faultline_pictures::scene::digits::tenths;
use faultline_pictures::stage::{CloseUp, CloseUpDrawing};
use faultline_player::player::diagram::size::use_size;
use faultline_player::player::stage::shapes::shapes;
use faultline_player::widgets::busy;
use faultline_player::widgets::context::use_lang;
use yew::prelude::*;

/// The time between two pictures, in which the browser paints and takes input.
const TURN_MS: u32 = 30;

type PictureKey = (&'static Cover, Option<usize>, Lang);

thread_local! {
    static DRAWN: RefCell<Vec<(PictureKey, Html)>> = const { RefCell::new(Vec::new()) };
}

#[derive(Properties, PartialEq)]
pub(crate) struct LessonPictureProps {
    pub(crate) cover: &'static Cover,
    /// The step to show, or `None` for the step of the damage.
    #[prop_or_default]
    pub(crate) step: Option<usize>,
    /// The text for screen readers. Without one, the picture only illustrates the text beside it.
    #[prop_or_default]
    pub(crate) label: Option<&'static str>,
    /// The picture's place in the order of drawing, from 1.
    pub(crate) turn: u32,
}

#[component]
pub(crate) fn LessonPicture(
    &LessonPictureProps { cover, step, label, turn }: &LessonPictureProps,
) -> Html {
    let (lang, redraw) = (use_lang(), use_force_update());
    let wanted = (cover, step, lang);
    let drawn =
        DRAWN.with_borrow(|all| Some(all.iter().find(|(key, _)| *key == wanted)?.1.clone()));
    let is_missing = drawn.is_none();
    use_effect_with(wanted, move |_| {
        let draw = move || {
            let drawn = close_up(cover, step, lang).map(drawing).unwrap_or_default();
            DRAWN.with_borrow_mut(|all| all.push((wanted, drawn)));
            redraw.force_update();
        };
        let timer = is_missing.then(|| busy::draw_after(turn * TURN_MS, draw));
        move || drop(timer)
    });
    html! { <div class="map-picture" role={label.and(Some("img"))} aria-label={label} title={label}>{ drawn }</div> }
}

fn close_up(cover: &Cover, step: Option<usize>, lang: Lang) -> Option<CloseUp> {
    let mut lesson_state =
        LessonState::new(Arc::clone(faultline_lessons::find(cover.lesson)?)).ok()?;
    lesson_state.turn_to(0);
    lesson_state.arrive();
    if let Some(step) = step {
        lesson_state.timeline_mut().seek(step);
    }
    Some(CloseUp::of(lesson_state.timeline_of(Side::Mistake), cover.machines, lang))
}

/// The size in pixels for which a close-up is drawn until its room is measured.
const USUAL_ROOM: (i32, i32) = (315, 189);

pub(crate) fn drawing(close_up: CloseUp) -> Html {
    html! { <CloseUpView close_up={Rc::new(close_up)} /> }
}

#[derive(Properties)]
struct CloseUpProps {
    close_up: Rc<CloseUp>,
}

impl PartialEq for CloseUpProps {
    fn eq(&self, other: &CloseUpProps) -> bool {
        Rc::ptr_eq(&self.close_up, &other.close_up)
    }
}

#[component]
fn CloseUpView(CloseUpProps { close_up }: &CloseUpProps) -> Html {
    let room = use_node_ref();
    let (width, height) = use_size(&room, USUAL_ROOM);
    html! { <div class="close-up-room" ref={room}>{ close_up_in(close_up, (width.into(), height.into())) }</div> }
}

/// Draws a close-up for a `room` in pixels.
pub(crate) fn close_up_in(close_up: &CloseUp, room: (f64, f64)) -> Html {
    let CloseUpDrawing { size, wires, cards } = close_up.drawing(room);
    html! {
        <svg class="close-up s-inert" viewBox={format!("0 0 {} {}", tenths(size.0), tenths(size.1))} aria-hidden="true">
            { shapes(&wires) }
            for card in cards {
                <g class={card.class}>
                    for (class, layer) in &card.layers { <g class={*class}>{ shapes(layer) }</g> }
                </g>
            }
        </svg>
    }
}

/// Draws a cover in its usual room, and asserts that its texts are whole.
#[cfg(test)]
pub(crate) fn usual_cards(
    cover: &Cover,
    step: Option<usize>,
) -> Vec<faultline_pictures::stage::CardDrawing> {
    let room = (USUAL_ROOM.0.into(), USUAL_ROOM.1.into());
    let cards = close_up(cover, step, Lang::En).unwrap().drawing(room).cards;
    assert_eq!(cards.len(), cover.machines.concat().len(), "{}", cover.lesson);
    assert!(!format!("{cards:?}").contains('…'), "{}", cover.lesson);
    cards
}

#[cfg(test)]
mod tests {
    use faultline_lessons::chapters::{CHAPTERS, Chapter};

    use super::*;

    #[test]
    fn every_picture_has_its_machines_shows_damage_and_can_be_read() {
        for Chapter { id, cover, .. } in CHAPTERS {
            let cards = usual_cards(cover, None);
            assert!(cards.iter().any(|card| card.class.contains("s-damaged")), "{id}");
        }
    }
}
