//! Tests that machines keep their positions on the stage.

use faultline_arenas::Role;
use faultline_engine::Instruction;
use faultline_engine::words::Lang;
use faultline_kernel::{Action, NodeId};
use faultline_lessons::{LessonState, with_recipes};
use faultline_pictures::scene::labels::Rect;
use faultline_pictures::stage::Delivery;
use faultline_player::base::message::PageMessage;
use faultline_player::player::PlayerMessage;
use faultline_player::player::free_play::moves::FreePlayMessage;
use faultline_player::player::run::Run;
use faultline_player::player::stage::StageViewProps;
use faultline_player::player::stage::motion::Motion;
use faultline_tiers::sweep;

use crate::page::shell::state::State;

pub(super) const DESKTOP: (i32, i32) = (1069, 489);
/// The stage's sizes on a phone: at a lesson's cover, and above a question.
pub(super) const PHONE: [(i32, i32); 2] = [(390, 510), (390, 350)];

pub(super) fn props(run: &Run, size: (i32, i32)) -> StageViewProps {
    yew::props!(StageViewProps { run: run.clone(), lang: Lang::En, size, motion_ms: 0 })
}

/// Goes to a lesson's part by its number, even if that part is shown already.
pub(super) fn open_part(page: &mut State, id: &str, number: usize) {
    page.perform(&mut |page| {
        let (screen, cx) = page.run_screen_mut();
        screen.open_part(cx, id, number);
    });
}

fn cards(motion: &Motion) -> Vec<Rect> {
    motion.layout.places.iter().map(|place| place.card).collect()
}

#[test]
fn machines_keep_their_places_through_every_lesson_and_its_cure() {
    for lesson in sweep(with_recipes()) {
        let mut run = Run::of_lesson(LessonState::new(lesson.clone()).unwrap());
        let mut motion = Motion::new(&props(&run, DESKTOP));
        let (names, first) = (motion.survey.names.clone(), cards(&motion));
        while run.teach(LessonState::next_page) == Some(true) {
            run.teach(LessonState::arrive);
            motion.follow(&props(&run, DESKTOP));
            if motion.survey.names == names {
                assert_eq!(cards(&motion), first, "{}", lesson.id);
            }
        }
    }
}

#[test]
fn a_question_on_a_phone_leaves_the_machines_in_their_order() {
    for lesson in sweep(with_recipes()) {
        let run = Run::of_lesson(LessonState::new(lesson.clone()).unwrap());
        let mut motion = Motion::new(&props(&run, PHONE[0]));
        let replicas = run.look().world().nodes_as(Role::Replica);
        let [cover, question] = PHONE.map(|size| {
            motion.follow(&props(&run, size));
            let neighbours = motion.layout.places.windows(2);
            let is_above = |one: Rect, next: Rect, is_ring: bool| match is_ring {
                // Neighbours on a flat ring overlap in height.
                true => one.y + 1.0 < next.y,
                false => one.y + one.h < next.y,
            };
            neighbours
                .map(|pair| {
                    let is_ring = pair.iter().all(|place| replicas.contains(&place.node));
                    (pair[0].node, is_above(pair[0].card, pair[1].card, is_ring))
                })
                .collect::<Vec<_>>()
        });
        assert_eq!(cover, question, "{}", lesson.id);
    }
}

#[test]
fn no_card_moves_at_a_deposit_or_a_crash() {
    for size in [DESKTOP, PHONE[0]] {
        let mut state = State::new(Lang::En, true);
        state.send(FreePlayMessage::OpenProtocol("agree/raft".into()));
        let mut motion = Motion::new(&props(state.run(), size));
        let first = cards(&motion);
        let deposits = [0, 2, 2, 1, 0].map(FreePlayMessage::Request).map(PlayerMessage::FreePlay);
        let crash = Instruction::Do(Action::Crash { node: NodeId(1), keep: 0 });
        for message in deposits.into_iter().chain([PlayerMessage::Give(vec![crash], None)]) {
            (0..20).for_each(|_| state.send(PlayerMessage::Step));
            state.send(message);
            motion.follow(&props(state.run(), size));
            assert_eq!(cards(&motion), first, "{size:?}, step {}", motion.now.moment.step);
        }
    }
}

#[test]
fn cards_take_their_shapes_again_after_a_smaller_stage() {
    for lesson in sweep(with_recipes()) {
        let run = Run::of_lesson(LessonState::new(lesson.clone()).unwrap());
        let mut motion = Motion::new(&props(&run, DESKTOP));
        let first = cards(&motion);
        for size in [(DESKTOP.0, 240), DESKTOP] {
            motion.follow(&props(&run, size));
        }
        assert_eq!(cards(&motion), first, "{}", lesson.id);
    }
}

#[test]
fn a_veil_hides_the_promises_that_are_on_their_way() {
    let mut state = State::new(Lang::En, true);
    state.send(PageMessage::Follow("learn/how-paxos-works/proposer".into()));
    let own = state.run().lesson_state().unwrap().viewpoint().unwrap();
    let motion = Motion::new(&props(state.run(), DESKTOP));
    let incoming = motion.now.envelopes.iter().filter(|envelope| envelope.at.to == own);
    assert_eq!(Vec::from_iter(incoming.map(|envelope| envelope.delivery)), [Delivery::Unread]);
}
