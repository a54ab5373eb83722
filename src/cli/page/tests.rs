//! Tests of the server over HTTP.

use std::fs;
use std::io::{Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use super::*;

/// A server with its own temporary folder, for one test.
pub(super) struct Served {
    root: PathBuf,
    address: std::net::SocketAddr,
}

impl Served {
    fn new() -> Self {
        Served::with(|_| None)
    }

    /// Starts a server with a class, and returns it with the trainer's secret.
    pub(super) fn with_a_class() -> (Self, String) {
        let mut invitation = String::new();
        let served = Served::with(|at| {
            let class = ClassServer::new(at, &[Ipv4Addr::LOCALHOST]).unwrap();
            invitation = class.invitation();
            Some(class)
        });
        let (_, secret) = invitation.split_once("#class-").unwrap();
        (served, secret[..16].to_owned())
    }

    fn with(class: impl FnOnce(std::net::SocketAddr) -> Option<ClassServer>) -> Self {
        static COUNT: AtomicUsize = AtomicUsize::new(0);
        let nth = COUNT.fetch_add(1, Ordering::Relaxed);
        let root =
            std::env::temp_dir().join(format!("faultline-page-{}-{nth}", std::process::id()));
        let dir = root.join("dist");
        fs::create_dir_all(dir.join("static")).unwrap();
        fs::write(root.join("secret"), "secret").unwrap();
        fs::write(dir.join(".stamp"), "").unwrap();
        fs::write(dir.join("index.html"), "<h1>Faultline</h1>").unwrap();
        fs::write(dir.join("a b.txt"), "with a space").unwrap();
        fs::write(dir.join("page.wasm"), "plain").unwrap();
        fs::write(dir.join("page.wasm.gz"), "squeezed").unwrap();
        fs::write(dir.join("page.wasm.br"), "tiny").unwrap();
        fs::write(dir.join("static/icon.svg"), "<svg/>").unwrap();
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let address = listener.local_addr().unwrap();
        let site = super::Site::of(Some(&dir)).unwrap();
        let class = class(address);
        std::thread::spawn(move || serve(vec![listener], site, class));
        Served { root, address }
    }

    /// Sends raw requests, and reads until the server closes. The last request needs `Connection: close`.
    fn send(&self, bytes: &str) -> String {
        answer(self.begin(bytes))
    }

    fn begin(&self, bytes: &str) -> TcpStream {
        let mut stream = TcpStream::connect(self.address).unwrap();
        stream.set_read_timeout(Some(Duration::from_secs(30))).unwrap();
        stream.write_all(bytes.as_bytes()).unwrap();
        stream
    }

    /// Sends a request with a JSON body.
    pub(super) fn tell(&self, line: &str, secret: &str, body: &serde_json::Value) -> String {
        let (body, kind) = (body.to_string(), "Content-Type: application/json");
        self.send(&format!(
            "{line} HTTP/1.1\r\nHost: x\r\nConnection: close\r\nAuthorization: Bearer {secret}\r\n{kind}\r\n\
             Content-Length: {}\r\n\r\n{body}",
            body.len()
        ))
    }

    pub(super) fn get(&self, path: &str, more: &str) -> String {
        self.send(&format!("GET {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n{more}\r\n"))
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.root);
    }
}

fn answer(mut stream: TcpStream) -> String {
    let mut answer = String::new();
    stream.read_to_string(&mut answer).unwrap();
    answer
}

pub(super) fn status(answer: &str) -> &str {
    answer.split(' ').nth(1).unwrap()
}

fn header<'a>(answer: &'a str, name: &str) -> Option<&'a str> {
    let head = answer.split("\r\n\r\n").next().unwrap();
    head.lines()
        .filter_map(|l| l.split_once(": "))
        .find(|(n, _)| n.eq_ignore_ascii_case(name))
        .map(|(_, v)| v)
}

fn body(answer: &str) -> &str {
    answer.split_once("\r\n\r\n").unwrap().1
}

#[test]
fn a_folder_answers_with_its_index() {
    let answer = Served::new().get("/?lesson=1", "");
    assert_eq!(status(&answer), "200");
    assert_eq!(header(&answer, "Content-Type"), Some("text/html; charset=utf-8"));
    assert_eq!(header(&answer, "Content-Length"), Some("18"));
    assert_eq!(body(&answer), "<h1>Faultline</h1>");
}

#[test]
fn a_folder_without_its_slash_is_sent_to_it() {
    let site = Served::new();
    let answer = site.get("/static", "");
    assert_eq!((status(&answer), header(&answer, "Location")), ("301", Some("./static/")));
    let answer = site.get("//static", "");
    assert_eq!(header(&answer, "Location"), Some("./static/"), "never another host");
}

#[test]
fn names_may_be_percent_encoded() {
    assert_eq!(body(&Served::new().get("/a%20b.txt", "")), "with a space");
}

#[test]
fn the_smallest_accepted_form_is_sent() {
    let site = Served::new();
    let sent = |accepted: &str| {
        let answer = site.get("/page.wasm", &format!("Accept-Encoding: {accepted}\r\n"));
        assert_eq!(header(&answer, "Content-Type"), Some("application/wasm"));
        (header(&answer, "Content-Encoding").map(str::to_owned), body(&answer).to_owned())
    };
    let brotli = (Some("br".to_owned()), "tiny".to_owned());
    let gzip = (Some("gzip".to_owned()), "squeezed".to_owned());
    let plain = (None, "plain".to_owned());
    assert_eq!(sent("gzip, deflate, br"), brotli);
    assert_eq!(sent("gzip;q=0.8, br;q=0"), gzip);
    assert_eq!(sent("gzip;q=0"), plain);
    assert_eq!(sent("identity"), plain);
}

#[test]
fn an_unchanged_file_is_not_sent_again() {
    let site = Served::new();
    let first = site.get("/page.wasm", "");
    let tag = header(&first, "ETag").unwrap();
    let again = site.get("/page.wasm", &format!("If-None-Match: {tag}\r\n"));
    assert_eq!((status(&again), body(&again)), ("304", ""));
    let squeezed =
        site.get("/page.wasm", &format!("Accept-Encoding: gzip\r\nIf-None-Match: {tag}\r\n"));
    assert_eq!(status(&squeezed), "200", "another coding is another thing");
}

#[test]
fn nothing_outside_the_folder_is_served() {
    let site = Served::new();
    let climbs = [
        "/../secret",
        "/static/../../secret",
        "/%2e%2e/secret",
        "/..%2fsecret",
        "/..%5csecret",
        "/.stamp",
        "//../secret",
        "../secret",
        "/%00",
        "/%zz",
        "/nowhere",
        "/index.html/",
    ];
    for path in climbs {
        let answer = site.get(path, "");
        assert!(["400", "404"].contains(&status(&answer)), "{path}: {answer}");
    }
}

#[cfg(unix)]
#[test]
fn only_plain_files_inside_the_folder_are_served() {
    let site = Served::new();
    std::os::unix::fs::symlink(site.root.join("secret"), site.root.join("dist/link")).unwrap();
    assert_eq!(status(&site.get("/link", "")), "404");
    let pipe = site.root.join("dist/pipe");
    assert!(std::process::Command::new("mkfifo").arg(pipe).status().unwrap().success());
    assert_eq!(status(&site.get("/pipe", "")), "404");
}

#[test]
fn other_sites_may_show_it_only_where_that_is_wanted() {
    let site = Served::new();
    let policy = "Content-Security-Policy";
    assert_eq!(header(&site.get("/", ""), policy), Some("frame-ancestors 'self'"));
    for query in ["/?embed", "/?embed=", "/?utm_source=wiki&embed=1"] {
        assert_eq!(header(&site.get(query, ""), policy), None, "{query}");
    }
    assert!(header(&site.get("/?from=embed", ""), policy).is_some());
}

#[test]
fn head_has_no_body_and_other_methods_are_refused() {
    let site = Served::new();
    let head = site.send("HEAD / HTTP/1.1\r\nConnection: close\r\n\r\n");
    assert_eq!((status(&head), header(&head, "Content-Length")), ("200", Some("18")));
    assert_eq!(body(&head), "");
    let post = site.send("POST / HTTP/1.1\r\nConnection: close\r\nContent-Length: 3\r\n\r\nabc");
    assert_eq!((status(&post), header(&post, "Allow")), ("405", Some("GET,HEAD")));
    assert_eq!(status(&site.send("nonsense\r\n\r\n")), "400");
}

#[test]
fn a_connection_carries_several_requests() {
    let answers = Served::new()
        .send("GET /a%20b.txt HTTP/1.1\r\n\r\nGET / HTTP/1.1\r\nConnection: close\r\n\r\n");
    assert_eq!(answers.matches("HTTP/1.1 200 OK").count(), 2);
    assert!(answers.ends_with("<h1>Faultline</h1>"));
}

/// Returns what the trainer's page sends for a question with two choices.
fn shown(phase: &str) -> serde_json::Value {
    let text = serde_json::json!({ "en": "Twice?", "zh": "两次？" });
    serde_json::json!({
        "question": "lesson/4", "phase": phase, "link": "lesson-4", "title": text, "text": text, "asks": text,
        "choices": [text, text], "truth": [], "why": text, "closed": false,
    })
}

#[test]
fn two_hundred_phones_wait_and_vote_and_one_of_them_a_thousand_times() {
    const PHONES: usize = 200;
    let (site, secret) = Served::with_a_class();
    let ask = |nth: usize, after: &str| {
        let path = format!("/class/now?after={after}&device=phone{nth:05}");
        site.begin(&format!("GET {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"))
    };
    let json_of = |answer: &str| serde_json::from_str::<serde_json::Value>(body(answer)).unwrap();
    let first = json_of(&answer(ask(0, "")));
    assert_eq!(first["seen"]["phase"], "reading");
    // A phone takes two files here, and other tests run meanwhile. Only a low hard limit lets fewer than all wait.
    let at_once = PHONES.min(crate::cli::clients::allow_many_files() / 10);
    let waiting: Vec<_> =
        (0..at_once).map(|nth| ask(nth, first["tag"].as_str().unwrap())).collect();
    assert_eq!(status(&site.tell("PUT /class/now", &secret, &shown("open"))), "204");
    for phone in waiting {
        let seen = json_of(&answer(phone));
        assert_eq!(
            (&seen["seen"]["phase"], &seen["seen"]["counts"]),
            (&"open".into(), &serde_json::Value::Null)
        );
    }

    let vote = |nth: usize, choice: usize| {
        let vote = serde_json::json!({ "device": format!("phone{nth:05}"), "question": "lesson/4", "choice": choice });
        status(&site.tell("POST /class/vote", "", &vote)).to_owned()
    };
    for nth in 0..PHONES {
        assert_eq!((vote(nth, 0), vote(nth, nth % 2)), ("204".into(), "204".into()));
    }
    (0..1_000).for_each(|nth| assert_eq!(vote(7, nth % 2), "204"));
    let counted = json_of(&site.tell("GET /class/now", &secret, &serde_json::Value::Null));
    let expected =
        serde_json::json!({ "phones": PHONES, "counts": [100, 100], "is_answered": false });
    assert_eq!(counted["counted"], expected);
}

#[test]
fn the_trainers_link_leads_to_where_the_class_is_served() {
    for (at, trainer) in [
        ("0.0.0.0:80", "http://127.0.0.1:80/?present#"),
        ("10.1.2.3:80", "http://10.1.2.3:80/?present#"),
    ] {
        let invitation = ClassServer::new(at.parse().unwrap(), &[]).unwrap().invitation();
        assert!(invitation.contains(trainer), "{invitation}");
    }
}

#[test]
fn only_the_trainer_leads_and_nonsense_is_refused() {
    let (site, secret) = Served::with_a_class();
    assert_eq!(status(&site.tell("PUT /class/now", "guessed", &shown("answered"))), "403");
    assert_eq!(status(&site.tell("GET /class/now", "guessed", &serde_json::Value::Null)), "403");
    assert_eq!(status(&site.tell("PUT /class/now", &secret, &serde_json::json!({}))), "422");
    assert_eq!(status(&site.tell("POST /class/vote", "", &serde_json::json!([1]))), "422");
    let long = "x".repeat(100_000);
    assert_eq!(status(&site.tell("PUT /class/now", &secret, &long.into())), "413");
    assert_eq!(status(&site.get("/class/now?device=a%20b", "")), "400");
    assert_eq!(header(&site.get("/class", ""), "Location"), Some("static/class.html"));
    assert_eq!(
        status(&Served::new().get("/class/now", "")),
        "404",
        "there is no class without --class"
    );
}
