//! An exercise on the projector: its slide, and a solution's story.

use yew::prelude::*;

use super::class::class_here;
use crate::lessons::exercise::Exercise;
use crate::page::message::Message;
use crate::page::state::{Act, State};
use crate::page::teach::TeachMessage;
use crate::page::teach::exercise::Standing;
use crate::page::view::context::use_send;
use crate::words::Text;
use crate::words::text::fill;

const COUNT: Text = Text::new("{} begun · {} solved", "{} 人已开始 · {} 人已完成");
const GROUP: Text = Text::new("{} × {}", "{} 人：{}");
const UNNAMED: Text = Text::new("Solution {}", "解法 {}");
const BACK: Text = Text::new("Back to the exercise", "返回练习");

/// Draws the counts, and a button for each group of solutions.
pub(super) fn progress(state: &State, exercise: Exercise, act: &Callback<Act>) -> Html {
    let (lang, none) = (state.lang, Standing::default());
    let Standing { tally, runs, .. } = state.standing().unwrap_or(&none);
    let counts = [tally.voters(), tally.right_votes()].map(|count| count.to_string());
    let mut groups = Vec::new();
    for (nth, (name, count)) in tally.choices.iter().zip(&tally.votes).enumerate() {
        let name = match state.teach.exercises.named == Some(exercise) {
            false if nth < runs.len() => fill(UNNAMED.say(lang), &[(nth + 1).to_string()]),
            _ => name.say(lang).into(),
        };
        let watch = (nth < runs.len()).then_some(Message::Teach(TeachMessage::WatchSolution(nth)));
        groups.push(button(fill(GROUP.say(lang), &[count.to_string(), name]), watch));
    }
    groups.pop(); // those who have only begun
    html! {
        <div class="exercise">
            <p role="status">{ fill(COUNT.say(lang), &counts) }</p>
            <div class="exercise-groups">{ Html::from_iter(groups) }</div>
            { class_here(state, act) }
        </div>
    }
}

/// Draws the story beside a solution, if one is on the projector.
pub(crate) fn solution(state: &State) -> Option<Html> {
    let (lang, watched) = (state.lang, state.teach.exercises.watched.as_ref()?);
    let back = Message::Act(Act::Clicker { onward: false });
    Some(html! {
        <div class="story exercise-solution">
            <p id="lesson-title" class="lesson-key">{ watched.story.say(lang) }</p>
            { button(BACK.say(lang).into(), Some(back)) }
        </div>
    })
}

fn button(label: String, message: Option<Message>) -> Html {
    html! { <Button {label} {message} /> }
}

#[derive(Properties, PartialEq)]
struct ButtonProps {
    label: String,
    /// `None` disables it.
    message: Option<Message>,
}

#[component]
fn Button(ButtonProps { label, message }: &ButtonProps) -> Html {
    let send = use_send();
    let onclick = message.clone().map(|message| send.reform(move |_: MouseEvent| message.clone()));
    html! { <button type="button" disabled={message.is_none()} {onclick}>{ label }</button> }
}
