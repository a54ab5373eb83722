//! Tests of the diagrams' text. `tests/page/export.test.mjs` checks the diagrams with Mermaid itself.

use super::*;
use crate::Script;

fn diagram(script: &str) -> String {
    let played = Script::parse(script).unwrap().play();
    assert!(played.error.is_none(), "{:?}", played.error);
    mermaid(Lang::En, &played.timeline, "").replace("<br/>", " ")
}

fn assert_in_order(diagram: &str, parts: &[&str]) {
    let mut rest = diagram;
    for part in parts {
        rest = rest.split_once(part).unwrap_or_else(|| panic!("no {part} in {diagram}")).1;
    }
}

#[test]
fn a_pause_leads_to_the_broken_law() {
    let lesson = diagram(include_str!("../../../expired-lock.script"));
    let story =
        ["SET lock", "worker-a is paused", "s later", "Law broken: An order is charged once"];
    assert_in_order(&lesson, &story);
    assert!(lesson.ends_with("Order 42 charged twice\n"), "{lesson}");
}

#[test]
fn an_arrow_says_what_became_of_its_message() {
    for (then, arrow, remark) in [
        ("", "n0--)n1", "(still under way)"),
        ("drop gateway -> worker-a", "n0--xn1", "(lost)"),
        ("crash worker-a\nplay 1s", "n0--xn1", "(lost: receiver crashed)"),
        ("pause worker-a 2s\nplay 3s", "n0->>n1", "(sent 2 s earlier)"),
        ("crash gateway\nplay 1s", "n0->>n1", "ms earlier)"),
    ] {
        let script = format!("run lock/none\nsubmit order 42\n{then}\n");
        assert_in_order(&diagram(&script), &[arrow, remark]);
    }
}

#[test]
fn a_long_run_keeps_its_faults_and_counts_what_it_leaves_out() {
    let long = diagram("run agree/raft\nplay 300 steps\ncrash replica-a\nplay 5 steps\n");
    assert_in_order(&long, &["steps left out", "replica-a crashes"]);
    assert!(long.matches("->>").count() <= MOST_STEPS);
}

#[test]
fn syntax_in_a_text_is_escaped() {
    assert_eq!(one_line("a <> 1;\nend %% #"), "a #60;#62; 1#59; end #37;#37; #35;");
    assert_eq!(one_line("wrap: x"), "wrap#58; x");
    assert_eq!(wrapped("SET lock:42 a", 12), "SET lock:42<br/>a");
    assert_eq!(one_line(&"锁".repeat(999)), "锁".repeat(300) + "…");
}
