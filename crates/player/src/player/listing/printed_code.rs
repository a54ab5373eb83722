//! The listings and fixes on paper and on slides.

use faultline_engine::Timeline;
use faultline_engine::catalog::Setup;
use faultline_engine::script::fix_it::Expected;
use faultline_engine::words::{Lang, Text, fix as words, narrate};
use faultline_lessons::exercise::Exercise;
use faultline_lessons::listings::{Line, LineId, Listings, diff};
use faultline_lessons::mistakes::{GuiltyLine, line_to_blame};
use faultline_lessons::{LessonState, Side, find};
use yew::prelude::*;

use crate::widgets::prose::prose;

const FIXES: Text = Text::new("The fixes, attacked", "修复方案与攻击结果");
const TO_BLAME: Text = Text::new("▶ marks the line to blame.", "▶ 标出的是出问题的那一行。");

/// Draws a run's listings. If `answered` is a lesson's id, as on an answer sheet, marks that lesson's line to blame.
pub fn printed_code(lang: Lang, run: &Timeline, answered: Option<&str>) -> Html {
    let (listings, names) = (Listings::of(run.setup()), narrate::shown_names(lang, run.world()));
    let blamed = answered.and_then(|lesson| line_to_blame(lesson, run.setup(), &listings));
    let mut rows = Vec::new();
    for setting in &listings.settings {
        rows.push(row("printed-note", narrate::setting(lang, setting)));
    }
    rows.extend(assumptions(lang, run.setup()));
    for (role, listing) in listings.roles.iter().enumerate() {
        rows.push(row("printed-role", listing.heading(lang, &names)));
        for (line, code) in listing.lines.iter().enumerate() {
            rows.extend(marked_rows(
                lang,
                code,
                blamed.filter(|it| it.id == LineId { role, line }),
            ));
        }
        for omission in listing.omissions(lang) {
            rows.push(row("printed-note", omission));
        }
    }
    rows.extend(blamed.map(|_| row("printed-note", TO_BLAME.say(lang).into())));
    html! { <div class="printed-code">{ rows }</div> }
}

/// Draws a lesson's line to blame, between its neighbours.
#[cfg(not(target_arch = "wasm32"))]
pub fn printed_blame(lang: Lang, lesson_state: &LessonState) -> Option<Html> {
    const AROUND: usize = 4;
    let run = lesson_state.rehearsed(Side::Mistake);
    let listings = Listings::of(run.setup());
    let blamed = line_to_blame(lesson_state.lesson().id, run.setup(), &listings)?;
    let LineId { role, line } = blamed.id;
    let listing = &listings.roles[role];
    let near = listing.lines.iter().enumerate().filter(|(nth, _)| nth.abs_diff(line) <= AROUND);
    let rows =
        near.flat_map(|(nth, code)| marked_rows(lang, code, (nth == line).then_some(blamed)));
    Some(html! {
        <div class="printed-code">{ row("printed-role", listing.heading(lang, &narrate::shown_names(lang, run.world()))) }{ for rows }</div>
    })
}

/// Draws a line. If it is `blamed`, marks it, or adds the line that is missing beside it.
fn marked_rows(lang: Lang, line: &Line, blamed: Option<GuiltyLine>) -> Vec<Html> {
    const MARKED: &str = "printed-line to-blame";
    let missing = blamed.and_then(|blamed| blamed.missing);
    let class = if blamed.is_some() && missing.is_none() { MARKED } else { "printed-line" };
    let mut rows = vec![code_row(class, line.text(lang))];
    if let Some(missing) = missing {
        let indent = &line.code[..line.code.len() - line.code.trim_start().len()];
        let gap = code_row(MARKED, format!("{indent}({})", missing.note(lang)));
        rows.insert(usize::from(!missing.is_above), gap);
    }
    rows
}

/// Draws the whole code of an exercise. The style sheet chooses the font size by the number of lines.
pub fn exercise_code(lang: Lang, exercise: Exercise) -> Option<Html> {
    let setup = &find(exercise.review)?.script.setup;
    let (roles, mut rows) = (Listings::of(setup).roles, Vec::new());
    for listing in &roles {
        rows.push(row(
            "printed-role",
            listing.heading(lang, &narrate::shown_names(lang, &setup.open())),
        ));
        rows.extend(listing.lines.iter().map(|line| code_row("printed-line", line.text(lang))));
    }
    Some(html! { <div class="exercise-code">{ rows }</div> })
}

/// Draws a line of a diff, in the colour of its sign.
fn diff_row(line: String) -> Html {
    let class = match line.chars().next() {
        Some('+') => "printed-line added",
        Some('-') => "printed-line removed",
        _ => "printed-line",
    };
    code_row(class, line)
}

/// Draws a lesson's fixes, each with its diff and the author's answer.
pub fn printed_fixes(lang: Lang, lesson_state: &LessonState) -> Option<Html> {
    let (setup, fix_it) = (&lesson_state.lesson().script.setup, lesson_state.fix_it()?);
    let fixes = fix_it.fixes.iter().map(|fix| {
        let mut rows = vec![row("printed-role", fix.title.say(lang).into())];
        let lines = diff(setup, &fix.setup(setup)).lines_under_a_title(lang);
        rows.extend(lines.into_iter().chain(words::restart(lang, fix)).map(diff_row));
        rows.push(row("printed-note", words::foretold(lang, fix_it, fix)));
        if matches!(fix.expected, Some(Expected::Holds | Expected::Remains)) {
            rows.extend(assumptions(lang, &fix.setup(setup)));
        }
        html! { <div>{ rows }</div> }
    });
    Some(html! {
        <section class="printed-fixes">
            <h2>{ FIXES.say(lang) }</h2>
            <p><b>{ prose(&words::goal(lang, fix_it)) }</b>{ " " }{ prose(&words::attack(lang, setup, fix_it, false)) }</p>
            <div class="printed-code">{ for fixes }</div>
        </section>
    })
}

/// Draws the lines that a lesson's cure changes.
pub fn printed_cure(lang: Lang, lesson_state: &LessonState) -> Option<Html> {
    lesson_state.lesson().script.task.cure.as_ref()?;
    let [broken, cured] =
        [Side::Mistake, Side::Cure].map(|side| lesson_state.rehearsed(side).setup());
    let lines = diff(broken, cured).lines_under_a_title(lang).into_iter();
    let rows = lines.map(diff_row).chain(assumptions(lang, cured));
    Some(html! { <div class="printed-cure">{ for rows }</div> })
}

fn assumptions(lang: Lang, setup: &Setup) -> Vec<Html> {
    let all = setup.assumptions().into_iter();
    all.map(|assumption| row("printed-note", assumption.say(lang).into())).collect()
}

/// Draws a line of text.
pub fn row(class: &'static str, text: String) -> Html {
    html! { <div {class}>{ prose(&text) }</div> }
}

/// Draws a line of a listing, whose backticks belong to the code.
fn code_row(class: &'static str, code: String) -> Html {
    html! { <div {class}>{ code }</div> }
}
