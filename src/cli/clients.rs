//! Serves many TCP clients at once, with one thread per client.

use std::collections::BTreeMap;
use std::io;
use std::net::{Shutdown, TcpListener, TcpStream};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

/// The maximum number of clients. A further client evicts the oldest, so nobody can lock others out.
const MOST: usize = 256;

/// The connected clients by id, which is their order of arrival.
type Clients = BTreeMap<u64, TcpStream>;

/// Raises the limit of open files as far as allowed, and returns it. The default on macOS is 256.
pub(super) fn allow_many_files() -> usize {
    rlimit::increase_nofile_limit(u64::MAX)
        .map_or(256, |limit| limit.try_into().unwrap_or(usize::MAX))
}

/// Accepts clients for ever, and calls `converse` for each. Errors of `converse` are ignored, as
/// they mean a broken connection. A client is dropped if a read or a write blocks for `patience`.
pub(super) fn serve(
    listener: &TcpListener,
    patience: Duration,
    converse: impl Fn(TcpStream, u64) -> io::Result<()> + Send + Sync + 'static,
) -> ! {
    // A client takes two files, and the process needs some for itself.
    let most = MOST.min(allow_many_files() / 3);
    serve_at_most(most, listener, patience, converse)
}

fn serve_at_most(
    most: usize,
    listener: &TcpListener,
    patience: Duration,
    converse: impl Fn(TcpStream, u64) -> io::Result<()> + Send + Sync + 'static,
) -> ! {
    let clients = Arc::new(Mutex::new(Clients::new()));
    let converse = Arc::new(converse);
    for id in 1..=u64::MAX {
        let admitted = listener.accept().and_then(|(stream, _)| {
            stream.set_nodelay(true)?;
            stream.set_read_timeout(Some(patience))?;
            stream.set_write_timeout(Some(patience))?;
            admit(&mut lock(&clients), most, id, stream.try_clone()?);
            let (others, converse) = (Arc::clone(&clients), Arc::clone(&converse));
            thread::Builder::new().spawn(move || {
                let _ = converse(stream, id);
                lock(&others).remove(&id);
            })
        });
        if admitted.is_err() {
            // The process may be out of files or threads. Wait for other clients to leave.
            lock(&clients).remove(&id);
            thread::sleep(Duration::from_millis(20));
        }
    }
    unreachable!("nobody has so many clients")
}

fn admit(clients: &mut Clients, most: usize, id: u64, client: TcpStream) {
    if clients.len() >= most
        && let Some((_, first)) = clients.pop_first()
    {
        let _ = first.shutdown(Shutdown::Both);
    }
    clients.insert(id, client);
}

/// Locks the map of clients. Ignores poisoning, as the map is never left half-changed.
fn lock(clients: &Mutex<Clients>) -> MutexGuard<'_, Clients> {
    clients.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::io::{Read, Write};
    use std::net::{Ipv4Addr, SocketAddr};

    const SEATS: usize = 4;

    fn begin(
        patience: Duration,
        converse: impl Fn(TcpStream, u64) -> io::Result<()> + Send + Sync + 'static,
    ) -> SocketAddr {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let address = listener.local_addr().unwrap();
        thread::spawn(move || -> () { serve_at_most(SEATS, &listener, patience, converse) });
        address
    }

    fn echo(mut stream: TcpStream, _: u64) -> io::Result<()> {
        let mut heard = [0];
        loop {
            stream.read_exact(&mut heard)?;
            stream.write_all(&heard)?;
        }
    }

    #[test]
    fn a_silent_crowd_locks_nobody_out() {
        let address = begin(Duration::from_secs(60), echo);
        let crowd: Vec<_> = (0..3 * SEATS).map(|_| TcpStream::connect(address).unwrap()).collect();
        let mut client = TcpStream::connect(address).unwrap();
        client.set_read_timeout(Some(Duration::from_secs(10))).unwrap();
        client.write_all(b"?").unwrap();
        let mut heard = [0];
        client.read_exact(&mut heard).unwrap();
        assert_eq!(&heard, b"?");
        assert_eq!((&crowd[0]).read(&mut heard).unwrap(), 0, "the oldest has made room");
    }

    #[test]
    fn who_does_not_speak_is_dropped() {
        let mut client = TcpStream::connect(begin(Duration::from_millis(50), echo)).unwrap();
        assert_eq!(client.read(&mut [0]).unwrap(), 0);
    }

    #[test]
    fn who_does_not_read_is_dropped() {
        let (gave_up, has_given_up) = std::sync::mpsc::channel();
        let flood = move |mut stream: TcpStream, _| loop {
            if let Err(why) = stream.write_all(&[0; 65_536]) {
                let _ = gave_up.send(());
                return Err(why);
            }
        };
        let client = TcpStream::connect(begin(Duration::from_millis(50), flood)).unwrap();
        has_given_up.recv_timeout(Duration::from_secs(20)).unwrap();
        drop(client);
    }
}
