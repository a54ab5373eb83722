//! Matches CSS selectors against a static picture, without hover or focus.
//!
//! Supports only what `static/diagram.css` needs: names, classes, `:root`, `:is()`, `:not()`,
//! `:has()`, descendants and children. Other selectors never match.

use roxmltree::Node;

/// The specificity of a class; an element's name has 1.
const CLASS: u32 = 100;

/// Returns the highest specificity among the selectors in `list` that match `node`.
pub(super) fn specificity(list: &str, node: Node) -> Option<u32> {
    split(list, &[','])
        .into_iter()
        .filter_map(|it| complex(it.trim_matches([',', ' ']), node))
        .max()
}

/// Splits `text` before each of the `marks` that is outside parentheses.
pub(super) fn split<'t>(text: &'t str, marks: &[char]) -> Vec<&'t str> {
    let (mut parts, mut start, mut depth) = (Vec::new(), 0, 0);
    for (at, sign) in text.char_indices() {
        depth += i32::from(sign == '(') - i32::from(sign == ')');
        if depth == 0 && at > start && marks.contains(&sign) {
            parts.push(&text[start..at]);
            start = at;
        }
    }
    parts.push(&text[start..]);
    parts
}

fn complex(selector: &str, node: Node) -> Option<u32> {
    let last = split(selector, &[' ']).pop()?;
    let parts = split(last.trim(), &['.', ':']);
    let own = parts.into_iter().map(|part| simple(part, node)).sum::<Option<u32>>()?;
    let before = selector.strip_suffix(last)?.trim_end();
    let above = match before.strip_suffix(" >") {
        _ if before.is_empty() => 0,
        Some(parent) => complex(parent, node.parent_element()?)?,
        None => node.ancestors().skip(1).find_map(|ancestor| complex(before, ancestor))?,
    };
    Some(own + above)
}

fn simple(part: &str, node: Node) -> Option<u32> {
    if let Some(class) = part.strip_prefix('.') {
        return node.attribute("class")?.split(' ').any(|it| it == class).then_some(CLASS);
    }
    match part.strip_suffix(')').and_then(|call| call.split_once('(')) {
        Some((":is", list)) => specificity(list, node),
        Some((":not", list)) => specificity(list, node).is_none().then_some(CLASS),
        Some((":has", list)) => node.descendants().skip(1).find_map(|it| specificity(list, it)),
        _ if part == ":root" => (node == node.document().root_element()).then_some(CLASS),
        _ if part == "*" => Some(0),
        _ => node.has_tag_name(part).then_some(1),
    }
}
