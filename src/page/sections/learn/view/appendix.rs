//! "As published": popular recipes that do not work, each with its cure.

use std::sync::Arc;

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::{AS_PUBLISHED, Lesson};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::context::Link;
use yew::prelude::*;

use super::list::{fold, row};
use crate::page::sections::SectionCx;
use crate::page::sections::learn::Learn;

const TITLE: Text = Text::new("As published", "网上常见的写法");
const GLOSS: Text = Text::new("{} popular recipes that do not work", "{} 个广为流传却有问题的写法");
const CURE: Text = Text::new("With its cure", "直接看修复");

pub(crate) fn recipes(learn: &Learn, cx: &SectionCx) -> Html {
    let lang = cx.lang();
    let recipe = |recipe: &'static Arc<Lesson>| {
        let before = recipe.script.task.parts.iter().take_while(|part| !part.cured).count();
        let part = recipe.part_name(before + 1);
        let to = Route::Lesson { section: Section::Learn, id: recipe.id.into(), part };
        row(cx, recipe, html! { <p><Link {to}>{ CURE.say(lang) }</Link></p> })
    };
    let gloss = fill(GLOSS.say(lang), &[AS_PUBLISHED.len().to_string()]);
    let summary = html! { <><b>{ TITLE.say(lang) }</b><small>{ gloss }</small></> };
    let list =
        html! { <ul class="map-list map-recipes">{ for AS_PUBLISHED.iter().map(recipe) }</ul> };
    fold(learn, "recipes", summary, list)
}
