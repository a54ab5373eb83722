//! A class's server as a process, for the tests that stop it and start it again.

use std::fs;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::path::PathBuf;
use std::process::{Child, Stdio};

use serde_json::Value;

use crate::common::command::faultline;
use crate::common::server::{free_path, free_port};

/// A port, and a folder for its classes.
pub(super) struct Place {
    state: PathBuf,
    port: u16,
}

impl Place {
    pub(super) fn new() -> Place {
        let place = Place { state: free_path("class"), port: free_port() };
        fs::create_dir_all(place.file("").parent().unwrap()).unwrap();
        place
    }

    /// Returns the file of a class that listens on `address`.
    pub(super) fn file(&self, address: &str) -> PathBuf {
        self.state.join(format!("faultline/classes/{address}-{}.json", self.port))
    }

    /// Starts a server on loopback, and waits for its links.
    pub(super) fn start(&self, options: &[&str]) -> Server {
        let mut command = faultline(&["serve", "page", "--dir", "static", "--class", "127.0.0.1"]);
        command.args(["--port", &self.port.to_string()]).args(options);
        command.env("XDG_STATE_HOME", &self.state).stdout(Stdio::piped()).stderr(Stdio::piped());
        let mut process = command.spawn().unwrap();
        let mut lines =
            BufReader::new(process.stdout.as_mut().unwrap()).lines().map(Result::unwrap);
        let link = lines.next().expect("the server starts");
        let secret = link.split_once("#class-").unwrap().1[..16].to_owned();
        let last_line = lines.nth(1).unwrap();
        Server { process, port: self.port, secret, last_line }
    }
}

impl Drop for Place {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.state);
    }
}

pub(super) struct Server {
    process: Child,
    port: u16,
    pub(super) secret: String,
    /// The line after the links.
    pub(super) last_line: String,
}

impl Server {
    /// Sends a request such as `GET /class/now`, and returns the status and the body of the answer.
    pub(super) fn ask(&self, request: &str, headers: &str, body: &str) -> (u16, String) {
        let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).unwrap();
        let request = format!(
            "{request} HTTP/1.1\r\n{headers}Content-Type: application/json\r\n\
             Content-Length: {}\r\nConnection: close\r\n\r\n{body}",
            body.len()
        );
        stream.write_all(request.as_bytes()).unwrap();
        let mut answer = String::new();
        stream.read_to_string(&mut answer).unwrap();
        (answer[9..12].parse().unwrap(), answer.split_once("\r\n\r\n").unwrap().1.into())
    }

    pub(super) fn ask_as_trainer(&self, request: &str, body: &str) -> (u16, String) {
        self.ask(request, &format!("Authorization: Bearer {}\r\n", self.secret), body)
    }

    pub(super) fn report(&self) -> Value {
        self.ask_as_trainer("GET /class/now", "").1.parse().unwrap()
    }

    /// Returns the answer to a phone's poll.
    pub(super) fn poll(&self, device: &str) -> Value {
        self.ask(&format!("GET /class/now?device={device}"), "", "").1.parse().unwrap()
    }

    /// Kills the server, and returns what it has complained of.
    pub(super) fn kill(mut self) -> String {
        self.process.kill().unwrap();
        std::io::read_to_string(self.process.stderr.take().unwrap()).unwrap()
    }
}

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.process.kill().and_then(|()| self.process.wait());
    }
}
