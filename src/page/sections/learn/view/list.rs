//! The lists of the map: a row for each lesson, and folds that remember whether they are open.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{Lesson, chapters};
use faultline_player::widgets::context::{Link, send, sender, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use web_sys::Element;
use yew::prelude::*;

use super::challenge::TAKE_CHALLENGE;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::{Learn, LearnMessage};

const BEGUN: Text = Text::new("Begun", "学到一半");
const START: Text = Text::new("Start here", "从这里开始");
const NEXT: Text = Text::new("Up next", "接下来学");
const OPEN: Text = Text::new("Last opened", "上次打开");
pub(crate) const MINUTES: Text = Text::new("{} min", "{} 分钟");
pub(crate) const DONE: Text = Text::new("Done", "已学完");

pub(super) fn rows(cx: &SectionCx, ids: &[&'static str]) -> Html {
    let lessons = ids.iter().filter_map(|id| faultline_lessons::find(id));
    html! { <ul class="map-list">{ for lessons.map(|lesson| row(cx, lesson, Html::default())) }</ul> }
}

/// Returns a lesson's subtitle, or its teaser if the lesson is in no chapter.
pub(super) fn subtitle(lesson: &Lesson, lang: Lang) -> &str {
    let listed = chapters::all().find(|listed| listed.id == lesson.id);
    listed.map_or(lesson.teaser(lang), |listed| listed.subtitle.say(lang))
}

/// Draws a lesson with its tick, its minutes and its challenge, and `more` below it.
pub(super) fn row(cx: &SectionCx, lesson: &'static Lesson, more: Html) -> Html {
    let (lang, id) = (cx.lang(), lesson.id);
    let is_next = cx.lesson_to_continue().is_some_and(|next| next.id == id);
    let label = match is_next {
        true if cx.progress.is_newcomer() => Some(START),
        true => Some(NEXT),
        false => (cx.has_open(id) && !cx.progress.is_newcomer()).then_some(OPEN),
    };
    html! {
        <li class={is_next.then_some("map-next")}>
            <Link to={cx.progress.way_into(id)} class="map-row" is_current={cx.has_open(id)}>
                <b>{ lesson.title(lang) }</b>
                <small>
                    { subtitle(lesson, lang) }
                    if let Some(label) = label { { " " }<span class="map-tag">{ label.say(lang) }</span> }
                </small>
                <span class="map-minutes">{ fill(MINUTES.say(lang), &[lesson.minutes().to_string()]) }</span>
                { tick(lang, cx.progress.has_done(id), cx.progress.stops.within(id).is_some()) }
            </Link>
            if lesson.script.task.challenge.is_some() && !lesson.is_own() { <ChallengeButton {id} title={lesson.title(lang)} /> }
            { more }
        </li>
    }
}

pub(crate) fn tick(lang: Lang, is_done: bool, is_begun: bool) -> Html {
    html! {
        if is_done {
            <span class="map-tick done" role="img" aria-label={DONE.say(lang)}>{ icon(Icon::Good) }</span>
        } else if is_begun {
            <span class="map-tick begun" role="img" aria-label={BEGUN.say(lang)} />
        } else {
            <span class="map-tick" />
        }
    }
}

#[derive(Properties, PartialEq)]
struct ChallengeButtonProps {
    id: &'static str,
    title: &'static str,
}

#[component]
fn ChallengeButton(&ChallengeButtonProps { id, title }: &ChallengeButtonProps) -> Html {
    let lang = use_lang();
    let label = TAKE_CHALLENGE.say(lang);
    html! {
        <button type="button" class="map-challenge" title={label} aria-label={labelled(lang, label, title)}
            onclick={sender(move |_| LearnMessage::TakeChallenge(id))}>{ icon(Icon::Bolt) }</button>
    }
}

pub(super) fn fold(learn: &Learn, id: &'static str, summary: Html, content: Html) -> Html {
    let is_open = learn.map.unfolded.iter().any(|unfolded| unfolded == id);
    html! { <Fold {id} {is_open}><summary>{ summary }</summary>{ content }</Fold> }
}

#[derive(Properties, PartialEq)]
struct FoldProps {
    id: &'static str,
    is_open: bool,
    children: Html,
}

#[component]
fn Fold(props: &FoldProps) -> Html {
    let (id, was_open) = (props.id, props.is_open);
    let ontoggle = move |event: Event| {
        let is_open = event.target_unchecked_into::<Element>().has_attribute("open");
        if is_open != was_open {
            send(LearnMessage::Unfold(id, is_open));
        }
    };
    html! { <details class="map-fold" open={was_open} {ontoggle}>{ props.children.clone() }</details> }
}
