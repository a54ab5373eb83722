//! "Your turn": the task, the gesture that solves it, and what has come of another one.

use yew::prelude::*;

use super::terms::narrated;
use crate::lessons::LessonState;
use crate::page::playground::view::saviour::Saviour;
use crate::page::state::{Act, State};
use crate::page::view::named::coloured;
use crate::page::view::on_click;
use crate::words::{Text, gesture};

const YOUR_TURN: Text = Text::new("Your turn: ", "轮到你了：");
const HOW: Text = Text::new("How?", "怎么操作？");
const PLAYING: Text = Text::new("This run is your own try.", "这次运行是你自己的尝试。");
const AGAIN: Text = Text::new("Try again", "再试一次");
const ONWARD: Text =
    Text::new("The lesson goes on with its own way to get there.", "接下来看本课的做法。");

pub(super) fn your_turn(state: &State, lecture: &LessonState, task: &str) -> Html {
    let lang = state.lang;
    html! {
        <div class="lesson-try">
            <b>{ YOUR_TURN.say(lang) }</b>{ narrated(lecture, lang, task) }{ " " }
            if let Some(how) = how(state, lecture) {
                <details><summary>{ HOW.say(lang) }</summary><p>{ how }</p></details>
            }
        </div>
    }
}

fn how(state: &State, lecture: &LessonState) -> Option<String> {
    gesture::how(state.lang, &lecture.timeline().world().names(), lecture.wanted_action()?)
}

/// Draws the result of the learner's own try. It takes the place of the part's text, which tells of another run.
pub(super) fn own_try(state: &State, lecture: &LessonState, act: &Callback<Act>) -> Html {
    let (lang, world) = (state.lang, lecture.timeline().world());
    let report = lecture.try_report(lang);
    let counts = report.as_ref().is_some_and(|report| report.counts);
    let advice = if counts { Some(ONWARD.say(lang).to_owned()) } else { how(state, lecture) };
    html! {
        <div class={classes!("lesson-try", "tried", counts.then_some("right"))}>
            <b>{ report.as_ref().map_or(PLAYING.say(lang), |report| report.verdict) }</b>
            if let Some(report) = report {
                <p>{ coloured(world, &report.story) }</p>
                <Saviour run={state.run().clone()} />
            }
            <p class="again">
                <button type="button" data-next={(!counts).then_some("")} onclick={on_click(act, Act::LessonHere)}>{ AGAIN.say(lang) }</button>
                { advice.filter(|_| lecture.arrived()) }
            </p>
        </div>
    }
}
