//! Says which cure has kept a run's faults from doing harm, and offers its switch. After a harmless delay, it offers a
//! slow wire if that does harm. If a machine is still paused, it offers to wake it instead.

use yew::prelude::*;

use super::story::{PlayProps, use_in_sight};
use crate::engine::Timeline;
use crate::engine::cures::{self, Harm, Slowed};
use crate::engine::interference::{Interference, Source};
use crate::page::message::Message;
use crate::page::playground;
use crate::page::run::Run;
use crate::page::state::{Act, PlayAct};
use crate::page::view::busy;
use crate::page::view::context::{use_act, use_lang, use_send};
use crate::page::view::on_click;
use crate::protocols::settings::Setting;
use crate::words::text::fill;
use crate::words::{Lang, Text, narrate};

const SAVED: Text = Text::new(
    "No harm in this run, thanks to the setting {}. Without it: {}.",
    "这次运行没有造成损失，靠的是设置{}。否则：{}。",
);
const REPEATED: Text = Text::new(
    "No harm done, though a request comes twice: {}",
    "同一个请求来了两次，但没有造成损失：{}",
);
const NEEDED: Text = Text::new(
    "This run depends on the setting {}. Without it: {}.",
    "这次运行依赖于设置{}。否则：{}。",
);
const PAUSED: Text = Text::new("{}, so the result may change.", "{}，结果还可能改变。");
const WAKE: Text = Text::new("Wake {}", "唤醒 {}");
const RISK: Text = Text::new("Run it without that", "去掉它再运行");
const SLOWER: Text = Text::new(
    "Only one message was late. If all from {} to {} take {} longer: {}.",
    "只有一条消息迟到了。如果 {} 发往 {} 的消息全都慢 {}：{}。",
);
const SLOW_WIRE: Text = Text::new("Slow the whole wire", "让整条链路变慢");
/// A run with a later fault is not played again for this.
const MOST_STEPS: usize = 2_000;

/// Tells whether somebody has interfered, and has seen that all went well.
fn is_unharmed(run: &Timeline, list: &[Interference]) -> bool {
    let is_past = |it: &Interference| !matches!(&it.source, Source::Hand(steps, _) if steps.start > run.position().min(MOST_STEPS));
    run.index().standing_breaks(run.len()).next().is_none()
        && list.iter().any(|it| !it.is_routine())
        && list.iter().all(is_past)
        && !run.is_unsettled()
        && (list.iter().all(|it| it.lasts.is_none()) || run.is_undisturbed_from_here())
}

/// Names the machines that the run leaves paused. Outside a lesson, each has a button that wakes it.
fn wake_offer(run: &Run, lang: Lang, send: &Callback<Message>) -> Option<Html> {
    let paused = narrate::still_paused(lang, &run.look())?;
    let names = run.look().world().names();
    let nodes = if run.lecture().is_none() { run.look().left_paused() } else { Vec::new() };
    let buttons = nodes.into_iter().map(|node| {
        let onclick = send.reform(move |_: MouseEvent| Message::Wake(node));
        html! { <button type="button" {onclick}>{ fill(WAKE.say(lang), &[&names[node.index()]]) }</button> }
    });
    Some(html! { <><p>{ fill(PAUSED.say(lang), &[paused]) }</p>{ for buttons }</> })
}

#[component]
pub(crate) fn NoHarmNote(PlayProps { run }: &PlayProps) -> Html {
    let (lang, act, send) = (use_lang(), &use_act(), use_send());
    let course = playground::course(&run.look());
    let asked = is_unharmed(&run.look(), &course.1).then_some(course);
    // The course that is looked into, the mistakes that are still to be tried, and the most telling harm so far.
    let search = use_mut_ref(|| (None, Vec::new(), None::<Harm>));
    let repeat = use_mut_ref(|| None);
    let slowed = use_mut_ref(|| None);
    let redraw = use_force_update();
    if asked.is_some() && search.borrow().0 != asked {
        let end = cures::unharmed_end(&run.look());
        *repeat.borrow_mut() = end.as_ref().and_then(cures::recognised_repeat);
        let is_free = end.is_some() && run.lecture().is_none();
        *slowed.borrow_mut() = is_free.then(|| cures::harm_of_slow_wire(&run.look())).flatten();
        // The repeat says why no harm was done, and the slow wire is the next move.
        let is_explained = repeat.borrow().is_some() && slowed.borrow().is_some();
        let mistakes = if end.is_some() && !is_explained {
            cures::avoided_mistakes(run.look().setup())
        } else {
            Vec::new()
        };
        *search.borrow_mut() = (asked.clone(), mistakes, None);
    }
    let left = asked.as_ref().map_or(0, |_| search.borrow().1.len());
    {
        // One mistake a task, so that the page keeps answering.
        let (search, run) = (search.clone(), run.clone());
        use_effect_with((asked.clone(), left), move |(_, left)| {
            let next = move || {
                let (run, (_, mistakes, best)) = (run.look(), &mut *search.borrow_mut());
                let harm = mistakes.pop().and_then(|it| cures::harm_prevented(&run, it));
                *best = harm.into_iter().chain(best.take()).min_by_key(|it| it.rank(run.setup()));
            };
            let then = move || {
                next();
                redraw.force_update();
            };
            let timer = (*left > 0).then(|| busy::draw_after(0, then));
            move || drop(timer)
        });
    }
    let harm = if asked.is_some() && left == 0 { search.borrow().2.clone() } else { None };
    let repeat = asked.as_ref().and(repeat.borrow().as_ref()).map(|event| {
        let recognised = narrate::event_sentence(lang, &run.look().world().names(), event);
        html! { <p>{ fill(REPEATED.say(lang), &[recognised]) }</p> }
    });
    let saved = if repeat.is_some() { NEEDED } else { SAVED };
    let slowed = asked.as_ref().and(slowed.borrow().clone());
    let paused = wake_offer(run, lang, &send);
    let place =
        use_in_sight((paused.is_some() || harm.is_some() || slowed.is_some()).then_some(()));
    let slower = slowed.map(|Slowed { wire, list, law }| {
        let names = run.look().world().names();
        let (from, to) = (names[wire.from.index()].as_str(), names[wire.to.index()].as_str());
        let sentence = fill(
            SLOWER.say(lang),
            &[from, to, &narrate::span(lang, wire.by), law.breach.say(lang)],
        );
        let onclick = send.reform(move |_: MouseEvent| Message::Replay(list.clone()));
        html! {
            <>
                <p>{ sentence }</p>
                <button type="button" {onclick}>{ SLOW_WIRE.say(lang) }</button>
            </>
        }
    });
    let named = |settings: &[Setting]| {
        let each: Vec<_> =
            settings.iter().map(|it| format!("“{}”", narrate::setting(lang, it))).collect();
        narrate::list(lang, &each)
    };
    let cure = harm.map(|Harm { mistakes, law }| {
        let settings = run.look().setup().settings.clone();
        let cures: Vec<_> = settings.iter().filter(|it| mistakes.iter().any(|other| other.name == it.name)).collect();
        html! {
            <>
                <p>{ fill(saved.say(lang), &[named(&cures).as_str(), law.breach.say(lang)]) }</p>
                if run.lecture().is_none() {
                    <button type="button" onclick={on_click(act, Act::Play(PlayAct::Risk(mistakes.clone())))}>
                        { fill(RISK.say(lang), &[named(&mistakes)]) }
                    </button>
                }
            </>
        }
    });
    html! { <div class="saviour" role="status" ref={place}>{ paused }{ repeat }{ cure }{ slower }</div> }
}
