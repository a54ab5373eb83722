//! The page's first screen as HTML, for its index.html: the damage is in sight before the program has loaded.
//!
//! The page's own components write it, in each language. Stage and timeline depend on the size of their places, which
//! nobody knows yet. So they are there for some sizes, and static/skeleton.js stretches the nearest.
//!
//! `faultline first-screen` puts it into the file. The program then draws the same, after `view::warm_up`.

use yew::Callback;

use super::diagram::{Diagram, DiagramProps};
use super::stage::{Stage, StageProps};
use super::state::State;
use super::view::app::{App, AppProps};
use super::view::written;
use crate::scene::Frame;
use crate::words::Lang;

/// The least size of a place, and the size of the drawing for it. The last that a place is large enough for is shown.
const SIZES: [((f64, f64), (i32, i32)); 5] = [
    ((0.0, 0.0), (390, 52)),
    ((Frame::NARROW, 0.0), (1014, 52)),
    ((0.0, Frame::STRIP), (460, 260)),
    ((Frame::NARROW, Frame::STRIP), (720, 200)),
    ((950.0, Frame::STRIP), (1070, 236)),
];

/// The stage's place on a phone, a tablet, a laptop and a desktop.
const STAGES: [(i32, i32); 4] = [(390, 481), (723, 392), (1069, 489), (1499, 622)];

/// In every language.
pub fn screens() -> String {
    Lang::ALL.map(screen).concat()
}

fn screen(lang: Lang) -> String {
    let state = State::new(lang, true);
    let mut page = written::<App>(AppProps { state: state.clone(), size: (0, 0) });
    let drawings = SIZES.map(|((width, height), size)| {
        let diagram = written::<Diagram>(DiagramProps {
            timeline: state.run().clone(),
            lang,
            size,
            fit: state.fit,
            selected: None,
            causes: None,
            act: Callback::noop(),
        });
        // Every diagram has its own ids.
        let id = diagram.split("-summary\"").next().and_then(|it| it.rsplit('"').next());
        let own = format!("first-{}-{width}-{height}", lang.tag());
        let fits = format!("<div data-fits=\"{width} {height}\"");
        diagram.replace(id.unwrap_or_default(), &own).replacen("<div", &fits, 1)
    });
    let stages = STAGES.map(|size| {
        let run = state.run().clone();
        let stage =
            written::<Stage>(StageProps { run, lang, size, motion_ms: 0, act: Callback::noop() });
        stage.replacen("<svg", &format!("<svg data-size=\"{} {}\"", size.0, size.1), 1)
    });
    for (class, drawn) in [("stage-place", stages.concat()), ("diagram-place", drawings.concat())] {
        let place = page
            .find(&format!("class=\"{class}\""))
            .and_then(|at| Some(at + page[at..].find('>')? + 1));
        page.insert_str(place.unwrap_or_default(), &drawn);
    }
    format!("<div class=\"first\" lang=\"{}\">{page}</div>", lang.tag())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lessons;

    #[test]
    fn the_damage_is_on_the_first_screen() {
        for lang in Lang::ALL {
            let screen = screen(lang);
            let lesson = lessons::find(crate::page::opening::FIRST_LESSON).unwrap();
            for said in [lesson.title(lang), lesson.teaser(lang), "300.00", "200.00"] {
                assert!(screen.contains(said), "{said}");
            }
            assert_eq!(screen.matches("class=\"stage-drawing\"").count(), STAGES.len());
            let drawings: Vec<_> = screen.split("data-fits=").skip(1).collect();
            assert_eq!(drawings.len(), SIZES.len());
            for drawing in drawings {
                assert!(
                    drawing.contains("data-plot="),
                    "it does not say how it fits a wider place"
                );
            }
        }
    }
}
