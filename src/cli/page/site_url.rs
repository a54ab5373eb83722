//! The address of a site as a trainer types it: `--public-url` and `--take-home-url`.

use std::net::IpAddr;

use axum::http::Uri;
use percent_encoding::{AsciiSet, CONTROLS, utf8_percent_encode};

/// The characters that would end a link in HTML or Markdown.
const ESCAPED: &AsciiSet = &CONTROLS.add(b'"').add(b'<').add(b'>').add(b'`').add(b'\\');

/// The maximum length of an address. A longer address would not leave room for a course in a QR code.
const MOST_BYTES: usize = 200;

const NO_HOST: &str = "it has no valid host name in ASCII";

/// Returns the address with a scheme and a final slash, or says what is wrong with it.
pub(super) fn parse(typed: &str) -> Result<String, String> {
    complete(typed).map_err(|why| format!("{why}. Write it like https://example.com/faultline/"))
}

fn complete(typed: &str) -> Result<String, &'static str> {
    let typed = typed.trim().split('#').next().unwrap_or_default();
    if typed.contains(char::is_whitespace) {
        return Err("an address has no spaces");
    }
    if typed.contains('?') {
        return Err("leave out the '?' and what follows it");
    }
    let has_scheme = typed.contains("://");
    let prefix = if has_scheme { "" } else { "https://" };
    let uri = format!("{prefix}{}", utf8_percent_encode(typed, ESCAPED));
    let uri: Uri = uri.parse().map_err(|_| NO_HOST)?;
    let authority = uri.authority().ok_or(NO_HOST)?.as_str().to_lowercase();
    let host = uri.host().ok_or(NO_HOST)?.to_lowercase();
    if authority.contains('@') {
        return Err("leave out the user and password, as the whole class sees this address");
    }
    if authority != host && uri.port_u16().is_none_or(|port| port == 0) {
        return Err("a ':' must be followed by '//', or by a port from 1 to 65535");
    }
    if matches!(&*host, "" | "http" | "https") {
        return Err(NO_HOST);
    }
    if matches!(&*host, "0.0.0.0" | "[::]") {
        return Err("name the address that students open, not the one that the server listens on");
    }
    let scheme = match uri.scheme_str() {
        // IP addresses and host names without a dot seldom have a certificate.
        _ if !has_scheme && (!host.contains('.') || host.parse::<IpAddr>().is_ok()) => "http",
        Some(scheme @ ("http" | "https")) => scheme,
        _ => return Err("it must begin with https:// or http://"),
    };
    let mut url = format!("{scheme}://{authority}/");
    for folder in uri.path().split('/').filter(|name| !matches!(*name, "" | "index.html")) {
        url.extend([folder, "/"]);
    }
    if url.len() > MOST_BYTES { Err("it is too long for a QR code") } else { Ok(url) }
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn an_address_is_completed() {
        for (typed, meant) in [
            ("example.com", "https://example.com/"),
            (" HTTP://Example.com:81//Team/class ", "http://example.com:81/Team/class/"),
            ("https://example.com/a%20b/index.html#teach", "https://example.com/a%20b/"),
            ("example.com/课\"", "https://example.com/%E8%AF%BE%22/"),
            ("192.0.2.1:8080", "http://192.0.2.1:8080/"),
            ("localhost:81/a", "http://localhost:81/a/"),
            ("[::1]", "http://[::1]/"),
        ] {
            assert_eq!(parse(typed).as_deref(), Ok(meant));
        }
    }

    #[test]
    fn a_refusal_names_the_mistake() {
        for (typed, named) in [
            ("", "host name"),
            ("/faultline", "host name"),
            ("https//example.com", "host name"),
            ("https:/example.com", "'//'"),
            ("example.com:80800", "port"),
            ("ftp://example.com", "must begin with"),
            ("example.com/?present", "'?'"),
            ("example.com/my class", "spaces"),
            ("https://me:secret@example.com", "password"),
            ("0.0.0.0:8080", "students open"),
            (&"a".repeat(300), "too long"),
        ] {
            assert!(parse(typed).unwrap_err().contains(named), "{typed}");
        }
    }
}
