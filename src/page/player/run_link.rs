//! The link to a run as it is on the screen: `run-…/at/STEP/draft/ARENA/PROTOCOL`.
//!
//! The packed script has every step. `/at/STEP` follows unless the last step is shown, and `/draft/…` if the run
//! belongs to a first draft, whose protocol a fix may have replaced.

use faultline_engine::link::End;
use faultline_engine::{By, Timeline};
use faultline_lessons::drafts::FirstDraft;

use super::run::Run;
use super::scripts;
use crate::page::base::route::{find_protocol, protocol_id};

const AT: &str = "/at/";
const DRAFT: &str = "/draft/";

pub(crate) struct RunLink {
    pub(crate) script: String,
    end: End,
    /// The step and the draft.
    suffix: String,
}

impl RunLink {
    pub(crate) fn of(run: &Run) -> RunLink {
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
    pub(crate) fn fragment(&self, deflated: Option<Vec<u8>>) -> Option<String> {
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

#[cfg(all(test, not(target_arch = "wasm32")))]
pub(crate) mod tests {
    use faultline_engine::words::Lang;
    use faultline_engine::{Instruction, RunFault};
    use faultline_kernel::{Action, NodeId};

    use super::*;
    use crate::page::base::message::PageMessage;
    use crate::page::base::notice::Notice;
    use crate::page::player::PlayerMessage;
    use crate::page::questions::fixes::FixesMessage;
    use crate::page::sections::playground::draft::DraftMessage;
    use crate::page::shell::state::State;
    use crate::page::shell::view::app::{App, AppProps};
    use crate::page::widgets::written;

    fn at(fragment: &str) -> State {
        let mut page = State::new(Lang::En, true);
        page.send(PageMessage::Follow(fragment.into()));
        page
    }

    fn link(run: &Run) -> String {
        RunLink::of(run).fragment(None).unwrap()
    }

    /// Opens the link to `run` in another browser.
    pub(crate) fn received(run: &Run) -> State {
        at(&link(run))
    }

    pub(crate) fn shows(page: &State, words: &str) -> bool {
        written::<App>(AppProps { state: page.clone(), size: (0, 0) }).contains(words)
    }

    fn step(page: &State) -> usize {
        page.run().look().position()
    }

    #[test]
    fn a_rewound_run_arrives_at_its_step_and_with_its_fault() {
        let mut sender = at("playground/lock/redis/draft");
        sender.send(DraftMessage::Expose(0));
        for message in [PlayerMessage::ToStart, PlayerMessage::Seek(3), PlayerMessage::ToEnd] {
            sender.send(message);
            let mut receiver = received(sender.run());
            assert_eq!(
                (step(&receiver), &receiver.cx.notice()),
                (step(&sender), &Some(Notice::Opened))
            );
            receiver.send(PlayerMessage::Seek(usize::MAX));
            assert!(shows(&receiver, "Order 42 charged twice"));
        }
    }

    #[test]
    fn a_draft_arrives_as_a_draft_with_its_mistakes_to_find() {
        let sender = at("playground/lock/redis/draft");
        let link = link(sender.run());
        for link in [link.replace('/', "%2F"), link] {
            let receiver = at(&link);
            assert_eq!((receiver.route(), step(&receiver)), (sender.route(), step(&sender)));
            assert!(shows(&receiver, "Hint") && receiver.title().ends_with("First draft"));
        }
    }

    #[test]
    fn a_link_to_a_broken_or_fixed_draft_leaves_the_receivers_progress_alone() {
        let mut sender = at("playground/lock/redis/draft");
        sender.send(DraftMessage::Expose(0));
        sender.send(PlayerMessage::ToEnd);
        let broken = sender.run().clone();
        sender.send(PageMessage::AskWhy(String::new()));
        sender.send(FixesMessage::Apply(0));
        assert!(sender.run().look().setup() != broken.look().setup());
        for run in [&broken, sender.run()] {
            let mut receiver = received(run);
            receiver.send(PlayerMessage::Back);
            receiver.send(PlayerMessage::ToEnd);
            assert!(receiver.run().draft.is_some());
            assert!(
                crate::page::sections::progress::saved::SavedProgress::of(&receiver.cx)
                    .coursework
                    .is_empty()
            );
        }
    }

    #[test]
    fn a_link_that_has_lost_half_of_its_suffix_opens_and_says_so() {
        let link = link(at("playground/lock/redis/draft").run());
        let receiver = at(&link[..link.len() - 3]);
        assert!(shows(&receiver, "end of the link is missing"));
        assert_eq!(receiver.route().to_string(), "playground/lock/redis");
    }

    #[test]
    fn a_script_keeps_its_comments_until_a_fault_is_added() {
        let script = "# Ours\nrun lock/none\nat 0s submit order 42\nplay 4 steps\n";
        let mut sender = at("playground");
        sender.send(PlayerMessage::Open(Box::new(scripts::open(Lang::En, script).unwrap().0)));
        sender.send(PlayerMessage::Seek(2));
        let receiver = received(sender.run());
        assert_eq!((step(&receiver), &*receiver.run().script().unwrap().source), (2, script));

        sender.send(PlayerMessage::Seek(4));
        sender.send(PlayerMessage::Give(vec![Instruction::Do(Action::Pause(NodeId(1)))], None));
        sender.send(PlayerMessage::Seek(4));
        let mut receiver = received(sender.run());
        assert_eq!(step(&receiver), 4);
        receiver.send(PlayerMessage::Seek(usize::MAX));
        assert_eq!(RunFault::all(&receiver.run().look()).len(), 1);
    }
}
