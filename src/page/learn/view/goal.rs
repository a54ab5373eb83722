//! The words of a goal: the task, why an attempt has missed, or the key moments of a win.

use yew::prelude::*;

use super::terms::narrated;
use super::your_turn::{AGAIN, PLAYING};
use crate::engine::Timeline;
use crate::key_moments::{KeyKind, KeyMoment};
use crate::lessons::{FaultGoal, LessonState};
use crate::page::learn::LearnMessage;
use crate::page::menu::goal::how_to_place;
use crate::page::message::Message;
use crate::page::state::{Act, State};
use crate::page::view::context::{use_lang, use_send};
use crate::page::view::icons::{Icon, icon};
use crate::page::view::named::coloured;
use crate::page::view::on_click;
use crate::sorted;
use crate::words::{Lang, Text};

const HINT: Text = Text::new("Hint: weak spots", "提示：薄弱点");
const IN_WORDS: Text = Text::new("Hint", "提示");
const NO_HINT: Text = Text::new("Hide the hint", "收起提示");
const ON_MAP: Text =
    Text::new("Thick marks reach the goal. Tap one.", "粗标记处能达成目标，点一个试试。");
const IN_TURNS: Text =
    Text::new("Press “Run” on the server that goes next.", "想让哪台服务器先走，就点它的“执行”。");
const KEYS: Text = Text::new(
    "← and → choose the step. Enter opens its menu.",
    "用 ← 和 → 选择步骤，按 Enter 打开菜单。",
);
/// The band has room for so many key moments. The timeline names the others.
const MOST_MOMENTS: usize = 4;

pub(super) fn goal(
    state: &State,
    lecture: &LessonState,
    goal: &FaultGoal,
    act: &Callback<Act>,
) -> Html {
    let (lang, run, has_map) = (state.lang, lecture.timeline(), !lecture.maps().is_empty());
    let [premise, reason] = lecture.goal_premise_and_reason(lang).unwrap_or_default();
    let hint = goal.has_map().then(|| html! { <Hint is_shown={has_map} /> });
    let again = |is_next: bool| {
        html! {
            <button type="button" class={if is_next { "" } else { "link" }} data-next={is_next.then_some("")} onclick={on_click(act, Act::LessonHere)}>{ AGAIN.say(lang) }</button>
        }
    };
    let report = if state.is_under_way() { None } else { lecture.try_report(lang) };
    match report {
        Some(report) if report.counts => html! {
            <div class="goal won">
                <p class="lesson-key"><b>{ icon(Icon::Good) }{ report.verdict }</b>{ " " }{ narrated(lecture, lang, reason) }{ " " }{ again(false) }</p>
                { key_moments(lang, run, lecture.target(), act) }
            </div>
        },
        Some(report) => html! {
            <div class="goal missed">
                <p class="lesson-key"><b>{ report.verdict }</b>{ " " }{ narrated(lecture, lang, reason) }</p>
                <p>{ coloured(run.world(), &report.story) }</p>
                <p class="goal-tools">{ again(true) }{ hint }</p>
            </div>
        },
        None => {
            let how = match goal.is_order() {
                _ if lecture.shows_own_try() && !lecture.is_scheduling() => PLAYING,
                _ if has_map => ON_MAP,
                true => IN_TURNS,
                false => how_to_place(&goal.fault),
            };
            html! {
                <div class="goal">
                    <p>{ narrated(lecture, lang, premise) }</p>
                    <p class="lesson-key"><b>{ icon(Icon::Bolt) }{ narrated(lecture, lang, lecture.key(lang, false)) }</b></p>
                    <p class="goal-tools">
                        <span class="gloss">{ how.say(lang) }</span><span id="goal-keys" class="gloss">{ KEYS.say(lang) }</span>{ hint }
                    </p>
                    if !goal.has_map() {
                        <details key={lecture.lesson().id} class="goal-hint"><summary>{ IN_WORDS.say(lang) }</summary>{ narrated(lecture, lang, reason) }</details>
                    }
                </div>
            }
        }
    }
}

/// Tells a run by its weightiest moments up to its damage, each of which takes the playhead there.
fn key_moments(lang: Lang, run: &Timeline, end: usize, act: &Callback<Act>) -> Html {
    let mut all = KeyMoment::up_to(run, end);
    if let Some(damage) = all.iter().rposition(|moment| moment.kind == KeyKind::Damage) {
        all.truncate(damage + 1);
    }
    let weight = |nth: &usize| {
        all[*nth].kind as usize
            + 3 * all[nth + 1..].iter().filter(|later| later.kind == all[*nth].kind).count()
    };
    let mut listed: Vec<_> = (0..all.len()).collect();
    sorted::sort_by_key(&mut listed, weight);
    listed.truncate(MOST_MOMENTS);
    html! {
        <ol class="goal-moments">
            for (nth, moment) in all.iter().enumerate().filter(|(nth, _)| listed.contains(nth)) {
                <li>
                    <button type="button" aria-current={(moment.step == run.position()).then_some("step")} onclick={on_click(act, Act::Seek(moment.step))}>
                        <b>{ nth + 1 }</b><span>{ coloured(run.world(), &moment.sentence(run, lang)) }</span>
                    </button>
                </li>
            }
        </ol>
    }
}

#[derive(Properties, PartialEq)]
struct HintProps {
    is_shown: bool,
}

#[component]
fn Hint(&HintProps { is_shown }: &HintProps) -> Html {
    let (lang, send) = (use_lang(), use_send());
    let onclick = send.reform(move |_| Message::Learn(LearnMessage::Hint(!is_shown)));
    html! { <button type="button" name="hint" {onclick}>{ if is_shown { NO_HINT } else { HINT }.say(lang) }</button> }
}
