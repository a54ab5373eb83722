//! The cured runs of a script that has a `cure` but no texts, so that no lesson leads to them.

use faultline_engine::script::Performance;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{Script, Timeline};
use faultline_lessons::Outcome;
use yew::prelude::*;

use super::PlayerMessage;
use super::free_play::moves::seek_result;
use super::run::{self, Run};
use crate::widgets::context::{sender, use_lang};

const WITH_CURE: Text = Text::new("With the cure ({}): {}", "修复后（{}）：{}");
const OPEN: Text = Text::new("Open the cured run", "打开修复后的运行");

/// The finished run of one cure.
struct CuredRun {
    timeline: Timeline,
    /// A line with the cure, the run's result, and any caveats.
    summary: String,
    lacks_a_fault: bool,
}

impl CuredRun {
    /// Plays the script's cure, and each `cure or`.
    fn all(lang: Lang, script: &Script) -> Vec<CuredRun> {
        let scripts = [script.clone()].into_iter().chain(script.with_other_cures());
        scripts.filter_map(|script| CuredRun::of(lang, &script)).collect()
    }

    fn of(lang: Lang, script: &Script) -> Option<CuredRun> {
        let Performance { mut timeline, error, .. } = script.play_cure()?;
        let mut first = script.play().timeline;
        for played in [&mut first, &mut timeline] {
            played.seek(played.len());
            run::to_end(played);
        }
        let Outcome { label, headline, .. } = Outcome::of(lang, script, &timeline);
        let omissions = script.omissions(&first, &timeline);
        let mut parts = vec![fill(WITH_CURE.say(lang), &[label, headline])];
        parts.extend(narrate::still_paused(lang, &timeline));
        parts.extend(omissions.first().map(|omission| narrate::omission(lang, &first, omission)));
        parts.extend(error.map(|halt| narrate::halt(lang, &timeline.world().names(), &halt)));
        Some(CuredRun {
            timeline,
            summary: parts.join(" · "),
            lacks_a_fault: !omissions.is_empty(),
        })
    }

    fn open(&self) -> PlayerMessage {
        let mut run = Run::new(self.timeline.clone());
        run.change(seek_result);
        run.lacks_a_fault = self.lacks_a_fault;
        PlayerMessage::Open(Box::new(run))
    }
}

/// Tells how each cure of the run's script ends, and offers its run. Draws nothing once the run is changed, or if the
/// learner is to find the cure.
pub fn cured_runs(run: &Run) -> Html {
    let script = run.origin.as_ref().map(|origin| &origin.lesson.script);
    match script {
        Some(script)
            if script.task.cure.is_some() && !script.task.is_to_be_cured && !run.can_undo() =>
        {
            html! { <CuredRuns script={script.clone()} /> }
        }
        _ => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
struct CuredRunsProps {
    script: Script,
}

#[component]
fn CuredRuns(CuredRunsProps { script }: &CuredRunsProps) -> Html {
    let lang = use_lang();
    let note = |cured: CuredRun| {
        let summary = cured.summary.clone();
        let onclick = sender(move |_: MouseEvent| cured.open());
        html! { <p class="run-note" role="note">{ summary }{ " · " }<button type="button" class="link" {onclick}>{ OPEN.say(lang) }</button></p> }
    };
    CuredRun::all(lang, script).into_iter().map(note).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn cured(replay: &str) -> Vec<CuredRun> {
        let text = format!(
            "run lock/redis\nset fencing off\n{replay}\nat 0s submit order 42\nplay 6 steps\npause worker-a 40s\n\
             cure set fencing on\ncure or set lease 10s"
        );
        CuredRun::all(Lang::En, &text.parse().unwrap())
    }

    #[test]
    fn each_cure_is_played_to_its_result() {
        let all = cured("replay faults");
        assert_eq!(all[0].summary, "With the cure (Fencing tokens: on): Order 42 charged once");
        assert!(all[1].summary.ends_with("charged twice"), "{}", all[1].summary);
    }

    #[test]
    fn a_cure_without_the_fault_says_so() {
        let run = &cured("")[0];
        assert!(run.lacks_a_fault && run.summary.contains("runs without “pause worker-a”"));
    }
}
