//! The trainer's own lessons: to write, rehearse, edit, save and remove them, and to add one from a file.

use faultline_engine::words::Text;
use faultline_lessons::find;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::player::run::Run;
use faultline_player::widgets::busy;
use faultline_player::widgets::context::{Link, on_click, send, use_lang};
use faultline_player::widgets::download::download;
use faultline_player::widgets::files::{MOST_CODE_MB, read_all, take_chosen};
use faultline_player::widgets::jump::jump_to;
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::{OWN_LESSONS, rehearsal};
use crate::page::sections::code::CodeMessage;
use crate::page::sections::code::run_lesson::view::MakeLesson;
use crate::page::sections::teach::{NEW_LESSON, TeachMessage};

pub(super) const TITLE: Text = Text::new("Your own lessons", "你自己写的课");
const GLOSS: Text = Text::new(
    "Stage an incident in the Playground, or write it down. Its lesson stays in this browser, and can join a course.",
    "在演练场重现你们的故障，或者直接写成一课。它保存在这个浏览器里，也可以排进课程。",
);
const WRITE: Text = Text::new("Write a lesson", "写一课");
const MAKE: Text = Text::new("Make a lesson of your Playground run", "把演练场里的运行做成一课");
const OPEN: Text = Text::new("Open lesson files", "打开课程文件");
const EDIT: Text = Text::new("Edit", "编辑");
const SAVE: Text = Text::new("Save as a file", "保存为文件");
const REMOVE: Text = Text::new("Remove", "删除");

#[derive(Properties, PartialEq)]
pub(super) struct OwnLessonsProps {
    pub ids: Vec<&'static str>,
    /// Whether a lesson has just been added, and the list should scroll into view.
    pub has_new: bool,
    /// The run that the Playground showed last.
    #[prop_or_default]
    pub run: Option<Run>,
}

#[component]
pub(super) fn OwnLessons(OwnLessonsProps { ids, has_new, run }: &OwnLessonsProps) -> Html {
    let lang = use_lang();
    use_effect_with(*has_new, |has_new| {
        let show = move || {
            jump_to(OWN_LESSONS);
            send(TeachMessage::NewLessonShown);
        };
        // Defer the jump, because the home first restores its scroll position.
        let timer = has_new.then(|| busy::draw_after(0, show));
        move || drop(timer)
    });
    let button = |label: Text, does: AnyMessage| html! { <button type="button" class="link" onclick={on_click(does)}>{ label.say(lang) }</button> };
    let card = |id: &&'static str| {
        let lesson = find(id)?;
        // Slides may share their heading, so a card shows how its text begins.
        let slide = lesson.script.task.parts.first().filter(|_| lesson.is_text());
        let teaser = slide.map_or(lesson.teaser(lang), |part| part.text.say(lang));
        Some(html! {
            <li class="hub-card">
                <header>
                    <h3><Link to={rehearsal(id)}>{ lesson.title(lang) }</Link></h3>
                    { button(REMOVE, TeachMessage::RemoveLesson(id).into()) }
                </header>
                <p>{ prose(teaser.lines().next().unwrap_or_default()) }</p>
                <footer>
                    { button(EDIT, TeachMessage::Edit(id).into()) }
                    { download(SAVE.say(lang), format!("{}.script", lesson.title(lang)), &lesson.source) }
                </footer>
            </li>
        })
    };
    html! {
        <ul class="own-lessons">
            { for ids.iter().filter_map(card) }
            <li class="hub-card hub-empty">
                <p>{ GLOSS.say(lang) }</p>
                <div class="buttons-row">
                    if let Some(run) = run.clone() { <MakeLesson {run} label={MAKE.say(lang)} kept={ids.clone()} /> }
                    <button type="button" onclick={on_click(TeachMessage::Write(NEW_LESSON.say(lang).into()))}>{ WRITE.say(lang) }</button>
                    <label>{ OPEN.say(lang) }<input type="file" multiple=true onchange={keep_files()} /></label>
                </div>
            </li>
        </ul>
    }
}

/// Returns a handler that keeps the lessons in the chosen files.
fn keep_files() -> Callback<Event> {
    Callback::from(move |event| {
        read_all(take_chosen(&event), MOST_CODE_MB, move |texts, unread| {
            for file in texts {
                send(CodeMessage::Keep(file.text));
            }
            // This comes last, because keeping a lesson clears the notice.
            if !unread.is_empty() {
                send(PageMessage::Notice(Some(Notice::Unread(unread))));
            }
        });
    })
}
