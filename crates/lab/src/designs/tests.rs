//! After a change, read the new `golden.txt` cell by cell: `UPDATE_GOLDEN=1 make exhaustive ONLY=designs` writes it.

use std::sync::LazyLock;

use faultline_engine::run::instruction::Move;

use super::*;
use crate::runner::replay;

static FILLED: LazyLock<[Designs; 7]> = LazyLock::new(|| {
    tables::ALL.map(|table| {
        let mut job = Designs::of(table.chapter).unwrap();
        while !job.work() {}
        job
    })
});

fn cells() -> Vec<(&'static DesignTable, &'static Design, &'static Fault, &'static Cell)> {
    let mut all = Vec::new();
    for Designs { table, cells } in &*FILLED {
        for (design, row) in table.designs.iter().zip(cells.chunks(table.columns().len())) {
            for (fault, cell) in table.columns().into_iter().zip(row) {
                let missing = || panic!("no run: {}, {}", design.title.en, fault.title.en);
                all.push((*table, design, fault, cell.as_ref().unwrap_or_else(missing)));
            }
        }
    }
    all
}

#[test]
#[ignore = "thorough"]
fn the_tables_are_as_they_were_last_read() {
    let mut text = String::new();
    for (table, design, fault, cell) in cells() {
        if fault.title == table.faults[0].title {
            text += &format!("{}: {}\n", table.chapter, design.title.en);
        }
        let Item { at, text: outcome, note, .. } = words::item(Lang::En, table, fault, cell);
        let (fault, step) = (fault.title.en, cell.struck_after);
        text += format!("  {fault:56} step {step:2}  {at:1} {outcome} {note}").trim_end();
        text.push('\n');
    }
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/src/designs/golden.txt");
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        std::fs::write(file, &text).unwrap();
    }
    assert!(std::fs::read_to_string(file).unwrap() == text, "the tables are now:\n{text}");
}

#[test]
#[ignore = "thorough"]
fn each_cell_opens_a_run_that_has_its_fault_and_ends_as_the_cell_says() {
    for (table, design, fault, cell) in cells() {
        let script = words::script(table, design, fault, cell);
        let run = replay(&script).expect(&script);
        let replayed = Cell::of(table, &run, cell.struck_after).unwrap();
        let said = |cell| words::item(Lang::En, table, fault, cell);
        assert_eq!((said(&replayed), replayed.step), (said(cell), cell.step), "{script}");
        let is_struck = run.moves(run.len()).iter().any(|made| matches!(made, Move::Give { .. }));
        assert_eq!(is_struck, !matches!(fault.strike, Strike::Nothing), "{script}");
        assert_eq!(run.index().misfires(), [], "{script}");
    }
}

#[test]
#[ignore = "thorough"]
fn playing_on_neither_spoils_a_tick_nor_ends_a_blockage() {
    for (table, _, _, cell) in cells() {
        let mut run = cell.script.play().timeline;
        run.play_out_within(1_000);
        assert_eq!(Cell::of(table, &run, 0).unwrap().harm, cell.harm, "{}", cell.script);
        if cell.harm == CellHarm::None {
            assert_eq!(run.first_damage(run.len()), None, "{}", cell.script);
        }
    }
}

#[test]
#[ignore = "thorough"]
fn a_tick_that_rests_on_an_assumption_has_a_star_and_a_footnote() {
    let queues = FILLED.iter().find(|job| job.table.chapter == "queues").unwrap();
    let sheet = queues.sheet(Lang::En, &Working::default());
    let [.., Block::Table(_, lines), Block::Text(footnote), _] = &sheet.blocks[..] else {
        panic!("{:?}", sheet.blocks)
    };
    let first_cells: Vec<&str> = lines.iter().map(|line| line.cells[0].text.as_str()).collect();
    assert_eq!(first_cells[2..], ["credited once*", "credited once"], "in Redis, and in a table");
    assert!(footnote.text.starts_with("* Assumes “appendfsync always”"), "{}", footnote.text);
}

#[test]
#[ignore = "thorough"]
fn a_cell_that_says_charged_twice_stops_at_the_second_charge() {
    let is_twice = |cell: &Cell| cell.harm == CellHarm::Damage && cell.payment.times() == 2;
    for (.., cell) in cells().into_iter().filter(|(table, ..)| table.chapter == "locks") {
        if is_twice(cell) {
            let run = cell.script.play().timeline;
            let step = run.first_damage(run.len()).map(|(_, step)| step);
            assert_eq!(step, Some(cell.step), "{}", cell.script);
        }
    }
}
