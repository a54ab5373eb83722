//! Finds the names of nodes in a text.

use faultline_arenas::simulation::Simulation;
use faultline_engine::words::{Lang, narrate};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part<'t> {
    Text(&'t str),
    /// The node's index, and its name as written in the text.
    Name(usize, &'t str),
}

/// Lists the nodes' shown names in each language. Each language has all nodes in order.
pub fn in_all_languages(world: &Simulation) -> Vec<String> {
    Lang::ALL.map(|lang| narrate::shown_names(lang, world)).concat()
}

pub fn parts<'t>(names: &[String], text: &'t str) -> Vec<Part<'t>> {
    let mut parts = Vec::new();
    let (mut said, mut at) = (0, 0);
    while let Some(letter) = text[at..].chars().next() {
        // A name must start at a word boundary.
        let begins = !text[..at].ends_with(|it: char| it.is_ascii_alphanumeric() || it == '-');
        if begins && let Some((node, length)) = name_at(names, &text[at..]) {
            parts.extend([Part::Text(&text[said..at]), Part::Name(node, &text[at..at + length])]);
            at += length;
            said = at;
        } else {
            at += letter.len_utf8();
        }
    }
    parts.push(Part::Text(&text[said..]));
    parts.retain(|part| *part != Part::Text(""));
    parts
}

/// Returns the index of the node whose name starts `text`, and the name's length in bytes.
fn name_at(names: &[String], text: &str) -> Option<(usize, usize)> {
    // Capitalised, this is the database product rather than a node.
    if text.starts_with("Oracle") {
        return None;
    }
    let found = names.iter().enumerate().filter_map(|(node, name)| {
        let is_it = text.get(..name.len())?.eq_ignore_ascii_case(name);
        let goes_on =
            text[name.len()..].starts_with(|it: char| it.is_ascii_alphanumeric() || it == '-');
        (is_it && !goes_on).then_some((node, name.len()))
    });
    // An own name may begin with another: `pay` and `pay 2`.
    found.min_by_key(|(_, length)| usize::MAX - length)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_as_whole_words() {
        let names = ["gateway", "worker-a", "bank", "银行"].map(str::to_owned);
        let found = |text| -> Vec<(usize, String)> {
            let parts = parts(&names, text).into_iter();
            parts
                .filter_map(|part| match part {
                    Part::Name(node, text) => Some((node, text.to_owned())),
                    Part::Text(_) => None,
                })
                .collect()
        };
        let all = found(
            "The gateway asks worker-a’s Bank. Banks, bank-north and worker-ab do not count.",
        );
        assert_eq!(all, [(0, "gateway".into()), (1, "worker-a".into()), (2, "Bank".into())]);
        assert_eq!(found("银行响应 worker-a。"), [(3, "银行".into()), (1, "worker-a".into())]);
    }

    #[test]
    fn nothing_of_a_text_is_lost() {
        let names = ["bank".to_owned()];
        for text in ["", "bank", "the bank’s answer", "问过银行，得知“未付”"] {
            let said = parts(&names, text).into_iter().map(|part| match part {
                Part::Text(text) | Part::Name(_, text) => text,
            });
            assert_eq!(said.collect::<String>(), text);
        }
    }
}
