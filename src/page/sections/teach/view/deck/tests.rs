use faultline_lessons::{find, text, with_recipes};
use faultline_player::widgets::written;

use super::save::file_stem;
use super::*;

const TALK: &str = "title Why we charged twice
run lock/redis
set fencing off
at 0s submit order 42
when worker-a acquires pause worker-a 40s

play until worker-a acquires
say worker-a takes the lock.
note Ask who has seen this.
ask Who holds the lock after 30 s?
right Nobody
choice Still worker-a

play until worker-b acquires
say The lease has ended.
show only worker-b

play until quiet
say It charges again.
show timeline
say The line to blame.
show code
say Why it happened.
show why
say What we will do.
show text

cure set fencing on
play until quiet
say A token stops it.
";

fn slides(script: &str) -> Vec<Rc<LessonSlide>> {
    slides_of(&Arc::new(Lesson::new("", script.to_owned()).unwrap()), Lang::En).unwrap()
}

fn markup(slide: &Rc<LessonSlide>, has_words: bool) -> String {
    written::<SlideView>(SlideViewProps { slide: Rc::clone(slide), has_words })
}

/// Lists the lines of text that a slide draws, each with its y coordinate.
fn lines(slide: &Rc<LessonSlide>, has_words: bool) -> Vec<(String, f64)> {
    let markup = markup(slide, has_words);
    let drawing = roxmltree::Document::parse(&markup).unwrap();
    let line = |text: roxmltree::Node| {
        let pieces =
            text.descendants().filter(|node| node.is_text()).filter_map(|node| node.text());
        (pieces.collect(), text.attribute("y").map_or(0.0, |y| y.parse().unwrap()))
    };
    drawing.descendants().filter(|node| node.has_tag_name("text")).map(line).collect()
}

fn words(slide: &Rc<LessonSlide>, has_words: bool) -> String {
    lines(slide, has_words).into_iter().map(|(line, _)| line).collect::<Vec<_>>().join(" ")
}

#[test]
fn each_slide_of_a_talk_has_its_picture_and_its_words() {
    let expected: [&[&str]; 8] = [
        &["worker-a takes the lock.", "redis"],
        &["Who holds the lock after 30 s?", "Nobody", "Still worker-a"],
        &["✓ Nobody", "The lease has ended.", "What worker-b has seen", "unknown"],
        &["It charges again.", "paused"],
        &["The line to blame.", "bank.charge", "charged twice"],
        &["Why it happened.", "charged twice"],
        &["Why we charged twice", "What we will do."],
        &["Before", "Order 42 charged twice", "Order 42 charged once", "A token stops it."],
    ];
    let slides = slides(TALK);
    assert_eq!(slides.len(), expected.len());
    for (slide, expected) in slides.iter().zip(expected) {
        let words = words(slide, true);
        assert!(expected.iter().all(|text| words.contains(text)), "{expected:?} in {words}");
    }
    assert!(markup(&slides[5], true).contains("diagram-headline"));
    assert_eq!(slides[0].notes, [(NOTE, "Ask who has seen this.".to_owned())]);
    assert!(!words(&slides[0], false).contains("takes the lock"));
}

#[test]
fn a_new_sentence_keeps_every_picture_and_another_step_changes_its_own() {
    let changed = |script: String| -> Vec<usize> {
        let (before, after) = (slides(TALK), slides(&script));
        (0..before.len()).filter(|nth| before[*nth].picture != after[*nth].picture).collect()
    };
    assert!(
        changed(TALK.replace("takes the lock.", "and worker-b race.\n  Two lines.")).is_empty()
    );
    assert_eq!(changed(TALK.replace("show timeline", "show stage")), [3]);
    assert!(changed(TALK.replace("until worker-b acquires", "until bank charges")).contains(&2));
    assert_eq!(changed(TALK.replace("40s", "50s")).len(), 7);
    assert_eq!(changed(TALK.replace("fencing off", "fencing off\nname alice buyer")).len(), 7);
}

#[test]
fn a_long_text_shrinks_to_its_slide_and_stays_text() {
    let address = format!("https://example.com/{}", "x".repeat(200));
    let long =
        format!("{}<b>&amp; `a <i>` and one `\n{address}", "One of many lines.\n".repeat(20));
    let slide = &slides(&text::script("Our day", &long))[0];
    let lines = lines(slide, true);
    assert!(lines.iter().all(|(_, y)| *y < 700.0), "{lines:?}");
    assert!(lines.iter().any(|(line, _)| line == "<b>&amp; a <i> and one `"), "{lines:?}");
    assert!(lines.iter().all(|(line, _)| line.len() < address.len()));
    assert!(words(slide, true).replace(' ', "").ends_with(&address));
}

#[test]
fn a_built_in_lesson_has_its_recap_and_its_fixes() {
    let slides = slides_of(find("double-spend").unwrap(), Lang::Zh).unwrap();
    let recap = slides.iter().position(|slide| slide.kind == SlideKind::Recap).unwrap();
    assert!(markup(&slides[recap], true).contains("diagram-headline"));
    let fixes = slides[recap + 1].question.as_ref().unwrap();
    assert!(slides[recap + 1].kind == SlideKind::FixIt && fixes.choices.len() > 1);
}

#[test]
#[ignore = "thorough"]
fn no_slide_of_a_built_in_lesson_loses_a_word_of_its_sentence() {
    for (lesson, lang) in faultline_tiers::sweep(with_recipes()).zip(Lang::ALL.into_iter().cycle())
    {
        for slide in slides_of(lesson, lang).unwrap() {
            let bare = |text: &str| text.replace([' ', '`'], "");
            let drawn = bare(&words(&slide, true));
            assert!(drawn.contains(&bare(&slide.sentence)), "{}: {}", lesson.id, slide.sentence);
        }
    }
}

#[test]
fn a_title_makes_a_name_for_a_file() {
    assert_eq!(file_stem("Why we charged twice?"), "why-we-charged-twice");
    assert_eq!(file_stem("../为什么：扣了两次"), "为什么-扣了两次");
    assert_eq!(file_stem("?!"), "slides");
}
