//! The button that makes a lesson of a run.

use faultline_engine::words::Text;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::base::notice::Notice;
use faultline_player::player::run::Run;
use faultline_player::widgets::context::{send, use_lang};
use faultline_player::widgets::{busy, worker};
use yew::prelude::*;

use super::{before_change_of_setup, has_damage, lesson_ask};
use crate::page::sections::teach::TeachMessage;

const NO_LESSON: Text = Text::new(
    "No lesson could be made. Play the run to its end: a lesson needs damage that is still there.",
    "没能生成课程。请先把这次运行播放到结尾：结束时仍有问题，才能做成一课。",
);

#[derive(Properties, PartialEq)]
pub(crate) struct MakeLessonProps {
    pub(crate) run: Run,
    pub(crate) label: &'static str,
    /// The ids of the user's own lessons.
    pub(crate) kept: Vec<&'static str>,
}

/// Draws the button if the run has damage, or had it before the user's fix.
#[component]
pub(crate) fn MakeLesson(MakeLessonProps { run, label, kept }: &MakeLessonProps) -> Html {
    let (lang, is_writing) = (use_lang(), use_state(|| false));
    let is_damaged = has_damage(&run.look());
    let is_offered = use_memo((is_damaged, run.earlier.last().cloned()), |_| {
        is_damaged || before_change_of_setup(run).is_some_and(|before| has_damage(&before.look()))
    });
    if !*is_offered {
        return Html::default();
    }
    let (run, kept, writing) = (run.clone(), kept.clone(), is_writing.setter());
    let onclick = Callback::from(move |_: MouseEvent| {
        let (ask, writing) = (lesson_ask(lang, &run, &kept), writing.clone());
        writing.set(true);
        busy::spawn(async move {
            let text = match ask {
                Some(ask) => worker::text_of(&ask).await,
                None => Some(String::new()),
            };
            writing.set(false);
            send(match text {
                Some(text) if text.is_empty() => {
                    PageMessage::Notice(Some(Notice::Plain(NO_LESSON.say(lang).into()))).into()
                }
                Some(text) => AnyMessage::from(TeachMessage::Write(text)),
                None => PageMessage::Notice(Some(Notice::NoLab)).into(),
            });
        });
    });
    html! { <button type="button" name="make-lesson" disabled={*is_writing} {onclick}>{ *label }</button> }
}
