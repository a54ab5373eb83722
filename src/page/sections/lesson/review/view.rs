//! A review's story: its three steps, the task, and the answer to the learner's latest try.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, fix as words};
use faultline_lessons::break_it::BreakIt;
use faultline_lessons::listings::MarkAnswer;
use faultline_lessons::{FIX_IT, LessonState, Review, ReviewTask};
use faultline_player::base::route::Route;
use faultline_player::widgets::context::{Link, sender, use_lang};
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use super::ReviewMessage;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::view::screen::NEXT;

const STEPS: [(&str, Text); 3] = [
    ("mark", Text::new("Mark the line", "找出问题行")),
    ("break", Text::new("Break it", "亲手攻破")),
    (FIX_IT, faultline_player::questions::fixes::view::TITLE),
];
const SKIP: Text = Text::new("Skip", "跳过");
const WHICH: Text = Text::new(
    "Goal: {} Which line puts that at risk? Select it.",
    "目标：{}请点出有问题的那一行。",
);
const RIGHT: Text = Text::new(
    "Yes, that line is part of the mistake. Now prove it.",
    "对，问题和这一行有关。接下来动手证明。",
);
const WRONG: Text = Text::new("Not that line. {}", "不是这一行。{}");
const LOOK_ON: Text = Text::new(
    "Try another: what if a machine stops there, or a request comes again?",
    "再试一行：如果机器停在那里，或者请求又来一次，会怎样？",
);
const HOW: Text = Text::new(
    "Drag a fault onto the run. Or step through it, and tap a machine or an envelope.",
    "把一个故障拖到运行上。也可以单步运行，再点击机器或信封。",
);
const HOW_IN_SQL: Text = Text::new(
    "Each “Run” button runs its machine’s next statement. Find an order that does the damage.",
    "点击一台机器上的“执行”，就执行它的下一条语句。找出会出错的执行顺序。",
);
const HELD: Text = Text::new(
    "This run does not do that damage. Step back or start again. If a machine is stopped, bring it back.",
    "这次运行没有造成这个后果。可以回退或重新开始；如果有机器停着，也可以恢复它。",
);
const WON: Text = Text::new("You broke it.", "你攻破了它。");
const HINT: Text = Text::new("Give me a hint", "给点提示");
const RESTART: Text = Text::new("Start again", "重新开始");
const TO_MOMENT: Text = Text::new("Go to that step", "跳到那一步");

/// Draws a review's steps as links, each with its tick.
pub(crate) fn steps(
    screen: &RunScreen,
    cx: &SectionCx,
    lesson_state: &LessonState,
) -> Option<Html> {
    let (wins, lang, section) = (screen.review_wins(cx)?, cx.lang(), cx.section());
    let current = if lesson_state.is_at_fix() { 2 } else { usize::from(lesson_state.number() > 1) };
    let step = |nth: usize| {
        let (part, title) = STEPS[nth];
        let to = Route::Lesson { section, id: lesson_state.lesson().id.into(), part: part.into() };
        let sign = if wins[nth] { "✓".into() } else { (nth + 1).to_string() };
        html! { <Link {to} is_current={nth == current}>{ format!("{sign} {}", title.say(lang)) }</Link> }
    };
    Some(html! { <p class="review-steps">{ for (0..STEPS.len()).map(step) }</p> })
}

fn is_unsolved(lesson_state: &LessonState) -> bool {
    match lesson_state.review_task().zip(lesson_state.review.as_ref()) {
        Some((ReviewTask::Mark, review)) => !review.has_marked(),
        Some((ReviewTask::Break, review)) => !review.has_broken,
        None => false,
    }
}

/// Names the button that leads on: Next, or Skip while a review's task is open.
pub(crate) fn next_label(lang: Lang, lesson_state: &LessonState) -> &'static str {
    if is_unsolved(lesson_state) { SKIP.say(lang) } else { NEXT.say(lang) }
}

/// Draws a review's open task. The task takes the focus, so that an extra Enter does not skip it.
///
/// `is_stepping` means that a step's caption has replaced the sentence with the goal.
pub(crate) fn task(lang: Lang, lesson_state: &LessonState, is_stepping: bool) -> Option<Html> {
    let (review, task) = (lesson_state.review.as_ref()?, lesson_state.review_task()?);
    let (mut said, mut buttons) = (Vec::new(), Vec::new());
    if task == ReviewTask::Mark {
        said.push(("", fill(WHICH.say(lang), &[words::goal(lang, lesson_state.fix_it()?)])));
        said.extend(answer_to_mark(lang, lesson_state.lesson().id, review));
    } else if lesson_state.breaks_review() {
        said.push(("won", WON.say(lang).into()));
    } else {
        said.extend(is_stepping.then(|| ("goal", lesson_state.key(lang, false).into())));
        let hints = review.break_it.hints(lang);
        let given = &hints[..review.hints.min(hints.len())];
        // The last hint repeats the hints before `MOMENT_HINT`, so omit them once it is shown.
        let first = if given.len() > BreakIt::MOMENT_HINT { BreakIt::MOMENT_HINT - 1 } else { 0 };
        if !given.is_empty() {
            said.push(("hinted", given[first..].join(Text::new(" ", "").say(lang))));
        }
        if lesson_state.timeline().is_quiet() {
            said.push(("missed", HELD.say(lang).into()));
        } else if given.is_empty() {
            let how = if lesson_state.timeline().world().interleaves() { HOW_IN_SQL } else { HOW };
            said.push(("", how.say(lang).into()));
        }
        buttons.extend((given.len() < hints.len()).then_some((HINT, ReviewMessage::Hint)));
        let knows_moment = given.len() >= BreakIt::MOMENT_HINT;
        buttons.extend(knows_moment.then_some((TO_MOMENT, ReviewMessage::GoToMoment)));
    }
    if task == ReviewTask::Break {
        buttons.insert(0, (RESTART, ReviewMessage::Restart));
    }
    Some(html! {
        <div class="review-task" tabindex="-1" data-next={is_unsolved(lesson_state).then_some("")}>
            <div aria-live="polite">
                for (class, text) in said { <p {class}>{ coloured(lesson_state.timeline().world(), &text) }</p> }
            </div>
            for (label, message) in buttons { <ReviewButton {label} {message} /> }
        </div>
    })
}

/// Returns the CSS class and the feedback for the line that was marked last.
fn answer_to_mark(lang: Lang, id: &str, review: &Review) -> Option<(&'static str, String)> {
    let line = *review.marks.last()?;
    if review.is_right(line) {
        return Some(("won", RIGHT.say(lang).into()));
    }
    Some(match review.listings.why_clear(id, line).unwrap_or(MarkAnswer::Innocent(LOOK_ON)) {
        MarkAnswer::Innocent(reason) => ("missed", fill(WRONG.say(lang), &[reason.say(lang)])),
        MarkAnswer::Conceded(answer) => ("hinted", answer.say(lang).into()),
    })
}

#[derive(Properties, PartialEq)]
struct ReviewButtonProps {
    label: Text,
    message: ReviewMessage,
}

#[component]
fn ReviewButton(&ReviewButtonProps { label, message }: &ReviewButtonProps) -> Html {
    let lang = use_lang();
    html! { <button type="button" onclick={sender(move |_| message)}>{ label.say(lang) }</button> }
}
