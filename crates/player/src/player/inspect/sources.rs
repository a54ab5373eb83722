//! The source code of the rules. `tools/hooks/sources` joins an arena's files into `source/ARENA.txt`, which is
//! loaded when somebody asks to see a rule.

use faultline_engine::catalog::Entry;

use super::tokens::{self, Excerpt};

/// Lists the source files of a protocol and its arena, relative to the arena's folder. The protocol's files come first,
/// so that a lookup finds the protocol's `acquire` rather than the worker's.
pub(crate) fn files(entry: &Entry) -> impl Iterator<Item = &'static str> {
    entry.sources.iter().chain(entry.arena.sources).copied()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Sources {
    pub of: &'static str,
    /// The files' contents, in the order of [`files`].
    pub texts: Vec<String>,
}

/// A rule and its file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Found {
    pub file: &'static str,
    pub excerpt: Excerpt,
}

impl Sources {
    /// Extracts a protocol's files from `joined`, where each file follows a form feed and its name.
    /// Returns `None` if a file is missing.
    pub(crate) fn read(entry: &Entry, joined: &str) -> Option<Sources> {
        let text = |file: &str| {
            let mut parts = joined.split('\x0c');
            parts.find_map(|part| part.strip_prefix(file)?.strip_prefix('\n')).map(str::to_owned)
        };
        Some(Sources { of: entry.id, texts: files(entry).map(text).collect::<Option<_>>()? })
    }

    /// Finds a rule's source. Returns `None` if there is no such rule, or if these sources belong to another protocol.
    pub(crate) fn find(&self, entry: &Entry, rule: &str) -> Option<Found> {
        if self.of != entry.id {
            return None;
        }
        files(entry).zip(&self.texts).find_map(|(file, text)| {
            let excerpt = tokens::function(text, rule)?;
            Some(Found { file, excerpt })
        })
    }
}

#[cfg(test)]
pub(crate) mod tests {
    use std::collections::BTreeMap;
    use std::process::{self, Command};
    use std::sync::LazyLock;
    use std::{env, fs};

    use faultline_engine::catalog;
    use faultline_engine::script::Script;
    use faultline_tiers::sweep;

    use super::*;

    fn none() -> &'static Entry {
        catalog::find("lock", "none").expect("it is in the catalog")
    }

    /// The file of each arena, as the hook writes it into the site.
    static JOINED: LazyLock<BTreeMap<&str, String>> = LazyLock::new(|| {
        let root = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");
        let site = env::temp_dir().join(format!("faultline-sources-{}", process::id()));
        let mut hook = Command::new("bash");
        hook.arg(format!("{root}/tools/hooks/sources"));
        hook.env("TRUNK_SOURCE_DIR", root).env("TRUNK_STAGING_DIR", &site);
        assert!(hook.status().unwrap().success());
        let file = |id: &str| fs::read_to_string(site.join(format!("source/{id}.txt"))).expect(id);
        let joined = catalog::all().map(|entry| (entry.arena.id, file(entry.arena.id))).collect();
        fs::remove_dir_all(&site).unwrap();
        joined
    });

    pub(crate) fn read(entry: &Entry) -> Sources {
        Sources::read(entry, &JOINED[entry.arena.id]).expect(entry.id)
    }

    #[test]
    fn the_rules_of_worker_gateway_and_bank_are_found() {
        let sources = read(none());
        for rule in ["acquire", "on_submit", "on_charge", "finish", "on_lease_ends"] {
            assert!(sources.find(none(), rule).is_some(), "{rule}");
        }
        let acquire = sources.find(none(), "acquire");
        assert_eq!(acquire.map(|found| found.file), Some("none.rs"), "not the worker's");
    }

    #[test]
    fn every_protocol_has_its_file() {
        for entry in catalog::all() {
            let sources = read(entry);
            assert!(!entry.sources.is_empty(), "{}", entry.id);
            assert!(sources.texts.iter().all(|text| text.contains("fn ")), "{}", entry.id);
        }
    }

    #[test]
    fn a_file_that_lacks_a_source_is_refused() {
        assert_eq!(Sources::read(none(), "\x0cnone.rs\nfn acquire() {}\n"), None);
    }

    #[test]
    fn nothing_is_shown_of_another_protocol() {
        let [none, redis] = ["none", "redis"].map(|id| catalog::find("lock", id).unwrap());
        let sources = read(none);
        assert!(sources.find(none, "finish").is_some());
        assert_eq!(sources.find(redis, "finish"), None);
    }

    #[test]
    fn every_rule_that_runs_stands_in_its_file() {
        let mut run = crate::player::opening::first();
        run.play(faultline_engine::Until::Quiet).unwrap();
        let runs = sweep(faultline_lessons::scripts::BUILT_IN);
        let runs = runs.map(|script| Script::parse(script.text).unwrap().play().timeline);
        for run in runs.chain([run]) {
            let entry = run.setup().entry;
            let sources = read(entry);
            for step in 1..=run.len() {
                let Some(rule) = run.record(step).and_then(|record| record.rule) else { continue };
                // These are branches of rules: the panel shows only the name.
                let branch = ["on_pay_while_busy", "ignore"].contains(&rule);
                assert!(branch || sources.find(entry, rule).is_some(), "{}: {rule}", entry.id);
            }
        }
    }
}
