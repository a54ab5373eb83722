//! Sharing: links with the whole run or to a part of a lesson, a report, pictures, paper.

pub mod export;
pub mod see_as;

use faultline_engine::words::report::incident_report;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_lab::Shown;
use faultline_lab::rivals::RunOutcome;
use faultline_lab::run_text::RunTextAsk;
use faultline_lessons::{LessonState, chapters};
use yew::prelude::*;

use super::why;
use super::why::share::COPY_REPORT;
use crate::base::route::{PLAIN_PAGES, Route, plain_path};
use crate::player::diagram::TimelineView;
use crate::player::diagram::playhead::heading;
use crate::player::listing::printed_code::printed_code;
use crate::player::run::Run;
use crate::player::run_link::RunLink;
use crate::player::scripts;
use crate::player::stage::StageView;
use crate::player::view::board::BoardProps;
use crate::widgets::browser;
use crate::widgets::prose::prose;
use crate::widgets::sharing::{COPY, COPY_OF, Copied, LOCAL, link_for_others, links_are_local, qr};
use export::picture::Format;
use export::{Export, use_exports};

const PART: Text = Text::new("Link to this part of the lesson", "课程当前这一屏的链接");
pub const WHOLE: Text = Text::new("Link to this lesson", "这节课程的链接");
const OWN: Text = Text::new("For your slides and wiki", "用于你的幻灯片和 wiki");
const UP_TO_HERE: Text =
    Text::new("Each shows the run up to the current step.", "导出的内容都截至当前这一步。");
pub const SHARE: Text = Text::new("Share", "分享");
const SHARE_GLOSS: Text = Text::new(
    "The link contains the whole run, after the # sign. Nothing is sent to a server.",
    "链接包含整个运行，内容全在 # 之后，不会发送到服务器。",
);
const SHARE_FIELD: Text = Text::new("Link to this moment of the run", "指向此刻的链接");
const LINK_TOO_LONG: Text = Text::new(
    "The link is too long for an address. Share the script instead.",
    "链接太长，无法放进网址。请改为分享脚本。",
);
const EXPORTS: [(RunExport, Text); 9] = [
    (RunExport::Film, Text::new("Stage as a film (GIF)", "导出动图 GIF")),
    (RunExport::Stage(Format::Png), Text::new("Stage as PNG", "导出拓扑图 PNG")),
    (RunExport::Stage(Format::Svg), Text::new("Stage as SVG", "导出拓扑图 SVG")),
    (RunExport::Timeline(Format::Png), Text::new("Timeline as PNG", "导出时间线 PNG")),
    (RunExport::Timeline(Format::Svg), Text::new("Timeline as SVG", "导出时间线 SVG")),
    (RunExport::Mermaid, Text::new("Copy as Mermaid", "复制为 Mermaid")),
    (RunExport::Embed("embed"), Text::new("Copy embed code", "复制嵌入代码")),
    (RunExport::Embed("embed&play"), Text::new("Embed, playing by itself", "嵌入并自动播放")),
    (RunExport::Handout, Text::new("Print a hand-out", "打印讲义")),
];
/// The size of a stage that fills a 16:9 picture below its headings.
const STAGE: (i32, i32) = (1024, 488);
/// The size of a timeline whose height follows from its lanes, unless the style sheet gives it one.
pub(crate) const TIMELINE: (i32, i32) = (1280, 0);

#[derive(Clone, Copy)]
enum RunExport {
    Stage(Format),
    Timeline(Format),
    Film,
    Mermaid,
    /// The embed code, with this query in its address.
    Embed(&'static str),
    Handout,
}

#[component]
pub fn SharePanel(props: &BoardProps) -> Html {
    let lang = props.lang;
    let made = use_link(&props.run);
    let too_long = made == ShareLink::TooLong;
    let link = match made {
        ShareLink::Made(link) => link,
        ShareLink::Awaited | ShareLink::TooLong => String::new(),
    };
    let lesson_state = props.run.lesson_state();
    let part = lesson_state
        .as_ref()
        .and_then(|lesson_state| Some(link_for_others(&Route::link_to(lesson_state)?)));
    let page = lesson_state.as_ref().and_then(|lesson_state| plain_page(lang, lesson_state));
    // For a user-written lesson, the run's link opens the lesson at its start.
    let is_own = lesson_state.as_ref().is_some_and(|it| it.lesson().is_own() && it.is_on_its_way());
    // The short link is enough only if the learner has not changed the run.
    let is_part = lesson_state.is_some_and(|lesson_state| lesson_state.is_on_its_way());
    let shortest = match &part {
        Some(part) if is_part => part,
        _ => &link,
    };
    let code = qr(lang, shortest);
    let explanation = why::share::use_explanation(&props.run, lang);
    let report = why::share::report(lang, &props.run.look(), explanation.as_deref());
    let report = format!("{report}\n{link}\n");
    let export = |choice| match choice {
        RunExport::Stage(format) => {
            let stage =
                html! { <StageView run={props.run.clone()} {lang} size={STAGE} motion_ms=0 /> };
            Export::Picture(format, "stage", titled(props, stage))
        }
        RunExport::Timeline(format) => {
            let timeline = html! { <div class="fills-picture">{ timeline(props) }</div> };
            Export::Picture(format, "timeline", titled(props, timeline))
        }
        RunExport::Mermaid => Export::Mermaid(mermaid_ask(props)),
        RunExport::Film => Export::Film(props.run.clone().into(), title(props)),
        RunExport::Embed(query) => {
            Export::Embed(shortest.clone(), format!("{query}&lang={}", lang.short()))
        }
        RunExport::Handout => Export::Handout(handout(props, code.clone(), &link)),
    };
    let exports = use_exports(lang, &EXPORTS, &export);
    html! {
        <div class="share">
            <p class="gloss">{ SHARE_GLOSS.say(lang) }</p>
            if links_are_local() { <p class="local">{ LOCAL.say(lang) }</p> }
            if let Some((title, text)) = page.map(|page| (WHOLE, page)).or(part.clone().map(|part| (PART, part))) {
                <Copied id="lesson-link" title={title.say(lang)} button={fill(COPY_OF.say(lang), &[title.say(lang)])} {text} />
            }
            <Copied id="share-link" title={if is_own { WHOLE.say(lang) } else { SHARE_FIELD.say(lang) }} button={COPY.say(lang)} text={link.clone()} />
            if too_long { <small class="wrong">{ LINK_TOO_LONG.say(lang) }</small> }
            { code.clone() }
            <Copied id="report" title={COPY_REPORT.say(lang)} button={COPY_REPORT.say(lang)} text={report} is_hidden=true />
            <h3>{ OWN.say(lang) }</h3>
            <p class="gloss">{ UP_TO_HERE.say(lang) }</p>
            { exports }
        </div>
    }
}

/// Draws the Share dialog of a map, a comparison or an explanation.
pub fn picture_sharing(lang: Lang, title: Text, link: &ShareLink, exports: Html) -> Html {
    let text = if let ShareLink::Made(link) = link { link } else { "" };
    html! {
        <div class="share">
            if links_are_local() { <p class="local">{ LOCAL.say(lang) }</p> }
            <Copied id="share-link" title={title.say(lang)} button={COPY.say(lang)} text={text.to_owned()} />
            if *link == ShareLink::TooLong { <small class="wrong">{ LINK_TOO_LONG.say(lang) }</small> } else { { qr(lang, text) } }
            { exports }
        </div>
    }
}

/// Puts the run's title, settings and verdict above a drawing.
fn titled(props: &BoardProps, drawing: Html) -> Html {
    let (run, title) = (props.run.look(), title(props));
    let setup = props.run.subject(props.lang);
    let setup = setup.trim_start_matches(&title).trim_start_matches(" · ");
    html! { <><h1>{ title }</h1>{ heading(setup, &RunOutcome::of(props.lang, &run)) }{ drawing }</> }
}

/// Returns the address of a lesson's plain page, if the lesson is at its start and this site has such pages.
fn plain_page(lang: Lang, lesson_state: &LessonState) -> Option<String> {
    let lesson = lesson_state.lesson();
    let is_at_start = lesson_state.number() == usize::from(!lesson.has_cover());
    if !is_at_start || !cfg!(target_arch = "wasm32") {
        return None;
    }
    chapters::position(lesson.id)?;
    gloo::utils::document().query_selector(&format!("meta[name={}]", PLAIN_PAGES)).ok()??;
    // In a class, links may lead to another copy of the site.
    let (link, own) = (link_for_others(""), browser::address_with(""));
    let (folder, _) = link.rsplit_once('/')?;
    own.starts_with(folder).then(|| format!("{folder}/{}", plain_path(lang, Some(lesson.id))))
}

/// Draws all lanes from the run's start, without a lesson's focus on one part.
fn timeline(BoardProps { run, lang, .. }: &BoardProps) -> Html {
    html! { <TimelineView run={Run::new(run.look().clone())} lang={*lang} size={TIMELINE} fit=true /> }
}

fn mermaid_ask(props: &BoardProps) -> RunTextAsk {
    let run = props.run.look();
    let shown =
        Shown { title: title(props), script: scripts::whole(&run), step: run.position() as u32 };
    RunTextAsk::mermaid(props.lang, shown)
}

/// Returns the title of the run's lesson or script, or else its protocol's.
fn title(BoardProps { run, lang, .. }: &BoardProps) -> String {
    let lesson = run
        .lesson_state()
        .map(|lesson_state| lesson_state.lesson().clone())
        .or_else(|| run.script());
    let entry = run.look().setup().entry;
    match lesson.as_ref().map_or("", |lesson| lesson.title(*lang)) {
        "" => narrate::protocol_title(*lang, entry.arena, entry.id).into(),
        title => title.into(),
    }
}

/// Draws the hand-out: the question, but not its answer.
fn handout(props: &BoardProps, code: Html, link: &str) -> Html {
    let (run, lang) = (&props.run, props.lang);
    let (lesson_state, script) = (run.lesson_state(), run.script());
    let lesson = lesson_state.as_ref().map(|it| it.lesson()).or(script.as_ref());
    let task = lesson.into_iter().flat_map(|it| &it.script.task.text).map(|line| line.say(lang));
    let text = lesson_state
        .as_ref()
        .map_or_else(|| task.collect(), |lesson_state| lesson_state.text(lang));
    let asked = lesson_state.as_ref().and_then(|lesson_state| lesson_state.question(lang));
    let report = format!("{}\n{link}\n", incident_report(lang, &run.look()));
    // Drop the report's heading, which gives away how the run ends.
    let (_, report) = report.split_once('\n').unwrap_or_default();
    html! {
        <>
            <figure>{ code }if links_are_local() { <figcaption>{ LOCAL.say(lang) }</figcaption> }</figure>
            <h1>{ title(props) }</h1>
            { for text.iter().map(|line| html! { <p>{ prose(line) }</p> }) }
            if let Some(asked) = asked {
                <h2>{ prose(&asked.text) }</h2>
                <p>{ prose(&asked.moment) }</p>
                <ul class="handout-choices">{ for asked.choices.iter().map(|choice| html! { <li>{ prose(choice) }</li> }) }</ul>
            }
            { printed_code(lang, &run.look(), None) }
            { timeline(props) }
            <pre>{ report.to_owned() }</pre>
        </>
    }
}

#[derive(Clone, PartialEq)]
pub enum ShareLink {
    Awaited,
    TooLong,
    Made(String),
}

#[hook]
pub fn use_link(run: &Run) -> ShareLink {
    let link = use_state(|| ShareLink::Awaited);
    use_effect_with(run.clone(), {
        let set = link.setter();
        move |run| {
            let run = run.clone();
            crate::widgets::busy::spawn(async move {
                let link = RunLink::of(&run);
                let link = link.fragment(browser::deflate(&link.script).await.ok());
                let made = |link: String| ShareLink::Made(link_for_others(&link));
                set.set(link.map_or(ShareLink::TooLong, made));
            });
        }
    });
    (*link).clone()
}
