//! A class that a released server saved goes on.

use std::fs;

use serde_json::{Value, json};

use super::class_server::{Place, Server};

const CLASS_OF_10E07BC: &str = include_str!("../data/released/10e07bc/class.json");
const CLASS_OF_9E5A4C9: &str = include_str!("../data/released/9e5a4c9/class.json");
const CLASS_OF_2819C9A: &str = include_str!("../data/released/2819c9a/class.json");
const CLASS_OF_114EA0E: &str = include_str!("../data/released/114ea0e/class.json");
const CLASS_OF_EF356F5: &str = include_str!("../data/released/ef356f5/class.json");
const SECRET: &str = "0123456789abcdef";

/// Starts a server on loopback, after one that listened on `old_address` and has left `class` as its file.
fn resume(old_address: &str, class: &str) -> (Place, Server) {
    let place = Place::new();
    fs::write(place.file(old_address), class).unwrap();
    let server = place.start(&[]);
    assert!(server.last_line.starts_with("The last class goes on"));
    (place, server)
}

/// Checks that the file, which the server has written anew, has the exercises of the released one.
fn assert_keeps_exercises(place: &Place, released: &str) {
    let exercises = |class: &str| class.parse::<Value>().unwrap()["room"]["drills"].take();
    let written = fs::read_to_string(place.file("127.0.0.1")).unwrap();
    assert_eq!(exercises(&written), exercises(released));
}

#[test]
fn a_released_class_goes_on_with_its_secret_slide_scores_and_exercises() {
    let (place, server) = resume("127.0.0.1", CLASS_OF_10E07BC);

    for (phone, right) in [("74c1e370a33ad1dcc5a98d86", 4), ("2cfecb0b0e015a2f6a7420c7", 5)] {
        let seen = &server.poll(phone)["seen"];
        assert_eq!(seen["title"]["en"], "Your own system");
        assert_eq!(seen["score"], json!([right, 13]));
    }

    // The trainer sees the last exercise: one phone has solved it, and one has only begun.
    assert_eq!(server.secret, SECRET);
    let report = server.report();
    let tally = &report["standing"]["tally"];
    assert_eq!(tally["question"], "review-locks/break");
    assert_eq!(tally["choices"][0]["en"], "pause worker-a");
    assert_eq!(tally["votes"], json!([1, 1]));

    assert_keeps_exercises(&place, CLASS_OF_10E07BC);
}

#[test]
fn a_released_class_goes_on_with_its_open_vote() {
    let (place, server) = resume("127.0.0.1", CLASS_OF_9E5A4C9);

    let seen = &server.poll("06ec5a81db8491cf4116cc8e")["seen"];
    assert_eq!(seen["title"]["en"], "How two-phase commit works");
    assert_eq!((&seen["phase"], &seen["mine"]), (&json!("open"), &json!(1)), "{seen}");
    assert_eq!(seen["score"], json!([3, 4]));

    assert_eq!(server.secret, SECRET);
    let report = server.report();
    assert_eq!(report["counted"]["counts"], json!([0, 1, 0]), "{report}");

    assert_keeps_exercises(&place, CLASS_OF_9E5A4C9);
}

#[test]
fn a_released_class_goes_on_with_each_phones_vote_and_score() {
    let (place, server) = resume("127.0.0.1", CLASS_OF_2819C9A);

    for (phone, vote, right) in
        [("2747241b28d85dd7ec670828", Some(1), 0), ("9a57cc31312b77834eaa9b54", None, 3)]
    {
        let seen = &server.poll(phone)["seen"];
        assert_eq!(
            json!([seen["phase"], seen["mine"], seen["score"]]),
            json!(["open", vote, [right, 5]])
        );
    }
    assert_eq!(server.secret, SECRET);
    let report = server.report();
    assert_eq!(report["counted"]["counts"], json!([0, 1]), "{report}");

    assert_keeps_exercises(&place, CLASS_OF_2819C9A);
}

#[test]
fn a_released_class_goes_on_with_its_open_goal_and_its_wins() {
    let (place, server) = resume("127.0.0.1", CLASS_OF_114EA0E);

    for (phone, right) in [("452ae43c54d9962a0ae2cb43", 0), ("20826c18ae360e7e37283baa", 2)] {
        let seen = &server.poll(phone)["seen"];
        assert_eq!(seen["score"], json!([right, 3]), "{seen}");
        assert_eq!(seen["link"], "learn/the-lock-that-expired/damage/goal");
    }
    assert_keeps_exercises(&place, CLASS_OF_114EA0E);
}

#[test]
fn a_released_class_that_listened_on_all_networks_goes_on() {
    let (place, server) = resume("0.0.0.0", CLASS_OF_EF356F5);

    for (phone, right) in [("a2ef895826d2ad98995a807e", 2), ("5ed620cb92158baf37423137", 0)] {
        assert_eq!(server.poll(phone)["seen"]["score"], json!([right, 2]));
    }
    assert_keeps_exercises(&place, CLASS_OF_EF356F5);
}
