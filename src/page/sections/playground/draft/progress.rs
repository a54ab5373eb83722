//! What the user has found and fixed in each draft. Sessions and progress files store it.

use faultline_engine::Script;
use faultline_engine::catalog::{Entry, Setup};
use faultline_lab::fix::script_of;
use faultline_lessons::drafts::{DraftMistake, FirstDraft, SetupChange};
use faultline_lessons::mistakes::{DeclaredMistake, MistakeId};
use faultline_player::base::route::{find_protocol, protocol_id};
use faultline_player::player::cx::{AppliedFix, FixEvent};
use serde::{Deserialize, Serialize};

use crate::page::sections::progress::item::set;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum MistakeStanding {
    NotFound,
    Found,
    /// A fix is applied, and has no verdict yet.
    Judging,
    Fixed,
    /// The mistake is still there, but another fix hides it.
    Covered,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(transparent)]
pub(crate) struct DraftProgress(pub(crate) Vec<BegunDraft>);

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub(crate) struct BegunDraft {
    /// The protocol's name in scripts.
    #[serde(rename = "protocol")]
    pub(crate) protocol: String,
    /// A script with the setup as the user has left it.
    #[serde(rename = "setup")]
    setup: String,
    #[serde(rename = "found")]
    found: Vec<FoundMistake>,
    #[serde(rename = "count")]
    count: MistakeCount,
    /// The keys of the mistakes whose hints were opened.
    #[serde(rename = "hints", skip_serializing_if = "Vec::is_empty")]
    hints: Vec<String>,
    /// The [terms](terms_changed) of the setup that the user has changed, each with the time.
    #[serde(rename = "changes", skip_serializing_if = "Vec::is_empty")]
    changes: Vec<(String, u64)>,
}

#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
struct FoundMistake {
    /// The mistake's [key](DraftMistake::key).
    #[serde(rename = "key")]
    key: String,
    /// The script of the run that exposed it, or empty if it was fixed from a run aside.
    #[serde(rename = "run")]
    run: String,
    /// The working fix that was applied under Why?.
    #[serde(rename = "fix")]
    fix: Option<SetupChange>,
    #[serde(rename = "unjudged", default, skip_serializing_if = "Option::is_none")]
    unjudged: Option<UnjudgedFix>,
}

/// A fix that was applied before its verdict had come.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(super) struct UnjudgedFix {
    #[serde(rename = "change")]
    pub(super) change: SetupChange,
    /// A script with the setup of the run that it was applied to.
    #[serde(rename = "from")]
    pub(super) from: String,
    /// A script with the draft's setup before it.
    #[serde(rename = "before")]
    before: String,
}

/// The numbers that a draft's card shows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct MistakeCount {
    #[serde(rename = "fixed")]
    pub(crate) fixed: usize,
    #[serde(rename = "found")]
    pub(crate) found: usize,
    #[serde(rename = "all")]
    pub(crate) all: usize,
}

impl MistakeStanding {
    pub(super) fn is_closed(self) -> bool {
        matches!(self, MistakeStanding::Fixed | MistakeStanding::Covered)
    }
}

impl DraftProgress {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    fn of(&self, entry: &Entry) -> Option<&BegunDraft> {
        let protocol = protocol_id(entry);
        self.0.iter().find(|begun| begun.protocol == protocol)
    }

    /// Changes a draft's progress, and counts its mistakes anew.
    fn change(&mut self, draft: &FirstDraft, change: impl FnOnce(&mut BegunDraft)) {
        let protocol = protocol_id(draft.setup.entry);
        let begun = self.of(draft.setup.entry).cloned();
        let mut begun = begun
            .unwrap_or_else(|| BegunDraft { protocol: protocol.clone(), ..BegunDraft::default() });
        change(&mut begun);
        begun.recount(draft);
        set(&mut self.0, |old| old.protocol == protocol, Some(begun));
    }

    pub(crate) fn forget(&mut self, entry: &Entry) {
        let protocol = protocol_id(entry);
        self.0.retain(|begun| begun.protocol != protocol);
    }

    /// Forgets when a term of a draft was set back to its first value, so that an earlier fix of that term wins a merge.
    pub(crate) fn forget_undone_changes(&mut self, entry: &'static Entry) {
        let Some(draft) = FirstDraft::of(entry).filter(|draft| self.is_begun(draft)) else {
            return;
        };
        let changed = terms_changed(&draft.setup, &self.setup(&draft));
        self.change(&draft, |begun| begun.changes.retain(|(term, _)| changed.contains(&&**term)));
    }

    /// Returns the count of a draft in which something was found or fixed.
    pub(crate) fn count(&self, entry: &Entry) -> Option<MistakeCount> {
        self.of(entry).map(|begun| begun.count).filter(|count| count.found + count.fixed > 0)
    }

    /// Returns the draft's setup as the user has left it.
    pub(super) fn setup(&self, draft: &FirstDraft) -> Setup {
        self.of(draft.setup.entry).map_or_else(|| draft.setup.clone(), |begun| begun.setup(draft))
    }

    pub(super) fn has_hint(&self, draft: &FirstDraft, mistake: &DraftMistake) -> bool {
        self.of(draft.setup.entry)
            .is_some_and(|begun| begun.hints.iter().any(|key| key == mistake.key()))
    }

    pub(super) fn note_hint(&mut self, draft: &FirstDraft, mistake: &DraftMistake) {
        if !self.has_hint(draft, mistake) {
            self.change(draft, |begun| begun.hints.push(mistake.key().into()));
        }
    }

    fn found(&self, draft: &FirstDraft, mistake: &DraftMistake) -> Option<&FoundMistake> {
        self.of(draft.setup.entry)?.found.iter().find(|found| found.key == mistake.key())
    }

    pub(super) fn exposing_run(&self, draft: &FirstDraft, mistake: &DraftMistake) -> Option<&str> {
        self.found(draft, mistake).map(|found| found.run.as_str()).filter(|run| !run.is_empty())
    }

    /// Returns the change by which `setup` fixes a mistake.
    pub(super) fn fix(
        &self,
        draft: &FirstDraft,
        mistake: &DraftMistake,
        setup: &Setup,
    ) -> Option<SetupChange> {
        let applied = self.found(draft, mistake).and_then(|found| found.fix.clone());
        applied
            .filter(|change| change.is_in(setup) && !mistake.is_spoiled_in(setup))
            .or_else(|| mistake.correction(setup))
    }

    /// Returns the fix of a mistake that `setup` has, if that still waits for its verdict.
    pub(super) fn unjudged(
        &self,
        draft: &FirstDraft,
        mistake: &DraftMistake,
        setup: &Setup,
    ) -> Option<&UnjudgedFix> {
        self.found(draft, mistake)?.unjudged.as_ref().filter(|fix| fix.change.is_in(setup))
    }

    pub(crate) fn is_begun(&self, draft: &FirstDraft) -> bool {
        self.of(draft.setup.entry).is_some()
    }

    pub(crate) fn is_finished(&self, draft: &FirstDraft) -> bool {
        let all = self.standings(draft);
        !all.is_empty() && all.iter().all(|one| one.is_closed())
    }

    /// Lists the mistakes that the draft still hides. No verdict may name them.
    pub(super) fn unfound(&self, draft: &FirstDraft) -> Vec<MistakeId> {
        let rows = draft.mistakes().iter().zip(self.standings(draft));
        rows.filter(|(_, standing)| *standing == MistakeStanding::NotFound)
            .map(|(mistake, _)| mistake.declared.id)
            .collect()
    }

    /// Returns the draft with only those of its changes that fix a mistake, or may yet prove to.
    pub(super) fn with_only_fixes(&self, draft: &FirstDraft) -> Setup {
        let setup = &self.setup(draft);
        let fixes = draft.mistakes().iter().filter_map(|mistake| {
            let unjudged = || Some(self.unjudged(draft, mistake, setup)?.change.clone());
            self.fix(draft, mistake, setup).or_else(unjudged)
        });
        fixes.fold(draft.setup.clone(), |so_far, fix| fix.applied_to(&so_far).unwrap_or(so_far))
    }

    pub(super) fn standings(&self, draft: &FirstDraft) -> Vec<MistakeStanding> {
        let setup = &self.setup(draft);
        let is_fixed = |mistake| self.fix(draft, mistake, setup).is_some();
        // A fix has led to another protocol, which may lack the draft's other mistakes.
        let has_moved_on = !draft.is_of(setup.entry) && draft.mistakes().iter().any(is_fixed);
        let standing = |mistake| match self.found(draft, mistake) {
            _ if is_fixed(mistake) => MistakeStanding::Fixed,
            _ if self.unjudged(draft, mistake, setup).is_some() => MistakeStanding::Judging,
            _ if mistake.is_covered_in(setup) => MistakeStanding::Covered,
            _ if has_moved_on && !mistake.declared.is_in(setup) => MistakeStanding::Covered,
            Some(_) => MistakeStanding::Found,
            None => MistakeStanding::NotFound,
        };
        draft.mistakes().iter().map(standing).collect()
    }

    /// Records that `run` has exposed `guilty`, if that is one of the draft's open mistakes.
    pub(super) fn note_found(
        &mut self,
        draft: &FirstDraft,
        guilty: &DeclaredMistake,
        setup: &Setup,
        run: String,
    ) {
        let mut rows = draft.mistakes().iter().zip(self.standings(draft));
        let Some((mistake, _)) =
            rows.find(|(mistake, standing)| !standing.is_closed() && mistake.is(guilty, setup))
        else {
            return;
        };
        self.change(draft, |begun| begun.found_mut(mistake).run = run);
    }

    #[inline(never)]
    pub(crate) fn note_fix(&mut self, draft: &FirstDraft, event: &FixEvent, now: u64) {
        let standing = self.setup(draft).entry;
        match event {
            FixEvent::Applied(fix) => self.note_applied(draft, fix, now),
            FixEvent::Undone { from, .. } if from.entry.id != standing.id => {}
            // A restart is no part of a setup.
            FixEvent::Undone { from, to } if from == to => {
                self.change(draft, BegunDraft::forget_restarts)
            }
            FixEvent::Undone { from, to }
                if from.entry.id == to.entry.id || draft.is_of(to.entry) =>
            {
                self.note_change(draft, from, to, now)
            }
            FixEvent::Undone { .. } if draft.is_of(standing) => {}
            FixEvent::Undone { .. } => self.set_setup(draft, &draft.setup, now),
        }
    }

    /// Records a fix. One that leads to another protocol is only taken if it may finish the draft.
    fn note_applied(&mut self, draft: &FirstDraft, fix: &AppliedFix, now: u64) {
        let is_own = |mistake: &&DraftMistake| {
            fix.mistake.get().is_some_and(|guilty| stands_for(draft, mistake, guilty, &fix.from))
        };
        let (mistake, before) = (draft.mistakes().iter().find(is_own), self.setup(draft));
        if fix.to.entry.id == before.entry.id {
            self.note_change(draft, &fix.from, &fix.to, now);
        } else if fix.works != Some(false) && mistake.is_some() && draft.mistakes().len() == 1 {
            self.set_setup(draft, &fix.to, now);
        } else {
            return;
        }
        let Some(mistake) = mistake else { return };
        let (from, before) = (script_of(&fix.from), script_of(&before));
        let unjudged = UnjudgedFix { change: fix.change.clone(), from, before };
        self.change(draft, |begun| begun.found_mut(mistake).unjudged = Some(unjudged));
        fix.works.into_iter().for_each(|works| self.note_verdict(draft, mistake, works, now));
    }

    /// Records the verdict on a mistake's [unjudged](Self::unjudged) fix. A wrong one stays, unless it is another protocol.
    pub(super) fn note_verdict(
        &mut self,
        draft: &FirstDraft,
        mistake: &DraftMistake,
        works: bool,
        now: u64,
    ) {
        let Some(fix) = self.found(draft, mistake).and_then(|found| found.unjudged.clone()) else {
            return;
        };
        self.change(draft, |begun| {
            let found = begun.found_mut(mistake);
            found.fix.take_if(|change| *change == fix.change);
            found.fix = works.then_some(fix.change).or(found.fix.take());
            found.unjudged = None;
        });
        if !works
            && let Ok(before) = Script::parse(&fix.before)
            && before.setup.entry.id != self.setup(draft).entry.id
        {
            self.set_setup(draft, &before.setup, now);
        }
    }

    /// Tells whether the draft was changed by a release that noted neither the times of changes nor which step made them.
    pub(super) fn has_undated_changes(&self, draft: &FirstDraft) -> bool {
        self.of(draft.setup.entry).is_some_and(|begun| begun.changes.is_empty())
            && self.setup(draft) != draft.setup
    }

    pub(super) fn set_setup(&mut self, draft: &FirstDraft, setup: &Setup, now: u64) {
        self.note_change(draft, &self.setup(draft), setup, now);
    }

    /// Records that a fix has changed a run's setup `from` one `to` another. The draft takes only that change, since
    /// the run may be aside.
    fn note_change(&mut self, draft: &FirstDraft, from: &Setup, to: &Setup, now: u64) {
        let (terms, old) = (terms_changed(from, to), self.setup(draft));
        let new = with_terms(&old, to, &terms);
        if new != old {
            self.change(draft, |begun| {
                begun.setup = script_of(&new);
                for term in terms {
                    let at = now.max(begun.changed_at(term).saturating_add(1));
                    set(&mut begun.changes, |(old, _)| old == term, Some((term.into(), at)));
                }
            });
        }
    }
}

/// Tells whether `guilty` is a draft's `mistake` in `setup`. After a wrong fix that is another protocol, the only mistake
/// may have another name.
pub(super) fn stands_for(
    draft: &FirstDraft,
    mistake: &DraftMistake,
    guilty: &DeclaredMistake,
    setup: &Setup,
) -> bool {
    mistake.is(guilty, setup) || draft.mistakes().len() == 1 && !draft.is_of(setup.entry)
}

impl BegunDraft {
    fn found_mut(&mut self, mistake: &DraftMistake) -> &mut FoundMistake {
        let at =
            self.found.iter().position(|found| found.key == mistake.key()).unwrap_or_else(|| {
                self.found
                    .push(FoundMistake { key: mistake.key().into(), ..FoundMistake::default() });
                self.found.len() - 1
            });
        &mut self.found[at]
    }

    fn forget_restarts(&mut self) {
        for found in &mut self.found {
            found.fix.take_if(|change| change.is_empty());
            found.unjudged.take_if(|fix| fix.change.is_empty());
        }
    }

    fn setup(&self, draft: &FirstDraft) -> Setup {
        let stored = Script::parse(&self.setup).ok().map(|script| script.setup);
        let is_usable = |setup: &Setup| setup.entry.arena == draft.setup.entry.arena;
        stored.filter(is_usable).unwrap_or_else(|| draft.setup.clone())
    }

    fn changed_at(&self, term: &str) -> u64 {
        self.changes.iter().find(|(changed, _)| changed == term).map_or(0, |(_, at)| *at)
    }

    fn recount(&mut self, draft: &FirstDraft) {
        let setup = self.setup(draft);
        let standings = DraftProgress(vec![self.clone()]).standings(draft);
        let count = |is: fn(&&MistakeStanding) -> bool| standings.iter().filter(is).count();
        self.setup = script_of(&setup);
        self.count = MistakeCount {
            fixed: count(|standing| standing.is_closed()),
            found: count(|standing| **standing != MistakeStanding::NotFound),
            all: standings.len(),
        };
    }

    /// Adds the finds and hints of an `earlier` version, and each term of its setup that it has changed last.
    pub(crate) fn absorb(&mut self, earlier: &BegunDraft) {
        for theirs in &earlier.found {
            match self.found.iter_mut().find(|own| own.key == theirs.key) {
                Some(own) => {
                    own.fix = own.fix.take().or(theirs.fix.clone());
                    own.unjudged = own.unjudged.take().or(theirs.unjudged.clone());
                    own.unjudged.take_if(|fix| own.fix.as_ref() == Some(&fix.change));
                }
                None => self.found.push(theirs.clone()),
            }
        }
        for key in &earlier.hints {
            set(&mut self.hints, |own| own == key, Some(key.clone()));
        }
        let Some(draft) = find_protocol(&self.protocol).and_then(FirstDraft::of) else { return };
        let (own, theirs) = (self.setup(&draft), earlier.setup(&draft));
        // Released drafts have no times. There, a change wins against the draft's own value.
        let rank = |begun: &BegunDraft, setup: &Setup, term: &&str| {
            (begun.changed_at(term), terms_changed(&draft.setup, setup).contains(term))
        };
        let mut terms = terms_changed(&own, &theirs);
        terms.retain(|term| rank(earlier, &theirs, term) > rank(self, &own, term));
        self.setup = script_of(&with_terms(&own, &theirs, &terms));
        for (term, at) in &earlier.changes {
            let later = (term.clone(), self.changed_at(term).max(*at));
            set(&mut self.changes, |(own, _)| own == term, Some(later));
        }
        self.recount(&draft);
    }
}

/// Names what differs in `to`: `protocol`, `seed`, and settings.
fn terms_changed(from: &Setup, to: &Setup) -> Vec<&'static str> {
    let carried = from.under(to.entry);
    let others = [("protocol", from.entry.id != to.entry.id), ("seed", from.seed != to.seed)];
    let settings =
        to.settings.iter().map(|it| (it.name, carried.settings.get(it.name) != Some(it.value)));
    others
        .into_iter()
        .chain(settings)
        .filter_map(|(term, differs)| differs.then_some(term))
        .collect()
}

/// Returns `setup` with the values that `source` has for `terms`. A setting that it does not offer is left out.
fn with_terms(setup: &Setup, source: &Setup, terms: &[&str]) -> Setup {
    let mut setup = setup.clone();
    for &term in terms {
        match source.settings.get(term) {
            Some(value) => _ = setup.settings.set(term, &value.to_string()),
            None if term == "seed" => setup.seed = source.seed,
            None => setup = setup.under(source.entry),
        }
    }
    setup
}
