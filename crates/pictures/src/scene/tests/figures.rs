//! Tests of what the timelines of the classic failures show.

use faultline_engine::Script;
use faultline_engine::words::Lang;

use super::legibility;
use crate::key_moments::{KeyMoment, first_difference};
use crate::scene::*;

pub(super) const EXPIRY: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\nwhen worker-a acquires pause worker-a 40s";
pub(super) const BLOCKED: &str =
    "run commit/two-phase\nat 0s submit transfer 7\nwhen bank-south promises crash transfers";

pub(super) fn played(script: &str) -> Timeline {
    Script::parse(&format!("{script}\nplay until quiet")).unwrap().play().timeline
}

/// Shows a whole run at the size that the Playground has in a window of 1440×900.
fn sight(run: &Timeline) -> Sight {
    Sight::up_to(run.len(), Viewport::enlarged((1095.0, 690.0), Lang::En).0)
}

fn figure(script: &str) -> Scene {
    let run = played(script);
    Scene::in_sight(&run, &sight(&run))
}

#[track_caller]
pub(super) fn says(scene: &Scene, wanted: &[&str]) {
    let texts: Vec<_> = legibility::texts(scene).into_iter().map(|(text, _)| text).collect();
    assert!(wanted.iter().all(|text| texts.contains(text)), "{texts:?}");
}

pub(super) fn lanes(scene: &Scene) -> Vec<&str> {
    scene.frame.lanes().map(|node| scene.lanes[node.index()].name.as_str()).collect()
}

#[test]
fn an_expired_lock_is_told_in_seven_moments() {
    let scene = figure(EXPIRY);
    let titles: Vec<_> = scene.badges.iter().map(|badge| &badge.title).collect();
    assert_eq!(
        titles,
        ["Acquires", "Paused", "Expires", "Two holders", "Charges", "Awake", "Order charged twice"]
    );
    assert_eq!(lanes(&scene), ["gateway", "redis", "worker-a", "worker-b", "bank"]);
    says(&scene, &["paused for 40 s", "lock? → no ×3", "alice −100.00"]);
}

#[test]
fn retries_leave_most_of_a_blocked_commit_to_its_cause() {
    let scene = figure(BLOCKED);
    let repeats: Vec<_> =
        scene.blocks.iter().filter(|block| block.kind == BlockKind::Repeat).collect();
    assert!(
        repeats.len() == 3 && repeats.iter().all(|block| block.area.w < 0.4 * scene.frame.length())
    );
    says(&scene, &["PREPARE", "YES", "crashed", "in doubt"]);
    assert!(!lanes(&scene).contains(&"auditor"));
}

#[test]
fn in_a_long_run_a_broadcast_shares_a_label_until_it_is_zoomed() {
    let run = played(
        "run commit/two-phase\nset transfers 2\nat 0s submit transfer 7\nat 1s submit transfer 8\nwhen bank-south promises crash transfers 4s",
    );
    let labels = |zoom| {
        let scene = Scene::in_sight(&run, &Sight { zoom, ..sight(&run) });
        let first = scene.arrows.iter().filter(|arrow| arrow.text.starts_with("PREPARE")).take(2);
        first.filter(|arrow| arrow.label.is_some()).count()
    };
    assert_eq!([Zoom::Whole, Zoom::Shares(0.0, 0.4)].map(labels), [1, 2]);
}

#[test]
fn zooming_keeps_its_point_and_opens_repeats() {
    let run = played(BLOCKED);
    let (whole, zoomed) =
        (figure(BLOCKED), |zoom| Scene::in_sight(&run, &Sight { zoom, ..sight(&run) }));
    let near = zoomed(whole.zoomed(2.0, whole.x(2), whole.x(2)));
    assert!((near.x(2) - whole.x(2)).abs() < 0.01);
    let inside = zoomed(Zoom::Steps(20.0, 40.0));
    assert!((20..40).all(|step| inside.track.has(step) && !whole.track.has(step)));
    assert_eq!(near.zoomed(0.5, 300.0, 300.0), Zoom::Whole);
}

#[test]
fn bars_show_a_pre_commit_a_row_lock_and_who_waits_for_it() {
    says(
        &figure("run commit/three-phase\nat 0s submit transfer 7"),
        &["in doubt", "pre-committed"],
    );
    let wallet = figure("run wallet/for-update\nat 0s submit payment 1\nat 200ms submit payment 2");
    let bars: Vec<_> =
        wallet.bars.iter().filter(|bar| bar.lane == NodeId(1)).map(|bar| &bar.name).collect();
    assert_eq!(bars, ["waits for app-a", "holds the lock on accounts #1"]);
    assert_eq!(lanes(&wallet), ["app-a", "database", "app-b"]);
}

#[test]
fn a_lost_answer_is_named_on_its_arrow() {
    let lost = "run checkout/webhooks\nset payment at-once\nat 0s submit order 42\nwhen shop-b answers drop shop-b -> provider";
    says(&figure(lost), &["“200” lost"]);
}

#[test]
fn nothing_is_drawn_or_said_of_steps_that_are_not_told() {
    let run = played(EXPIRY);
    let scene = Scene::in_sight(&run, &Sight { last_step: 8, ..sight(&run) });
    assert!(scene.arrows.iter().all(|arrow| arrow.step <= 8) && scene.flags.is_empty());
    assert_eq!((scene.badges.len(), scene.x(8)), (2, figure(EXPIRY).x(8)));
    assert!(scene.blocks.iter().map(|block| &block.name).eq(["worker-a: paused, 10 s so far"]));
}

#[test]
fn with_fencing_the_run_first_differs_at_the_second_charge() {
    let (broken, cured) = (played(EXPIRY), played(&EXPIRY.replace("fencing off", "fencing on")));
    assert_eq!(first_difference([(&broken, broken.len()), (&cured, cured.len())]), [Some(40); 2]);
    assert_eq!(first_difference([(&cured, cured.len()); 2]), [None; 2]);
    assert_eq!(KeyMoment::at(&cured, 40).unwrap().title(&cured, Lang::En), "Refuses");
    let [above, below] = Scene::compared(&broken, &cured, &sight(&cured));
    assert!([4, 5, 40].into_iter().all(|step| above.x(step) == below.x(step)));
}

#[test]
fn a_comparison_keeps_my_order_of_lanes_and_numbers_over_their_lines() {
    let [mine, rival] = [BLOCKED, &BLOCKED.replace("two-phase", "three-phase")].map(played);
    for scene in Scene::compared(&rival, &mine, &sight(&mine)) {
        assert_eq!(lanes(&scene), lanes(&figure(BLOCKED)));
        assert!(scene.badges.iter().all(|badge| (badge.at.0 - badge.target.0).abs() < 22.0));
    }
}

#[test]
fn lanes_have_one_order_however_far_a_run_gets_and_name_the_coordinator() {
    let run = played(BLOCKED);
    for run in [run.until(2), run] {
        let scene = Scene::in_sight(&run, &sight(&run));
        assert_eq!(lanes(&scene), ["gateway", "bank-north", "coordinator", "bank-south"]);
        assert_eq!(scene.lanes[1].role, "", "the name says it already");
    }
}

#[test]
fn a_bank_that_nothing_reaches_has_a_lane() {
    let scene = figure(
        "run commit/debit-credit\nat 0s submit transfer 7\nwhen bank-north applies crash transfers",
    );
    assert!(lanes(&scene).contains(&"bank-south"));
}

#[test]
fn a_phone_keeps_the_deciding_titles_and_each_number_on_its_line() {
    let (run, (phone, _)) = (played(EXPIRY), Viewport::enlarged((390.0, 340.0), Lang::En));
    let scene = Scene::in_sight(&run, &Sight::up_to(run.len(), phone));
    says(&scene, &["4 Two holders", "Order charged twice"]);
    assert!(scene.badges.iter().all(|badge| (badge.at.0 - badge.target.0).abs() < 9.5));
}

#[test]
fn quiet_clients_leave_their_height_to_the_replicas() {
    let script = faultline_lessons::scripts::find("committed-almost").unwrap().text;
    let run = Script::parse(script).unwrap().play().timeline;
    let frame = Scene::in_sight(&run, &sight(&run)).frame;
    assert!(frame.height_of(NodeId(0)) < frame.lane / 2.0);
}
