//! The open runs and their branches.

use faultline_engine::words::Lang;
use faultline_engine::words::text::labelled;
use faultline_engine::{BranchId, Timeline};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::page::player::run::{self, Run};
use crate::page::player::say;
use crate::page::state::{Act, OpenRun};
use crate::page::widgets::on_click;

pub struct RunsProps {
    pub runs: Vec<Run>,
    pub at: usize,
    pub lang: Lang,
    pub act: Callback<Act>,
}

pub fn runs(props: &RunsProps) -> Html {
    let many = props.runs.len() > 1;
    let one = |(at, open): (usize, &Run)| {
        let run = open.look();
        let shown = at == props.at;
        html! {
            <li class={classes!("run", shown.then_some("shown"))}>
                <div class="run-head">
                    <button type="button" class="line" aria-current={shown.then_some("true")}
                        onclick={on_click(&props.act, Act::ShowRun(at))}>
                        <span class="what">{ say::run_title(props.lang, at, &run) }</span>
                    </button>
                    if many {
                        <button type="button" class="quiet small" onclick={on_click(&props.act, Act::CloseRun(OpenRun(open.clone())))}
                            aria-label={labelled(props.lang, "", &say::run_title(props.lang, at, &run))}>{ "×" }</button>
                    }
                </div>
                if shown { { branches(props, &run, open.seen()) } }
            </li>
        }
    };
    html! {
        <section class="panel runs" aria-labelledby="runs-title">
            <h2 id="runs-title">{ "" }</h2>
            <ul class="run-list">{ for props.runs.iter().enumerate().map(one) }</ul>
            <p class="gloss">{ "" }</p>
        </section>
    }
}

fn branches(props: &RunsProps, run: &Timeline, seen: usize) -> Html {
    let name = |id: BranchId| run::branch_name(props.lang, run, id);
    let rename = props.act.reform({
        let id = run.current();
        move |event: Event| {
            let input: HtmlInputElement = event.target_unchecked_into();
            Act::NameBranch(id, input.value().chars().take(60).collect())
        }
    });
    let line = |(at, branch): (usize, &faultline_engine::Branch)| {
        let id = BranchId(at);
        let current = id == run.current();
        let broken = branch.index().standing_breaks(seen).count();
        html! {
            <li class={classes!(current.then_some("here"))}>
                <button type="button" class="line" aria-current={current.then_some("true")}
                    onclick={on_click(&props.act, Act::Branch(id))}>
                    <span class="what">
                        { name(id) }
                        if let Some((from, step)) = branch.parent {
                            <small>{ format!("{:?}", (&name(from), step)) }</small>
                        }
                        if broken > 0 { <small class="breaks">{ format!("{} {broken}", "") }</small> }
                    </span>
                    <span class="when">{ format!("{:?}", (branch.log().len())) }</span>
                </button>
            </li>
        }
    };
    html! {
        <>
            <ul class="branch-list">{ for run.branches().iter().enumerate().map(line) }</ul>
            <label class="field">
                <span>{ "" }</span>
                <input type="text" maxlength="60" placeholder={name(run.current())}
                    value={run.branch().name.clone()} onchange={rename} />
            </label>
        </>
    }
}
