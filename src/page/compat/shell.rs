//! Pieces of the shell, for callers who draw a page of their own.

use faultline_engine::Timeline;
use faultline_engine::words::Lang;
use faultline_kernel::Span;
use faultline_lessons::plan::Plan;
use yew::prelude::*;

use super::finder::Finder;
use crate::page::places::learn::view::map::map;
use crate::page::places::teach::class::Class;
use crate::page::player::run::Run;
use crate::page::player::view::player;
use crate::page::shell::place::{Editor, Place};
use crate::page::shell::saved::local_storage::use_address;
use crate::page::shell::view::bar::header;
use crate::page::shell::view::dialogs::open_dialog;
use crate::page::shell::view::home;
use crate::page::state::{Act, Dialog, State, Theme};
use crate::page::widgets::context::Shell;
use crate::page::widgets::modal::Modal;

#[deprecated = "use `page::view::app::App`"]
pub struct BarProps {
    pub lang: Lang,
    pub theme: Theme,
    pub act: Callback<Act>,
}

#[deprecated = "use `page::view::app::App`"]
pub fn bar(props: &BarProps) -> Html {
    let state = State { theme: props.theme, ..State::new(props.lang, true) };
    Shell::of_acts(props.lang, &props.act).around(header(&state, &props.act))
}

#[deprecated = "use `page::view::app::App`"]
pub struct DialogsProps {
    pub dialog: Option<Dialog>,
    pub run: Run,
    pub draft: Option<String>,
    pub code: Option<String>,
    pub done: Vec<String>,
    pub plan: Plan,
    pub class: Option<Class>,
    pub lang: Lang,
    pub act: Callback<Act>,
}

/// Draws the open dialog. A dialog that corresponds to a `Place` shows that place's home screen.
#[deprecated = "use `page::view::app::App`"]
pub fn dialogs(props: &DialogsProps) -> Html {
    let (Some(dialog), lang, act) = (props.dialog, props.lang, &props.act) else {
        return Html::default();
    };
    let mut state = State {
        runs: vec![props.run.clone()],
        draft: props.draft.clone(),
        code: props.code.clone(),
        done: props.done.clone(),
        plan: props.plan.clone(),
        class: props.class.clone(),
        ..State::new(lang, true)
    };
    state.draft = state.draft.take().or_else(|| state.text_of_run(Editor::Script));
    state.code = state.code.take().or_else(|| state.text_of_run(Editor::Python));
    state.editors.sql = state.text_of_run(Editor::Sql);
    state.open_dialog(dialog);
    Shell::of_acts(lang, act).around(match Place::of_dialog(dialog) {
        Some(place) => html! {
            <Modal title={place.title().say(lang)} {lang} on_close={act.reform(move |()| Act::DialogClosed(dialog))}>
                if place == Place::Learn {
                    <Finder {lang} {act}>{ map(&state) }</Finder>
                } else {
                    { home::content(&state, act) }
                }
            </Modal>
        },
        None => open_dialog(&state, act),
    })
}

#[deprecated = "use `page::view::app::App`"]
pub struct LessonProps {
    pub state: State,
    pub act: Callback<Act>,
}

#[deprecated = "use `page::view::app::App`"]
pub fn lesson_panel(LessonProps { state, act }: &LessonProps) -> Html {
    Shell::of_acts(state.lang, act).around(player::story(state, act))
}

/// Follows the address bar.
#[hook]
#[deprecated = "use `page::view::app::App`"]
pub fn use_links(act: &Callback<Act>) {
    let shell = use_memo(act.clone(), |act| Shell::of_acts(Lang::default(), act));
    use_address(&shell.send);
}

/// Returns the simulated time before the next step.
#[deprecated = "use `Timeline::index` and `Timeline::next_in`"]
pub fn next_wait(run: &Timeline) -> Span {
    let here = run.position();
    if here < run.len() {
        run.index().time(here + 1).minus(run.now())
    } else {
        run.next_in().unwrap_or(Span::ZERO)
    }
}
