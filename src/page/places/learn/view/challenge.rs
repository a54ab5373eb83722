//! The banner above the diagram, with a challenge's goal and the user's progress.

use faultline_engine::words::{Text, Ui};
use faultline_lab::Command;
use faultline_protocols::program::Language;
use yew::prelude::*;

use crate::page::player::challenge::broken_at_the_end;
use crate::page::player::view::laws::ask;
use crate::page::state::{Act, Dialog, LabAct, State};
use crate::page::widgets::icons::{Icon, icon};
use crate::page::widgets::on_click;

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

pub fn challenge(state: &State, act: &Callback<Act>) -> Html {
    let ui = Ui::of(state.lang);
    let Some(taken) = state.challenge_shown() else { return cure(state, act) };
    let standing = taken.standing();
    let won = standing.won.is_some();
    let breach = taken.law.breach.say(state.lang);
    let said = match (won, taken.par) {
        (false, _) => (ui.challenge_goal)(breach),
        (true, Some(par)) if standing.faults > par => (ui.challenge_won_over)(standing.faults, par),
        (true, Some(_)) => (ui.challenge_won_par)(standing.faults),
        (true, None) => (ui.challenge_won)(breach, standing.faults),
    };
    let par = taken.par.map_or_else(|| "…".to_owned(), |par| par.to_string());
    let more = format!("{} {} · {} {par}", ui.faults_used, standing.faults, ui.par);
    let why = Act::Why { law: taken.law.name.into(), found: None };
    let buttons = won.then_some((ui.why, why)).into_iter().chain([
        (ui.challenge_again, Act::Challenge(Some(taken.lesson))),
        (ui.close, Act::Challenge(None)),
    ]);
    banner(ui, won, &said, &more, buttons, act)
}

/// Draws the banner for a run that the user has to cure.
fn cure(state: &State, act: &Callback<Act>) -> Html {
    if state.run().script_to_cure().is_none() {
        return Html::default();
    }
    let (lang, ui) = (state.lang, Ui::of(state.lang));
    let broken = broken_at_the_end(state.run());
    let is_cured = broken.as_ref().is_some_and(Vec::is_empty)
        && !state.run().untested(lang).iter().any(|fault| fault.is_final);
    // A program has its buttons beside it.
    let runs_program = state.run().look().setup().entry.knobs.language() == Some(Language::Python);
    let asks = if runs_program { MEND } else { CURE };
    let said = if is_cured { CURED } else { asks };
    let search = (ui.find_break, ask(Command::BreakAny));
    let settings = (ui.settings, Act::Dialog(Some(Dialog::Settings)));
    let buttons = if runs_program {
        Vec::new()
    } else if is_cured {
        vec![search, settings]
    } else {
        vec![settings]
    };
    banner(ui, is_cured, said.say(lang), "", buttons.into_iter(), act)
}

fn banner(
    ui: &Ui,
    won: bool,
    said: &str,
    more: &str,
    buttons: impl Iterator<Item = (&'static str, Act)>,
    act: &Callback<Act>,
) -> Html {
    html! {
        <section class={classes!("challenge", won.then_some("won"))} aria-label={ui.challenge}>
            <p role="status">{ icon(if won { Icon::Good } else { Icon::Open }) }<b>{ said.to_owned() }</b></p>
            if !more.is_empty() { <p>{ more.to_owned() }</p> }
            <div class="buttons-row">
                { for buttons.map(|(label, does)| html! {
                    <button type="button" onclick={on_click(act, does)}>{ label }</button>
                }) }
            </div>
        </section>
    }
}
