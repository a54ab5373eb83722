//! The maps in a lesson: the window without the fix and with it.
//!
//! They have short runs and no rows of fixes, so the page paints them itself.

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_lab::weak_spots::{SpotPainter, words};
use yew::prelude::*;

use super::ShownMap;
use super::view::{MapLanes, Marks};
use crate::player::PlayerMessage;
use crate::player::spots::drawing;
use crate::player::spots::legend::legend;
use crate::player::view::board::PlayProps;
use crate::widgets::context::{sender, use_lang};
use crate::widgets::named::unbroken;

const SIDES: [Text; 2] =
    [Text::new("Without the fix", "修复前"), Text::new("With the fix", "修复后")];

#[component]
pub fn LessonMaps(PlayProps { run }: &PlayProps) -> Html {
    let lang = use_lang();
    let screen =
        run.lesson_state().map(|lesson_state| (lesson_state.lesson().id, lesson_state.part_name()));
    let maps = use_memo((screen, lang), |_| {
        let plans = run
            .lesson_state()
            .map_or(Vec::new(), |lesson_state| lesson_state.maps().to_vec())
            .into_iter();
        let painted = plans.map(|plan| {
            let map = SpotPainter::new(plan.clone(), lang).without_fixes();
            ShownMap {
                link: None,
                job: None,
                unfound: Vec::new(),
                run: run.clone(),
                lang,
                map: Rc::new(map),
                plan: Rc::new(plan),
            }
        });
        painted.collect::<Vec<_>>()
    });
    let side = |(nth, shown): (usize, &ShownMap)| {
        let tone =
            shown.map.worst_window(&shown.plan).map(|window| drawing::tone(window.first().outcome));
        html! {
            <Marks shown={shown.clone()} watch={sender(move |(_, spot)| PlayerMessage::TryMark(nth, spot))}>
                if maps.len() > 1 {
                    <p class="spots-finding"><b class={tone}>{ SIDES[nth].say(lang) }</b>{ " " }{ unbroken(&words::finding(lang, &shown.plan, &shown.map)) }</p>
                }
                <MapLanes shown={shown.clone()} />
            </Marks>
        }
    };
    html! {
        <div class="lesson-maps" role="group" aria-label={words::TITLE.say(lang)}>
            <div>{ for maps.iter().enumerate().map(side) }</div>
            { maps.first().map(|shown| legend(lang, shown.plan.fault)) }
        </div>
    }
}
