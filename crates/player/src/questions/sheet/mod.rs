//! Draws the blocks of the laboratory's sheets.

mod bars;
mod field;
pub mod panel;
pub mod slots;
pub mod view;

use faultline_lab::sheet::{Block, Button, File, Item, Line, MARKDOWN, StepRef, Tone};
use yew::prelude::*;

use super::why::WhyMessage;
use crate::base::message::AnyMessage;
use crate::widgets::context::on_click;
use crate::widgets::sharing::Copied;
use field::SheetField;
use panel::SheetMessage;

#[derive(Properties, PartialEq)]
pub struct BlockProps {
    pub block: Block,
}

#[component]
pub fn SheetBlock(BlockProps { block }: &BlockProps) -> Html {
    match block {
        Block::Heading(text) => html! { <h3>{ text }</h3> },
        Block::Text(one) => {
            let role = matches!(one.tone, Tone::Good | Tone::Bad).then_some("status");
            html! { <p class={one.tone.name()} {role}>{ item(one) }</p> }
        }
        Block::List(items) => html! {
            <ol class="lab-list">
                { for items.iter().map(|one| html! { <li class={one.tone.name()}>{ item(one) }</li> }) }
            </ol>
        },
        Block::Table(heads, lines) => table(heads, lines),
        Block::Bars(moments, lanes) => html! {
            <div class="lab-bars" aria-hidden="true">{ for lanes.iter().map(|one| bars::lane(*moments, one)) }</div>
        },
        Block::Field(field) => html! { <SheetField field={field.clone()} /> },
        Block::Buttons(buttons) => html! {
            <div class="buttons-row">{ for buttons.iter().map(button) }</div>
        },
        // The job that produced the SVG has already escaped its texts.
        Block::Figure(svg) => html! {
            <div class="lab-figure" role="group" tabindex="0">{ Html::from_html_unchecked(svg.clone().into()) }</div>
        },
        Block::Files(files) => {
            if let [File { mime, label, content, .. }] = &files[..]
                && mime == MARKDOWN
            {
                return html! {
                    <Copied id="markdown" title="Markdown" button={label.clone()} text={content.clone()} is_hidden=true />
                };
            }
            html! { <p class="lab-files">{ for files.iter().map(download) }</p> }
        }
    }
}

/// Writes a block's HTML without a browser.
#[cfg(not(target_arch = "wasm32"))]
pub fn written(block: &Block) -> String {
    crate::widgets::written::<SheetBlock>(BlockProps { block: block.clone() })
}

fn visit(step_ref: StepRef) -> Callback<MouseEvent> {
    on_click(SheetMessage::Visit(step_ref))
}

/// Draws an item, as a button if it leads to a step.
fn item(item: &Item) -> Html {
    let content = html! {
        <>
            if !item.at.is_empty() {
                <span class="at">{ &item.at }</span>{ " " }
            }
            <span class="what">
                { &item.text }
                if !item.note.is_empty() {
                    <small>{ &item.note }</small>
                }
            </span>
        </>
    };
    let Some(step_ref) = item.opens else { return content };
    html! {
        <button type="button" class="line" data-place={step_ref.to_string()} onclick={visit(step_ref)}>{ content }</button>
    }
}

/// Draws a table. Narrow screens lay out its rows as cards, so each cell carries its column's head, and the roles
/// keep it a table for screen readers.
fn table(heads: &[String], lines: &[Line]) -> Html {
    html! {
        <div class="lab-table" role="group" tabindex="0">
            <table role="table">
                <thead role="rowgroup">
                    <tr role="row">
                        <td role="cell"></td>
                        { for heads.iter().map(|head| html! { <th scope="col" role="columnheader">{ head }</th> }) }
                    </tr>
                </thead>
                <tbody role="rowgroup">
                    { for lines.iter().enumerate().map(|(key, line)| html! {
                        <tr {key} role="row">
                            <th scope="row" role="rowheader">{ item(&line.head) }</th>
                            { for heads.iter().zip(&line.cells).map(|(head, cell)| html! {
                                <td role="cell" class={cell.tone.name()} data-head={head.clone()}>{ item(cell) }</td>
                            }) }
                        </tr>
                    }) }
                </tbody>
            </table>
        </div>
    }
}

fn button(button: &Button) -> Html {
    let does = match button.explains.clone() {
        Some(law) => AnyMessage::from(WhyMessage::Toggle { law, found: Some(button.run) }),
        None => SheetMessage::Ask(button.command.clone(), Some(button.run)).into(),
    };
    let onclick = on_click(does);
    html! { <button type="button" class={button.primary.then_some("primary")} {onclick}>{ &button.label }</button> }
}

/// Draws a download link whose `data:` URL holds the file's content.
fn download(file: &File) -> Html {
    let encoded = |byte: u8| match byte {
        b'0'..=b'9' | b'A'..=b'Z' | b'a'..=b'z' | b'.' | b'-' | b',' => {
            char::from(byte).to_string()
        }
        _ => format!("%{byte:02x}"),
    };
    let content: String = file.content.bytes().map(encoded).collect();
    let href = format!("data:{};charset=utf-8,{content}", file.mime);
    html! { <><a {href} download={file.name.clone()}>{ &file.label }</a>{ " " }</> }
}

#[cfg(test)]
mod tests {
    use faultline_lab::sheet::{Bar, Field, Kind, Lane, Sheet};

    use super::*;

    #[test]
    fn a_text_is_never_taken_for_more() {
        let bad = "<img src=x onerror=\"alert(1)\">&";
        let item = Item { at: bad.into(), text: bad.into(), note: bad.into(), ..Item::default() };
        let field =
            |kind| Field { name: "with".into(), label: bad.into(), kind, value: bad.into() };
        let choice = Kind::Choice(vec![(bad.into(), bad.into())]);
        let button = Button { label: bad.into(), ..Button::default() };
        let lane =
            Lane { name: bad.into(), bars: vec![Bar { item: item.clone(), ..Bar::default() }] };
        let sheet = Sheet::new("")
            .with(Block::Heading(bad.into()))
            .with(Block::Text(item.clone()))
            .with(Block::List(vec![item.clone()]))
            .with(Block::Table(
                vec![bad.into()],
                vec![Line { head: item.clone(), cells: vec![item.clone()] }],
            ))
            .with(Block::Bars(1, vec![lane]))
            .asking([field(Kind::Check), field(choice)])
            .with(Block::Buttons(vec![button]))
            .with(Block::Files(vec![File {
                label: bad.into(),
                content: bad.into(),
                ..File::default()
            }]));
        for part in sheet.blocks.iter().map(written) {
            // Quotes need escaping only inside a tag.
            let mut tags = part.split('<').filter_map(|rest| rest.split('>').next());
            assert!(!part.contains("<img") && !tags.any(|tag| tag.contains("\"alert")), "{part}");
            assert!(part.contains("&lt;img src=x onerror=\"alert(1)\"&gt;&amp;"), "{part}");
        }
    }

    #[test]
    fn everything_has_its_part_and_says_what_it_does() {
        let everything = faultline_lab::specimen::everything();
        let parts: Vec<_> = everything.blocks.iter().map(written).collect();
        assert!(parts.iter().all(|part| !part.is_empty()));
        let all = parts.concat();
        for wanted in ["data-place=\"0.12\"", "class=\"primary\">Go<", "selected", "unended"] {
            assert!(all.contains(wanted), "{wanted}: {all}");
        }
    }
}
