//! The banner above the diagram, with a challenge's goal and the user's progress.

use faultline_arenas::program::Language;
use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::text::fill;
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text};
use faultline_lab::Command;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::{AnyMessage, PageMessage};
use faultline_player::player::Player;
use faultline_player::player::challenge::broken_at_the_end;
use faultline_player::player::cx::PageCx;
use faultline_player::player::say::BEGIN_AGAIN;
use faultline_player::player::settings::form::SETTINGS;
use faultline_player::player::view::laws::ask;
use faultline_player::questions::why::WhyMessage;
use faultline_player::widgets::context::on_click;
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::modal::CLOSE;
use yew::prelude::*;

use crate::page::sections::learn::LearnMessage;

const CURE: Text = Text::new(
    "Cure it: with which settings does every law hold?",
    "请修复：怎样设置，才能让所有不变量都成立？",
);
const MEND: Text = Text::new(
    "Cure it: how must the program change, so that every law holds?",
    "请修复：程序要怎么改，才能让所有不变量都成立？",
);
const CURED: Text = Text::new(
    "Solved: under these faults, every law holds. Does it hold under others?",
    "已解决：在这些故障下，所有不变量都成立。换成别的故障呢？",
);
const GOAL: Text = Text::new(
    "You are the network. Your goal: {}, with as few faults as possible.",
    "你就是网络。目标：{}，故障越少越好。",
);
const WON_OVER_PAR: Text = Text::new(
    "Won with {}. Step back and try again: {} will do.",
    "用 {}成功。后退再试：{} 个就够。",
);
const WON_AT_PAR: Text =
    Text::new("Won with {}: nobody can do it with fewer.", "用 {}成功：不可能更少。");
const WON: Text = Text::new("Won: {}, with {}.", "成功：{}，用了 {}。");
const FAULTS_USED: Text = Text::new("Faults:", "故障数：");
const PAR: Text = Text::new("possible with:", "最少需要：");
pub(crate) const CHALLENGE: Text = Text::new("Challenge", "挑战");
pub(crate) const TAKE_CHALLENGE: Text =
    Text::new("You are the network: take the challenge", "由你扮演网络：接受挑战");

pub(crate) fn challenge(player: &Player, cx: &PageCx) -> Html {
    let lang = cx.lang();
    let Some(taken) = &player.run(cx).challenge else { return cure(player, cx) };
    let standing = taken.standing(&player.run(cx).look());
    let won = standing.won.is_some();
    let breach = taken.law.breach.say(cx.lang());
    let faults =
        Text::new(if standing.faults == 1 { "{} fault" } else { "{} faults" }, "{} 个故障");
    let used = fill(faults.say(lang), &[standing.faults.to_string()]);
    let said = match (won, taken.par) {
        (false, _) => fill(GOAL.say(lang), &[breach]),
        (true, Some(par)) if standing.faults > par => {
            fill(WON_OVER_PAR.say(lang), &[used, par.to_string()])
        }
        (true, Some(_)) => fill(WON_AT_PAR.say(lang), &[used]),
        (true, None) => fill(WON.say(lang), &[breach, &used]),
    };
    let par = taken.par.map_or_else(|| "…".to_owned(), |par| par.to_string());
    let more = format!("{} {} · {} {par}", FAULTS_USED.say(lang), standing.faults, PAR.say(lang));
    let why = WhyMessage::Toggle { law: taken.law.name.into(), found: None };
    let buttons = won.then_some((WHY.say(lang), why.into())).into_iter().chain([
        (BEGIN_AGAIN.say(lang), LearnMessage::Challenge(Some(taken.lesson)).into()),
        (CLOSE.say(lang), LearnMessage::Challenge(None).into()),
    ]);
    banner(lang, won, &said, &more, buttons)
}

/// Draws the banner for a run that the user has to cure.
fn cure(player: &Player, cx: &PageCx) -> Html {
    if player.run(cx).script_to_cure().is_none() {
        return Html::default();
    }
    let lang = cx.lang();
    let broken = broken_at_the_end(player.run(cx));
    let is_cured = broken.as_ref().is_some_and(Vec::is_empty)
        && !player.run(cx).untested(lang).iter().any(|fault| fault.is_final);
    // A program has its buttons beside it.
    let runs_program =
        player.run(cx).look().setup().entry.knobs.language() == Some(Language::Python);
    let asks = if runs_program { MEND } else { CURE };
    let said = if is_cured { CURED } else { asks };
    let search = (FIND_BREAK.say(lang), ask(Command::BreakAny).into());
    let settings = (SETTINGS.say(lang), PageMessage::Dialog(Some(Dialog::Settings)).into());
    let buttons = if runs_program {
        Vec::new()
    } else if is_cured {
        vec![search, settings]
    } else {
        vec![settings]
    };
    banner(lang, is_cured, said.say(lang), "", buttons.into_iter())
}

fn banner(
    lang: Lang,
    won: bool,
    said: &str,
    more: &str,
    buttons: impl Iterator<Item = (&'static str, AnyMessage)>,
) -> Html {
    html! {
        <section class={classes!("challenge", won.then_some("won"))} aria-label={CHALLENGE.say(lang)}>
            <p role="status">{ icon(if won { Icon::Good } else { Icon::Open }) }<b>{ said.to_owned() }</b></p>
            if !more.is_empty() { <p>{ more.to_owned() }</p> }
            <div class="buttons-row">
                { for buttons.map(|(label, does)| html! {
                    <button type="button" onclick={on_click(does)}>{ label }</button>
                }) }
            </div>
        </section>
    }
}
