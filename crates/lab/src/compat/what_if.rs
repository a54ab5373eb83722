//! A sheet that shows which step decided a run's outcome, and how the run ends if one of its numbers changes.

use std::cell::RefCell;

use faultline_engine::Timeline;
use faultline_engine::explain::lost::{Lost, WAYS};
use faultline_engine::explain::what_if::{Stretch, Sweep};
use faultline_engine::script::Script;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, narrate, what_if as say};
use litemap::LiteMap;

use crate::ask::Shown;
use crate::experiment;
use crate::runner::{Job, Working};
use crate::sheet::{Bar, Block, Field, Item, Kind, Lane, Place, Sheet, Tone};

/// The prefix of a slider's field name. The index of the slider's sweep follows.
pub const DIAL: &str = "dial-";
/// The field that says which run the page shows: the name of a slider, or the number of one of the sheet's runs.
#[doc(hidden)]
pub const SHOWN: &str = "shown";

/// The width of a track, in the units of `Bar::from` and `Bar::to`.
const WIDTH: u64 = 1_000;
/// The minimum width of a bar that has a label.
const ROOM: u32 = 300;

const SAME_LAWS: Text = Text::new("each breaks the same laws", "违反的不变量都一样");

pub struct WhatIf {
    run: Timeline,
    /// The search for the decisive step, or `None` if the run broke no law.
    lost: Option<Lost>,
    sweeps: Vec<Sweep>,
    /// A cache of the linked runs, by dial and value, because the sheet is rebuilt whenever a slider moves.
    turned: RefCell<LiteMap<(usize, u64), Shown>>,
}

impl WhatIf {
    pub fn of(mut run: Timeline) -> WhatIf {
        run.play_out();
        let sweeps = Sweep::with_returns(&run).into_iter().map(Sweep::widened).collect();
        WhatIf { lost: Lost::of(&run), sweeps, run, turned: RefCell::default() }
    }

    /// Adds a chart of how many continuations of each step end badly, and names the decisive step.
    fn lost(&self, lang: Lang, lost: &Lost, sheet: &mut Sheet) {
        let last = lost.bad.last().map_or(0, |(step, _)| *step as u32);
        let stretches: Vec<_> = lost.bad.chunk_by(|(_, one), (_, next)| one == next).collect();
        let ends = stretches.iter().skip(1).map(|next| next[0].0 as u32 - 1).chain([last]);
        let bars = stretches.iter().zip(ends).map(|(stretch, to)| {
            let (step, bad) = stretch[0];
            let from = step as u32;
            let place = Some(Place { run: 0, step: from });
            let at = if (to - from) * 8 > last { bad.to_string() } else { String::new() };
            let item = Item { at, tone: Tone::Bad, place, ..Item::default() };
            Bar { from, to: Some(to), lower: 100 - bad * 100 / WAYS, item }
        });
        let lane = Lane { name: String::new(), bars: bars.collect() };
        sheet.blocks.push(Block::Heading(say::WHEN_LOST.say(lang).to_owned()));
        sheet.blocks.push(Block::Bars(last + 1, vec![lane]));
        let gloss = Item { text: say::of_each_step(lang), tone: Tone::Quiet, ..Item::default() };
        sheet.blocks.push(Block::Text(gloss));
        if !lost.is_done() {
            return;
        }
        let decided = lost.decisive().and_then(|(step, before, after)| {
            let record = self.run.record(step)?;
            let names = self.run.world().names();
            Some(Item {
                at: narrate::span(lang, self.run.index().time(step)),
                text: narrate::step_sentence(lang, &names, &record),
                note: say::decided(lang, lost.law, before, after),
                tone: Tone::Bad,
                place: Some(Place { run: 0, step: step as u32 }),
            })
        });
        sheet.blocks.push(match decided {
            Some(item) => Block::List(vec![item]),
            None => {
                Block::Text(Item { text: say::NOT_AT_ONCE.say(lang).to_owned(), ..Item::default() })
            }
        });
    }

    /// Adds the outcomes of one sweep: as a coloured track with a slider, and as a list.
    /// The page shows the run with the slider's value.
    fn sweep(&self, lang: Lang, dial: usize, sheet: &mut Sheet, state: &Working) {
        let sweep = &self.sweeps[dial];
        let name = format!("{DIAL}{dial}");
        let shown = state.filled.value(SHOWN).unwrap_or_default();
        let dragged = if shown == name { state.filled.value(&name) } else { None };
        let mut chosen = dragged.and_then(|value| value.parse().ok()).unwrap_or(sweep.now);
        let stretches = sweep.stretches();
        let mut item = |stretch: &Stretch| {
            let nearest = sweep.now.clamp(stretch.from, stretch.to);
            let place = state.done.then(|| self.place(dial, nearest, &mut sheet.runs));
            if place.is_some_and(|place| shown == place.run.to_string()) {
                chosen = nearest;
            }
            Item {
                at: say::range(lang, sweep, stretch),
                text: say::ending_among(lang, sweep, stretch),
                tone: crate::tracks::tone(sweep, stretch),
                place,
                ..Item::default()
            }
        };
        let items: Vec<Item> = stretches.iter().map(&mut item).collect();
        let most = if chosen <= sweep.reach() { sweep.reach() } else { sweep.most };
        let moment = |value: u64| {
            ((value.min(most) - sweep.least) * WIDTH / (most - sweep.least).max(1)) as u32
        };
        let in_reach = stretches.iter().take_while(|stretch| stretch.from <= most);
        let bars = in_reach.zip(&items).map(|(stretch, item)| {
            let (from, to) = (moment(stretch.from), moment(stretch.to));
            let mut item = item.clone();
            if to - from < ROOM {
                item.at.clear();
            }
            Bar { from, to: Some(to), item, ..Bar::default() }
        });
        let names = self.run.world().names();
        sheet.blocks.push(Block::Heading(say::title(lang, &names, &sweep.dial, chosen)));
        let lane = Lane { name: String::new(), bars: bars.collect() };
        sheet.blocks.push(Block::Bars(WIDTH as u32, vec![lane]));
        sheet.blocks.push(Block::Field(Field {
            name,
            label: say::dial(lang, &names, &sweep.dial),
            kind: Kind::Slider { least: sweep.least, most, step: sweep.unit() },
            value: chosen.min(most).to_string(),
        }));
        sheet.blocks.push(Block::List(items));
    }

    /// Adds the run with `dial` set to `value` to `runs`, and returns its last step.
    fn place(&self, dial: usize, value: u64, runs: &mut Vec<String>) -> Place {
        let mut known = self.turned.borrow_mut();
        let Shown { script, step, .. } = known.entry((dial, value)).or_insert_with(|| {
            let run = self.sweeps[dial].dial.turn(&self.run, value);
            Shown {
                script: Script::of(&run, "").to_string(),
                step: run.len() as u32,
                ..Shown::default()
            }
        });
        runs.push(script.clone());
        Place { run: runs.len() as u32, step: *step }
    }
}

impl Job for WhatIf {
    fn work(&mut self) -> bool {
        let is_open = self.lost.as_mut().is_some_and(|lost| lost.go_on(&self.run));
        !is_open && !self.sweeps.iter_mut().any(|sweep| sweep.go_on(&self.run))
    }

    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let gloss = Text::new(
            "The same faults, with one number changed. Drag a slider, and the run follows. A result holds for this run only.",
            "同样的故障，只改一个数字。拖动滑块，运行随之改变。结果只对这次运行成立。",
        );
        let mut sheet = Sheet::new("");
        if let Some(lost) = &self.lost {
            self.lost(lang, lost, &mut sheet);
        }
        sheet = sheet.saying(Tone::Quiet, gloss.say(lang));
        let matters = |dial: &usize| self.sweeps[*dial].matters();
        let (matter, others): (Vec<usize>, Vec<usize>) = (0..self.sweeps.len()).partition(matters);
        for dial in matter {
            self.sweep(lang, dial, &mut sheet, state);
        }
        if !state.done {
            return sheet;
        }
        if !others.is_empty() {
            let names = self.run.world().names();
            let others = others.iter().map(|at| &self.sweeps[*at]).map(|sweep| Item {
                text: say::dial(lang, &names, &sweep.dial),
                note: match sweep.stretches().len() {
                    1 => say::tried(lang, sweep),
                    _ => labelled(lang, &say::tried(lang, sweep), SAME_LAWS.say(lang)),
                },
                ..Item::default()
            });
            let same = Text::new("These make no difference here", "这些数字在这里没有影响");
            sheet = sheet
                .with(Block::Heading(same.say(lang).to_owned()))
                .with(Block::List(others.collect()));
        }
        sheet.with(experiment::offer(lang))
    }
}
