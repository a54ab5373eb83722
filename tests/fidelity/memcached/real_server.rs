//! A real `memcached` for the length of a test, and connections to it.

use std::io::{Read, Write};
use std::net::{Ipv4Addr, Shutdown, TcpStream};
use std::process::{Child, Command};
use std::thread;
use std::time::{Duration, Instant};

use crate::common::server::free_port;
use crate::socket;

/// An item that expires at the end of the year 2100, so that the time it has left tells the server's clock.
pub(crate) const CLOCK: &[u8] = b"set clock 0 2147483647 4\r\ntick\r\n";
const CLOCK_ENDS: u64 = 2_147_483_647;
const ASK_FOR_TIME: &[u8] = b"mg clock v t\r\n";

/// Runs until it is dropped.
pub(crate) struct RealServer {
    pub(crate) port: u16,
    process: Child,
}

impl RealServer {
    pub(crate) fn start() -> Self {
        let port = free_port();
        let mut command = Command::new("memcached");
        // `-u` is asked for if root starts it, and ignored otherwise.
        command.args(["-l", "127.0.0.1", "-U", "0", "-u", "root", "-p", &port.to_string()]);
        // Which item `decr` changes in place would depend on what a thread in the background does.
        command.args(["-o", "no_lru_maintainer"]);
        let process = command.spawn().expect("memcached starts");
        let deadline = Instant::now() + Duration::from_secs(20);
        while TcpStream::connect((Ipv4Addr::LOCALHOST, port)).is_err() {
            assert!(Instant::now() < deadline, "memcached does not listen");
            thread::sleep(Duration::from_millis(5));
        }
        Self { port, process }
    }
}

impl Drop for RealServer {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

/// A connection that asks one request at a time, and for the time before and after it.
pub(crate) struct Wire {
    stream: TcpStream,
}

impl Wire {
    pub(crate) fn connect(port: u16) -> Self {
        let mut stream = connect(port);
        stream.write_all(CLOCK).expect("a server that listens");
        stream.read_exact(&mut [0; b"STORED\r\n".len()]).expect("a server that answers");
        Self { stream }
    }

    /// The reply, and the server's seconds since 1970 before and after it.
    pub(crate) fn ask(&mut self, request: &[u8]) -> (Vec<u8>, [u64; 2]) {
        let asked = [ASK_FOR_TIME, request, ASK_FOR_TIME].concat();
        self.stream.write_all(&asked).expect("a server that listens");
        let mut received = Vec::new();
        loop {
            socket::receive(&mut self.stream, &mut received).expect("a server that answers");
            if let Some((reply, seconds)) = between_times(&received) {
                return (reply.to_vec(), seconds);
            }
        }
    }
}

/// `VA 4 t1234\r\ntick\r\n`, the reply, and the same with another time.
fn between_times(received: &[u8]) -> Option<(&[u8], [u64; 2])> {
    const HEAD: &[u8] = b"VA 4 t";
    const TAIL: &[u8] = b"\r\ntick\r\n";
    let second = |time: &[u8]| -> Option<u64> {
        let left: u64 = std::str::from_utf8(time.strip_prefix(HEAD)?).ok()?.parse().ok()?;
        Some(CLOCK_ENDS - left)
    };
    let first_ends = received.windows(TAIL.len()).position(|window| window == TAIL)?;
    let rest = received[first_ends + TAIL.len()..].strip_suffix(TAIL)?;
    let last_begins = rest.windows(HEAD.len()).rposition(|window| window == HEAD)?;
    let seconds = [second(&received[..first_ends])?, second(&rest[last_begins..])?];
    Some((&rest[..last_begins], seconds))
}

fn connect(port: u16) -> TcpStream {
    let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).expect("a server");
    stream.set_nodelay(true).expect("an option of every TCP stream");
    stream.set_read_timeout(Some(Duration::from_secs(20))).expect("a timeout that is not zero");
    stream
}

/// Sends bytes and no more, and returns all that comes back.
pub(crate) fn talk(port: u16, bytes: &[u8]) -> String {
    let mut stream = connect(port);
    // A server that refuses a request may hang up before it has read everything.
    let _ = stream.write_all(bytes).and_then(|()| stream.shutdown(Shutdown::Write));
    let mut received = Vec::new();
    let _ = stream.read_to_end(&mut received);
    let start = &received[..received.len().min(200)];
    format!("{} bytes: {}", received.len(), start.escape_ascii())
}
