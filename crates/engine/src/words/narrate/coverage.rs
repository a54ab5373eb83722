//! Tests that everything a protocol, a script or a link can show has text in both languages.

use faultline_arenas::ARENAS;
use faultline_arenas::ledger::{Cents, Law, Verdict};
use faultline_arenas::lock::workload::{WATCHDOG, WORK};
use faultline_arenas::settings::SettingError;
use faultline_arenas::wording::Phrase;
use faultline_kernel::time::SpanError;
use faultline_kernel::{Fingerprint, NodeId, Refusal, Span};
use faultline_tiers::sweep;

use super::tests::{both, is_chinese, names, through_every_fault};
use super::*;
use crate::catalog::{self, Setup};
use crate::link::LinkError;
use crate::script::{ErrorKind, Found, Halt, LawReport, Name, Section, Unmet, Want};
use crate::words::Lang;
use crate::{MoveError, PlayError};

/// Returns a setup for each value of each switch. Watchdog setups get a long work time, so that the watchdog fires.
fn setups() -> Vec<Setup> {
    let mut setups = Vec::new();
    // A program's own code and variables are the same in every language.
    for entry in sweep(catalog::all().filter(|entry| !entry.knobs.run_programs())) {
        setups.push(Setup::of(entry));
        for switch in entry.knobs.switches {
            for value in switch.values {
                let mut setup = Setup::of(entry);
                setup.settings.set(switch.name, value.name).unwrap();
                if switch.name == WATCHDOG.name {
                    setup.settings.set(WORK.name, "60s").unwrap();
                }
                setups.push(setup);
            }
        }
    }
    setups
}

/// Collects the badges, labels, values and timer titles that runs with every kind of fault show.
fn shown() -> Vec<Phrase> {
    let mut shown: Vec<Phrase> = Vec::new();
    for setup in setups() {
        let mut timeline = through_every_fault(setup);
        for step in 1..=timeline.len() {
            timeline.seek(step);
            for node in 0..u8::MAX {
                let Some(view) = timeline.world().node(NodeId(node)) else { break };
                let rows = view.glance.memory.into_iter().chain(view.glance.disk);
                let rows = rows.flat_map(|row| [row.label, row.value]);
                let timers = view.timers.into_iter().map(|timer| timer.title);
                let new = rows.chain(timers).chain(view.glance.badge);
                new.for_each(|phrase| {
                    if !shown.contains(&phrase) {
                        shown.push(phrase)
                    }
                });
            }
        }
    }
    shown
}

/// The calls, variables, tables and locks of the wallet's recipes.
const SQL: [&str; 13] = [
    "withdraw(",
    "transfer(",
    "refund(",
    ":",
    "accounts ",
    "payouts ",
    "ledger ",
    "wallets ",
    "payments ",
    "refunds ",
    "wallet:",
    "app-",
    "NULL",
];

/// Tells whether `text` is data that needs no translation: numbers, a time of day, an amount, a Redis key, a file with
/// its tokens, a table row, a ZooKeeper node or session, or the id of an attempt.
fn is_data(text: &str) -> bool {
    let mark = text.get(1..).is_some_and(|number| number.parse::<u32>().is_ok());
    let file = text.starts_with("order-42") || text.chars().all(|c| c == '.');
    text.split([' ', ':']).all(|number| number.parse::<f64>().is_ok())
        || mark
        || file
        || SQL.iter().any(|start| text.starts_with(start))
        || ["redis-", "replica-", "worker-"].iter().any(|start| text.starts_with(start))
        || text.contains(":order:")
        || ["(", "/locks/", "lock/", "0x"].iter().any(|start| text.starts_with(start))
}

#[test]
fn what_is_shown_is_words_or_data() {
    let shown = shown();
    assert!(shown.len() > 40, "{shown:?}");
    for shown in shown {
        match shown {
            Phrase::Data(data) => assert!(is_data(&data), "{data}"),
            words => both(|lang| phrase(lang, &words)),
        }
    }
}

#[test]
fn every_verb_and_breach_has_a_label() {
    for verb in ARENAS.iter().flat_map(|arena| arena.verbs) {
        both(|lang| verb.label.say(lang).into());
    }
    for law in ARENAS.iter().flat_map(|arena| arena.laws) {
        both(|lang| law.breach.say(lang).into());
    }
}

const WANTS: [Want; 23] = [
    Want::Title,
    Want::Protocol,
    Want::Setting,
    Want::Value,
    Want::Number,
    Want::Seed,
    Want::Time,
    Want::SignedTime,
    Want::Node,
    Want::Verb,
    Want::Arrow,
    Want::AnyArrow,
    Want::Ordinal,
    Want::Instruction,
    Want::Timer,
    Want::Until,
    Want::Expectation,
    Want::Verdict,
    Want::Charged,
    Want::Times,
    Want::Account,
    Want::Amount,
    Want::Fingerprint,
];

#[test]
fn every_mistake_of_a_script_has_words() {
    let word = || "blub".to_string();
    let mut kinds = vec![
        ErrorKind::TooLarge { bytes: 9_999_999 },
        ErrorKind::TooManyLines,
        ErrorKind::Expected { want: Want::Node, found: String::new() },
        ErrorKind::Extra { word: word() },
        ErrorKind::Setting(SettingError::Unknown { name: word(), known: vec!["lease"] }),
        ErrorKind::Number { word: word(), least: 1, most: 9 },
        ErrorKind::Repeated { what: "seed".into(), first: 3 },
        ErrorKind::NoRun,
        ErrorKind::NoProgram,
    ];
    kinds.extend(WANTS.map(|want| ErrorKind::Expected { want, found: word() }));
    kinds.extend(WANTS.map(|want| ErrorKind::Expected { want, found: String::new() }));
    let all = [Name::Protocol, Name::Setting, Name::Node, Name::Verb, Name::Law, Name::Instruction];
    for name in all.into_iter().chain([Name::Order, Name::Account]) {
        for known in [vec![], vec!["blurb".to_string()]] {
            let nearest = known.first().cloned();
            kinds.push(ErrorKind::Unknown { name, word: word(), known, nearest });
        }
    }
    let times = [SpanError::Shape, SpanError::Unit, SpanError::Negative, SpanError::TooLong];
    kinds.extend(times.map(ErrorKind::Time));
    let sections = [Section::Title, Section::Run, Section::Settings, Section::Rules];
    for section in sections.into_iter().chain([Section::Moves, Section::Expectations]) {
        kinds.push(ErrorKind::Misplaced { section, after: Section::Expectations });
        kinds.push(ErrorKind::Misplaced { section: Section::Title, after: section });
    }
    for kind in kinds {
        both(|lang| script_error(lang, &kind));
        let (en, zh) = (script_error(Lang::En, &kind), script_error(Lang::Zh, &kind));
        assert!(en.ends_with(['.', '?']) && zh.ends_with(['。', '？']), "{en} {zh}");
        assert!(!en.contains("{}") && !zh.contains("{}"), "{en} {zh}");
    }
    for lang in Lang::ALL {
        let units = script_error(lang, &ErrorKind::Time(SpanError::Unit));
        let named: Vec<&str> = units.split(|letter: char| !letter.is_ascii_alphabetic()).collect();
        assert!(["us", "ms", "s", "m", "h"].iter().all(|unit| named.contains(unit)), "{units}");
    }
    let long = ErrorKind::Extra { word: "界".repeat(1_000) };
    assert!(script_error(Lang::Zh, &long).chars().count() < 100);
}

#[test]
fn every_halt_and_every_disappointment_has_words() {
    let play = [
        PlayError::StandsStill,
        PlayError::TooLong,
        PlayError::NeverQuiet,
        PlayError::TooManyMessages,
    ];
    let why = play.map(MoveError::Play).into_iter();
    for why in why.chain([MoveError::Refused(Refusal::DueBefore(Span::s(2)))]) {
        for instead in [vec![], vec!["play 2s".to_string()]] {
            let text = "elapse 9s".to_string();
            let halted = Halt { number: 0, line: 3, text, why, instead };
            both(|lang| halt(lang, &names(), &halted));
        }
    }
    let report = |broken_at| {
        Found::Law(LawReport { law: Law::AT_MOST_ONE_HOLDER, verdict: Verdict::Broken, broken_at })
    };
    let found = [report(None), report(Some(7)), Found::Times(2), Found::Balance(Cents(100))];
    for found in found.into_iter().chain([Found::Nothing, Found::Fingerprint(Fingerprint(1))]) {
        let missed = Unmet { line: 7, text: "expect balance alice 1.00".into(), found };
        both(|lang| unmet(lang, &missed));
    }
}

#[test]
fn every_fault_of_a_link_has_words() {
    for error in [
        LinkError::NotALink,
        LinkError::Truncated,
        LinkError::Damaged,
        LinkError::TooLarge,
        LinkError::OtherFormat(9),
    ] {
        both(|lang| link_error(lang, &error));
        assert!(is_chinese(&link_error(Lang::Zh, &error)));
    }
}
