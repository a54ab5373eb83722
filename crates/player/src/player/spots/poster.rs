//! A map of weak spots as one picture, with its question, legend and fixes.

use faultline_engine::explain::weak_spots::SpotPlan;
use faultline_engine::words::{Lang, Text};
use faultline_lab::weak_spots::{MapRow, SpotMap, words};
use faultline_pictures::scene::Viewport;
use faultline_pictures::scene::labels::{Face, width};
use yew::prelude::*;

use super::drawing::{self, LINE_HEIGHT, SWATCH};
use crate::player::diagram::shapes::{px, shift};

const WIDTH: f64 = 1_000.0;
const MARGIN: f64 = 16.0;
/// The start and the length of a fix's line.
const LINE: (f64, f64) = (340.0, 640.0);
const ONLY_THESE: Text = Text::new(" other runs may still do harm.", "别的运行仍可能出事。");

/// The parts of a picture so far, and their height.
#[derive(Default)]
struct PosterRows(Vec<Html>, f64);

impl PosterRows {
    fn add(&mut self, height: f64, drawn: Html) {
        self.0.push(html! { <g transform={shift(0.0, self.1)}>{ drawn }</g> });
        self.1 += height;
    }
}

fn text(class: &'static str, (x, y): (f64, f64), text: &str) -> Html {
    html! { <text {class} x={px(x)} y={px(y)}>{ text }</text> }
}

/// Draws the map under the name of its `subject`, with the `fixes` of these indices.
pub(crate) fn poster(
    plan: &SpotPlan,
    map: &SpotMap,
    (subject, fixes): (&str, &[usize]),
    lang: Lang,
) -> Html {
    let (mut rows, question) = (PosterRows::default(), words::question(lang, plan.fault));
    rows.add(38.0, text("spot-title", (MARGIN, 30.0), &question));
    rows.add(26.0, text("diagram-time", (MARGIN, 12.0), subject));
    let mut x = MARGIN;
    for (sign, name) in drawing::legend(plan.fault) {
        rows.add(0.0, html! { <g transform={shift(x, 0.0)}>{ sign }{ text("", (SWATCH + 6.0, 12.0), name.say(lang)) }</g> });
        x += SWATCH + width(name.say(lang), Face::Strong) + 24.0;
    }
    rows.add(16.0, Html::default());
    let scene = drawing::scene(plan, Viewport { width: WIDTH, height: 0.0, lang, fit: true });
    rows.add(scene.frame.height, drawing::lanes(&scene, plan, map, lang));
    rows.add(20.0, text("spot-strong", (MARGIN, 12.0), &words::finding(lang, plan, map)));
    rows.add(20.0, text("diagram-time", (MARGIN, 12.0), &words::premise(lang, plan)));
    if let Some(victims) = words::victims(lang, plan, map)
        && !fixes.is_empty()
    {
        rows.add(0.0, text("spot-title", (MARGIN, 20.0), words::fixes_question(plan).say(lang)));
        rows.add(32.0, text("diagram-time", (LINE.0, 20.0), &victims));
    }
    for &nth in fixes {
        let Some(MapRow { effect: Some(effect), verdict, .. }) = map.rows.get(nth + 1) else {
            break;
        };
        let (title, remark) = words::fix(lang, plan, nth);
        rows.add(LINE_HEIGHT + if verdict.is_some() { 38.0 } else { 22.0 }, html! {
            <>
                { text("", (MARGIN, 17.0), &title) }
                { text("diagram-time", (MARGIN, 32.0), &remark) }
                <g transform={shift(LINE.0, 0.0)}>{ drawing::fix_line(map, nth, LINE.1) }</g>
                <g class={drawing::effect_tone(effect)}>{ text("diagram-title", (LINE.0, 36.0), &effect.text) }</g>
                if let Some(verdict) = verdict {
                    <g class={drawing::verdict_tone(verdict.standing())}>{ text("diagram-title", (LINE.0, 52.0), verdict.headline(lang)) }</g>
                }
            </>
        });
    }
    let attack = words::attack(lang, plan).unwrap_or_default();
    for sentence in attack.split_inclusive(". ").flat_map(|part| part.split_inclusive('。')) {
        rows.add(18.0, text("diagram-time", (MARGIN, 20.0), sentence));
    }
    let method = format!(
        "{} {}{}",
        words::method(lang, plan.fault),
        words::NO_PROOF.say(lang),
        ONLY_THESE.say(lang)
    );
    rows.add(36.0, text("diagram-time", (MARGIN, 20.0), &method));
    let PosterRows(parts, height) = rows;
    html! {
        <svg class="diagram-drawing" width={px(WIDTH)} height={px(height)} viewBox={format!("0 0 {} {}", px(WIDTH), px(height))}
            role="img" aria-label={question}>{ parts }</svg>
    }
}
