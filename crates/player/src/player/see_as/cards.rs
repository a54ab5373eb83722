//! The cards of the runs that a machine cannot tell apart, each with its caption and its figure.

use std::rc::Rc;

use faultline_engine::words::{Lang, Text};
use faultline_engine::{Script, Timeline};
use faultline_kernel::NodeId;
use faultline_lab::alike::{AlikeReport, Caption, OtherRun};
use faultline_pictures::scene::labels::Rect;
use faultline_pictures::scene::{AlikeRun, Scene, Viewpoint};
use yew::prelude::*;

use crate::player::diagram::shapes::{disc, path, px, rectangle, shift, text, way};
use crate::player::diagram::size::use_size;
use crate::player::diagram::under_and_over;

const OWN: Text = Text::new("your run", "你的运行");
const OPEN: Text = Text::new("Open this run", "打开这次运行");

/// A card's width until it is measured.
const FIRST_WIDTH: i32 = 1_000;
/// The height of a card's caption and margin, with room for its third line.
const CAPTION: i32 = 76;
/// The height that a caption gains with each further column, as it gets narrower.
const WRAPPED: i32 = 32;

#[derive(Properties)]
pub(crate) struct AlikeCardsProps {
    pub(crate) run: Rc<Timeline>,
    pub(crate) step: usize,
    pub(crate) node: NodeId,
    pub(crate) report: Rc<AlikeReport>,
    pub(crate) lang: Lang,
    /// Takes the index of a run among the report's others. Without it, the cards have no buttons.
    #[prop_or_default]
    pub(crate) on_open: Option<Callback<usize>>,
}

impl PartialEq for AlikeCardsProps {
    fn eq(&self, other: &AlikeCardsProps) -> bool {
        Rc::ptr_eq(&self.run, &other.run)
            && (self.step, self.node, self.lang) == (other.step, other.node, other.lang)
            && (&self.report, &self.on_open) == (&other.report, &other.on_open)
    }
}

/// A value that is equal only to itself, as a key of a memo.
struct Same<T>(Rc<T>);

impl<T> PartialEq for Same<T> {
    fn eq(&self, other: &Same<T>) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

#[component]
pub(crate) fn AlikeCards(props: &AlikeCardsProps) -> Html {
    let (report, lang, first) = (&props.report, props.lang, use_node_ref());
    let (width, _) = use_size(&first, (FIRST_WIDTH, 0));
    // Only a screen that the cards have to themselves gives the ruler a size.
    let ruler = use_node_ref();
    let (all_wide, all_high) = use_size(&ruler, (0, 0));
    let columns = (all_wide / width.max(1)).max(1) as usize;
    let caption = CAPTION + WRAPPED * (columns as i32 - 1);
    let height = all_high / (1 + report.others.len()).div_ceil(columns) as i32 - caption;
    let asked =
        (Same(Rc::clone(&props.run)), props.step, report.others.clone(), report.differs_later);
    let runs =
        use_memo(asked, |(run, step, others, goes_on)| replayed(&run.0, *step, others, *goes_on));
    let figures =
        use_memo((Same(runs), props.node, [width, height], lang), |(runs, node, size, lang)| {
            Viewpoint::of(&runs.0, *node, size.map(f64::from).into(), *lang)
        });
    let captions =
        [&report.own].into_iter().chain(report.others.iter().map(|other| &other.caption));
    let card = |(nth, (Caption { fault, fact }, scene)): (usize, (&Caption, &Rc<Scene>))| {
        let open = nth.checked_sub(1).zip(props.on_open.as_ref());
        let open = open.map(|(other, open)| open.reform(move |_: MouseEvent| other));
        html! {
            <section key={nth} class="alike-card" ref={if nth == 0 { first.clone() } else { NodeRef::default() }}>
                <header>
                    <h2 id={format!("alike-{nth}")}><b>{ fault }</b>{ " " }<span>{ fact }</span></h2>
                    if let Some(onclick) = open {
                        <button type="button" aria-describedby={format!("alike-{nth}")} {onclick}>{ OPEN.say(lang) }</button>
                    } else if nth == 0 && props.on_open.is_some() {
                        <small>{ OWN.say(lang) }</small>
                    }
                </header>
                { figure(&figures, scene, report.differs_later, lang) }
            </section>
        }
    };
    html! {
        <div class="alike-cards">
            <>{ for captions.zip(&figures.scenes).enumerate().map(card) }</>
            <i ref={ruler} />
        </div>
    }
}

/// Plays the other runs, and lists them after the user's.
#[inline(never)]
pub fn replayed(run: &Timeline, step: usize, others: &[OtherRun], goes_on: bool) -> Vec<AlikeRun> {
    let others = others.iter().map_while(|other| {
        let script = Script::parse_with(&other.script, &[run.setup().entry]).ok()?;
        Some(AlikeRun::new(&script.play().timeline, other.step as usize, goes_on))
    });
    [AlikeRun::new(run, step, goes_on)].into_iter().chain(others).collect()
}

pub fn figure(figures: &Viewpoint, scene: &Rc<Scene>, goes_on: bool, lang: Lang) -> Html {
    let (Viewpoint { band, now, .. }, visible) = (figures, figures.visible(scene));
    let ([under, over], moved) = (under_and_over(scene, lang, &[]), shift(scene.shift, 0.0));
    let future = Rect { x: *now, w: visible.w - scene.shift - now, ..visible };
    let is_bare = |step: &&(f64, f64)| {
        let mut on_bars = scene.bars.iter().filter_map(|bar| bar.label.as_ref());
        !on_bars.any(|label| label.room.overlaps(&Rect::around(**step, 4.0, 4.0)))
    };
    let stops =
        scene.flights.iter().filter(|flight| flight.is_at_cut).map(|flight| flight.route.end);
    let (now_note, notes) = figures.notes.split_at(1);
    html! {
        <svg class="diagram-drawing" role="img" aria-label={scene.summary.clone()}
            viewBox={format!("0 {} {} {}", px(visible.y), px(visible.w), px(visible.h))}>
            <g transform={moved.clone()}>{ rectangle("alike-band", band, 8.0) }</g>
            { under }
            <g transform={moved}>
                { for figures.steps.iter().filter(is_bare).map(|step| disc("alike-step", *step, 3.0)) }
                { for stops.map(|(x, y)| path("diagram-cross", way((x - 7.0, y), (x + 7.0, y)))) }
                if goes_on { { rectangle("alike-future", &future, 0.0) } }
                { path("diagram-playhead", way((*now, band.y), (*now, visible.y + visible.h - 6.0))) }
                { text("alike-now", &now_note.first().cloned()) }
                { for notes.iter().map(|note| text("diagram-time", &Some(note.clone()))) }
            </g>
            { over }
        </svg>
    }
}
