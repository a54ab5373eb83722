//! A fix as removed and added lines.

use yew::prelude::*;

use crate::catalog::Setup;
use crate::listings::diff::{Edit, diff};
use crate::page::view::context::use_lang;
use crate::protocols::settings::Setting;
use crate::words::narrate::{phrase, setting};

#[derive(Properties, PartialEq)]
pub(crate) struct DiffProps {
    /// The setups before and after.
    pub(crate) change: (Setup, Setup),
}

#[component]
pub(crate) fn CodeDiff(DiffProps { change: (old, new) }: &DiffProps) -> Html {
    let (lang, diff) = (use_lang(), diff(old, new));
    let mut rows = Vec::new();
    for (before, after) in &diff.settings {
        let before = before.map(|value| setting(lang, &Setting { value, ..*after }));
        rows.extend(before.map(|before| row(Edit::Removed, &before)));
        rows.push(row(Edit::Added, &setting(lang, after)));
    }
    for role in &diff.roles {
        if diff.roles.len() > 1 {
            rows.push(html! { <small>{ phrase(lang, &role.title) }</small> });
        }
        rows.extend(role.rows.iter().map(|(edit, line)| row(*edit, &line.text(lang))));
    }
    html! { <div class="diff">{ for rows }</div> }
}

fn row(edit: Edit, text: &str) -> Html {
    let tag = match edit {
        Edit::Removed => "del",
        Edit::Added => "ins",
        Edit::Context => "span",
    };
    html! { <@{tag}><code>{ text }</code></@> }
}
