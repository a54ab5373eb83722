//! Tests of the behaviour that the memcached manual promises.

use super::*;

#[derive(Default)]
struct Server {
    cache: Cache,
    calendar: Calendar,
    connection: Connection,
}

impl Server {
    /// Sends a request and returns the reply. In both, `|` stands for a line break.
    fn ask(&mut self, line: &str) -> String {
        let request = line.replace('|', "\r\n") + "\r\n";
        let Self { cache, calendar, connection } = self;
        let reply = connection.receive(request.as_bytes(), cache, calendar);
        let reply = String::from_utf8(reply).expect("text");
        reply.strip_suffix("\r\n").expect("a whole line").replace("\r\n", "|")
    }

    fn tell(&mut self, story: &[(&str, &str)]) {
        for (line, reply) in story {
            assert_eq!(self.ask(line), *reply, "{line}");
        }
    }

    fn wait_s(&mut self, seconds: u64) {
        let now = self.calendar.unix_ms().unwrap_or_default();
        self.calendar.set_now(now + seconds * 1_000);
    }
}

#[test]
fn a_lease_is_given_once_and_lost_to_an_invalidation() {
    let mut server = Server::default();
    server.tell(&[
        ("mg balance v", "EN"),
        ("mg balance v c N30", "VA 0 c1 W|"),
        ("mg balance v c N30", "VA 0 c1 Z|"),
        ("md balance", "HD"),
        ("ms balance 3 C1|100", "NF"),
        ("mg balance v c N30", "VA 0 c2 W|"),
        ("ms balance 3 C1|100", "EX"),
        ("ms balance 3 C2|200", "HD"),
        ("mg balance v c t", "VA 3 c3 t-1|200"),
    ]);
}

#[test]
fn a_stale_item_is_served_while_one_client_renews_it() {
    let mut server = Server::default();
    server.tell(&[
        ("ms balance 3 T60|100", "HD"),
        ("md balance I T30", "HD"),
        ("mg balance v c t", "VA 3 c2 t30 X W|100"),
        ("mg balance v", "VA 3 Z X|100"),
        ("ms balance 3 C1 I|150", "HD"),
        ("mg balance v c t", "VA 3 c3 t30 Z X|150"),
    ]);
    server.tell(&[("ms balance 3 C3 T60|200", "HD"), ("mg balance v t", "VA 3 t60|200")]);
}

#[test]
fn one_client_renews_an_item_before_it_expires() {
    let mut server = Server::default();
    server.tell(&[("ms balance 3 T60|100", "HD"), ("mg balance v t R30", "VA 3 t60|100")]);
    server.wait_s(31);
    server.tell(&[
        ("mg balance v t R30", "VA 3 t29 W|100"),
        ("mg balance v t R30", "VA 3 t29 Z|100"),
    ]);
    server.wait_s(29);
    server.tell(&[("mg balance v t R30", "EN")]);
    assert!(server.cache.iter().next().is_none());
}
