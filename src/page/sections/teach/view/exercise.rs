//! An exercise on the projector: its slide, and a solution's story.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::exercise::Exercise;
use faultline_player::base::message::AnyMessage;
use faultline_player::player::cx::PageCx;
use faultline_player::widgets::context::sender;
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::class::class_code;
use crate::class::exercise::SolutionCounts;
use crate::class::results::GROUP;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::classroom::ClassMessage;
use crate::page::sections::lesson::{LessonMessage, RunScreen};

const UNNAMED: Text = Text::new("Solution {}", "解法 {}");
const RETURN: Text = Text::new("Back to the lesson", "返回课程");
const BACK: Text = Text::new("Back to the exercise", "返回练习");

/// Draws the counts, and a button for each group of solutions.
pub(super) fn progress(screen: &RunScreen, cx: &SectionCx, exercise: Exercise) -> Html {
    let (lang, none) = (cx.lang(), SolutionCounts::default());
    let standing @ SolutionCounts { tally, runs, effort, .. } =
        screen.standing(cx).unwrap_or(&none);
    let is_named = cx.classroom.exercises.named == Some(exercise);
    let mut groups = Vec::new();
    for (nth, (name, count)) in tally.choices.iter().zip(&tally.votes).enumerate() {
        let name = match is_named {
            false if nth < runs.len() => fill(UNNAMED.say(lang), &[(nth + 1).to_string()]),
            _ => name.say(lang).into(),
        };
        let watch = (nth < runs.len()).then_some(ClassMessage::WatchSolution(nth).into());
        groups.push(button(fill(GROUP.say(lang), &[count.to_string(), name]), watch));
    }
    groups.pop(); // those who have only begun
    html! {
        <div class="exercise">
            <p role="status">{ standing.count(lang) }</p>
            <div class="exercise-groups">{ Html::from_iter(groups) }</div>
            if is_named { <small>{ effort.counted(lang) }</small> } else { { class_code(screen, cx) } }
        </div>
    }
}

/// Draws the story beside a solution or a variation, if one is on the projector.
pub(crate) fn solution(screen: &RunScreen, cx: &PageCx) -> Option<Html> {
    let (lang, watched) = (cx.lang(), screen.projected_story()?);
    let back = LessonMessage::Clicker { onward: false };
    Some(html! {
        <div class="story exercise-solution">
            <p id="lesson-title" class="lesson-key">{ prose(watched.say(lang)) }</p>
            { button(if screen.shows_variation() { RETURN } else { BACK }.say(lang).into(), Some(back.into())) }
        </div>
    })
}

pub(super) fn button(label: String, message: Option<AnyMessage>) -> Html {
    html! { <ExerciseButton {label} {message} /> }
}

#[derive(Properties, PartialEq)]
struct ExerciseButtonProps {
    label: String,
    /// The message to send. `None` disables the button.
    message: Option<AnyMessage>,
}

#[component]
fn ExerciseButton(ExerciseButtonProps { label, message }: &ExerciseButtonProps) -> Html {
    let onclick = message.clone().map(|message| sender(move |_: MouseEvent| message.clone()));
    html! { <button type="button" disabled={message.is_none()} {onclick}>{ label }</button> }
}
