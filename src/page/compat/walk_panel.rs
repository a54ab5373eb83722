//! The panel of a recipe, shown in place of the lesson: what happened at the current stop, and the navigation.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::Side;
use faultline_lessons::walk;
use yew::prelude::*;

use crate::page::compat::walk::Walk;
use crate::page::places::learn::view::ending::comparison;
use crate::page::places::learn::view::lesson::navigation;
use crate::page::player::say;
use crate::page::state::{Act, Dialog, State};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::on_click;

const KIND: Text = Text::new("As published", "网上常见的写法");
const KEYS: Text = Text::new(
    "Next and Previous, or → and ←, jump between the steps that matter. For single steps, use Shift with → or \
     ←, or the buttons under the diagram.",
    "“下一步”“上一步”或 → ← 键在关键步骤之间跳转。要逐步查看，请按住 Shift 再按 → ←，或用图下方的按钮。",
);
const BETWEEN: Text = Text::new(
    "You are between two of these steps. The text under the diagram says what just happened.",
    "当前位于两个关键步骤之间。图下方的文字说明刚刚发生了什么。",
);
const MORE: Text = Text::new("Other recipes", "其他写法");
const AGAIN: Text = Text::new("Start again", "从头再来");
const CURE: Text = Text::new("The cure", "修复后");

pub fn walk_panel(state: &State, walk: &Walk, act: &Callback<Act>) -> Html {
    let (lang, way) = (state.lang, walk.way());
    let Some(standing) = walk.standing(state.run()) else { return Html::default() };
    let (at, count) = (standing.at, way.stops().len());
    let stop = way.stops()[at];
    let narration = way.told(lang, at);
    let place = (way.number(at) + 1, way.presses(stop.run) + 1);
    let (breaks, ends) = (way.breaks(at), at + 1 == count);
    let note = if breaks { "revealed bad" } else { "revealed right" };
    let steps = walk.run(stop.run).look().len();
    html! {
        <section class="panel lesson walk" aria-labelledby="walk-title">
            <p class="gloss">{ KIND.say(lang) }</p>
            <h2 id="walk-title" class="lesson-title">{ way.recipe().title(lang).to_owned() }</h2>
            <p class="walk-count">{ count_of(lang, walk, at) }</p>
            <div aria-live="polite">
                if stop.run == Side::Cure {
                    <p class="gloss">{ labelled(lang, "", &walk::Walk::cured_by(way.recipe(), lang)) }</p>
                }
                if stop.step > 0 {
                    <p class="gloss">{ format!("{:?}", (&say::seconds(way.time(&stop)))) }{ " · " }{ format!("{:?}", (stop.step, steps)) }</p>
                }
                { for narration.said.iter().map(|said| html! { <p class="lesson-text">{ said }</p> }) }
                if !narration.note.is_empty() {
                    if breaks || ends || stop.run == Side::Cure {
                        <div class={note}><p class="truth">{ icon(if breaks { Icon::Bad } else { Icon::Good }) }<span>{ &narration.note }</span></p></div>
                    } else {
                        <p class="gloss">{ &narration.note }</p>
                    }
                }
            </div>
            if at == 0 { <p class="gloss">{ KEYS.say(lang) }</p> }
            if !standing.exact { <p class="lesson-aside">{ BETWEEN.say(lang) }</p> }
            if ends {
                { comparison(lang, state.run().look().setup().entry.arena, &way.outcomes(lang), true, &[], &[]) }
                <div class="buttons-row">
                    <button type="button" onclick={on_click(act, Act::Dialog(Some(Dialog::Lessons)))}>{ MORE.say(lang) }</button>
                    <button type="button" onclick={on_click(act, Act::Recipe(walk.id(), false))}>{ AGAIN.say(lang) }</button>
                </div>
            }
            { navigation(lang, place, [stop.run == Side::Mistake, ends], (if breaks { CURE.say(lang) } else { "" }, Act::Lesson { onward: true }), act) }
        </section>
    }
}

/// Formats the progress as `3 of 8`. At the start, gives the number of stops instead.
fn count_of(lang: Lang, walk: &Walk, at: usize) -> String {
    let way = walk.way();
    let side = way.stops().get(at).map_or(Side::Mistake, |stop| stop.run);
    let (number, most) = (way.number(at), way.presses(side));
    let text = match (side, number) {
        (Side::Mistake, 0) => {
            Text::new("{1} presses lead to the broken law", "再按 {1} 次，就会违反不变量")
        }
        (Side::Cure, 0) => Text::new("The cure: {1} presses to its end", "修复后：按 {1} 次到结尾"),
        (Side::Mistake, _) => return format!("{:?}", (number, most)),
        (Side::Cure, _) => Text::new("The cure: {} of {}", "修复后：第 {} / {} 节"),
    };
    fill(text.say(lang), &[number.to_string(), most.to_string()])
}
