//! The answer beside a level or a transfer: the checks, the verdict, and the run that breaks the program.

use std::cmp::Ordering;
use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_engine::fix::Grade;
use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::repair::CHECKS;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lab::repair::RepairReport;
use faultline_lessons::levels;
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::figure::FoundRun;
use crate::page::sections::code::view::answer::OLDER;
use crate::page::sections::learn::repair::checks::CheckedProgram;

const OWN: Text = Text::new("Test your own transfer", "测试你自己的转账代码");
const INVITATION: Text = Text::new(
    "Press “{}”. The checks run in order, and the first that fails shows what goes wrong.",
    "点“{}”。各项检查依次进行，第一项没通过的会显示哪里出了错。",
);
const CHECKING: Text = Text::new("Checking …", "正在检查……");
const NOTES: Text = Text::new("What was tried, and what is assumed", "检查范围与前提");
const HELP: Text = Text::new("What you can use", "可以用什么");

/// The look of a check or a verdict: its class, its icon, and its word for screen readers.
type CheckLook = (&'static str, Icon, Text);

fn look(grade: Option<Grade>) -> CheckLook {
    match grade {
        None => ("running", Icon::Open, CHECKING),
        Some(grade) if grade.works() => ("passed", Icon::Good, Text::new("Passed", "通过")),
        Some(Grade::Undecided) => ("undecided", Icon::Help, Text::new("Undecided", "无法判定")),
        Some(_) => ("failed", Icon::Close, Text::new("Failed", "未通过")),
    }
}

/// The parts of an answer that depend on the editor beside it.
pub(super) struct AnswerFrame<'a> {
    /// The editor's current text.
    pub(super) text: &'a str,
    pub(super) language: Language,
    /// The checks' titles, and the headline, until there is a report.
    pub(super) titles: &'a [Text],
    pub(super) headline: Text,
    /// The explanation and the links that a pass offers, or a note beside a failure.
    pub(super) on_pass: Html,
    pub(super) on_failure: Html,
}

/// Draws the answer to a transfer under Your code, and its help.
#[inline(never)]
pub(crate) fn transfer_answer(lang: Lang, checked: Option<&CheckedProgram>, text: &str) -> Html {
    let (language, (on_pass, on_failure)) = (Language::Python, Default::default());
    let frame = AnswerFrame { text, language, titles: &CHECKS, headline: OWN, on_pass, on_failure };
    Html::from_iter([answer(lang, checked, frame), help(lang, &levels::transfer_help(lang))])
}

pub(super) fn help(lang: Lang, lines: &str) -> Html {
    html! {
        <div class="repair-help">
            <h3>{ HELP.say(lang) }</h3>
            for line in lines.lines() { { paragraph(line) } }
        </div>
    }
}

pub(super) fn paragraph(text: &str) -> Html {
    html! { <p>{ prose(text) }</p> }
}

pub(super) fn answer(lang: Lang, checked: Option<&CheckedProgram>, frame: AnswerFrame) -> Html {
    let report = checked.map(|program| &program.report);
    let is_older = checked.is_some_and(|program| program.text != frame.text);
    let with_button = |text: Text| fill(text.say(lang), &[FIND_BREAK.say(lang)]);
    let (headline, sentence) = match report {
        None => (frame.headline.say(lang), with_button(INVITATION)),
        Some(report) if report.grade.is_none() => (CHECKING.say(lang), String::new()),
        Some(report) => (&*report.headline[lang as usize], report.sentence[lang as usize].clone()),
    };
    let class = report.map_or("unasked", |report| look(report.grade).0);
    let warned = report.is_some_and(|report| report.has_warning).then_some("warned");
    html! {
        <div class={classes!("checks", class, warned, is_older.then_some("outdated"))}>
            { pills(lang, frame.titles, report.map(Rc::as_ref)) }
            <div class="checks-verdict" role="status">
                <b>if is_older { { with_button(OLDER) } }</b>
                <h2>{ prose(headline) }</h2>
                { paragraph(&sentence) }
            </div>
            if let Some(report) = report {
                if let Some(grade) = report.grade { { if grade.works() { frame.on_pass } else { frame.on_failure } } }
                if !report.notes.is_empty() {
                    <details class="checks-notes">
                        <summary>{ NOTES.say(lang) }</summary>
                        for note in &report.notes { { paragraph(&note[lang as usize]) } }
                    </details>
                }
                if report.run.is_some() { <FoundRun report={Rc::clone(report)} language={frame.language} /> }
            }
        </div>
    }
}

fn pills(lang: Lang, titles: &[Text], report: Option<&RepairReport>) -> Html {
    let pill = |(nth, title): (u32, &Text)| {
        let look = report.and_then(|report| match nth.cmp(&report.passed) {
            Ordering::Less => Some(look(Some(Grade::Holds))),
            Ordering::Equal => Some(look(report.grade)),
            Ordering::Greater => None,
        });
        html! {
            <li class={look.map(|(class, ..)| class)}>
                if let Some((_, sign, word)) = look { <span role="img" aria-label={word.say(lang)}>{ icon(sign) }</span> }
                { title.say(lang) }
            </li>
        }
    };
    html! { <ol class="checks-pills">{ for (0..).zip(titles).map(pill) }</ol> }
}

/// Lists the lines that the answer's run passed through, for `CodeArea`. An edited text has no marks.
pub(crate) fn line_marks(lang: Lang, checked: Option<&CheckedProgram>, text: &str) -> String {
    let mut marks = String::new();
    let Some(program) = checked.filter(|program| program.text == text) else {
        return marks;
    };
    for mark in &program.report.lines {
        let note = &mark.note[lang as usize];
        let kind = match mark.is_blamed {
            true => "blamed",
            false if note.is_empty() => "ran",
            false => "noted",
        };
        marks += &format!("{} {kind} {note}\n", mark.line);
    }
    marks
}
