//! The screen of Fix it: the goal, the faults allowed, and a card for each fix.

mod answer;
mod votes;

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::words::{Lang, Text, fix as words};
use faultline_lessons::listings::twin::twin;
use faultline_player::player::run::Run;
use faultline_player::questions::fixes::diff::CodeDiff;
use faultline_player::questions::fixes::view::TITLE;
use faultline_player::widgets::context::{on_press, use_lang};
use web_sys::Element;
use yew::prelude::*;

use super::FixMessage;
use super::attempts::{Attempt, Attempts, OWN, with_program};
use crate::class::results::Tally;
use crate::class::screen::Phase;
use crate::page::sections::SectionCx;
use crate::page::sections::lesson::RunScreen;
use crate::page::sections::lesson::view::question::turnout;
use crate::page::sections::lesson::view::terms::{explained, terms_of};

pub(super) const GOAL: Text = Text::new("Goal: ", "目标：");
const CHOOSE: Text = Text::new(
    "Pick a fix. Faultline then tries to break it.",
    "选一个方案，系统会自动注入故障来检验。",
);
const CHOOSE_AFTER_WIN: Text = Text::new(
    "Pick a fix. It meets your attack first, then Faultline’s.",
    "选一个方案：先用你的攻击检验，再由系统注入故障。",
);
const FIRST: Text = Text::new("first pick", "最先选的");
const NEW: Text = Text::new("new", "新方案");
const RETIRED: Text = Text::new(
    "A fix that you picked has been replaced or removed. Your other picks stay.",
    "你选过的一个方案已被替换或删除，其余的选择都还保留着。",
);
const BACK: Text = Text::new("Back to the fixes", "返回方案列表");
const WRITE: Text = Text::new("Write your own", "自己写一个");
const YOURS: Text = Text::new("Your own fix", "你写的方案");

/// Draws Fix it, or returns `None` if the current lesson is at another screen.
pub(crate) fn fix_it(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    let (run, attempts) = (screen.run(cx).clone(), Rc::new(screen.attempts(cx)?.clone()));
    let states = screen.judged_states();
    let phase = cx.has_audience().then(|| attempts.phase());
    let tally = if phase.is_some() { screen.fix_tally(cx) } else { None }.unwrap_or_default();
    let turnout = (phase == Some(Phase::Open)).then(|| turnout(cx, &tally));
    Some(
        html! { <Fixes {run} {attempts} {states} {phase} {tally} counts_hands={cx.classroom.counts_hands} {turnout} /> },
    )
}

/// Names the run on the stage.
pub(crate) fn run_label(screen: &RunScreen, cx: &SectionCx) -> Option<Html> {
    let (attempts, lesson_state) = (screen.attempts(cx)?, screen.run(cx).lesson_state()?);
    let label = if !lesson_state.is_on_its_way() {
        Text::new("A run that you have changed", "你改动过的运行")
    } else if lesson_state.replays_attack && attempts.chosen.is_some() {
        Text::new("With the fix: your attack again", "修改后：重放你的攻击")
    } else if lesson_state.replays_attack {
        Text::new("Without a fix: your attack", "修改前：你的攻击")
    } else if attempts.watched.is_some() && !attempts.on_stage().is_some_and(Attempt::fails) {
        Text::new("With the fix: the search’s attack", "修改后：搜索找到的攻击")
    } else if attempts.chosen.is_some() {
        Text::new("With the fix: the lesson’s run again", "修改后：重放本课的运行")
    } else {
        Text::new("Without a fix: the lesson’s run", "修改前：本课的运行")
    };
    Some(html! { <p class="fix-run">{ label.say(cx.lang()) }</p> })
}

#[derive(Properties, PartialEq)]
struct FixesProps {
    run: Run,
    attempts: Rc<Attempts>,
    /// The number of states searched so far, or `None` if the worker failed to start.
    states: Option<u64>,
    /// The phase of the vote, if there is an audience.
    phase: Option<Phase>,
    tally: Tally,
    counts_hands: bool,
    turnout: Option<Html>,
}

/// A fix as its card shows it.
struct Card<'a> {
    name: &'a str,
    title: &'a str,
    because: &'a str,
    /// The setups before and after the fix.
    change: (Setup, Setup),
    /// An additional change that a setup cannot express, such as a restart.
    besides: Option<String>,
    /// The setups of all offered fixes.
    rivals: Vec<Setup>,
}

/// The context that all cards share.
struct CardContext<'a> {
    lang: Lang,
    props: &'a FixesProps,
}

#[component]
fn Fixes(props: &FixesProps) -> Html {
    let (lang, attempts) = (use_lang(), &props.attempts);
    let screen = CardContext { lang, props };
    let lesson_state = props.run.lesson_state();
    let setup =
        lesson_state.as_ref().map(|lesson_state| lesson_state.lesson().script.setup.clone());
    let twin = use_memo((setup.clone(), lang), |(setup, lang)| twin(setup.as_ref()?, *lang));
    // The ledger grows when a law breaks, and takes room from the list.
    let broken = props.run.look().broken().len();
    use_effect_with((attempts.on_stage().cloned(), attempts.watched, broken), |_| {
        _ = show_chosen()
    });
    let Some((fix_it, setup)) =
        lesson_state.as_ref().and_then(|lesson_state| lesson_state.fix_it()).zip(setup)
    else {
        return Html::default();
    };
    let offered = fix_it.fixes.iter().map(|fix| Card {
        name: &fix.name,
        title: fix.title.say(lang),
        because: fix.because.say(lang),
        change: (setup.clone(), fix.setup(&setup)),
        besides: words::restart(lang, fix),
        rivals: fix_it.fixes.iter().map(|rival| rival.setup(&setup)).collect(),
    });
    let program = attempts.named(OWN).and_then(|own| own.program.as_ref());
    let own = Option::as_ref(&twin).zip(program).map(|(twin, program)| Card {
        name: OWN,
        title: YOURS.say(lang),
        because: "",
        change: (twin.clone(), with_program(twin.clone(), program)),
        besides: None,
        rivals: Vec::new(),
    });
    let has_chosen = attempts.chosen.is_some();
    let choose = if screen.has_own_attack() { CHOOSE_AFTER_WIN } else { CHOOSE };
    let titles: Vec<&str> = fix_it.fixes.iter().map(|fix| fix.title.say(lang)).collect();
    // Focus the list rather than a button, so that an extra Enter picks no fix.
    html! {
        <div class={classes!("fix-it", has_chosen.then_some("trying"))}
            data-phase={props.phase.map(Phase::name)}
            role="group" aria-labelledby="lesson-title fix-goal" tabindex="-1" data-next={(!has_chosen).then_some("")}>
            <div class="fix-head">
                <h2 id="lesson-title">{ TITLE.say(lang) }</h2>
                <p id="fix-goal">{ GOAL.say(lang) }<b>{ screen.explained(&words::goal(lang, fix_it)) }</b></p>
                <details class="gloss"><summary>{ choose.say(lang) }</summary>{ words::attack(lang, &setup, fix_it, false) }</details>
                if !attempts.retired.is_empty() { <p class="gloss changed">{ RETIRED.say(lang) }</p> }
            </div>
            <button type="button" class="fix-back" onclick={on_press(FixMessage::Back)}>
                { BACK.say(lang) }
            </button>
            <ol class="fixes">{ for offered.chain(own).enumerate().map(|(nth, card)| screen.card(nth, card)) }</ol>
            { lesson_state.as_ref().map(|lesson_state| terms_of(lesson_state, lang, &titles)) }
            if let Some(turnout) = &props.turnout { <div class="fix-turnout">{ turnout.clone() }</div> }
            if twin.is_some() && program.is_none() {
                <button type="button" class="fix-own" onclick={on_press(FixMessage::Write)}>{ WRITE.say(lang) }</button>
            }
        </div>
    }
}

impl CardContext<'_> {
    fn has_own_attack(&self) -> bool {
        self.props
            .run
            .lesson_state()
            .is_some_and(|lesson_state| lesson_state.own_attack().is_some())
    }

    fn explained(&self, text: &str) -> Html {
        self.props
            .run
            .lesson_state()
            .map_or_else(|| text.into(), |lesson_state| explained(&lesson_state, self.lang, text))
    }

    fn card(&self, nth: usize, card: Card<'_>) -> Html {
        let attempts = &self.props.attempts;
        let is =
            |attempt: Option<&Attempt>| attempt.is_some_and(|attempt| attempt.name == card.name);
        let (is_chosen, attempt) = (is(attempts.on_stage()), attempts.named(card.name));
        html! {
            <li class={classes!("fix", is_chosen.then_some("chosen"))}>
                <div class="fix-change">
                    <button type="button" aria-pressed={is_chosen.to_string()} aria-keyshortcuts={(nth + 1).to_string()}
                        data-next={(is_chosen && !attempt.is_some_and(Attempt::works)).then_some("")} onclick={on_press(FixMessage::Choose(nth))}>
                        { card.title }
                        if is(attempts.tried.first()) { <small>{ FIRST.say(self.lang) }</small> }
                        if attempt.is_none() && attempts.new.iter().any(|new| new == card.name) {
                            <small class="changed">{ NEW.say(self.lang) }</small>
                        }
                    </button>
                    <CodeDiff change={card.change} besides={card.besides} rivals={card.rivals} />
                </div>
                { self.votes(nth, card.title) }
                <div class="fix-answers" aria-live="polite">{ attempt.map(|attempt| self.answers(attempt, card.because, is_chosen)) }</div>
            </li>
        }
    }
}

/// Scrolls the story to the chosen card, keeping the verdict visible if the card is too tall. Does not scroll the page.
fn show_chosen() -> Option<()> {
    const MARGIN: f64 = 8.0;
    let list = gloo::utils::document().query_selector(".fix-it").ok()??;
    let story = list.parent_element()?;
    let Some(card) = list.query_selector(".chosen").ok()? else {
        story.set_scroll_top(0);
        return None;
    };
    let rect_of = |within: &Element, selector| {
        Some(within.query_selector(selector).ok()??.get_bounding_client_rect())
    };
    let verdict = rect_of(&card, ".fix-answer:last-child .fix-verdict");
    let covered = rect_of(&list, ".fix-back").map_or(0.0, |back| back.height());
    // Where the story is a horizontal band, the answers have their own scroll area.
    let (answers, last) = (card.last_element_child()?, rect_of(&card, ".fix-answer + .fix-answer"));
    let below = last.map_or(0.0, |last| last.top() - answers.get_bounding_client_rect().top());
    answers.set_scroll_top(answers.scroll_top() + below as i32);
    let [room, card] = [&story, &card].map(Element::get_bounding_client_rect);
    let down =
        (card.top() - room.top() - MARGIN).min(0.0).max(card.bottom() - room.bottom() + MARGIN);
    let down =
        verdict.map_or(down, |verdict| down.min(verdict.top() - room.top() - covered - MARGIN));
    story.set_scroll_top(story.scroll_top() + down as i32);
    Some(())
}
