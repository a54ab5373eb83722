//! The words of a goal: the task, why an attempt has missed, and the help after two misses.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{FaultGoal, LessonState};
use faultline_pictures::explanation::Explanation;
use faultline_player::player::Player;
use faultline_player::player::cx::PageCx;
use faultline_player::player::view::board::PlayProps;
use faultline_player::widgets::context::{on_click, sender, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use super::terms::narrated;
use super::your_turn::{AGAIN, PLAYING};
use crate::page::sections::lesson::LessonMessage;

const MAP: Text = Text::new("Show where it works", "标出能成功的位置");
const IN_WORDS: Text = Text::new("Tell me how", "告诉我怎么做");
const NO_HINT: Text = Text::new("Hide the hint", "收起提示");
const ON_MAP: Text = Text::new("The thick marks reach the goal.", "粗标记处能达成目标。");
const IN_TURNS: Text =
    Text::new("Press “Run” on whichever goes next.", "想让谁先走，就点它的“执行”。");
const OTHER_HARM: Text = Text::new("It does harm, but not the goal’s. {}", "出的是另一种问题。{}");

#[inline(never)]
pub(super) fn goal(
    player: &Player,
    cx: &PageCx,
    lesson_state: &LessonState,
    goal: &FaultGoal,
) -> Html {
    let (lang, is_order, has_hint) = (cx.lang(), goal.is_order(), goal.hint.is_some());
    let Some(texts) = lesson_state.goal_texts() else { return Html::default() };
    let say = |text| narrated(lesson_state, lang, text);
    let again = |is_next: bool| {
        is_order.then(|| html! {
            <button type="button" class={if is_next { "" } else { "link" }} data-next={is_next.then_some("")} onclick={on_click(LessonMessage::Resume)}>{ AGAIN.say(lang) }</button>
        })
    };
    let report = if player.is_under_way(cx) { None } else { lesson_state.try_report(lang) };
    if let Some(report) = report.as_ref().filter(|report| report.counts) {
        return html! {
            <div class="goal won">
                <p class="lesson-key"><b>{ icon(Icon::Good) }{ report.verdict }</b>{ " " }{ say(texts.reason.say(lang)) }{ " " }{ again(false) }</p>
            </div>
        };
    }
    let is_playing =
        report.is_none() && lesson_state.shows_own_try() && !lesson_state.is_scheduling();
    let (help, button) = match (has_hint, is_order) {
        (true, true) => (texts.reason.say(lang), NO_HINT),
        (true, false) => (ON_MAP.say(lang), NO_HINT),
        (false, true) => (texts.nudge.say(lang), IN_WORDS),
        (false, false) => (texts.nudge.say(lang), MAP),
    };
    html! {
        <div class={classes!("goal", report.is_some().then_some("missed"))}>
            <p class="lesson-key"><b>{ icon(Icon::Bolt) }{ say(texts.text.say(lang)) }</b></p>
            if let Some(report) = &report {
                <p><b>{ report.verdict }</b>{ " " }<MissReason run={player.run(cx).clone()} />{ " " }{ again(true) }</p>
            } else if is_playing {
                <p>{ PLAYING.say(lang) }</p>
            } else {
                <p>{ say(texts.premise.say(lang)) }{ " " }{ is_order.then(|| IN_TURNS.say(lang)) }</p>
            }
            if (lesson_state.goal_record.needs_help() || has_hint) && !is_playing {
                <p class="goal-help">{ say(help) }{ " " }<Hint is_shown={has_hint} label={button.say(lang)} /></p>
            }
        </div>
    }
}

/// Says why the shown attempt was safe, or what else it broke. Without a confirmed cause, it says what the attempt changed.
fn miss_reason(lesson_state: &LessonState, lang: Lang) -> Option<String> {
    let mut run = lesson_state.scripted_run().clone();
    run.seek(run.len());
    if let Some((law, _)) = run.headline_law() {
        return Some(fill(OTHER_HARM.say(lang), &[Explanation::of_law(&run, law, lang)?.headline]));
    }
    match Explanation::of_harmless(&run, lang) {
        Some(why) if why.has_cause => Some(why.headline),
        _ => lesson_state
            .goal()?
            .new_answer(&run, lang)
            .or_else(|| Some(lesson_state.try_report(lang)?.story)),
    }
}

#[component]
fn MissReason(PlayProps { run }: &PlayProps) -> Html {
    let lang = use_lang();
    let reason =
        use_memo((run.tryout_number(), lang), |_| miss_reason(&*run.lesson_state()?, lang));
    coloured(run.look().world(), reason.as_deref().unwrap_or_default())
}

#[derive(Properties, PartialEq)]
struct HintProps {
    is_shown: bool,
    label: &'static str,
}

#[component]
fn Hint(&HintProps { is_shown, label }: &HintProps) -> Html {
    let onclick = sender(move |_| LessonMessage::Hint(!is_shown));
    html! { <button type="button" class="link" name="hint" {onclick}>{ label }</button> }
}
