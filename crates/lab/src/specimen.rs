//! A sample sheet for testing code that sends or draws sheets.

use crate::Command;
use crate::sheet::*;

fn item_of(opens: Option<StepRef>) -> Item {
    Item { text: "once".into(), tone: Tone::Good, opens, ..Item::default() }
}

/// Makes a sheet with every kind of block.
pub fn everything() -> Sheet {
    let opens = Some(StepRef { run: 0, step: 12 });
    let item = Item {
        at: "1".into(),
        text: "它收到“OK”。\n".into(),
        note: "!".into(),
        tone: Tone::Bad,
        opens,
    };
    let bar = Bar { from: 1, item: item.clone(), ..Bar::default() };
    let ended = Bar { to: Some(3), ..bar.clone() };
    let field = |name: &str, kind| Field {
        name: name.into(),
        label: name.to_uppercase(),
        kind,
        value: "1".into(),
    };
    let choice = Kind::Choice(vec![("a".into(), "A".into()), ("b".into(), "B".into())]);
    let button = Button {
        label: "Go".into(),
        command: Command::History,
        explains: None,
        run: 2,
        primary: true,
    };
    let mut sheet = Sheet::new("All of it")
        .with(Block::Heading("One".into()))
        .saying(Tone::Quiet, "An aside.")
        .with(Block::List(vec![item]))
        .with(Block::Table(
            vec!["一".into()],
            vec![Line { head: Item::default(), cells: vec![item_of(opens)] }],
        ))
        .with(Block::Bars(4, vec![Lane { name: "worker-a".into(), bars: vec![bar, ended] }]))
        .asking([field("k", Kind::Number(3)), field("crash", Kind::Check), field("with", choice)])
        .with(Block::Buttons(vec![button, Button::default()]))
        .with(Block::Figure("<svg></svg>".into()))
        .with(Block::Files(vec![File::default()]));
    sheet.wide = true;
    sheet.runs = vec!["run lock/none\n".into()];
    sheet
}
