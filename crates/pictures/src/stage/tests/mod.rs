//! The stage over every built-in script, and what it shows at the moments that lessons are about.

mod damage;
mod legibility;
mod lock_cards;
mod logs;
mod queue_cards;
mod special_items;
mod wallet_cards;

use faultline_engine::Timeline;
use faultline_engine::script::Script;
use faultline_engine::words::Lang;
use faultline_kernel::Span;
use faultline_lessons::scripts::{self, BUILT_IN};
use faultline_tiers::sweep;

use super::pen::{DANGER, WRONG};
use super::*;
use crate::scene::labels::Rect;

/// The stage's size on a desktop and on a phone.
const DESKTOP: Point = (1440.0, 520.0);
const PHONE: Point = (390.0, 378.0);

/// A run on its stage.
struct Show {
    run: Timeline,
    survey: StageNeeds,
    layout: Layout,
}

impl Show {
    fn of(script: &str, lang: Lang, room: Point) -> Show {
        let run = Script::parse(script).unwrap().play().timeline;
        let survey = StageNeeds::of(&run, lang);
        Show { layout: Layout::of(&survey.cast, room), run, survey }
    }

    fn lesson(id: &str) -> Show {
        Show::of(scripts::find(id).unwrap().text, Lang::En, DESKTOP)
    }

    fn at(&mut self, step: usize) -> StageState {
        self.run.seek(step);
        StageState::of(&self.run, &mut self.survey)
    }

    fn moments(&mut self) -> Vec<StageState> {
        (0..=self.run.len().min(200)).map(|step| self.at(step)).collect()
    }

    fn cards(&self, moment: &StageState) -> Vec<CardDrawing> {
        CardDrawing::all(&self.survey, &self.layout, moment, Span::ZERO)
    }

    /// Returns the text of the cards, the grid and the envelopes, one line each.
    fn told(&self, moment: &StageState) -> String {
        let cards = self.cards(moment).into_iter().map(|it| it.spoken + "\n");
        let envelopes = Envelope::placed(&self.layout, moment).into_iter();
        let to = |it: Envelope| {
            format!("{} for {}: {:?}\n", it.short, self.survey.name(it.at.to), it.delivery)
        };
        let logs = self.grid(moment).map(|grid| grid.spoken + "\n");
        cards.chain(logs).chain(envelopes.map(to)).collect()
    }

    fn grid(&self, moment: &StageState) -> Option<GridDrawing> {
        GridDrawing::of(&self.survey, &self.layout, moment)
    }

    /// Asserts that the `scenes` occur in order. A scene is a list of texts that are on the stage at the same time.
    #[track_caller]
    fn plays(&mut self, scenes: &[&[&str]]) {
        let told: Vec<String> = self.moments().iter().map(|it| self.told(it)).collect();
        let mut rest = told.iter();
        for scene in scenes {
            assert!(
                rest.any(|it| scene.iter().all(|text| it.contains(text))),
                "{scene:?} in\n{}",
                told.join("\n")
            );
        }
    }
}

fn shapes(card: &CardDrawing) -> impl Iterator<Item = &Shape> {
    card.layers.iter().flat_map(|(_, shapes)| shapes)
}

#[test]
fn a_frozen_worker_believes_in_a_lock_that_another_has() {
    Show::lesson("the-lock-that-expired").plays(&[
        &["lock, worker-a, 30 s left", "I hold the lock"],
        &["paused 30 s", "but worker-b has it", "lock, worker-b", "unpaid for worker-a: Unread"],
        &["alice, 300.00", "worker-b, order 42", "worker-a, order 42"],
    ]);
}

#[test]
fn without_a_lock_no_worker_says_that_it_holds_one() {
    let mut show = Show::lesson("how-a-redis-lock-works");
    let working = show.at(4);
    assert!(!show.told(&working).contains("I hold the lock"));
}

#[test]
fn a_lease_drains_while_time_passes() {
    let mut show = Show::lesson("the-lock-that-expired");
    let granted =
        show.moments().into_iter().find(|it| show.told(it).contains("30 s left")).unwrap();
    let cards = CardDrawing::all(&show.survey, &show.layout, &granted, Span::s(15));
    let redis = cards.iter().find(|it| it.spoken.contains("15 s left")).unwrap();
    assert!(shapes(redis).any(|it| matches!(it.figure, Figure::Arc { share: 0.5, .. })));
}

#[test]
fn two_phase_commit_shows_its_votes_and_its_decision() {
    Show::of("run commit/two-phase\nat 0s submit transfer 7\nplay until quiet", Lang::En, DESKTOP)
        .plays(&[
            &[
                "phase 1, PREPARE",
                "votes 0/2",
                "empty disk",
                "PREPARE for bank-north",
                "PREPARE for bank-south",
            ],
            &["Commit or abort?", "YES for coordinator"],
            &["votes 1/2"],
            &[
                "phase 2, COMMIT",
                "on disk, transfer 7, COMMIT",
                "COMMIT for bank-north",
                "COMMIT for bank-south",
            ],
        ]);
}

#[test]
fn redis_shows_its_key_and_value_in_a_window_of_any_size() {
    for room in [DESKTOP, (1366.0, 340.0), PHONE] {
        Show::of("run lock/redis\nat 0s submit order 42\nplay 1s", Lang::En, room)
            .plays(&[&["redis, lock:order:42 = a1"]]);
    }
}

#[test]
fn a_worker_on_record_is_not_marked_as_wrong() {
    let script =
        "run lock/row\nat 0s submit order 42\nwhen worker-a acquires pause worker-a 60s\nplay 60s";
    let mut show = Show::of(script, Lang::En, DESKTOP);
    for moment in show.moments() {
        let told = show.told(&moment);
        assert!(!(told.contains("lock, worker-a") && told.contains("the lock, but")), "{told}");
    }
}

#[test]
fn a_promise_and_an_accept_show_their_value_in_a_window_of_any_size() {
    let script = "run agree/paxos\nseed least\nat 0s submit deposit 1\nat 140ms submit deposit 2\nplay until quiet";
    for room in [DESKTOP, PHONE] {
        let mut show = Show::of(script, Lang::En, room);
        let moments = show.moments();
        let placed = moments.iter().flat_map(|moment| Envelope::placed(&show.layout, moment));
        let is_value = |shape: &Shape| matches!(&shape.figure, Figure::Text { text, .. } if text == "deposit 1");
        let with_value = placed.filter(|envelope| envelope.shapes(None).iter().any(is_value));
        let labels: Vec<String> = with_value.map(|envelope| envelope.short).collect();
        for name in ["Accept 1a", "Promise 2b", "Accept 2b"] {
            assert!(labels.contains(&format!("{name} · deposit 1")), "{name} in {labels:?}");
        }
    }
}

#[test]
fn a_committed_deposit_is_seen_being_overwritten() {
    Show::lesson("committed-almost").plays(&[
        &["term 1, deposit 1, committed"],
        &["term 2, no-op, deposit 1, overwritten", "crashed"],
    ]);
}

#[test]
fn a_deadlock_is_a_cycle_of_arrows() {
    for (id, length) in [("two-rows-opposite-order", 2), ("three-in-a-ring", 3), ("the-herd", 0)] {
        let mut show = Show::lesson(id);
        let moments = show.moments();
        let arrows = |moment| {
            deadlock(Lang::En, &show.layout, moment)
                .iter()
                .filter(|it| it.paint == "s-cycle")
                .count()
        };
        assert_eq!(moments.iter().map(arrows).max(), Some(length), "{id}");
    }
}

#[test]
fn a_partition_is_one_wall_between_its_groups() {
    let raft = "run agree/raft\nat 0s submit deposit 1\nplay 20 steps\n";
    for (alone, others) in [("a", ["b", "c"]), ("b", ["a", "c"])] {
        let cuts =
            others.map(|other| format!("cut replica-{alone} <-> replica-{other}\n")).concat();
        for room in [DESKTOP, PHONE] {
            let mut show = Show::of(&format!("{raft}{cuts}"), Lang::En, room);
            let moment = show.at(show.run.len());
            let [wall] = &moment.walls(&show.layout)[..] else { panic!("one wall") };
            assert_eq!(moment.lone_cuts(), []);
            for wire in show.layout.wires.iter().filter(|wire| !wire.is_spoke) {
                let is_crossed = wall.lines.iter().any(|[from, to]| wire.is_crossed(*from, *to));
                assert_eq!(is_crossed, wall.partition.separates(wire.ends[0], wire.ends[1]));
            }
        }
    }
}

#[test]
fn a_phone_behind_a_partition_keeps_its_live_wires_clear_of_the_wall() {
    let mut show = Show::lesson("answer-or-be-right");
    let moment = show.at(show.run.len());
    let cast = &show.survey.cast;
    for layout in [DESKTOP, PHONE].map(|room| Layout::of(cast, room)) {
        let [wall] = &moment.walls(&layout)[..] else { panic!("one wall") };
        for name in ["gateway-a", "replica-a"] {
            let wire =
                layout.wire(cast.named("phone").unwrap(), cast.named(name).unwrap()).unwrap();
            assert!(!moment.hides(wire, cast), "{name}");
            assert!(!wall.lines.iter().any(|[from, to]| wire.is_crossed(*from, *to)), "{name}");
        }
    }
    assert_eq!(moment.lone_cuts().len(), 4, "both ways between the phone and two replicas");
}

#[test]
fn a_leader_that_is_cut_off_asks_in_vain_and_the_phone_says_so() {
    let lesson = faultline_lessons::find("answer-or-be-right").unwrap();
    let run = lesson.script.play_cure().unwrap().timeline;
    let survey = StageNeeds::of(&run, Lang::En);
    let mut show = Show { layout: Layout::of(&survey.cast, DESKTOP), run, survey };
    show.plays(&[&["do I lead? for replica-b", "do I lead? for replica-c"]]);
    let end = show.at(show.run.len());
    assert!(show.told(&end).contains("balance?, no answer"), "{}", show.told(&end));
}

#[test]
fn a_stampede_is_counted_at_the_database() {
    Show::lesson("the-stampede").plays(&[
        &["reads so far, 0"],
        &["reads so far, 1"],
        &["reads so far, 4"],
    ]);
}

#[test]
fn clocks_that_differ_are_shown_side_by_side() {
    Show::lesson("an-hour-ahead").plays(&[&["clock, 13:00:0", "clock, 12:00:0", "until 12:"]]);
}

#[test]
fn an_unsynced_write_is_marked_until_the_crash_takes_it() {
    Show::lesson("the-forgotten-promise").plays(&[&["not durable"], &["crashed", "disk stays"]]);
}

#[test]
fn cards_keep_their_places_and_every_message_is_in_sight() {
    for script in sweep(BUILT_IN) {
        let mut show = Show::of(script.text, Lang::En, DESKTOP);
        let moments = show.moments();
        assert!(Layout::of(&show.survey.cast, DESKTOP) == show.layout, "{}: cards move", script.id);
        for layout in [DESKTOP, PHONE].map(|room| Layout::of(&show.survey.cast, room)) {
            for (nth, place) in layout.places.iter().enumerate() {
                let Rect { x, y, w, h } = place.card;
                assert!(
                    x >= 0.0 && y >= 0.0 && x + w <= layout.size.0 && y + h <= layout.size.1,
                    "{}",
                    script.id
                );
                let mut others = layout.places[..nth].iter().map(|it| it.card).chain(layout.grid);
                assert!(!others.any(|other| other.overlaps(&place.card)), "{}", script.id);
            }
            for moment in &moments {
                let placed =
                    Envelope::placed(&layout, moment).into_iter().filter(Envelope::is_under_way);
                show.run.seek(moment.step);
                let flights =
                    show.run.world().flights().into_iter().filter(|it| it.at.from != it.at.to);
                assert_eq!(
                    placed.map(|it| it.count).sum::<usize>(),
                    flights.count(),
                    "{}, step {}",
                    script.id,
                    moment.step
                );
            }
        }
    }
}

#[test]
fn correct_work_is_never_red() {
    let mut red = Vec::new();
    for entry in sweep(faultline_arenas::ARENAS.iter().flat_map(|it| it.protocols())) {
        let run = format!("run {}/{}\n", entry.arena.id, entry.id);
        let request = Script::parse(&run).unwrap().setup.open().commands().remove(0).text;
        let mut show = Show::of(&format!("{run}at 0s {request}\nplay 10s"), Lang::En, DESKTOP);
        let cards: Vec<_> = show.moments().iter().flat_map(|it| show.cards(it)).collect();
        let wrong =
            cards.iter().find(|it| shapes(it).any(|shape| [WRONG, DANGER].contains(&shape.colour)));
        red.extend(
            wrong
                .filter(|_| show.run.index().breaks().is_empty())
                .map(|it| format!("{run}{}", it.spoken)),
        );
    }
    assert!(red.is_empty(), "{red:#?}");
}
