//! Free play beside the stage: the protocol, things to try, and the customers' buttons.

use std::rc::Rc;

use faultline_engine::words::Text;
use faultline_engine::words::narrate::phrase;
use faultline_lessons::drafts::FirstDraft;
use faultline_player::base::route::protocol_id;
use faultline_player::base::section::Section;
use faultline_player::player::Player;
use faultline_player::player::cured_runs::cured_runs;
use faultline_player::player::cx::PageCx;
use faultline_player::player::drag::view::tray;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::free_play::requests::RequestButton;
use faultline_player::player::free_play::{self, cluster};
use faultline_player::player::run::Run;
use faultline_player::player::say::BEGIN_AGAIN;
use faultline_player::questions::fixes::has_just_applied_fix;
use faultline_player::questions::row::{settings_link, to_search, to_settings};
use faultline_player::widgets::context::{on_click, use_lang};
use web_sys::Element;
use yew::prelude::*;

use super::cluster::ClusterButtons;
use super::election::election;
use super::faults::faults;
use super::no_harm::NoHarmNote;
use super::switches::switches;
use super::tasks::Tasks;
use crate::page::sections::SectionCx;
use crate::page::sections::code::view::sql;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::view::screen::{about, task};
use crate::page::sections::lesson::view::your_turn::TO_LESSON;
use crate::page::sections::playground::draft::OpenDraft;
use crate::page::sections::playground::draft::view::{
    left_note, mistakes, reset_link, version_choice,
};

const DEFAULTS: Text = Text::new("Use the defaults", "改用默认设置");
const SETTINGS: Text = Text::new("Settings", "设置");
const CUSTOMERS: Text = Text::new("Customers", "用户");

/// Draws the side panel of a run that is not a lesson.
#[inline(never)]
pub(crate) fn free_play(screen: &RunScreen, cx: &SectionCx, crumb: Html) -> Html {
    let (lang, run) = (cx.lang(), screen.run(cx));

    let is_free = screen.run(cx).is_free();
    let is_bare = is_free && run.script().is_none();
    let is_sql = run.look().world().interleaves();
    let entry = run.look().setup().entry;
    let gloss = entry.gloss.say(lang);
    let has_left_defaults = run.section == Section::Playground
        && (!is_bare || *run.look().setup() != free_play::defaults(entry));
    let made = || html! { <>if is_sql { { sql::actions(&screen.player, cx) } }{ faults(&screen.player, cx) }</> };
    html! {
        <>
            <div class={classes!("story", is_bare.then_some("playground"))}>
                { crumb }
                { task(&screen.player, cx, if is_bare { "" } else { gloss }) }
                { cured_runs(run) }
                { left_note(run, lang) }
                if is_free { { election(run, lang) } }
                if is_bare { { version_choice(&screen.player, cx) }{ switches(&screen.player, cx) } }
                if !is_bare { { to_settings(lang) } }
                { tray(&screen.player, cx) }
                if is_free {
                    if is_bare {
                        <Tasks run={run.clone()}>{ made() }</Tasks>
                    } else {
                        { made() }
                    }
                    { no_harm_note(&screen.player, cx) }
                }
                <div class="story-links">
                    if is_bare { { about(&screen.player, cx, gloss) }{ to_settings(lang) } }
                    if is_free && is_sql { { sql::tools(lang) } }
                    // The user's task may be to cure the run, which begins with the settings.
                    if run.script_to_cure().is_none() {
                        { to_search(lang, is_bare.then_some("link")) }
                        if is_free && has_left_defaults {
                            <button type="button" class="link" onclick={on_click(FreePlayMessage::OpenProtocol(protocol_id(entry)))}>{ DEFAULTS.say(lang) }</button>
                        }
                        if let Some(back) = screen.back_to_lesson(cx) {
                            <button type="button" class="link" onclick={on_click(back)}>{ TO_LESSON.say(lang) }</button>
                        }
                    }
                </div>
            </div>
            if is_free && is_sql {
                { sql::scheduler(&screen.player, cx) }
            } else if is_free {
                <Customers run={run.clone()} streams={screen.player.streams()} />
            }
        </>
    }
}

/// Draws the side panel of a first draft. Its mistakes take the place of the first suggestion.
#[inline(never)]
pub(crate) fn draft_story(
    player: &Player,
    cx: &SectionCx,
    crumb: Html,
    open: &OpenDraft,
    draft: &FirstDraft,
) -> Html {
    let (lang, run) = (cx.lang(), player.run(cx));
    let (is_sql, gloss) = (run.look().world().interleaves(), run.look().setup().entry.gloss);
    html! {
        <>
            <div class="story playground">
                { crumb }
                { task(player, cx, "") }
                { version_choice(player, cx) }
                { tray(player, cx) }
                if is_sql { { sql::actions(player, cx) } }
                { faults(player, cx) }
                { mistakes(player, cx, open, draft) }
                { (!has_just_applied_fix(player, cx)).then(|| no_harm_note(player, cx)) }
                <div class="story-links">
                    { about(player, cx, gloss.say(lang)) }
                    <Tasks run={run.clone()} is_folded=true>
                        { to_search(lang, Some("link")) }
                        if is_sql { { sql::tools(lang) } }
                    </Tasks>
                    { settings_link(SETTINGS.say(lang)) }
                    { reset_link(cx, draft) }
                </div>
            </div>
            { is_sql.then(|| sql::scheduler(player, cx)) }
        </>
    }
}

fn no_harm_note(player: &Player, cx: &PageCx) -> Html {
    // The note replays the run many times, which would stall a live cluster or a slider's drag.
    let would_stall =
        player.is_playing() && player.run(cx).is_endless() || player.holds_length_slider();
    html! { if !would_stall { <NoHarmNote run={player.run(cx).clone()} /> } }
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
    let lang = use_lang();
    let buttons: Rc<Vec<RequestButton>> = use_memo(run.look().setup().clone(), RequestButton::all);
    let now = run.look();
    // The line below a button states its limit, or says why it is disabled.
    let request = |(nth, button): (usize, &RequestButton)| {
        let (id, obstacle) = (format!("request-{nth}"), button.press(&now).err());
        html! {
            <>
                <div class="requests">
                    <button type="button" disabled={obstacle.is_some()} aria-describedby={id.clone()}
                        onclick={on_click(FreePlayMessage::Request(nth))}>{ now.renamed(phrase(lang, &button.label)) }</button>
                    <small {id}>{ now.renamed(phrase(lang, &obstacle.clone().unwrap_or_else(|| button.limit(&now)))) }</small>
                    if obstacle.as_ref().is_some_and(RequestButton::is_limit) {
                        <button type="button" class="link" onclick={on_click(FreePlayMessage::BeginAgain)}>{ BEGIN_AGAIN.say(lang) }</button>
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
