//! The run that a check has found, drawn as the figure of Why?.

use std::rc::Rc;

use faultline_arenas::program::Language;
use faultline_engine::words::{Lang, Text};
use faultline_lab::repair::RepairReport;
use faultline_pictures::explanation::Explanation;
use faultline_pictures::scene::Scene;
use faultline_player::player::diagram::shapes::{px, tone};
use faultline_player::player::diagram::size::use_size;
use faultline_player::player::diagram::under_and_over;
use faultline_player::player::scripts;
use faultline_player::widgets::context::{sender, use_lang};
use faultline_player::widgets::icons::{Icon, icon};
use faultline_player::widgets::interpreters::use_loaded;
use faultline_player::widgets::named::coloured;
use yew::prelude::*;

use crate::page::sections::code::view::loading::loading;
use crate::page::sections::learn::repair::RepairMessage;

const STEP_THROUGH: Text = Text::new("Step through this run", "单步查看这次运行");
const STEP_THROUGH_PASS: Text = Text::new("Step through a run", "单步查看一次运行");

#[derive(Properties, PartialEq)]
pub(super) struct FoundRunProps {
    pub(super) report: Rc<RepairReport>,
    pub(super) language: Language,
}

/// Draws the report's run, once the page has the interpreter or parser to play it.
#[component]
pub(super) fn FoundRun(FoundRunProps { report, language }: &FoundRunProps) -> Html {
    let (lang, room) = (use_lang(), use_node_ref());
    let (size, loaded) = (use_size(&room, (0, 0)), use_loaded(Some(*language)));
    let is_loaded = *loaded == Some(true);
    let drawn = if is_loaded { explained(report, size, lang) } else { None };
    let [figure, sentences] = drawn.unwrap_or_default();
    let has_passed = report.grade.is_some_and(|grade| grade.works());
    let label = if has_passed { STEP_THROUGH_PASS } else { STEP_THROUGH };
    html! {
        <>
            <div class="checks-figure causes" ref={room} hidden={report.law.is_none()}>{ figure }</div>
            <ol class="checks-steps">{ sentences }</ol>
            { loading(lang, *language, &loaded) }
            <button type="button" disabled={!is_loaded} onclick={sender(|_| RepairMessage::StepThrough)}>
                { icon(Icon::Play) }{ label.say(lang) }
            </button>
        </>
    }
}

/// Plays the run, and draws the figure and the numbered sentences that explain its broken law.
fn explained(report: &RepairReport, (width, height): (i32, i32), lang: Lang) -> Option<[Html; 2]> {
    let name = report.law.as_ref()?;
    let (run, _) = scripts::open(lang, report.run.as_ref()?).ok()?;
    let run = run.look();
    let (law, _) = run.broken().into_iter().find(|(law, _)| law.name == name)?;
    let explanation = Rc::new(Explanation::of_law(&run, law, lang)?);
    let sentences = html! {
        for (number, sentence) in (1_usize..).zip(&explanation.sentences) {
            <li><i class={tone(sentence.kind)}>{ number }</i><span>{ coloured(run.world(), &sentence.text) }</span></li>
        }
    };
    if width == 0 {
        return Some([Html::default(), sentences]);
    }
    let (scene, _) = Scene::of_causes(&run, &explanation, (width.into(), height.into()), lang);
    let view_box = format!("0 0 {} {}", px(scene.frame.width), px(scene.frame.height));
    let figure = html! {
        <svg class="diagram-drawing" viewBox={view_box} role="img" aria-label={explanation.headline.clone()}>
            { Html::from_iter(under_and_over(&Rc::new(scene), lang, &[])) }
        </svg>
    };
    Some([figure, sentences])
}
