//! The map: the course that is followed, the chapters, own lessons and the appendix.

use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters::{CHAPTERS, Chapter};
use faultline_player::widgets::jump::jump_to;
use yew::prelude::*;

use super::advice::advice;
use super::appendix::recipes;
use super::course::course;
use super::cover::LessonPicture;
use super::list::{fold, rows};
use super::{progress, reading_paths, table};
use crate::page::sections::SectionCx;
use crate::page::sections::learn::{Learn, repair};

const BY_CHAPTER: Text = Text::new("Chapters", "章节");
const MORE: Text = Text::new("{} more", "还有 {} 节进阶课");
const DONE: Text = Text::new("{} done", "已学完 {} 课");
const HAS_OPEN: Text = Text::new("one is open", "有一课已打开");
const OWN: Text = Text::new("Your own lessons", "你自己写的课");
const APPENDIX: Text = Text::new("Appendix", "附录");

pub(crate) fn map(learn: &Learn, cx: &SectionCx) -> Html {
    let (lang, own) = (cx.lang(), &cx.progress.own_lessons);
    html! {
        <>
            { chapter_jumps(lang) }
            if !cx.progress.followed.lessons.is_empty() { { course(cx) } }
            <div class="map-chapters">
                { for CHAPTERS.iter().map(|listed| chapter(learn, cx, listed)) }
                { progress::card(cx) }
            </div>
            { reading_paths::section(learn, cx) }
            { repair::view::links::map_section(cx) }
            if !own.is_empty() {
                <section class="map-wide map-own"><h3>{ OWN.say(lang) }</h3>{ rows(cx, own) }</section>
            }
            <section class="map-wide map-appendix">
                <h3>{ APPENDIX.say(lang) }</h3>
                { recipes(learn, cx) }
                { advice(learn, cx) }
            </section>
        </>
    }
}

/// Names all chapters in one line. Each name scrolls to the section with its chapter's id.
pub(crate) fn chapter_jumps(lang: Lang) -> Html {
    html! {
        <nav class="chapter-jumps" aria-label={BY_CHAPTER.say(lang)}>
            for chapter in CHAPTERS {
                <button type="button" data-chapter={chapter.number().to_string()} onclick={|_| jump_to(chapter.id)}>
                    <span aria-hidden="true">{ chapter.number() }</span>{ chapter.title.say(lang) }
                </button>
            }
        </nav>
    }
}

fn chapter(learn: &Learn, cx: &SectionCx, chapter: &'static Chapter) -> Html {
    let lang = cx.lang();
    let [mut core, further] = [true, false]
        .map(|is_core| chapter.level(is_core).map(|lesson| lesson.id).collect::<Vec<_>>());
    core.push(chapter.review());
    let label = faultline_lessons::find(chapter.cover.lesson).map(|lesson| lesson.teaser(lang));
    let done = further.iter().filter(|id| cx.progress.has_done(id)).count();
    let summary = html! {
        <>
            <b>{ fill(MORE.say(lang), &[further.len().to_string()]) }</b>
            if done > 0 { <small>{ fill(DONE.say(lang), &[done.to_string()]) }</small> }
            if further.iter().any(|id| cx.has_open(id)) { <small>{ HAS_OPEN.say(lang) }</small> }
        </>
    };
    html! {
        <section class="map-chapter" id={chapter.id} tabindex="-1" data-chapter={chapter.number().to_string()}>
            <h3><span>{ chapter.number() }</span>{ " " }{ chapter.title.say(lang) }</h3>
            <LessonPicture cover={&chapter.cover} {label} turn={chapter.number() as u32} />
            <p>{ chapter.line.say(lang) }</p>
            <div>{ rows(cx, &core) }{ table::row(cx, chapter) }{ fold(learn, chapter.id, summary, rows(cx, &further)) }</div>
        </section>
    }
}
