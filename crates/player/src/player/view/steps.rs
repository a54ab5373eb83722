//! The current step in words, and the steps around it.

use std::cell::RefCell;
use std::rc::Rc;

use faultline_arenas::ledger::Verdict;
use faultline_arenas::simulation::StepRecord;
use faultline_engine::run::partition;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text, narrate, stage};
use faultline_engine::{By, Timeline};
use faultline_kernel::{InFlight, TimerChange};
use faultline_pictures::key_moments::KeyMoment;
use faultline_pictures::scene::slots::Slots;
use wasm_bindgen::JsCast;
use web_sys::HtmlElement;
use yew::prelude::*;

use super::board::BoardProps;
use crate::base::section::Section;
use crate::player::cx::PageCx;
use crate::player::free_play::cluster::Quorum;
use crate::player::free_play::summary::summary;
use crate::player::{Player, PlayerMessage, say};
use crate::widgets::context::on_click;
use crate::widgets::named::coloured;

const WIRE_TEXT: Text = Text::new("Wire text", "报文");
pub const BY_SCRIPT: Text = Text::new("by the script", "脚本");
pub(crate) const STEPS: Text = Text::new("Steps", "步骤");
const BEFORE_FIRST: Text = Text::new(
    "Before the first step: every node has just started.",
    "第一步之前：所有节点都刚刚启动。",
);
const BY_HAND: Text = Text::new("by hand", "手动");
const SENDS: Text = Text::new("sends", "发送");
const SETS_TIMER: Text = Text::new("sets timer", "设置定时器：");
const CANCELS_TIMER: Text = Text::new("cancels timer", "取消定时器：");

/// The number of steps listed before the current step.
const LISTED: usize = 12;

/// Draws the current step's caption, which screen readers announce.
pub fn caption(props: &BoardProps) -> Html {
    let run = props.run.look();
    let names = narrate::shown_names(props.lang, run.world());
    let split = partition::at(run.branch().log(), run.position(), &run.world().machines());
    let text = match narrate::caption(props.lang, &run) {
        Some(_) if let Some((cuts, partition)) = &split => fill(
            if *cuts { stage::SPLIT } else { stage::JOINED }.say(props.lang),
            &[narrate::groups(props.lang, &names, partition)],
        ),
        Some(_) if let Some(summary) = summary(props.lang, &props.run) => summary,
        Some(caption) => caption,
        None => BEFORE_FIRST.say(props.lang).to_owned(),
    };
    // The key creates a new element for each caption. Words that move within one element would
    // count as a layout shift.
    html! {
        <p class="caption" aria-live="polite"><span key={text.clone()}>{ coloured(run.world(), &text) }</span></p>
    }
}

/// Draws the line below the stage. Playback is too fast for captions, so the line then shows the
/// latest key moment or the cluster's state.
pub fn under_stage(player: &Player, props: &BoardProps) -> Html {
    let run = props.run.look();
    let held = || match Quorum::of(&run).and_then(|quorum| quorum.state()) {
        Some(state) => Some(narrate::phrase(props.lang, &state)),
        None => Some(KeyMoment::latest(&run)?.sentence(&run, props.lang)),
    };
    let Some(text) = player.is_playing().then(held).flatten() else {
        return step_caption(props, !player.is_playing());
    };
    html! {
        <div class="step-told">
            <p class="caption" aria-live="polite"><span key={text.clone()}>{ coloured(run.world(), &text) }</span></p>
        </div>
    }
}

/// Draws the caption, with the step's messages collapsed below it. If `is_shown` is false, only
/// screen readers get the caption.
pub fn step_caption(props: &BoardProps, is_shown: bool) -> Html {
    let run = props.run.look();
    let names = narrate::shown_names(props.lang, run.world());
    // In the Playground, the wire text is in a message's menu and in Inspect.
    let has_wire_text = is_shown && props.run.section != Section::Playground;
    let record = run.record(run.position()).filter(|_| has_wire_text);
    let arrived = record.iter().flat_map(|record| &record.arrived).map(|it| (it.at, &it.text));
    let sent = record.iter().flat_map(|record| &record.sent).map(|it| (it.at, &it.text));
    let line = |(at, text): (InFlight, &String)| {
        let way = format!("{} → {} ", names[at.from.index()], names[at.to.index()]);
        html! { <li>{ coloured(run.world(), &way) }<code>{ text }</code></li> }
    };
    let lines: Vec<Html> = arrived.chain(sent).map(line).collect();
    html! {
        <div class={classes!("step-told", (!is_shown).then_some("unseen"))}>
            { caption(props) }
            if !lines.is_empty() {
                <details class="wire-text"><summary>{ WIRE_TEXT.say(props.lang) }</summary><ul>{ lines }</ul></details>
            }
        </div>
    }
}

/// The list as it was last drawn.
#[derive(Clone)]
pub struct List {
    element: NodeRef,
    /// The assignment of steps to rows.
    lines: Rc<RefCell<Slots>>,
}

/// Returns the state of the list of steps, and keeps the current step scrolled into view.
#[hook]
pub fn use_steps(player: &Player, cx: &PageCx) -> List {
    let here = (!player.is_scrubbing()).then(|| player.run(cx).look().position());
    let list = List { element: use_node_ref(), lines: use_mut_ref(Slots::default) };
    use_effect_with((list.element.clone(), here, player.inspected(cx)), |(element, here, _)| {
        if let Some(element) = here.and(element.cast::<HtmlElement>()) {
            show_current(&element);
        }
    });
    list
}

pub(crate) fn steps(props: &BoardProps, list: &List) -> Html {
    let run = props.run.look();
    let here = run.position();
    // List no later steps, which may give away the answer to a question.
    let first = here.saturating_sub(LISTED).max(1);
    let names = narrate::spoken_names(props.lang, run.world());
    let slots = list.lines.borrow_mut().assign((first..=here).map(|step| step as u64).collect());
    let line = |(step, slot): (usize, usize)| {
        let record = run.record(step);
        record.map(|record| item(props, &run, &names, step, slot, &record)).unwrap_or_default()
    };
    html! {
        <section class="panel steps" aria-labelledby="steps-title">
            <h2 id="steps-title">{ STEPS.say(props.lang) }</h2>
            if here == 0 {
                <p class="gloss">{ BEFORE_FIRST.say(props.lang) }</p>
            }
            <ol ref={&list.element} start={first.to_string()}>{ for (first..=here).zip(slots).map(line) }</ol>
        </section>
    }
}

/// Scrolls the list to the current step, without scrolling the page.
fn show_current(list: &HtmlElement) {
    let current = list.query_selector(".here").ok().flatten();
    if let Some(current) = current.and_then(|current| current.dyn_into::<HtmlElement>().ok()) {
        let middle = current.offset_top() - list.client_height() / 3;
        list.set_scroll_top(middle);
    }
}

fn item(
    props: &BoardProps,
    run: &Timeline,
    names: &[String],
    step: usize,
    slot: usize,
    record: &StepRecord,
) -> Html {
    let current = step == run.position();
    let by = run.branch().log().get(step - 1).map(|entry| entry.by);
    let by = match by {
        Some(By::Hand { .. }) => Some(BY_HAND.say(props.lang)),
        Some(By::Rule(_)) => Some(BY_SCRIPT.say(props.lang)),
        _ => None,
    };
    let breaks = run.index().breaks().iter().filter(|(_, at)| *at as usize == step);
    html! {
        <li key={slot} class={classes!(current.then_some("here"))}>
            <button type="button" class="line" aria-current={current.then_some("step")}
                onclick={on_click(PlayerMessage::Seek(step))}>
                <span class="at">{ format!("{step}") }</span>
                <span class="what">
                    { narrate::step_sentence(props.lang, run.world(), record) }
                    if let Some(by) = by { <small class="by">{ by }</small> }
                    { for breaks.map(|(law, _)| html! {
                        <small class="breaks">{ labelled(props.lang, narrate::verdict_word(props.lang, Verdict::Broken), law.title.say(props.lang)) }</small>
                    }) }
                </span>
                <span class="when">{ say::seconds(run.index().time(step)) }</span>
            </button>
            if current { { effects(props.lang, run, names, record) } }
        </li>
    }
}

/// Draws the messages that a step sent, and the timers that it set or cancelled.
fn effects(lang: Lang, run: &Timeline, names: &[String], record: &StepRecord) -> Html {
    if record.sent.is_empty() && record.timers.is_empty() {
        return Html::default();
    }
    let sent = record.sent.iter().map(|sent| {
        let to = names.get(sent.at.to.index()).map_or("", String::as_str);
        html! { <li>{ SENDS.say(lang) }{ " → " }{ to }{ " " }<code>{ &sent.text }</code></li> }
    });
    let timers = record.timers.iter().map(|(timer, change)| {
        let name = run.renamed(narrate::phrase(lang, &timer.title()));
        match change {
            TimerChange::Set(span) => html! {
                <li>{ SETS_TIMER.say(lang) }{ " " }<b>{ name }</b>{ " " }{ narrate::span(lang, *span) }</li>
            },
            TimerChange::Cancelled => html! { <li>{ CANCELS_TIMER.say(lang) }{ " " }<b>{ name }</b></li> },
        }
    });
    html! { <ul class="effects">{ for sent.chain(timers) }</ul> }
}
