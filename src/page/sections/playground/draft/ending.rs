//! The end of a draft: once all its mistakes are fixed, the worker attacks the result.

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_lab::fix::{Declarations, FixAsk, FixReport, FixVerdict};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lessons::drafts::FirstDraft;
use faultline_lessons::mistakes::DeclaredMistake;
use faultline_player::base::jobs::{Job, Jobs, WorkerNews};

/// The search of a finished draft, and its job.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct DraftEnding {
    pub(super) search: Option<Rc<DraftSearch>>,
    job: Option<Job>,
}

#[derive(Clone, PartialEq)]
pub(super) struct DraftSearch {
    setup: Setup,
    pub(super) verdict: Option<FixVerdict>,
    /// The first other protocol among the fixes of the limit that the verdict names.
    pub(super) next: Option<Setup>,
    pub(super) has_failed: bool,
}

impl DraftSearch {
    pub(super) fn is_pending(&self) -> bool {
        !self.has_failed && self.verdict.is_none()
    }
}

impl DraftEnding {
    /// Asks the worker to attack `setup`, unless that is done or under way.
    pub(super) fn attack(&mut self, jobs: &mut Jobs, draft: &FirstDraft, setup: &Setup) {
        if self.search.as_ref().is_none_or(|search| search.setup != *setup) {
            let limits = || {
                draft
                    .other_weaknesses(setup)
                    .into_iter()
                    .filter(|other| other.is_limit())
                    .map(|limit| limit.id)
                    .collect()
            };
            self.job = Some(
                jobs.start(Topic::Draft, &|number| FixAsk::attack_draft(number, setup, limits())),
            );
            self.search = Some(Rc::new(DraftSearch {
                setup: setup.clone(),
                verdict: None,
                next: None,
                has_failed: false,
            }));
        }
    }

    /// Tells whether the search has found that this mistake or limit remains.
    pub(super) fn names(&self, mistake: &DeclaredMistake) -> bool {
        let verdict = self.search.as_ref().and_then(|search| search.verdict.as_ref());
        verdict.and_then(FixVerdict::remaining_mistake) == Some(mistake.id)
    }

    pub(super) fn forget(&mut self, jobs: &mut Jobs) {
        jobs.cancel(std::mem::take(self).job);
    }

    pub(crate) fn receive(&mut self, news: WorkerNews) {
        let Some((job, search)) = self.job.zip(self.search.as_mut()) else { return };
        match news {
            Some(FromWorker::Draft(FixReport { number, verdict: Some(verdict), .. }))
                if *number == job.number =>
            {
                let search = Rc::make_mut(search);
                (search.next, search.verdict) =
                    (next_protocol(verdict, &search.setup), Some(verdict.clone()));
            }
            Some(_) => return,
            None => Rc::make_mut(search).has_failed = true,
        }
        self.job = None;
    }
}

fn next_protocol(verdict: &FixVerdict, setup: &Setup) -> Option<Setup> {
    let listed = Declarations::of(&[setup]).fixes(verdict.remaining_mistake()?.get()?, setup)?;
    listed.fixes.iter().map(|fix| fix.setup(setup)).find(|next| next.entry.id != setup.entry.id)
}
