//! The shell: the bar, and the open section's home or the player.

use faultline_engine::words::{Lang, narrate};
use faultline_player::base::message::PageMessage;
use faultline_player::base::section::Section;
use faultline_player::player::cx::PageCx;
use faultline_player::player::flow::Leg;
use faultline_player::player::{Player, PlayerMessage};
use faultline_player::questions::comparison::list_view::rival_list;
use faultline_player::questions::sheet::panel::JobPanel;
use faultline_player::questions::sheet::view::{use_sheet_focus, use_sight_of_visit};
use faultline_player::questions::weak_spots::ShownMap;
use faultline_player::questions::weak_spots::view::WeakSpotsScreen;
use faultline_player::widgets::context::send;
use faultline_player::widgets::{browser, busy};
use gloo::events::EventListener;
use gloo::timers::callback::Timeout;
use yew::prelude::*;

use super::bar::header;
use super::dialogs::open_dialog;
use super::focus::use_next;
use super::home::use_home;
use super::keyboard::use_shortcuts;
use super::python::use_python;
use super::run_screen::RunScreenView;
use super::speaker::use_speaker;
use super::store::use_store;
use super::toast::{toast, use_news};
use super::worker::use_worker;
use crate::page::sections::learn::view::progress::use_dropped_progress;
use crate::page::sections::teach::view::class::use_class;
use crate::page::sections::teach::view::connection::{ClassConnection, is_trainer};
use crate::page::shell::saved::local_storage::{self, use_address, use_autosave};
use crate::page::shell::state::State;

#[derive(Properties, PartialEq)]
pub struct AppProps {
    pub state: State,
    /// The size of the timeline's container in pixels, or `(0, 0)` if unknown.
    #[prop_or_default]
    pub size: (i32, i32),
}

#[component]
pub fn App(props: &AppProps) -> Html {
    let shared = use_store(&props.state);
    let (state, cx, screen) = (&*shared, &shared.cx, shared.run_screen());
    let (player, is_shown) = (&screen.player, state.shows_player());
    use_effect_with((cx.lang(), cx.preferences.theme()), |(lang, theme)| {
        browser::dress(*lang, *theme)
    });
    use_time(player, cx);
    use_visibility();
    use_shortcuts();
    use_autosave(state);
    use_address();
    use_dropped_progress(!is_shown && cx.section() == Section::Learn);
    use_news(&cx.notice());
    use_worker(&cx.jobs);
    use_python();
    // This comes first, so that later hooks can move the focus to a better element.
    use_next(state);
    let home = use_home(state);
    use_class(screen, cx, is_shown);
    use_speaker(screen, cx);
    let sheet = player.panel::<JobPanel>();
    use_sheet_focus(sheet.as_deref());
    use_sight_of_visit(sheet.as_deref());
    // This effect comes last, because Yew may run effects some time after rendering.
    use_effect_with((), |()| {
        browser::started();
        local_storage::opened();
    });
    let names = narrate::spoken_names(cx.lang(), state.run().look().world());
    let run = match player.panel::<ShownMap>() {
        _ if !is_shown => Html::default(),
        Some(map) => {
            html! { <WeakSpotsScreen shown={ShownMap::clone(&map)} mode={cx.window.mode} /> }
        }
        None => html! { <RunScreenView state={shared.clone()} size={props.size} /> },
    };
    let for_phones =
        || cx.classroom.class.as_ref().filter(|_| is_shown).and_then(|_| screen.shown(cx));
    // The player comes before the bar, so that the lesson and the run are first in the tab order.
    html! {
        <ContextProvider<Lang> context={cx.lang()}>
            <>{ run }</>
            { header(state) }
            <>{ home }</>
            { toast(state, &names) }
            { open_dialog(state) }
            <>{ rival_list(player, cx) }</>
            if is_trainer() { <ClassConnection shown={for_phones()} /> }
        </ContextProvider<Lang>>
    }
}

/// Sends a message whenever the tab's visibility changes; a hidden tab does not play. The initial
/// message starts the clock of a run that plays on opening.
#[hook]
fn use_visibility() {
    use_effect_with((), |()| {
        let tell = move || send(PageMessage::Hidden(gloo::utils::document().hidden()));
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
fn use_time(player: &Player, cx: &PageCx) {
    let rest = player.is_scrubbing().then_some(REST_MS);
    use_effect_with((rest, player.leg(cx).cloned(), player.run(cx).clone()), |(rest, leg, _)| {
        let played = leg.as_ref().and_then(Leg::left_ms);
        let timer = match *rest {
            Some(wait) => Some(busy::draw_after(wait, move || send(PlayerMessage::Rest))),
            None => played.map(|wait| Timeout::new(wait, move || send(PlayerMessage::Tick))),
        };
        move || drop(timer)
    });
}
