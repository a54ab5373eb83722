//! The transcript of a SQL run on a sheet. The worker writes its HTML, to keep this code out of the page's first load.

use faultline_arenas::wallet::transcript::{Exchange, Passage, Told};
use faultline_engine::words::text::escaped;

use super::sheet::Block;

pub(super) fn blocks(transcript: &Told) -> [Block; 2] {
    [Block::Heading(transcript.heading.clone()), Block::Figure(html(transcript))]
}

fn html(Told { start, calls, steps, findings, notes, .. }: &Told) -> String {
    let mut html =
        format!(r#"<div class="transcript" data-calls="{}">{}<ol>"#, calls.len(), passage(start));
    for turn in steps.chunk_by(|one, next| one.call == next.call) {
        let nth = turn[0].call - 1;
        let code: String = turn.iter().map(|step| exchange(&step.exchange)).collect();
        html += &format!(r#"<li data-call="{nth}">{}{code}</li>"#, element("b", &calls[nth]));
    }
    let findings: String = findings.iter().map(passage).collect();
    let notes: String = notes.iter().map(|note| element("p", note)).collect();
    html + &format!(r#"</ol><div class="transcript-found">{findings}</div>{notes}</div>"#)
}

fn passage(passage: &Passage) -> String {
    element("p", &passage.text) + &exchange(&passage.exchange)
}

fn exchange(Exchange { sql, result }: &Exchange) -> String {
    let result = result.iter().map(|line| element("samp", &format!("-- {line}")));
    sql.iter().map(|sql| element("code", sql)).chain(result).collect()
}

fn element(tag: &str, text: &str) -> String {
    format!("<{tag}>{}</{tag}>", escaped(text))
}
