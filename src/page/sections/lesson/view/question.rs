//! A lesson's question and its result, for one learner or for a class that votes.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::{Asked, LessonState, Revealed, Votes};
use faultline_player::widgets::context::{on_click, sender};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::prose::prose;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::terms::{explained, terms_of};
use crate::class::results::Tally;
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::{LessonMessage, RunScreen};

const COUNT: Text = Text::new("Count hands", "统计举手人数");
const HANDS: Text = Text::new("Hands", "举手人数");
const VOTED: Text = Text::new("Votes: {}. Phones: {}.", "{} 票，{} 部手机");
const CLOSED: Text =
    Text::new(" Voting is closed: the class has seen the answer.", "。答案已揭晓，投票已结束。");
const ASK_AGAIN: Text = Text::new("Ask again", "重新投票");
const KEEPS_VOTES: Text = Text::new(
    "Start a new vote. The results keep the votes so far.",
    "发起新一轮投票，已有的票数保留在答题结果里。",
);
const NEW: Text = Text::new(
    "This question is new since you last answered here.",
    "这道题是新的，你上次作答时还没有。",
);
const ANSWER: Text = Text::new("The answer:", "正确答案：");
const WERE_RIGHT: Text =
    Text::new("{} of {} were right. The answer:", "{1} 人中有 {0} 人答对。正确答案：");
const YOU_SAID: Text = Text::new("You said: {}.", "你的预测：{}。");
const PREDICT: Text = Text::new("Your prediction", "你来预测");
const RIGHT_ANSWER: Text = Text::new("Right:", "答对了。");
const NOT_QUITE: Text = Text::new("Not quite. The answer:", "答错了。应选：");

/// Draws a question. Clicking a choice answers it and plays on. A class sees its votes once voting has closed.
pub(crate) fn question(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &LessonState,
    asked: &Asked,
) -> Html {
    let lang = cx.lang();
    let tally = if cx.has_audience() { screen.open_tally(cx) } else { None }.unwrap_or_default();
    let phase = screen.phase(cx);
    let (is_open, is_over) = (phase == Some(Phase::Open), phase == Some(Phase::Counted));
    let types = cx.classroom.counts_hands && is_open;
    let choice = |(at, text): (usize, &String)| {
        let count = tally.votes.get(at).copied().unwrap_or_default();
        html! {
            <div class="choice">
                <button type="button" aria-pressed={(lesson_state.prediction() == Some(at)).to_string()}
                    aria-keyshortcuts={(!types && at < 9).then(|| (at + 1).to_string())}
                    tabindex={types.then_some("-1")} onclick={on_click(LessonMessage::Predict(at))}>{ text }</button>
                if types {
                    { hands_field(lang, text, at, &tally.hands.counts) }
                } else if is_over {
                    <b>{ count }</b>{ bar(count, tally.voters()) }
                }
            </div>
        }
    };
    let labels: Vec<&str> = asked.choices.iter().map(String::as_str).collect();
    // The key gives each question fresh fields. Focus the group rather than a choice, so that an
    // extra Enter gives no answer.
    html! {
        <div class="question" key={asked.text.clone()} role="group" aria-labelledby="asked" tabindex="-1" data-next="">
            <h3>{ PREDICT.say(lang) }</h3>
            if lesson_state.asks_new_question() { <p class="gloss changed">{ NEW.say(lang) }</p> }
            <p id="asked">{ explained(lesson_state, lang, &asked.text) }</p>
            if !asked.moment.is_empty() { <p class="gloss">{ &asked.moment }</p> }
            <div class={classes!("choices", (types || is_over).then_some("counted"))} role="group" aria-label={PREDICT.say(lang)}>
                { for asked.choices.iter().enumerate().map(choice) }
            </div>
            { terms_of(lesson_state, lang, &labels) }
            if !is_over { { turnout(cx, &tally) } }
        </div>
    }
}

/// Draws the field for the hands that are raised for a choice.
pub(crate) fn hands_field(lang: Lang, title: &str, choice: usize, hands: &[u32]) -> Html {
    let typed = sender(move |event: InputEvent| {
        let typed = event.target_unchecked_into::<HtmlInputElement>().value_as_number();
        ClassMessage::Vote { choice, count: typed as u32 } // what is no number is 0
    });
    let value =
        hands.get(choice).filter(|count| **count > 0).map_or_else(String::new, u32::to_string);
    html! {
        <input type="number" min="0" max="9999" placeholder="0" aria-label={labelled(lang, HANDS.say(lang), title)}
            {value} oninput={typed} />
    }
}

/// Says how many have voted so far, and offers to count hands or to ask again.
pub(crate) fn turnout(cx: &SectionCx, tally: &Tally) -> Html {
    let (lang, is_closed) = (cx.lang(), cx.is_voting_over(tally));
    html! {
        <>
            if let Some(class) = &cx.classroom.class {
                <p class="gloss" role="status">
                    { fill(VOTED.say(lang), &[tally.voters().to_string(), class.phones.to_string()]) }
                    if is_closed { { CLOSED.say(lang) } }
                </p>
            }
            if cx.is_presenting() && !cx.classroom.counts_hands {
                <button type="button" class="link" onclick={on_click(ClassMessage::CountHands)}>{ COUNT.say(lang) }</button>
            }
            if is_closed || tally.voters() > 0 {
                <button type="button" class="link ask-again" title={KEEPS_VOTES.say(lang)} onclick={on_click(ClassMessage::AskAgain)}>{ ASK_AGAIN.say(lang) }</button>
            }
        </>
    }
}

pub(crate) fn bar(count: u32, voters: u64) -> Html {
    html! { <progress aria-hidden="true" max={voters.max(1).to_string()} value={count.to_string()} /> }
}

pub(crate) fn revealed(lesson_state: &LessonState, lang: Lang, verdict: &Revealed) -> Html {
    let Revealed { question, predicted, votes, truth, why } = verdict;
    let is_right = predicted.as_ref().map(|(_, right)| *right);
    let voters: u64 = votes.iter().map(|choice| u64::from(choice.count)).sum();
    let word = match is_right {
        Some(true) => RIGHT_ANSWER.say(lang).to_owned(),
        Some(false) => NOT_QUITE.say(lang).to_owned(),
        None if voters == 0 => ANSWER.say(lang).to_owned(),
        None => {
            let right: u32 = votes.iter().filter(|it| it.right).map(|it| it.count).sum();
            fill(WERE_RIGHT.say(lang), &[right.to_string(), voters.to_string()])
        }
    };
    let space = Text::new(" ", "").say(lang);
    let voted = |it: &Votes| {
        html! {
            <li class={classes!(it.right.then_some("right"))}>
                <span>{ &it.choice }</span><b>{ it.count }</b>{ bar(it.count, voters) }
            </li>
        }
    };
    html! {
        <div class={classes!("revealed", (is_right == Some(true)).then_some("right"), is_right.is_none().then_some("unasked"))}>
            <p class="said asked">{ prose(question) }</p>
            if !truth.is_empty() {
                <p class="truth">
                    if is_right.is_none() && voters > 0 {
                        <span><b>{ word }</b>{ space }{ icon(Icon::Good) }{ truth }</span>
                    } else {
                        { icon(if is_right == Some(false) { Icon::Open } else { Icon::Good }) }<span><b>{ word }</b>{ space }{ truth }</span>
                    }
                </p>
            }
            if voters > 0 { <ul class="votes">{ for votes.iter().map(voted) }</ul> }
            if !why.is_empty() { <p class="why">{ explained(lesson_state, lang, why) }</p> }
            if let Some((said, false)) = predicted { <p class="said mistaken">{ fill(YOU_SAID.say(lang), &[said]) }</p> }
        </div>
    }
}
