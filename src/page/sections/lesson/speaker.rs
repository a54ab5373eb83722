//! The notes that the speaker reads on a separate screen while the class looks at the projector.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Text, fix as words};
use faultline_lessons::LessonState;
use faultline_lessons::plan::{Extra, Slide};
use faultline_player::questions::fixes::view::TITLE as FIX_IT;

use super::RunScreen;
use super::view::screen::{NEXT, PREVIOUS};
use crate::class::goal::GoalSlide;
use crate::class::lead::FixSlide;
use crate::class::results::Tally;
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;

const OPENING: Text = Text::new("The opening", "开场");
const PART: Text = Text::new("Part {} of {}", "第 {} 部分，共 {} 部分");
pub(crate) const NOTES: Text = Text::new("Notes for the speaker", "讲师备注");
const UNPLANNED_NOTES: Text = Text::new(
    "Notes for the speaker (this course has no time to discuss them)",
    "讲师备注（本课程没有安排讨论时间）",
);
const QUESTION: Text = Text::new("The question", "问题");
pub(crate) const ANSWER: Text = Text::new("The run will answer", "运行会给出的答案");
const ANSWERED: Text = Text::new("The answer", "答案");
const SO_FAR: Text = Text::new("Votes so far", "当前票数");
const UP_NEXT: Text = Text::new("Next", "接下来");
const VOTES: Text = Text::new("Voting closes, and the votes show.", "结束投票，显示票数。");
const ALL_ANSWERS: Text = Text::new("All fixes with their answers.", "所有方案及其结论。");
const COMMONEST: Text = Text::new("The commonest solution plays.", "播放最常见的解法。");
const SOLUTIONS: Text = Text::new("The solutions show their names.", "揭晓各组解法。");
const SAMPLE: Text = Text::new("A sample solution plays.", "播放参考解法。");
const BEFORE: Text = Text::new("The slide before this exercise.", "回到练习之前的那一页。");
pub(crate) const REASON: Text = Text::new("The reason", "原因");
const VARIATION: Text = Text::new("Variation {} (key x)", "变体 {}（按 x）");
const ON_PROJECTOR: Text = Text::new("On the projector", "正在投影");
const RETURNS: Text = Text::new("This part again.", "回到这一部分。");
const IF_LATE: Text = Text::new("If you are late", "如果时间不够");
const SKIP: Text =
    Text::new("Skip this with g, and save {} minutes.", "按 g 跳过这一项，可省 {} 分钟。");
const CLASS: Text = Text::new("The class", "全班进度");
pub(crate) const SOLUTION: Text = Text::new("A solution", "参考解法");
pub(crate) const HINTS: Text = Text::new("The hints, in their order", "提示（按顺序）");
const NO_LESSON: Text = Text::new("No lesson is open.", "没有打开的课程。");

/// Returns the texts of the speaker's window: the language tag, the labels of Previous and Next,
/// the title, and then pairs of heading and text.
pub(crate) fn prompt(screen: &RunScreen, cx: &SectionCx) -> Vec<String> {
    let lang = cx.lang();
    let head = |title: &str| {
        [lang.tag(), PREVIOUS.say(lang), NEXT.say(lang), title].map(str::to_owned).to_vec()
    };
    let is_unsolved = screen.unsolved_exercise(cx).is_some();
    let variation = screen
        .projected_story()
        .filter(|_| screen.shows_variation())
        .map(|story| story.say(lang).to_owned());
    let at_the_exercise = screen.without_solution(cx);
    let screen = at_the_exercise.as_ref().unwrap_or(screen);
    let run = screen.run(cx);
    let Some(lesson_state) = run.lesson_state() else { return head(NO_LESSON.say(lang)) };
    let (lesson, slide) = (lesson_state.lesson(), screen.slide(cx));
    let mut texts = head(
        &slide
            .map_or_else(|| screen.opening_title(cx, lang), |slide| slide.title().say(lang).into()),
    );
    let mut add = |heading: &str, text: String| {
        if !text.is_empty() {
            texts.extend([heading.to_owned(), text]);
        }
    };
    if let Some(slide) = slide {
        let (text, next) = (cx.course().slide_text(slide, lang), next(screen, cx, &lesson_state));
        if matches!(slide, Slide::Break | Slide::Lunch) {
            add(&text, next);
        } else {
            if let Slide::Exercise(exercise) = slide {
                add(
                    CLASS.say(lang),
                    screen.standing(cx).map(|standing| standing.lines(lang)).unwrap_or_default(),
                );
                add(
                    SOLUTION.say(lang),
                    exercise
                        .answer()
                        .map(|(_, solution)| solution[lang as usize].clone())
                        .unwrap_or_default(),
                );
                add(HINTS.say(lang), exercise.hints(lang).join("\n"));
            }
            add(ON_PROJECTOR.say(lang), text);
            if slide.is_optional() {
                add(
                    IF_LATE.say(lang),
                    fill(SKIP.say(lang), &[cx.course().slide_minutes(slide).to_string()]),
                );
            }
            add(UP_NEXT.say(lang), if is_unsolved { SAMPLE.say(lang).into() } else { next });
        }
        return texts;
    }
    if screen.is_at_title(cx) {
        add(UP_NEXT.say(lang), lesson.title(lang).into());
        return texts;
    }
    if screen.is_at_opening(cx) && !screen.run(cx).is_at_prologue() {
        add(UP_NEXT.say(lang), lesson_state.key(lang, false).into());
        return texts;
    }
    add(ON_PROJECTOR.say(lang), variation.clone().unwrap_or_default());
    if let Some((status, goal)) = screen.goal_status(cx, lang).zip(lesson_state.goal_texts()) {
        add(CLASS.say(lang), status);
        add(SOLUTION.say(lang), goal.reason.say(lang).into());
    }
    add(SO_FAR.say(lang), votes(screen, cx));
    if let Some(answer) = lesson_state.answer(lang)
        && (!screen.shows_question(cx) || lesson_state.question(lang).is_none())
    {
        add(&labelled(lang, ANSWERED.say(lang), &answer.truth), answer.why);
    }
    let part = match lesson_state.number() {
        0 => OPENING.say(lang).to_owned(),
        number => fill(PART.say(lang), &[number.to_string(), lesson_state.count().to_string()]),
    };
    if let Some((fix_it, attempts)) = lesson_state.fix_it().zip(screen.attempts(cx)) {
        add(
            FIX_IT.say(lang),
            [
                words::goal(lang, fix_it),
                words::attack(lang, &lesson_state.lesson().script.setup, fix_it, false),
            ]
            .join("\n"),
        );
        for fix in &fix_it.fixes {
            if attempts.chosen.as_ref().is_none_or(|chosen| *chosen == fix.name) {
                add(fix.title.say(lang), words::foretold(lang, fix_it, fix));
            }
        }
    } else {
        add(&part, lesson_state.text(lang).join("\n"));
    }
    if screen.attempts(cx).is_none_or(|attempts| attempts.chosen.is_none()) {
        let is_unplanned =
            screen.agenda_item(cx).is_some() && cx.course().leaves_out(Extra::Discussions);
        let heading = if is_unplanned { UNPLANNED_NOTES } else { NOTES };
        add(heading.say(lang), lesson_state.notes(lang).join("\n"));
    }
    for (number, one) in (1..).zip(screen.variations(cx)) {
        add(&fill(VARIATION.say(lang), &[format!("{number}")]), one.text.say(lang).into());
    }
    if !lesson_state.is_before_fix()
        && let Some(asked) = lesson_state.question(lang)
    {
        let answer = lesson_state.foretold(&asked, lang);
        add(QUESTION.say(lang), asked.text);
        add(ANSWER.say(lang), answer);
        add(REASON.say(lang), lesson_state.foretold_reason(lang));
    }
    add(
        UP_NEXT.say(lang),
        variation.map_or_else(|| next(screen, cx, &lesson_state), |_| RETURNS.say(lang).into()),
    );
    texts
}

/// Lists each choice with its votes, while a class is at a question or at Fix it.
fn votes(screen: &RunScreen, cx: &SectionCx) -> String {
    let tally = if cx.leads() && screen.shows_question(cx) { screen.open_tally(cx) } else { None };
    let (lang, Tally { choices, votes, .. }) = (cx.lang(), tally.unwrap_or_default());
    let lines = choices.iter().zip(votes);
    let lines = lines.map(|(choice, count)| labelled(lang, choice.say(lang), &count.to_string()));
    Vec::from_iter(lines).join("\n")
}

/// Tells what the next press shows.
pub(crate) fn next(screen: &RunScreen, cx: &SectionCx, lesson_state: &LessonState) -> String {
    let lang = cx.lang();
    let text = match screen.fix_slide(cx, true) {
        _ if let Some(next) = screen.goal_slide(cx).and_then(GoalSlide::next_in_words) => {
            next.say(lang)
        }
        _ if screen.names_solutions(cx) == Some(false) => SOLUTIONS.say(lang),
        _ if screen.names_solutions(cx).is_some() && screen.projected_story().is_none() => {
            COMMONEST.say(lang)
        }
        _ if cx.classroom.exercises.unplanned.is_some() => BEFORE.say(lang),
        Some(FixSlide::List(Phase::Answered)) => ALL_ANSWERS.say(lang),
        Some(FixSlide::List(_)) => VOTES.say(lang),
        Some(FixSlide::Fix(name)) => {
            let fix = lesson_state
                .fix_it()
                .and_then(|fix_it| fix_it.fixes.iter().find(|fix| fix.name == name));
            fix.map_or("", |fix| fix.title.say(lang))
        }
        None if lesson_state.screen_beside(true).is_some() => lesson_state.next_sentence(lang),
        None if lesson_state.is_before_fix() => FIX_IT.say(lang),
        None if screen.phase(cx) == Some(Phase::Open) => VOTES.say(lang),
        None if !screen.shows_question(cx) && lesson_state.question(lang).is_some()
            || lesson_state.is_at_fix() && lesson_state.asks_apart() =>
        {
            QUESTION.say(lang)
        }
        None if lesson_state.number() < lesson_state.count() => lesson_state.next_sentence(lang),
        None if let Some(slide) = screen.slides(cx).get(screen.slide_position().turned()) => {
            slide.title().say(lang)
        }
        None => cx.lesson_after(lesson_state.lesson()).map_or("", |next| next.title(lang)),
    };
    text.to_owned()
}

#[cfg(test)]
mod tests {
    use faultline_engine::words::Lang;

    use super::*;
    use crate::page::sections::lesson::LessonMessage;
    use crate::page::shell::state::State;

    #[test]
    fn the_speaker_knows_the_answer_before_the_class() {
        let mut page = State::new(Lang::En, true);
        for _ in 0..5 {
            page.send(LessonMessage::Turn { onward: true });
        }
        let texts = prompt(page.run_screen(), &page.cx).join("\n");
        for part in ["The lock that expired", "Part 5 of 9", "One right after the check"] {
            assert!(texts.contains(part), "{part} is not in {texts}");
        }
    }
}
