//! Tests that every setting, law, verb, refusal and protocol has text in every language, with no English in the
//! Chinese.

use faultline_arenas::ledger::{Booked, Booking, Cents, Settlement, Verdict};
use faultline_arenas::settings::{Knobs, SettingError};
use faultline_arenas::simulation::Event;
use faultline_arenas::wording::{MessageWords, Phrase, Worded};
use faultline_arenas::{ARENAS, lock};
use faultline_kernel::{Action, InFlight, Jump, NodeId, Rate, Refusal, Span};
use faultline_tiers::sweep;

use super::*;
use crate::catalog::{self, Entry, Setup};
use crate::words::{Lang, glossary, not_modelled, unspaced};
use crate::{Instruction, Rule, Timeline, Trigger, Until};

/// Removes the quoted wire messages from `text`.
fn unquoted(text: &str) -> String {
    let parts = text.split('“').map(|part| part.rsplit('”').next().unwrap_or(part));
    parts.collect()
}

/// Tells whether `text` has three lowercase Latin words in a row, which no name or command has.
fn has_an_english_sentence(text: &str) -> bool {
    let mut row = 0;
    unquoted(text).split([' ', ',', '.']).any(|word| {
        let latin = !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_lowercase());
        row = if latin { row + 1 } else { 0 };
        row >= 3
    })
}

pub(super) fn is_chinese(text: &str) -> bool {
    text.chars().any(|c| ('\u{4e00}'..='\u{9fff}').contains(&c))
}

/// Asserts that `say` returns well-formed, non-empty text in each of the two languages.
pub(super) fn both(say: impl Fn(Lang) -> String) {
    let (en, zh) = (say(Lang::En), say(Lang::Zh));
    assert!(!en.is_empty() && !zh.is_empty(), "{en:?} {zh:?}");
    assert_ne!(en, zh);
    assert!(!is_chinese(&en), "{en}");
    assert!(is_chinese(&zh) && !has_an_english_sentence(&zh), "{zh}");
    assert!(!zh.contains([',', ';', '?', '!']), "half-width: {zh}");
    assert_eq!(unspaced(&zh), None, "{zh}");
}

pub(super) fn names() -> Vec<String> {
    ["gateway", "worker-a", "worker-b", "redis", "bank"].map(String::from).to_vec()
}

#[test]
fn what_is_said_of_knobs_is_in_its_language() {
    for entry in catalog::all() {
        let Knobs { switches, quantities } = entry.knobs;
        let values = switches.iter().flat_map(|it| it.values).map(|it| [it.title, it.gloss]);
        let switches = switches.iter().map(|it| [it.title, it.gloss]);
        let quantities = quantities.iter().map(|it| [it.title, it.gloss]);
        let is_name = |text: &faultline_kernel::text::Text| {
            ["PostgreSQL", "MySQL"].contains(&text.say(Lang::Zh))
        };
        for text in switches.chain(values).chain(quantities).flatten().filter(|it| !is_name(it)) {
            both(|lang| text.say(lang).into());
        }
    }
}

#[test]
fn every_protocol_and_arena_has_words() {
    for entry in catalog::all() {
        both(|lang| entry.arena.title.say(lang).into());
        both(|lang| protocol_title(lang, entry.arena, entry.id).into());
        both(|lang| entry.gloss.say(lang).into());
    }
}

#[test]
fn every_law_verdict_and_settlement_has_words() {
    for law in ARENAS.iter().flat_map(|arena| arena.laws) {
        both(|lang| law.title.say(lang).into());
        both(|lang| law.sentence.say(lang).into());
    }
    for verdict in [Verdict::Holds, Verdict::Broken, Verdict::Undecided] {
        both(|lang| verdict_word(lang, verdict).into());
    }
    let all = [Settlement::NotSubmitted, Settlement::Open, Settlement::Acknowledged];
    for settlement in all.into_iter().chain([Settlement::Declined, Settlement::GivenUp]) {
        both(|lang| settlement_word(lang, settlement).into());
    }
}

#[test]
fn every_verb_has_words() {
    for verb in ARENAS.iter().flat_map(|arena| arena.verbs) {
        let numbers = verb.numbers.iter().map(|name| (*name, 2)).collect();
        let event = Event { node: NodeId(1), verb, numbers };
        both(|lang| event_sentence(lang, &names(), &event));
        assert!(!event_sentence(Lang::En, &names(), &event).contains('{'), "{}", verb.name);
    }
}

#[test]
fn every_refusal_has_words_and_a_remedy() {
    let at = InFlight { from: NodeId(1), to: NodeId(4), nth: 0 };
    let (one, two) = (NodeId(1), NodeId(3));
    for why in [
        Refusal::NoSuchNode(NodeId(9)),
        Refusal::NotInFlight(at),
        Refusal::NotInFront(at),
        Refusal::ReceiverPaused(one),
        Refusal::LinkCut(one, two),
        Refusal::NeverTwice(at),
        Refusal::NoSuchTimer(one),
        Refusal::NoSuchCommand(0),
        Refusal::NotUp(one),
        Refusal::NotDown(one),
        Refusal::NotPaused(one),
        Refusal::LinkAlready(one, two),
        Refusal::LinkAlready(one, one),
        Refusal::DueBefore(Span::ms(1500)),
    ] {
        both(|lang| refusal(lang, &names(), &why));
        assert!(refusal(Lang::En, &names(), &why).matches(". ").count() >= 1, "no remedy: {why}");
    }
}

#[test]
fn every_setting_error_has_words() {
    for error in [
        SettingError::Unknown { name: "leese".into(), known: vec!["lease", "work"] },
        SettingError::NoSuchValue { name: "release", value: "del".into(), values: vec!["delete"] },
        SettingError::OutOfRange {
            name: "lease",
            value: "0s".into(),
            least: "1s".into(),
            most: "600s".into(),
        },
    ] {
        both(|lang| setting_error(lang, &error));
    }
}

#[test]
fn every_order_has_words() {
    let at = InFlight { from: NodeId(1), to: NodeId(4), nth: 0 };
    let (one, two) = (NodeId(1), NodeId(3));
    for action in [
        Action::Elapse,
        Action::Deliver(at),
        Action::Drop(at),
        Action::Duplicate(at),
        Action::Delay(at, Span::s(5)),
        Action::Fire { node: one, timer: 0 },
        Action::Command(0),
        Action::Crash { node: one, keep: 0 },
        Action::Crash { node: one, keep: 2 },
        Action::CrashSending { node: one, sends: 0 },
        Action::CrashSending { node: one, sends: 2 },
        Action::CrashSending { node: one, sends: Action::SAVING },
        Action::Restart(one),
        Action::Pause(one),
        Action::Resume(one),
        Action::Jump(one, Jump::Forward(Span::s(5))),
        Action::Jump(one, Jump::Back(Span::s(5))),
        Action::Skew(one, Rate::TRUE),
        Action::Cut(one, two),
        Action::Heal(one, two),
    ] {
        both(|lang| instruction_phrase(lang, &names(), &Instruction::Do(action), None));
    }
    both(|lang| {
        instruction_phrase(
            lang,
            &names(),
            &Instruction::Fire { node: one, timer: "x".into() },
            None,
        )
    });
    let pause = Instruction::Do(Action::Pause(one));
    let said = instruction_phrase(Lang::En, &names(), &pause, Some(Span::s(40)));
    assert_eq!(said, "pause worker-a for 40 s");
}

#[test]
fn the_glossary_and_the_gaps_are_whole() {
    let (en, zh) = (glossary(Lang::En), glossary(Lang::Zh));
    assert_eq!(en.len(), zh.len());
    for (nth, (term, explanation)) in en.iter().enumerate() {
        assert!(!is_chinese(term));
        both(|lang| if lang == Lang::En { (*explanation).into() } else { zh[nth].1.into() });
    }
    assert_eq!(not_modelled(Lang::En).len(), not_modelled(Lang::Zh).len());
    for (nth, gap) in not_modelled(Lang::En).iter().enumerate() {
        both(|lang| if lang == Lang::En { (*gap).into() } else { not_modelled(lang)[nth].into() });
    }
}

#[test]
fn spans_read_as_people_say_them() {
    for (length, said) in [
        (Span::ZERO, "0 s"),
        (Span::us(250), "250 µs"),
        (Span::ms(5), "5 ms"),
        (Span::us(7_313), "7.3 ms"),
        (Span::us(999_990), "1 s"),
        (Span::ms(1500), "1.5 s"),
        (Span::us(4_713_213), "4.71 s"),
        (Span::s(40), "40 s"),
        (Span::s(90), "90 s"),
        (Span::s(600), "10 min"),
    ] {
        assert_eq!(span(Lang::En, length), said);
        both(|lang| span(lang, length));
    }
}

#[test]
fn the_headline_tells_charges_and_lost_money() {
    let arena = &lock::ARENA;
    let mut books = Setup::of(catalog::find("lock", "none").unwrap()).open().books();
    let charge = Booking { at: NodeId(3), amount: Cents(100), state: Booked::Done };
    both(|lang| headline(lang, arena, &books));
    assert_eq!(headline(Lang::En, arena, &books), "Order 42 not charged yet");
    books.payments[0].bookings = vec![charge; 2];
    books.opening = Cents(books.opening.0 + 100);
    assert_eq!(headline(Lang::En, arena, &books), "Order 42 charged twice; 1.00 vanished");
    both(|lang| headline(lang, arena, &books));
    books.payments[0].settlement = Settlement::GivenUp;
    both(|lang| headline(lang, arena, &books));
}

#[test]
fn unknown_names_are_said_as_they_are() {
    assert_eq!(protocol_title(Lang::Zh, &lock::ARENA, "chubby"), "chubby");
}

/// Plays a protocol through every kind of fault and collects what is said of each step.
fn sentences(lang: Lang, entry: &'static Entry) -> Vec<String> {
    let timeline = through_every_fault(Setup::of(entry));
    let records = (1..=timeline.len()).filter_map(|step| timeline.record(step));
    records.map(|record| step_sentence(lang, timeline.world(), &record)).collect()
}

/// The number of steps that `through_every_fault` plays, enough to go well past the last fault.
const MOST_PLAYED: u32 = 400;

/// Plays a run with every kind of fault, to its end or for `MOST_PLAYED` steps.
pub(super) fn through_every_fault(setup: Setup) -> Timeline {
    let names = setup.open().names();
    let bank = NodeId(names.len() as u8 - 1);
    let worker = NodeId(1);
    let rule = |at: u64, action, lasts: Option<u64>| Rule {
        trigger: Trigger::At(Span::ms(at)),
        instruction: Instruction::Do(action),
        lasts: lasts.map(Span::s),
        line: 0,
    };
    let rate = Rate::permille(1_500).unwrap_or(Rate::TRUE);
    let rules = [
        rule(0, Action::Command(0), None),
        rule(1, Action::Duplicate(InFlight { from: NodeId(0), to: worker, nth: 0 }), None),
        rule(2, Action::Delay(InFlight { from: NodeId(0), to: worker, nth: 0 }, Span::s(3)), None),
        rule(1_000, Action::Pause(worker), Some(45)),
        rule(20_000, Action::Cut(bank, NodeId(2)), Some(15)),
        rule(50_000, Action::Crash { node: NodeId(2), keep: 0 }, Some(3)),
        rule(51_000, Action::Skew(worker, rate), Some(3)),
        rule(54_000, Action::CrashSending { node: NodeId(2), sends: 0 }, Some(3)),
        rule(52_000, Action::Jump(worker, Jump::Forward(Span::s(2))), None),
        rule(53_000, Action::Jump(worker, Jump::Back(Span::s(2))), None),
    ];
    let mut timeline = Timeline::new(setup, rules.to_vec());
    // Limit the steps, because some protocols never become quiet.
    let _ = timeline.play(Until::Steps(MOST_PLAYED));
    timeline
}

#[test]
fn every_step_has_a_sentence() {
    for entry in sweep(catalog::all()) {
        let (en, zh) = (sentences(Lang::En, entry), sentences(Lang::Zh, entry));
        assert!(en.len() > 10, "{en:#?}");
        for (en, zh) in en.iter().zip(&zh) {
            both(|lang| unquoted(if lang == Lang::En { en } else { zh }));
            assert!(en.ends_with('.') && zh.ends_with('。'), "{en} {zh}");
            assert!(!en.contains("  ") && !en.contains(" ."), "{en}");
        }
    }
}

/// Checks that a step's sentence describes each message with the words from that message's definition.
#[test]
fn a_message_is_told_in_its_own_words() {
    for entry in sweep(catalog::all()) {
        let mut timeline = through_every_fault(Setup::of(entry));
        for step in 1..=timeline.len() {
            timeline.seek(step);
            let record = timeline.record(step).expect("it was played");
            let told = Lang::ALL.map(|lang| (lang, step_sentence(lang, timeline.world(), &record)));
            let sent = |at| record.sent.iter().any(|sent| sent.at == at);
            // The sentence omits a message that an event of the step already describes.
            let asks = record.events.iter().any(|event| event.verb.name == "asks");
            let flights = timeline.world().world().network().flights();
            for (_, flight) in flights.filter(|(at, _)| sent(*at) && !asks) {
                let MessageWords { wire, means, .. } = flight.message.words();
                for (lang, told) in &told {
                    let Some(Phrase::Words(words, _)) = &means else {
                        assert!(told.contains(&wire), "{wire}\n{told}");
                        continue;
                    };
                    let mut parts = words.say(*lang).split(['{', '}']).step_by(2);
                    assert!(parts.all(|part| told.contains(part.trim())), "{words:?}\n{told}");
                }
            }
        }
    }
}

#[test]
fn a_step_is_told_with_its_cause_and_its_effect() {
    let all = sentences(Lang::En, catalog::find("lock", "redis").expect("a lock")).join("\n");
    for told in [
        "A customer submits order 42 to gateway: gateway records order 42 as open",
        "it now believes it holds the lock",
        "It asks bank whether order 42 is paid",
        "worker-a resumes where it stopped",
    ] {
        assert!(all.contains(told), "{told}\n{all}");
    }
}
