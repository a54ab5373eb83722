//! The trainer's homework: the choice of tasks, their link, the place for hand-ins, and the table.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use faultline_lessons::exercise::{Exercise, ExerciseKind};
use faultline_lessons::levels::{self, Level};
use faultline_player::widgets::busy;
use faultline_player::widgets::context::{on_press, send, sender, use_lang};
use faultline_player::widgets::download::download;
use faultline_player::widgets::files::{MOST_WORK_MB, read_all, take_chosen};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::prose::prose;
use faultline_player::widgets::sharing::{
    COPY_OF, Copied, LOCAL, link_for_others, links_are_local,
};
use web_sys::HtmlTextAreaElement;
use yew::prelude::*;

use super::judging::use_program_judge;
use crate::page::sections::learn::repair;
use crate::page::sections::teach::homework::marking::{
    Marking, NAME, SOLVED, TaskResult, given, solved,
};
use crate::page::sections::teach::homework::task::HomeworkTask;
use crate::page::sections::teach::homework::{HomeworkMessage, route_to_tasks};

const SET: Text = Text::new("Set it", "布置");
const PICK: Text = Text::new(
    "Tick a chapter’s review, one of its two exercises, or code to repair. Students work alone, and need no server.",
    "勾选某一章的复习、其中一道练习，或要修复的代码。学员各自完成，不需要服务器。",
);
const LINK: Text = Text::new("Link to the homework", "作业链接");
const COLLECT: Text = Text::new("Collect it", "收作业");
const NO_EXAM: Text = Text::new(
    "Each run and program is judged again, and counts only if it meets the goal. But both can be copied, so this is no exam.",
    "每次运行、每个程序都会重新判定，达到目标才算数。但答案可以互相抄，所以它不能当考试用。",
);
const PASTE: Text = Text::new(
    "Paste codes here, with any text around them",
    "把作业码粘贴到这里，夹杂其他文字也没关系",
);
const DROP: Text = Text::new("Drop files here, or choose them", "把文件拖到这里，或点击选择");
const JUDGING: Text = Text::new("Judging: {} to go…", "正在判定，还剩 {} 份……");
const HAND_INS: Text = Text::new("Hand-ins", "已交的作业");
const SAVE: Text = Text::new("Save as CSV", "保存为 CSV");
const REMOVE: Text = Text::new("Remove this hand-in", "删除这份作业");
const FORGET: Text = Text::new("Clear the table", "清空表格");

#[derive(Properties, PartialEq)]
pub(crate) struct TrainerProps {
    pub(crate) marking: Marking,
}

#[component]
pub(crate) fn Trainer(TrainerProps { marking }: &TrainerProps) -> Html {
    let lang = use_lang();
    use_effect_with(marking.waiting(), |waiting| {
        let judge = move || send(HomeworkMessage::Judge);
        let timer = (*waiting > 0).then(|| busy::draw_after(0, judge));
        move || drop(timer)
    });

    let (next_program, programs) = marking.waiting_programs();
    use_program_judge(next_program);
    let waiting = marking.waiting().max(programs);

    let paste = Callback::from(move |event: InputEvent| {
        // Ignore typing and deleting: only pasted text can be a whole code.
        if event.input_type().starts_with("delete")
            || event.data().is_some_and(|typed| typed.chars().count() == 1)
        {
            return;
        }
        let area: HtmlTextAreaElement = event.target_unchecked_into();
        let text = area.value();
        area.set_value("");
        // Multi-line text may fire one event per line, and the first event has already consumed all of it.
        if !text.trim().is_empty() {
            send(HomeworkMessage::Collect(String::new(), text));
        }
    });
    let link = link_for_others(&route_to_tasks(&marking.tasks).to_string());
    html! {
        <div class="marking">
            <div class="hub-card">
                <h3>{ SET.say(lang) }</h3>
                <p>{ PICK.say(lang) }</p>
                <ul>
                    { for CHAPTERS.iter().map(|chapter| choices(lang, marking, chapter)) }
                    { level_choices(lang, marking) }
                </ul>
                if !marking.tasks.is_empty() {
                    <div class="share">
                        <Copied id="homework-link" title={LINK.say(lang)} button={fill(COPY_OF.say(lang), &[LINK.say(lang)])} text={link} />
                        if links_are_local() { <p class="local">{ LOCAL.say(lang) }</p> }
                    </div>
                }
            </div>
            <div class="hub-card">
                <h3>{ COLLECT.say(lang) }</h3>
                <p>{ NO_EXAM.say(lang) }</p>
                <textarea aria-label={PASTE.say(lang)} placeholder={PASTE.say(lang)} oninput={paste} />
                <label class="drop">{ DROP.say(lang) }<input type="file" multiple=true onchange={collect_files()} /></label>
                <div role="status">
                    if waiting > 0 { <p>{ fill(JUDGING.say(lang), &[waiting.to_string()]) }</p> }
                    for trouble in &marking.troubles { <p class="wrong">{ trouble.say(lang) }</p> }
                </div>
            </div>
            { table(lang, marking, waiting == 0) }
        </div>
    }
}

/// Returns a handler that collects the codes in the chosen files.
fn collect_files() -> Callback<Event> {
    Callback::from(move |event| {
        read_all(take_chosen(&event), MOST_WORK_MB, move |texts, unread| {
            for file in texts {
                send(HomeworkMessage::Collect(file.name, file.text));
            }
            for file in unread {
                send(HomeworkMessage::Unread(file));
            }
        });
    })
}

/// Draws the boxes of a chapter: its whole review, and each exercise.
fn choices(lang: Lang, marking: &Marking, chapter: &Chapter) -> Html {
    let title = chapter.title.say(lang);
    let task = |kind| HomeworkTask::Exercise(Exercise { kind, review: chapter.review() });
    let one = |kind: ExerciseKind| {
        let verb = kind.verb().say(lang);
        tick(verb, labelled(lang, title, verb), vec![task(kind)], marking)
    };
    let both = tick(title, title.into(), ExerciseKind::ALL.map(task).into(), marking);
    html! { <li>{ both }{ for ExerciseKind::ALL.map(one) }</li> }
}

/// Draws the boxes of Repair the code: all levels, and each one.
fn level_choices(lang: Lang, marking: &Marking) -> Html {
    let (title, all) =
        (repair::TITLE.say(lang), levels::all().iter().map(HomeworkTask::Level).collect());
    let one = |level: &'static Level| {
        let task = HomeworkTask::Level(level);
        tick(level.title.say(lang), task.title(lang), vec![task], marking)
    };
    html! {
        <li class="level-choices">{ tick(title, title.into(), all, marking) }{ for levels::all().iter().map(one) }</li>
    }
}

/// Draws a box that adds `tasks` to the homework, or takes them out.
fn tick(text: &'static str, label: String, tasks: Vec<HomeworkTask>, marking: &Marking) -> Html {
    let checked = tasks.iter().all(|task| marking.tasks.contains(&task.id()));
    let onclick = sender(move |_| HomeworkMessage::Set(tasks.clone(), !checked));
    html! { <label><input type="checkbox" aria-label={label} {checked} {onclick} />{ text }</label> }
}

fn table(lang: Lang, marking: &Marking, is_complete: bool) -> Option<Html> {
    let rows = marking.rows(lang);
    let cell = |row: usize, mark: &TaskResult<'_>| {
        let watch = HomeworkMessage::Watch(row, mark.task.id());
        let outcome = mark.outcome(lang).to_owned();
        html! {
            <td>
                if mark.solution.is_some() {
                    <button type="button" class="link" onclick={sender(move |_| watch.clone())}>{ "✓ " }{ outcome }</button>
                } else if let Some(program) = mark.program {
                    <details>
                        <summary class={(mark.counts() == Some(false)).then_some("failed")}>
                            { mark.counts().map_or("", |counts| if counts { "✓ " } else { "✕ " }) }{ prose(&outcome) }
                        </summary>
                        <pre>{ program.to_owned() }</pre>
                    </details>
                } else {
                    { outcome }
                }
                if let Some(remark) = mark.remark(lang) { <small>{ remark }</small> }
            </td>
        }
    };
    let row = |(nth, (name, marks)): (usize, &(&str, Vec<TaskResult<'_>>))| {
        html! {
            <tr>
                <th scope="row"><bdi>{ name.to_string() }</bdi></th>
                <td>{ format!("{}/{}", solved(marks), given(marks)) }</td>
                { for marks.iter().map(|mark| cell(nth, mark)) }
                <td>
                    <button type="button" class="quiet small" title={REMOVE.say(lang)} aria-label={labelled(lang, REMOVE.say(lang), name)}
                        onclick={on_press(HomeworkMessage::Remove(nth))}>{ icon(Icon::Close) }</button>
                </td>
            </tr>
        }
    };
    let heads = [NAME, SOLVED].map(|head| head.say(lang).to_owned());
    let heads = heads.into_iter().chain(marking.columns().into_iter().map(|task| task.title(lang)));
    (!rows.is_empty() || !marking.troubles.is_empty()).then(|| html! {
        <div class="hub-card results marks">
            <button type="button" class="link delete" onclick={sender(|_| HomeworkMessage::ForgetMarks)}>{ FORGET.say(lang) }</button>
            <div tabindex="0">
                <table>
                    <caption>{ labelled(lang, HAND_INS.say(lang), &rows.len().to_string()) }</caption>
                    <thead><tr>{ for heads.map(|head| html! { <th scope="col">{ head }</th> }) }<td /></tr></thead>
                    <tbody>{ for rows.iter().enumerate().map(row) }</tbody>
                </table>
            </div>
            <p class="buttons-row">
                if is_complete { { download(SAVE.say(lang), "faultline-homework.csv".into(), &marking.csv(lang)) } }
            </p>
        </div>
    })
}
