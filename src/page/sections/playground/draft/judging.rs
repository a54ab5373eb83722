//! Gets the verdict on a fix that was applied before it had one. The draft asks for it, so that it comes after a reload
//! too, and whatever has become of Why?.

use faultline_engine::Script;
use faultline_lab::fix::{Declarations, FixAsk, FixReport};
use faultline_lab::message::{FromWorker, Topic};
use faultline_lessons::drafts::{DraftMistake, FirstDraft, SetupChange};
use faultline_lessons::mistakes::{self, MistakeFixes};
use faultline_player::base::jobs::{Job, WorkerNews};

use super::progress::{MistakeStanding, UnjudgedFix, stands_for};
use crate::page::sections::SectionCx;

#[derive(Clone, Default, PartialEq)]
pub(super) struct DraftJudging {
    /// The index of the mistake whose fix is being judged, the fix, and its job.
    asked: Option<(usize, UnjudgedFix, Job)>,
    pub(super) has_failed: bool,
}

/// Finds a stored fix among those of its mistake.
fn listed(
    draft: &FirstDraft,
    mistake: &DraftMistake,
    fix: &UnjudgedFix,
) -> Option<(MistakeFixes, usize)> {
    let from = Script::parse(&fix.from).ok()?.setup;
    let declarations = Declarations::of(&[&from]);
    mistakes::of(&from).filter(|guilty| stands_for(draft, mistake, guilty, &from)).find_map(
        |guilty| {
            let listed = declarations.fixes(guilty, &from)?;
            let mut changes =
                listed.fixes.iter().map(|fix| SetupChange::of_fix(fix, &from, &fix.setup(&from)));
            let nth = changes.position(|change| change == fix.change)?;
            Some((listed, nth))
        },
    )
}

impl DraftJudging {
    /// Has the worker judge the first fix that waits for it.
    pub(super) fn follow(&mut self, cx: &mut SectionCx, draft: &FirstDraft) {
        let drafts = &cx.progress.drafts;
        let nth = drafts
            .standings(draft)
            .iter()
            .position(|standing| *standing == MistakeStanding::Judging);
        let waiting = nth.and_then(|nth| {
            Some((
                nth,
                drafts.unjudged(draft, &draft.mistakes()[nth], &drafts.setup(draft))?.clone(),
            ))
        });
        if waiting == self.asked.as_ref().map(|(nth, fix, _)| (*nth, fix.clone())) {
            return;
        }
        cx.jobs.cancel(std::mem::take(self).asked.map(|(.., job)| job));
        let Some((nth, fix)) = waiting else { return };
        if let Some((listed, place)) = listed(draft, &draft.mistakes()[nth], &fix) {
            let job = cx
                .jobs
                .start(Topic::Draft, &|number| FixAsk::judge_in_draft(number, &listed, place));
            self.asked = Some((nth, fix, job));
        } else {
            // The release that stored it offered a fix that this one does not.
            let now = cx.now();
            cx.progress.drafts.note_verdict(draft, &draft.mistakes()[nth], false, now);
        }
    }

    /// Takes the worker's report. Returns whether it was the verdict.
    pub(super) fn receive(
        &mut self,
        cx: &mut SectionCx,
        draft: &FirstDraft,
        news: WorkerNews,
    ) -> bool {
        let Some((nth, _, job)) = self.asked else { return false };
        self.has_failed |= news.is_none();
        match news {
            Some(FromWorker::Draft(FixReport { number, verdict: Some(verdict), .. }))
                if *number == job.number =>
            {
                let now = cx.now();
                cx.progress.drafts.note_verdict(
                    draft,
                    &draft.mistakes()[nth],
                    verdict.ends_mistake(),
                    now,
                );
                *self = DraftJudging::default();
                true
            }
            _ => false,
        }
    }
}
