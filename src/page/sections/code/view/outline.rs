//! An outline of the lesson that a script defines, shown beside the editor.

use std::sync::Arc;

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lessons::{LessonState, Outlined};
use faultline_player::player::scripts;
use faultline_player::widgets::context::use_lang;
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

const TITLE: Text = Text::new("The lesson, part by part", "逐节查看这一课");
const ANSWER: Text = Text::new("Answer", "答案");
const KNOWN: Text = Text::new(
    "The screen shows this answer already: ask where it is about to change.",
    "答案已经显示在屏幕上：请在它即将变化的地方提问。",
);
const RUN: Text = Text::new("The run so far", "此时的运行结果");
const UNBROKEN: Text = Text::new("No law breaks in this run.", "这次运行没有违反任何不变量。");
const CURED: Text = Text::new(
    "No law breaks in this run. These cures are on: {}. To show a mistake, set another value.",
    "这次运行没有违反任何不变量。这些防护措施开着：{}。要演示错误，请把它改成别的值。",
);
const NOTHING: Text = Text::new(
    "Nothing yet: a lesson needs a line that begins with “say”, and no mistakes.",
    "还没有内容：至少要有一行以 say 开头，而且没有错误。",
);

#[derive(Properties, PartialEq)]
pub(crate) struct OutlineProps {
    pub text: AttrValue,
}

/// Draws the collapsible outline. The script is played only while the outline is open.
#[component]
pub(crate) fn Outline(props: &OutlineProps) -> Html {
    let (lang, is_open) = (use_lang(), use_state(|| false));
    let toggle = {
        let is_open = is_open.clone();
        Callback::from(move |_: MouseEvent| is_open.set(!*is_open))
    };
    let parts = use_memo((*is_open, props.text.clone(), lang), |(is_open, text, lang)| {
        let lesson = is_open.then(|| scripts::read(*lang, text).ok()).flatten();
        let lesson = lesson.filter(|lesson| !lesson.script.task.parts.is_empty());
        let lesson_state = lesson.and_then(|lesson| LessonState::new(Arc::new(lesson)).ok());
        let Some(mut lesson_state) = lesson_state else { return (Vec::new(), None) };
        let headlines = lesson_state
            .headlines(*lang)
            .into_iter()
            .map(|headline| if lesson_state.lesson().is_text() { None } else { Some(headline) });
        let headlines: Vec<_> = headlines.collect();
        (
            lesson_state.outline(*lang).into_iter().zip(headlines).collect(),
            lesson_state.cures_in_the_way(),
        )
    });
    let (parts, cures) = &*parts;
    let cures = cures.as_ref().map(|cures| {
        let cures: Vec<_> = cures.iter().map(|cure| format!("`set {cure}`")).collect();
        if cures.is_empty() {
            UNBROKEN.say(lang).into()
        } else {
            fill(CURED.say(lang), &[narrate::list(lang, &cures)])
        }
    });
    html! {
        <div class="outline">
            <button type="button" class="link" aria-expanded={is_open.to_string()} onclick={toggle}>{ TITLE.say(lang) }</button>
            if *is_open && parts.is_empty() { <p class="gloss">{ NOTHING.say(lang) }</p> }
            if let Some(cures) = cures { <p class="wrong">{ prose(&cures) }</p> }
            if *is_open { <ol>{ for parts.iter().map(|(one, headline)| part(lang, one, headline.as_ref())) }</ol> }
        </div>
    }
}

/// Draws a part of the lesson. `headline` is the run's result so far, and whether that result is damage.
fn part(lang: Lang, one: &Outlined, headline: Option<&(String, bool)>) -> Html {
    html! {
        <li>
            { for one.text.lines().map(|line| html! { <p>{ line.to_owned() }</p> }) }
            if let Some((sentence, is_bad)) = headline {
                <p class={classes!("gloss", is_bad.then_some("wrong"))}>{ labelled(lang, RUN.say(lang), sentence) }</p>
            }
            if let Some(asked) = &one.asked {
                <p><b>{ &asked.text }</b>{ " " }{ &asked.moment }</p>
                <ul>{ for asked.choices.iter().map(|choice| html! { <li>{ choice }</li> }) }</ul>
                if !one.truth.is_empty() { <p class="gloss">{ labelled(lang, ANSWER.say(lang), &one.truth) }</p> }
                if one.is_known { <p class="wrong">{ KNOWN.say(lang) }</p> }
            }
        </li>
    }
}
