//! The cards show what each lesson is about.

use faultline_arenas::card::{Item, LockState, Stamp};
use faultline_engine::Script;
use faultline_engine::words::Lang;
use faultline_engine::words::narrate::phrase;
use faultline_kernel::NodeId;
use faultline_lessons::scripts::{self, BUILT_IN};

const A: NodeId = NodeId(1);
const B: NodeId = NodeId(2);

/// Plays a script, and lists what `pick` finds on a node's card whenever that changes.
pub(super) fn story<T: PartialEq>(
    script: &str,
    node: &str,
    pick: impl Fn(Item) -> Option<T>,
) -> Vec<Vec<T>> {
    let mut timeline = Script::parse(scripts::find(script).unwrap().text).unwrap().play().timeline;
    let node = timeline.world().names().iter().position(|name| name == node).unwrap();
    let mut story = Vec::new();
    for step in 0..=timeline.len() {
        timeline.seek(step);
        let card = timeline.world().card(NodeId(node as u8)).unwrap();
        story.push(card.memory.into_iter().chain(card.disk).filter_map(&pick).collect());
    }
    story.dedup();
    story
}

/// Formats a queue as its label and its tickets: `waiting 1 2`.
pub(super) fn queue(item: Item) -> Option<String> {
    let Item::Queue(label, tickets) = item else { return None };
    let words = std::iter::once(label).chain(tickets.into_iter().map(|(text, _)| text));
    Some(words.map(|it| phrase(Lang::En, &it)).collect::<Vec<_>>().join(" "))
}

/// Checks every label in the scripts of an arena. A Chinese character is as wide as two letters.
pub(super) fn assert_labels_fit(arena: &str) {
    for script in BUILT_IN.iter().filter(|it| it.protocol.starts_with(arena)) {
        let timeline = Script::parse(script.text).unwrap().play().timeline;
        for record in (1..=timeline.len()).filter_map(|step| timeline.record(step)) {
            for label in record
                .sent
                .iter()
                .flat_map(|it| [Lang::En, Lang::Zh].map(|lang| phrase(lang, &it.short)))
            {
                let width: usize =
                    label.chars().map(|it| if it < '\u{3000}' { 1 } else { 2 }).sum();
                assert!((1..=12).contains(&width), "{}: {label}", script.id);
            }
        }
    }
}

fn lock(item: Item) -> Option<LockState> {
    if let Item::Lock(lock) = item { Some(lock) } else { None }
}

fn note(item: Item) -> Option<String> {
    Some(phrase(Lang::En, &lock(item)?.note?))
}

fn line(item: Item) -> Option<(NodeId, Vec<NodeId>)> {
    lock(item).and_then(|lock| Some((lock.holder?, lock.waiting)))
}

#[test]
fn labels_fit_their_envelopes() {
    assert_labels_fit("lock/");
}

#[test]
fn redissons_count_never_gets_back_to_zero() {
    let counts = story("the-lock-that-was-taken-twice", "redis", note).concat();
    assert_eq!(counts, ["count 1", "count 2", "count 1"]);
}

#[test]
fn a_key_without_expire_never_expires() {
    assert_eq!(story("setnx-then-the-lights-went-out", "redis", note).concat(), ["never expires"]);
}

#[test]
fn each_worker_waits_for_the_row_of_the_other() {
    let rows = story("two-rows-opposite-order", "database", line);
    assert!(rows.contains(&vec![(A, vec![B]), (B, vec![A])]), "{rows:?}");
}

#[test]
fn each_vault_sees_half_of_the_deadlock() {
    let last = |vault| story("each-has-what-the-other-wants", vault, line).concat().pop();
    assert_eq!(last("vault-alice"), Some((A, vec![B])));
    assert_eq!(last("vault-shop"), Some((B, vec![A])));
}

#[test]
fn only_the_second_charge_is_wrong() {
    let slips = story("the-lock-that-expired", "bank", |item| match item {
        Item::Slip(slip) => Some(slip.by.map(|by| (by, slip.stamp))),
        Item::Space => Some(None),
        _ => None,
    });
    let (first, second) = (Some((B, Stamp::Done)), Some((A, Stamp::Wrong)));
    assert_eq!(slips, [[None, None], [first, None], [first, second]]);
}

#[test]
fn the_herd_watches_the_whole_queue() {
    let queues = story("the-herd", "zookeeper", queue);
    assert!(queues.iter().any(|it| *it == ["queue 0 1 2 3 4 5", "watches all all all all all"]));
}

#[test]
fn a_clock_check_stays_on_the_card_of_a_paused_worker() {
    super::Show::lesson("a-majority-asleep")
        .plays(&[&["clock check", "lease over"], &["29.69 s left", "but worker-b has it"]]);
}
