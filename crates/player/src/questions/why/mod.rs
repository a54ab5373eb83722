//! Why?: the mistake as a headline, its line, the timeline with only the causes, and a few numbered
//! sentences. A lesson's recap shows the same.
//!
//! The page explains a short run itself, so that the answer comes with the press. An explanation is
//! not saved: its address contains the run.

pub mod long_run;
pub mod share;
mod stepping;
pub mod view;

use std::rc::Rc;

use faultline_arenas::ledger::Law;
use faultline_engine::catalog::Setup;
use faultline_engine::script::Show;
use faultline_engine::words::Lang;
use faultline_engine::{BranchId, News, Timeline};
use faultline_lessons::{Interlude, LessonState};
use faultline_pictures::explanation::Explanation;

use super::sheet::panel::visit_finding;
use crate::base::route::Route;
use crate::player::cx::{Effect, PageCx};
use crate::player::listing::why_marks::WhyMarks;
use crate::player::panel::{Coverage, Escaped, Panel};
use crate::player::run::{self, Run};
use crate::player::scripts::played_link;
use crate::player::{Player, PlayerMessage};
use stepping::{step_in_why, turn_in_why};

/// The separator in a link between the run and the step to explain.
pub(crate) const WHY: &str = "/why/";

#[derive(Clone, Debug, PartialEq)]
pub enum WhyMessage {
    /// Open the explanation of a law, or close it if it is open.
    Toggle {
        /// The law's name. If it is empty, the verdict is explained.
        law: String,
        /// The index of a run in the open sheet.
        found: Option<u32>,
    },
    /// Draw all steps, or only the causes again.
    ToggleAll,
    /// A worker has explained a long run. `pending` is the stand-in that was shown meanwhile.
    Explained {
        pending: Rc<Explanation>,
        explanation: Rc<Explanation>,
    },
    Close,
}

/// An explanation on the screen.
#[derive(Clone, PartialEq)]
pub struct OpenWhy {
    pub explanation: Rc<Explanation>,
    /// Whether `explanation` is only the verdict, while a worker looks for the cause.
    pub is_pending: bool,
    /// The guilty line and the figure's numbers, for the code.
    pub marks: Rc<WhyMarks>,
    lang: Lang,
    /// The broken law, or `None` if no harm was done.
    pub law: Option<Law>,
    /// A copy of the run, at the step that was asked about.
    pub asked: Run,
    /// The last step of the whole timeline.
    last_step: usize,
    pub shows_all: bool,
    is_recap: bool,
    shown: Run,
    home: WhyHome,
    /// The link to the explanation, or `None` if the run is too large for a link.
    pub(crate) link: Option<String>,
}

/// The screen and the run that an explanation belongs to. The explanation closes when any field changes.
#[derive(Clone, PartialEq)]
struct WhyHome {
    route: Route,
    tryout: Option<usize>,
    setup: Setup,
    branch: BranchId,
    steps: usize,
}

impl OpenWhy {
    pub(crate) fn asked(&self) -> &Run {
        &self.asked
    }

    pub fn law_name(&self) -> &'static str {
        self.law.map_or("", |law| law.name)
    }

    /// Explains the run that was asked about, unless that is a worker's job.
    fn explain(&mut self) {
        let run = self.asked.look();
        let explanation = explained_at_once(&self.shown, &run, self.law, self.lang);
        self.is_pending = explanation.is_none();
        let explanation =
            explanation.unwrap_or_else(|| Explanation::of_verdict(&run, self.law, self.lang));
        drop(run);
        self.show(Rc::new(explanation));
    }

    fn show(&mut self, explanation: Rc<Explanation>) {
        let is_in_lesson = self.shown.lesson_state().is_some();
        self.marks = Rc::new(WhyMarks::of(&explanation, &self.asked.look(), is_in_lesson));
        self.shows_all = explanation.steps.is_empty();
        self.explanation = explanation;
    }

    /// Returns the last step that is drawn.
    pub(crate) fn last_drawn(&self) -> usize {
        match self.explanation.steps.last() {
            Some(last) if !self.shows_all => *last,
            _ => self.last_step,
        }
    }

    /// Extends a link to the run, so that it opens this explanation.
    fn link_from(&self, run: &str) -> String {
        format!("{run}{WHY}{}/{}", self.asked.look().position(), self.law_name())
    }
}

/// Tells whether there is something to explain at the playhead: damage, or a fault after which all went well.
pub(crate) fn can_explain(run: &Timeline) -> bool {
    let is_past_fault =
        |(step, news): &(u32, News)| *news == News::Fault && *step as usize <= run.position();
    !run.broken().is_empty()
        || run.index().news().iter().any(is_past_fault)
            && run.index().standing_breaks(run.len()).next().is_none()
            && !run.is_unsettled()
}

/// Explains `run`, which is `shown` or a copy of it. Returns `None` if it is so long that a worker must do that.
fn explained_at_once(
    shown: &Run,
    run: &Timeline,
    law: Option<Law>,
    lang: Lang,
) -> Option<Explanation> {
    let lesson_state = shown.lesson_state();
    match (lesson_state, law) {
        (Some(lesson), Some(law)) if lesson.withholds_mistake() => Some(
            Explanation::without_blame(run, law, lang)
                .unwrap_or_else(|| Explanation::of_verdict(run, Some(law), lang)),
        ),
        (None, _) if long_run::is_long(run) => None,
        _ => Some(Explanation::of_run(run, law, lang)),
    }
}

/// Returns the explanation that the user has asked for, which fills the player. Returns `None`
/// for a lesson's recap.
pub fn asked_why(player: &Player) -> Option<Rc<OpenWhy>> {
    player.panel::<OpenWhy>().filter(|why| !why.is_recap)
}

pub fn recap(player: &Player) -> Option<Rc<OpenWhy>> {
    player.panel::<OpenWhy>().filter(|why| why.is_recap)
}

#[inline(never)]
pub fn toggle_why(player: &mut Player, cx: &mut PageCx, law: &str, found: Option<u32>) {
    if asked_why(player).is_some_and(|why| law.is_empty() || why.law_name() == law) {
        return close_why(player, cx);
    }
    if let Some(found) = found {
        visit_finding(player, cx, found);
    }
    if player.shows_own_run(cx) {
        cx.queue(Effect::ShowPlayer);
        ask_why(player, cx, law);
    }
}

#[inline(never)]
pub(crate) fn update_why(player: &mut Player, cx: &mut PageCx, message: WhyMessage) {
    match message {
        WhyMessage::Toggle { law, found } => toggle_why(player, cx, &law, found),
        WhyMessage::ToggleAll => {
            if let Some(why) = player.panel_mut::<OpenWhy>() {
                why.shows_all = !why.shows_all || why.explanation.steps.is_empty();
            }
        }
        WhyMessage::Explained { pending, explanation } => {
            if let Some(why) = player.panel_mut::<OpenWhy>()
                && Rc::ptr_eq(&why.explanation, &pending)
            {
                why.is_pending = false;
                why.show(explanation);
            }
        }
        WhyMessage::Close => close_why(player, cx),
    }
}

fn ask_why(player: &mut Player, cx: &mut PageCx, name: &str) {
    if !can_explain(&player.run(cx).look()) {
        return;
    }

    player.stop();
    player.close_menu();
    let run = player.run(cx).look().clone();
    let named = run.broken().into_iter().find(|(law, _)| law.name == name);
    let law = named.or_else(|| run.headline_law()).map(|(law, _)| law);
    open_why(player, cx, run, law, false);
}

/// Opens the explanation that a link names as `STEP/LAW`.
pub(crate) fn follow_to_why(player: &mut Player, cx: &mut PageCx, address: &str) {
    let (step, law) = address.split_once('/').unwrap_or((address, ""));
    player.change(cx, |run| run.seek(step.parse().unwrap_or(usize::MAX).min(run.len())));
    ask_why(player, cx, law);
}

fn open_why(player: &mut Player, cx: &mut PageCx, run: Timeline, law: Option<Law>, is_recap: bool) {
    let mut why = OpenWhy {
        explanation: Rc::default(),
        is_pending: false,
        marks: Rc::default(),
        lang: cx.lang(),
        law,
        last_step: 0,
        asked: Run::new(run),
        shows_all: true,
        is_recap,
        shown: player.run(cx).clone(),
        home: why_home(player, cx),
        link: None,
    };
    why.explain();
    let last_told = why.explanation.steps.last().map_or(0, |last| *last);
    if last_told > player.run(cx).look().position() {
        player.change(cx, |run| run::go_to(run, last_told));
        (why.shown, why.home) = (player.run(cx).clone(), why_home(player, cx));
    }
    why.last_step = why.shown.seen().min(why.shown.look().len());
    if !is_recap {
        why.link = played_link(player.run(cx)).map(|run| why.link_from(&run));
    }
    player.open_panel(cx, Rc::new(why));
}

/// Closes Why?, and returns to the step at which it was asked.
pub fn close_why(player: &mut Player, cx: &mut PageCx) {
    if let Some(why) = leave_why(player, cx)
        && why.shown.is(player.run(cx))
    {
        player.change(cx, |run| run.seek(why.asked.look().position()));
    }
}

/// Closes Why?, and stays at the current step.
pub(crate) fn leave_why(player: &mut Player, cx: &mut PageCx) -> Option<Rc<OpenWhy>> {
    let why = asked_why(player)?;
    player.close_panel::<OpenWhy>(cx);
    player.stop();
    Some(why)
}

fn why_home(player: &Player, cx: &PageCx) -> WhyHome {
    let run = player.run(cx).look();
    WhyHome {
        route: player.run(cx).route(),
        tryout: player.run(cx).tryout_number(),
        setup: run.setup().clone(),
        branch: run.current(),
        steps: run.len(),
    }
}

/// Tells whether a lesson's screen is one that shows the figure of Why?.
fn has_recap(lesson_state: &LessonState) -> bool {
    let screen = lesson_state.interlude();
    matches!(screen, Some(Interlude::Recap | Interlude::Win | Interlude::Solution))
        || lesson_state.show() == Show::Why
}

/// Opens a lesson's recap once its run has arrived.
pub(crate) fn follow_recap(player: &mut Player, cx: &mut PageCx) {
    let is_at_recap = player
        .run(cx)
        .lesson_state()
        .is_some_and(|lesson_state| has_recap(&lesson_state) && lesson_state.arrived());
    if is_at_recap && player.cover() == Coverage::Nothing {
        open_recap(player, cx);
    }
}

/// Opens the explanation of a lesson's damage. A lesson that breaks no law keeps its whole
/// timeline instead.
#[inline(never)]
fn open_recap(player: &mut Player, cx: &mut PageCx) {
    let law = player.run(cx).look().headline_law();
    if let Some((law, _)) = law {
        let run = player.run(cx).look().clone();
        open_why(player, cx, run, Some(law), true);
    }
}

impl Panel for OpenWhy {
    fn cover(&self) -> Coverage {
        Coverage::Picture
    }

    fn follow(&self, player: &mut Player, cx: &mut PageCx) -> bool {
        if self.lang != cx.lang()
            && let Some(why) = player.panel_mut::<OpenWhy>()
        {
            why.lang = cx.lang();
            why.explain();
            why.shows_all |= self.shows_all;
        }
        // A part's question has the part's address, but the stage as its picture.
        let is_due = !self.is_recap
            || player.run(cx).lesson_state().is_some_and(|lesson_state| has_recap(&lesson_state));
        is_due && self.shown.is(player.run(cx)) && self.home == why_home(player, cx)
    }

    fn escape(&self, player: &mut Player, cx: &mut PageCx) -> Escaped {
        if self.is_recap {
            return Escaped::Ignored;
        }
        close_why(player, cx);
        Escaped::Handled
    }

    fn intercept(&self, player: &mut Player, cx: &mut PageCx, message: &PlayerMessage) -> bool {
        match message {
            PlayerMessage::View(_) => {
                leave_why(player, cx);
                false
            }
            PlayerMessage::KeyMoment { onward } => {
                turn_in_why(player, cx, *onward);
                true
            }
            _ => step_in_why(player, cx, message),
        }
    }

    fn turn(&self, player: &mut Player, cx: &mut PageCx, onward: bool) -> bool {
        !self.is_recap && self.intercept(player, cx, &PlayerMessage::KeyMoment { onward })
    }

    fn stay_ms(&self, step: usize) -> Option<f64> {
        Some(self.ms_at(step))
    }

    fn last_step(&self) -> Option<usize> {
        Some(self.last_drawn())
    }

    fn link(&self) -> Option<&str> {
        self.link.as_deref()
    }
}
