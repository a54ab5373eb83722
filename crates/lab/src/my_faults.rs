//! The faults of one run under every protocol of its arena, one row a protocol.

use faultline_engine::catalog::{Entry, Setup};
use faultline_engine::explain::cures;
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::replay::interference::{self, Interference};
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Script, Timeline};
use faultline_protocols::ledger::Law;
use faultline_protocols::settings::Setting;

use super::footnotes::Footnotes;
use super::rivals::{DOES_NOT_FIT, RivalRun, RunOutcome, protocols_beside};
use super::sheet::{Block, Item, Line, Place, Sheet, Tone};

const TITLE: Text = Text::new("Your faults", "你制造的故障");
const GLOSS: Text = Text::new(
    "Each fault comes after the same event as in your run, or else after the same time. A cell tells of one run only; select it to see that run.",
    "每个故障都在与你的运行相同的事件之后发生；没有该事件时，则按相同的时间。每格只代表一次运行，点开可查看。",
);
const HEADS: [Text; 2] = [
    Text::new("with your settings", "沿用你的设置"),
    Text::new("with a common mistake", "换成常见错误"),
];
const NONE: Text = Text::new("–", "–");
const NO_WORSE: Text = Text::new("no worse", "没有更糟");

pub(super) struct MyFaults {
    run: Timeline,
    list: Vec<Interference>,
    left: Vec<&'static Entry>,
    rows: Vec<ProtocolRow>,
}

struct ProtocolRow {
    entry: &'static Entry,
    /// The ending with the user's settings, or `None` if a fault does not apply to the protocol.
    own: Option<Ending>,
    mistaken: Option<(Vec<Setting>, Ending)>,
}

struct Ending {
    run: Timeline,
    broken: Option<Law>,
}

impl Ending {
    /// Returns whether the broken law costs more than time. Two holders alone do not count, as they cost no money.
    fn is_damaged(&self) -> bool {
        self.broken.is_some_and(|law| !law.costs_only_time() && law != Law::AT_MOST_ONE_HOLDER)
    }
}

impl MyFaults {
    /// Creates the table. Returns `None` if the run has no faults.
    pub(super) fn of(mut run: Timeline) -> Option<MyFaults> {
        // Play to the end, so that rules that have not fired yet count as faults too.
        run.play_out();
        let list = interference::list(&run, run.len());
        let mut left: Vec<_> = protocols_beside(run.setup().entry).collect();
        left.reverse();
        list.iter().any(|it| !it.is_routine()).then(|| MyFaults {
            run,
            list,
            left,
            rows: Vec::new(),
        })
    }

    /// Fills the next row. Returns `false` if no row was left.
    pub(super) fn work(&mut self) -> bool {
        let Some(entry) = self.left.pop() else { return false };
        let own = self.ending(self.run.setup().under(entry));
        let mistaken = own.as_ref().filter(|own| !own.is_damaged()).and_then(|own| {
            let setup = own.run.setup();
            let mistakes = cures::avoided_mistakes(setup).into_iter();
            let harms = mistakes.filter_map(|it| cures::harm_under(&self.run, setup, it));
            let harm = harms.min_by_key(|it| it.rank(setup))?;
            Some((harm.mistakes.clone(), self.ending(cures::with_settings(setup, &harm.mistakes))?))
        });
        self.rows.push(ProtocolRow { entry, own, mistaken });
        true
    }

    fn ending(&self, setup: Setup) -> Option<Ending> {
        let RivalRun { run, lacks_a_fault } = RivalRun::under(&self.run, setup, None, MOST_PLAYED);
        let broken = run.broken().first().map(|(law, _)| *law);
        (!lacks_a_fault).then_some(Ending { run, broken })
    }

    /// Adds the table to a sheet. `asked` is the number of runs in the request.
    pub(super) fn add_to(&self, mut sheet: Sheet, lang: Lang, asked: u32) -> Sheet {
        let quiet =
            |text: Text| Item { text: text.say(lang).into(), tone: Tone::Quiet, ..Item::default() };
        let mut footnotes = Footnotes::default();
        let mut cell = |ending @ Ending { run, broken }: &Ending, settings: &[Setting]| {
            let step = run.telling_step() as u32;
            let place = Some(Place { run: asked + sheet.runs.len() as u32, step });
            sheet.runs.push(Script::of(run, "").to_string());
            let mut outcome = RunOutcome::of(lang, run);
            if let Some(law) = broken
                && !ending.is_damaged()
            {
                outcome.tone = Tone::Open;
                outcome = outcome.with_caveat(Some(run.as_it_stands(*law).breach.say(lang).into()));
            }
            let RunOutcome { news: text, caveats, tone } = outcome;
            let settings = settings.iter().map(|setting| narrate::setting(lang, setting));
            let notes: Vec<_> = settings.chain(caveats).collect();
            let item = Item { text, note: notes.join(" · "), tone, place, ..Item::default() };
            footnotes.star(item, run.setup().assumptions())
        };
        let line = |ProtocolRow { entry, own, mistaken }: &ProtocolRow| Line {
            head: Item {
                text: narrate::protocol_title(lang, entry.arena, entry.id).into(),
                ..Item::default()
            },
            cells: match (own, mistaken) {
                (None, _) => vec![quiet(DOES_NOT_FIT), quiet(NONE)],
                (Some(own), None) if own.is_damaged() => vec![cell(own, &[]), quiet(NONE)],
                (Some(own), None) => vec![cell(own, &[]), quiet(NO_WORSE)],
                (Some(own), Some((settings, other))) => vec![cell(own, &[]), cell(other, settings)],
            },
        };
        let lines = self.rows.iter().map(line).collect();
        let faults = self.list.iter().filter(|it| !it.is_routine()).take(8);
        let faults: Vec<_> = faults.map(|it| narrate::interference(lang, &self.run, it)).collect();
        let sheet = sheet
            .with(Block::Heading(TITLE.say(lang).into()))
            .saying(Tone::Plain, faults.join(Text::new("; ", "；").say(lang)))
            .saying(Tone::Quiet, GLOSS.say(lang))
            .with(Block::Table(HEADS.map(|it| it.say(lang).to_owned()).into(), lines));
        footnotes.add_to(sheet, lang)
    }
}

#[test]
#[ignore = "thorough"]
fn a_cell_is_not_green_while_a_machine_is_cut_off_or_paused() {
    let cuts = ["gateway", "transfers", "bank-north", "auditor"]
        .map(|other| format!("at 11ms cut bank-south <-> {other}\n"))
        .concat();
    for (script, protocol) in [
        (format!("run commit/three-phase\nat 0s submit transfer 7\n{cuts}"), "paxos-commit"),
        ("run lock/redis\nat 0s submit order 42\nplay 6 steps\npause worker-a".into(), "redis"),
    ] {
        let mut table = MyFaults::of(Script::parse(&script).unwrap().play().timeline).unwrap();
        let entry = *table.left.iter().find(|entry| entry.id == protocol).unwrap();
        let own = table.ending(table.run.setup().under(entry));
        table.rows.push(ProtocolRow { entry, own, mistaken: None });
        let sheet = table.add_to(Sheet::new(""), Lang::En, 0);
        let is_open = |block: &Block| matches!(block, Block::Table(_, lines) if lines[0].cells[0].tone == Tone::Open);
        assert!(sheet.blocks.iter().any(is_open), "{:?}", sheet.blocks);
    }
}
