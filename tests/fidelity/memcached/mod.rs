//! Compares the modelled memcached with a real one, byte by byte.
//!
//! Needs `memcached` on the PATH.

use std::net::{Ipv4Addr, TcpListener};
use std::thread;

use faultline::cli::serve::serve_memcached_on;
use faultline_kernel::services::memcached::{Cache, Calendar, Connection};
use rand::SeedableRng;
use rand_pcg::Pcg64Mcg;

mod random_requests;
mod real_server;
mod ticking;

use random_requests::random_request;
use real_server::{RealServer, Wire, talk};
use ticking::Ticking;

/// The seed, unless `MEMCACHED_FIDELITY_SEED` names another.
const SEED: u64 = 1;
const STEPS: usize = 40_000;

#[derive(Clone, PartialEq, Default)]
struct Model {
    cache: Cache,
    calendar: Calendar,
    connection: Connection,
}

impl Model {
    /// Lists every reply, with the model after it, that a request between these two seconds can get.
    fn answers(&self, seconds: [u64; 2], request: &[u8]) -> Vec<(Vec<u8>, Model)> {
        let mut answers = Vec::new();
        let (mut late, mut most_readings) = (0, 0);
        while late < 1 << most_readings {
            let mut model = self.clone();
            let mut clock = Ticking::new(&mut model.calendar, seconds, late);
            let reply = model.connection.receive(request, &mut model.cache, &mut clock);
            most_readings = clock.finish().max(most_readings);
            answers.push((reply, model));
            late += 1;
        }
        answers
    }
}

/// The real server's clock may tick while it answers, so the model answers for every moment of the tick. What is left
/// are the models that agree with all that was said.
struct Comparison {
    wire: Wire,
    models: Vec<Model>,
}

impl Comparison {
    fn with(server: &RealServer) -> Self {
        let mut model = Model::default();
        model.connection.receive(real_server::CLOCK, &mut model.cache, &mut model.calendar);
        Self { wire: Wire::connect(server.port), models: vec![model] }
    }

    fn ask(&mut self, request: &[u8]) -> Result<Vec<u8>, String> {
        let (reply, seconds) = self.wire.ask(request);
        let mut agreeing = Vec::new();
        let mut modelled = Vec::new();
        for (answer, model) in self.models.iter().flat_map(|model| model.answers(seconds, request))
        {
            modelled = answer;
            if modelled == reply && !agreeing.contains(&model) {
                agreeing.push(model);
            }
        }
        self.models = agreeing;
        if self.models.is_empty() {
            let [request, modelled, real] =
                [request, &modelled, &reply].map(|bytes| bytes.escape_ascii().to_string());
            return Err(format!("{request}\n  model:     {modelled}\n  memcached: {real}"));
        }
        Ok(reply)
    }
}

pub(crate) fn random_requests_are_answered_as_memcached_answers() {
    let server = RealServer::start();
    let mut comparison = Comparison::with(&server);
    let seed = std::env::var("MEMCACHED_FIDELITY_SEED");
    let seed = seed.map_or(SEED, |seed| seed.parse().expect("a number"));
    let mut rng = Pcg64Mcg::seed_from_u64(seed);
    let mut heard = Vec::new();
    for number in 0..STEPS {
        let request = random_request(&mut rng, &comparison.models[0].cache);
        let reply = comparison
            .ask(&request)
            .unwrap_or_else(|difference| panic!("seed {seed}, step {number}: {difference}"));
        heard.extend(reply);
    }
    let heard = String::from_utf8_lossy(&heard);
    for met in [
        "VALUE",
        "STORED",
        "NOT_STORED",
        "EXISTS",
        "NOT_FOUND",
        "DELETED",
        "TOUCHED",
        "non-numeric",
        "HD",
        "VA",
        "EN",
        "EX",
        "NF",
        " W\r",
        " Z\r",
        " X W\r",
        " Z X\r",
        "ERROR",
        "bad data chunk",
    ] {
        assert!(heard.contains(met), "{met:?} never came");
    }
}

pub(crate) fn large_and_strange_requests_are_answered_as_memcached_answers() {
    let server = RealServer::start();
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).expect("a free port");
    let ours = listener.local_addr().expect("its address").port();
    thread::spawn(move || serve_memcached_on(&listener));
    let value = |command: &str, length: usize| {
        let value = "x".repeat(length);
        format!("{command}\r\n{value}\r\nget a\r\n").replace("LENGTH", &length.to_string())
    };
    let get = |keys: usize| format!("get{}\r\n", " absent".repeat(keys));
    for request in [
        value("set a 0 0 LENGTH", 1_000_000),
        value("set a 0 0 LENGTH", 1 << 20),
        value("set a 0 0 LENGTH noreply", 1 << 20),
        value("add a 0 0 LENGTH", 1 << 20),
        value("ms a LENGTH", 1 << 20),
        value("set a 0 0 2147483647", 10),
        format!("get {}\r\n", "k".repeat(251)),
        get(100),
        get(10_000),
        "x".repeat(3_000),
        "set a 0 0 1\r\n1\r\nquit\r\nget a\r\n".to_owned(),
        "get a\nset b 0 0 1\n1\r\nget b\n".to_owned(),
        "POST / HTTP/1.1\r\nget a\r\n".to_owned(),
        "version\r\n\r\n \r\nx\r\nget\r\n\0\r\nget a\0b c\r\n".to_owned(),
    ] {
        let [real, modelled] = [server.port, ours].map(|port| talk(port, request.as_bytes()));
        let start = &request[..request.len().min(80)];
        assert!(modelled == real, "{start:?}: model, then memcached:\n{modelled:?}\n{real:?}");
    }
}
