//! The diagram tells the truth about every built-in script.
//!
//! A step is drawn with the messages that led to it, and a label sits on its own arrow or is left out.

use faultline_engine::catalog::{self, Setup};
use faultline_engine::explain::why::why;
use faultline_engine::words::Lang;
use faultline_engine::{Script, Until};
use faultline_kernel::Action;
use faultline_lessons::scripts::BUILT_IN;
use faultline_tiers::sweep;

use crate::scene::labels::Placer;
use crate::scene::*;

/// The timeline's viewports: under the stage, alone, and on a phone.
const PLACES: [Viewport; 3] = [
    Viewport { width: 1070.0, height: 236.0, lang: Lang::En, fit: true },
    Viewport { width: 1080.0, height: 680.0, lang: Lang::Zh, fit: true },
    Viewport { width: 390.0, height: 480.0, lang: Lang::En, fit: true },
];

fn focused(timeline: &Timeline, place: Viewport, focus: &Focus) -> Scene {
    Scene::in_sight(
        timeline,
        &Sight { focus: focus.clone(), ..Sight::up_to(timeline.position(), place) },
    )
}

/// Checks every script in every viewport: at its end, and at each stop with the steps since the previous stop in focus.
fn holds(check: impl Fn(&Timeline, &Focus, &Scene) -> Option<String>) {
    let mut failures = Vec::new();
    for script in sweep(BUILT_IN) {
        let played = Script::parse(script.text).unwrap().play();
        let mut timeline = played.timeline;
        let parts = played.stops.windows(2).map(|pair| (pair[1], Some(pair[0] + 1..pair[1] + 1)));
        for (step, part) in parts.chain([(timeline.len(), None)]) {
            timeline.seek(step);
            let focus = Focus { part, named: Vec::new() };
            for place in PLACES {
                let failure = check(&timeline, &focus, &focused(&timeline, place, &focus));
                let (id, width) = (script.id, place.width);
                failures.extend(failure.map(|it| format!("{id}, step {step}, {width} px: {it}")));
            }
        }
    }
    assert!(failures.is_empty(), "{} failures:\n{}", failures.len(), failures.join("\n"));
}

/// Tells whether a step has its place on the axis, and its message an arrow.
fn shows(timeline: &Timeline, scene: &Scene, step: usize) -> bool {
    let has_arrow = scene.arrows.iter().any(|arrow| arrow.step == step);
    scene.track.has(step) && has_arrow == timeline.index().arrival(step).is_some()
}

#[test]
fn a_step_is_drawn_or_a_repeat_or_visibly_folded_for_lack_of_room() {
    holds(|timeline, _, scene| {
        let is_full = scene.position > story::capacity(scene.position, scene.frame.length());
        let is_folded = |step| {
            scene
                .breaks
                .iter()
                .any(|fold| !fold.is_repeat && (fold.step - fold.hidden..fold.step).contains(&step))
        };
        let has_block = scene.blocks.iter().any(|block| block.kind == BlockKind::Repeat);
        let is_counted =
            |step| has_block && scene.track.repeats.has(step) && !timeline.index().is_news(step);
        let lost = (0..=scene.position).find(|step| match shows(timeline, scene, *step) {
            true => is_folded(*step),
            false => !(is_counted(*step) || is_full && is_folded(*step)),
        });
        lost.map(|step| format!("step {step}"))
    });
}

#[test]
fn an_arrow_starts_at_its_drawn_cause() {
    holds(|timeline, _, scene| {
        let wrong = scene.arrows.iter().find(|arrow| {
            let sent = timeline.index().messages()[arrow.number as usize].sent as usize;
            let causes = timeline.index().causes(arrow.step);
            !scene.ticks.iter().any(|tick| (tick.step, tick.x) == (sent, arrow.route.start.0))
                || !causes.into_iter().all(|cause| shows(timeline, scene, cause))
        });
        wrong.map(|arrow| arrow.name.clone())
    });
}

#[test]
fn a_part_shows_its_news_and_every_kind_of_its_events() {
    holds(|timeline, focus, scene| {
        let (index, part) = (timeline.index(), focus.part.clone()?);
        let events = index.events_between(part.start, part.end - 1);
        let unseen = events.iter().filter(|(_, event)| {
            let mut same =
                events.iter().filter(|(_, it)| (it.node, it.verb) == (event.node, event.verb));
            !same.any(|(step, _)| shows(timeline, scene, *step as usize))
        });
        let news = part.filter(|step| index.is_news(*step) && !shows(timeline, scene, *step));
        news.chain(unseen.map(|(step, _)| *step as usize)).next().map(|step| format!("step {step}"))
    });
}

#[test]
fn what_why_names_is_drawn() {
    for script in sweep(BUILT_IN) {
        let mut timeline = Script::parse(script.text).unwrap().play().timeline;
        let Some((law, step)) = timeline.index().breaks().first().copied() else { continue };
        timeline.seek(step as usize);
        let Some(account) = why(&timeline, law) else { continue };
        let named = account.links.iter().map(|link| link.step as usize).collect();
        let focus = Focus { part: None, named };
        for place in PLACES {
            let scene = focused(&timeline, place, &focus);
            assert!(
                focus.named.iter().all(|step| shows(&timeline, &scene, *step)),
                "{}",
                script.id
            );
        }
    }
}

#[test]
fn no_two_arrows_lie_on_one_line() {
    holds(|_, _, scene| {
        scene.arrows.iter().enumerate().find_map(|(nth, arrow)| {
            let other =
                scene.arrows[..nth].iter().find(|it| it.route.distance(&arrow.route) < 1.3)?;
            Some(format!("steps {} and {}", other.step, arrow.step))
        })
    });
}

#[test]
fn a_label_is_centred_on_its_own_arrow_or_touches_no_other() {
    holds(|_, _, scene| {
        let arrows = scene.arrows.iter().map(|it| (it.route, &it.label));
        let all = arrows.chain(
            scene.flights.iter().filter(|flight| flight.is_drawn).map(|it| (it.route, &it.label)),
        );
        let points = |route: Route| (0..=16).map(|n| route.at(f64::from(n) / 16.0)).collect();
        let lines: Vec<Vec<_>> = all.clone().map(|(route, _)| points(route)).collect();
        all.enumerate().find_map(|(own, (route, label))| {
            let label = label.as_ref()?;
            let touches = |nth: &usize| {
                lines[*nth].windows(2).any(|it| {
                    label.room.grown(if *nth == own { 6.0 } else { 0.0 }).is_crossed(it[0], it[1])
                })
            };
            let (x, y) = label.room.centre();
            let is_centred = route.is_loop() || (route.x_at(y) - x).abs() < 0.5;
            (!is_centred && (0..lines.len()).filter(touches).ne([own])).then(|| label.text.clone())
        })
    });
}

#[test]
fn a_strip_names_the_damage_and_every_kind_of_fault() {
    let mut nameless = Vec::new();
    for script in sweep(BUILT_IN) {
        let timeline = Script::parse(script.text).unwrap().play().timeline;
        for (width, lang) in [(390.0, Lang::En), (390.0, Lang::Zh), (1014.0, Lang::En)] {
            let scene = Scene::of(&timeline, &Viewport { width, height: 52.0, lang, fit: true });
            let is_named =
                |kind| scene.marks.iter().any(|mark| mark.kind == kind && mark.label.is_some());
            let log = timeline.branch().log().iter();
            let kinds = log.filter_map(|entry| match entry.step.action {
                Action::Crash { .. } | Action::CrashSending { .. } => Some(MarkKind::Crash),
                Action::Pause(_) => Some(MarkKind::Pause),
                Action::Cut(..) => Some(MarkKind::Link),
                Action::Jump(..) | Action::Skew(..) => Some(MarkKind::Clock),
                Action::Drop(_) | Action::Delay(..) | Action::Duplicate(_) => {
                    Some(MarkKind::Message)
                }
                _ => None,
            });
            let faults = kinds.filter(|kind| !is_named(*kind)).map(|kind| format!("{kind:?}"));
            let damage = scene.flags.iter().filter(|flag| flag.label.is_none());
            let missing = faults.chain(damage.map(|flag| flag.name.clone()));
            nameless.extend(missing.map(|what| format!("{}, {width} px: {what}", script.id)));

            let labels = scene.marks.iter().map(|mark| &mark.label);
            let mut placer = Placer::default();
            for label in labels.chain(scene.flags.iter().map(|flag| &flag.label)).flatten() {
                assert!(
                    placer.first_free([label.clone()]).is_some(),
                    "{}: {}",
                    script.id,
                    label.text
                );
            }
        }
    }
    assert!(nameless.is_empty(), "{}", nameless.join("\n"));
}

/// Plays the usual work of a protocol's arena, without faults.
fn undisturbed(entry: &'static catalog::Entry) -> Timeline {
    let text = format!("run {}/{}\n{}", entry.arena.id, entry.id, entry.arena.trials.script);
    let mut timeline = Script::parse(&text).unwrap().timeline();
    let _ = timeline.play(Until::Steps(300));
    timeline
}

#[test]
fn correct_work_is_never_red() {
    let mut red = Vec::new();
    for entry in sweep(catalog::all().filter(|entry| !entry.knobs.run_programs())) {
        let timeline = undisturbed(entry);
        // Some protocols are wrong without any fault.
        if timeline.index().breaks().is_empty() {
            let scene = Scene::beside(&timeline, &PLACES[0], &Scale::of(&[&timeline]));
            assert!(!scene.arrows.is_empty() && scene.marks.iter().all(|mark| !mark.is_wrong));
            let bars = scene.bars.iter().filter(|bar| bar.kind == BarKind::Doubt);
            red.extend(bars.map(|bar| (entry.id, bar.name.clone())));
        }
    }
    assert_eq!(red, []);
}

#[test]
fn two_phase_commit_is_labelled_under_the_stage() {
    let script = "run commit/two-phase\nat 0s submit transfer 7\nplay until quiet";
    let timeline = Script::parse(script).unwrap().play().timeline;
    let scene = Scene::of(&timeline, &Viewport { width: 1440.0, height: 240.0, ..PLACES[0] });
    for (wire, labels) in [("PREPARE", 2), ("YES", 2), ("COMMIT", 2), ("ACK", 2)] {
        let labelled =
            scene.arrows.iter().filter(|it| it.text.starts_with(wire) && it.label.is_some());
        assert_eq!(labelled.count(), labels, "{wire}");
    }
    let mut words = scene.marks.iter().filter_map(|mark| mark.label.as_ref());
    assert!(words.any(|label| label.text == "commits (on disk)"));
    let decision = scene.arrows.iter().find(|arrow| arrow.text.starts_with("COMMIT")).unwrap().sent;
    let first_vote = scene.arrows.iter().find(|arrow| arrow.text.starts_with("YES")).unwrap().step;
    assert!(timeline.index().causes(decision).contains(&first_vote));
}

#[test]
fn the_drawing_fills_its_place_and_dragging_finds_every_step() {
    let mut timeline =
        Timeline::new(Setup::of(catalog::find("agree", "raft").unwrap()), Vec::new());
    timeline.play(Until::Steps(200)).unwrap();
    for (width, height) in [(390.0, 48.0), (960.0, 70.0), (1440.0, 90.0), (1440.0, 236.0)] {
        let place = Viewport { width, height, ..PLACES[0] };
        timeline.seek(0);
        let grabbed = Scene::of(&timeline, &place);
        for step in 0..=timeline.len() {
            timeline.seek(step);
            let scene = Scene::of(&timeline, &place);
            assert_eq!((scene.frame.width, scene.frame.height), (width, height));
            assert_eq!(grabbed.step_at(scene.frame.playhead).round() as usize, step);
            assert!(height > Frame::STRIP || scene.arrows.is_empty());
        }
    }
}
