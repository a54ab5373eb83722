use std::rc::Rc;

use faultline_arenas::ARENAS;
use faultline_engine::explain::weak_spots::{
    MOST_MAPPED, MOST_PLAYED, Spot, SpotFault, SpotPlan, SpotTarget,
};
use faultline_engine::words::Lang;
use faultline_engine::{RunFault, Script, Timeline, catalog};
use faultline_kernel::Span;
use faultline_lab::weak_spots::SpotPainter;
use faultline_lessons::mistakes::spot_plan;
use faultline_player::base::message::PageMessage;
use faultline_player::base::route::protocol_id;
use faultline_player::player::drag::DragMessage;
use faultline_player::player::drag::held::{FaultAim, FaultSource, HeldFault};
use faultline_player::player::drag::near_miss::NearMiss;
use faultline_player::player::drag::spot_name::spot_name;
use faultline_player::player::drag::tray;
use faultline_player::player::drag::tray::TRAY;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::{say, scripts};
use faultline_tiers::by_tier;
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use crate::page::shell::state::State;

const PAUSE: FaultSource = FaultSource::Tray(0);
const CRASH: FaultSource = FaultSource::Tray(1);
const MY_FAULT: FaultSource = FaultSource::Entry(1);

fn open(protocol: &str, still: bool) -> State {
    let mut page = State::new(Lang::En, still);
    page.send(FreePlayMessage::OpenProtocol(protocol.into()));
    page
}

fn unfenced_lock() -> State {
    let mut page = open("lock/redis", true);
    page.send(FreePlayMessage::Set("fencing", "off".into()));
    page
}

fn held(page: &State) -> Rc<HeldFault> {
    page.player().panel::<HeldFault>().expect("a held fault")
}

/// Sends a message, and waits for the outcomes.
fn send(page: &mut State, message: DragMessage) {
    page.send(message);
    while page.player().panel::<HeldFault>().is_some_and(|held| held.untried().is_some()) {
        page.send(DragMessage::Work);
    }
}

fn take(page: &mut State, source: FaultSource) {
    send(page, DragMessage::Take(source, MOST_MAPPED));
}

fn lane(page: &State, name: &str, after: usize) -> Spot {
    let node = page.run().look().world().names().iter().position(|known| known == name);
    Spot::new(after, node.unwrap() as u8, SpotTarget::Lane)
}

fn aim(page: &mut State, name: &str, after: usize) {
    send(page, DragMessage::Aim(FaultAim::Timeline(lane(page, name, after))));
}

fn is_broken(page: &State) -> bool {
    !page.run().look().broken().is_empty()
}

#[test]
fn a_fault_has_the_length_of_the_protocols_suggestion() {
    for (protocol, nth, fault) in [
        ("lock/redis", 0, SpotFault::Pause(Span::s(40))),
        ("lock/redis", 1, SpotFault::CrashForGood),
        ("commit/three-phase", 2, SpotFault::CutOff(Span::s(20))),
        ("commit/tcc", 3, SpotFault::DelayedMessage(Span::s(5))),
    ] {
        let mut page = open(protocol, true);
        take(&mut page, FaultSource::Tray(nth));
        assert_eq!(held(&page).fault, fault);
    }
}

#[test]
fn the_run_waits_until_the_drop_and_a_whole_drag_is_one_undo() {
    let mut page = unfenced_lock();
    let before = scripts::whole(&page.run().look());
    take(&mut page, PAUSE);
    for (after, breaks) in [(1, false), (5, true)] {
        aim(&mut page, "worker-a", after);
        assert_eq!(!held(&page).outcome().unwrap().look().broken().is_empty(), breaks);
    }
    assert_eq!(scripts::whole(&page.run().look()), before);
    send(&mut page, DragMessage::Drop);
    assert!(is_broken(&page));
    page.send(FreePlayMessage::Undo);
    assert_eq!(scripts::whole(&page.run().look()), before);
}

#[test]
fn the_places_that_a_quick_hand_has_passed_get_the_marks_of_the_map() {
    let mut page = unfenced_lock();
    take(&mut page, PAUSE);
    aim(&mut page, "worker-a", 1);
    aim(&mut page, "worker-a", 9);
    let plan = spot_plan(&page.run().look(), Some(held(&page).fault), None);
    let map = SpotPainter::new(SpotPlan { fixes: Vec::new(), ..plan }, Lang::En).finish();
    for spot in (1..=9).map(|after| lane(&page, "worker-a", after)) {
        let mapped = map.rows[0].marks.iter().find(|mark| mark.spot == spot).unwrap();
        assert_eq!(held(&page).mark(spot).unwrap().ending, mapped.ending);
    }
}

#[test]
fn a_fault_of_the_run_is_moved_or_dragged_out() {
    let mut page = unfenced_lock();
    for (source, after, breaks) in [(PAUSE, 1, false), (MY_FAULT, 5, true)] {
        take(&mut page, source);
        aim(&mut page, "worker-a", after);
        send(&mut page, DragMessage::Drop);
        assert_eq!((is_broken(&page), RunFault::all(&page.run().look()).len()), (breaks, 1));
    }
    take(&mut page, FaultSource::Step(6));
    send(&mut page, DragMessage::Aim(FaultAim::Out));
    send(&mut page, DragMessage::Drop);
    assert_eq!(RunFault::all(&page.run().look()), []);
}

#[test]
fn a_move_that_keeps_a_later_fault_from_happening_says_so() {
    let mut page = unfenced_lock();
    for (source, name, after) in [(CRASH, "worker-b", 1), (PAUSE, "worker-a", 3)] {
        take(&mut page, source);
        aim(&mut page, name, after);
        send(&mut page, DragMessage::Drop);
        assert!(!page.run().lacks_a_fault);
    }
    take(&mut page, MY_FAULT);
    for (name, is_lacking) in [("worker-b", false), ("worker-a", true)] {
        aim(&mut page, name, 1);
        assert_eq!(held(&page).outcome().unwrap().lacks_a_fault, is_lacking);
    }
    send(&mut page, DragMessage::Drop);
    let said = say::notice(page.cx.lang(), &[], page.cx.notice().as_ref().unwrap());
    assert!(page.run().lacks_a_fault && said.starts_with("Left out: "), "{said}");
}

#[test]
fn a_fault_that_cannot_strike_shows_no_outcome() {
    let mut page = unfenced_lock();
    take(&mut page, CRASH);
    aim(&mut page, "worker-a", 1);
    send(&mut page, DragMessage::Drop);
    take(&mut page, PAUSE);
    aim(&mut page, "worker-a", 4);
    assert!(held(&page).is_refused() && held(&page).outcome().is_none());
    send(&mut page, DragMessage::Drop);
    assert_eq!(RunFault::all(&page.run().look()).len(), 1);
}

#[test]
fn a_crash_of_the_coordinator_is_named_by_the_steps_around_it() {
    let mut page = open("commit/two-phase", true);
    take(&mut page, CRASH);
    aim(&mut page, "transfers", 4);
    let names = [(); 5].map(|()| {
        send(&mut page, DragMessage::Nudge { later: true });
        spot_name(Lang::En, &held(&page).baseline.run, held(&page).aim.spot().unwrap())
    });
    assert_eq!(
        names[..4],
        [
            "after both votes, before the decision",
            "after writing, before sending",
            "after sending “done”, before “COMMIT”",
            "after one “COMMIT”"
        ]
    );
    send(&mut page, DragMessage::Drop);
    assert!(!is_broken(&page));
    let (_, baseline) = MY_FAULT.take_from(page.run()).unwrap();
    let miss = NearMiss::of(&baseline, Lang::En).unwrap().sentence;
    assert!(miss.starts_with("One step earlier (after both votes"), "{miss}");
}

#[test]
fn a_live_cluster_stands_still_and_never_shows_the_outcome_of_another_place() {
    let mut page = open("agree/raft", false);
    assert!(page.player().is_playing());
    take(&mut page, PAUSE);
    assert!(!page.player().is_playing());
    send(&mut page, DragMessage::Nudge { later: true });
    assert!(held(&page).outcome().is_some());
    page.send(DragMessage::Nudge { later: true });
    assert!(held(&page).is_pending() && held(&page).outcome().is_none());
    page.send(PageMessage::Escape);
    assert!(
        page.player().panel::<HeldFault>().is_none()
            && page.player().is_playing()
            && !page.run().can_undo()
    );
}

#[test]
fn a_run_that_is_dropped_ends_as_it_was_shown() {
    let (mut rng, mut dropped) = (Pcg32::seed_from_u64(121), 0);
    let ending = |run: &Timeline| (run.broken(), run.world().books(), run.is_unsettled());
    while dropped < by_tier(2, 200) {
        let arena = ARENAS[dropped % ARENAS.len()].id;
        let entries: Vec<_> = catalog::all().filter(|entry| entry.arena.id == arena).collect();
        let protocol = protocol_id(entries.choose(&mut rng).unwrap());
        let mut page = open(&protocol, false);
        // Every third spot is in a run that has a fault already.
        for _ in 0..1 + usize::from(dropped % 3 == 2) {
            take(&mut page, FaultSource::Tray(rng.random_range(0..TRAY.len())));
            let held_now = page.player().panel::<HeldFault>();
            let Some(spot) = held_now.and_then(|held| held.spots.choose(&mut rng).copied()) else {
                break;
            };
            send(&mut page, DragMessage::Aim(FaultAim::Timeline(spot)));
            let case = format!("{protocol}, {} at {spot:?}", held(&page).fault);
            let mut shown = held(&page).outcome().unwrap().look().clone();
            shown.seek(shown.len());
            assert_eq!(
                shown.len(),
                held(&page).baseline.struck(held(&page).fault, spot).expect(&case).len(),
                "{case}"
            );
            send(&mut page, DragMessage::Drop);
            assert_eq!(
                (page.run().look().position(), page.player().is_playing()),
                (spot.after, true),
                "{case}"
            );
            // Replay from the script, so that no state is shared with the previewed run.
            let mut played =
                Script::parse(&scripts::whole(&page.run().look())).unwrap().play().timeline;
            if played.len() < shown.len() {
                played.play_out_within(MOST_PLAYED);
            }
            assert_eq!(ending(&played), ending(&shown), "{case}");
            dropped += 1;
        }
    }
}

#[test]
fn a_challenge_has_a_tray_and_a_cut_from_it_wins_as_one_fault() {
    let mut page = State::new(Lang::En, true);
    page.send(crate::page::sections::learn::LearnMessage::TakeChallenge("answer-or-be-right"));
    take(&mut page, FaultSource::Tray(2));
    let events = held(&page).baseline.run.index().events().to_vec();
    let (appended, _) = events.iter().find(|(_, event)| event.verb.name == "appends").unwrap();
    aim(&mut page, "replica-a", *appended as usize);
    send(&mut page, DragMessage::Drop);
    let standing = page.run().challenge.as_ref().unwrap().standing(&page.run().look());
    assert!(standing.faults == 1 && standing.won.is_some(), "{standing:?}");
}

/// Lists the runs that one fault from the tray of `run` can give.
pub(crate) fn tray_drops(
    run: &faultline_player::player::run::Run,
) -> impl Iterator<Item = faultline_engine::Timeline> {
    let taken =
        (0..tray::faults(run).len()).filter_map(|nth| FaultSource::Tray(nth).take_from(run));
    taken.flat_map(|(fault, baseline)| {
        let spots = baseline.places(fault, 1..=baseline.run.len());
        spots.into_iter().filter_map(move |spot| baseline.struck(fault, spot))
    })
}
