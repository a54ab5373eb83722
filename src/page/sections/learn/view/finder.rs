//! The finder: a field, symptoms to press, and what they find.

use std::cell::Cell;

use faultline_engine::catalog::{self, Entry, Name};
use faultline_engine::words::terms::GLOSSARY_TITLE;
use faultline_engine::words::text::{fill, labelled};
use faultline_engine::words::{Lang, Text};
use faultline_lessons::chapters;
use faultline_lessons::queries::{self, Nearest};
use faultline_player::base::message::AnyMessage;
use faultline_player::base::route::Route;
use faultline_player::base::section::Section;
use faultline_player::player::PlayerMessage;
use faultline_player::widgets::browser::fetch;
use faultline_player::widgets::busy;
use faultline_player::widgets::context::{Link, send, sender, use_lang};
use faultline_player::widgets::manual::manual;
use faultline_player::widgets::prose::prose;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use super::list::{fold, row};
use super::reading_paths::{PATHS, path_row};
use super::table::found_row;
use crate::page::sections::SectionCx;
use crate::page::sections::learn::find::{LessonMatch, SYMPTOMS, find};
use crate::page::sections::learn::repair::view::links::level_row;
use crate::page::sections::learn::{Learn, LearnMessage, repair};
use crate::page::sections::playground::PlaygroundMessage;

const LABEL: Text =
    Text::new("What went wrong, or what do you use?", "出了什么问题？或者你在用什么技术？");
const PROTOCOL_LABEL: Text =
    Text::new("Find a protocol, product or symptom", "搜索协议、产品或症状");
const COMMON: Text = Text::new("Common symptoms", "常见症状");
const COUNT: Text = Text::new("{} found.", "找到 {} 项。");
const NONE: Text = Text::new(
    "Nothing found. Try a symptom, or a name such as Redlock, 2PC or Kafka.",
    "没有找到。试试描述症状，或输入 Redlock、2PC、Kafka 这样的名字。",
);
const NO_QUERIES: Text = Text::new(
    "The list of symptoms did not load, so only the lessons’ own words are searched.",
    "症状列表加载失败，目前只搜索课程里的文字。",
);
const MEANT: Text = Text::new("Do you mean {}?", "你要找的是“{}”吗？");
const BACK: Text = Text::new("Show all chapters", "显示全部章节");
const PROTOCOLS: Text = Text::new("In the Playground", "演练场里的协议");
const NEAREST: Text = Text::new("The nearest thing here", "这里最接近的内容");
const MATCHES: Text = Text::new("Matches", "匹配");
const MISTAKE: Text = Text::new("Mistake", "对应的错误");
const UNKNOWN: Text = Text::new("No lesson mentions", "课程里没有提到");
const WEAK: Text = Text::new(
    "No lesson seems to be about exactly this. These share some of its words.",
    "似乎没有专门讲这个问题的课。下面这些含有其中的一些词。",
);
const FURTHER: Text = Text::new("{} more, less close", "还有 {} 项，相关性较低");
const COMMA: Text = Text::new(", ", "、");
const LESSONS: Text = Text::new("Lessons", "课程");

/// The number of lessons that are listed before a fold.
const MOST_LESSONS: usize = 8;

/// Draws the field, and below it what the query finds. Without a query, draws `otherwise` there.
pub(crate) fn finder(
    learn: &Learn,
    cx: &SectionCx,
    query: &str,
    otherwise: impl FnOnce() -> Html,
) -> Html {
    let (count, meant, body) = if query.trim().is_empty() {
        (None, None, otherwise())
    } else {
        let (count, meant, lists) = results(learn, cx, query);
        (Some(count), meant, lists)
    };
    html! {
        <>
            <SearchField section={Section::Learn} query={query.to_owned()} {count} {meant} />
            <div class="map-body">{ body }</div>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct SearchFieldProps {
    /// Learn or the Playground. Each has its own query.
    pub(crate) section: Section,
    pub(crate) query: String,
    /// The number of results, if there is a query.
    pub(crate) count: Option<usize>,
    pub(crate) meant: Option<&'static str>,
}

#[component]
pub(crate) fn SearchField(
    SearchFieldProps { section, query, count, meant }: &SearchFieldProps,
) -> Html {
    let lang = use_lang();
    let has_failed = use_state_eq(|| false);
    use_effect_with((query.clone(), has_failed.setter()), |(_, has_failed)| {
        load_queries(has_failed.clone())
    });
    let is_map = *section == Section::Learn;
    let label = if is_map { LABEL } else { PROTOCOL_LABEL }.say(lang);
    let ask = sender(move |query| {
        if is_map {
            AnyMessage::from(LearnMessage::Find(query))
        } else {
            PlaygroundMessage::Find(query).into()
        }
    });
    let oninput =
        ask.reform(|event: InputEvent| event.target_unchecked_into::<HtmlInputElement>().value());
    let asks = |query: &'static str| ask.reform(move |_: MouseEvent| query.to_owned());
    let chip = |symptom: &Text| {
        let is_chosen = [symptom.en, symptom.zh].contains(&query.as_str());
        let onclick = asks(if is_chosen { "" } else { symptom.say(lang) });
        html! { <button type="button" aria-pressed={is_chosen.to_string()} {onclick}>{ symptom.say(lang) }</button> }
    };
    html! {
        <div class="finder" role="search">
            <label>
                <svg class="icon" viewBox="0 0 16 16" aria-hidden="true"><path d="M2 7a5 5 0 0 0 10 0A5 5 0 0 0 2 7M10.7 10.7 14 14" /></svg>
                <input type="search" aria-label={label} placeholder={label} autocomplete="off"
                    maxlength="200" value={query.clone()} {oninput} />
            </label>
            if is_map {
                <div class="finder-chips" role="group" aria-label={COMMON.say(lang)}>{ for SYMPTOMS.iter().map(chip) }</div>
            }
            <p role="status">
                if let Some(count) = *count {
                    <span>{ fill(if count == 0 { NONE } else { COUNT }.say(lang), &[count.to_string()]) }</span>
                    if let Some(name) = *meant {
                        <button type="button" class="link" onclick={asks(name)}>{ fill(MEANT.say(lang), &[name]) }</button>
                    }
                    <button type="button" class="link" onclick={asks("")}>{ BACK.say(lang) }</button>
                    if *has_failed { <span>{ NO_QUERIES.say(lang) }</span> }
                }
            </p>
        </div>
    }
}

/// Loads the example queries, and draws the results again. Until they come, the finder has only the lessons' own words.
fn load_queries(has_failed: UseStateSetter<bool>) {
    thread_local!(static IS_LOADING: Cell<bool> = const { Cell::new(false) });
    if queries::are_loaded() || IS_LOADING.replace(true) {
        return;
    }
    busy::spawn(async move {
        if fetch("queries.txt").await.is_ok_and(|file| queries::load(file.leak())) {
            send(PlayerMessage::Rest);
        }
        has_failed.set(!queries::are_loaded());
        IS_LOADING.set(false);
    });
}

/// Says why a lesson was found.
fn reason(lang: Lang, found: &LessonMatch) -> String {
    let words = found.words.join(COMMA.say(lang));
    let words = (!words.is_empty()).then(|| labelled(lang, MATCHES.say(lang), &words));
    let mistake = found.mistake.map(|name| labelled(lang, MISTAKE.say(lang), name.say(lang)));
    Vec::from_iter(words.into_iter().chain(mistake)).join(" · ")
}

/// Returns the number of results, a name that may have been meant, and the lists.
fn results(learn: &Learn, cx: &SectionCx, query: &str) -> (usize, Option<&'static str>, Html) {
    let lang = cx.lang();
    let found = find(query, lang);
    let lesson = |found: &LessonMatch| {
        let more = chapters::position(found.lesson.id).map(|chapters::Position { chapter, .. }| {
            let chapter = format!("{} · {}", chapter.number(), chapter.title.say(lang));
            html! {
                <p>
                    { prose(found.lesson.teaser(lang)) }{ " " }<span class="map-tag">{ chapter }</span>
                    <small class="map-reason">{ reason(lang, found) }</small>
                </p>
            }
        });
        row(cx, found.lesson, more.unwrap_or_default())
    };
    let tables = found.tables.iter().map(|chapter| found_row(lang, chapter));
    let recipes = found.recipes.iter().map(|recipe| row(cx, recipe, Html::default()));
    let (best, further) = found.lessons.split_at(found.lessons.len().min(MOST_LESSONS));
    let lessons: Vec<_> = tables.chain(best.iter().map(lesson)).chain(recipes).collect();
    let paths: Vec<_> = found.paths.iter().map(|path| path_row(learn, cx, path)).collect();
    let levels = Vec::from_iter(found.levels.iter().map(|level| level_row(cx, level)));
    let protocol = |(entry, name): (&'static Entry, &Name), says: &str| {
        html! {
            <li>
                <Link to={Route::to_playground(entry)} class="map-row">
                    <b>{ name.title.say(lang) }</b><small>{ says }</small>
                </Link>
            </li>
        }
    };
    let nearest = |(nearest, called): &(Nearest, &str)| {
        let ids = nearest.protocol.split_once('/')?;
        let named = catalog::entries().find(|(entry, _)| (entry.arena.id, entry.id) == ids)?;
        Some(protocol(named, &fill(nearest.note.say(lang), &[called])))
    };
    let protocols = found.protocols.iter().map(|named| protocol(*named, named.0.gloss.say(lang)));
    let term = |(word, meaning): &(&str, &str)| html! { <li class="map-term"><b>{ *word }</b><small>{ *meaning }</small></li> };
    let protocols: Vec<_> = protocols.collect();
    let (known, terms) = (
        Vec::from_iter(found.nearest.iter().filter_map(nearest)),
        Vec::from_iter(found.terms.iter().map(term)),
    );
    let count = further.len()
        + [&known, &paths, &lessons, &protocols, &levels, &terms]
            .map(Vec::len)
            .iter()
            .sum::<usize>();
    let group = |title: &str, items: Vec<Html>, more: Html| {
        html! { if !items.is_empty() { <section><h3>{ title }</h3><ul class="map-list">{ for items }</ul>{ more }</section> } }
    };
    let more = html! {
        if !further.is_empty() {
            { fold(learn, "found", html! { <b>{ fill(FURTHER.say(lang), &[further.len().to_string()]) }</b> },
                html! { <ul class="map-list">{ for further.iter().map(lesson) }</ul> }) }
        }
    };
    let lists = html! {
        <div class="map-found">
            if count > 0 && !found.unknown_words.is_empty() {
                <p class="gloss">{ labelled(lang, UNKNOWN.say(lang), &found.unknown_words.join(COMMA.say(lang))) }</p>
            }
            if found.is_weak && !best.is_empty() { <p class="gloss">{ WEAK.say(lang) }</p> }
            if found.is_manual { { manual(lang) } }
            <div class="map-found-first">
                { group(NEAREST.say(lang), known, Html::default()) }
                { group(PATHS.say(lang), paths, Html::default()) }
                { group(LESSONS.say(lang), lessons, more) }
            </div>
            <div>
                { group(PROTOCOLS.say(lang), protocols, Html::default()) }
                { group(repair::TITLE.say(lang), levels, Html::default()) }
                { group(GLOSSARY_TITLE.say(lang), terms, Html::default()) }
            </div>
        </div>
    };
    (count, found.meant, lists)
}
