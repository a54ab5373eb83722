//! The link to a run as it is on the screen: `run-…/at/STEP/draft/ARENA/PROTOCOL`.
//!
//! The packed script has every step. `/at/STEP` follows unless the last step is shown, and `/draft/…` if the run
//! belongs to a first draft, whose protocol a fix may have replaced.

use faultline_engine::link::End;
use faultline_engine::{By, Timeline};
use faultline_lessons::drafts::FirstDraft;

use super::run::Run;
use super::scripts;
use crate::base::route::{find_protocol, protocol_id};

const AT: &str = "/at/";
const DRAFT: &str = "/draft/";

pub struct RunLink {
    pub(crate) script: String,
    end: End,
    /// The step and the draft.
    suffix: String,
}

impl RunLink {
    pub fn of(run: &Run) -> RunLink {
        let now = run.look();
        let mut suffix = String::new();
        // The user's own script keeps its comments and its task, if playing on gives the later steps.
        let (script, end) = match scripts::as_written(run, &now) {
            Some(written) if !has_later_moves(&now) || run.lesson_state().is_some() => written,
            _ => {
                if now.position() < now.len() {
                    suffix = format!("{AT}{}", now.position());
                }
                scripts::shared_at(run, &run.copy_at_last_step().look())
            }
        };
        if let Some(draft) = &run.draft {
            suffix += &format!("{DRAFT}{}", protocol_id(draft.setup.entry));
        }
        RunLink { script, end, suffix }
    }

    /// Returns the address fragment, or `None` if the run is too large. `deflated` is the compressed script.
    pub fn fragment(&self, deflated: Option<Vec<u8>>) -> Option<String> {
        Some(scripts::link(&self.script, deflated, &self.end)? + &self.suffix)
    }
}

fn has_later_moves(run: &Timeline) -> bool {
    run.branch().log()[run.position()..].iter().any(|entry| matches!(entry.by, By::Hand { .. }))
}

/// Splits a link into its packed script and its suffix.
pub(super) fn split_suffix(link: &str) -> (&str, &str) {
    // A whole address has slashes before its fragment.
    let fragment = link.rsplit_once('#').map_or(link, |(_, fragment)| fragment);
    fragment.split_at(fragment.find('/').unwrap_or(fragment.len()))
}

/// Takes a linked run to the step and the draft of `suffix`. Returns `None` if the suffix cannot be read.
pub(super) fn follow_suffix(run: &mut Run, suffix: &str) -> Option<()> {
    let suffix = suffix.trim_end().trim_end_matches('/');
    let (step, draft) = suffix.split_at(suffix.find(DRAFT).unwrap_or(suffix.len()));
    if !step.is_empty() {
        let step = step.strip_prefix(AT)?.parse().ok()?;
        run.change(|timeline| timeline.seek(step));
    }
    if let Some(protocol) = draft.strip_prefix(DRAFT) {
        let arena = run.look().setup().entry.arena;
        let entry = find_protocol(protocol).filter(|entry| entry.arena == arena)?;
        if run.lesson_state().is_none() {
            run.draft = Some(FirstDraft::of(entry)?);
        }
    }
    Some(())
}
