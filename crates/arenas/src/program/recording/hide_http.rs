//! Puts placeholders into an HTTP request, so that the bank still reads it alike.
//!
//! What the bank looks for inside a value follows its placeholder: `{$1}-bank` for a host, `{$2}-42` for an order.

use faultline_python_calls::Data;

use super::placeholders::{Placeholders, map_enclosed, map_pieces, rewrite};
use crate::program::call::{self, Order, Start};
use crate::program::http::{BYSTANDERS, Url, is_order_field, order_in, plain, reads_header};

struct Request<'p> {
    placeholders: &'p mut Placeholders,
    /// The order that the bank reads from the real request.
    order: Option<Order>,
}

/// Hides the values in the list `http, channel, method, url, body, headers…`, and drops the headers that the bank does
/// not read.
pub(super) fn request(item: &mut Vec<Data>, placeholders: &mut Placeholders) {
    let order = match call::start("http", item.get(2..).unwrap_or_default()) {
        Ok(Start::Bank(request)) => Some(request.order),
        _ => None,
    };
    let mut request = Request { placeholders, order };
    let headers = item.split_off(item.len().min(5));
    if let [_, _, _, Data::Str(url), body] = &mut item[..] {
        *url = request.url(url);
        rewrite(body, |body| request.body(body));
    }
    for header in headers.as_chunks::<2>().0 {
        if let [Data::Str(name), Data::Str(value)] = header
            && reads_header(name)
        {
            let is_type = plain(name) == "contenttype";
            let cues: &[&str] = if is_type { &["json", "xml", "multipart"] } else { &[] };
            let value = with_cues(request.field(name, value), value, cues);
            item.extend([name.clone(), value].map(Data::Str));
        }
    }
}

impl Request<'_> {
    fn url(&mut self, url: &str) -> String {
        let Url { host: real, path, query, .. } = Url::of(url);
        let cues = [BYSTANDERS, &["bank", "charge", "pay"]].concat();
        let mut host = with_cues(self.value(&real), &real, &cues);
        if real.ends_with("stripe.com") && !host.ends_with("stripe.com") {
            host += ".stripe.com";
        }
        let segment = |segment| with_cues(self.order_name(segment), &plain(segment), &cues);
        let path = path.split('/').map(segment).collect::<Vec<_>>().join("/");
        let query = lossy(&self.form(query.as_bytes()));
        let scheme = if url.starts_with("https:") { "https" } else { "http" };
        format!("{scheme}://{host}/{path}{}{query}", if query.is_empty() { "" } else { "?" })
    }

    fn body(&mut self, body: &[u8]) -> Vec<u8> {
        if serde_json::from_slice::<serde_json::Value>(body).is_ok() {
            self.json(body)
        } else if let Some(xml) = body.strip_prefix(b"<") {
            [&b"<"[..], &self.placeholders.hide_whole(xml)].concat()
        } else {
            self.form(body)
        }
    }

    /// Replaces only the strings, since Stripe compares two bodies byte by byte.
    fn json(&mut self, body: &[u8]) -> Vec<u8> {
        let mut name = String::new();
        map_enclosed(body, &[("\"", "\"")], |literal, rest| {
            let real: String = serde_json::from_slice(&literal.concat()).unwrap_or_default();
            let hidden = if rest.trim_ascii_start().starts_with(b":") {
                name.clone_from(&real);
                self.name(&real)
            } else {
                self.field(&name, &real)
            };
            if hidden == real {
                return literal.concat();
            }
            serde_json::Value::String(hidden).to_string().into()
        })
    }

    fn form(&mut self, form: &[u8]) -> Vec<u8> {
        map_pieces(form, b"&", |pair| {
            let (name, value) = form_urlencoded::parse(pair).next().unwrap_or_default();
            let hidden = [self.name(&name), self.field(&name, &value)];
            if hidden == [name, value] {
                return pair.into();
            }
            let escape = |text: String| {
                text.replace('%', "%25").replace('&', "%26").replace('+', "%2B").replace('=', "%3D")
            };
            hidden.map(escape).join("=").trim_end_matches('=').into()
        })
    }

    /// Hides each part of a name such as `metadata[order_id]`.
    fn name(&mut self, name: &str) -> String {
        lossy(&map_pieces(name.as_bytes(), b"[]", |part| self.placeholders.hide(part)))
    }

    fn field(&mut self, name: &str, value: &str) -> String {
        if is_order_field(name) { self.order_name(value) } else { self.value(value) }
    }

    /// Hides a value, but not its numbers if the bank reads the order from them.
    fn order_name(&mut self, name: &str) -> String {
        let hidden = self.value(name);
        let numbers = match &self.order {
            order if order_in(name).ok() != *order || order_in(&hidden).ok() == *order => {
                return hidden;
            }
            Some(Order::Number(number)) => vec![*number],
            Some(Order::Among(numbers)) => numbers.clone(),
            Some(Order::Current) | None => return hidden,
        };
        let whole = lossy(&self.placeholders.hide_whole(name.as_bytes()));
        if whole == name {
            return whole;
        }
        numbers.iter().fold(whole, |name, number| format!("{name}-{}", number.0))
    }

    fn value(&mut self, value: &str) -> String {
        lossy(&self.placeholders.hide(value.as_bytes()))
    }
}

/// Appends the `cues` that `real` contains and `hidden` has lost.
fn with_cues(mut hidden: String, real: &str, cues: &[&str]) -> String {
    for cue in cues {
        if real.contains(cue) && !plain(&hidden).contains(cue) {
            hidden += &format!("-{cue}");
        }
    }
    hidden
}

fn lossy(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into()
}
