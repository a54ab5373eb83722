//! The page on a local port: `serve page`, and `faultline` alone.

mod backup;
mod ballot;
mod class;
#[cfg(test)]
mod class_tests;
mod connections;
mod exercise;
mod first_start;
mod networks;
mod room;
mod site;
mod site_url;
mod source;
mod store;

use std::io;
use std::net::{Ipv4Addr, TcpListener};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;

use axum::Router;
use axum::extract::State;
use axum::http::header::{
    ACCEPT_ENCODING, CACHE_CONTROL, CONTENT_ENCODING, CONTENT_SECURITY_POLICY, CONTENT_TYPE, ETAG,
    IF_NONE_MATCH, LOCATION, VARY, X_CONTENT_TYPE_OPTIONS,
};
use axum::http::{HeaderMap, HeaderName, HeaderValue, StatusCode, Uri};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use faultline_player::base::choices::DisplayMode;

use class::ClassServer;
use networks::Networks;
use site::Site;

/// The content codings and extensions of the compressed files that `make dist` writes, best compression first.
const CODINGS: [(&str, &str); 2] = [("br", ".br"), ("gzip", ".gz")];

/// The time after which a connection without a request is closed. Browsers open a new one unnoticed.
const MOST_IDLE: Duration = Duration::from_secs(15);

#[derive(clap::Args, Clone, Default)]
pub(super) struct ClassOptions {
    /// Address at which the class reaches this server through a proxy or tunnel
    #[arg(long, value_name = "URL", requires = "class", value_parser = site_url::parse)]
    public_url: Option<String>,
    /// Address of a lasting copy of the site, for links that are opened after the class
    #[arg(long, value_name = "URL", requires = "class", value_parser = site_url::parse)]
    take_home_url: Option<String>,
    /// Begin a new class [default: go on with this port's unfinished class of the last 3 hours]
    #[arg(long, requires = "class")]
    new_class: bool,
}

pub(super) fn serve_page(dir: Option<&Path>, port: u16, json: bool) -> io::Result<()> {
    let site = Site::of(dir)?;
    serve(vec![super::listen(port, json, "serving on http://ADDRESS/")?], site, None)
}

/// Serves the page and a class's voting, on the `given` address or else on a private one.
pub(super) fn serve_class(
    dir: Option<&Path>,
    given: Option<Ipv4Addr>,
    port: u16,
    options: &ClassOptions,
) -> io::Result<()> {
    let networks = Networks::choose(given, networks::own_addresses())?;
    let site = Site::of(dir)?;
    let mut listeners = vec![super::bind(networks.listening[0], port)?];
    let at = listeners[0].local_addr()?;
    for address in &networks.listening[1..] {
        listeners.push(super::bind(*address, at.port())?);
    }
    let mut class = ClassServer::new(at, &networks.students)?.with(options);
    match store::folder() {
        Some(folder) => class = class.kept_in(&folder, port != 0 && !options.new_class)?,
        None => super::complain("cannot save this class: set HOME or XDG_STATE_HOME"),
    }
    print!("{}", class.invitation());
    if let Some(choice) = networks.choice() {
        println!("{choice}");
    }
    serve(listeners, site, Some(class))
}

/// Serves the page and opens it in a browser. This is the default command.
pub(super) fn open_page() -> io::Result<()> {
    let site = Site::of(None)?;
    let says = "Faultline is at http://ADDRESS/ until you press Ctrl+C.";
    let listener = super::listen(8080, false, says).or_else(|_| super::listen(0, false, says))?;
    // If no browser starts, the user can still type the printed address.
    let _ = open::that_detached(format!("http://{}/", listener.local_addr()?));
    serve(vec![listener], site, None)
}

fn serve(listeners: Vec<TcpListener>, site: Site, class: Option<ClassServer>) -> io::Result<()> {
    let pages = get(answer).with_state(Arc::new(site));
    let class = class.map_or_else(Router::new, |class| class::routes(Arc::new(class)));
    let app = class.fallback_service(pages).layer(axum::middleware::map_response(secure));
    connections::serve(listeners, app, MOST_IDLE)
}

/// Adds the security headers that a page cannot set in a meta tag.
async fn secure(mut response: Response) -> Response {
    let headers = response.headers_mut();
    headers.insert(X_CONTENT_TYPE_OPTIONS, HeaderValue::from_static("nosniff"));
    let opener = HeaderName::from_static("cross-origin-opener-policy");
    headers.insert(opener, HeaderValue::from_static("same-origin"));
    response
}

async fn answer(State(site): State<Arc<Site>>, uri: Uri, asked: HeaderMap) -> Response {
    let missing = || (StatusCode::NOT_FOUND, "404 Not Found\n").into_response();
    let Some(mut name) = site::name(uri.path()) else { return missing() };
    if uri.path().ends_with('/') {
        name += if name.is_empty() { "index.html" } else { "/index.html" };
    } else if site.has_folder(&name) {
        // Without the slash, the browser would resolve relative addresses one folder too high.
        // Only the last name is sent back: a full path could begin with `//` and name another host.
        let last = uri.path().rsplit('/').next().unwrap_or_default();
        return (StatusCode::MOVED_PERMANENTLY, [(LOCATION, format!("./{last}/"))]).into_response();
    }
    let Some(original) = site.read(&name) else { return missing() };
    let mut smaller = CODINGS.into_iter().filter(|(coding, _)| accepts(&asked, coding));
    let (coding, file) = smaller
        .find_map(|(coding, ending)| Some((Some(coding), site.read(&format!("{name}{ending}"))?)))
        .unwrap_or((None, original));
    let tag = format!("\"{}{}\"", file.tag(), coding.unwrap_or_default());
    let mut headers = HeaderMap::new();
    let mut say = |header: HeaderName, value: &str| {
        headers.extend(HeaderValue::from_str(value).map(|value| (header, value)));
    };
    say(VARY, "Accept-Encoding");
    // The browser keeps the file but asks each time whether it changed.
    say(CACHE_CONTROL, "no-cache");
    say(ETAG, &tag);
    if DisplayMode::of_query(uri.query().unwrap_or_default()) != DisplayMode::Embedded {
        say(CONTENT_SECURITY_POLICY, "frame-ancestors 'self'");
    }
    if listed(&asked, IF_NONE_MATCH).any(|known| known.trim_start_matches("W/") == tag) {
        return (StatusCode::NOT_MODIFIED, headers).into_response();
    }
    say(CONTENT_TYPE, &site::content_type(&name));
    if let Some(coding) = coding {
        say(CONTENT_ENCODING, coding);
    }
    (headers, file.bytes).into_response()
}

/// Splits a comma-separated header into its items.
fn listed(headers: &HeaderMap, name: HeaderName) -> impl Iterator<Item = &str> {
    let lines = headers.get_all(name).into_iter().filter_map(|value| value.to_str().ok());
    lines.flat_map(|line| line.split(',')).map(str::trim)
}

/// Tells whether `Accept-Encoding` lists `coding` with a weight other than zero.
fn accepts(headers: &HeaderMap, coding: &str) -> bool {
    listed(headers, ACCEPT_ENCODING).any(|accepted| {
        let mut parts = accepted.split(';').map(str::trim);
        parts.next() == Some(coding)
            && !parts.any(|part| matches!(part, "q=0" | "q=0.0" | "q=0.00" | "q=0.000"))
    })
}

#[cfg(test)]
mod tests;
