//! The timeline for a screen reader: its steps as a list, and the first difference of two runs as a sentence.

use std::rc::Rc;

use faultline_engine::Timeline;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_kernel::sorted;
use faultline_pictures::key_moments::KeyMoment;
use faultline_pictures::scene::Scene;
use yew::prelude::*;

const STEPS: Text = Text::new("Steps in the timeline", "时间线上的步骤");
const DIFFERENCE: Text = Text::new(
    "The runs first differ here. Upper run: {} Lower run: {}",
    "两次运行从这里开始不同。上方：{}下方：{}",
);
const NOTHING_MORE: Text = Text::new("nothing more of note happens.", "之后没有关键事件。");

#[derive(Properties)]
pub(super) struct SpokenStepsProps {
    pub(super) scene: Rc<Scene>,
    pub(super) lang: Lang,
}

impl PartialEq for SpokenStepsProps {
    fn eq(&self, other: &SpokenStepsProps) -> bool {
        Rc::ptr_eq(&self.scene, &other.scene)
    }
}

/// Lists the steps that are drawn. A message is named with its sender and its receiver.
#[component]
pub(super) fn SpokenSteps(SpokenStepsProps { scene, lang }: &SpokenStepsProps) -> Html {
    let arrows = scene.arrows.iter().map(|arrow| (arrow.step, arrow.name.as_str()));
    let marks = scene.marks.iter().map(|mark| (mark.step, mark.name.as_str()));
    let names: Vec<_> = arrows.chain(marks).collect();
    let mut steps: Vec<usize> = names.iter().map(|(step, _)| *step).collect();
    sorted::sort(&mut steps);
    steps.dedup();
    let item = |step: usize| {
        let own: Vec<_> =
            names.iter().filter(|(at, _)| *at == step).map(|(_, name)| *name).collect();
        html! { <li key={step} value={step.to_string()}>{ own.join(" · ") }</li> }
    };
    html! { <ol class="diagram-summary" aria-label={STEPS.say(*lang)}>{ for steps.into_iter().map(item) }</ol> }
}

/// Describes what each of the two runs does at the step where they first differ.
#[inline(never)]
pub(super) fn difference(lang: Lang, runs: [&Timeline; 2], steps: [Option<usize>; 2]) -> Html {
    if steps == [None; 2] {
        return Html::default();
    }
    let tell = |side: usize| {
        let (run, step) = (runs[side], steps[side]?);
        Some(match KeyMoment::at(run, step) {
            Some(moment) => moment.sentence(run, lang),
            None => narrate::step_sentence(lang, run.world(), &*run.record(step)?),
        })
    };
    let sides = [0, 1].map(|side| tell(side).unwrap_or_else(|| NOTHING_MORE.say(lang).into()));
    html! { <p class="diagram-summary">{ fill(DIFFERENCE.say(lang), &sides) }</p> }
}
