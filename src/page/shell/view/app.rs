//! The shell: the bar, and the open place's home or the player.

use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::bar::header;
use super::dialogs::open_dialog;
use super::home::use_home;
use super::keyboard::use_shortcuts;
use super::python::use_python;
use super::store::use_store;
use super::toast::{toast, use_news};
use super::worker::{use_focus, use_sight, use_worker};
use crate::page::places::learn::view::progress::use_dropped_progress;
use crate::page::places::teach::view::class::use_class;
use crate::page::places::teach::view::connection::{ClassConnection, is_trainer};
use crate::page::places::teach::view::speaker::use_speaker;
use crate::page::player::flow::Leg;
use crate::page::player::view::player::Player;
use crate::page::questions::comparison::rival_list;
use crate::page::questions::weak_spots::view::WeakSpotsScreen;
use crate::page::shell::layer::Layer;
use crate::page::shell::saved::local_storage::{self, use_address, use_autosave};
use crate::page::state::message::Message;
use crate::page::state::{Act, State};
use crate::page::widgets::focus::use_next;
use crate::page::widgets::{browser, busy};

#[derive(Properties, PartialEq)]
pub struct AppProps {
    pub state: State,
    /// The size of the timeline's container in pixels, or `(0, 0)` if unknown.
    #[prop_or_default]
    pub size: (i32, i32),
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let (shared, shell) = use_store(&props.state);
    let (state, act) = (&*shared, shell.act.clone());
    use_effect_with((state.lang, state.theme), |(lang, theme)| browser::dress(*lang, *theme));
    use_time(state, &act);
    use_visibility(&shell.send);
    use_shortcuts(&act);
    use_autosave(state);
    use_address(&shell.send);
    use_dropped_progress(state, &shell.send);
    use_news(&state.notice, &act);
    let dots = state.rush.as_ref().and_then(|rush| rush.request.clone());
    use_worker(
        &state.lab,
        [
            state.judging.request.clone(),
            dots,
            state.weak_spots.request.clone(),
            state.sliders.request.clone(),
            state.rivals.request.clone(),
            state.checks.request.clone(),
            state.fixes.request.clone(),
            state.drafts.ending.request.clone(),
        ],
        &act,
    );
    use_python(&act);
    // This comes first, so that later hooks can move the focus to a better element.
    use_next(state);
    let home = use_home(state, &act);
    use_class(state);
    use_speaker(state, &shell.send);
    use_focus(&state.lab);
    use_sight(&state.lab);
    // This effect comes last, because Yew may run effects some time after rendering.
    use_effect_with((), |()| {
        browser::started();
        local_storage::opened();
    });

    let names = state.run().look().world().names();
    let run = match state.top_screen() {
        Layer::WeakSpots if let Some(shown) = state.weak_spots.shown.clone() => {
            html! { <WeakSpotsScreen {shown} guise={state.guise} /> }
        }
        Layer::Player => html! { <Player state={shared.clone()} size={props.size} /> },
        _ => Html::default(),
    };
    let rivals = rival_list(state, &shell.send);
    // The player comes before the bar, so that the lesson and the run are first in the tab order.
    shell.around(html! {
        <>
            <>{ run }</>
            { header(state, &act) }
            <>{ home }</>
            { toast(state, &names, &act) }
            { open_dialog(state, &act) }
            <>{ rivals }</>
            if is_trainer() { <ClassConnection shown={state.class.as_ref().and_then(|_| state.shown())} /> }
        </>
    })
}

/// Sends a message whenever the tab's visibility changes; a hidden tab does not play. The initial
/// message starts the clock of a run that plays on opening.
#[hook]
fn use_visibility(send: &Callback<Message>) {
    use_effect_with(send.clone(), |send| {
        let send = send.clone();
        let tell = move || send.emit(Message::Hidden(gloo::utils::document().hidden()));
        tell();
        let listener =
            EventListener::new(&gloo::utils::document(), "visibilitychange", move |_| tell());
        move || drop(listener)
    });
}

/// The time after the playhead's last drag movement at which the panels are redrawn.
const REST_MS: u32 = 60;

/// Sends `Tick` when the playing leg ends, or `Rest` when the dragged playhead stops moving.
#[hook]
fn use_time(state: &State, act: &Callback<Act>) {
    let rest = state.dragged.then_some(REST_MS);
    use_effect_with(
        (rest, state.leg().cloned(), state.run().clone(), act.clone()),
        |(rest, leg, _, act)| {
            let (act, played) = (act.clone(), leg.as_ref().and_then(Leg::left_ms));
            let timer = match *rest {
                Some(wait) => Some(busy::draw_after(wait, move || act.emit(Act::Rest))),
                None => played.map(|wait| Timeout::new(wait, move || act.emit(Act::Tick))),
            };
            move || drop(timer)
        },
    );
}
