//! The reading paths on the map: each topic with its lessons, and the topics that have none.

use faultline_engine::words::Text;
use faultline_lessons::reading_paths::{READING_PATHS, ReadingPath};
use faultline_player::base::message::PageMessage;
use faultline_player::widgets::context::{Link, on_click, use_lang};
use yew::prelude::*;

use super::list::fold;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::Learn;

pub(super) const PATHS: Text = Text::new("Reading paths", "学习路线");
const FOLLOW: Text = Text::new("Take it as a course", "按这条路线学习");
const LACKS: Text = Text::new("Not here", "这里没有");

pub(super) fn section(learn: &Learn, cx: &SectionCx) -> Html {
    html! {
        <section class="map-wide">
            <h3>{ PATHS.say(cx.lang()) }</h3>
            { for READING_PATHS.iter().map(|path| folded(learn, cx, path)) }
        </section>
    }
}

/// Draws a path among the finder's results.
pub(super) fn path_row(learn: &Learn, cx: &SectionCx, path: &'static ReadingPath) -> Html {
    html! { <li class="map-path-found">{ folded(learn, cx, path) }</li> }
}

fn folded(learn: &Learn, cx: &SectionCx, path: &'static ReadingPath) -> Html {
    let lang = cx.lang();
    let link = |id: &&'static str| {
        let lesson = faultline_lessons::find(id)?;
        Some(html! { <Link to={cx.progress.way_into(id)}>{ lesson.title(lang) }</Link> })
    };
    let summary =
        html! { <><b>{ path.title.say(lang) }</b><small>{ path.edition.say(lang) }</small></> };
    let topics = html! {
        <div class="map-path">
            <dl>
                for (topic, ids) in path.topics {
                    <div><dt>{ topic.say(lang) }</dt><dd>{ for ids.iter().filter_map(link) }</dd></div>
                }
                <div><dt>{ LACKS.say(lang) }</dt><dd>{ path.lacks.say(lang) }</dd></div>
            </dl>
            <FollowCourse link={path.plan().link()} />
        </div>
    };
    fold(learn, path.id, summary, topics)
}

#[derive(Properties, PartialEq)]
struct FollowCourseProps {
    link: String,
}

#[component]
fn FollowCourse(FollowCourseProps { link }: &FollowCourseProps) -> Html {
    let lang = use_lang();
    html! { <button type="button" class="primary" onclick={on_click(PageMessage::Follow(link.clone()))}>{ FOLLOW.say(lang) }</button> }
}
