//! The playback controls: step, play and seek.

use faultline_engine::run::partition::gesture;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_engine::{News, Timeline};
use faultline_pictures::scene;
use faultline_pictures::scene::digits::decimal;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use yew::prelude::*;

use crate::base::message::PageMessage;
use crate::player::cx::PageCx;
use crate::player::pace::Speed;
use crate::player::panel::Panel;
use crate::player::preferences::PreferencesMessage;
use crate::player::{Player, PlayerMessage};
use crate::widgets::context::{on_click, sender, use_lang};
use crate::widgets::icons::{self, Icon, icon};

const AGAIN: Text = Text::new("Play again", "再看一遍");
const LIVE: Text = Text::new("Live", "实时");
pub const PLAY: Text = Text::new("Play", "播放");
const STOP_PLAYING: Text = Text::new("Stop playing", "停止播放");
const TRANSPORT: Text = Text::new("Transport", "播放控制");
const TO_START: Text = Text::new("To the start", "回到开头");
const BACK: Text = Text::new("One step back", "后退一步");
const STEP: Text = Text::new("One step", "前进一步");
const TO_END: Text = Text::new("To the end", "到结尾");
const SCRUBBER: Text = Text::new("Step", "步骤");
const SPEED: Text = Text::new("Speed", "速度");

/// The label of a second Why?, which only the keyboard meets. It saves the long way from Play back to the verdict.
const ASK_WHY: Text = Text::new("Ask why (w)", "查看原因（w）");
/// The maximum number of fault marks on the slider. More marks would only clutter it.
const MOST_MARKS: usize = 40;

/// Draws the controls. `leads_on` makes Play the user's next action.
pub fn transport(player: &Player, cx: &PageCx, leads_on: bool) -> Html {
    let lang = cx.lang();
    let run = player.run(cx).look();
    let (here, last) = (run.position(), run.len());
    let ended = !player.is_playing()
        && player
            .panels()
            .find_map(Panel::last_step)
            .map_or_else(|| player.run(cx).has_ended(), |last| here >= last);
    let button = |label: &'static str,
                  drawing: Html,
                  class: &'static str,
                  off: bool,
                  does: PlayerMessage| {
        let is_next = matches!(does, PlayerMessage::TogglePlay) && leads_on;
        let send = on_click(does);
        html! {
            <button type="button" {class} aria-label={label} title={label} disabled={off} data-next={is_next.then_some("")} onclick={send}>
                { drawing }
            </button>
        }
    };
    let (play, play_icon) = match player.is_playing() {
        true => (STOP_PLAYING.say(lang), icon(Icon::Pause)),
        false if player.has_film_ended(cx) => (AGAIN.say(lang), icons::endless()),
        false => (PLAY.say(lang), icon(Icon::Play)),
    };
    html! {
        <section class="transport" aria-label={TRANSPORT.say(lang)}>
                <div class="group">
                    { button(TO_START.say(lang), icon(Icon::Start), "far", here == 0, PlayerMessage::ToStart) }
                    { button(BACK.say(lang), icon(Icon::Back), "", here == 0, PlayerMessage::Back) }
                    { button(play, play_icon, "primary", false, PlayerMessage::TogglePlay) }
                    { button(STEP.say(lang), icon(Icon::Step), "", ended, PlayerMessage::Step) }
                    { button(TO_END.say(lang), icon(Icon::End), "far", ended, PlayerMessage::ToEnd) }
                </div>
                if player.run(cx).is_free() && player.panels().all(|panel| panel.last_step().is_none()) && !run.broken().is_empty() {
                    <button type="button" class="tab-only" onclick={on_click(PageMessage::AskWhy(String::new()))}>{ ASK_WHY.say(lang) }</button>
                }
                { scrubber(&run, player.run(cx).seen(), lang) }
                if player.run(cx).is_endless() { <Live is_live={player.is_playing() && here == last} /> }
                <p class="clock">
                    <span class="time">{ scene::clock(lang, run.now()) }</span>
                    <span class="count" data-short={format!("{here}/{last}")}>{ step_of(lang, here, last) }</span>
                </p>
                <div class="group minor">
                    { speed_choice(cx.preferences.speed(), lang) }
                </div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct LiveProps {
    is_live: bool,
}

/// Draws the button that jumps to a cluster's last step and resumes playback.
#[component]
fn Live(LiveProps { is_live }: &LiveProps) -> Html {
    let lang = use_lang();
    html! {
        <button type="button" class="live" aria-pressed={is_live.to_string()} onclick={sender(|_| PlayerMessage::Live)}>{ LIVE.say(lang) }</button>
    }
}

/// Draws a slider over all steps, with marks for faults, forks and broken laws.
fn scrubber(run: &Timeline, seen: usize, lang: Lang) -> Html {
    let last = run.len();
    let drag = sender(|event: InputEvent| {
        let input: HtmlInputElement = event.target_unchecked_into();
        PlayerMessage::Scrub(input.value().parse().unwrap_or(0))
    });
    let at = |step: usize| format!("{}%", decimal((step * 100_000 / last.max(1)) as i64, 3));
    let words =
        format!("{}, {}", step_of(lang, run.position(), last), scene::clock(lang, run.now()));
    let breaks = run.index().standing_breaks(seen).map(|(_, step)| at(*step as usize));
    let news = run.index().news().iter().take_while(|(step, _)| *step as usize <= seen);
    // The cuts of one gesture have one mark.
    let is_last = |step: usize| gesture(run.branch().log(), step).end == step + 1;
    let faults = news
        .filter(|(step, news)| *news == News::Fault && is_last(*step as usize))
        .take(MOST_MARKS);
    let faults = faults.map(|(step, _)| at(*step as usize));
    let forks = run.branches().iter().filter_map(|branch| branch.parent);
    let forks = forks.filter(|(from, _)| *from == run.current()).map(|(_, step)| at(step));
    html! {
        <div class="scrubber">
            <svg class="marks" aria-hidden="true" focusable="false">
                <line class="rail" x1="0%" x2="100%" y1="50%" y2="50%" />
                <line class="gone" x1="0%" x2={at(run.position())} y1="50%" y2="50%" />
                { for faults.map(|x| html! { <line class="fault" x1={x.clone()} x2={x} y1="22%" y2="78%" /> }) }
                { for forks.map(|x| html! { <circle class="fork" cx={x} cy="50%" r="4" /> }) }
                { for breaks.map(|x| html! { <line class="break" x1={x.clone()} x2={x} y1="8%" y2="92%" /> }) }
            </svg>
            <input
                type="range" min="0" max={last.to_string()} step="1" value={run.position().to_string()}
                aria-label={SCRUBBER.say(lang)} aria-valuetext={words} oninput={drag}
            />
        </div>
    }
}

fn speed_choice(now: Speed, lang: Lang) -> Html {
    let choose = sender(|event: Event| {
        let select: HtmlSelectElement = event.target_unchecked_into();
        PreferencesMessage::Speed(Speed::labelled(&select.value()).unwrap_or_default())
    });
    html! {
        <select aria-label={SPEED.say(lang)} title={SPEED.say(lang)} onchange={choose}>
            { for Speed::ALL.into_iter().map(|speed| html! {
                <option value={speed.label()} selected={speed == now}>{ speed.label() }</option>
            }) }
        </select>
    }
}

fn step_of(lang: Lang, step: usize, steps: usize) -> String {
    let text = Text::new("step {} of {}", "第 {} / {} 步");
    fill(text.say(lang), &[step.to_string(), steps.to_string()])
}

pub const UNDO: Text = Text::new("Undo", "撤销");
