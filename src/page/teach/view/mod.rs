//! The components of Teach.

pub(crate) mod class;
pub(crate) mod own_lessons;
mod plan;
mod results;
pub(crate) mod slide;
pub(crate) mod speaker;

use yew::prelude::*;

use crate::page::state::{Act, State};

pub(crate) fn home(state: &State, act: &Callback<Act>) -> Html {
    html! {
        <>
            <plan::Planner lang={state.lang} plan={state.plan.clone()} own={state.own.clone()} {act} />
            { own_lessons::own_lessons(state, act) }
            { results::results(state.lang, &state.results, &super::results::cohorts(&state.results), act) }
        </>
    }
}
