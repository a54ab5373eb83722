//! Reads a release's folder, with its `links.tsv`, its sessions, and what it showed for each in `shown.tsv`.

use std::fs;

use faultline::page::State;
use faultline::page::saved::restore;

use super::fresh;

/// A release, by the name of its folder in `tests/data/released/`.
pub(super) struct Release(pub &'static str);

impl Release {
    pub(super) fn read(&self, file: &str) -> String {
        fs::read_to_string(format!("tests/data/released/{}/{file}", self.0)).expect(file)
    }

    pub(super) fn table<const COLUMNS: usize>(&self, file: &str) -> Vec<[String; COLUMNS]> {
        let cells = |line: &str| line.split('\t').map(str::to_owned).collect::<Vec<_>>();
        self.read(file).lines().map(|line| cells(line).try_into().expect(line)).collect()
    }

    pub(super) fn sessions(&self) -> Vec<String> {
        let rows = self.table::<5>("shown.tsv").into_iter();
        rows.filter(|[_, kind, ..]| kind == "session").map(|[name, ..]| name).collect()
    }

    pub(super) fn opened(&self, session: &str) -> State {
        restore(&self.read(&format!("{session}.session")), fresh()).expect("a session")
    }

    /// Checks the step at which the release showed a link or a session, if it showed a run.
    pub(super) fn assert_step_as_then(&self, page: &State, name: &str, kind: &str) {
        let row = self.table("shown.tsv").into_iter().find(|row| row[0] == name && row[1] == kind);
        let [_, _, _, step, _] = row.expect(name);
        if let Some(step) = step.split(' ').nth(1) {
            assert_eq!(page.run().look().position().to_string(), step, "{name}");
        }
    }
}
