//! Replicated logs on their cards.

use super::*;

#[test]
fn an_entry_has_the_colour_of_its_term_and_is_filled_once_it_is_committed() {
    let mut show = Show::lesson("committed-almost");
    let mut seen = Vec::new();
    for card in show.moments().iter().flat_map(|moment| show.cards(moment)) {
        let boxes = shapes(&card).filter(|shape| matches!(shape.figure, Figure::Box { .. }));
        seen.extend(boxes.map(|shape| (shape.colour, shape.paint)));
    }
    for term in ["s-term-1", "s-term-2"] {
        let first = |paint| seen.iter().position(|cell| *cell == (term, paint)).unwrap();
        assert!(first("s-unsure") < first("s-own"), "{term}");
    }
}

#[test]
fn five_entries_are_whole_in_a_window_of_any_size() {
    let requests: String = (1..=4).map(|nth| format!("at 400ms submit deposit {nth}\n")).collect();
    let script = format!("run agree/raft\nset deposits 4\n{requests}play 600ms");
    let mut show = Show::of(&script, Lang::En, DESKTOP);
    let moment = show.at(show.run.len());
    for room in [DESKTOP, (1014.0, 390.0), (960.0, 520.0), (723.0, 392.0), PHONE] {
        show.layout = Layout::of(&show.survey.cast, room);
        for card in show.cards(&moment).iter().filter(|card| card.spoken.starts_with("replica")) {
            let deposits = shapes(card).filter(|shape| {
                matches!(&shape.figure, Figure::Text { text, .. } if text.starts_with("deposit ") && !text.contains('…'))
            });
            assert_eq!(deposits.count(), 4, "{room:?}: {}", card.spoken);
        }
    }
}
