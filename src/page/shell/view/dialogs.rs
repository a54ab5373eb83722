//! The dialogs.

use faultline_engine::words::terms::{GLOSSARY_TITLE, NOT_MODELLED};
use faultline_engine::words::{self, Lang, Text};
use faultline_player::base::choices::{Dialog, DisplayMode};
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::{Editor, Section};
use faultline_player::player::see_as::asked_see_as;
use faultline_player::player::settings::form::{SETTINGS, settings};
use faultline_player::player::view::board::BoardProps;
use faultline_player::questions::comparison::compared;
use faultline_player::questions::comparison::view::ShareComparison;
use faultline_player::questions::share::see_as::ShareSeeAs;
use faultline_player::questions::share::{SHARE, SharePanel};
use faultline_player::questions::weak_spots::ShownMap;
use faultline_player::questions::weak_spots::view::ShareMap;
use faultline_player::questions::why::share::ShareWhy;
use faultline_player::questions::why::{OpenWhy, asked_why};
use faultline_player::widgets::context::sender;
use faultline_player::widgets::modal::Modal;
use yew::prelude::*;

use super::help::{GlossaryList, HELP, help};
use crate::page::sections::code::run_lesson::view::MakeLesson;
use crate::page::sections::code::share::ShareAnswer;
use crate::page::sections::playground::rush;
use crate::page::sections::playground::view::log_table::{GIVEN_LOGS, log_table};
use crate::page::sections::teach::editor;
use crate::page::sections::teach::view::agenda::{GO_TO, course_choice, slide_list};
use crate::page::sections::teach::view::class::{self, Invitation};
use crate::page::shell::state::State;

const MAKE_LESSON: Text = Text::new("Make a lesson of this run", "把这次运行做成一课");
const NO_LESSON: Text = Text::new(
    "A lesson is made of the known mistakes of our protocols, not of your own program. For a lesson, make the same fault in the Playground.",
    "课程是根据内置协议的已知错误生成的，不能用你自己的程序生成。想做成一课，请在演练场里制造同样的故障。",
);

pub(crate) fn open_dialog(state: &State) -> Html {
    state.cx.dialog().map(|dialog| modal(state, dialog)).unwrap_or_default()
}

#[inline(never)]
fn modal(state: &State, dialog: Dialog) -> Html {
    let (cx, screen, player, lang) =
        (&state.cx, state.run_screen(), state.player(), state.cx.lang());
    let facts = BoardProps { run: state.run().clone(), lang };
    let (title, content) = match dialog {
        Dialog::Keys => (HELP.say(lang), help(&facts)),
        Dialog::Limits => (NOT_MODELLED.say(lang), limits(lang)),
        Dialog::Glossary => (GLOSSARY_TITLE.say(lang), html! { <GlossaryList {lang} /> }),
        Dialog::Share if let Some(editor) = state.slide_editor_shown() => {
            (SHARE.say(lang), editor::view::share::dialog(editor))
        }
        Dialog::Share if let Some(see_as) = asked_see_as(player) => {
            (SHARE.say(lang), html! { <ShareSeeAs {see_as} run={facts.run} {lang} /> })
        }
        Dialog::Share if let Some(shown) = state.rush_shown() => {
            (SHARE.say(lang), rush::view::share(shown, lang))
        }
        Dialog::Share
            if let Some(answer) = state.editor_shown().and_then(|code| code.shared_answer(cx)) =>
        {
            (SHARE.say(lang), html! { <>{ make_lesson(state) }<ShareAnswer {answer} /></> })
        }
        Dialog::Share if let Some(shown) = player.panel::<ShownMap>().as_deref().cloned() => {
            (SHARE.say(lang), html! { <ShareMap {shown} /> })
        }
        Dialog::Share if let Some(comparison) = compared(player) => (
            SHARE.say(lang),
            html! { <ShareComparison {comparison} title={state.run().title(lang)} /> },
        ),
        Dialog::Share => {
            let of_why = player.panel::<OpenWhy>().map(|why| html! { <ShareWhy {why} /> });
            let of_run = asked_why(player).is_none().then(|| html! { <SharePanel ..facts /> });
            (SHARE.say(lang), html! { <>{ make_lesson(state) }{ of_why }{ of_run }</> })
        }
        Dialog::Class => (
            class::TITLE.say(lang),
            html! { <>{ course_choice(screen, cx) }<Invitation class={cx.classroom.class.clone().unwrap_or_default()} /></> },
        ),
        Dialog::Settings => (SETTINGS.say(lang), settings(&facts, player.sliders())),
        Dialog::Logs => (GIVEN_LOGS.say(lang), log_table(&facts.run)),
        Dialog::Slides => (GO_TO.say(lang), slide_list(screen, cx)),
    };
    let on_close = sender(move |()| PageMessage::DialogClosed(dialog));
    html! { <Modal key={title} {title} {lang} {on_close}>{ content }</Modal> }
}

/// Draws the button that makes a lesson of a free run, or says why there is none.
fn make_lesson(state: &State) -> Html {
    let (cx, run) = (&state.cx, state.run());
    match cx.section() {
        _ if cx.window.mode != DisplayMode::default() => Html::default(),
        Section::Code(Editor::Python | Editor::Sql) => {
            html! { <p class="gloss">{ NO_LESSON.say(cx.lang()) }</p> }
        }
        Section::Playground | Section::Code(Editor::Script) if run.is_free() => {
            html! { <MakeLesson run={run.clone()} label={MAKE_LESSON.say(cx.lang())} kept={cx.progress.own_lessons().to_vec()} /> }
        }
        _ => Html::default(),
    }
}

fn limits(lang: Lang) -> Html {
    html! { <ul class="prose">{ for words::not_modelled(lang).iter().map(|limit| html! { <li>{ *limit }</li> }) }</ul> }
}
