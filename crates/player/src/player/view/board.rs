//! The verdict at the top of the stage: what happened to the money.

use faultline_arenas::Arena;
use faultline_arenas::ledger::{Books, Law, Settlement};
use faultline_arenas::playground::{Playground, REQUESTS};
use faultline_engine::own_code::grid;
use faultline_engine::own_names::Renaming;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::why::WHY;
use faultline_engine::words::{Lang, Text, narrate};
use yew::prelude::*;

use super::laws::BROKEN_AT;
use crate::base::message::PageMessage;
use crate::player::free_play::cluster::Quorum;
use crate::player::run::Run;
use crate::player::{PlayerMessage, say};
use crate::widgets::context::on_click;
use crate::widgets::icons::{Icon, icon};

const GO_TO_STEP: Text = Text::new("Go to step {}", "转到第 {} 步");
const LEDGER: Text = Text::new("Ledger", "账本");
const NOT_BEGUN: Text = Text::new("Nothing has happened yet", "还没有发生任何事");
const MONEY: Text = Text::new("Money created or lost", "凭空多出或丢失的钱");
const NONE_LOST: Text = Text::new("none", "无");

#[derive(Properties, PartialEq)]
pub struct BoardProps {
    pub run: Run,
    pub lang: Lang,
}

/// The maximum number of payments listed. Above this, the headline gives counts and only the latest
/// payments are listed.
const MOST_NAMED: usize = 6;

/// Writes a headline that counts the payments of each outcome, and names the first of the `broken` laws.
fn counted(lang: Lang, arena: &Arena, books: &Books, broken: impl Iterator<Item = Law>) -> String {
    let mut counts: Vec<(String, usize)> = Vec::new();
    for payment in books.payments.iter().filter(|it| it.settlement != Settlement::NotSubmitted) {
        let (outcome, _) = narrate::payment_outcome(lang, arena, payment);
        match counts.iter_mut().find(|(known, _)| *known == outcome) {
            Some((_, count)) => *count += 1,
            None => counts.push((outcome, 1)),
        }
    }
    let counts = counts.iter().map(|(outcome, count)| {
        fill(Text::new("{} {}", "{} 笔{}").say(lang), &[&count.to_string(), outcome])
    });
    let breach = broken.take(1).map(|law| law.breach.say(lang).to_owned());
    let summary = counts.chain(breach).collect::<Vec<_>>().join(Text::new("; ", "；").say(lang));
    let what = Playground::of(arena).map_or(REQUESTS, |playground| playground.counted_as);
    labelled(lang, what.say(lang), &summary)
}

/// Draws a headline in which only the parts that went wrong have the error colour.
pub fn marked_headline(
    lang: Lang,
    arena: &Arena,
    calls: &[String],
    books: &Books,
    headline: (&str, &Renaming),
) -> Html {
    let parts = say::parts_of_calls(lang, arena, calls, books, headline).into_iter();
    let part = |(part, is_fine)| {
        if is_fine {
            html! { <b class="fine">{ part }</b> }
        } else {
            html! { part }
        }
    };
    parts.map(part).collect()
}

pub fn board(props: &BoardProps) -> Html {
    verdict(props, Buttons::StepAndWhy)
}

/// The buttons of a verdict that work.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Buttons {
    /// The verdict is a preview, whose steps the shown run does not have.
    None,
    Step,
    StepAndWhy,
}

pub(crate) fn verdict(props: &BoardProps, buttons: Buttons) -> Html {
    let run = props.run.look();
    let mut books = run.world().books();
    let (arena, calls) = (run.setup().entry.arena, run.world().calls());
    let title = if calls.is_empty() {
        LEDGER.say(props.lang)
    } else {
        Text::new("Calls", "调用").say(props.lang)
    };
    let breaks = run.broken();
    let bad = !breaks.is_empty();
    let laws = breaks.iter().map(|(law, _)| *law);
    let mut headline = match books.payments.len() {
        ..=MOST_NAMED => narrate::news_of_run(props.lang, &run, laws).0,
        _ => {
            let counted = counted(props.lang, arena, &books, laws);
            books.payments.drain(..books.payments.len() - MOST_NAMED);
            counted
        }
    };
    let waste = if bad { None } else { run.waste(run.position()) };
    if let Some(waste) = &waste {
        let (who, what) = (
            &narrate::shown_names(props.lang, run.world())[waste.node.index()],
            narrate::phrase(props.lang, &waste.text),
        );
        headline = [headline, labelled(props.lang, who, &what)]
            .join(Text::new("; ", "；").say(props.lang));
    }
    let is_stuck = Quorum::of(&run).is_some_and(|quorum| !quorum.has_majority());
    let is_unsettled = is_stuck || run.is_unsettled();
    if run.position() == 0 && !bad {
        headline = NOT_BEGUN.say(props.lang).to_owned();
    }
    let renaming = Renaming::of(run.world());
    let headline = renaming.apply(headline);
    let untested = props.run.untested(props.lang);
    let lacks_logic = !grid::missing_logic(run.setup()).is_empty();
    let is_inconclusive = run.lacks_a_result()
        || props.run.lacks_a_fault
        || props.run.lesson_state().is_none() && !run.left_paused().is_empty();
    let (class, drawing) = if bad {
        ("panel board bad", Icon::Bad)
    } else if waste.is_some() {
        ("panel board costly", Icon::Open)
    } else if is_unsettled || is_inconclusive || !untested.is_empty() || lacks_logic {
        ("panel board unsettled", Icon::Open)
    } else {
        ("panel board", Icon::Good)
    };
    // A lesson's stage hides the verdict while it is pending.
    let is_pending = untested.is_empty() && !bad && (run.position() == 0 || is_unsettled);
    let class = classes!(class, is_pending.then_some("pending"));
    let has_balances = narrate::has_balances(&run);
    let drift = say::drift(props.lang, books.drift());
    html! {
        <section {class} aria-labelledby="board-title">
            <h2 id="board-title">{ title }</h2>
            <p class="headline" role="status">
                { icon(drawing) }
                <span>{ marked_headline(props.lang, arena, calls, &books, (&headline, &renaming)) }</span>
            </p>
            <p class="headline-link">
                if let Some((law, step)) = run.headline_law() {
                    <button type="button" class="link" title={fill(GO_TO_STEP.say(props.lang), &[step.to_string()])}
                        onclick={(buttons != Buttons::None).then(|| on_click(PlayerMessage::Seek(step as usize)))}>
                        { fill(BROKEN_AT.say(props.lang), &[step.to_string()]) }
                    </button>
                    if buttons == Buttons::StepAndWhy {
                        <button type="button" class="small" aria-keyshortcuts="w" onclick={on_click(PageMessage::AskWhy(law.name.into()))}>{ WHY.say(props.lang) }</button>
                    }
                }
            </p>
            { super::untested::note(props.lang, &run, &untested) }
            <dl class="accounts">
                { for books.accounts.iter().map(|account| html! {
                    <div>
                        <dt>{ run.renamed(narrate::account_name(props.lang, arena, account.owner)) }</dt>
                        <dd>{ if has_balances { account.balance.to_string() } else { "—".to_owned() } }</dd>
                    </div>
                }) }
                { for books.payments.iter().map(|payment| {
                    let (outcome, is_bad) = narrate::outcome_in_run(props.lang, &run, payment);
                    let settlement = narrate::settlement_word(props.lang, payment.settlement);
                    html! {
                        <div class={classes!("order", is_bad.then_some("bad"))}>
                            <dt>{ run.renamed(narrate::request_name(props.lang, arena, calls, payment.id)) }</dt>
                            <dd>
                                <span>{ outcome }</span>
                                if payment.amount.0 != 0 { <small>{ format!("{} · {settlement}", payment.amount) }</small> }
                            </dd>
                        </div>
                    }
                }) }
                if !books.accounts.is_empty() { <div class={classes!("drift", drift.is_some().then_some("bad"))}>
                    <dt>{ MONEY.say(props.lang) }</dt>
                    <dd>{ drift.unwrap_or_else(|| NONE_LOST.say(props.lang).to_owned()) }</dd>
                </div> }
            </dl>
        </section>
    }
}

#[derive(Properties, PartialEq)]
pub struct PlayProps {
    pub run: Run,
}
