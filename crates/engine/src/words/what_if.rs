//! Describes how a run ends with other values of a setting or of a fault's duration.

use faultline_kernel::{Action, Span};

use super::narrate::{capitalised, instruction_phrase, message_phrase, news, span, spoken_names};
use super::text::{fill, labelled};
use super::{Lang, Text};
use crate::catalog::Arena;
use crate::explain::map::Map;
use crate::explain::what_if::{Dial, Ending, FOR_GOOD, Stretch, Sweep};
use crate::figure::{self, Kind};
use crate::{Instruction, Timeline};

/// The remark on a run that breaks no law, but in which somebody still waits.
pub const UNSETTLED: Text = Text::new("not settled yet", "尚无最终结果");
const LACKS_A_FAULT: Text = Text::new("a fault did not happen here", "有故障在这里没有发生");
const STILL_PAUSED: Text = Text::new("a machine is still paused", "有机器仍处于暂停状态");

/// Formats a parameter with its value, such as `Lease: 30 s` or `How long to pause worker-a: 40 s`.
pub fn title(lang: Lang, names: &[String], which: &Dial, at: u64) -> String {
    labelled(lang, &dial(lang, names, which), &value(lang, which, at))
}

pub fn dial(lang: Lang, names: &[String], dial: &Dial) -> String {
    match dial {
        Dial::Setting(quantity) => quantity.title.say(lang).to_owned(),
        Dial::Fault(_, Instruction::Do(Action::Delay(at, _))) => {
            let how_long = Text::new("How long to delay {}", "把{}延迟多久").say(lang);
            fill(how_long, &[message_phrase(lang, names, *at)])
        }
        Dial::Fault(_, Instruction::Do(Action::Restart(node) | Action::Resume(node))) => {
            let back = Text::new("{} comes back after", "{} 多久后恢复").say(lang);
            capitalised(fill(back, &[&names[node.index()]]))
        }
        Dial::Fault(_, Instruction::Do(Action::Heal(node, _))) => {
            let back = Text::new("{} is reconnected after", "{} 多久后重新连通").say(lang);
            capitalised(fill(back, &[&names[node.index()]]))
        }
        Dial::Fault(_, fault) => {
            let how_long = Text::new("How long to {}", "{}：持续多久").say(lang);
            fill(how_long, &[instruction_phrase(lang, names, fault, None)])
        }
    }
}

pub fn value(lang: Lang, dial: &Dial, value: u64) -> String {
    match value {
        _ if !dial.is_time() => value.to_string(),
        FOR_GOOD => Text::new("never", "不再恢复").say(lang).to_owned(),
        _ => span(lang, Span::us(value)),
    }
}

/// Formats the range of values in `stretch`, such as `up to 29.9 s`.
pub fn range(lang: Lang, sweep: &Sweep, stretch: &Stretch) -> String {
    let say = |at| value(lang, &sweep.dial, at);
    let (from, to) = (say(stretch.from), say(stretch.to));
    let (text, values) = match (stretch.from <= sweep.least, stretch.to >= sweep.most) {
        (true, true) => return tried(lang, sweep),
        _ if from == to => return from,
        (true, false) => (Text::new("up to {}", "不超过 {}"), vec![to]),
        (false, _) => (Text::new("{} to {}", "{} 到 {}"), vec![from, to]),
    };
    fill(text.say(lang), &values)
}

/// Names the values that were tried: `Tried 2, 3, 4`, or `Tried 26 values from 100 ms to 10 min`.
pub fn tried(lang: Lang, sweep: &Sweep) -> String {
    let mut values: Vec<String> = sweep.tried().map(|at| value(lang, &sweep.dial, at)).collect();
    values.dedup();
    if let [first, _, _, _, _, _, .., last] = &values[..] {
        let many =
            Text::new("Tried {} values from {} to {}", "从 {1} 到 {2}，试过 {0} 个值").say(lang);
        return fill(many, &[&values.len().to_string(), first, last]);
    }
    fill(
        Text::new("Tried {}", "试过 {}").say(lang),
        &[values.join(Text::new(", ", "、").say(lang))],
    )
}

/// Describes how a run ends, such as `Order 42 charged twice`.
pub fn ending(lang: Lang, arena: &Arena, ending: &Ending) -> String {
    let summary = news(lang, arena, &ending.books, ending.broken.iter().copied()).0;
    let late = Text::new("{}; old balance until it expires", "{}；过期之前一直是旧余额");
    if ending.expired_late { fill(late.say(lang), &[&summary]) } else { summary }
}

/// Describes the ending of `stretch`, and how it differs from other ranges whose payments end the same way.
pub fn ending_among(lang: Lang, sweep: &Sweep, stretch: &Stretch) -> String {
    let (summary, broken) = (ending(lang, sweep.arena, stretch.ending), &stretch.ending.broken);
    let mut alike = sweep.stretches();
    alike.retain(|other| ending(lang, sweep.arena, other.ending) == summary);
    let own =
        broken.iter().filter(|law| alike.iter().any(|other| !other.ending.broken.contains(law)));
    let waits = broken.is_empty() && sweep.unsettled.contains(&stretch.from);
    let more = own
        .map(|law| law.breach)
        .chain(waits.then_some(UNSETTLED))
        .chain(sweep.left_paused.contains(&stretch.from).then_some(STILL_PAUSED))
        .chain(sweep.lacking_a_fault.contains(&stretch.from).then_some(LACKS_A_FAULT));
    more.fold(summary, |summary, more| summary + Text::new("; ", "；").say(lang) + more.say(lang))
}

/// Builds the figure that shows the ending for each combination of two parameters.
pub fn map(lang: Lang, title: &str, run: &Timeline, dials: [&Dial; 2], map: &Map) -> figure::Map {
    let names = spoken_names(lang, run.world());
    let mut kinds: Vec<Kind> = Vec::new();
    let mut kind = |row: usize, column: usize| {
        let of = &map.endings[row][column];
        let name = run.renamed(ending(lang, run.setup().entry.arena, of));
        let mut kind = Kind { name, is_good: of.broken.is_empty() };
        if kind.is_good && map.gaps.contains(&(row, column)) {
            kind = Kind { name: LACKS_A_FAULT.say(lang).into(), is_good: false };
        }
        let known = kinds.iter().position(|known| *known == kind);
        known.unwrap_or_else(|| {
            kinds.push(kind);
            kinds.len() - 1
        })
    };
    let cells = map
        .endings
        .iter()
        .enumerate()
        .map(|(row, endings)| (0..endings.len()).map(|column| kind(row, column)).collect())
        .collect();
    let [x, y] = dials.map(|it| {
        let seconds = Text::new("{}, in seconds", "{}（秒）").say(lang);
        let title = dial(lang, &names, it);
        if it.is_time() { fill(seconds, &[title]) } else { title }
    });
    let numbers = |dial: &Dial, values: &[u64]| {
        values.iter().map(|value| dial.number(*value)).collect::<Vec<f64>>()
    };
    figure::Map {
        title: title.to_owned(),
        x,
        y,
        columns: numbers(dials[0], &map.x),
        rows: numbers(dials[1], &map.y),
        cells,
        kinds,
    }
}
