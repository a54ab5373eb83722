//! Tests of protocol-specific items, and that envelopes do not cover them.

use super::*;

fn shown(lines: &str) -> Show {
    Show::of(&format!("run {lines}\nplay 60s"), Lang::En, DESKTOP)
}

#[test]
fn a_refused_step_has_only_the_steps_before_it_compensated() {
    shown("commit/saga\nset order credit-first\nset funds 50\nat 0s submit transfer 7").plays(&[
        &["1 credit bob, under way, reclaim, 2 debit alice, refund\n"],
        &["1 credit bob, done, reclaim, under way, 2 debit alice, failed, refund\n"],
        &["1 credit bob, done, reclaim, done, 2 debit alice, failed, refund\n"],
    ]);
}

#[test]
fn a_step_that_is_late_is_compensated_too() {
    Show::lesson("the-saga-that-gave-up").plays(&[
        &["1 debit alice, done, refund, 2 credit bob, under way, reclaim\n"],
        &["1 debit alice, done, refund, done, 2 credit bob, failed, reclaim, done\n"],
    ]);
}

#[test]
fn a_lock_is_shown_as_the_thing_that_it_is() {
    for (protocol, thing) in [
        ("file", ".lock"),
        ("row", "lock, worker-a"),
        ("zookeeper-ephemeral", "session"),
        ("etcd", "rev"),
        ("optimistic", "order’s version"),
    ] {
        shown(&format!("lock/{protocol}\nat 0s submit order 42")).plays(&[&[thing]]);
    }
}

#[test]
fn the_optimistic_lock_speaks_of_no_lock() {
    let mut show = shown("lock/optimistic\nat 0s submit order 42\nat 0s submit order 42");
    for moment in show.moments() {
        assert!(
            !show.told(&moment).replace("no lock", "").contains("lock"),
            "{}",
            show.told(&moment)
        );
    }
}

#[test]
fn a_server_shows_its_statement_with_the_guard_on_a_line_of_its_own() {
    let mut show = shown("wallet/guarded-update\nat 0s submit payment 1");
    show.survey = StageNeeds::with_sql(&show.run, Lang::En);
    show.layout = Layout::of(&show.survey.cast, DESKTOP);
    show.plays(&[&["UPDATE accounts SET", ", AND balance >= 80,"]]);
}

#[test]
fn a_majority_is_outlined_from_the_vote_that_makes_it() {
    for (lines, first) in [
        ("lock/redlock\nat 0s submit order 42", "majority 3/5: worker-a"),
        ("agree/paxos\nat 0s submit deposit 1", "majority 2/3: promised 1a (1 on the way)"),
        ("commit/paxos-commit\nat 0s submit transfer 7", "majority 2/3"),
    ] {
        let moments = shown(lines).moments();
        let label = &moments.iter().find_map(|moment| moment.majorities.first()).unwrap().label;
        assert!(label.starts_with(first), "{label}");
    }
}

#[test]
fn no_envelope_of_a_lesson_covers_a_card_or_another() {
    let mut covering = Vec::new();
    for lesson in sweep(faultline_lessons::LESSONS.iter()) {
        for room in [DESKTOP, PHONE] {
            let mut show = Show::of(&lesson.source, Lang::En, room);
            for moment in show.moments() {
                let mut taken = moment.covered(&show.layout);
                for envelope in Envelope::placed(&show.layout, &moment) {
                    let wire = show.layout.wire(envelope.at.from, envelope.at.to).unwrap();
                    let (x, y) = wire.at(envelope.at.from, envelope.share);
                    let area = envelope.area((x + envelope.aside.0, y + envelope.aside.1));
                    if taken.iter().any(|other| pen::shared(other, &area) > 1.0) {
                        covering.push((lesson.id, room.0, moment.step, envelope.short));
                    }
                    taken.push(area);
                }
            }
        }
    }
    assert_eq!(covering, []);
}
