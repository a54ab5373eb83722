//! The slides between the lessons of a course, and after them.

use yew::prelude::*;

use super::class::link_for_others;
use super::results::results;
use crate::lessons::find;
use crate::lessons::plan::Slide;
use crate::page::learn::view::lesson::on_press;
use crate::page::state::{Act, State};
use crate::page::view::share::qr;
use crate::words::Ui;

pub(crate) fn slide(state: &State, slide: Slide, act: &Callback<Act>) -> Html {
    let (lang, ui) = (state.lang, Ui::of(state.lang));
    let lessons = state.plan.lessons.iter().filter_map(|id| find(id));
    let next = state.run().lecture().and_then(|it| state.plan.after(it.lesson()));
    let content = match slide {
        Slide::Break => html! { <p><b>{ next.map(|it| it.title(lang)) }</b></p> },
        Slide::Exercise => html! {
            <ul>{ for lessons.map(|it| html! { <li><b>{ it.title(lang) }</b>{ it.advice(lang) }</li> }) }</ul>
        },
        // The texts of own lessons would not fit into the code.
        Slide::Tomorrow => qr(lang, &link_for_others(&state.plan.link())),
        Slide::Results => results(lang, &state.results, &[&state.cohort], act),
    };
    html! {
        <section class="slide" aria-labelledby="slide-title">
            <link rel="stylesheet" href="static/lab.css" />
            <h2 id="slide-title">{ slide.title().say(lang) }</h2>
            <p>{ slide.text().say(lang) }</p>
            { content }
            <nav>
                <button type="button" class="quiet" onclick={on_press(act, Act::Clicker { onward: false })}>{ ui.previous }</button>
                <button type="button" class="quiet" onclick={on_press(act, Act::Clicker { onward: true })}>{ ui.next }</button>
            </nav>
        </section>
    }
}
