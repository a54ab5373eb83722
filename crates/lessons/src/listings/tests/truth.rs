//! Checks every listing against runs of its protocol. `docs/listings.md` names the checks.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::{env, fs};

use faultline_arenas::simulation::Health;
use faultline_engine::catalog::{self, Entry, Setup};
use faultline_engine::{Script, Timeline};
use faultline_kernel::text::Lang;
use faultline_tiers::is_thorough;

use super::{FILES, runs};
use crate::listings::files::File;
use crate::listings::{Listing, Listings, Tracker, facts};

const MOST_COLUMNS: usize = 48;

/// The findings about some listings.
#[derive(Default)]
pub(super) struct Audit {
    /// Each kind of mismatch between a listing and a run, with its first occurrence.
    pub(super) untruths: BTreeMap<String, String>,
    /// The lines and values that have a cue, each with whether a run has matched it.
    declared: BTreeMap<((&'static str, usize), &'static str), bool>,
    /// Each rule with a line on which it leaves the badge.
    badges: BTreeSet<String>,
    /// Every step with its facts and lines, for a listing's author.
    trace: String,
}

impl Audit {
    fn object(&mut self, untruth: String, place: &str) {
        self.untruths.entry(untruth).or_insert_with(|| place.into());
    }

    pub(super) fn run(&mut self, files: &[File], name: &str, run: &Timeline) {
        let listings = Listings::read(files, run.setup()).unwrap();
        let name = format!("{}, {name}", run.setup().entry.id);
        let settings: Vec<String> =
            run.setup().settings.changed().iter().map(ToString::to_string).collect();
        _ = writeln!(self.trace, "\n== {name} {settings:?}\n{}", printed(&listings));
        listings.roles.iter().for_each(|listing| self.shape(listing, &name));
        let mut tracker = Tracker::with(listings, run);
        for step in 1..=run.len() {
            tracker.follow(run, step, 1);
            self.step(&tracker, run, step, &format!("{name}, step {step}"));
        }
    }

    fn shape(&mut self, listing: &Listing, place: &str) {
        for line in listing.lines.iter().filter(|line| line.number.is_none()) {
            for text in Lang::ALL.map(|lang| line.text(lang)) {
                let wide = text.chars().filter(|letter| *letter >= '\u{2e80}').count();
                if text.chars().count() + wide > MOST_COLUMNS {
                    self.object(format!("wider than {MOST_COLUMNS} columns: {text}"), place);
                }
            }
            let values =
                line.variables.iter().map(|variable| (variable.read.origin, variable.name));
            for key in line.cues.iter().map(|(_, cue)| (cue.origin, "")).chain(values) {
                self.declared.entry(key).or_default();
            }
        }
        if !listing.unlisted.is_empty() && listing.omits.is_empty() {
            self.object("a role skips steps, but does not say what it omits".into(), place);
        }
    }

    fn step(&mut self, tracker: &Tracker, run: &Timeline, step: usize, place: &str) {
        let (record, names) = (run.record(step).unwrap(), run.world().names());
        let Some(node) = record.node else { return };
        let (did, state) = (facts::of_step(&record, &names), tracker.state_of(node));
        let Some(rule) = did.first() else {
            _ = writeln!(self.trace, "{step} {} {:?}", names[node.index()], record.step.action);
            return;
        };
        _ = writeln!(
            self.trace,
            "{step} {}: {}\n    state: {}",
            names[node.index()],
            did.join(" & "),
            state.join(" & ")
        );
        let Some(role) = tracker.listings().role_of(node) else { return };
        let (listing, position) = (&tracker.listings().roles[role], tracker.position(node, step));
        let ran: Vec<_> = tracker.lines_at(step).map(|id| &listing.lines[id.line]).collect();
        for line in &ran {
            _ = writeln!(self.trace, "    ran: {}", line.code.trim());
            self.declared.extend(line.cues.iter().map(|(_, cue)| ((cue.origin, ""), true)));
        }
        for reading in &position.readings {
            _ = writeln!(
                self.trace,
                "    value: {} = {}, stale: {}",
                reading.name, reading.value, reading.is_stale
            );
            let variables = listing.lines[reading.line].variables.iter();
            let read = variables.filter(|variable| variable.name == reading.name);
            self.declared
                .extend(read.map(|variable| ((variable.read.origin, variable.name), true)));
        }
        let is_down =
            run.index().health_changes().iter().rfind(|(since, _)| *since as usize <= step);
        let is_down = is_down.is_some_and(|(_, healths)| healths[node.index()] == Health::Down);
        if let Some(line) = position.line.map(|line| &listing.lines[line]) {
            let code = line.code.trim();
            _ = writeln!(self.trace, "    badge: {code}");
            if !ran.is_empty() {
                self.badges.insert(format!("{:<28} {code}\n", rule.trim_start_matches("rule ")));
            }
            if !is_down && line.invariant.is_some_and(|cue| !cue.fits(&state)) {
                self.object(format!("after {rule}, the machine is not at `{code}`"), place);
            }
        }
        let all = [&did[..], &state].concat();
        let cues = ran.iter().flat_map(|line| &line.cues).chain(&listing.unlisted);
        let fitting: Vec<_> = cues.filter(|(_, cue)| cue.fits(&all)).collect();
        for effect in did.iter().filter(|fact| fact.starts_with("sends ") || *fact == "syncs") {
            let is_declared = if listing.is_of_a_program() {
                effect == "syncs" || !ran.is_empty() || is_down
            } else {
                fitting.iter().any(|(_, cue)| cue.declares(effect))
            };
            if !is_declared {
                let kind = effect.replace(|letter: char| letter.is_ascii_digit(), "");
                self.object(format!("no line declares `{rule} & {kind:.40}`"), place);
            }
        }
    }

    /// Compares the badges so far with the protocol's golden file. `UPDATE_GOLDEN` rewrites it.
    fn golden(&mut self, entry: &Entry) {
        let path = format!("tests/data/listings/{}-{}.txt", entry.arena.id, entry.id);
        let badges: String = self.badges.iter().map(String::as_str).collect();
        if env::var_os("UPDATE_GOLDEN").is_some() {
            fs::write(&path, &badges).unwrap();
        }
        if fs::read_to_string(&path).ok() != Some(badges) {
            self.object(format!("the badges differ from {path}"), "see them with UPDATE_GOLDEN=1");
        }
    }

    /// Checks that a review's lines exist, and that a lesson's settings and cures show in its code.
    fn lesson(&mut self, id: &str, script: &Script) {
        let read = |setup: &Setup| Listings::read(&FILES, setup).unwrap();
        let listings = read(&script.setup);
        let cleared = listings.clears.iter().map(|(lesson, piece, _)| (*lesson, *piece));
        for (lesson, piece) in cleared.chain(listings.blames.iter().copied()) {
            if lesson == id && listings.line_with(piece).is_none() {
                self.object(format!("{id} has no line with `{piece}`"), id);
            }
        }
        let mut others: Vec<Setup> =
            runs::cures(script).into_iter().map(|cure| cure.setup).collect();
        for switch in script.setup.entry.knobs.switches {
            let mut usual = script.setup.clone();
            usual.settings.set(switch.name, switch.values[0].name).unwrap();
            others.push(usual);
        }
        for other in others.iter().filter(|other| **other != script.setup) {
            if read(other).roles.is_empty() || printed(&read(other)) == printed(&listings) {
                let changed = other
                    .settings
                    .iter()
                    .find(|setting| script.setup.settings.get(setting.name) != Some(setting.value));
                self.object(
                    format!(
                        "{id}: no line shows {}",
                        changed.map_or(other.entry.id, |setting| setting.name)
                    ),
                    other.entry.id,
                );
            }
        }
    }
}

fn printed(listings: &Listings) -> String {
    let lines = listings.roles.iter().flat_map(|role| &role.lines).map(|line| line.text(Lang::En));
    listings.settings.iter().map(ToString::to_string).chain(lines).collect::<Vec<_>>().join("\n")
}

/// Audits an arena, or its first protocol in the quick tier.
///
/// `LISTINGS=redis,redlock` chooses protocols, and writes their traces to `target/listings/`.
fn audit(arena: &str) {
    let chosen = env::var("LISTINGS").ok();
    let is_chosen =
        |id: &str| chosen.as_ref().is_none_or(|ids| ids.split(',').any(|one| one == id));
    let (mut audit, scripts) = (Audit::default(), runs::scripts());
    let entries = catalog::all().filter(|entry| entry.arena.id == arena && is_chosen(entry.id));
    let is_whole = is_thorough() || chosen.is_some();
    for entry in entries.take(if is_whole { usize::MAX } else { 1 }) {
        let scripts = scripts.iter().filter(|(_, script)| {
            (script.setup.entry.arena.id, script.setup.entry.id) == (arena, entry.id)
        });
        for (name, script) in scripts {
            audit.run(&FILES, name, &script.play().timeline);
            let tells_of_a_mistake = !script.task.teaser.is_empty() && script.task.cure.is_some();
            if tells_of_a_mistake {
                audit.lesson(name, script);
            }
        }
        if FILES.iter().any(|(name, _)| name.split_once('/') == Some((arena, entry.id))) {
            runs::random(entry).iter().for_each(|(name, run)| audit.run(&FILES, name, run));
            audit.golden(entry);
            runs::crashes_in_mid_step(entry)
                .iter()
                .for_each(|(name, run)| audit.run(&FILES, name, run));
        }
        if chosen.is_some() {
            let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../target/listings");
            fs::create_dir_all(folder).unwrap();
            fs::write(format!("{folder}/{}.txt", entry.id), &audit.trace).unwrap();
        }
        audit.badges.clear();
        audit.trace.clear();
    }
    // Protocols share files, so only all of them together reach every line.
    let idle = audit.declared.iter().filter(|(_, has_happened)| is_whole && !**has_happened);
    let idle =
        idle.map(|(((file, line), value), _)| format!("{file}:{line}: no run marks this {value}"));
    let untruths = audit.untruths.iter().map(|(untruth, place)| format!("{untruth} ({place})"));
    let findings: Vec<String> = untruths.chain(idle).collect();
    assert!(findings.is_empty(), "\n{}", findings.join("\n"));
}

macro_rules! listings_are_true_in {
    ($($arena:ident)+) => {
        $(#[test]
        fn $arena() {
            audit(stringify!($arena));
        })+

        #[test]
        fn every_arena_is_audited() {
            assert!(catalog::all().all(|entry| [$(stringify!($arena)),+].contains(&entry.arena.id)));
        }
    };
}

listings_are_true_in!(lock commit queue agree cache wallet checkout);
