//! The page's diagram of a run, as an SVG file.

use std::rc::Rc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::SpotPlan;
use faultline_engine::words::Lang;
use faultline_lab::weak_spots::SpotMap;
use faultline_pictures::explanation::Explanation;
use yew::html::ChildrenProps;
use yew::prelude::*;

use super::inline;
use super::poster::poster;
use crate::player::diagram::{TimelineProps, TimelineView};
use crate::player::run::Run;
use crate::widgets::written;

/// The picture's width in pixels. The height follows from the number of lanes.
const WIDTH: i32 = 1280;
const STYLE: &str = include_str!("../../../../../static/diagram.css");
const FONT: &[u8] = include_bytes!("../../../../../static/inter.woff2");

pub fn of(timeline: Timeline, lang: Lang) -> String {
    file(&written::<TimelineView>(yew::props!(TimelineProps {
        run: Run::new(timeline),
        lang,
        size: (WIDTH, 0),
        fit: true,
    })))
}

pub fn of_weak_spots(plan: &SpotPlan, map: &SpotMap, lang: Lang) -> String {
    let subject = faultline_lab::weak_spots::words::subject(lang, plan.baseline.run.setup());
    drawn(crate::player::spots::poster::poster(
        plan,
        map,
        (&subject, &Vec::from_iter(0..plan.fixes.len())),
        lang,
    ))
}

pub fn of_explanation(run: &Timeline, explanation: Explanation, lang: Lang) -> String {
    drawn(poster(run, &Rc::new(explanation), lang, (WIDTH.into(), 0.0)))
}

fn drawn(children: Html) -> String {
    #[component]
    fn Drawn(ChildrenProps { children }: &ChildrenProps) -> Html {
        children.clone()
    }
    file(&written::<Drawn>(ChildrenProps { children }))
}

/// Converts the first `<svg>` element in `diagram` to a standalone file, which has the page's font.
fn file(diagram: &str) -> String {
    // A script's texts may contain characters that XML forbids.
    let is_forbidden = |it: char| it.is_control() || matches!(it, '\u{fffe}' | '\u{ffff}');
    let diagram = diagram.replace(is_forbidden, " ");
    let drawing = diagram.split_once("<svg").and_then(|(_, rest)| rest.split_once("</svg>"));
    let (drawing, _) = drawing.unwrap_or_default();
    let (attributes, content) = drawing.split_once('>').unwrap_or_default();
    let paper = r##"<rect width="100%" height="100%" fill="#ffffff"/>"##;
    let svg = inline::styled(&format!("<svg{attributes}>{paper}{content}</svg>"), STYLE)
        .expect("Yew writes well-formed markup");
    let source = format!("url(data:font/woff2;base64,{})", STANDARD.encode(FONT));
    let font = format!("@font-face {{ font-family: Inter; font-weight: 100 900; src: {source} }}");
    svg.replacen("</svg>", &format!("<style>{font}</style></svg>"), 1)
}
