//! The index of the plain pages.

use faultline_engine::words::Text;
use faultline_lessons::chapters::{CHAPTERS, Listed};
use faultline_lessons::find;
use faultline_player::widgets::prose::prose;
use yew::prelude::*;

use super::files::{Content, PagePath};
use crate::page::sections::crumb::ALL_LESSONS;

const ABOUT: Text = Text::new(
    "How locks, transactions and messages go wrong, and what cures them. Each lesson is a real run that you can take over.",
    "锁、事务和消息是怎样出错的，又该怎样修复。每一课都是一次真实的运行，你可以随时上手操作。",
);

pub(super) fn content(address: PagePath) -> Content {
    let lang = address.lang;
    let entry = |listed: &Listed| {
        let lesson = find(listed.id)?;
        Some(html! {
            <li>
                <a href={address.to_page(listed.id)}>{ lesson.title(lang).to_owned() }</a>
                <small>{ listed.subtitle.say(lang) }</small>
                <p>{ prose(lesson.teaser(lang)) }</p>
            </li>
        })
    };
    let main = html! {
        <>
            <header><h1>{ ALL_LESSONS.say(lang) }</h1><p>{ ABOUT.say(lang) }</p></header>
            for chapter in CHAPTERS.iter() {
                <section>
                    <h2>{ chapter.title.say(lang) }</h2>
                    <p>{ chapter.line.say(lang) }</p>
                    <ul class="contents">{ for chapter.lessons.iter().filter_map(entry) }</ul>
                    if let Some(review) = find(chapter.review()) {
                        <p><a href={address.to_live(review.id)}>{ review.title(lang).to_owned() }</a></p>
                    }
                </section>
            }
        </>
    };
    Content { title: ALL_LESSONS.say(lang).into(), description: ABOUT.say(lang).into(), main }
}
