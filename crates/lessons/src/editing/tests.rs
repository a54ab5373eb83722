use faultline_engine::script::{Owner, Show};
use faultline_engine::words::Lang;
use faultline_tiers::{by_tier, sweep};
use rand::seq::IndexedRandom;
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;

use super::{Edit, EditedLesson, Field, Refusal};
use crate::{text, with_recipes};

const TALK: &str = "title Charged twice
run lock/redis
set fencing off
replay faults
at 0s submit order 42

play until worker-a acquires
say[lock] worker-a has the lock.
zh worker-a 拿到了锁。
ask charges

# The pause of 3 March.
pause worker-a 40s # measured
play until quiet
say Alice has paid twice.

cure set fencing on
play until quiet
say The bank refuses the older token.";

/// Texts that mean something else to the parser, or nothing.
const AWKWARD: [&str; 14] = [
    "",
    " \n ",
    "# no comment",
    "#2 comes first",
    ": = , ;",
    "…",
    "charges",
    "[named] zh 你好",
    "One. Two!",
    "first\nprogram\nthen run lock/none\n```\nzh 二",
    "a\u{2028}crash bank\rcure set fencing on",
    "  play until quiet\t",
    "<b>x</b> & `code`",
    "-> 5 s",
];

const FIELDS: [Field; 9] = [
    Field::Title,
    Field::Sentence,
    Field::Text,
    Field::Note(0),
    Field::Note(1),
    Field::Premise,
    Field::Question,
    Field::Choice(1),
    Field::Reason,
];

fn read(source: &str) -> EditedLesson {
    EditedLesson::read(source).unwrap()
}

#[track_caller]
fn edited(lesson: &EditedLesson, part: usize, edit: Edit) -> EditedLesson {
    lesson.edit(part, &edit, Lang::En).unwrap()
}

fn typing(field: Field, text: &str) -> Edit {
    Edit::Type(field, text.into())
}

fn steps(lesson: &EditedLesson) -> Vec<usize> {
    lesson.played().unwrap().pages.iter().map(|page| page.step).collect()
}

/// Returns what the projector shows as a part's sentence.
fn projected(lesson: &EditedLesson, part: usize, lang: Lang) -> String {
    let mut played = lesson.played().unwrap();
    played.turn_to(part + 1);
    Field::Sentence.tidy(played.key(lang, false))
}

#[test]
fn the_statements_of_every_built_in_lesson_belong_to_the_parts_that_the_parser_makes() {
    for lesson in with_recipes() {
        let lesson = read(&lesson.source);
        for (at, part) in lesson.parts().iter().enumerate() {
            let question = part.question.clone().unwrap_or_default();
            let texts =
                [&part.text, &part.slide, &part.exercise, &question.premise, &question.reason];
            let count = |words: &[&str]| lesson.find(at, words).len();
            assert_eq!(
                ["say", "slide", "try", "given", "because"].map(|word| count(&[word])),
                texts.map(|text| usize::from(!text.is_empty())),
                "{}",
                part.text.own
            );
            assert_eq!(
                (count(&["note"]), count(&["choice", "right"])),
                (part.notes.len(), question.choices.len())
            );
        }
        assert!(lesson.statements.iter().all(|one| one.owner != Owner::Part(lesson.parts().len())));
    }
}

#[test]
fn in_every_built_in_lesson_a_sentence_changes_only_its_own_lines() {
    for built_in in sweep(with_recipes()) {
        let lesson = read(&built_in.source);
        assert_eq!(lesson.source(), built_in.source);
        for (part, lang) in (0..lesson.parts().len()).zip(Lang::ALL.into_iter().cycle()) {
            let edit =
                |text: &str| lesson.edit(part, &typing(Field::Sentence, text), lang).unwrap();
            assert_eq!(edit(&lesson.text(part, Field::Sentence, lang)), lesson);
            let Some(slide) = lesson.find(part, &["slide"]).pop() else { continue };
            let (lines, line) = match lang {
                Lang::En => (slide.own.clone(), "slide Ours.\n"),
                Lang::Zh => (slide.translated[0].1.clone(), "zh Ours.\n"),
            };
            let mut expected = lesson.source().to_owned();
            expected.replace_range(lines, line);
            assert_eq!(edit("Ours.").source(), expected);
        }
    }
}

#[test]
fn the_projector_shows_the_sentence_as_it_was_typed() {
    let typed = "It wakes. It charges again.";
    for lines in ["say Old.", "say Old.\nslide Older.", "say Old.\n\n  Behind More.", "note Only."]
    {
        let lesson = read(&format!("task Watch.\nrun lock/redis\n{lines}"));
        let lesson = edited(&lesson, 0, typing(Field::Sentence, typed));
        assert_eq!(projected(&lesson, 0, Lang::En), typed);
        assert_eq!(lesson.source().contains("Behind More."), lines.contains("Behind More."));
    }
    let chinese = read(TALK).edit(0, &typing(Field::Sentence, "锁在手。"), Lang::Zh).unwrap();
    assert_eq!(chinese.source(), TALK.replace("worker-a 拿到了锁。", "锁在手。"));
}

#[test]
fn whatever_is_typed_stays_text() {
    let asking = edited(&read(TALK), 0, Edit::WriteChoices);
    let indented = read(&format!("  {}", asking.source().replace('\n', "\r\n  ")));
    for (lesson, fields) in [
        (asking, &FIELDS[1..]),
        (indented, &FIELDS[1..]),
        (read(TALK), &[Field::Question]),
        (read(&text::script("Rules", "Ask.")), &[Field::Text, Field::Note(0)]),
    ] {
        for (field, typed) in fields.iter().flat_map(|field| AWKWARD.map(|typed| (*field, typed))) {
            let field = if field == Field::Note(1) { Field::Note(0) } else { field };
            let typed_in = edited(&lesson, 0, typing(field, typed));
            assert_eq!(typed_in.text(0, field, Lang::En), field.tidy(typed), "{field:?}");
            assert_eq!(typed_in.lesson.script.moves, lesson.lesson.script.moves);
        }
    }
}

#[test]
fn a_slide_moves_between_its_neighbours_and_comes_back_to_the_same_script() {
    let talk = read(TALK);
    let [first, second, third] = steps(&talk)[..] else { panic!("three parts") };
    let later = edited(&talk, 0, Edit::Step(first + 3));
    assert_eq!(steps(&later), [first + 3, second, third]);
    assert!(later.source().contains("pause worker-a 40s # measured\nplay 2 steps\nsay[lock]"));
    assert!(later.source().contains("# The pause of 3 March."));
    assert_eq!(later.edit(1, &Edit::Step(first + 2), Lang::En), Err(Refusal::Breaks));

    let earlier = edited(&talk, 0, Edit::Step(first - 1));
    assert_eq!(edited(&earlier, 0, Edit::Step(first)).source(), TALK);
    // The cure's steps include the pause that it replays.
    assert_eq!(steps(&edited(&talk, 2, Edit::Step(first + 2))), [first, second, first + 2]);
}

#[test]
#[ignore = "thorough"]
fn each_slide_of_every_built_in_lesson_can_move_a_step_either_way() {
    for built_in in sweep(with_recipes()) {
        let lesson = read(&built_in.source);
        let played = lesson.played().unwrap();
        for part in 0..lesson.parts().len() {
            let (here, open) = (played.pages[part].step, played.steps_open_to(part));
            for step in [here.wrapping_sub(1), here + 1].into_iter().filter(|to| open.contains(to))
            {
                let moved = lesson.edit(part, &Edit::Step(step), Lang::En);
                let reached = moved.map(|moved| steps(&moved)[part]);
                assert_eq!(reached, Ok(step), "{}, part {part}", built_in.id);
            }
        }
    }
}

#[test]
fn a_computed_question_is_reworded_and_then_becomes_ones_own() {
    let mut talk = edited(&read(TALK), 0, typing(Field::Question, "How often do we charge?"));
    assert!(talk.source().contains("\nask charges How often do we charge?\n"));
    let computed = talk.facts(0, Lang::En).unwrap();
    talk = edited(&talk, 0, Edit::WriteChoices);
    assert_eq!(talk.facts(0, Lang::En).unwrap().right, computed.right);
    assert!(talk.source().contains("\nright twice\n"), "{}", talk.source());
    for edit in [Edit::MarkRight(computed.right[0], false), Edit::MarkRight(0, true)] {
        talk = edited(&talk, 0, edit);
    }
    assert_eq!(talk.facts(0, Lang::En).unwrap().right, [0]);
}

#[test]
fn a_slide_after_a_question_keeps_its_answer_and_an_added_question_has_its_own_screen() {
    let talk = edited(&read(TALK), 0, Edit::AddText);
    let facts = talk.facts(1, Lang::En).unwrap();
    assert_eq!((facts.show, &*facts.answer.unwrap().truth), (Show::Text, "twice"));

    let mut played = edited(&edited(&read(TALK), 0, Edit::RemoveQuestion), 0, Edit::AddQuestion)
        .played()
        .unwrap();
    played.turn_to(1);
    assert!(played.asks_apart());
}

#[test]
fn the_last_slide_of_the_first_run_stays() {
    let mut talk = edited(&read(TALK), 1, Edit::RemoveSlide);
    talk = edited(&talk, 0, Edit::RemoveSlide);
    assert_eq!(talk.edit(0, &Edit::RemoveQuestion, Lang::En), Err(Refusal::LastSlide));
    let long = "word ".repeat(60_000);
    assert_eq!(talk.edit(1, &typing(Field::Text, &long), Lang::En), Err(Refusal::TooLong));
}

fn random_edit(rng: &mut Pcg32, lesson: &EditedLesson, part: usize) -> Edit {
    let (nth, facts) = (rng.random_range(0..3), lesson.facts(part, Lang::En).unwrap());
    let only = Show::Only(facts.machines[0].0.clone());
    let shows = [Show::Stage, Show::Timeline, Show::Why, Show::Text, only];
    let (field, typed) = (*FIELDS.choose(rng).unwrap(), AWKWARD.choose(rng).unwrap());
    match rng.random_range(0..17) {
        0 => Edit::Show(shows.choose(rng).unwrap().clone()),
        1 => Edit::AddSlide,
        2 => Edit::AddText,
        3 => Edit::AddQuestion,
        4 => Edit::RemoveSlide,
        5 => Edit::RemoveQuestion,
        6 => Edit::AddChoice,
        7 => Edit::RemoveChoice(nth),
        8 => Edit::MarkRight(nth, rng.random_bool(0.5)),
        9 => Edit::WriteChoices,
        10 => Edit::ShowDefault,
        11..=13 => Edit::Step(rng.random_range(facts.steps)),
        _ => typing(field, typed),
    }
}

#[test]
fn any_sequence_of_edits_leaves_a_lesson_that_plays_the_same_runs_and_has_its_comments() {
    let comments = |lesson: &EditedLesson| {
        Vec::from_iter(
            lesson.source().lines().filter(|line| line.starts_with('#')).map(String::from),
        )
    };
    let ends = |lesson: &EditedLesson| {
        Vec::from_iter(
            lesson.played().unwrap().rehearsals.iter().map(|run| run.timeline().fingerprint()),
        )
    };
    let built_in = with_recipes().take(by_tier(0, usize::MAX));
    let sources = built_in.map(|lesson| &*lesson.source).chain([TALK]);
    let (mut tried, mut made) = (0, 0);
    for (seed, source) in (0..).zip(sources) {
        let (mut rng, mut lesson) = (Pcg32::seed_from_u64(seed), read(source));
        let before = (comments(&lesson), ends(&lesson), lesson.lesson.fix_it().is_some());
        for _ in 0..by_tier(25, 10) {
            let part = rng.random_range(0..lesson.parts().len());
            let edit = random_edit(&mut rng, &lesson, part);
            tried += 1;
            let Ok(next) = lesson.edit(part, &edit, *Lang::ALL.choose(&mut rng).unwrap()) else {
                continue;
            };
            (lesson, made) = (next, made + 1);
            let after = (comments(&lesson), ends(&lesson), lesson.lesson.fix_it().is_some());
            assert_eq!(after, before, "seed {seed}, {edit:?}");
            let mut played = lesson.played().unwrap();
            while played.next_page() {
                played.enter_page(true);
            }
        }
    }
    assert!(made * 2 > tried, "only {made} of {tried} edits were made");
}
