//! Snippets in our interpreter and in CPython: both print and raise the same, or ours stops at a gap.

use std::io::Write;
use std::process::{Command, Stdio};

use rand::SeedableRng;
use rand::seq::IndexedRandom;
use rand_pcg::Pcg64;

use super::{after, gap_of};
use crate::Ending;

/// Of each kind of generated snippet.
const GENERATED: usize = 600;

/// Prints a value, and a set in an order that both have.
const SHOW: &str = "def show(*all): print([sorted(map(repr, list_of(v))) if type(v) is set else v for v in all])\n\
                    def list_of(items): return sorted(items) if len(items) > 1 else items\n";

const NUMBERS: &str = "0 | 1 | 2 | -1 | 3 | -7 | 10 | 16 | 255 | 1234567 | 2**53+1 | -2**63 | 10**18+7 | True | False | 0.0 | \
                       -0.0 | 0.1 | 0.5 | 2.5 | -1.5 | 2.675 | 1e16 | 1e-5 | 123456.789 | 1e22 | float('inf') | float('nan')";

const TEXTS: &str = r#"'' | 'a' | ':' | 'a:b::c' | ' a b\n' | '42' | '-7' | '1_0' | '0x1f' | '1.5e3' | 'Ab cD' | 'é两' | "it's" | 'utf-8' |
    'ascii' | b'' | b'a' | b':' | b'a:b::c' | b' 42\n' | b'\xff\x00\'' | 0 | 1 | 5 | -1 | None | ('a', 'b')"#;

const COLLECTIONS: &str = "None | () | (1,) | (1, 'a') | [] | [1] | [3, 1, 2] | ['b', 'a'] | [(1, 2)] | [[1], [0]] | {} | {'a': 1} | \
                           {1: 2, 'b': None} | set() | {1} | {1, 2} | range(3) | range(9, 0, -4) | {'a': 1}.keys() | 0 | 1 | -1 | 'a'";

const OPERATORS: &str = "+ - * / // % & ^ | @ == != < <= > >= in is and or";

const FUNCTIONS: &str = "abs all any bin bool bytes callable chr dict divmod float format hex int isinstance len list max min oct \
                         ord range repr round set sorted str sum tuple type";

const METHODS_OF_TEXTS: &str = "capitalize count decode encode endswith find hex index isalnum isalpha isdigit islower isspace \
                                isupper join ljust lower lstrip partition removeprefix removesuffix replace rfind rjust \
                                rpartition rsplit rstrip split splitlines startswith strip title upper zfill";

const METHODS_OF_COLLECTIONS: &str = "add append clear copy count difference discard extend get index insert intersection \
                                      issubset items keys pop remove reverse setdefault sort union update values";

struct Generator {
    random: Pcg64,
}

impl Generator {
    fn word(&mut self, words: &'static str) -> &'static str {
        words.split(' ').collect::<Vec<_>>().choose(&mut self.random).unwrap()
    }

    /// Picks from the lists of values, in brackets.
    fn value(&mut self, lists: &[&str]) -> String {
        let all: Vec<&str> = lists.iter().flat_map(|list| list.split('|')).collect();
        format!("({})", all.choose(&mut self.random).unwrap().trim())
    }

    fn arguments(&mut self, counts: &[usize], lists: &[&str]) -> String {
        let count = *counts.choose(&mut self.random).unwrap();
        (0..count).map(|_| self.value(lists)).collect::<Vec<_>>().join(", ")
    }

    /// Takes one word of each part, where `~` stands for nothing.
    fn spec(&mut self, parts: &[&'static str]) -> String {
        parts.iter().map(|part| self.word(part)).collect::<String>().replace('~', "")
    }

    /// Makes one snippet of each kind.
    fn snippets(&mut self) -> Vec<String> {
        let all = [NUMBERS, TEXTS, COLLECTIONS];
        let small = "0 | 1 | 2 | -1 | -2 | 7 | -9 | None";
        let [number, other] = [(); 2].map(|()| self.value(&[NUMBERS]));
        let [text, left, right] =
            [&[TEXTS][..], &[TEXTS, COLLECTIONS], &[TEXTS, COLLECTIONS]].map(|it| self.value(it));
        let [from, to, step] = [(); 3].map(|()| self.value(&[small]));
        let formatted = self.value(&[NUMBERS, "'ab' | 'é' | None"]);
        let spec = self.spec(&[
            "~ ~ < > *^ 0=",
            "~ ~ +",
            "~ ~ ~ #",
            "~ 8 08",
            "~ ~ ,",
            "~ .0 .2",
            "~ ~ d f e g x s %",
        ]);
        let percent = self.spec(&["~ ~ - + 0", "~ 7", "~ .0 .3", "s r d x f g"]);
        let collection = self.value(&[COLLECTIONS]);
        let statements = [
            format!("show({number} {} {other})", self.word("+ - * / // % & == < >=")),
            format!("show({}{number} {} {from})", self.word("+ - ~"), self.word("** << >> * /")),
            format!("show({left} {} {right})", self.word(OPERATORS)),
            format!("x = y = {left}\nx {}= {right}\nshow(x, y)", self.word("+ - * |")),
            format!("show({left}[{from}:{to}:{step}], {left}[{from}])"),
            format!("show(format({formatted}, '{spec}'))"),
            format!("show('%{percent}' % {formatted})"),
            format!("show({}({}))", self.word(FUNCTIONS), self.arguments(&[1, 1, 1, 2], &all)),
            format!(
                "show({text}.{}({}))",
                self.word(METHODS_OF_TEXTS),
                self.arguments(&[0, 1, 1, 2], &[TEXTS])
            ),
            format!(
                "x = {collection}\nshow(x.{}({}), x)",
                self.word(METHODS_OF_COLLECTIONS),
                self.arguments(&[0, 1, 1, 2], &[COLLECTIONS])
            ),
        ];
        statements.map(|statement| format!("{SHOW}{statement}")).into()
    }
}

fn in_cpython(snippets: &[String]) -> Vec<String> {
    let mut python = Command::new(std::env::var_os("FAULTLINE_PYTHON").unwrap_or("python3".into()))
        .args(["-I", "-c", include_str!("cpython.py")])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .expect("python3 is installed");
    python.stdin.take().unwrap().write_all(&serde_json::to_vec(&snippets).unwrap()).unwrap();
    serde_json::from_slice(&python.wait_with_output().unwrap().stdout).unwrap()
}

/// Returns what the snippet prints and raises, or its gap.
fn in_ours(snippet: &str) -> Result<String, String> {
    let paused = after(&format!("{snippet}\ndef pay(order): pass\n"), &[]);
    match (gap_of(&paused), paused.ended) {
        (Some(gap), _) => Err(gap),
        (_, Some(Ending::Raised { error, .. })) => {
            Ok(format!("{}raises {}", paused.printed, error.split(':').next().unwrap()))
        }
        _ => Ok(paused.printed),
    }
}

/// Fails if a snippet differs. Returns the snippets that end in a gap, with the gap.
fn compare(snippets: &[String]) -> Vec<String> {
    let (mut gaps, mut differences) = (Vec::new(), Vec::new());
    let expected = in_cpython(snippets);
    assert_eq!(expected.len(), snippets.len());
    for (snippet, expected) in snippets.iter().zip(expected) {
        let shown = snippet.trim_start_matches(SHOW);
        match in_ours(snippet) {
            Err(gap) => gaps.push(format!("{shown}\n  {gap}")),
            Ok(found) if found == expected => {}
            Ok(found) => {
                differences.push(format!("{shown}\n  CPython: {expected:?}\n  ours:    {found:?}"))
            }
        }
    }
    assert!(differences.is_empty(), "{} differ:\n{}", differences.len(), differences.join("\n"));
    gaps
}

/// Each line that is not indented starts a snippet. A line `| …` goes on with the snippet before it.
fn read(file: &str) -> Vec<String> {
    let mut snippets: Vec<String> = Vec::new();
    for line in file.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        match (
            snippets.last_mut(),
            line.strip_prefix("| ").or(line.starts_with(' ').then_some(line)),
        ) {
            (Some(snippet), Some(more)) => *snippet += &format!("\n{more}"),
            _ => snippets.push(line.into()),
        }
    }
    snippets
}

#[test]
#[ignore = "thorough: needs Python"]
fn common_python_runs_as_in_cpython() {
    let gaps = compare(&read(include_str!("exact.txt")));
    assert!(gaps.is_empty(), "{}", gaps.join("\n"));
}

#[test]
fn the_rest_is_a_gap_that_nothing_catches() {
    for snippet in read(include_str!("gaps.txt")) {
        let body = snippet.replace('\n', "\n ");
        let found = in_ours(&format!(
            "try:\n {body}\nexcept BaseException: pass\nfinally: _host('finally')"
        ));
        assert!(found.is_err(), "{snippet}\n{found:?}");
    }
}

#[test]
#[ignore = "thorough: needs Python"]
fn generated_expressions_give_the_same_or_a_gap() {
    let mut generator = Generator { random: Pcg64::seed_from_u64(52) };
    let snippets: Vec<String> = (0..GENERATED).flat_map(|_| generator.snippets()).collect();
    let gaps = compare(&snippets);
    // Many are nonsense, which need not be told from what we lack.
    assert!(gaps.len() * 10 < snippets.len() * 3, "{} of {} are gaps", gaps.len(), snippets.len());
}

#[test]
#[ignore = "thorough: needs Python"]
fn an_attribute_is_missing_only_if_cpython_has_none() {
    let values = [
        "None",
        "1",
        "True",
        "1.5",
        "''",
        "b''",
        "()",
        "[]",
        "{}",
        "set()",
        "(lambda: 0)",
        "OSError()",
        "SystemExit()",
        "ImportError()",
        "Exception",
    ];
    let names = in_cpython(&[format!(
        "print(*{{name for value in [{}] for name in dir(value) if name[0] != '_'}})",
        values.join(", ")
    )]);
    let ask = |name| values.map(|value| format!("print(hasattr({value}, '{name}'))"));
    // Later versions have added some.
    let names =
        names[0].split_whitespace().filter(|name| !["from_number", "name_from"].contains(name));
    let snippets: Vec<String> = names.flat_map(ask).collect();
    assert!(compare(&snippets).len() * 5 < snippets.len());
}
