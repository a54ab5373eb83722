//! A table with a row for each protocol. A protocol's variants with other settings are collapsed below its row.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lab::sheet::{Item, Line};
use faultline_player::questions::sheet::panel::SheetMessage;
use faultline_player::widgets::context::{on_click, sender, use_lang};
use yew::prelude::*;

use super::TableMessage;

const VARIANT: Text = Text::new("1 variant", "1 种变体");
const VARIANTS: Text = Text::new("{} variants", "{} 种变体");

#[derive(Properties, PartialEq)]
pub(super) struct ProtocolGridProps {
    pub(super) heads: Vec<String>,
    /// The rows. A row's `head.text` names the protocol, and its `head.note` gives a variant's settings.
    pub(super) lines: Vec<Line>,
    /// The keys of the rows whose variants are shown.
    pub(super) unfolded: Vec<String>,
}

/// Draws the table. Phones lay out the rows as CSS grids, so explicit ARIA roles keep it a table
/// for screen readers.
#[component]
pub(super) fn ProtocolGrid(
    ProtocolGridProps { heads, lines, unfolded }: &ProtocolGridProps,
) -> Html {
    let lang = use_lang();
    let row = |head: Html, line: &Line| {
        html! {
            <tr role="row">
                <th scope="row" role="rowheader">{ head }</th>
                { for line.cells.iter().map(cell) }
            </tr>
        }
    };
    let protocol = |lines: &[Line]| {
        let (title, variants) = (&lines[0].head.text, &lines[1..]);
        // The first column heading distinguishes the table of costs from the table of outcomes.
        let key = format!("{title}/{}", heads[0]);
        let is_unfolded = unfolded.contains(&key);
        let toggle = TableMessage::ToggleVariants(key);
        let count = if variants.len() == 1 { VARIANT } else { VARIANTS };
        let head = html! {
            if variants.is_empty() {
                { title }
            } else {
                <button type="button" aria-expanded={is_unfolded.to_string()} onclick={sender(move |_| toggle.clone())}>
                    { title }{ " " }<small>{ fill(count.say(lang), &[variants.len().to_string()]) }</small>
                </button>
            }
        };
        html! {
            <tbody role="rowgroup">
                { row(head, &lines[0]) }
                if is_unfolded { { for variants.iter().map(|line| row(line.head.note.clone().into(), line)) } }
            </tbody>
        }
    };
    html! {
        <table class="protocol-grid" role="table">
            <thead role="rowgroup">
                <tr role="row">
                    <td role="cell"></td>
                    for head in heads { <th scope="col" role="columnheader"><span>{ head }</span></th> }
                </tr>
            </thead>
            { for lines.chunk_by(|above, below| above.head.text == below.head.text).map(protocol) }
        </table>
    }
}

fn cell(item: &Item) -> Html {
    let outcome = (!item.note.is_empty()).then(|| item.note.clone());
    // Split off a footnote's asterisk, so that it stays visible when there is no room for the words.
    let (words, star) = item.text.split_at(item.text.trim_end_matches('*').len());
    html! {
        <td role="cell" class={item.tone.name()} title={outcome}>
            if let Some(step_ref) = item.opens {
                <button type="button" aria-label={format!("{} {}{star}", item.at, item.note)}
                    onclick={on_click(SheetMessage::Visit(step_ref))}>
                    <b>{ &item.at }{ star }</b>{ " " }<span>{ words }</span>
                </button>
            } else {
                { &item.at }{ &item.text }
            }
        </td>
    }
}

pub(super) fn legend(items: &[Item]) -> Html {
    html! {
        <ul class="grid-legend">
            for item in items { <li><b class={item.tone.name()}>{ &item.at }</b>{ &item.text }</li> }
        </ul>
    }
}
