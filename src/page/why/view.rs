//! Draws the words of an explanation: the headline above the timeline, and the sentences below it.

use std::rc::Rc;

use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{OpenWhy, WhyMessage};
use crate::explanation::NumberedSentence;
use crate::page::diagram::tone;
use crate::page::message::Message;
use crate::page::state::{Act, State};
use crate::page::view::context::use_send;
use crate::page::view::focus::focus_without_scrolling;
use crate::page::view::icons::{Icon, icon};
use crate::page::view::named::coloured;
use crate::page::view::prose::prose;
use crate::words::text::fill;
use crate::words::{Text, Ui};

const SHOW_ALL: Text = Text::new(
    "Only the causes are drawn. Show all {} steps",
    "图中只画了相关的步骤。显示全部 {} 步",
);
const SHOW_CAUSES: Text =
    Text::new("All {} steps are drawn. Show only the causes", "图中是全部 {} 步。只看相关的步骤");

#[derive(Properties, PartialEq)]
struct WhyProps {
    why: Rc<OpenWhy>,
    #[prop_or_default]
    position: usize,
}

#[inline(never)]
pub(crate) fn headline(why: &Rc<OpenWhy>) -> Html {
    html! { <WhyHeadline why={Rc::clone(why)} /> }
}

#[inline(never)]
pub(crate) fn sentences(state: &State, why: &Rc<OpenWhy>) -> Html {
    html! { <WhySentences why={Rc::clone(why)} position={state.run().look().position()} /> }
}

/// The headline. Unless a lesson has opened it, it takes the focus, and gives it back when it closes.
#[component]
fn WhyHeadline(WhyProps { why, .. }: &WhyProps) -> Html {
    let (send, heading) = (use_send(), use_node_ref());
    use_effect_with((heading.clone(), why.is_recap), |(heading, is_recap)| {
        let mut opener = None;
        if !is_recap && let Some(heading) = heading.cast::<Element>() {
            opener = document().active_element();
            window().scroll_to_with_x_and_y(0.0, 0.0);
            let _ = focus_without_scrolling(&heading);
        }
        move || {
            if let Some(opener) = opener.as_ref().and_then(JsCast::dyn_ref::<HtmlElement>) {
                let _ = opener.focus();
            }
        }
    });
    html! {
        <div class="why-head">
            <h2 tabindex="-1" ref={heading}>{ &why.explanation.headline }</h2>
            if !why.is_recap {
                <button type="button" class="quiet" aria-label={Ui::of(why.lang).close}
                    onclick={send.reform(|_| Message::Why(WhyMessage::Close))}>{ icon(Icon::Close) }</button>
            }
        </div>
    }
}

#[component]
fn WhySentences(WhyProps { why, position }: &WhyProps) -> Html {
    let (send, run, all) = (use_send(), why.asked.look(), &why.explanation.sentences);
    let sends = |message: Message| send.reform(move |_: MouseEvent| message.clone());
    let current = all.iter().map(|sentence| sentence.step).rfind(|step| step <= position);
    let item = |(number, sentence): (usize, &NumberedSentence)| {
        html! {
            <li>
                <button type="button" aria-current={(current == Some(sentence.step)).then_some("step")}
                    onclick={sends(Message::Act(Act::Seek(sentence.step)))}>
                    <i class={tone(sentence.kind)}>{ number }</i>{ " " }<span>{ coloured(run.world(), &sentence.text) }</span>
                </button>
            </li>
        }
    };
    let other = if why.shows_all { SHOW_CAUSES } else { SHOW_ALL };
    html! {
        <div class={classes!("why-words", why.is_recap.then_some("recap"))}>
            <ol>{ for (1..).zip(all).map(item) }</ol>
            if !why.advice.is_empty() { <p class="why-advice">{ prose(&why.advice.join(" ")) }</p> }
            if !why.explanation.steps.is_empty() {
                <button type="button" class="link" onclick={sends(Message::Why(WhyMessage::ToggleAll))}>
                    { fill(other.say(why.lang), &[why.last_step.to_string()]) }
                </button>
            }
        </div>
    }
}
