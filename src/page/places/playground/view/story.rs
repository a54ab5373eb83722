//! Free play beside the stage: the protocol, things to try, and the customers' buttons.

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_engine::words::narrate::phrase;
use faultline_lessons::drafts::FirstDraft;
use web_sys::Element;
use yew::prelude::*;

use super::cluster::ClusterButtons;
use super::faults::faults;
use super::no_harm::NoHarmNote;
use super::switches::switches;
use super::tasks::Tasks;
use crate::page::places::code::view::sql;
use crate::page::places::learn::view::lesson::{about, task};
use crate::page::places::learn::view::your_turn::TO_LESSON;
use crate::page::places::playground;
use crate::page::places::playground::draft::view::{mistakes, version_choice};
use crate::page::places::playground::{RequestButton, cluster};
use crate::page::player::cured_runs::cured_runs;
use crate::page::player::hand::view::tray;
use crate::page::player::run::Run;
use crate::page::player::say::BEGIN_AGAIN;
use crate::page::questions::row::{settings_link, to_search, to_settings};
use crate::page::shell::place::Place;
use crate::page::state::{Act, PlayAct, State};
use crate::page::widgets::context::{use_act, use_lang};
use crate::page::widgets::crumb::crumb;
use crate::page::widgets::on_click;

const DEFAULTS: Text = Text::new("Use the defaults", "改用默认设置");
const SETTINGS: Text = Text::new("Settings", "设置");
const CUSTOMERS: Text = Text::new("Customers", "用户");

/// Draws the side panel of a run that is not a lesson.
#[inline(never)]
pub(crate) fn free_play(state: &State, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run());
    if let Some(draft) = &run.draft {
        return draft_story(state, draft, act);
    }
    let is_free = state.is_free();
    let is_bare = is_free && run.script().is_none();
    let is_sql = run.look().world().interleaves();
    let entry = run.look().setup().entry;
    let has_left_defaults = run.place == Place::Playground
        && (!is_bare || *run.look().setup() != playground::defaults(entry));
    let made = || html! { <>if is_sql { { sql::actions(state, act) } }{ faults(state, act) }</> };
    html! {
        <>
            <div class={classes!("story", is_bare.then_some("playground"))}>
                { crumb(state) }
                { task(state, run.look().setup().entry.gloss.say(lang)) }
                { cured_runs(run) }
                if is_bare { { version_choice(state) }{ switches(state, act) } }
                { to_settings(lang, act) }
                { tray(state) }
                if is_free {
                    if is_bare {
                        <Tasks run={run.clone()}>{ made() }</Tasks>
                    } else {
                        { made() }
                    }
                    { no_harm_note(state) }
                }
                // Hide these buttons if the user's task is to cure the run, which begins with the settings.
                if run.script_to_cure().is_none() {
                    <div class="buttons-row">
                        { to_search(lang, act, None) }
                        if is_free && has_left_defaults {
                            <button type="button" onclick={on_click(act, Act::OpenProtocol(playground::id(entry)))}>{ DEFAULTS.say(lang) }</button>
                        }
                        if let Some(back) = state.back_to_lesson() {
                            <button type="button" onclick={on_click(act, back)}>{ TO_LESSON.say(lang) }</button>
                        }
                    </div>
                }
            </div>
            if is_free && is_sql {
                { sql::scheduler(state, act) }
            } else if is_free {
                <Customers run={run.clone()} streams={state.playback.streams} />
            }
        </>
    }
}

/// Draws the side panel of a first draft. Its mistakes take the place of the first suggestion.
fn draft_story(state: &State, draft: &FirstDraft, act: &Callback<Act>) -> Html {
    let (lang, run) = (state.lang, state.run());
    let (is_sql, gloss) = (run.look().world().interleaves(), run.look().setup().entry.gloss);
    html! {
        <>
            <div class="story playground">
                { crumb(state) }
                { task(state, "") }
                { version_choice(state) }
                { tray(state) }
                if is_sql { { sql::actions(state, act) } }
                { faults(state, act) }
                { mistakes(state, draft) }
                { (!state.has_just_applied_fix()).then(|| no_harm_note(state)) }
                <div class="draft-more">
                    { about(state, gloss.say(lang)) }
                    <Tasks run={run.clone()} is_folded=true>{ to_search(lang, act, Some("link")) }</Tasks>
                    { settings_link(SETTINGS.say(lang), act) }
                </div>
            </div>
            { is_sql.then(|| sql::scheduler(state, act)) }
        </>
    }
}

fn no_harm_note(state: &State) -> Html {
    // The note replays the run many times, which would stall a live cluster or a slider's drag.
    let would_stall = state.playing && state.is_endless() || state.holds_length_slider();
    html! { if !would_stall { <NoHarmNote run={state.run().clone()} /> } }
}

#[derive(Properties, PartialEq)]
pub(crate) struct PlayProps {
    pub(crate) run: Run,
}

/// Returns a reference to an element, and scrolls the story panel to that element whenever `news`
/// changes. The page itself does not scroll.
#[hook]
pub(crate) fn use_in_sight<T: PartialEq + 'static>(news: Option<T>) -> NodeRef {
    let place = use_node_ref();
    use_effect_with((news, place.clone()), |(news, place)| {
        if news.is_none() {
            return;
        }
        let Some(shown) = place.cast::<Element>() else { return };
        let Ok(Some(story)) = shown.closest(".story") else { return };
        let (room, shown) = (story.get_bounding_client_rect(), shown.get_bounding_client_rect());
        let hidden =
            (shown.bottom() - room.bottom()).max(0.0) - (room.top() - shown.top()).max(0.0);
        story.set_scroll_top(story.scroll_top() + hidden as i32);
    });
    place
}

#[derive(Properties, PartialEq)]
struct CustomersProps {
    run: Run,
    streams: bool,
}

#[component]
fn Customers(&CustomersProps { ref run, streams }: &CustomersProps) -> Html {
    let (lang, act) = (use_lang(), &use_act());
    let buttons: Rc<Vec<RequestButton>> = use_memo(run.look().setup().clone(), RequestButton::all);
    let now = run.look();
    // The line below a button states its limit, or says why it is disabled.
    let request = |(nth, button): (usize, &RequestButton)| {
        let (id, obstacle) = (format!("request-{nth}"), button.press(&now).err());
        html! {
            <>
                <div class="requests">
                    <button type="button" disabled={obstacle.is_some()} aria-describedby={id.clone()}
                        onclick={on_click(act, Act::Play(PlayAct::Request(nth)))}>{ phrase(lang, &button.label) }</button>
                    <small {id}>{ phrase(lang, &obstacle.clone().unwrap_or_else(|| button.limit(&now))) }</small>
                    if obstacle.as_ref().is_some_and(RequestButton::is_limit) {
                        <button type="button" class="link" onclick={on_click(act, Act::Play(PlayAct::BeginAgain))}>{ BEGIN_AGAIN.say(lang) }</button>
                    }
                </div>
                if button.adds() && cluster::has_leaders(&now) {
                    <ClusterButtons run={run.clone()} {streams} can_deposit={obstacle.is_none()} />
                }
            </>
        }
    };
    html! {
        <div class="customers" role="group" aria-label={CUSTOMERS.say(lang)}>
            { for buttons.iter().enumerate().map(request) }
        </div>
    }
}
