//! Share in the slide editor: a link that has the whole lesson.

use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::words::Text;
use faultline_lessons::editing::EditedLesson;
use faultline_player::player::run::Run;
use faultline_player::questions::share::{WHOLE, picture_sharing, use_link};
use faultline_player::widgets::context::use_lang;
use yew::prelude::*;

use crate::page::sections::teach::editor::SlideEditor;

const AS_IT_IS: Text = Text::new(
    "The link contains the lesson as it is now, with your notes. Later edits need a new link. Nothing is sent to a server.",
    "链接包含这一课的当前内容和你的备注，之后再修改就需要新的链接。内容不会发送到服务器。",
);

#[inline(never)]
pub(crate) fn dialog(editor: &SlideEditor) -> Html {
    html! { <ShareLesson lesson={Rc::clone(&editor.lesson)} /> }
}

#[derive(Properties, PartialEq)]
struct ShareLessonProps {
    lesson: Rc<EditedLesson>,
}

#[component]
fn ShareLesson(ShareLessonProps { lesson }: &ShareLessonProps) -> Html {
    let lang = use_lang();
    let run = use_memo(Rc::clone(lesson), |lesson| {
        let lesson = Arc::clone(lesson.lesson());
        Run::with_origin(Arc::clone(&lesson), lesson.script.play().timeline)
    });
    let link = use_link(&run);
    html! { { picture_sharing(lang, WHOLE, &link, html! { <p class="gloss">{ AS_IT_IS.say(lang) }</p> }) } }
}
