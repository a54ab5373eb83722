//! The diffs of fixes.

use faultline_engine::Script;
use faultline_engine::catalog::{self, Setup};
use faultline_kernel::text::Lang;
use faultline_tiers::sweep;

use crate::listings::diff;

fn between(old: &str, new: &str) -> Vec<String> {
    let [old, new] = [old, new].map(|lines| Script::parse(lines).unwrap().setup);
    diff(&old, &new).lines(Lang::En)
}

#[test]
fn a_setting_is_shown_as_the_line_that_it_changes_or_else_by_itself() {
    let lines = between("run lock/redis", "run lock/redis\nset lease 60s\nset workers 3");
    assert_eq!(lines.len(), 4, "{lines:?}");
    assert_eq!(lines[..2], ["- workers = 2", "+ workers = 3"]);
    assert!(lines[2].starts_with('-') && lines[2].contains("ex=30"), "{lines:?}");
    assert!(lines[3].starts_with('+') && lines[3].contains("ex=60"), "{lines:?}");
}

#[test]
fn an_inserted_line_is_shown_with_its_neighbours() {
    let lines = between("run lock/redis", "run lock/redis\nset watchdog on");
    assert!(lines[0].starts_with(' ') && lines[1].starts_with('+'), "{lines:?}");
}

#[test]
fn a_new_function_ends_with_its_own_brace() {
    let lines = between("run lock/redisson\nset watchdog off", "run lock/redisson");
    let start = lines.iter().position(|line| line.starts_with("+ void watchdog()")).unwrap();
    assert_eq!([&lines[start - 1], &lines[start + 5]], ["  }", "+ }"], "{lines:#?}");
}

#[test]
fn a_long_diff_marks_the_lines_that_its_rival_lacks() {
    let setup = |job| Script::parse(&format!("run commit/xa\nset recovery {job}")).unwrap().setup;
    let (old, rivals) = (setup("none"), ["ends-all", "skips-running"].map(setup));
    let diff = diff(&old, &rivals[1]);
    assert_eq!(diff.distinct_lines(&old, &rivals)[0].code.trim(), "left -= running");
    assert!(diff.distinct_lines(&old, &rivals[1..]).is_empty());
}

#[test]
fn any_other_protocol_is_named_and_only_sql_takes_more_than_ten_rows() {
    for old in sweep(catalog::all()) {
        for new in catalog::all().filter(|new| new.arena == old.arena) {
            let diff = diff(&Setup::of(old), &Setup::of(new));
            let rows: usize = diff.roles.iter().map(|role| role.rows.len()).sum();
            assert!(rows <= 10 || new.arena.id == "wallet", "{} to {}", old.id, new.id);
            assert_eq!(diff.lines(Lang::En).is_empty(), old.id == new.id);
        }
    }
}
