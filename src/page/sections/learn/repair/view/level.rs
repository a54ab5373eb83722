//! A level's screen: the task, the editor with its hints and help, and the answer beside them.

use faultline_arenas::program::Language;
use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lab::repair::check_titles;
use faultline_lessons::levels::{self, Level};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::context::{Link, sender, use_lang, way_back};
use faultline_player::widgets::interpreters::use_loaded;
use web_sys::{Element, HtmlTextAreaElement};
use yew::prelude::*;

use super::answer::{AnswerFrame, answer, help, line_marks, paragraph};
use crate::page::sections::SectionCx;
use crate::page::sections::code::view::area::{CodeArea, go_to_line};
use crate::page::sections::code::view::frame::{ANSWER, use_shortcut};
use crate::page::sections::learn::repair::checks::CheckedProgram;
use crate::page::sections::learn::repair::work::{LevelWork, SOLUTION};
use crate::page::sections::learn::repair::{RepairMessage, TITLE, level_route};
use crate::page::sections::teach::homework::view::student;

const LEVEL: Text = Text::new("Level {}", "第 {} 关");
const SOLVED_LEVEL: Text = Text::new("Level {}, solved", "第 {} 关，已通过");
const LESSON: Text = Text::new("Lesson", "相关课程");
const MISTAKE: Text = Text::new("This code has one mistake.", "这段代码有一处错误。");
const EDITED: Text = Text::new("Does your repair hold?", "你的修复经得起检查吗？");
const NEXT: Text = Text::new("Next level", "下一关");
const ALL_SOLVED: Text = Text::new("All levels solved. Back to the map", "全部通关，回到课程地图");
const PROGRAM: Text = Text::new("The code to repair", "待修复的代码");
const HINT_BUTTONS: [Text; SOLUTION as usize] = [
    Text::new("Hint", "提示"),
    Text::new("Next hint", "再提示"),
    Text::new("Solution", "参考答案"),
];
const WORKS: Text = Text::new("Why it works", "为什么这样就对了");
const OURS: Text = Text::new("Our solution", "参考答案");
const CORRECTED: Text = Text::new(
    "This program passed before the checks were corrected. Your tick stays.",
    "这段程序在检查规则修正之前是通过的。你的通关记录仍然保留。",
);
const USE_SOLUTION: Text = Text::new("Put it in the editor", "放进编辑器");
const START_OVER: Text = Text::new("Start over", "重新开始");
const BRING_BACK: Text = Text::new("Bring back your earlier text", "恢复你之前写的内容");

#[inline(never)]
pub(crate) fn screen(
    cx: &SectionCx,
    level: &'static Level,
    checked: Option<&CheckedProgram>,
) -> Html {
    let work = cx.progress.repairs.of(level.id).cloned().unwrap_or_default();
    let text = work.text(level);
    let has_passed_before = checked
        .is_some_and(|program| program.text == work.solved && program.report.needs_corrected_check);
    let onward = student::level_receipt(cx, level.id).unwrap_or_else(|| onward(cx, level));
    let frame = AnswerFrame {
        text,
        language: level.language,
        titles: &check_titles(level),
        headline: if work.draft.is_none() { MISTAKE } else { EDITED },
        on_pass: html! { <>{ why_it_works(cx.lang(), level) }{ onward }{ our_solution(cx.lang(), level) }</> },
        on_failure: html! { if has_passed_before { <p class="checks-corrected">{ CORRECTED.say(cx.lang()) }</p> } },
    };
    let (answer, marks) = (answer(cx.lang(), checked, frame), line_marks(cx.lang(), checked, text));
    let report = checked.filter(|program| program.text == text).map(|program| &program.report);
    let error =
        report.filter(|report| report.run.is_none()).and_then(|report| report.lines.first());
    html! { <LevelScreen {level} {work} {marks} error_line={error.map(|mark| mark.line)} head={head(cx, level)} {answer} /> }
}

/// Draws the way back, a link to each level, the task, and the link to its lesson.
fn head(cx: &SectionCx, level: &Level) -> Html {
    let lang = cx.lang();
    let back = match cx.progress.homework_with_level(level.id) {
        Some(homework) => way_back(homework, student::BACK.say(lang)),
        None => way_back(Route::Home(Section::Learn), TITLE.say(lang)),
    };
    let link = |(number, other): (usize, &Level)| {
        let is_solved = cx.progress.repairs.has_solved(other);
        let label =
            fill(if is_solved { SOLVED_LEVEL } else { LEVEL }.say(lang), &[number.to_string()]);
        html! {
            <Link to={level_route(other)} is_current={other.id == level.id} class={classes!(is_solved.then_some("solved"))}>
                <span role="img" aria-label={label} title={other.title.say(lang)}>{ number }</span>
            </Link>
        }
    };
    let lesson = faultline_lessons::find(level.lesson).map_or("", |lesson| lesson.title(lang));
    html! {
        <div class="repair-head">
            <nav aria-label={TITLE.say(lang)}>{ back }{ for (1..).zip(levels::all()).map(link) }</nav>
            <h2>{ level.title.say(lang) }</h2>
            { paragraph(level.goal.say(lang)) }
            <Link to={cx.progress.way_into(level.lesson)}>{ labelled(lang, LESSON.say(lang), lesson) }</Link>
        </div>
    }
}

fn why_it_works(lang: Lang, level: &Level) -> Html {
    html! {
        <div class="checks-works">
            <h3>{ WORKS.say(lang) }</h3>
            for text in &level.works { { paragraph(text.say(lang)) } }
        </div>
    }
}

fn our_solution(lang: Lang, level: &Level) -> Html {
    html! { <details class="checks-notes"><summary>{ OURS.say(lang) }</summary>{ solution(lang, level) }</details> }
}

fn solution(lang: Lang, level: &Level) -> Html {
    html! { <><pre class="solution" tabindex="0">{ level.solution }</pre>{ paragraph(level.because.say(lang)) }</> }
}

/// Draws the link to the next unsolved level.
fn onward(cx: &SectionCx, level: &Level) -> Html {
    let lang = cx.lang();
    let at = levels::all().iter().position(|other| other.id == level.id).unwrap_or(0);
    let (to, label) = match cx.progress.unsolved_level(at) {
        Some(next) => (level_route(next), labelled(lang, NEXT.say(lang), next.title.say(lang))),
        None => (Route::Home(Section::Learn), ALL_SOLVED.say(lang).into()),
    };
    html! { <Link {to} class="checks-next">{ label }</Link> }
}

#[derive(Properties, PartialEq)]
struct LevelScreenProps {
    level: &'static Level,
    work: LevelWork,
    marks: String,
    /// The line that keeps the program from running.
    error_line: Option<u32>,
    head: Html,
    answer: Html,
}

#[component]
fn LevelScreen(
    LevelScreenProps { level, work, marks, error_line, head, answer }: &LevelScreenProps,
) -> Html {
    let (lang, main_button) = (use_lang(), use_shortcut());
    let (area, editor, hints, side) =
        (use_node_ref(), use_node_ref(), use_node_ref(), use_node_ref());
    // The answer's figure will need the interpreter.
    let _ = use_loaded(Some(level.language));
    use_effect_with((*error_line, area.clone()), |(line, area)| {
        if let Some((line, area)) = line.zip(area.cast::<HtmlTextAreaElement>()) {
            go_to_line(&area, line as usize);
        }
    });
    let shown = usize::from(work.hints_shown);
    let shown_before = use_mut_ref(|| shown);
    use_effect_with((shown, hints.clone()), move |(shown, hints)| {
        if shown_before.replace(*shown) < *shown
            && let Some(hints) = hints.cast::<Element>()
        {
            hints.scroll_into_view_with_bool(false);
        }
    });
    // On a small screen, the part that a button changes may be out of sight.
    let sends = |message: RepairMessage, changed: Option<&NodeRef>| {
        let changed = changed.cloned().unwrap_or_default();
        sender(move |_: MouseEvent| {
            changed.cast::<Element>().inspect(|part| part.scroll_into_view());
            message.clone()
        })
    };
    let button = |label: Text, message, changed, disabled: bool| {
        html! { <button type="button" {disabled} onclick={sends(message, changed)}>{ label.say(lang) }</button> }
    };
    let oninput = sender(|event: InputEvent| {
        let text = event.target_unchecked_into::<HtmlTextAreaElement>().value();
        RepairMessage::Write(text)
    });
    let language = if level.language == Language::Sql { "sql" } else { "python" };
    let shows_solution = work.hints_shown >= SOLUTION;
    html! {
        <div class="own-code repair">
            <div class="code-side">
                { head.clone() }
                <div class="repair-editor" ref={&editor}>
                    <CodeArea {area} {language} label={PROGRAM.say(lang)} value={work.text(level).to_owned()}
                        {oninput} troubles={Vec::new()} marks={marks.clone()} described_by="repair-hints" />
                    if !work.spare.is_empty() { { button(BRING_BACK, RepairMessage::BringBack, None, false) } }
                </div>
                <div id="repair-hints" ref={hints} aria-live="polite">
                    <>for hint in level.hints.iter().take(shown) { { paragraph(hint.say(lang)) } }</>
                    if shows_solution {
                        <div>
                            { solution(lang, level) }
                            { button(USE_SOLUTION, RepairMessage::UseSolution, Some(&editor), false) }
                        </div>
                    }
                </div>
                { help(lang, &level.help(lang)) }
                <div class="code-buttons">
                    <button type="button" class="primary" ref={main_button} onclick={sends(RepairMessage::Check, Some(&side))}
                        aria-keyshortcuts="Control+Enter Meta+Enter">{ FIND_BREAK.say(lang) }</button>
                    { button(HINT_BUTTONS[shown.min(level.hints.len())], RepairMessage::Hint, None, shows_solution) }
                    { button(START_OVER, RepairMessage::StartOver, Some(&editor), false) }
                </div>
            </div>
            <section class="code-answer" ref={&side} aria-label={ANSWER.say(lang)} tabindex="0">{ answer.clone() }</section>
        </div>
    }
}
