//! A table's cells in words.

use faultline_engine::words::narrate::{payment_outcome, span};
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_kernel::Span;

use super::worst::{Cell, CellHarm};
use super::{Design, DesignTable, Fault, NO_FAULT};
use crate::sheet::{Item, Tone};

pub(super) const GLOSS: Text =
    Text::new("{} Select a cell to see its run.", "{}点任意一格，查看那次运行。");
pub(super) const SMALL_PRINT: Text = Text::new(
    "Unless its column names a moment, a fault was tried at every step of the request, or on every message. The cell \
     shows the worst run: damage, then blocking, then a cancellation, then the longest wait. Other lengths and combinations of faults were not \
     tried, so a tick is no proof. Times are simulated, and messages are counted within that time.",
    "除非列名指定了时机，每种故障都在请求的每一步（或每条消息上）各试一次，表中是最坏的那次：先看是否出错，再看是否阻塞或被取消，\
     最后看耗时。其他故障时长和故障组合没有试，所以打勾不等于证明。耗时是模拟值，消息数只统计这段时间内的。",
);
const MESSAGES: Text = Text::new("{} messages", "{} 条消息");
const ADVICE: Text = Text::new("When to use “{}”? {}", "“{}”什么时候用？{}");

/// Formats a column header, with a non-breaking space between a number and its unit.
pub(crate) fn column_head(lang: Lang, title: Text) -> String {
    let words = title.say(lang).split_inclusive(' ');
    let is_number = |word: &str| word.trim_end().ends_with(|last: char| last.is_ascii_digit());
    words
        .map(|word| if is_number(word) { word.replace(' ', "\u{a0}") } else { word.into() })
        .collect()
}

pub(super) fn item(lang: Lang, table: &DesignTable, fault: &Fault, cell: &Cell) -> Item {
    let (sign, tone, text) = match cell.harm {
        CellHarm::None if fault.title == NO_FAULT.title => {
            ("", Tone::Plain, fill(MESSAGES.say(lang), &[cell.messages.to_string()]))
        }
        CellHarm::None => ("✓", Tone::Good, outcome(lang, table, cell)),
        CellHarm::Precursor | CellHarm::Damage => ("✕", Tone::Bad, outcome(lang, table, cell)),
        _ => ("!", Tone::Open, outcome(lang, table, cell)),
    };
    let note = match cell.harm {
        CellHarm::None => fill(table.time.say(lang), &[span(lang, rounded(cell.time))]),
        _ => String::new(),
    };
    Item { at: sign.into(), text, note, tone, opens: None }
}

fn outcome(lang: Lang, table: &DesignTable, cell: &Cell) -> String {
    let (payment, is_bad) = payment_outcome(lang, cell.script.setup.entry.arena, &cell.payment);
    let text = match (cell.broken, cell.harm) {
        (Some(_), _) if is_bad && cell.payment.times() > 1 => return payment,
        (Some(law), _) => law.breach,
        (_, CellHarm::Unfinished) => Text::new("never finishes", "一直无法完成"),
        (_, CellHarm::Reserved(_)) => Text::new("blocked, money reserved", "阻塞，资金一直冻结"),
        (_, CellHarm::Locked(_)) => Text::new("blocked, accounts locked", "阻塞，账户一直锁定"),
        (_, CellHarm::HalfDone) => Text::new("blocked, half done", "阻塞，只做了一半"),
        _ if cell.is_declined => table.declined.unwrap_or(table.right),
        _ => table.right,
    };
    text.say(lang).into()
}

/// Rounds a long wait to whole seconds.
fn rounded(time: Span) -> Span {
    if time < Span::s(10) { time } else { Span::s((time.as_us() + 500_000) / 1_000_000) }
}

/// Writes a cell's run as a script that says, in both languages, which cell it is.
pub(super) fn script(table: &DesignTable, design: &Design, fault: &Fault, cell: &Cell) -> String {
    let [en, zh] = [Lang::En, Lang::Zh].map(|lang| {
        let Item { text, note, .. } = item(lang, table, fault, cell);
        let sentence = if note.is_empty() {
            Text::new("{}.", "{}。")
        } else {
            Text::new("{}, {}.", "{}，{}。")
        };
        labelled(lang, fault.title.say(lang), &fill(sentence.say(lang), &[text, note]))
    });
    let Design { title, advice, .. } = design;
    let [advice_en, advice_zh] = [Lang::En, Lang::Zh]
        .map(|lang| fill(ADVICE.say(lang), &[title.say(lang), advice.say(lang)]));
    format!(
        "title {}\nzh {}\ntask {en}\nzh {zh}\ntask {}\nzh {}\n{}",
        title.en, title.zh, advice_en, advice_zh, cell.script
    )
}
