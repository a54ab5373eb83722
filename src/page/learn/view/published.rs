//! "As published": popular recipes that do not work, each with its cure.

use std::sync::Arc;

use yew::prelude::*;

use crate::lessons::{AS_PUBLISHED, Lesson};
use crate::page::state::Act;
use crate::page::view::on_click;
use crate::words::{Lang, Text, text::fill, text::labelled};

const TITLE: Text = Text::new("As published", "网上常见的写法");
const GLOSS: Text = Text::new(
    "Popular recipes that do not work. Each one breaks in fewer than ten presses of Next. Then you see its cure \
     under the same faults.",
    "广为流传却有问题的写法。每一个都用不到十次“下一步”就会出错，然后在同样的故障下看修复后的结果。",
);
const COUNT: Text = Text::new("{} recipes", "{} 个写法");
const CURE: Text = Text::new("With its cure", "修复后");

pub fn gallery(lang: Lang, act: &Callback<Act>) -> Html {
    let one = |recipe: &'static Arc<Lesson>| {
        let cure = labelled(lang, CURE.say(lang), &recipe.cured_by(lang));
        html! {
            <li>
                <button type="button" onclick={on_click(act, Act::Recipe(recipe.id, false))}>
                    <b>{ recipe.title(lang) }</b>
                    <small>{ recipe.teaser(lang) }</small>
                </button>
                <button type="button" class="link" onclick={on_click(act, Act::Recipe(recipe.id, true))}>{ cure }</button>
            </li>
        }
    };
    html! {
        <section aria-labelledby="as-published">
            <details class="chapter">
                <summary><h3 id="as-published">{ TITLE.say(lang) }</h3><small>{ fill(COUNT.say(lang), &[AS_PUBLISHED.len().to_string()]) }</small></summary>
                <p class="gloss">{ GLOSS.say(lang) }</p>
                <ul class="lesson-list">{ for AS_PUBLISHED.iter().map(one) }</ul>
            </details>
        </section>
    }
}
