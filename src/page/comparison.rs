//! Compare: another run above the one that is shown, on one timeline.

mod view;

use std::rc::Rc;

pub(crate) use view::button;

use super::route::Route;
use super::run::Run;
use super::state::State;
use crate::engine::{BranchId, Timeline, interference};
use crate::lessons::Side;
use crate::words::text::labelled;
use crate::words::{Lang, Text, Ui, narrate};

pub(crate) const COMPARE: Text = Text::new("Compare", "对比");
const SIDES: [Text; 2] = [Text::new("Before", "之前"), Text::new("Now", "现在")];

/// The most faults in the name of a run.
const MOST_FAULTS: usize = 2;

/// The run to compare with.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) enum CompareWith {
    /// The run before its last change, or a lesson's run without the fix.
    JustLeft,
    /// A branch of an open run.
    Open(usize, BranchId),
    Nothing,
}

#[derive(PartialEq)]
pub(crate) struct RunComparison {
    /// A copy, played to its end.
    pub(super) earlier: Run,
    shown: Run,
    /// A copy of that, at its result.
    result: Run,
    /// The screen and the tryout that it belongs to.
    home: (Route, Option<usize>),
}

impl RunComparison {
    /// Names the upper run (0) or the lower by what it has otherwise.
    pub(super) fn name(&self, side: usize, lang: Lang) -> String {
        let runs = [self.earlier.look(), self.result.look()];
        let (run, own, other) = (&runs[side], runs[side].setup(), runs[1 - side].setup());
        let mut differences = Vec::new();
        if std::ptr::eq(own.entry, other.entry) {
            let settings =
                own.settings.iter().filter(|set| other.settings.get(set.name) != Some(set.value));
            differences.extend(settings.map(|setting| narrate::setting(lang, &setting)));
        } else {
            differences
                .push(narrate::protocol_title(lang, own.entry.arena, own.entry.id).to_owned());
        }
        if own.seed != other.seed {
            differences.push(labelled(lang, Ui::of(lang).seed, &own.seed.to_string()));
        }
        if own == other {
            let [own, others] =
                [run, &runs[1 - side]].map(|run| interference::list(run, run.len()));
            let further = own.iter().filter(|made| !made.is_routine() && !others.contains(made));
            differences.extend(
                further.take(MOST_FAULTS).map(|made| narrate::interference(lang, run, made)),
            );
        }
        differences.insert(0, SIDES[side].say(lang).to_owned());
        differences.join(" · ")
    }

    /// Says how the upper run (0) or the lower one ends, and whether that is bad.
    pub(super) fn verdict(&self, side: usize, lang: Lang) -> (String, bool) {
        let run = [&self.earlier, &self.result][side].look();
        let (news, is_bad) =
            narrate::news_of_run(lang, &run, run.broken().into_iter().map(|(law, _)| law));
        let mut parts = vec![news];
        parts.extend(narrate::still_paused(lang, &run));
        // Under one setup, the runs' names already list the faults that differ.
        let earlier = self.earlier.look();
        if earlier.setup() != run.setup() {
            parts.extend(narrate::missing_faults(lang, &earlier, &run));
        }
        (parts.join(" · "), is_bad)
    }
}

impl State {
    /// Tells whether a changed setting, a fault or a fix has left a run behind.
    pub(crate) fn has_left_a_run(&self) -> bool {
        self.run().can_undo() || self.is_at_fix() && self.run().tryout_number().is_some()
    }

    pub(super) fn compare(&mut self, rival: CompareWith) {
        self.comparison = None;
        if self.screen.is_home {
            return;
        }
        let Some(mut earlier) = self.copy_of(rival) else { return };
        self.make_way();
        if self.run().lecture().is_some() {
            earlier.seek(earlier.len());
            self.come_back();
        } else {
            earlier.play_out();
            self.change(Timeline::play_out);
        }
        self.playing = false;
        self.selected = None;
        self.fit = true;
        let (earlier, shown) = (Run::new(earlier), self.run().clone());
        let result = Run::new(shown.look().clone());
        self.comparison = Some(Rc::new(RunComparison {
            earlier,
            result,
            home: (self.route(), shown.tryout_number()),
            shown,
        }));
    }

    fn copy_of(&self, rival: CompareWith) -> Option<Timeline> {
        match (rival, self.run().lecture()) {
            (CompareWith::Nothing, _) => None,
            (CompareWith::JustLeft, Some(lecture)) => {
                Some(lecture.rehearsed(Side::Mistake).clone())
            }
            (CompareWith::JustLeft, None) => Some(self.run().undone()?.look().clone()),
            (CompareWith::Open(at, branch), _) => {
                let mut copy = self.runs.get(at)?.look().clone();
                copy.switch(branch);
                Some(copy)
            }
        }
    }

    /// Ends a comparison when its screen or its branch is left, or a sheet opens.
    pub(super) fn end_stale_comparison(&mut self) {
        let Some(comparison) = &self.comparison else { return };
        if !comparison.shown.is(self.run())
            || comparison.home != (self.route(), self.run().tryout_number())
            || comparison.result.look().current() != self.run().look().current()
            || self.lab.is_open()
        {
            self.comparison = None;
        }
    }
}

#[test]
fn another_branch_ends_a_comparison_and_its_verdict() {
    use super::state::Act;
    let mut page = State::new(Lang::En, true);
    page.open_anew(Run::new(super::opening::first()));
    page.change(Timeline::fork);
    page.update(super::message::Message::Compare(CompareWith::Open(page.at, BranchId(0))));
    assert!(page.comparison.is_some());
    page.act(Act::Branch(BranchId(0)));
    assert!(page.comparison.is_none());
}

#[test]
fn a_released_session_still_compares_with_the_run_before_its_fix() {
    let session = &std::fs::read_to_string("tests/data/released/2819c9a/compare.session").unwrap();
    let mut page = super::saved::restore(session, State::new(Lang::En, true)).unwrap();
    page.compare(CompareWith::JustLeft);
    let comparison = page.comparison.unwrap();
    assert_eq!([0, 1].map(|side| comparison.verdict(side, Lang::En).1), [true, false]);
}
