//! The list of a run's faults: each can be changed or removed.

use faultline_engine::Trigger;
use faultline_engine::replay::interference::{self, Interference, Source};
use faultline_engine::words::stage::HINT;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Text, narrate};
use faultline_kernel::Action;
use faultline_player::player::cx::PageCx;
use faultline_player::player::drag::held::FaultSource;
use faultline_player::player::drag::view::placed::FaultPlace;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::menu::FaultMenu;
use faultline_player::player::say::BEGIN_AGAIN;
use faultline_player::player::view::board::PlayProps;
use faultline_player::player::view::steps::BY_SCRIPT;
use faultline_player::player::view::transport::UNDO;
use faultline_player::player::{Player, PlayerMessage, free_play};
use faultline_player::widgets::context::{on_click, on_press, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use super::length::FaultLength;
use super::story::use_in_sight;

const TITLE: Text = Text::new("My faults", "我制造的故障");
const MOVES: Text = Text::new("My moves", "我的操作");
const REMOVE: Text = Text::new("Remove", "删除");
const LEFT_BEHIND: Text = Text::new(
    "You went back, so this is a new branch. It lacks what came later: {}.",
    "你回到了之前的步骤，所以这是一条新分支，不含后来的操作：{}。",
);
const OLD_BRANCH: Text = Text::new("Back to the old branch", "回到原来的分支");
const AT: Text = Text::new("at {}", "第 {}");
const EARLIER: Text = Text::new("{} more in the script.", "另有 {} 项，见脚本。");
const NO_FAULTS_YET: Text = Text::new(
    "None yet. Tap a machine, an envelope or a wire, then play on.",
    "还没有。点击机器、信封或连线，然后继续播放。",
);
const ASK_A_MESSAGE: Text =
    Text::new("Press a message to see what it is for.", "点击一条消息，看看它的作用。");
const MOST_LISTED: usize = 20;
const MOST_NAMED: usize = 3;
const MOST_DEPOSITS: usize = 3;

pub(crate) fn faults(player: &Player, cx: &PageCx) -> Html {
    let (lang, run) = (cx.lang(), player.run(cx).look());
    let all = interference::list(&run, run.len());
    let is_own =
        |(nth, made): &(usize, &Interference)| !made.is_routine() || made.repeats(&all[..*nth]);
    let mut own: Vec<_> = all.iter().enumerate().filter(is_own).collect();
    // List only the latest deposits, so that they do not crowd out the faults.
    let is_deposit = |made: &Interference| made.action().and_then(Action::further).is_some();
    let older_deposits =
        own.iter().filter(|(_, made)| is_deposit(made)).skip(MOST_DEPOSITS).count();
    let mut dropped = 0..older_deposits;
    own.retain(|(_, made)| !is_deposit(made) || dropped.next().is_none());
    if own.is_empty() && !player.run(cx).can_undo() && run.branch().parent.is_none() {
        let hint = if player.run(cx).draft.is_none() { HINT } else { ASK_A_MESSAGE };
        return html! { <p class="gloss stage-hint">{ hint.say(lang) }</p> };
    }
    let (earlier, listed) = own.split_at(own.len().saturating_sub(MOST_LISTED));
    let unlisted = earlier.len() + older_deposits;
    let restarts = if player.is_playing() {
        Vec::new()
    } else {
        FaultMenu { run: player.run(cx), lang }.restarts()
    };
    let has_requests = own.iter().any(|(_, made)| {
        matches!(made.action(), Some(Action::Command(_) | Action::Fire { .. }) | None)
    });
    html! {
        <section class="faults" aria-labelledby="faults-title">
            <div class="panel-head">
                <h3 id="faults-title">{ if run.world().interleaves() || has_requests { MOVES } else { TITLE }.say(lang) }</h3>
                <button type="button" class="quiet small undo" disabled={!player.run(cx).can_undo()}
                    onclick={on_click(FreePlayMessage::Undo)}>{ UNDO.say(lang) }</button>
                <button type="button" class="quiet small" onclick={on_press(FreePlayMessage::BeginAgain)}>{ BEGIN_AGAIN.say(lang) }</button>
            </div>
            if own.is_empty() { <p class="gloss">{ NO_FAULTS_YET.say(lang) }</p> }
            if unlisted > 0 { <p class="gloss">{ fill(EARLIER.say(lang), &[unlisted.to_string()]) }</p> }
            <ul>{ for listed.iter().map(|(nth, _)| card(player, cx, &all, *nth)) }</ul>
            // Without this wrapper, removing a button would make Yew rebuild the list and end a slider's drag.
            <div>{ for restarts.into_iter().map(|restart| restart.button("restart", on_click(restart.message.clone()))) }</div>
            <LeftBehind run={player.run(cx).clone()} />
        </section>
    }
}

/// Lists the later faults that stayed in the parent branch when the current branch was forked.
#[component]
fn LeftBehind(PlayProps { run }: &PlayProps) -> Html {
    let lang = use_lang();
    let run = run.look();
    let later = use_memo((lang, run.current(), free_play::course(&run)), |_| {
        let (parent, fork) = run.branch().parent?;
        let mut old = run.clone();
        old.switch(parent);
        let is_later = |made: &&Interference| {
            matches!(&made.source, Source::Hand(steps, _) if steps.start > fork)
                && !made.is_routine()
        };
        let all = interference::list(&old, old.len());
        let mut later =
            all.iter().filter(is_later).map(|made| narrate::interference(lang, &old, made));
        let mut named: Vec<_> = later.by_ref().take(MOST_NAMED).collect();
        named.extend(later.next().map(|_| "…".into()));
        (!named.is_empty()).then(|| (parent, named.join(" · ")))
    });
    let place = use_in_sight(Option::clone(&later));
    html! {
        <div class="left-behind" role="status" ref={place}>
            if let Some((parent, named)) = &*later {
                { fill(LEFT_BEHIND.say(lang), &[named]) }{ " " }
                <button type="button" class="link" onclick={on_click(PlayerMessage::Branch(*parent))}>{ OLD_BRANCH.say(lang) }</button>
            }
        </div>
    }
}

/// Draws an entry of the run's list. `data-fault` lets a drag pick it up.
fn card(player: &Player, cx: &PageCx, all: &[Interference], nth: usize) -> Html {
    let (lang, run) = (cx.lang(), &*player.run(cx).look());
    let made = &all[nth];
    let at = |time| fill(AT.say(lang), &[narrate::span(lang, time)]);
    let (when, step) = match &made.source {
        Source::Hand(steps, _) => {
            let step = run.strikes_at(steps.start).unwrap_or(steps.end - 1);
            (at(run.index().time(step)), Some(step))
        }
        Source::Rule(Trigger::At(time), _) => (at(*time), None),
        Source::Rule(Trigger::When(_), _) => (BY_SCRIPT.say(lang).to_owned(), None),
    };
    let what = narrate::interference(lang, run, made);
    let said = html! { <><span class="what">{ coloured(run.world(), &what) }</span><span class="when">{ when }</span></> };
    let remove = html! {
        <button type="button" class="quiet small" aria-label={labelled(lang, REMOVE.say(lang), &what)} title={REMOVE.say(lang)}
            onclick={on_press(FreePlayMessage::RemoveFault(nth))}>{ icon(Icon::Close) }</button>
    };
    // A slider, here or in Settings, changes the run many times a second.
    let is_at_rest = !player.is_playing() && !player.holds_length_slider() && cx.dialog().is_none();
    let slider = player.length_slider().filter(|slider| slider.range.entry == nth).cloned();
    html! {
        <li key={nth}>
            if let Some(step) = step {
                <button type="button" class="line" data-fault={FaultSource::Entry(nth).code()} onclick={on_click(PlayerMessage::Seek(step))}>{ said }</button>
            } else {
                <span class="line" data-fault={FaultSource::Entry(nth).code()}>{ said }</span>
            }
            if let Some(length) = made.length() {
                <FaultLength entry={nth} name={what} {length} {slider} is_repaired={made.is_repaired_by(&all[nth + 1..])}
                    may_last_for_good={!matches!(made.action(), Some(Action::Delay(..)))}>{ remove }</FaultLength>
            } else {
                { remove }
            }
            if made.is_fault() || made.is_request() && nth + 1 == all.len() && !player.run(cx).is_endless() {
                <FaultPlace run={player.run(cx).clone()} entry={nth} may_replay={is_at_rest && nth + MOST_NAMED >= all.len()} />
            }
        </li>
    }
}
