//! The listings on a hand-out.

use yew::prelude::*;

use crate::engine::Timeline;
use crate::listings::{LineId, Listings};
use crate::words::{Lang, Text, narrate};

const TO_BLAME: Text = Text::new("▶ marks the line to blame.", "▶ 标出的是出问题的那一行。");

/// Draws a run's listings. A sheet that gives the answers of a lesson names it, and gets its line to blame marked.
pub(crate) fn printed_code(lang: Lang, run: &Timeline, answered: Option<&str>) -> Html {
    let (listings, names) = (Listings::of(run.setup()), run.world().names());
    let blamed = answered.and_then(|lesson| listings.to_blame(lesson));
    let row = |class: &'static str, text: String| html! { <div {class}>{ text }</div> };
    let mut rows = Vec::new();
    for setting in &listings.settings {
        rows.push(row("printed-note", narrate::setting(lang, setting)));
    }
    for (role, listing) in listings.roles.iter().enumerate() {
        rows.push(row("printed-role", listing.heading(lang, &names)));
        for (line, code) in listing.lines.iter().enumerate() {
            let is_blamed = blamed == Some(LineId { role, line });
            rows.push(row(
                if is_blamed { "printed-line to-blame" } else { "printed-line" },
                code.text(lang),
            ));
        }
        for omission in listing.omissions(lang) {
            rows.push(row("printed-note", omission));
        }
    }
    rows.extend(blamed.map(|_| row("printed-note", TO_BLAME.say(lang).into())));
    html! { <div class="printed-code">{ rows }</div> }
}
