//! A lesson's plain page: its damage, its story in pictures, the line to blame, the fixes, the cure and the advice.

use std::rc::Rc;
use std::sync::Arc;

use faultline_engine::script::TryKind;
use faultline_engine::words::text::labelled;
use faultline_engine::words::{Lang, Text, narrate, stage};
use faultline_lessons::{Lesson, LessonState, chapters, find};
use faultline_pictures::explanation::Explanation;
use faultline_player::player::diagram::{ExplainedSteps, TimelineProps, TimelineView};
use faultline_player::player::listing::printed_code::{printed_blame, printed_cure, printed_fixes};
use faultline_player::player::run::Run;
use faultline_player::player::stage::{StageView, StageViewProps};
use faultline_player::widgets::prose::prose;
use faultline_player::widgets::written;
use yew::prelude::*;

use super::files::{Content, PagePath};

const OPEN: Text = Text::new("Open the live lesson", "打开互动课程");
const HAPPENS: Text = Text::new("What happens", "发生了什么");
const WORKS: Text = Text::new("How it works", "工作原理");
const MOVE: Text = Text::new("Your move in the live lesson", "互动课程里由你来操作");
const BLAME: Text = Text::new("The line to blame", "出问题的那一行");
const CURE: Text = Text::new("The cure", "修复");
const RULE: Text = Text::new("The rule to remember", "记住这一条");
const NEXT: Text = Text::new("Next lesson", "下一课");

/// The sizes of the stage on the cover and beside the story. `NARROW` also fits a phone.
const WIDE: (i32, i32) = (1000, 400);
const NARROW: (i32, i32) = (400, 470);
/// The number of lesson parts that share one picture.
const PARTS_OF_SCENE: usize = 2;

pub(super) fn content(address: PagePath, lesson: &Arc<Lesson>) -> Option<Content> {
    let (lang, id) = (address.lang, lesson.id);
    let mut run = Run::of_lesson(LessonState::new(Arc::clone(lesson)).ok()?);
    let mut listed = chapters::all().skip_while(|listed| listed.id != id);
    let subject = [chapters::position(id)?.chapter.title, listed.next()?.subtitle];
    let next = listed.next().and_then(|next| find(next.id));
    let count = run.lesson_state()?.count();
    // The last part is the advice. The other parts are grouped by the run that they describe.
    let mut parts = Vec::new();
    for number in 1..count {
        parts.push((turn_to(&mut run, number)?, number));
    }
    let mut sections = Vec::new();
    for (nth, of_run) in parts.chunk_by(|one, next| one.0 == next.0).enumerate() {
        let lesson_state = run.lesson_state()?;
        let (blame, fixes) =
            (printed_blame(lang, &lesson_state), printed_fixes(lang, &lesson_state));
        let (heading, before, after) = match nth {
            0 if lesson.is_introduction() => (Some(WORKS), None, None),
            0 => {
                let blame = blame.map(|code| html! { <><h2>{ BLAME.say(lang) }</h2>{ code }</> });
                (Some(HAPPENS), None, Some(html! { <>{ blame }{ fixes }</> }))
            }
            1 if !lesson.is_introduction() => (Some(CURE), printed_cure(lang, &lesson_state), None),
            _ => (None, None, None),
        };
        drop(lesson_state);
        let scenes: Option<Html> = of_run
            .rchunks(PARTS_OF_SCENE)
            .rev()
            .map(|parts| scene(lang, &mut run, parts))
            .collect();
        sections.push(html! {
            <>if let Some(heading) = heading { <h2>{ heading.say(lang) }</h2> }{ before }{ scenes? }{ timeline(lang, &run) }{ after }</>
        });
    }
    turn_to(&mut run, count)?;
    let advice = words(lang, &*run.lesson_state()?);
    // An introduction has no damage to show, so its header shows the end of the run.
    turn_to(&mut run, if lesson.has_cover() { 0 } else { count })?;
    let open = html! { <a class="open" href={address.to_live(id)}>{ OPEN.say(lang) }</a> };
    let main = html! {
        <>
            <header>
                <small>{ subject.map(|text| text.say(lang)).join(" · ") }</small>
                <h1>{ lesson.title(lang).to_owned() }</h1>
                <p>{ prose(lesson.teaser(lang)) }</p>
                { open.clone() }
                { picture(lang, &run, WIDE) }
            </header>
            { Html::from_iter(sections) }
            <section class="rule"><h2>{ RULE.say(lang) }</h2>{ advice }</section>
            <footer>
                { open }
                if let Some(next) = next {
                    <a href={address.to_page(next.id)}>{ labelled(lang, NEXT.say(lang), next.title(lang)) }</a>
                }
            </footer>
        </>
    };
    Some(Content {
        title: lesson.title(lang).into(),
        description: lesson.teaser(lang).replace('`', ""),
        main,
    })
}

/// Goes to the end of a part, and returns the number of its run.
fn turn_to(run: &mut Run, number: usize) -> Option<usize> {
    run.teach(|lesson_state| {
        lesson_state.turn_to(number);
        lesson_state.arrive();
        lesson_state.shown_run()
    })
}

/// Draws the texts of `parts` beside a picture of the last part.
fn scene(lang: Lang, run: &mut Run, parts: &[(usize, usize)]) -> Option<Html> {
    let mut texts = Vec::new();
    for (_, number) in parts {
        turn_to(run, *number)?;
        texts.push(words(lang, &*run.lesson_state()?));
    }
    Some(html! { <div class="scene"><div>{ texts }</div>{ picture(lang, run, NARROW) }</div> })
}

/// Draws a part's event and its text, without the sentences that repeat the event.
fn words(lang: Lang, lesson_state: &LessonState) -> Html {
    let event = if lesson_state.has_slide() { lesson_state.key(lang, false) } else { "" };
    let news = |paragraph: &str| -> String {
        let sentences = paragraph.split_inclusive('。').flat_map(|rest| rest.split_inclusive(". "));
        sentences.filter(|sentence| !event.contains(sentence.trim())).collect()
    };
    let paragraphs = lesson_state.text(lang).into_iter().map(news).filter(|text| !text.is_empty());
    // Some faults are mentioned only in the task that asks the learner to inject them.
    let fault = match lesson_state.try_kind() {
        TryKind::Plain | TryKind::Hold => lesson_state.your_turn(lang),
        _ => None,
    };
    html! {
        <>
            if !event.is_empty() { <p class="event">{ prose(event) }</p> }
            for paragraph in paragraphs { <p>{ prose(&paragraph) }</p> }
            if let Some(task) = fault { <p class="move">{ prose(&labelled(lang, MOVE.say(lang), task)) }</p> }
        </>
    }
}

/// Draws a run's timeline. If the run broke a law, draws the explanation of the damage instead.
fn timeline(lang: Lang, run: &Run) -> Html {
    let run = run.look().clone();
    let why =
        run.headline_law().and_then(|(law, _)| Explanation::of_law(&run, law, lang)).map(Rc::new);
    let explained = why.clone().map(|explanation| ExplainedSteps {
        explanation,
        last_step: run.position(),
        shows_all: false,
    });
    let run = Run::new(run);
    let drawn = written::<TimelineView>(yew::props!(TimelineProps {
        run,
        explained,
        lang,
        size: (WIDE.0, 0),
        fit: true
    }));
    let figure = html! { <figure class="timeline" tabindex="0" aria-label={stage::TIMELINE.say(lang)}><div inert=true>{ Html::from_html_unchecked(drawn.into()) }</div></figure> };
    let Some(why) = why else { return figure };
    html! {
        <section class="causes">
            <h3>{ &why.headline }</h3>
            { figure }
            <ol>for sentence in &why.sentences { <li>{ &sentence.text }</li> }</ol>
        </section>
    }
}

/// Renders the stage immediately, because the shared run then moves on to the next part.
fn picture(lang: Lang, run: &Run, size: (i32, i32)) -> Html {
    let laws = run.look().broken().into_iter().map(|(law, _)| law);
    let (verdict, is_bad) = narrate::news_of_run(lang, &run.look(), laws);
    let run = run.clone();
    let stage = written::<StageView>(yew::props!(StageViewProps { run, lang, size, motion_ms: 0 }));
    html! {
        <figure class={classes!(is_bad.then_some("harmed"))}>
            <div inert=true>{ Html::from_html_unchecked(stage.into()) }</div>
            <figcaption>{ verdict }</figcaption>
        </figure>
    }
}
