//! The note that explains why a run's faults did no harm, as Why? does, and offers to switch the
//! cure off. After a harmless delay, the note offers to slow the whole wire if that does harm. If a
//! machine is still paused, the note offers to wake the machine instead.

use faultline_engine::Timeline;
use faultline_engine::explain::cures::{self, Slowed};
use faultline_engine::replay::interference::{Interference, Source};
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate, say};
use faultline_pictures::explanation::HarmlessInquiry;
use faultline_player::player::free_play;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::run::Run;
use faultline_player::player::view::board::PlayProps;
use faultline_player::widgets::busy;
use faultline_player::widgets::context::{on_click, sender, use_lang};
use yew::prelude::*;

use super::story::use_in_sight;

const REPEATED: Text = Text::new(
    "No harm done, though a request comes twice: {}",
    "同一个请求来了两次，但没有造成损失：{}",
);
const PAUSED: Text = Text::new("{}, so the result may change.", "{}，结果还可能改变。");
const WAKE: Text = Text::new("Wake {}", "唤醒 {}");
const RISK: Text = Text::new("Run it that way", "这样改后再运行");
const SLOWER: Text = Text::new(
    "Only one message was late. If all from {} to {} take {} longer: {}.",
    "只有一条消息迟到了。如果 {} 发往 {} 的消息全都慢 {}：{}。",
);
const SLOW_WIRE: Text = Text::new("Slow the whole wire", "让整条链路变慢");
/// The last step at which a fault may occur for the run to be replayed for this note.
const MOST_STEPS: usize = 2_000;

/// Returns whether the user has interfered with the run, and has played far enough to see that no law broke.
fn is_unharmed(run: &Timeline, list: &[Interference]) -> bool {
    let is_past = |it: &Interference| !matches!(&it.source, Source::Hand(steps, _) if steps.start > run.position().min(MOST_STEPS));
    run.index().standing_breaks(run.len()).next().is_none()
        && list.iter().any(|it| !it.is_routine())
        && list.iter().all(is_past)
        && !run.lacks_a_result()
        && (list.iter().all(|it| it.lasts.is_none()) || run.is_undisturbed_from_here())
}

/// Names the machines that the run leaves paused. Outside a lesson, each has a button that wakes it.
fn wake_offer(run: &Run, lang: Lang) -> Option<Html> {
    let paused = narrate::still_paused(lang, &run.look())?;
    let names = narrate::spoken_names(lang, run.look().world());
    let nodes = if run.lesson_state().is_none() { run.look().left_paused() } else { Vec::new() };
    let buttons = nodes.into_iter().map(|node| {
        let onclick = sender(move |_: MouseEvent| FreePlayMessage::Wake(node));
        html! { <button type="button" {onclick}>{ fill(WAKE.say(lang), &[&names[node.index()]]) }</button> }
    });
    Some(html! { <><p>{ fill(PAUSED.say(lang), &[paused]) }</p>{ for buttons }</> })
}

#[component]
pub(crate) fn NoHarmNote(PlayProps { run }: &PlayProps) -> Html {
    let lang = use_lang();
    let course = free_play::course(&run.look());
    let result = free_play::last_decisive_step(&run.look());
    let asked = (run.look().position() >= result && is_unharmed(&run.look(), &course.1))
        .then_some((course, result, lang, run.look().setup().names.clone()));
    // The key of the run under analysis, and the search for the reason why it is unharmed.
    let search = use_mut_ref(|| (None, None::<HarmlessInquiry>));
    let repeat = use_mut_ref(|| None);
    let slowed = use_mut_ref(|| None);
    let tries = use_state(|| 0_usize);
    if asked.is_some() && search.borrow().0 != asked {
        let inquiry = HarmlessInquiry::begin(&run.look(), lang);
        *repeat.borrow_mut() = inquiry.as_ref().and(cures::recognised_repeat(&run.look()));
        let is_free = inquiry.is_some() && run.lesson_state().is_none();
        *slowed.borrow_mut() = is_free.then(|| cures::harm_of_slow_wire(&run.look())).flatten();
        *search.borrow_mut() = (asked.clone(), inquiry);
    }
    let (is_due, reason) = match asked.as_ref().and(search.borrow().1.as_ref()) {
        Some(inquiry) => (!inquiry.is_done(), inquiry.reason.clone()),
        None => (false, None),
    };
    // Run one attempt per browser task, so that the page stays responsive.
    use_effect_with((is_due, *tries), move |_| {
        let next = move || {
            search.borrow_mut().1.iter_mut().for_each(HarmlessInquiry::go_on);
            tries.set(*tries + 1);
        };
        let timer = is_due.then(|| busy::draw_after(0, next));
        move || drop(timer)
    });
    let repeat = asked.as_ref().and(repeat.borrow().as_ref()).and_then(|event| {
        let recognised =
            narrate::event_sentence(lang, &narrate::spoken_names(lang, run.look().world()), event);
        let recognised = run.look().renamed(recognised);
        let is_news = reason.as_ref().is_none_or(|reason| reason.headline != recognised);
        is_news.then(|| html! { <p>{ fill(REPEATED.say(lang), &[recognised]) }</p> })
    });
    let has_cure = reason.as_ref().is_some_and(|reason| !reason.mistakes.is_empty());
    let slowed = asked.as_ref().and(slowed.borrow().clone());
    let paused = wake_offer(run, lang);
    let place = use_in_sight((paused.is_some() || has_cure || slowed.is_some()).then_some(()));
    let slower = slowed.map(|Slowed { wire, list, law }| {
        let names = narrate::spoken_names(lang, run.look().world());
        let (from, to) = (names[wire.from.index()].as_str(), names[wire.to.index()].as_str());
        let sentence = fill(
            SLOWER.say(lang),
            &[from, to, &narrate::span(lang, wire.by), law.breach.say(lang)],
        );
        let onclick = sender(move |_: MouseEvent| FreePlayMessage::Replay(list.clone()));
        html! {
            <>
                <p>{ run.look().renamed(sentence) }</p>
                <button type="button" {onclick}>{ SLOW_WIRE.say(lang) }</button>
            </>
        }
    });
    let reason = reason.map(|reason| {
        html! {
            <>
                <p>{ say(lang, "{} {}", "{}{}", &[&reason.headline, &reason.proof]) }</p>
                if has_cure && run.lesson_state().is_none() && run.draft.is_none() {
                    <button type="button" onclick={on_click(FreePlayMessage::Risk(reason.mistakes))}>{ RISK.say(lang) }</button>
                }
            </>
        }
    });
    html! { <div class="saviour" role="status" ref={place}>{ paused }{ repeat }{ reason }{ slower }</div> }
}
