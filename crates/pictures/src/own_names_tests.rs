//! A run in a team's own names: none of ours is left in what a reader gets, and the new ones have their room.

use std::collections::BTreeSet;
use std::rc::Rc;

use faultline_engine::catalog::{self, Entry};
use faultline_engine::own_names::{Nameable, NameableKind, OwnNames};
use faultline_engine::words::text::is_chinese;
use faultline_engine::words::{Lang, narrate, unspaced};
use faultline_engine::{Script, Timeline, Until};
use faultline_kernel::{NodeId, Span};
use faultline_lessons::drafts::FirstDraft;
use faultline_lessons::{LESSONS, scripts};
use faultline_tiers::{by_tier, sweep};

use crate::explanation::Explanation;
use crate::key_moments::KeyMoment;
use crate::scene::{Scene, Sight, Viewport};
use crate::stage::{CardDrawing, Envelope, Figure, GridDrawing, Layout, StageNeeds, StageState};

/// The number of a run's first steps whose stage and sentences are read.
const MOST_STEPS: usize = 80;

/// Lists runs of a protocol: its stories, the lessons about it, and each mistake of its draft.
fn runs(entry: &'static Entry) -> Vec<Timeline> {
    let is_of_it = |script: &Script| std::ptr::eq(script.setup.entry, entry);
    let taught = LESSONS.iter().map(|lesson| lesson.script.clone()).filter(is_of_it);
    let played = |script: Script| {
        let mut run = script.play().timeline;
        // A run may end sooner.
        _ = run.play(Until::Steps(MOST_STEPS as u32));
        run
    };
    let mut runs =
        Vec::from_iter(taught.chain(faultline_lessons::stories::scripts(entry)).map(played));
    if let Some(draft) = FirstDraft::of(entry) {
        let calm = played(Script::new(draft.setup.clone(), draft.rules.clone(), Vec::new()));
        runs.extend(
            draft.mistakes().iter().filter_map(|mistake| Some(mistake.exposed_in(&calm)?.0)),
        );
    }
    let first = catalog::Setup::of(entry).open().commands().swap_remove(0).text;
    let plain = format!("run {}/{}\nat 0s {first}", entry.arena.id, entry.id);
    runs.push(played(Script::parse(&plain).unwrap()));
    runs.truncate(by_tier(1, usize::MAX));
    runs
}

/// Names everything in a run: requests by five digits, and all else by `start` and a number.
fn rename_all(run: &mut Timeline, start: &str) {
    let (all, mut names) = (Nameable::all(&[run.setup().open()]), OwnNames::default());
    for (nth, thing) in all.iter().enumerate() {
        let start = if thing.kind == NameableKind::Request { "8812" } else { start };
        names = names.with(&all, thing, &format!("{start}{nth}")).unwrap();
    }
    run.rename(names);
}

/// Lists our names for the machines, customers and requests of a run that has no own names.
fn our_names(run: &Timeline, lang: Lang) -> Vec<String> {
    let world = run.world();
    let mut names = narrate::shown_names(lang, world);
    // Readers never see `transfers` as a name, so it is an ordinary word.
    names.extend(world.names().into_iter().filter(|name| name != "transfers"));
    let owners = world.books().accounts.into_iter().map(|account| account.owner.to_owned());
    names.extend(owners.filter(|owner| owner != "clearing"));
    let requests =
        world.commands().into_iter().filter(|command| command.text.starts_with("submit"));
    let labels = requests.map(|command| narrate::phrase(lang, &world.command_label(command.nth)));
    names.extend(labels.filter(|label| label.ends_with(|last: char| last.is_ascii_digit())));
    names
}

/// Tells whether `text` has `name` as a word of its own, and not in a key such as `balance:alice`.
fn has_name(text: &str, name: &str) -> bool {
    let text = text.to_lowercase();
    let is_latin = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    text.match_indices(name).any(|(at, _)| {
        let (before, after) = (&text[..at], &text[at + name.len()..]);
        name.starts_with(is_chinese) && name.ends_with(is_chinese)
            || !before.trim_end_matches([':', '/', '=']).ends_with(is_latin)
                && !after.starts_with(is_latin)
    })
}

/// Tells whether `text` has the order's number without its noun, as in `pay 42`.
fn has_order_number(text: &str) -> bool {
    let words = Vec::from_iter(text.split([' ', '“', '”', '`', '#']));
    words.iter().enumerate().any(|(nth, word)| {
        let is_count =
            nth > 0 && ["step", "Step", "第"].iter().any(|word| words[nth - 1].ends_with(word));
        let is_time =
            words.get(nth + 1).is_some_and(|unit| unit.starts_with(['s', 'm', '秒', '毫', '步']));
        *word == "42" && !is_count && !is_time
    })
}

fn stage_texts(run: &mut Timeline, lang: Lang, texts: &mut Vec<String>) {
    let mut survey = StageNeeds::of(run, lang);
    let layout = Layout::of(&survey.cast, (1440.0, 520.0));
    for step in (0..=run.len().min(MOST_STEPS)).chain([run.len()]) {
        run.seek(step);
        let moment = StageState::of(run, &mut survey);
        let cards = CardDrawing::all(&survey, &layout, &moment, Span::ZERO);
        let grid = GridDrawing::of(&survey, &layout, &moment);
        let spoken = cards.into_iter().map(|card| card.spoken).chain(grid.map(|grid| grid.spoken));
        for spoken in spoken {
            texts.extend(spoken.split(", ").flat_map(|part| part.split(" · ")).map(str::to_owned));
        }
        texts.extend(Envelope::placed(&layout, &moment).into_iter().map(|envelope| envelope.short));
        for shape in moment.majorities(&layout).labels {
            if let Figure::Text { text, .. } = shape.figure {
                texts.push(text);
            }
        }
    }
}

fn scene_texts(scene: &Scene, texts: &mut Vec<String>) {
    texts.extend(scene.lanes.iter().flat_map(|lane| [lane.all(), lane.role.clone()]));
    texts.extend(scene.bars.iter().map(|bar| bar.name.clone()));
    texts.extend(scene.blocks.iter().map(|block| block.name.clone()));
    texts.extend(scene.marks.iter().map(|mark| mark.name.clone()));
    texts.extend(scene.flags.iter().map(|flag| flag.name.clone()));
    texts.extend(
        scene.badges.iter().flat_map(|badge| [badge.title.clone(), badge.sentence.clone()]),
    );
    texts.extend(scene.phases.iter().map(|phase| phase.label.text.clone()));
    texts.push(scene.summary.clone());
    let mut labels = Vec::from_iter(scene.arrows.iter().map(|arrow| &arrow.label));
    labels.extend(scene.flights.iter().map(|flight| &flight.label));
    labels.extend(scene.bars.iter().map(|bar| &bar.label));
    labels.extend(scene.marks.iter().map(|mark| &mark.label));
    labels.extend(scene.flags.iter().map(|flag| &flag.label));
    labels.extend(scene.timers.iter().map(|timer| &timer.label));
    texts.extend(labels.into_iter().flatten().map(|label| label.text.clone()));
}

fn sentences(run: &mut Timeline, lang: Lang, texts: &mut Vec<String>) {
    for step in 1..=run.len().min(MOST_STEPS) {
        run.seek(step);
        let record = run.record(step).unwrap();
        let mut wires = Vec::from_iter(record.sent.iter().map(|sent| &sent.text));
        wires.extend(record.arrived.iter().map(|arrived| &arrived.text));
        wires.extend(record.unsent.iter().map(|unsent| &unsent.words.wire));
        let told = narrate::step_sentence(lang, run.world(), &record);
        texts.push(wires.iter().fold(told, |told, wire| told.replace(&format!("“{wire}”"), "“”")));
        texts.extend(narrate::caption(lang, run));
        texts.extend(KeyMoment::at(run, step).map(|moment| moment.sentence(run, lang)));
        texts.push(narrate::news_of_run(lang, run, run.broken().into_iter().map(|(law, _)| law)).0);
    }
    for node in (0..run.world().names().len() as u8).map(NodeId) {
        texts.extend(narrate::sightings(lang, run, node).1.into_iter().map(|seen| seen.text));
    }
    // An arrow has its message's wire text.
    let diagram = narrate::mermaid(lang, run, "a title").replace("<br/>", " ");
    let notes =
        diagram.lines().filter(|line| line.contains("Note over") || line.contains("participant"));
    texts.extend(notes.filter(|line| !line.contains('“')).map(str::to_owned));
}

/// Collects the texts of both pictures, of the steps, and of Why? with its figure.
fn all_texts(run: &mut Timeline, lang: Lang) -> Vec<String> {
    let mut texts = Vec::new();
    sentences(run, lang, &mut texts);
    stage_texts(run, lang, &mut texts);
    let viewport = Viewport { width: 2400.0, height: 700.0, lang, fit: true };
    scene_texts(&Scene::in_sight(run, &Sight::up_to(run.len(), viewport)), &mut texts);
    let why = Rc::new(Explanation::of_run(run, run.headline_law().map(|(law, _)| law), lang));
    texts.push(why.headline.clone());
    texts.extend(why.sentences.iter().map(|sentence| sentence.text.clone()));
    texts.extend(why.culprits.iter().map(|culprit| culprit.sentence.clone()));
    if !why.steps.is_empty() {
        scene_texts(&Scene::of_causes(run, &why, (1400.0, 500.0), lang).0, &mut texts);
    }
    texts
}

/// The roles on cards, and the label of an empty cache. They read like our names, but say what a machine is or has.
const ROLES: [&str; 7] =
    ["coordinator", "orchestrator", "your code", "协调者", "编排者", "你的代码", "无缓存"];

/// Removes the words that read like one of our names, but mean a role or a product.
fn without_other_meanings(text: &str) -> String {
    let text = if ROLES.contains(&text) { "" } else { text };
    let others = ["Redis lock", "Redis 锁", "over as coordinator", "缓存值"];
    others.iter().fold(text.into(), |text, words| text.replace(words, ""))
}

#[test]
fn none_of_our_names_is_left_in_the_pictures_and_sentences_of_any_protocol() {
    let mut left = BTreeSet::new();
    for (nth, entry) in sweep(catalog::all()).enumerate() {
        let languages = by_tier(vec![Lang::ALL[nth % 2]], Lang::ALL.into());
        let runs = runs(entry);
        for (run, &lang) in
            runs.iter().flat_map(|run| languages.iter().map(move |lang| (run, lang)))
        {
            let mut run = run.clone();
            let (ours, fingerprint) = (our_names(&run, lang), run.fingerprint());
            rename_all(&mut run, "zq");
            assert_eq!(run.fingerprint(), fingerprint);
            let texts = all_texts(&mut run, lang);
            assert!(texts.iter().any(|text| text.contains("zq0")), "{}", entry.id);
            for text in texts {
                let bare = without_other_meanings(&text);
                if let Some(name) = ours.iter().find(|name| has_name(&bare, name)) {
                    left.insert(format!("{}: “{name}” in {text}", entry.id));
                } else if ours.iter().any(|name| name.ends_with(" 42")) && has_order_number(&bare) {
                    left.insert(format!("{}: the order's number in {text}", entry.id));
                } else if run.renamed(&bare) != bare {
                    left.insert(format!("{}: not renamed, or renamed twice: {text}", entry.id));
                } else if unspaced(&text).is_some_and(|pair| pair.ends_with('z')) {
                    left.insert(format!("{}: no space before a name in {text}", entry.id));
                }
            }
        }
    }
    assert!(left.is_empty(), "{}", Vec::from_iter(left).join("\n"));
}

#[test]
fn the_longest_names_are_whole_on_a_laptop() {
    let mut cut = BTreeSet::new();
    for id in ["the-lock-that-expired", "the-half-message", "how-raft-works"] {
        let mut run = Script::parse(scripts::find(id).expect(id).text).unwrap().play().timeline;
        rename_all(&mut run, "payment-service-7f");
        let mut survey = StageNeeds::of(&run, Lang::En);
        let moment = StageState::of(&run, &mut survey);
        let layout = Layout::of(&survey.cast, (1366.0, 430.0));
        let cards = CardDrawing::all(&survey, &layout, &moment, Span::ZERO);
        let shapes = cards.iter().flat_map(|card| &card.layers).flat_map(|(_, shapes)| shapes);
        let mut texts = Vec::from_iter(shapes.filter_map(|shape| match &shape.figure {
            Figure::Text { text, .. } => Some(text.clone()),
            _ => None,
        }));
        let viewport = Viewport { width: 1000.0, height: 400.0, lang: Lang::En, fit: true };
        texts.extend(Scene::of(&run, &viewport).lanes.iter().map(|lane| lane.name.clone()));
        cut.extend(
            texts.iter().filter(|text| text.contains('…')).map(|text| format!("{id}: {text}")),
        );
    }
    assert!(cut.is_empty(), "{cut:#?}");
}
