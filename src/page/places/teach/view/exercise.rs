//! An exercise on the projector: its slide, and a solution's story.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::exercise::Exercise;
use yew::prelude::*;

use super::class::class_code;
use crate::page::places::teach::TeachMessage;
use crate::page::places::teach::exercise::SolutionCounts;
use crate::page::places::teach::results::GROUP;
use crate::page::state::message::Message;
use crate::page::state::{Act, State};
use crate::page::widgets::context::use_send;
use crate::page::widgets::prose::prose;

const UNNAMED: Text = Text::new("Solution {}", "解法 {}");
const RETURN: Text = Text::new("Back to the lesson", "返回课程");
const BACK: Text = Text::new("Back to the exercise", "返回练习");

/// Draws the counts, and a button for each group of solutions.
pub(super) fn progress(state: &State, exercise: Exercise, act: &Callback<Act>) -> Html {
    let (lang, none) = (state.lang, SolutionCounts::default());
    let standing @ SolutionCounts { tally, runs, effort, .. } = state.standing().unwrap_or(&none);
    let is_named = state.teach.exercises.named == Some(exercise);
    let mut groups = Vec::new();
    for (nth, (name, count)) in tally.choices.iter().zip(&tally.votes).enumerate() {
        let name = match is_named {
            false if nth < runs.len() => fill(UNNAMED.say(lang), &[(nth + 1).to_string()]),
            _ => name.say(lang).into(),
        };
        let watch = (nth < runs.len()).then_some(Message::Teach(TeachMessage::WatchSolution(nth)));
        groups.push(button(fill(GROUP.say(lang), &[count.to_string(), name]), watch));
    }
    groups.pop(); // those who have only begun
    html! {
        <div class="exercise">
            <p role="status">{ standing.count(lang) }</p>
            <div class="exercise-groups">{ Html::from_iter(groups) }</div>
            if is_named { <small>{ effort.counted(lang) }</small> } else { { class_code(state, act) } }
        </div>
    }
}

/// Draws the story beside a solution or a variation, if one is on the projector.
pub(crate) fn solution(state: &State) -> Option<Html> {
    let (lang, watched) = (state.lang, state.teach.exercises.watched.as_ref()?);
    let back = Message::Act(Act::Clicker { onward: false });
    Some(html! {
        <div class="story exercise-solution">
            <p id="lesson-title" class="lesson-key">{ prose(watched.story.say(lang)) }</p>
            { button(if state.shows_variation() { RETURN } else { BACK }.say(lang).into(), Some(back)) }
        </div>
    })
}

pub(super) fn button(label: String, message: Option<Message>) -> Html {
    html! { <ExerciseButton {label} {message} /> }
}

#[derive(Properties, PartialEq)]
struct ExerciseButtonProps {
    label: String,
    /// The message to send. `None` disables the button.
    message: Option<Message>,
}

#[component]
fn ExerciseButton(ExerciseButtonProps { label, message }: &ExerciseButtonProps) -> Html {
    let send = use_send();
    let onclick = message.clone().map(|message| send.reform(move |_: MouseEvent| message.clone()));
    html! { <button type="button" disabled={message.is_none()} {onclick}>{ label }</button> }
}
