//! Draws the words of an explanation: the headline above the timeline, and the sentences below it.

use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_kernel::sorted;
use faultline_lab::run_text::RunTextAsk;
use faultline_pictures::explanation::NumberedSentence;
use gloo::utils::{document, window};
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

use super::{OpenWhy, WhyMessage, long_run};
use crate::base::route::Route;
use crate::player::cx::PageCx;
use crate::player::diagram::shapes::tone;
use crate::player::see_as::view::ways_in;
use crate::player::{Player, PlayerMessage};
use crate::questions::fixes::view::way_to_fixes;
use crate::widgets::context::{Link, on_click, sender};
use crate::widgets::focus::focus_without_scrolling;
use crate::widgets::icons::{Icon, icon};
use crate::widgets::modal::CLOSE;
use crate::widgets::named::coloured;
use crate::widgets::prose::prose;
use crate::widgets::{busy, worker};

const SHOW_ALL: Text = Text::new(
    "Only the causes are drawn. Show all {} steps",
    "图中只画了相关的步骤。显示全部 {} 步",
);
const SHOW_CAUSES: Text =
    Text::new("All {} steps are drawn. Show only the causes", "图中是全部 {} 步。只看相关的步骤");

const LOOKING: Text = Text::new("Looking for the cause…", "正在查找原因…");
const LESSON: Text = Text::new("Lesson: {}", "课程：{}");
const ALSO: Text = Text::new("Also to blame: {}", "同样有问题：{}");

#[derive(Properties, PartialEq)]
struct WhyProps {
    why: Rc<OpenWhy>,
    #[prop_or_default]
    position: usize,
}

#[inline(never)]
pub fn headline(why: &Rc<OpenWhy>) -> Html {
    html! { <WhyHeadline why={Rc::clone(why)} /> }
}

#[inline(never)]
pub fn sentences(player: &Player, cx: &PageCx, why: &Rc<OpenWhy>) -> Html {
    html! { <WhySentences why={Rc::clone(why)} position={player.run(cx).look().position()} /> }
}

/// Draws the headline. Except in a lesson's recap, it takes the focus on opening and restores the
/// focus on closing.
#[component]
fn WhyHeadline(WhyProps { why, .. }: &WhyProps) -> Html {
    let heading = use_node_ref();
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
            // A phone has scrolled down to the fixes, and the run is at the top.
            if opener.is_some() {
                window().scroll_to_with_x_and_y(0.0, 0.0);
            }
        }
    });
    use_worker(why);
    html! {
        <div class="why-head" aria-busy={why.is_pending.then_some("true")}>
            <h2 tabindex="-1" ref={heading}>{ &why.explanation.headline }</h2>
            <p class="why-known" role="status">{ known_as(why) }</p>
            if !why.is_recap {
                <button type="button" class="quiet" aria-label={CLOSE.say(why.lang)}
                    onclick={sender(|_| WhyMessage::Close)}>{ icon(Icon::Close) }</button>
            }
        </div>
    }
}

/// Draws the mistake's name, any further mistakes, and outside a lesson the link to one.
fn known_as(why: &OpenWhy) -> Html {
    let lang = why.lang;
    let Some((culprit, others)) = why.explanation.culprits.split_first() else {
        return html! { if why.is_pending { { LOOKING.say(lang) } } };
    };
    let lesson =
        culprit.declared().and_then(|mistake| mistake.lesson_for(why.asked.look().setup()));
    let lesson = if why.shown.lesson_state().is_none() {
        lesson.and_then(faultline_lessons::find)
    } else {
        None
    };
    html! {
        <>
            <span>{ culprit.known_as(lang) }</span>
            if !why.is_recap { { way_to_fixes(lang) } }
            for other in others { <span title={other.sentence.clone()}>{ fill(ALSO.say(lang), &[&other.name]) }</span> }
            if let Some(lesson) = lesson {
                <span><Link to={Route::lesson(lesson.id)}>{ fill(LESSON.say(lang), &[lesson.title(lang)]) }</Link></span>
            }
        </>
    }
}

/// Asks a worker for the explanation, if that is pending.
#[hook]
fn use_worker(why: &Rc<OpenWhy>) {
    let why = Rc::clone(why);
    use_effect_with(why.is_pending.then(|| Rc::as_ptr(&why.explanation)), move |pending| {
        if pending.is_some() {
            let pending = Rc::clone(&why.explanation);
            let tell = sender(move |explanation| WhyMessage::Explained {
                pending: Rc::clone(&pending),
                explanation,
            });
            long_run::explain(&why.asked.look(), why.law, why.lang, tell);
        }
    });
}

/// Returns the diagnosis and the cure of a user's Python, once a worker has written them.
#[hook]
fn use_advice(why: &Rc<OpenWhy>) -> String {
    let (answer, why) = (use_state(|| None), Rc::clone(why));
    let (keep, explanation) = (answer.setter(), Rc::clone(&why.explanation));
    use_effect_with(Rc::clone(&explanation), move |explanation| {
        let (run, explanation) = (why.asked.look(), Rc::clone(explanation));
        if why.law.is_some()
            && why.shown.lesson_state().is_none()
            && !why.asked.is_transfer()
            && run.setup().settings.program_in(Language::Python).is_some()
        {
            let ask = RunTextAsk::advice(why.lang, long_run::shown(&run), why.law_name());
            busy::spawn(async move {
                keep.set(worker::text_of(&ask).await.map(|text| (explanation, text)));
            });
        }
    });
    match &*answer {
        Some((about, text)) if *about == explanation => text.clone(),
        _ => String::new(),
    }
}

#[component]
fn WhySentences(WhyProps { why, position }: &WhyProps) -> Html {
    let advice = use_advice(why);
    let (run, all) = (why.asked.look(), &why.explanation.sentences);

    let current = all.iter().map(|sentence| sentence.step).rfind(|step| step <= position);
    let item = |(number, sentence): (usize, &NumberedSentence)| {
        html! {
            <li>
                <button type="button" aria-current={(current == Some(sentence.step)).then_some("step")}
                    onclick={on_click(PlayerMessage::Seek(sentence.step))}>
                    <i class={tone(sentence.kind)}>{ number }</i>{ " " }<span>{ coloured(run.world(), &sentence.text) }</span>
                </button>
            </li>
        }
    };
    let other = if why.shows_all { SHOW_CAUSES } else { SHOW_ALL };
    let mut involved =
        Vec::from_iter(all.iter().filter_map(|sentence| run.index().node(sentence.step)));
    sorted::sort(&mut involved);
    involved.dedup();
    html! {
        <div class={classes!("why-words", why.is_recap.then_some("recap"))}>
            <ol>{ for (1..).zip(all).map(item) }</ol>
            if !advice.is_empty() { <p class="why-advice">{ prose(&advice) }</p> }
            if !why.explanation.steps.is_empty() {
                <button type="button" class="link" onclick={on_click(WhyMessage::ToggleAll)}>
                    { fill(other.say(why.lang), &[why.last_step.to_string()]) }
                </button>
            }
            if !why.is_recap && !involved.is_empty() { { ways_in(&run, &involved, why.lang) } }
        </div>
    }
}
