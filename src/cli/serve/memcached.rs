//! `serve memcached`

use std::io::{self, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::{Mutex, PoisonError};

use faultline_kernel::services::memcached::{Cache, Calendar, Connection};

use super::{INPUT_BUFFER, PATIENCE, unix_ms};
use crate::cli::clients;

/// Serves the simulated memcached for ever. All clients share one cache.
pub fn serve_memcached_on(listener: &TcpListener) -> ! {
    let server = Mutex::<MemcachedServer>::default();
    clients::serve(listener, PATIENCE, move |stream, _| serve_client(stream, &server))
}

#[derive(Default)]
struct MemcachedServer {
    cache: Cache,
    calendar: Calendar,
}

impl MemcachedServer {
    fn receive(&mut self, connection: &mut Connection, bytes: &[u8]) -> Vec<u8> {
        let MemcachedServer { cache, calendar } = self;
        calendar.set_now(unix_ms());
        while let Some(key) = calendar.take_due() {
            cache.expire(&key);
        }
        connection.receive(bytes, cache, calendar)
    }
}

fn serve_client(mut stream: TcpStream, server: &Mutex<MemcachedServer>) -> io::Result<()> {
    let mut connection = Connection::default();
    let mut input = [0; INPUT_BUFFER];
    while !connection.is_closed() {
        let length = stream.read(&mut input)?;
        if length == 0 {
            break;
        }
        // A poisoned lock is fine: commands do not panic, so the cache is never left half-changed.
        let mut server = server.lock().unwrap_or_else(PoisonError::into_inner);
        let output = server.receive(&mut connection, &input[..length]);
        drop(server);
        stream.write_all(&output)?;
    }
    Ok(())
}
