//! Clusters: their ring, and the grid of their logs.

use super::*;

#[test]
fn an_entry_has_the_colour_of_its_term_and_is_filled_once_it_is_committed() {
    let mut show = Show::lesson("committed-almost");
    let mut seen = Vec::new();
    for grid in show.moments().iter().filter_map(|moment| show.grid(moment)) {
        let boxes = grid.shapes.iter().filter(|shape| matches!(shape.figure, Figure::Box { .. }));
        seen.extend(boxes.map(|shape| (shape.colour, shape.paint)));
    }
    for term in ["s-term-1", "s-term-2"] {
        let first = |paint| seen.iter().position(|cell| *cell == (term, paint)).unwrap();
        assert!(first("s-unsure") < first("s-own"), "{term}");
    }
}

#[test]
fn a_candidate_votes_for_itself_and_counts_out_of_all_replicas() {
    Show::of(
        "run agree/raft\nset replicas 5\nseed least\nat 500ms submit deposit 1\nplay 1s",
        Lang::En,
        PHONE,
    )
    .plays(&[&["replica-a, candidate, term 1, votes 1/5", "replica-a, voted for, replica-a"]]);
}

#[test]
fn the_leader_marks_how_far_it_believes_each_log_has_come() {
    let script =
        "run agree/raft\nplay 100ms\ncrash replica-c\nsubmit deposit at replica-a\nplay 50ms";
    let mut show = Show::of(&format!("{script}\ncrash replica-a"), Lang::En, DESKTOP);
    let [led, leaderless] = [1, 0].map(|back| {
        let moment = show.at(show.run.len() - back);
        show.grid(&moment).unwrap().spoken
    });
    let (_, followers) = led.split_once("replica-b").unwrap();
    let (up, down) = followers.split_once("replica-c").unwrap();
    assert!(up.contains("matchIndex 2, nextIndex 3"), "{led}");
    assert!(down.contains("matchIndex 1, nextIndex 2"), "{led}");
    assert!(!leaderless.contains("Index"), "{leaderless}");
}

/// Lists the left edges of a grid's cells, row by row from the top.
fn cells(grid: &GridDrawing) -> Vec<Vec<i32>> {
    let mut rows = std::collections::BTreeMap::<i32, Vec<i32>>::new();
    for shape in grid.shapes.iter().filter(|shape| shape.colour.starts_with("s-term")) {
        if let (Figure::Box { rect, .. }, "s-own" | "s-unsure") = (&shape.figure, shape.paint) {
            rows.entry(rect.y as i32).or_default().push(rect.x as i32);
        }
    }
    rows.into_values().collect()
}

#[test]
fn long_logs_show_their_ends_aligned_by_index_in_a_window_of_any_size() {
    let deposits = |count| "submit deposit at replica-a\nplay 50ms\n".repeat(count);
    let (first, more, last) = (deposits(2), deposits(25), deposits(2));
    let script = format!(
        "run agree/raft\nset replicas 7\nplay 100ms\n{first}crash replica-g\n{more}crash replica-f\n{last}"
    );
    let mut show = Show::of(&script, Lang::En, DESKTOP);
    let moment = show.at(show.run.len());
    for room in [DESKTOP, (1014.0, 390.0), (960.0, 520.0), (723.0, 392.0), PHONE] {
        show.layout = Layout::of(&show.survey.cast, room);
        let grid = show.grid(&moment).unwrap();
        let [whole, .., behind] = &cells(&grid)[..] else { panic!("{room:?}") };
        assert!(whole.len() >= 7 && whole[..whole.len() - 2] == *behind, "{room:?}");
        assert!(grid.spoken.contains("replica-g, ← ends at 3"), "{}", grid.spoken);
    }
}

#[test]
fn clusters_stand_in_a_ring_and_only_those_with_logs_have_a_grid() {
    for (setup, members, has_grid) in [
        ("agree/raft\nset replicas 7\nat 0s submit deposit 1", 7, true),
        ("agree/zab\nat 0s submit deposit 1", 3, true),
        ("agree/multi-paxos\nat 0s submit deposit 1", 3, true),
        ("agree/paxos\nset replicas 5\nat 0s submit deposit 1", 5, false),
        ("lock/ricart-agrawala\nset workers 4\nat 0s submit order 42", 4, false),
        ("lock/redis\nset workers 4\nat 0s submit order 42", 0, false),
    ] {
        for room in [DESKTOP, PHONE] {
            let Show { layout, .. } = Show::of(&format!("run {setup}"), Lang::En, room);
            assert_eq!((layout.ring.len(), layout.grid.is_some()), (members, has_grid), "{setup}");
        }
    }
}

#[test]
fn a_stroke_through_a_ring_divides_its_members_and_leaves_the_customers_alone() {
    let show =
        Show::of("run agree/raft\nset replicas 5\nat 0s submit deposit 1", Lang::En, DESKTOP);
    let (x, y) = show.layout.centre;
    let wall = show.layout.divided([(x - 60.0, y), (x + 60.0, y)], &show.survey.cast.machines);
    let names = wall
        .unwrap()
        .0
        .map(|group| group.iter().map(|it| show.survey.name(*it)).collect::<Vec<_>>());
    assert_eq!(
        names,
        [vec!["replica-c", "replica-d"], vec!["replica-a", "replica-b", "replica-e"]]
    );
}
