//! Why?: the mistake as a headline, its line, the timeline with only the causes, and a few numbered
//! sentences. A lesson's recap shows the same.
//!
//! The page explains a short run itself, so that the answer comes with the press. An explanation is
//! not saved: its address contains the run.

pub(crate) mod long_run;
pub(crate) mod share;
mod stepping;
#[cfg(test)]
mod tests;
pub(crate) mod view;

use std::rc::Rc;

use faultline_engine::catalog::Setup;
use faultline_engine::words::Lang;
use faultline_engine::{BranchId, News, Timeline};
use faultline_lessons::Interlude;
use faultline_pictures::explanation::Explanation;
use faultline_protocols::ledger::Law;

use super::picture_link::played_link;
use crate::page::player::listing::WhyMarks;
use crate::page::player::run::{self, Run};
use crate::page::shell::route::Route;
use crate::page::state::State;

/// The separator in a link between the run and the step to explain.
pub(crate) const WHY: &str = "/why/";

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum WhyMessage {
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
pub(crate) struct OpenWhy {
    pub(crate) explanation: Rc<Explanation>,
    /// Whether `explanation` is only the verdict, while a worker looks for the cause.
    is_pending: bool,
    /// The guilty line and the figure's numbers, for the code.
    pub(crate) marks: Rc<WhyMarks>,
    lang: Lang,
    /// The broken law, or `None` if no harm was done.
    law: Option<Law>,
    /// A copy of the run, at the step that was asked about.
    asked: Run,
    /// The last step of the whole timeline.
    last_step: usize,
    pub(crate) shows_all: bool,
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
    sheets: u32,
}

impl OpenWhy {
    pub(crate) fn asked(&self) -> &Run {
        &self.asked
    }

    pub(crate) fn law_name(&self) -> &'static str {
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

impl State {
    /// Returns the explanation that the user has asked for, which fills the player. Returns `None`
    /// for a lesson's recap.
    pub(crate) fn asked_why(&self) -> Option<&Rc<OpenWhy>> {
        self.why.as_ref().filter(|why| !why.is_recap)
    }

    pub(crate) fn recap(&self) -> Option<&Rc<OpenWhy>> {
        self.why.as_ref().filter(|why| why.is_recap)
    }

    /// Performs [`Act::Why`](crate::page::state::Act::Why).
    #[inline(never)]
    pub(crate) fn toggle_why(&mut self, law: &str, found: Option<u32>) {
        if self.asked_why().is_some_and(|why| law.is_empty() || why.law_name() == law) {
            return self.close_why();
        }
        match found {
            Some(found) => self.visit_finding(found),
            None if self.editor_shown().is_some() && self.shows_own_run() => {
                self.screen.is_home = false
            }
            None => {}
        }
        self.ask_why(law);
    }

    #[inline(never)]
    pub(crate) fn update_why(&mut self, message: WhyMessage) {
        match message {
            WhyMessage::ToggleAll => {
                if let Some(why) = self.why.as_mut().map(Rc::make_mut) {
                    why.shows_all = !why.shows_all || why.explanation.steps.is_empty();
                }
            }
            WhyMessage::Explained { pending, explanation } => {
                if let Some(why) = &mut self.why
                    && Rc::ptr_eq(&why.explanation, &pending)
                {
                    let why = Rc::make_mut(why);
                    why.is_pending = false;
                    why.show(explanation);
                }
            }
            WhyMessage::Close => self.close_why(),
        }
    }

    fn ask_why(&mut self, name: &str) {
        if self.screen.is_home || !can_explain(&self.run().look()) {
            return;
        }
        self.close_weak_spots();
        self.comparison = None;
        self.playing = false;
        self.selected = None;
        let run = self.run().look().clone();
        let named = run.broken().into_iter().find(|(law, _)| law.name == name);
        let law = named.or_else(|| run.headline_law()).map(|(law, _)| law);
        self.open_why(run, law, false);
    }

    /// Opens the explanation that a link names as `STEP/LAW`.
    pub(crate) fn follow_to_why(&mut self, address: &str) {
        let (step, law) = address.split_once('/').unwrap_or((address, ""));
        self.change(|run| run.seek(step.parse().unwrap_or(usize::MAX).min(run.len())));
        self.ask_why(law);
    }

    fn open_why(&mut self, run: Timeline, law: Option<Law>, is_recap: bool) {
        let mut why = OpenWhy {
            explanation: Rc::default(),
            is_pending: false,
            marks: Rc::default(),
            lang: self.lang,
            law,
            last_step: 0,
            asked: Run::new(run),
            shows_all: true,
            is_recap,
            shown: self.run().clone(),
            home: self.why_home(),
            link: None,
        };
        why.explain();
        let last_told = why.explanation.steps.last().map_or(0, |last| *last);
        if last_told > self.run().look().position() {
            self.change(|run| run::go_to(run, last_told));
            (why.shown, why.home) = (self.run().clone(), self.why_home());
        }
        why.last_step = why.shown.seen().min(why.shown.look().len());
        if !is_recap {
            why.link = played_link(self.run()).map(|run| why.link_from(&run));
        }
        self.why = Some(Rc::new(why));
    }

    /// Closes Why?, and returns to the step at which it was asked.
    pub(crate) fn close_why(&mut self) {
        if let Some(why) = self.leave_why()
            && why.shown.is(self.run())
        {
            self.change(|run| run.seek(why.asked.look().position()));
        }
    }

    /// Closes Why?, and stays at the current step.
    pub(crate) fn leave_why(&mut self) -> Option<Rc<OpenWhy>> {
        let why = self.why.take_if(|why| !why.is_recap)?;
        self.playing = false;
        Some(why)
    }

    fn why_home(&self) -> WhyHome {
        let run = self.run().look();
        WhyHome {
            route: self.route(),
            tryout: self.run().tryout_number(),
            setup: run.setup().clone(),
            branch: run.current(),
            steps: run.len(),
            sheets: self.lab.questions(),
        }
    }

    /// Keeps the explanation in step with the screen, the run and the language.
    pub(crate) fn renew_why(&mut self) {
        if self.why.is_some() {
            self.renew_open_why();
        }
        let is_at_recap = self.run().lesson_state().is_some_and(|lesson_state| {
            matches!(
                lesson_state.interlude(),
                Some(Interlude::Recap | Interlude::Win | Interlude::Solution)
            ) && lesson_state.arrived()
        });
        if is_at_recap && self.why.is_none() {
            self.open_recap();
        }
    }

    #[inline(never)]
    fn renew_open_why(&mut self) {
        let Some(mut why) = self.why.take() else { return };
        if !why.shown.is(self.run()) || why.home != self.why_home() || self.comparison.is_some() {
            return;
        }
        if why.lang != self.lang {
            let why = Rc::make_mut(&mut why);
            let shows_all = why.shows_all;
            why.lang = self.lang;
            why.explain();
            why.shows_all |= shows_all;
        }
        self.why = Some(why);
    }

    /// Opens the explanation of a lesson's damage. A lesson that breaks no law keeps its whole
    /// timeline instead.
    #[inline(never)]
    fn open_recap(&mut self) {
        let is_covered = self.screen.is_home || self.comparison.is_some() || self.lab.is_open();
        let law = self.run().look().headline_law();
        if !is_covered && let Some((law, _)) = law {
            let run = self.run().look().clone();
            self.open_why(run, Some(law), true);
        }
    }
}
