//! Beside a run from given logs: a button for each replica that can stand, and each vote with its reason.

use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::NodeId;
use faultline_protocols::agree::event::VOTES;
use faultline_protocols::simulation::{Event, Health};
use yew::prelude::*;

use crate::page::player::free_play::moves::FreePlayMessage;
use crate::page::player::free_play::{cluster, given_logs};
use crate::page::player::run::Run;
use crate::page::widgets::context::on_click;

const WHO: Text = Text::new("Who can be elected?", "谁能当选？");
const HOW: Text = Text::new(
    "Each button starts from the given logs, and times that replica out.",
    "每个按钮都从给定的日志重新开始，并让该副本选举超时。",
);

/// Draws the buttons and the votes, if the run has given logs.
#[inline(never)]
pub(super) fn election(run: &Run, lang: Lang) -> Html {
    let now = run.look();
    if now.setup().settings.logs().is_empty() {
        return Html::default();
    }
    let (start, names) = (now.branch().world(0), narrate::shown_names(lang, now.world()));
    let mut replicas = cluster::replicas(&start);
    replicas.retain(|replica| start.health(*replica) == Some(Health::Up));
    let button = |replica: NodeId| {
        html! { <button type="button" onclick={on_click(FreePlayMessage::Stand(replica))}>{ &names[replica.index()] }</button> }
    };
    html! {
        <section class="election" aria-label={WHO.say(lang)}>
            <h3>{ WHO.say(lang) }</h3>
            <p class="gloss">{ HOW.say(lang) }</p>
            <p class="buttons-row">{ for replicas.into_iter().map(button) }</p>
            { votes(run, lang) }
        </section>
    }
}

/// Lists the votes of the latest election, each with its reason.
fn votes(run: &Run, lang: Lang) -> Html {
    let now = run.look();
    let names = narrate::spoken_names(lang, now.world());
    let vote = |event: &Event| {
        html! { <li class={(*event.verb == VOTES).then_some("granted")}>{ narrate::event_sentence(lang, &names, event) }</li> }
    };
    html! { <ul class="ballot">{ for given_logs::latest_votes(&now).into_iter().map(vote) }</ul> }
}
