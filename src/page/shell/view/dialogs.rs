//! The dialogs.

use faultline_engine::words::terms::{GLOSSARY_TITLE, NOT_MODELLED};
use faultline_engine::words::{self, Lang, Text};
use yew::prelude::*;

use super::help::{GlossaryList, HELP, help};
use super::share::{SHARE, SharePanel};
use crate::page::places::code::run_lesson::view::MakeLesson;
use crate::page::places::code::share::ShareAnswer;
use crate::page::places::playground::rush;
use crate::page::places::teach::view::agenda::{GO_TO, course_choice, slide_list};
use crate::page::places::teach::view::class::{self, Invitation};
use crate::page::player::settings::form::{SETTINGS, settings};
use crate::page::player::view::board::BoardProps;
use crate::page::questions::comparison::ShareComparison;
use crate::page::questions::weak_spots::view::ShareMap;
use crate::page::questions::why::share::ShareWhy;
use crate::page::shell::place::Place;
use crate::page::state::{Act, Dialog, DisplayMode, State};
use crate::page::widgets::modal::Modal;

const MAKE_LESSON: Text = Text::new("Make a lesson of this run", "把这次运行做成一课");

pub(crate) fn open_dialog(state: &State, act: &Callback<Act>) -> Html {
    state.dialog.map(|dialog| modal(state, dialog, act)).unwrap_or_default()
}

#[inline(never)]
fn modal(state: &State, dialog: Dialog, act: &Callback<Act>) -> Html {
    let lang = state.lang;
    let facts = BoardProps { run: state.run().clone(), lang, act: act.clone() };
    let (title, content) = match dialog {
        Dialog::Keys => (HELP.say(lang), help(&facts)),
        Dialog::Limits => (NOT_MODELLED.say(lang), limits(lang)),
        Dialog::Glossary => (GLOSSARY_TITLE.say(lang), html! { <GlossaryList {lang} /> }),
        Dialog::Share if let Some(shown) = state.rush_shown() => {
            (SHARE.say(lang), rush::view::share(shown, lang))
        }
        Dialog::Share if let Some(answer) = state.shared_answer() => {
            (SHARE.say(lang), html! { <ShareAnswer {answer} /> })
        }
        Dialog::Share if let Some(shown) = state.weak_spots.shown.clone() => {
            (SHARE.say(lang), html! { <ShareMap {shown} /> })
        }
        Dialog::Share if let Some(comparison) = state.comparison.clone() => (
            SHARE.say(lang),
            html! { <ShareComparison {comparison} title={state.title_of_run()} /> },
        ),
        Dialog::Share => {
            let of_why = state.why.clone().map(|why| html! { <ShareWhy {why} /> });
            let of_run = state.asked_why().is_none().then(|| html! { <SharePanel ..facts /> });
            (SHARE.say(lang), html! { <>{ make_lesson(state) }{ of_why }{ of_run }</> })
        }
        Dialog::Class => (
            class::TITLE.say(lang),
            html! { <>{ course_choice(state) }<Invitation class={state.class.clone().unwrap_or_default()} /></> },
        ),
        Dialog::Settings => (SETTINGS.say(lang), settings(&facts, &state.sliders.all)),
        Dialog::Lessons if state.shows_slides() => (GO_TO.say(lang), slide_list(state)),
        // These variants open a `Place` instead of a dialog.
        Dialog::Lessons | Dialog::Script | Dialog::Program | Dialog::Sql => return Html::default(),
    };
    let on_close = act.reform(move |()| Act::DialogClosed(dialog));
    html! { <Modal key={title} {title} {lang} {on_close}>{ content }</Modal> }
}

/// Draws the button that makes a lesson of a run in the Playground.
fn make_lesson(state: &State) -> Html {
    let may_teach = state.screen.place == Place::Playground
        && state.guise == DisplayMode::default()
        && state.is_free();
    html! { if may_teach { <MakeLesson run={state.run().clone()} label={MAKE_LESSON.say(state.lang)} kept={state.teach.own.clone()} /> } }
}

fn limits(lang: Lang) -> Html {
    html! { <ul class="prose">{ for words::not_modelled(lang).iter().map(|limit| html! { <li>{ *limit }</li> }) }</ul> }
}
