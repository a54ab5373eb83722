//! The stage's texts in every lesson: large enough, whole, and apart.

use std::collections::BTreeSet;

use super::*;
use crate::stage::font::LEAST_PIXELS;

/// The stage's size beside a goal's lanes on a small laptop.
const LOW: Point = (1366.0, 215.0);
/// The stage's size in windows of 360x600 and 375x553, and on a phone held sideways.
const SMALL_PHONE: Point = (360.0, 314.0);
const SHORT_PHONE: Point = (375.0, 267.0);
const SIDEWAYS: Point = (459.0, 270.0);

/// Returns a text with the area from the top of its capitals to its baseline.
fn ink(shape: &Shape) -> Option<(&str, f64, Rect)> {
    let Figure::Text { text, at: (x, y), font } = &shape.figure else { return None };
    let (w, h) = (font.width(text), 0.72 * font.size);
    let before = match font.anchor {
        "middle" => w / 2.0,
        "end" => w,
        _ => 0.0,
    };
    Some((text, font.size, Rect { x: x - before, y: y - h, w, h }.grown(-0.75)))
}

#[test]
fn no_text_on_a_lessons_cards_is_small_cut_or_under_another() {
    let mut flaws = BTreeSet::new();
    for lesson in sweep(faultline_lessons::LESSONS.iter()) {
        for lang in Lang::ALL {
            let mut show = Show::of(&lesson.source, lang, DESKTOP);
            // As on the page, the same machines have room for their cured run too.
            let cured = lesson.script.cured().map(|cured| cured.play().timeline);
            if let Some(cured) =
                cured.filter(|cured| cured.world().names() == show.survey.cast.names)
            {
                show.survey.cast.include(&StageNeeds::of(&cured, lang).cast);
            }
            let moments = show.moments();
            for room in [DESKTOP, LOW, PHONE, SMALL_PHONE, SIDEWAYS] {
                show.layout = Layout::of(&show.survey.cast, room);
                let at = format!("{} at {} ({:.2})", lesson.id, room.0, show.layout.zoom);
                for cards in moments.iter().map(|moment| show.cards(moment)) {
                    let texts: Vec<_> = cards.iter().flat_map(shapes).filter_map(ink).collect();
                    for (nth, (text, size, area)) in texts.iter().enumerate() {
                        assert!(size * show.layout.zoom >= LEAST_PIXELS, "{at}: {text}");
                        if text.contains('…') {
                            flaws.insert(format!("{at}: {text}"));
                        }
                        for (other, ..) in
                            texts[..nth].iter().filter(|other| other.2.overlaps(area))
                        {
                            flaws.insert(format!("{at}: {text} over {other}"));
                        }
                    }
                }
            }
        }
    }
    assert!(flaws.is_empty(), "{flaws:#?}");
}

#[test]
fn a_low_card_keeps_its_damage_and_still_tells_screen_readers_everything() {
    let mut show = Show::lesson("the-lock-that-expired");
    let moment = show.at(show.run.telling_step());
    let whole = show.cards(&moment);
    show.layout = Layout::of(&show.survey.cast, (1366.0, 150.0));
    let is_bank = |card: &&CardDrawing| card.spoken.starts_with("bank");
    let low = show.cards(&moment);
    let [whole, low] = [&whole, &low].map(|cards| cards.iter().find(is_bank).unwrap());
    let texts: Vec<_> = shapes(low).filter_map(ink).map(|(text, ..)| text).collect();
    assert!(texts.contains(&"charged twice") && texts.contains(&"order 42"), "{texts:?}");
    assert!(texts.contains(&"-100.00 ×2") && !texts.contains(&"shop"), "{texts:?}");
    assert_eq!(low.spoken, whole.spoken);
}

/// Tells whether a word is drawn on a machine's card at some step.
fn ever_shows(show: &mut Show, machine: &str, wanted: &str) -> bool {
    let cards = show.moments().into_iter().flat_map(|moment| show.cards(&moment));
    cards.filter(|card| card.spoken.starts_with(machine)).any(|card| {
        shapes(&card).filter_map(ink).any(|(text, ..)| text.split(' ').any(|word| word == wanted))
    })
}

#[test]
fn on_a_short_phone_the_broker_shows_its_message() {
    for (id, state) in
        [("the-half-message", "half"), ("the-job-that-ran-before-the-commit", "queued")]
    {
        for room in [SMALL_PHONE, SHORT_PHONE] {
            let mut show = Show::of(scripts::find(id).unwrap().text, Lang::En, room);
            assert!(ever_shows(&mut show, "broker", state), "{id} at {room:?}");
        }
    }
}

#[test]
fn a_column_that_is_too_high_for_a_goal_is_parted_and_keeps_the_balances() {
    let mut show = Show::lesson("the-job-that-ran-before-the-commit");
    show.layout = show.layout.rearranged(&show.survey.cast, LOW);
    assert!(ever_shows(&mut show, "bank-north", "900.00"));
    assert!(ever_shows(&mut show, "bank-south", "0.00"));
}

#[test]
fn a_narrow_ending_shows_the_same_machine_before_and_after() {
    let lesson = faultline_lessons::find("the-lock-that-expired").unwrap();
    let runs = [lesson.script.play().timeline, lesson.script.play_cure().unwrap().timeline];
    for close_up in CloseUp::before_and_after(&runs, Lang::En) {
        let [card] = &close_up.drawing((200.0, 180.0)).cards[..] else { panic!("one card") };
        assert!(card.spoken.starts_with("bank"), "{}", card.spoken);
    }
}
