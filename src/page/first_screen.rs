//! The page's first screen as HTML, for its index.html: the damage is in sight before the program has loaded.
//!
//! The page's own components write it, in each language. Only the diagram depends on the size of its place, which
//! nobody knows yet. So it is there for some sizes, and static/skeleton.js stretches the nearest.

use yew::Callback;

use super::diagram::{Diagram, DiagramProps};
use super::state::State;
use super::view::app::{App, AppProps};
use super::view::written;
use crate::scene::Frame;
use crate::words::Lang;

/// The least size of a place, and the size of the drawing for it. The last that a place is large enough for is shown.
const SIZES: [((f64, f64), (i32, i32)); 6] = [
    ((0.0, 0.0), (390, 48)),
    ((Frame::NARROW, 63.0), (1024, 80)),
    ((0.0, Frame::STRIP), (390, 400)),
    ((Frame::NARROW, Frame::STRIP), (720, 200)),
    ((950.0, Frame::STRIP), (1070, 236)),
    ((Frame::NARROW, 400.0), (1000, 600)),
];

/// In every language.
pub fn screens() -> String {
    Lang::ALL.map(screen).concat()
}

fn screen(lang: Lang) -> String {
    let state = State::new(lang, true);
    let page = written::<App>(AppProps { state: state.clone(), size: (0, 0) });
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
    let place =
        page.find("class=\"diagram-place\"").and_then(|at| Some(at + page[at..].find('>')? + 1));
    let (before, after) = page.split_at(place.unwrap_or_default());
    format!(
        "<div class=\"first\" lang=\"{}\">{before}{}{after}</div>",
        lang.tag(),
        drawings.concat()
    )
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
