//! The environments that a program's settings lead to.

use super::super::{Environment, find};
use super::HEAD;

/// Lists the environments for a program that charges on two ways, as `A=1 B=x`.
fn environments(before: &str, test: &str) -> Vec<String> {
    let charge = "bank.charge(order, key=order)";
    let text =
        format!("{HEAD}{before}\ndef pay(order):\n if {test}:\n  {charge}\n else:\n  {charge}\n");
    let shown = |all: &Environment| {
        all.iter().map(|(name, value)| format!("{name}={value}")).collect::<Vec<_>>().join(" ")
    };
    find(&text, &|_| None).environments.iter().map(shown).collect()
}

#[test]
fn each_outcome_of_a_switch_gets_an_environment() {
    for (before, test, wanted) in [
        ("", "os.getenv('A')", &["A=1"][..]),
        ("", "not os.environ.get('A', 'on')", &["A="]),
        ("A = os.getenv('A', 'x').strip().lower()", "A == 'y'", &["A=y"]),
        ("", "os.getenv('APP_ENV', 'x') == 'x'", &["APP_ENV=other"]),
        ("YES = ('1', 'true')", "os.getenv('A') in YES", &["A=1"]),
        (
            "def on(name):\n return os.getenv(name, '') == 'y'",
            "on('A') or on('B')",
            &["A=y", "B=y", "A=y B=y"],
        ),
        ("ALL = {'x': 1, 'y': 0}", "ALL[os.getenv('A', 'x')]", &["A=other", "A=y"]),
        ("ALL = {'x': print, 'y': pay}", "ALL.get(os.getenv('A'))", &["A=x", "A=y"]),
        ("", "os.getenv('A') == 'x' or os.getenv('B') is None", &["A=x", "B=1", "A=x B=1"]),
    ] {
        assert_eq!(environments(before, test), wanted, "{test}");
    }
}

#[test]
fn a_setting_whose_outcomes_cannot_be_listed_is_no_switch() {
    for (before, test) in [
        ("", "int(os.getenv('A', '1')) > 5"),
        ("", "os.getenv('A', '').startswith('x')"),
        ("", "os.getenv('A', '') in 'xyz'"),
        ("", "os.getenv('A', str(time.time())) == 'x'"),
        ("", "os.getenv('A') == os.getenv('B')"),
        ("A = None\nif random.random() < 0.01:\n A = os.getenv('A')", "A"),
        ("ALL = {'x': 1}\nALL[package.name] = 0", "os.getenv('A') in ALL"),
        (
            "",
            "not os.getenv('A') and not os.getenv('B') and not os.getenv('C') and not os.getenv('D')",
        ),
    ] {
        assert_eq!(environments(before, test), [""; 0], "{test}");
    }
}
