//! The screens between two parts. Each belongs to a part, before its text or after it, so parts keep their numbers.

use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::{OpenFault, SpotPlan};
use faultline_engine::script::{Variation, VariationUse};
use faultline_engine::words::{Lang, Text};

use super::LessonState;
use super::fixing::Tryout;
use super::goal::FaultGoal;

/// A screen before or after a part's text.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Interlude {
    /// A run that plays a case from the previous question, by its index.
    Case(usize),
    Goal,
    /// The explanation of the learner's winning run.
    Win,
    /// A goal's solution, if the following parts do not show it.
    Solution,
    /// The damage's timeline.
    Recap,
    /// The weak spots of the mistake and of the cure, side by side.
    Window,
}

impl Interlude {
    /// Returns the word that follows the part's name in an address.
    pub(crate) fn name(self) -> String {
        match self {
            Interlude::Case(nth) => format!("case-{}", nth + 1),
            Interlude::Goal => "goal".into(),
            Interlude::Win => "why".into(),
            Interlude::Solution => "solution".into(),
            Interlude::Recap => "recap".into(),
            Interlude::Window => "window".into(),
        }
    }
}

pub(super) struct OpenInterlude {
    pub(super) kind: Interlude,
    /// The run that is shown instead of the lesson's run.
    pub(super) tryout: Option<Tryout>,
    pub(super) goal: Option<FaultGoal>,
    /// The maps of weak spots that are shown instead of the picture.
    pub(super) maps: Vec<SpotPlan>,
}

impl LessonState {
    pub fn interlude(&self) -> Option<Interlude> {
        self.interlude.as_ref().map(|open| open.kind)
    }

    /// Lists the script's variations with this `usage` between `page` and the previous page.
    pub(super) fn before_page(
        &self,
        page: usize,
        usage: VariationUse,
    ) -> impl Iterator<Item = &Variation> {
        self.all_variations()
            .iter()
            .filter(move |variation| (variation.parts_above, variation.usage) == (page, usage))
    }

    /// Finds a page's goal: the goal that the page solves, or on the damage's page the goal that follows it.
    pub(super) fn goal_lines(&self, page: usize) -> Option<&Variation> {
        let mut goals =
            self.all_variations().iter().filter(|lines| lines.usage == VariationUse::Goal);
        goals.find(|goal| {
            page == if goal.parts_above == self.climax() + 1 {
                self.climax()
            } else {
                goal.parts_above
            }
        })
    }

    /// Tells whether the lesson's own run is the solution of its goal.
    pub fn tells_solution(&self) -> bool {
        (0..=self.climax()).any(|page| self.before_page(page, VariationUse::Goal).next().is_some())
    }

    /// Lists the cases that are played before a page. These are the cases for the learner's answer
    /// if there are any, and otherwise the cases for the right answer or for no particular answer.
    fn cases(&self, page: usize) -> Vec<&Variation> {
        let all = || self.before_page(page, VariationUse::Answer);
        let own = Vec::from_iter(all().filter(|case| self.plays_prediction(page, case)));
        if !own.is_empty() {
            return own;
        }
        let is_usual = |case: &&Variation| {
            case.answers.is_empty()
                || self
                    .right_choices(page - 1)
                    .into_iter()
                    .any(|right| self.plays(page, case, right))
        };
        all().filter(is_usual).collect()
    }

    /// Tells whether a case before `page` belongs to `choice` of the previous question.
    fn plays(&self, page: usize, case: &Variation, choice: usize) -> bool {
        case.answers.contains(&self.choice_names(page - 1)[choice])
    }

    fn plays_prediction(&self, page: usize, case: &Variation) -> bool {
        self.pages[page - 1].predicted.is_some_and(|choice| self.plays(page, case, choice))
    }

    /// Returns the heading of the open case, which says whose answer it plays.
    pub fn case_title(&self) -> Option<Text> {
        let case = self.lines_of(self.at, self.interlude()?)?;
        Some(if case.answers.is_empty() {
            Text::new("A run to go with the question:", "与这道题相关的一次运行：")
        } else if self.plays_prediction(self.at, case) {
            Text::new("Your answer, played out:", "按你的答案运行：")
        } else {
            Text::new("The right answer, played out:", "按正确答案运行：")
        })
    }

    /// Lists a page's screens in order. `None` stands for the page's text. Fix it and the page's
    /// question follow all of these screens.
    fn screens(&self, page: usize) -> Vec<Option<Interlude>> {
        let (cases, has_won) = (self.cases(page).len(), self.goal_record.win.is_some());
        let mut screens: Vec<_> = (0..cases).map(|nth| Some(Interlude::Case(nth))).collect();
        let goal_follows = self.goal_lines(page).map(|goal| goal.parts_above > page);
        // The screens of a win and of a solution already show the recap's figure.
        // The recap's address still opens the recap.
        let has_recap = self.has_recap(page)
            && (!has_won && goal_follows != Some(true)
                || self.interlude() == Some(Interlude::Recap));
        let optional = [
            (
                Some(Interlude::Window),
                self.before_page(page, VariationUse::Window).next().is_some(),
            ),
            (Some(Interlude::Goal), goal_follows == Some(false)),
            (Some(Interlude::Win), goal_follows == Some(false) && has_won),
            (None, true),
            (Some(Interlude::Recap), has_recap),
            (Some(Interlude::Goal), goal_follows == Some(true)),
            (
                Some(if has_won { Interlude::Win } else { Interlude::Solution }),
                goal_follows == Some(true),
            ),
        ];
        screens.extend(
            optional.into_iter().filter(|(_, is_there)| *is_there).map(|(screen, _)| screen),
        );
        screens
    }

    /// Tells whether a page has a recap: it shows the damage of a built-in lesson, or its author has named it `why`.
    fn has_recap(&self, page: usize) -> bool {
        let is_wanted = || match self.lesson.is_own() {
            true => self.lesson.part_name(page + 1) == "why",
            false => self.lesson.has_cover(),
        };
        page == self.climax() && self.review.is_none() && is_wanted()
    }

    /// Finds the page's next screen if `onward`, or else its previous screen. `Some(None)` is the page's text.
    pub fn screen_beside(&self, onward: bool) -> Option<Option<Interlude>> {
        if self.prologue || self.is_at_question || self.is_at_fix {
            return None;
        }
        let screens = self.screens(self.at);
        let here = screens.iter().position(|screen| *screen == self.interlude())?;
        screens.get(here.checked_add_signed(if onward { 1 } else { -1 })?).copied()
    }

    /// Opens the page's first screen if `onward`, or else its last screen.
    pub fn enter_page(&mut self, onward: bool) {
        if self.screen_beside(!onward).is_some() {
            let screens = self.screens(self.at);
            self.open_screen(screens[if onward { 0 } else { screens.len() - 1 }]);
        }
    }

    /// Opens the interlude that an address such as `votes/goal` names, if the page has it.
    pub fn open_named_screen(&mut self, address: &str) {
        if self.prologue {
            return;
        }
        let Some((_, name)) = address.split_once('/') else { return };
        // A goal that was replaced may belong to another part now.
        if name == Interlude::Goal.name()
            && self.goal_lines(self.at).is_none()
            && let Some(page) = (0..self.count()).find(|page| self.goal_lines(*page).is_some())
        {
            self.turn_to(page + 1);
        }
        let recap = self.has_recap(self.at).then_some(Interlude::Recap);
        let mut screens = self.screens(self.at).into_iter().flatten().chain(recap);
        self.open_screen(screens.find(|screen| screen.name() == name));
        self.arrive();
    }

    /// Opens one of the page's screens. If the screen has its own run, the caller still has to play it.
    pub fn open_screen(&mut self, screen: Option<Interlude>) {
        if screen.is_none() && matches!(self.interlude(), Some(Interlude::Case(_))) {
            self.note_resumed();
        }
        self.close_interlude();
        self.is_holding = false;
        self.interlude =
            screen.map(|kind| OpenInterlude { kind, tryout: None, goal: None, maps: Vec::new() });
        let Some(kind) = screen else { return self.come_back() };
        let lines = self.lines_of(self.at, kind);
        let goal = if kind == Interlude::Goal { lines.and_then(FaultGoal::of) } else { None };
        let run = match kind {
            Interlude::Case(_) | Interlude::Solution => lines.map(Variation::play_to_its_point),
            Interlude::Goal => goal.as_ref().map(FaultGoal::opening),
            Interlude::Win => self.goal_record.win.clone(),
            Interlude::Recap | Interlude::Window => None,
        };
        let mapped = self.rehearsals.iter().take(if kind == Interlude::Window { 2 } else { 0 });
        let maps = mapped.filter_map(|run| OpenFault::of(run.timeline())?.plan()).collect();
        // A winning run opens at its damage, as the learner has just watched it.
        let from = if kind == Interlude::Win { usize::MAX } else { 0 };
        let tryout = run.map(|run| self.new_tryout(run, from));
        self.interlude = Some(OpenInterlude { kind, tryout, goal, maps });
    }

    /// Closes the interlude and the learner's try. Runs that the learner has changed move to `changed_tries`.
    pub(super) fn close_interlude(&mut self) {
        let tryout = self.interlude.take().and_then(|open| open.tryout);
        self.changed_tries.extend(tryout.and_then(Tryout::if_changed));
        self.put_try_away();
    }

    /// Returns the interlude's own run, also while an attempt is shown.
    pub fn interlude_run_mut(&mut self) -> Option<&mut Timeline> {
        Some(&mut self.interlude.as_mut()?.tryout.as_mut()?.stage)
    }

    fn lines_of(&self, page: usize, screen: Interlude) -> Option<&Variation> {
        match screen {
            Interlude::Case(nth) => self.cases(page).get(nth).copied(),
            Interlude::Goal | Interlude::Win | Interlude::Solution => self.goal_lines(page),
            Interlude::Window => self.before_page(page, VariationUse::Window).next(),
            Interlude::Recap => None,
        }
    }

    pub(super) fn sentence_of(&self, page: usize, screen: Interlude, lang: Lang) -> &str {
        match self.lines_of(page, screen) {
            Some(goal) if matches!(screen, Interlude::Win | Interlude::Solution) => {
                goal.reason.say(lang)
            }
            Some(lines) => lines.text.say(lang),
            None => self.lesson.teaser(lang),
        }
    }

    /// Returns the sentence of the next screen, which may be on the next page.
    pub fn next_sentence(&self, lang: Lang) -> &str {
        let own = self.screen_beside(true).map(|screen| (self.at, screen));
        match own.unwrap_or_else(|| (self.number(), self.screens(self.number())[0])) {
            (page, Some(screen)) => self.sentence_of(page, screen, lang),
            (page, None) => self.part(page).map_or("", |part| super::slide(part, lang)),
        }
    }

    /// Tells whether this screen answers the previous question: it is the page's first case, or the text if there are
    /// no cases.
    pub fn is_at_answer(&self) -> bool {
        !self.prologue
            && self.interlude() == self.cases(self.at).first().map(|_| Interlude::Case(0))
    }

    /// Returns the maps of weak spots that are shown instead of the picture.
    pub fn maps(&self) -> &[SpotPlan] {
        match &self.interlude {
            Some(open) if self.own_try.is_none() => &open.maps,
            _ => &[],
        }
    }
}
