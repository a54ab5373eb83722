//! The breadcrumb above a story: the current location, and a link back to the section's home.

use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::chapters::{self, Position};
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::widgets::context::{Link, way_back};
use yew::prelude::*;

use super::SectionCx;
use super::learn::repair;
use super::lesson::RunScreen;
use super::teach::homework::view::student;

pub(crate) const ALL_LESSONS: Text = Text::new("All lessons", "全部课程");
pub(crate) const ALL_PROTOCOLS: Text = Text::new("All protocols", "全部协议");
pub(crate) const BACK_TO_TEACH: Text = Text::new("Back to Teach", "回到教学");
const CORE: Text = Text::new("core lesson {}/{}", "核心课 {}/{}");
const FURTHER: Text = Text::new("further {}/{}", "进阶课 {}/{}");

pub(crate) fn crumb(screen: &RunScreen, cx: &SectionCx) -> Html {
    let (section, lang) = (cx.section(), cx.lang());
    if let Some(level) = screen.run(cx).back_to_level() {
        return way_back(level, repair::view::links::BACK.say(lang));
    }
    if let Some(homework) = screen.back_to_homework(cx) {
        return way_back(homework, student::BACK.say(lang));
    }
    let position = screen
        .run(cx)
        .lesson_state()
        .and_then(|lesson_state| chapters::position(lesson_state.lesson().id));
    // A custom course has its own numbering of lessons.
    let follows_map = section == Section::Learn && cx.progress.followed.lessons.is_empty();
    if follows_map && let Some(Position { chapter, number, count, is_core }) = position {
        let counted = fill(
            if is_core { CORE } else { FURTHER }.say(lang),
            &[number.to_string(), count.to_string()],
        );
        return html! {
            <p class="crumb"><Link to={Route::Home(section)}>{ chapter.title.say(lang) }</Link><span>{ " · " }{ counted }</span></p>
        };
    }
    let home = match section {
        Section::Learn => ALL_LESSONS,
        Section::Playground => ALL_PROTOCOLS,
        Section::Code(_) => Text::new("Back to the editor", "回到编辑器"),
        Section::Teach => BACK_TO_TEACH,
    };
    way_back(Route::Home(section), home.say(lang))
}
