//! Draws Fix it under Why?: one open card, and a row for each other fix.

use std::rc::Rc;

use faultline_engine::RunFault;
use faultline_engine::own_names::Renaming;
use faultline_engine::script::Fix;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, fix as words};
use faultline_lab::fix::{FixStanding, NO_CURE};
use faultline_lab::rivals::{RivalScript, RunOutcome};
use faultline_lab::sheet::Tone;
use yew::prelude::*;

use super::diff::CodeDiff;
use super::verdict::{ATTACK_AGAIN, NO_WORKER, VerdictView};
use super::{FixList, FixesMessage, fix_in_run, fix_list};
use crate::base::section::Section;
use crate::player::Player;
use crate::player::cx::PageCx;
use crate::player::run::Run;
use crate::questions::why::asked_why;
use crate::widgets::context::{on_press, use_lang};
use crate::widgets::icons::{Icon, icon};

const APPLY: Text = Text::new("Apply, and replay my faults", "应用，并重放我的故障");
const APPLY_WITHOUT_FAULTS: Text = Text::new("Apply, and replay my run", "应用，并重放我的运行");
const APPLY_ANYWAY: Text = Text::new("Apply anyway", "仍然应用");
const BEATING_RUN: Text = Text::new("Watch the run that beats it", "看攻破它的那次运行");
const REMAINING_RUN: Text = Text::new("Watch what still breaks", "看仍会出事的运行");
const MY_RUN: Text = Text::new("My run, replayed", "重放我的运行");
const MY_LUCKY_RUN: Text = Text::new("My run happens to pass", "我的运行只是碰巧没事");
const WITH_FIX: Text = Text::new("With the fix", "已采用修复");

#[derive(Properties, PartialEq)]
struct FixesProps {
    list: Rc<FixList>,
    /// The run that Why? was asked about.
    run: Run,
}

#[derive(Properties, PartialEq)]
struct CardProps {
    list: Rc<FixList>,
    run: Run,
    nth: usize,
}

/// Draws the fixes, if Why? has any to show.
pub fn fixes_under_why(player: &Player, cx: &PageCx) -> Html {
    let shown = fix_list(player, cx).zip(asked_why(player));
    shown.map(|(list, why)| panel(&list, why.asked())).unwrap_or_default()
}

/// Names the fix that the shown run has, with its verdict: a run that passes does not make a fix right.
pub fn fix_note(player: &Player, cx: &PageCx) -> Html {
    let fix = fix_in_run(player, cx);
    let Some((title, verdict)) = fix else { return Html::default() };
    let renaming = Renaming::of(player.run(cx).look().world());
    let (title, verdict) =
        (renaming.apply(title), verdict.map(|verdict| verdict.renamed(&renaming)));
    html! {
        <p class="fix-note" role="note">
            <span>{ labelled(cx.lang(), WITH_FIX.say(cx.lang()), &title) }</span>
            if verdict.is_some() { { VerdictView { lang: cx.lang(), verdict: verdict.as_ref() }.line(None) } }
        </p>
    }
}

/// Draws a button that scrolls down to the fixes. Only a phone shows it.
pub(crate) fn way_to_fixes(lang: Lang) -> Html {
    let onclick = |_| {
        if let Ok(Some(fixes)) = gloo::utils::document().query_selector(".why-fixes") {
            fixes.scroll_into_view();
        }
    };
    html! { <button type="button" class="link" {onclick}>{ TITLE.say(lang) }{ " ↓" }</button> }
}

#[inline(never)]
fn panel(list: &Rc<FixList>, run: &Run) -> Html {
    html! { <FixPanel list={Rc::clone(list)} run={run.clone()} /> }
}

#[component]
fn FixPanel(FixesProps { list, run }: &FixesProps) -> Html {
    let lang = use_lang();
    html! {
        <section class="why-fixes" aria-labelledby="why-fixes-title" aria-busy={list.is_pending().to_string()}>
            <h3 id="why-fixes-title">{ TITLE.say(lang) }</h3>
            if list.fixes.iter().all(|listed| listed.standing() == FixStanding::Refuted) {
                <p class="gloss">{ NO_CURE.say(lang) }</p>
            }
            if !list.fixes.is_empty() {
                <ol>
                    for nth in list.best_first() { <FixCard key={nth} list={Rc::clone(list)} run={run.clone()} {nth} /> }
                </ol>
            }
        </section>
    }
}

#[component]
fn FixCard(CardProps { list, run, nth }: &CardProps) -> Html {
    let (lang, nth) = (use_lang(), *nth);
    let (listed, is_open) = (&list.fixes[nth], list.open() == Some(nth));
    let renaming = Renaming::of(run.look().world());
    let verdict = listed.verdict.clone().map(|verdict| verdict.renamed(&renaming));
    let (fix, view) = (&listed.fix, VerdictView { lang, verdict: verdict.as_ref() });
    let replayed = use_memo(is_open.then(|| (run.clone(), fix.clone(), lang)), |asked| {
        asked.as_ref().and_then(|(run, fix, lang)| replayed(run, fix, *lang))
    });
    let card = use_node_ref();
    use_effect_with((list.chosen == Some(nth), card.clone()), |(is_chosen, card)| {
        if *is_chosen {
            show_whole(card);
        }
    });
    let is_lost = list.has_failed && listed.verdict.is_none();
    let line = view.line(is_lost.then_some(NO_WORKER));
    let body = || {
        let is_wrong = listed.is_wrong();
        let apply = match RunFault::all(&run.look()).is_empty() {
            _ if is_wrong => APPLY_ANYWAY,
            true => APPLY_WITHOUT_FAULTS,
            false => APPLY,
        };
        let watch = listed.verdict.as_ref().and_then(|it| it.run.as_ref()).map(|_| html! {
            <button type="button" name="watch" class={if is_wrong { "primary" } else { "link" }} onclick={on_press(FixesMessage::Watch(nth))}>
                { if is_wrong { BEATING_RUN } else { REMAINING_RUN }.say(lang) }
            </button>
        });
        let my_run = |outcome: &RunOutcome| match listed.standing() {
            FixStanding::Refuted if outcome.tone == Tone::Good => MY_LUCKY_RUN,
            _ => MY_RUN,
        };
        let is_decided = listed.standing() != FixStanding::Undecided;
        html! {
            <>
                <CodeDiff change={(list.setup.clone(), fix.setup(&list.setup))} besides={words::restart(lang, fix)} />
                <div class="fix-answer" data-standing={view.standing()}>
                    <div aria-live="polite">{ line.clone() }</div>
                    if let Some(outcome) = &*replayed { <p class="fix-replay">{ labelled(lang, my_run(outcome).say(lang), &outcome.line()) }</p> }
                    <div class="fix-buttons">
                        if is_wrong { { watch.clone() } }
                        <button type="button" name="apply" class={(!is_wrong).then_some("primary")} onclick={on_press(FixesMessage::Apply(nth))}>{ apply.say(lang) }</button>
                        if is_lost { <button type="button" onclick={on_press(FixesMessage::Retry)}>{ icon(Icon::Bolt) }{ ATTACK_AGAIN.say(lang) }</button> }
                    </div>
                    if is_decided && !fix.because.is_empty() { <p class="fix-because">{ renaming.apply(fix.because.say(lang).into()) }</p> }
                    { view.remarks(Section::Learn) }
                    <div class="fix-buttons">if !is_wrong { { watch } }{ view.bounds(true) }</div>
                </div>
            </>
        }
    };
    html! {
        <li class={classes!("fix-card", is_open.then_some("open"))} ref={card}>
            <button type="button" aria-expanded={is_open.to_string()} onclick={on_press(FixesMessage::Open(nth))}>
                <b>{ renaming.apply(fix.title.say(lang).into()) }</b>{ " " }
                if !is_open { { line.clone() } }
            </button>
            if is_open { { body() } }
        </li>
    }
}

/// Replays the user's faults under a fix, and says how that one run ends.
fn replayed(run: &Run, fix: &Fix, lang: Lang) -> Option<RunOutcome> {
    let mut mine = run.look().clone();
    mine.seek(mine.len());
    let rival = RivalScript::variant(fix.setup(mine.setup()), fix.restart()).play(&mine)?;
    Some(rival.outcome(lang))
}

/// Scrolls as little as possible to bring a card into sight, or its title if the whole card does not fit.
pub fn show_whole(card: &NodeRef) {
    let options = web_sys::ScrollIntoViewOptions::new();
    options.set_block(web_sys::ScrollLogicalPosition::Nearest);
    let card = card.cast::<web_sys::Element>();
    let title = card.as_ref().and_then(web_sys::Element::first_element_child);
    for part in card.iter().chain(&title) {
        part.scroll_into_view_with_scroll_into_view_options(&options);
    }
}

pub const TITLE: Text = Text::new("Fix it", "动手修复");
