//! Beside a run from given logs: a button for each replica that can stand, and each vote with its reason.

use faultline_arenas::agree::event::{STANDS, VOTES};
use faultline_arenas::simulation::{Event, Health};
use faultline_engine::Timeline;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::NodeId;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::free_play::{cluster, given_logs};
use faultline_player::player::run::Run;
use faultline_player::widgets::context::on_click;
use yew::prelude::*;

const WHO: Text = Text::new("Who can be elected?", "谁能当选？");
const HOW: Text = Text::new(
    "Each button starts from the given logs, and times that replica out.",
    "每个按钮都从给定的日志重新开始，并让该副本选举超时。",
);
const TALLY: Text = Text::new(
    "{1} of {2} replicas have voted for {0}, itself included. It leads once {3} votes have reached it.",
    "算上它自己，{1}/{2} 个副本已投票给 {0}。收到其中 {3} 票即可当选。",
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
    let votes = given_logs::latest_votes(&now);
    html! {
        <>
            <ul class="ballot">{ for votes.iter().copied().map(vote) }</ul>
            <p class="gloss" role="status">{ tally(&now, &votes, &names, lang) }</p>
        </>
    }
}

/// Counts the candidate's votes. Returns `None` during a pre-vote, of which only the refusals are listed.
fn tally(run: &Timeline, votes: &[&Event], names: &[String], lang: Lang) -> Option<String> {
    let (candidate, term) = (votes.first()?.number("node")? as usize, votes[0].number("term"));
    let mut events = run.index().events_between(1, run.position()).iter();
    events.find(|(_, event)| {
        *event.verb == STANDS && event.node.index() == candidate && event.number("term") == term
    })?;
    let (granted, all) =
        (votes.iter().filter(|vote| *vote.verb == VOTES).count(), cluster::members(run).len());
    let [has, all, needs] = [granted + 1, all, all / 2 + 1].map(|count| count.to_string());
    Some(fill(TALLY.say(lang), &[names.get(candidate)?, &has, &all, &needs]))
}
