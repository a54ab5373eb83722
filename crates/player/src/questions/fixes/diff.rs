//! A fix as removed and added lines, or as an excerpt of another protocol.

use faultline_arenas::settings::Setting;
use faultline_engine::catalog::Setup;
use faultline_engine::words::Text;
use faultline_engine::words::narrate::{phrase, protocol_title, setting};
use faultline_engine::words::text::labelled;
use faultline_lessons::listings::Listings;
use faultline_lessons::listings::diff::{Edit, WHOLE_LISTING, diff, whole};
use yew::prelude::*;

use crate::widgets::context::use_lang;

/// The most rows of a diff that a small screen shows whole. Of a longer one, it shows the added lines first.
const SHORT_DIFF: usize = 4;
const UNFOLD: Text = Text::new("Show the old lines, too", "同时显示原来的代码");
const ONLY_THE_POINT: Text = Text::new("Show only the main lines", "只看关键代码");

#[derive(Properties, PartialEq)]
pub struct DiffProps {
    /// The setups before and after.
    pub change: (Setup, Setup),
    /// One more added line.
    #[prop_or_default]
    pub besides: Option<String>,
    /// The setups of the fixes that this fix is compared with.
    #[prop_or_default]
    pub rivals: Vec<Setup>,
}

#[component]
pub fn CodeDiff(DiffProps { change: (old, new), besides, rivals }: &DiffProps) -> Html {
    let (lang, diff) = (use_lang(), diff(old, new));
    let is_unfolded = use_state(|| false);
    let distinct = diff.distinct_lines(old, rivals);
    let distinct: Vec<_> = distinct.iter().map(|line| line.text(lang)).collect();
    let lines = |all| lines(all, &distinct);
    let heading = |title: &str| html! { <small>{ title }</small> };
    // Above changed lines, the protocol's name would only repeat the fix's title.
    let protocol = if diff.roles.is_empty() { diff.protocol } else { None };
    let mut rows =
        Vec::from_iter(protocol.map(|entry| heading(protocol_title(lang, entry.arena, entry.id))));
    for (before, after) in &diff.settings {
        let before =
            before.map(|value| (Edit::Removed, setting(lang, &Setting { value, ..*after })));
        let after = (diff.new_value(), setting(lang, after));
        rows.push(lines(before.into_iter().chain([after]).collect()));
    }
    let whole = match &diff.excerpt_of {
        Some(setup) if *is_unfolded => Some(whole(&Listings::of(setup))),
        _ => None,
    };
    for role in whole.as_ref().unwrap_or(&diff.roles) {
        // A folded diff has only the added lines.
        let class =
            role.rows.iter().all(|(edit, _)| *edit != Edit::Added).then_some("of-old-lines");
        rows.extend(
            role.title.iter().map(|title| html! { <small {class}>{ phrase(lang, title) }</small> }),
        );
        rows.push(lines(role.rows.iter().map(|(edit, line)| (*edit, line.text(lang))).collect()));
    }
    rows.extend(besides.clone().map(|line| lines(vec![(Edit::Added, line)])));
    let edits =
        Vec::from_iter(diff.roles.iter().flat_map(|role| &role.rows).map(|(edit, _)| *edit));
    let can_fold = edits.len() > SHORT_DIFF
        && edits.contains(&Edit::Added)
        && edits.iter().any(|edit| *edit != Edit::Added);
    let is_folded = can_fold && !*is_unfolded;
    let button = match &diff.excerpt_of {
        Some(_) if *is_unfolded => Some(ONLY_THE_POINT.say(lang).to_owned()),
        Some(Setup { entry, .. }) => {
            let title = protocol_title(lang, entry.arena, entry.id);
            Some(labelled(lang, WHOLE_LISTING.say(lang), title))
        }
        None => is_folded.then(|| UNFOLD.say(lang).to_owned()),
    };
    let class = classes!(
        "diff",
        (!distinct.is_empty()).then_some("like-rival"),
        diff.excerpt_of.is_some().then_some("quoted"),
        is_folded.then_some("folded")
    );
    html! {
        <div {class} tabindex="0">
            <>{ for rows }</>
            if let Some(text) = button { <button type="button" class="link" onclick={move |_| is_unfolded.set(!*is_unfolded)}>{ text }</button> }
        </div>
    }
}

/// Draws the lines of a diff. Highlights the changed words where one line replaces another, and the
/// whole of each `distinct` line.
fn lines(all: Vec<(Edit, String)>, distinct: &[String]) -> Html {
    let mut drawn = Vec::new();
    for hunk in all.chunk_by(|one, next| one.0 != Edit::Context && next.0 != Edit::Context) {
        for (edit, text) in hunk {
            let (tag, other) = match (edit, hunk) {
                (Edit::Removed, [_, (Edit::Added, new)]) => ("del", new),
                (Edit::Added, [(Edit::Removed, old), _]) => ("ins", old),
                (Edit::Removed, _) => ("del", text),
                (Edit::Added | Edit::Quoted, _) => ("ins", text),
                (Edit::Context, _) => ("span", text),
            };
            let [start, changed, end] =
                split_at_change(text, if distinct.contains(text) { "" } else { other });
            drawn.push(html! { <@{tag}><code>{ start }<b>{ changed }</b>{ end }</code></@> });
        }
    }
    drawn.into_iter().collect()
}

/// Splits a line into the start that it shares with another, the words that differ, and the shared end.
fn split_at_change<'a>(text: &'a str, other: &str) -> [&'a str; 3] {
    let shared = |(one, other): (char, char)| (one == other).then_some(one.len_utf8());
    let is_in_word = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    if text == other {
        return [text, "", ""];
    }
    let start: usize = text.chars().zip(other.chars()).map_while(shared).sum();
    let start = text[..start].trim_end_matches(is_in_word);
    let (rest, other) = (&text[start.len()..], &other[start.len()..]);
    let end: usize = rest.chars().rev().zip(other.chars().rev()).map_while(shared).sum();
    let end = rest[rest.len() - end..].trim_start_matches(is_in_word);
    [start, &rest[..rest.len() - end.len()], end]
}

#[cfg(test)]
mod tests {
    use super::split_at_change;

    #[test]
    fn whole_words_stand_out() {
        assert_eq!(split_at_change("set(ex=60)", "set(ex=30)"), ["set(ex=", "60", ")"]);
        assert_eq!(split_at_change("看门狗：开", "看门狗：关"), ["看门狗：", "开", ""]);
        assert_eq!(split_at_change("f()", "f(g())"), ["f(", "", ")"]);
    }
}
