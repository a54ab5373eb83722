use proptest::prelude::*;
use proptest::test_runner::RngSeed;

use super::clean;

const PROGRAM: &str = "\
import bank

def pay(order):
    #先加锁
    if not bank.is_paid(
order):
        bank.charge(order, key=f\"{order:>8}\")
";

/// Valid Python that looks pasted.
const LOOKALIKES: [&str; 14] = [
    "x = '\u{a0}\u{200b}\u{3000}' # \u{a0}it's",
    "x = 'a\\'\u{a0}', r'\\\\', '\u{a0}'",
    "x = 'a\\\n  \u{a0}b'",
    "'''\n```python\n>>> 1\n... \u{feff}\n```\n'''",
    "x = \"\"\"\n    \"a\" \\\"\"\"\n1 import a\n\"\"\"",
    "x = f\"{\"\u{a0}\".join(y)}{{\u{a0}{z:\u{a0}>{n}}\"",
    "x = f'{y:#x}\u{a0}{y:\"<3}', '\u{a0}'",
    "x = rf'\\{y['\u{a0}']}'",
    "x = 1 if'{'else'\u{a0}'",
    "...",
    "1\n2",
    "  # indented\nif x:\n    y = [\n1]",
    "  \x0cif x:\n  y",
    "a\u{200d}b = 1",
];

fn each_line(text: &str, change: impl Fn(usize, &str) -> String) -> String {
    text.lines().enumerate().map(|(at, line)| change(at, line) + "\n").collect()
}

fn indented(text: &str) -> String {
    each_line(text, |_, line| format!("    {line}"))
}

fn with_prompts(text: &str) -> String {
    each_line(text, |at, line| format!("{} {line}", if at < 3 { ">>>" } else { "..." }))
}

#[test]
fn prose_and_other_languages_are_blanked() {
    let post =
        format!("Here's how:\n```sh\npip install redis\n```\n```Python\n{PROGRAM}```\nDone.");
    assert_eq!(clean(&post), format!("\n\n\n\n\n{PROGRAM}\n"));
    assert_eq!(clean("```\na\n```\nand\n  ```\n  b\n  ```"), "\na\n\n\n\nb\n");
    assert_eq!(clean("```py\na\n```\nprints\n```\nb\n```"), "\na\n\n\n\n\n");
}

#[test]
fn one_fence_is_enough() {
    assert_eq!(clean("```python\na\n"), "\na\n");
    assert_eq!(clean("a\n```\n"), "a\n\n");
}

#[test]
fn what_a_console_printed_is_blanked() {
    assert_eq!(clean(">>> f(\n... )\nit's 1\n... and so on\n>>>\n>>> b"), "f(\n)\n\n\n\nb");
}

#[test]
fn odd_spaces_become_plain() {
    assert_eq!(clean("\u{feff}if\u{a0}a:\r\n\u{3000}\u{3000}b\u{200b}c\r"), "if a:\n    bc\n");
}

#[test]
fn strings_keep_their_indent_and_lose_prompts_and_numbers() {
    assert_eq!(clean("  a = '''\n  b'''\n  c"), "a = '''\n  b'''\nc");
    assert_eq!(clean(">>> a = '''\n...  b'''"), "a = '''\n b'''");
    assert_eq!(clean("1 import a\n2 '''\n3  b'''"), "import a\n'''\n b'''");
}

#[test]
fn gutters_of_several_styles_are_removed() {
    for mark in ["", " ", "\t", "  ", ": ", ". ", " | "] {
        let numbered = each_line(PROGRAM, |at, line| format!("{:>3}{mark}{line}", at + 7));
        assert_eq!(clean(&numbered), PROGRAM, "{numbered}");
    }
}

#[test]
fn what_is_ambiguous_is_left_to_the_parser() {
    for text in ["1 import a\n3 b", "1 import a\nb", "a = 1\n>>> a", "    a\nif b:\n    c"] {
        assert_eq!(clean(text), text);
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), ..ProptestConfig::default() })]

    #[test]
    fn valid_python_stays_as_it_is(
        parts in prop::collection::vec(prop::sample::select(&LOOKALIKES[..]), 1..5),
    ) {
        let text = parts.join("\n");
        prop_assert_eq!(clean(&text), text);
    }

    #[test]
    fn all_ways_of_pasting_combine(ways in any::<[bool; 6]>()) {
        let steps: [fn(&str) -> String; 6] = [
            with_prompts,
            |text| each_line(text, |at, line| format!("{:>2} {line}", at + 1)),
            |text| format!("```python\n{text}```\n"),
            indented,
            |text| text.replace(' ', "\u{a0}"),
            |text| text.replace('\n', "\u{200b}\r\n").replace("锁\u{200b}", "锁"),
        ];
        let chosen = steps.iter().zip(ways).filter(|(_, is_chosen)| *is_chosen);
        let pasted = chosen.fold(PROGRAM.to_owned(), |text, (step, _)| step(&text));
        let expected = if ways[2] { format!("\n{PROGRAM}\n") } else { PROGRAM.to_owned() };
        prop_assert_eq!(clean(&pasted), expected);
    }

    #[test]
    fn any_text_keeps_its_lines(text in "(```|>>> |\\.\\.\\. |'''|def |[0-2f'\"{}():#\\\\ \n\u{a0}\u{200b}锁]){0,40}") {
        prop_assert_eq!(clean(&text).matches('\n').count(), text.matches('\n').count());
    }
}
