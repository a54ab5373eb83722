//! The lists of the protocols agree with each other.

use faultline_arenas::built_in::BuiltIn;
use faultline_arenas::program::Language;
use faultline_arenas::settings::{Knobs, SHORTEST_SLEEP, Settings, Value};
use faultline_arenas::{ARENAS, Entry, cache, lock};

fn entries() -> impl Iterator<Item = &'static Entry> {
    ARENAS.iter().flat_map(|arena| arena.protocols())
}

#[test]
fn every_arena_has_its_protocols() {
    let listed: Vec<_> = BuiltIn::get().protocols.iter().map(|it| it.arena).collect();
    assert_eq!(listed, ARENAS);
}

#[test]
fn every_protocol_has_one_descriptor_with_a_weakness() {
    let described =
        ARENAS.iter().flat_map(|arena| arena.descriptors().map(move |it| (*arena, it.id)));
    assert_eq!(Vec::from_iter(described), Vec::from_iter(entries().map(|it| (it.arena, it.id))));
    for entry in entries() {
        assert!(!entry.descriptor().weaknesses.is_empty(), "{} needs a weakness", entry.id);
    }
}

#[test]
fn a_descriptor_names_one_protocol_and_its_mistakes() {
    let mut others = Vec::new();
    for entry in entries() {
        let is_mistake = |setting: &str| {
            let (switch, value) = setting.split_once(' ').expect(setting);
            let mut settings = Settings::defaults(entry.knobs);
            settings.set(switch, value).expect(setting);
            matches!(settings.get(switch), Some(Value::Choice(choice)) if choice.is_mistake)
        };
        let shown = entry.descriptor().workloads.iter().map(|workload| workload.mistake);
        let named = shown.chain(entry.descriptor().only_costly.iter().copied());
        others.extend(named.filter(|setting| !setting.is_empty() && !is_mistake(setting)));
    }
    // Raft's leases are sound while clocks keep their speed. Their workload tests that limit.
    assert_eq!(others, ["reads lease"]);
}

#[test]
fn a_protocol_of_the_same_name_in_another_arena_has_no_descriptor() {
    let python = lock::ARENA.protocols().find(|it| it.descriptor().language.is_some()).unwrap();
    assert_eq!(Entry { arena: &cache::ARENA, ..*python }.descriptor().language, None);
}

#[test]
fn a_protocols_knobs_tell_its_language() {
    for entry in entries() {
        assert_eq!(entry.knobs.language(), entry.descriptor().language, "{}", entry.id);
    }
    let of_another_crate = Knobs { switches: &[], quantities: &[SHORTEST_SLEEP] };
    assert_eq!(of_another_crate.language(), Some(Language::Python));
}
