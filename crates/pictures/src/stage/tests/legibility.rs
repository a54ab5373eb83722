//! The stage's texts in every lesson: large enough, whole, and apart.

use std::collections::BTreeSet;

use super::*;
use crate::stage::font::LEAST_PIXELS;

/// The stage's size beside a goal's lanes on a small laptop.
const LOW: Point = (1366.0, 215.0);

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
            if let Some(cured) = cured.filter(|cured| cured.world().names() == show.survey.names) {
                show.survey.cast.include(&StageNeeds::of(&cured, lang).cast);
            }
            let moments = show.moments();
            for room in [DESKTOP, LOW, PHONE] {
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
    assert!(!texts.contains(&"shop"), "{texts:?}");
    assert_eq!(low.spoken, whole.spoken);
}
