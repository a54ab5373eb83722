//! Pre-renders the first screen for `index.html`, so that the damage is visible before the program has loaded.
//!
//! The page's own components render the HTML in each language. The stage's layout depends on its
//! container's size, which is unknown at build time. So the stage is rendered in several sizes, and
//! `static/skeleton.js` keeps the closest.
//!
//! `faultline first-screen` writes the HTML into the file. The program draws the same screen after `view::warm_up`.

use faultline_engine::words::Lang;
use faultline_player::player::stage::{StageView, StageViewProps};
use faultline_player::widgets::written;

use super::state::State;
use super::view::app::{App, AppProps};

/// The stage's size on a phone, a tablet, a laptop and a desktop.
const STAGES: [(i32, i32); 4] = [(390, 470), (820, 700), (1366, 340), (1440, 520)];

/// Renders the first screen in every language.
pub(crate) fn screens() -> String {
    Lang::ALL.map(screen).concat()
}

fn screen(lang: Lang) -> String {
    let state = State::new(lang, true);
    let mut page = written::<App>(AppProps { state: state.clone(), size: (0, 0) });
    let stages = STAGES.map(|size| {
        let run = state.run().clone();
        let stage =
            written::<StageView>(yew::props!(StageViewProps { run, lang, size, motion_ms: 0 }));
        stage.replacen("<svg", &format!("<svg data-size=\"{} {}\"", size.0, size.1), 1)
    });
    let place =
        page.find("class=\"stage-place\"").and_then(|at| Some(at + page[at..].find('>')? + 1));
    page.insert_str(place.unwrap_or_default(), &stages.concat());
    format!("<div class=\"first\" lang=\"{}\">{page}</div>", lang.tag())
}

#[cfg(test)]
mod tests {
    use faultline_player::base::route::FIRST_LESSON;

    use super::*;

    #[test]
    fn the_damage_is_on_the_first_screen() {
        for lang in Lang::ALL {
            let screen = screen(lang);
            let lesson = faultline_lessons::find(FIRST_LESSON).unwrap();
            for said in [lesson.title(lang), lesson.teaser(lang), "300.00", "200.00"] {
                assert!(screen.contains(said), "{said}");
            }
            assert_eq!(screen.matches("class=\"stage-drawing\"").count(), STAGES.len());
        }
    }
}
