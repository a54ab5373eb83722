//! A student's homework: its tasks, and the code to hand in.

use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::exercise::Exercise;
use faultline_lessons::levels;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::context::{Link, sender, use_lang, way_back};
use faultline_player::widgets::download::download;
use faultline_player::widgets::prose::prose;
use faultline_player::widgets::sharing::Copied;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::TITLE;
use crate::page::sections::SectionCx;
use crate::page::sections::crumb::ALL_LESSONS;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::teach::homework::task::HomeworkTask;
use crate::page::sections::teach::homework::{Homework, HomeworkMessage, LONGEST_NAME, TaskStatus};

pub(crate) const BACK: Text = Text::new("Back to the homework", "回到作业");
const COUNTS: Text = Text::new("That counts. Back to the homework", "已计入。回到作业");
const LEAD: Text = Text::new(
    "Solve each exercise in the simulator. This browser keeps your work, so you can stop and come back.",
    "在模拟器里完成每道练习。进度保存在这个浏览器里，可以随时停下，之后再接着做。",
);
const SOLVED: Text = Text::new("solved", "已完成");
const OPEN: Text = Text::new("not solved yet", "还没完成");
const TOO_LONG: Text = Text::new("over 8 KiB: shorten it", "超过 8 KiB，请精简");
const SO_FAR: Text = Text::new("{} of {} solved", "已完成 {}/{}");
const HAND_IN: Text = Text::new("Hand it in", "交作业");
const HOW: Text = Text::new(
    "Enter your name, and send the code or the file to your trainer. It has your runs, programs, hints and first picks.",
    "填上姓名，再把作业码或文件发给讲师。里面有你的运行、程序、用过的提示和最先选的方案。",
);
const YOUR_NAME: Text = Text::new("Your name", "你的姓名");
const CODE: Text = Text::new("Your code", "作业码");
const COPY: Text = Text::new("Copy the code", "复制作业码");
const SAVE: Text = Text::new("Save as a file", "保存为文件");

pub(crate) fn screen(cx: &SectionCx) -> Html {
    html! { <Student homework={cx.progress.hand_in()} tasks={tasks(cx)} /> }
}

fn tasks(cx: &SectionCx) -> Vec<(HomeworkTask, TaskStatus)> {
    let tasks = cx.progress.homework.tasks.iter().filter_map(|id| HomeworkTask::with_id(id));
    tasks.map(|task| (task, cx.progress.task_status(task))).collect()
}

fn progress(tasks: &[(HomeworkTask, TaskStatus)], lang: Lang) -> String {
    let solved = tasks.iter().filter(|(_, status)| *status == TaskStatus::Solved).count();
    fill(SO_FAR.say(lang), &[solved.to_string(), tasks.len().to_string()])
}

/// Draws the map's link to the homework, if there is one.
pub(crate) fn reminder(cx: &SectionCx) -> Option<Html> {
    let (to, lang) = (cx.progress.homework_route()?, cx.lang());
    let text = labelled(lang, TITLE.say(lang), &progress(&tasks(cx), lang));
    Some(html! { <p class="homework-link"><Link {to}>{ text }</Link></p> })
}

/// Draws a link back to the homework once the exercise is solved. Until then, shows the premise
/// above the list of fixes, because homework skips the review's story.
pub(crate) fn receipt(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    let to = screen.back_to_homework(cx)?;
    if !screen.has_solved_homework(cx) {
        let exercise = Exercise::with_id(&screen.exercise_work(cx)?.exercise)?;
        return screen.attempts(cx)?.chosen.is_none().then(|| {
            html! { <p class="homework-premise">{ prose(&exercise.premise(cx.lang())) }</p> }
        });
    }
    Some(counts(to, cx.lang()))
}

/// Draws a link back to the homework, if the level with this id is part of it and is solved.
pub(crate) fn level_receipt(cx: &SectionCx, id: &str) -> Option<Html> {
    let to = cx.progress.homework_with_level(id)?;
    let status = cx.progress.task_status(HomeworkTask::Level(levels::find(id)?));
    (status == TaskStatus::Solved).then(|| counts(to, cx.lang()))
}

fn counts(to: Route, lang: Lang) -> Html {
    html! { <p class="homework-link"><Link {to}>{ "✓ " }{ COUNTS.say(lang) }</Link></p> }
}

#[derive(Properties, PartialEq)]
struct StudentProps {
    homework: Homework,
    tasks: Vec<(HomeworkTask, TaskStatus)>,
}

#[component]
fn Student(StudentProps { homework, tasks }: &StudentProps) -> Html {
    let lang = use_lang();
    let task = |&(task, status): &(HomeworkTask, TaskStatus)| {
        let (class, words) = match status {
            TaskStatus::Open => (None, OPEN),
            TaskStatus::Solved => (Some("solved"), SOLVED),
            TaskStatus::TooLong => (None, TOO_LONG),
        };
        Some(html! {
            <li {class}>
                <Link to={Route::parse(&["learn/", &task.id()].concat())?} class="hub-card">
                    <b>{ task.title(lang) }</b><span>{ words.say(lang) }</span>
                </Link>
            </li>
        })
    };
    let oninput = sender(|event: InputEvent| {
        let name = event.target_unchecked_into::<HtmlInputElement>().value();
        HomeworkMessage::Name(name)
    });
    let name = homework.name.trim();
    html! {
        <div class="hub homework">
            { way_back(Route::Home(Section::Learn), ALL_LESSONS.say(lang)) }
            <h2>{ labelled(lang, TITLE.say(lang), &progress(tasks, lang)) }</h2>
            <p>{ LEAD.say(lang) }</p>
            <ul>{ for tasks.iter().filter_map(task) }</ul>
            <section class="hub-card">
                <h3>{ HAND_IN.say(lang) }</h3>
                <p>{ HOW.say(lang) }</p>
                <label class="field">
                    <span>{ YOUR_NAME.say(lang) }</span>
                    <input type="text" autocomplete="name" maxlength={LONGEST_NAME.to_string()} value={homework.name.clone()} {oninput} />
                </label>
                if !name.is_empty() {
                    <Copied key={homework.code()} id="homework-code" title={CODE.say(lang)} button={COPY.say(lang)} text={homework.code()} />
                }
                if !name.is_empty() { { download(SAVE.say(lang), format!("{} - {name}.txt", TITLE.say(lang)), &homework.code()) } }
            </section>
        </div>
    }
}
