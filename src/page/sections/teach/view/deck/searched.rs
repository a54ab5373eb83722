//! The pictures that a worker has to search for: the runs that look alike to a machine, and a history's verdict.
//!
//! Until the worker has answered, and if it finds nothing, the slide shows the stage.

use faultline_engine::words::narrate;
use faultline_engine::words::text::fill;
use faultline_kernel::NodeId;
use faultline_lab::alike::{AlikeAsk, Caption};
use faultline_lab::message::FromWorker;
use faultline_lab::sheet::{Bar, Block, Tone};
use faultline_lab::{Ask, Command, Shown};
use faultline_pictures::scene::Viewpoint;
use faultline_pictures::scene::labels::Rect;
use faultline_player::player::diagram::shapes::rectangle;
use faultline_player::player::run::Run;
use faultline_player::player::scripts;
use faultline_player::player::see_as::cards::{figure, replayed};
use faultline_player::player::see_as::view::ALIKE;
use faultline_player::widgets::worker::post;
use yew::prelude::*;

use super::picture::{RunInArea, inset, sheet, stage, within};
use super::words::{Align, NodeColours, Paragraph, column};

/// The factor by which the figure of a run that looks alike is enlarged.
const ENLARGED: f64 = 1.15;

/// Asks a worker about the run up to its playhead, once. Returns its latest answer, and the stage to show without one.
#[hook]
fn use_worker(shown: &RunInArea, write: &dyn Fn(Shown) -> String) -> (Option<FromWorker>, Html) {
    let answer = use_state(|| None::<String>);
    let request = use_memo((), |()| write(up_to_playhead(&shown.run)));
    let keep = answer.setter();
    use_effect_with((), move |()| {
        let receive =
            Callback::from(move |text: Option<String>| keep.set(text.or(Some("".into()))));
        let mut worker = None;
        if post(&mut worker, &request, &receive).is_none() {
            receive.emit(None);
        }
        move || drop(worker)
    });
    let stage = stage(&shown.run, shown.lang, shown.area);
    let stand_in = html! { <g aria-busy={answer.is_none().then_some("true")}>{ stage }</g> };
    (answer.as_deref().and_then(FromWorker::read), stand_in)
}

fn up_to_playhead(run: &Run) -> Shown {
    let run = run.look();
    Shown { script: scripts::whole(&run), step: run.position() as u32, ..Shown::default() }
}

fn write(paragraphs: &[Paragraph], area: Rect) -> Html {
    column(paragraphs, area, Align::Left, &NodeColours::default())
}

#[derive(Properties, PartialEq)]
pub(super) struct AlikeRunsProps {
    pub(super) shown: RunInArea,
    pub(super) node: NodeId,
}

/// Draws the run beside one that `node` cannot tell from it.
#[component]
pub(super) fn AlikeRuns(AlikeRunsProps { shown, node }: &AlikeRunsProps) -> Html {
    let (run, lang, area) = (shown.run.look(), shown.lang, shown.area);
    let ask = |run| AlikeAsk::new(1, lang, run, *node).write();
    let (answer, stand_in) = use_worker(shown, &ask);
    let report = match answer {
        // A run that differs only later would tell the lesson's ending.
        Some(FromWorker::Alike(report)) if !report.others.is_empty() && !report.differs_later => {
            report
        }
        _ => return stand_in,
    };
    let (w, runs) =
        (area.w / 2.0 - 6.0, replayed(&run, run.position(), &report.others[..1], false));
    let figures = Viewpoint::of(&runs, *node, (w / ENLARGED, 0.0), lang);
    let name = &narrate::spoken_names(lang, run.world())[node.index()];
    let title = narrate::capitalised(fill(ALIKE[0].say(lang), &[name]));
    let mut drawn =
        vec![write(&[Paragraph::new(&title, 24.0, "slide-strong")], Rect { h: 44.0, ..area })];
    let cards = [(&report.own, area.x), (&report.others[0].caption, area.x + area.w - w)];
    for ((Caption { fault, fact }, x), scene) in cards.into_iter().zip(&figures.scenes) {
        let card = Rect { x, y: area.y + 48.0, w, h: area.h - 48.0 };
        let caption = [Paragraph::new(fault, 21.0, "slide-strong"), Paragraph::new(fact, 21.0, "")];
        let below = Rect { y: card.y + 84.0, h: card.h - 92.0, ..inset(card, 2.0) };
        let figure = html! { <g class="alike-card">{ figure(&figures, scene, false, lang) }</g> };
        let caption = write(&caption, Rect { h: 72.0, ..inset(card, 12.0) });
        drawn.extend([sheet(card), caption, within(below, figure)]);
    }
    Html::from_iter(drawn)
}

#[derive(Properties, PartialEq)]
pub(super) struct HistoryProps {
    pub(super) shown: RunInArea,
}

/// Draws the verdict on a history, and each operation with a bar from its call to its answer.
#[component]
pub(super) fn History(HistoryProps { shown }: &HistoryProps) -> Html {
    let ask = |run| {
        let (lang, command) = (shown.lang, Command::History);
        Ask { number: 1, lang, command, values: Vec::new(), runs: vec![run] }.write()
    };
    let (answer, stand_in) = use_worker(shown, &ask);
    let Some(FromWorker::Sheet(report)) = answer else { return stand_in };
    let class = |tone| match tone {
        Tone::Good => "slide-good slide-strong",
        Tone::Bad => "slide-bad slide-strong",
        Tone::Plain => "",
        Tone::Quiet | Tone::Open => "slide-quiet",
    };
    let (mut verdicts, mut bars) = (Vec::new(), Vec::<(&Bar, u32)>::new());
    for block in &report.sheet.blocks {
        match block {
            Block::Text(verdict) if verdict.tone != Tone::Quiet => {
                verdicts.push(Paragraph::new(&verdict.text, 24.0, class(verdict.tone)));
            }
            Block::Bars(moments, lanes) => {
                for bar in lanes.iter().flat_map(|lane| &lane.bars) {
                    let later = bars.partition_point(|(known, _)| known.from <= bar.from);
                    bars.insert(later, (bar, *moments));
                }
            }
            _ => {}
        }
    }
    let area = inset(shown.area, 20.0);
    let mut drawn = vec![sheet(shown.area), write(&verdicts, Rect { h: 100.0, ..area })];
    let (w, h) = (area.w / 2.0, ((area.h - 100.0) / bars.len() as f64).min(64.0));
    for (nth, (Bar { from, to, item }, moments)) in bars.into_iter().enumerate() {
        let row = Rect { y: area.y + 100.0 + h * nth as f64, w: w - 12.0, h, ..area };
        let text = Paragraph::new(&format!("{}. {}", item.at, item.text), 21.0, class(item.tone));
        let x = |moment: u32| area.x + w + w * f64::from(moment) / f64::from(moments.max(1));
        let length = (x(to.unwrap_or(moments)) - x(*from)).max(4.0);
        let bar = Rect { x: x(*from), y: row.y + h / 3.0, w: length, h: h / 3.0 };
        let bar = html! { <g class={class(item.tone)}>{ rectangle("slide-bar", &bar, 3.0) }</g> };
        drawn.extend([write(&[text], row), bar]);
    }
    Html::from_iter(drawn)
}
