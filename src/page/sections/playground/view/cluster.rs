//! A cluster's controls: a bar above the stage for its majority, partition and size, and extra
//! customer buttons.

use faultline_engine::Instruction;
use faultline_engine::words::Text;
use faultline_engine::words::narrate::phrase;
use faultline_engine::words::text::fill;
use faultline_kernel::Action;
use faultline_pictures::stage::Icon;
use faultline_player::base::choices::Dialog;
use faultline_player::base::message::PageMessage;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::cluster::{self, Quorum};
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::run::Run;
use faultline_player::widgets::context::{on_click, sender, use_lang};
use yew::prelude::*;

use super::log_table::GIVEN_LOGS;

const SPLIT: Text = Text::new("Split", "制造分区");
const HEAL: Text = Text::new("Heal", "恢复网络");
const GESTURE: Text = Text::new("or draw a line between machines", "或在机器之间划一道线");
const REPLICAS: Text = Text::new("{} replicas", "{} 个副本");
const WORKERS: Text = Text::new("{} workers", "{} 个 worker");
const FEWER: Text = Text::new("Begin again with one fewer", "减少一个，重新开始");
const MORE: Text = Text::new("Begin again with one more", "增加一个，重新开始");
const LOGS: Text = Text::new("Edit logs", "编辑日志");
const STEADY: Text = Text::new("Steady deposits", "持续存款");
const CRASH_LEADER: Text = Text::new("Crash the leader", "让领导者崩溃");

#[derive(Properties, PartialEq)]
pub(crate) struct ClusterBarProps {
    pub(crate) run: Run,
}

#[component]
pub(crate) fn ClusterBar(ClusterBarProps { run }: &ClusterBarProps) -> Html {
    // Another size would leave a draft, so there it is only among the settings.
    let (lang, is_draft, run) = (use_lang(), run.draft.is_some(), run.look());
    let heals = run.world().cuts().into_iter().map(|(from, to)| Action::Heal(from, to));
    let heals: Vec<_> = heals.map(Instruction::Do).collect();
    let is_whole = heals.is_empty();
    let (icon, label, links) = if is_whole {
        (Icon::SCISSORS, SPLIT, cluster::split(&run))
    } else {
        (Icon::TICK, HEAL, heals)
    };
    let size = cluster::size(run.setup()).filter(|_| !is_draft).map(|(quantity, least, most)| {
        let count = run.setup().settings.count_of(quantity);
        let button = |sign: &'static str, label: Text, count: u64| html! {
            <button type="button" disabled={!(least..=most).contains(&count)} aria-label={label.say(lang)} title={label.say(lang)}
                onclick={sender(move |_| FreePlayMessage::Resize(count))}>{ sign }</button>
        };
        let text = if cluster::is_peer_lock(run.setup().entry) { WORKERS } else { REPLICAS };
        html! {
            <div class="cluster-size" role="group" aria-label={quantity.title.say(lang)}>
                { button("−", FEWER, count - 1) }
                <span>{ fill(text.say(lang), &[count.to_string()]) }</span>
                { button("+", MORE, count + 1) }
            </div>
        }
    });
    html! {
        <div class="cluster-bar">
            <button type="button" name="partition" onclick={on_click(PlayerMessage::Give(links, None))}>
                <svg class="icon" viewBox="0 0 24 24" aria-hidden="true"><path d={icon.0} /></svg>{ label.say(lang) }
            </button>
            <small>{ is_whole.then(|| GESTURE.say(lang)) }</small>
            if let Some(quorum) = Quorum::of(&run) {
                <p class={classes!("majority", quorum.has_majority().then_some("has"))} role="status">{ phrase(lang, &quorum.count()) }</p>
            }
            if run.setup().entry.descriptor().takes_logs() {
                <button type="button" name="logs" title={GIVEN_LOGS.say(lang)} aria-haspopup="dialog"
                    onclick={on_click(PageMessage::Dialog(Some(Dialog::Logs)))}>{ LOGS.say(lang) }</button>
            }
            { size }
        </div>
    }
}

#[derive(Properties, PartialEq)]
pub(super) struct ClusterButtonsProps {
    pub(super) run: Run,
    pub(super) streams: bool,
    pub(super) can_deposit: bool,
}

#[component]
pub(super) fn ClusterButtons(props: &ClusterButtonsProps) -> Html {
    let (lang, run) = (use_lang(), props.run.look());
    let crash = cluster::leader(&run).map(|node| Instruction::Do(Action::Crash { node, keep: 0 }));
    html! {
        <div class="requests">
            <button type="button" aria-pressed={props.streams.to_string()} disabled={!props.can_deposit && !props.streams}
                onclick={sender(|_| FreePlayMessage::ToggleStream)}>{ STEADY.say(lang) }</button>
                <button type="button" disabled={crash.is_none()}
                    onclick={on_click(PlayerMessage::Give(crash.into_iter().collect(), None))}>{ CRASH_LEADER.say(lang) }</button>
        </div>
    }
}
