//! Accepts connections, and closes idle ones to keep file descriptors free.
//! A phone holds two or three connections, and leaves without closing them.

use std::io;
use std::net::TcpListener;
use std::time::Duration;

use axum::Router;
use hyper::server::conn::http1;
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;

use crate::cli::clients::allow_many_files;
use crate::cli::complain;

/// Serves `app` for ever. Closes a connection that has sent no request for `most_idle`.
pub(super) fn serve(
    listeners: Vec<TcpListener>,
    app: Router,
    most_idle: Duration,
) -> io::Result<()> {
    allow_many_files();
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(most_idle);
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    runtime.block_on(async {
        for listener in listeners {
            listener.set_nonblocking(true)?;
            tokio::spawn(accept(
                tokio::net::TcpListener::from_std(listener)?,
                http.clone(),
                app.clone(),
            ));
        }
        std::future::pending().await
    })
}

async fn accept(listener: tokio::net::TcpListener, http: http1::Builder, app: Router) {
    let mut has_complained = false;
    loop {
        match listener.accept().await {
            Ok((stream, _)) => {
                let service = TowerToHyperService::new(app.clone());
                tokio::spawn(http.serve_connection(TokioIo::new(stream), service));
            }
            Err(why) if why.kind() == io::ErrorKind::ConnectionAborted => {}
            Err(why) => {
                if !std::mem::replace(&mut has_complained, true) {
                    complain(&format!(
                        "cannot accept a connection: {why}. New visitors wait until others leave; see `ulimit -n`"
                    ));
                }
                tokio::time::sleep(Duration::from_millis(100)).await;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{Read, Write};
    use std::net::{Ipv4Addr, TcpStream};

    use super::*;

    #[test]
    fn idle_connections_are_closed_but_a_waiting_request_is_answered() {
        const MOST_IDLE: Duration = Duration::from_millis(500);
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let address = listener.local_addr().unwrap();
        let app = Router::new().fallback(|| async {
            tokio::time::sleep(2 * MOST_IDLE).await;
            "news"
        });
        let requests = [("", ""), ("GET / HT", ""), ("GET / HTTP/1.1\r\n\r\n", "news")];
        let clients = requests.map(|(request, expected)| {
            let mut client = TcpStream::connect(address).unwrap();
            client.write_all(request.as_bytes()).unwrap();
            (client, expected)
        });
        std::thread::spawn(move || serve(vec![listener], app, MOST_IDLE));
        for (mut client, expected) in clients {
            client.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
            let mut answer = String::new();
            client.read_to_string(&mut answer).expect("the server closes the connection");
            assert_eq!(answer.rsplit('\n').next(), Some(expected));
        }
    }
}
