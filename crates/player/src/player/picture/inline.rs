//! Writes a style sheet into an SVG's attributes, with plain light colours.
//!
//! resvg, librsvg and slide programs know neither `var()` nor `light-dark()` nor `color-mix()`, and draw them black.

use std::collections::BTreeMap;

use faultline_engine::words::text::escaped;
use roxmltree::{Document, Node};

use super::selector::{specificity, split};

/// The name prefixes of the CSS properties that SVG also accepts as attributes.
const ATTRIBUTES: [&str; 8] = [
    "fill",
    "stroke",
    "opacity",
    "paint-order",
    "text-anchor",
    "font-size",
    "font-family",
    "font-weight",
];

/// A rule of a style sheet: its selectors and its declarations.
type Rule<'c> = (&'c str, &'c str);

/// Values by the name of their property or attribute.
type Values<'t> = BTreeMap<&'t str, String>;

/// Returns `svg` with the rules of `css` inlined as attributes.
pub(super) fn styled(svg: &str, css: &str) -> Result<String, roxmltree::Error> {
    let css: String = css.split("*/").filter_map(|part| part.split("/*").next()).collect();
    let css = css.split_whitespace().collect::<Vec<_>>().join(" ");
    Ok(write(Document::parse(svg)?.root_element(), &rules(&css), &Values::new()))
}

/// Lists the rules outside `@media` and other nested blocks.
fn rules(css: &str) -> Vec<Rule<'_>> {
    let (mut rules, mut depth) = (Vec::new(), 0);
    for part in css.split_terminator('}') {
        depth += part.matches('{').count();
        if depth == 1 {
            rules.extend(part.split_once('{'));
        }
        depth = depth.saturating_sub(1);
    }
    rules
}

fn write<'t>(node: Node<'t, '_>, rules: &[Rule<'t>], inherited: &Values<'t>) -> String {
    if !node.is_element() {
        return escaped(node.text().unwrap_or_default());
    }
    let declared = declared(node, rules);
    let mut variables = inherited.clone();
    variables.extend(declared.clone().into_iter().filter(|(name, _)| name.starts_with("--")));
    let mut attributes: Values =
        node.attributes().map(|it| (it.name(), it.value().to_owned())).collect();
    if node.parent_element().is_none() {
        attributes.insert("xmlns", "http://www.w3.org/2000/svg".to_owned());
    }
    for (name, value) in declared {
        let value = plain(value, &variables);
        if name.starts_with("--") {
            variables.insert(name, value);
        } else if !value.is_empty() && ATTRIBUTES.iter().any(|it| name.starts_with(it)) {
            attributes.insert(name, value.replace("transparent", "none"));
        }
    }
    let name = node.tag_name().name();
    let attribute = |(name, value): (&str, String)| format!(" {name}=\"{}\"", escaped(&value));
    let attributes: String = attributes.into_iter().map(attribute).collect();
    let content: String = node.children().map(|child| write(child, rules, &variables)).collect();
    format!("<{name}{attributes}>{content}</{name}>")
}

/// Collects the declarations that win the cascade for `node`.
fn declared<'t>(node: Node, rules: &[Rule<'t>]) -> Values<'t> {
    let matching = |(selectors, block): &Rule<'t>| Some((specificity(selectors, node)?, *block));
    let mut blocks: Vec<_> = rules.iter().filter_map(matching).collect();
    blocks.sort_by_key(|(specificity, _)| *specificity);
    let declarations = blocks.into_iter().flat_map(|(_, block)| block.split(';'));
    let mut values = Values::new();
    for (name, value) in declarations.filter_map(|it| it.split_once(':')) {
        match (name.trim(), value.trim().split_once(' ')) {
            ("font", Some((size, family))) => {
                values.extend([("font-size", size.into()), ("font-family", family.into())]);
            }
            (name, _) => _ = values.insert(name, value.trim().into()),
        }
    }
    values
}

/// Replaces the functions in `value` by their results, the innermost first. An unset variable becomes nothing.
fn plain(mut value: String, variables: &Values) -> String {
    const FUNCTIONS: [&str; 3] = ["var(", "light-dark(", "color-mix("];
    while let Some(start) = FUNCTIONS.iter().filter_map(|name| value.rfind(name)).max() {
        let call = split(&value[start..], &[' ', ',', ')'])[0].len();
        let Some((name, arguments)) = value[start..start + call].split_once('(') else { break };
        let arguments: Vec<&str> =
            split(arguments, &[',']).into_iter().map(|it| it.trim_matches([',', ' '])).collect();
        let result = match (name, &arguments[..]) {
            ("var", [name, fallback @ ..]) => {
                variables.get(name).cloned().unwrap_or_else(|| fallback.join(", "))
            }
            ("light-dark", [light, _]) => (*light).to_owned(),
            ("color-mix", ["in srgb", first, second]) => mix(first, second).unwrap_or_default(),
            _ => String::new(),
        };
        value.replace_range(start..value.len().min(start + call + 1), &result);
    }
    value
}

/// Mixes two colours such as `#0072b2 75%` and `#1c2733`.
fn mix(first: &str, second: &str) -> Option<String> {
    let (first, share) = first.strip_suffix('%')?.split_once(' ')?;
    let share = share.parse::<f64>().ok()? / 100.0;
    let channel = |colour: &str, at: usize| u8::from_str_radix(colour.get(at..at + 2)?, 16).ok();
    let mixed = |at| {
        let (first, second) = (f64::from(channel(first, at)?), f64::from(channel(second, at)?));
        Some(format!("{:02x}", (first * share + second * (1.0 - share)).round() as u8))
    };
    Some(format!("#{}{}{}", mixed(1)?, mixed(3)?, mixed(5)?))
}
