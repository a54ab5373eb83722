//! Reading a real server's replies.

use std::io::{self, ErrorKind, Read};
use std::net::TcpStream;

/// Appends the next bytes that arrive. A closed connection is an error.
pub(crate) fn receive(stream: &mut TcpStream, received: &mut Vec<u8>) -> io::Result<()> {
    let mut chunk = [0; 4096];
    loop {
        match stream.read(&mut chunk) {
            Ok(0) => return Err(ErrorKind::UnexpectedEof.into()),
            // Linux does not restart a read with a timeout after a signal, such as that of another test's child.
            Err(error) if error.kind() == ErrorKind::Interrupted => {}
            read => return read.map(|length| received.extend_from_slice(&chunk[..length])),
        }
    }
}
