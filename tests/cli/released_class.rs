//! A class that a released server saved goes on.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{SocketAddr, TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::process::{Child, Stdio};

use serde_json::{Value, json};

use crate::common::command::faultline;

const CLASS_OF_10E07BC: &str = include_str!("../data/released/10e07bc/class.json");
const CLASS_OF_9E5A4C9: &str = include_str!("../data/released/9e5a4c9/class.json");
const CLASS_OF_2819C9A: &str = include_str!("../data/released/2819c9a/class.json");
const CLASS_OF_114EA0E: &str = include_str!("../data/released/114ea0e/class.json");
const CLASS_OF_EF356F5: &str = include_str!("../data/released/ef356f5/class.json");
const SECRET: &str = "0123456789abcdef";

/// A server that was started where the class's file was left.
struct Server {
    process: Child,
    address: SocketAddr,
    file: PathBuf,
}

impl Server {
    fn start(class: &str) -> Server {
        Server::start_after("127.0.0.1", class)
    }

    /// Starts on loopback, after a server that listened on `old_address`.
    fn start_after(old_address: &str, class: &str) -> Server {
        let address = TcpListener::bind("127.0.0.1:0").unwrap().local_addr().unwrap();
        let state = Path::new(env!("CARGO_TARGET_TMPDIR")).join("released-class");
        let file = state.join(format!("faultline/classes/127.0.0.1-{}.json", address.port()));
        fs::create_dir_all(file.parent().unwrap()).unwrap();
        fs::write(file.with_file_name(format!("{old_address}-{}.json", address.port())), class)
            .unwrap();

        let port = address.port().to_string();
        let mut command = faultline(&[
            "serve",
            "page",
            "--dir",
            "static",
            "--class",
            "127.0.0.1",
            "--port",
            &port,
        ]);
        let process = command.env("XDG_STATE_HOME", state).stdout(Stdio::piped()).spawn().unwrap();
        Server { process, address, file }
    }

    /// Waits for the links, and returns the line after them.
    fn last_line(&mut self) -> String {
        let lines = BufReader::new(self.process.stdout.as_mut().unwrap()).lines();
        lines.map(Result::unwrap).nth(2).expect("the server starts")
    }

    /// Checks that the file, which the server has written anew, has the exercises of the released one.
    fn assert_keeps_exercises(&self, released: &str) {
        let exercises = |class: &str| class.parse::<Value>().unwrap()["room"]["drills"].take();
        assert_eq!(exercises(&fs::read_to_string(&self.file).unwrap()), exercises(released));
    }

    fn get(&self, path: &str, headers: &str) -> Value {
        let (mut stream, mut answer) = (TcpStream::connect(self.address).unwrap(), String::new());
        write!(stream, "GET {path} HTTP/1.1\r\n{headers}Connection: close\r\n\r\n").unwrap();
        stream.read_to_string(&mut answer).unwrap();
        answer.split_once("\r\n\r\n").and_then(|(_, body)| body.parse().ok()).expect(&answer)
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill().and_then(|()| self.process.wait());
        let _ = fs::remove_file(&self.file);
        let _ = fs::remove_file(
            self.file.with_file_name(format!("0.0.0.0-{}.json", self.address.port())),
        );
    }
}

#[test]
fn a_released_class_goes_on_with_its_secret_slide_scores_and_exercises() {
    let mut server = Server::start(CLASS_OF_10E07BC);
    assert!(server.last_line().starts_with("The last class goes on"));

    for (phone, right) in [("74c1e370a33ad1dcc5a98d86", 4), ("2cfecb0b0e015a2f6a7420c7", 5)] {
        let seen = &server.get(&format!("/class/now?device={phone}"), "")["seen"];
        assert_eq!(seen["title"]["en"], "Your own system");
        assert_eq!(seen["score"], json!([right, 13]));
    }

    // The trainer sees the last exercise: one phone has solved it, and one has only begun.
    let report = server.get("/class/now", &format!("Authorization: Bearer {SECRET}\r\n"));
    let tally = &report["standing"]["tally"];
    assert_eq!(tally["question"], "review-locks/break");
    assert_eq!(tally["choices"][0]["en"], "pause worker-a");
    assert_eq!(tally["votes"], json!([1, 1]));

    server.assert_keeps_exercises(CLASS_OF_10E07BC);
}

#[test]
fn a_released_class_goes_on_with_its_open_vote() {
    let mut server = Server::start(CLASS_OF_9E5A4C9);
    assert!(server.last_line().starts_with("The last class goes on"));

    let seen = &server.get("/class/now?device=06ec5a81db8491cf4116cc8e", "")["seen"];
    assert_eq!(seen["title"]["en"], "How two-phase commit works");
    assert_eq!((&seen["phase"], &seen["mine"]), (&json!("open"), &json!(1)), "{seen}");
    assert_eq!(seen["score"], json!([3, 4]));

    let report = server.get("/class/now", &format!("Authorization: Bearer {SECRET}\r\n"));
    assert_eq!(report["counted"]["counts"], json!([0, 1, 0]), "{report}");

    server.assert_keeps_exercises(CLASS_OF_9E5A4C9);
}

#[test]
fn a_released_class_goes_on_with_each_phones_vote_and_score() {
    let mut server = Server::start(CLASS_OF_2819C9A);
    assert!(server.last_line().starts_with("The last class goes on"));

    for (phone, vote, right) in
        [("2747241b28d85dd7ec670828", Some(1), 0), ("9a57cc31312b77834eaa9b54", None, 3)]
    {
        let seen = &server.get(&format!("/class/now?device={phone}"), "")["seen"];
        assert_eq!(
            json!([seen["phase"], seen["mine"], seen["score"]]),
            json!(["open", vote, [right, 5]])
        );
    }
    let report = server.get("/class/now", &format!("Authorization: Bearer {SECRET}\r\n"));
    assert_eq!(report["counted"]["counts"], json!([0, 1]), "{report}");

    server.assert_keeps_exercises(CLASS_OF_2819C9A);
}

#[test]
fn a_released_class_goes_on_with_its_open_goal_and_its_wins() {
    let mut server = Server::start(CLASS_OF_114EA0E);
    assert!(server.last_line().starts_with("The last class goes on"));

    for (phone, right) in [("452ae43c54d9962a0ae2cb43", 0), ("20826c18ae360e7e37283baa", 2)] {
        let seen = &server.get(&format!("/class/now?device={phone}"), "")["seen"];
        assert_eq!(seen["score"], json!([right, 3]), "{seen}");
        assert_eq!(seen["link"], "learn/the-lock-that-expired/damage/goal");
    }
    server.assert_keeps_exercises(CLASS_OF_114EA0E);
}

#[test]
fn a_released_class_that_listened_on_all_networks_goes_on() {
    let mut server = Server::start_after("0.0.0.0", CLASS_OF_EF356F5);
    assert!(server.last_line().starts_with("The last class goes on"));

    for (phone, right) in [("a2ef895826d2ad98995a807e", 2), ("5ed620cb92158baf37423137", 0)] {
        assert_eq!(
            server.get(&format!("/class/now?device={phone}"), "")["seen"]["score"],
            json!([right, 2])
        );
    }
    server.assert_keeps_exercises(CLASS_OF_EF356F5);
}
