//! A lesson in progress: two runs, the page that is open, what the learner has predicted.
//!
//! The lecture goes its own way through each run. Whatever the learner does in between, on whichever
//! branch, the next page comes back to that way, and the learner's branches stay.

use std::sync::Arc;

use super::choices::choice_text;
use super::outcome::label;
use super::questions::Answer;
use super::rehearsal::{Pair, Rehearsal};
use super::{Lesson, Outcome, Side, cover};
use crate::engine::Script;
use crate::engine::news::is_fault;
use crate::engine::script::{Halt, Lined, Part, Vocabulary};
use crate::engine::{BranchId, By, Instruction, MoveError, PlayError, Timeline, Until};
use crate::kernel::Action;
use crate::words::narrate::{event_sentence, span};
use crate::words::text::fill;
use crate::words::{Lang, Text};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Asked {
    pub text: String,
    /// The moment that it is about, if the text does not say it.
    pub moment: String,
    pub choices: Vec<String>,
}

/// Where the lecture stops.
pub(super) struct Page {
    pub(super) side: Side,
    pub(super) step: usize,
    /// `None`: the end, which answers the last question.
    part: Option<usize>,
    /// For the question that is asked here, which the next page answers.
    pub(super) answer: Option<Answer>,
    /// The step that the question is about, in the run of the next page.
    pub(super) judged: usize,
    pub(super) predicted: Option<usize>,
    /// The stored answer to the part's first question, if another has replaced that. It is only saved again.
    pub(super) outdated: Option<usize>,
    /// How many of a class are for each choice, by hand and by phone; empty if nobody counted.
    pub(super) votes: [Vec<u32>; 2],
}

pub struct Lecture {
    lesson: Arc<Lesson>,
    stages: Pair<Timeline>,
    pub(super) rehearsals: Pair<Rehearsal>,
    pub(super) pages: Vec<Page>,
    pub(super) at: usize,
    /// Whether the damage is shown before anything is explained.
    pub(super) prologue: bool,
    /// The step at which the prologue rests, unless the texts end before it.
    cover: Option<usize>,
    /// Whether the page has gone on to its question, and so past the fault of its exercise, or on to the cured run.
    is_at_question: bool,
}

const LINK: &str = "lesson-";

const AGAIN: Text = Text::new(
    "The same faults again, with one change: “{}”.",
    "同样的故障再来一遍，只改一处：“{}”。",
);

const AT_THE_END: Text = Text::new("At the end of this run", "这次运行结束时");

impl Lecture {
    /// # Errors
    /// A move of the script is not possible, or the moment of a question never comes.
    pub fn new(lesson: Arc<Lesson>) -> Result<Lecture, Halt> {
        let script = &lesson.script;
        let mut rehearsals = Pair {
            mistake: Rehearsal::of(script.play())?,
            cure: script.cured().map(|cured| Rehearsal::of(cured.play())).transpose()?,
        };
        let stage = |rehearsal: &Rehearsal| {
            let mut run = rehearsal.timeline().clone();
            run.seek(0);
            run
        };
        let cure = rehearsals.cure.as_ref().map(stage);
        let stages = Pair { mistake: stage(&rehearsals.mistake), cure };
        let pages = pages(script, &mut rehearsals)?;
        let mut lecture = Lecture {
            cover: cover::telling_step(script, &rehearsals.mistake),
            lesson,
            stages,
            rehearsals,
            pages,
            at: 0,
            prologue: false,
            is_at_question: false,
        };
        lecture.arrive();
        Ok(lecture)
    }

    pub fn lesson(&self) -> &Arc<Lesson> {
        &self.lesson
    }

    /// From 1; the prologue has 0.
    pub fn number(&self) -> usize {
        if self.prologue { 0 } else { self.at + 1 }
    }

    pub fn count(&self) -> usize {
        self.pages.len()
    }

    pub(super) fn part(&self, page: usize) -> Option<&Part> {
        self.lesson.script.task.parts.get(self.pages.get(page)?.part?)
    }

    /// In paragraphs.
    pub fn text(&self, lang: Lang) -> Vec<&str> {
        if self.prologue {
            return vec![self.lesson.teaser(lang)];
        }
        let task = self.lesson.script.task.text.iter().map(|line| line.say(lang));
        let text = self.part(self.at).map_or("", |part| part.text.say(lang));
        task.chain(text.lines()).collect()
    }

    /// Returns the sentence for the projector, or the premise of the question if that is shown.
    pub fn key(&self, lang: Lang, asks: bool) -> &str {
        let part = self.part(self.at).filter(|_| !self.prologue);
        let premise = part.and_then(|it| Some(&it.question.as_ref()?.premise)).filter(|_| asks);
        let chosen = premise.into_iter().chain(part.map(|it| &it.slide)).find(|it| !it.is_empty());
        match (chosen, &self.text(lang)[..]) {
            (Some(chosen), _) => chosen.say(lang),
            (None, [teaser]) if self.prologue => teaser,
            (None, [_, .., last]) if asks => last,
            (None, all) => first_sentence(all.first().copied().unwrap_or_default()),
        }
    }

    /// Returns the projector's sentence for the next page.
    pub fn ahead(&self, lang: Lang) -> &str {
        self.part(self.number()).map_or("", |part| slide(part, lang))
    }

    /// Tells whether this page's question gets a screen of its own, after the text.
    pub(crate) fn asks_apart(&self) -> bool {
        let Some(part) = self.part(self.at).filter(|_| !self.prologue) else { return false };
        let before = self.at.checked_sub(1).and_then(|before| self.part(before));
        let answers = before.is_some_and(|it| it.question.is_some()) && !part.text.is_empty();
        let is_busy = answers || !part.exercise.is_empty() || self.asks_about_cure();
        part.question.as_ref().is_some_and(|it| is_busy || !it.premise.is_empty())
    }

    /// Tells whether this page tells of the broken run, and asks what happens in the cured one.
    fn asks_about_cure(&self) -> bool {
        let question = self.part(self.at).and_then(|part| part.question.as_ref());
        question.is_some_and(|question| question.about.is_some() || question.moment.is_some())
            && self.pages[self.at + 1].side != self.told_side()
    }

    /// Returns the task for the learner's own hand, if this page has one.
    pub(crate) fn exercise(&self, lang: Lang) -> Option<&str> {
        let part = self.part(self.at).filter(|it| !self.prologue && !it.exercise.is_empty())?;
        Some(part.exercise.say(lang))
    }

    /// Tells whether an action solves that task: the run does the like on its way to the next page.
    pub(crate) fn is_exercise(&self, action: Action) -> bool {
        let is_open =
            !self.is_at_question && self.is_on_its_way() && self.position() <= self.target();
        is_open && self.after_exercise().any(|(_, asked)| Instruction::Do(asked).is_met_by(action))
    }

    /// Returns the action that the task asks for, while the run waits for it: the first fault, or else the first turn.
    pub(crate) fn solution(&self) -> Option<Action> {
        let actions = self.after_exercise().map(|(_, action)| action);
        let solving = actions.filter(|action| self.arrived() && self.is_exercise(*action));
        solving.min_by_key(|action| !is_fault(*action))
    }

    /// Goes on to the page's question, or back to its text.
    pub(crate) fn show_question(&mut self, is_shown: bool) {
        self.is_at_question = is_shown && !self.prologue;
    }

    /// Lists the steps from a page with an exercise to the next page.
    fn after_exercise(&self) -> impl Iterator<Item = (usize, Action)> {
        let next = self
            .pages
            .get(self.at + 1)
            .filter(|it| it.side == self.told_side() && self.exercise(Lang::En).is_some());
        let log = self.rehearsed(self.told_side()).branch().log();
        (self.pages[self.at].step..next.map_or(0, |it| it.step))
            .map(|at| (at + 1, log[at].step.action))
    }

    /// For whoever speaks.
    pub fn notes(&self, lang: Lang) -> Vec<&str> {
        let part = self.part(self.at).filter(|_| !self.prologue);
        part.map_or_else(Vec::new, |part| part.notes.iter().map(|it| it.say(lang)).collect())
    }

    /// What is different now, where the cured run begins.
    pub fn change(&self, lang: Lang) -> Option<String> {
        let before = self.at.checked_sub(1).map(|before| self.pages[before].side);
        let begins = self.told_side() == Side::Cure && before == Some(Side::Mistake);
        let change = || label(lang, &self.lesson.script, self.timeline());
        begins.then(|| fill(AGAIN.say(lang), &[change()]))
    }

    fn climax(&self) -> usize {
        self.pages.iter().rposition(|page| page.side == Side::Mistake).unwrap_or(0)
    }

    /// This page as the fragment of an address.
    pub fn link(&self) -> Option<String> {
        let Lesson { id, .. } = *self.lesson;
        (!self.lesson.is_own()).then(|| format!("{LINK}{id}-{}", self.number()))
    }

    /// The lesson's id and the page's number in such a link.
    pub fn linked(fragment: &str) -> Option<(&str, usize)> {
        let (id, number) = fragment.strip_prefix(LINK)?.rsplit_once('-')?;
        Some((id, number.parse().ok()?))
    }

    /// Returns the run that is shown. A question stands over the run that answers it.
    pub fn side(&self) -> Side {
        if self.is_at_question && self.asks_about_cure() { Side::Cure } else { self.told_side() }
    }

    /// Returns the run that this page's text tells of.
    pub(super) fn told_side(&self) -> Side {
        self.pages[self.at].side
    }

    pub(crate) fn told_mut(&mut self) -> &mut Timeline {
        self.stages.get_mut(self.told_side())
    }

    /// Returns a run as the lesson has it, at its end.
    pub(crate) fn rehearsed(&self, side: Side) -> &Timeline {
        self.rehearsals.get(side).timeline()
    }

    pub fn timeline(&self) -> &Timeline {
        self.stages.get(self.side())
    }

    pub fn timeline_mut(&mut self) -> &mut Timeline {
        self.stages.get_mut(self.side())
    }

    /// The run that this page's text does not tell of, if there is one.
    pub fn aside_mut(&mut self) -> Option<&mut Timeline> {
        match self.told_side() {
            Side::Mistake => self.stages.cure.as_mut(),
            Side::Cure => Some(&mut self.stages.mistake),
        }
    }

    /// The runs in which the learner did something. The lecture goes on with new ones.
    pub fn take_own_runs(&mut self) -> Vec<Timeline> {
        let Lecture { stages, rehearsals, .. } = self;
        let cure = stages.cure.as_mut().zip(rehearsals.cure.as_ref());
        let runs = [Some((&mut stages.mistake, &rehearsals.mistake)), cure].into_iter().flatten();
        let own = runs.filter(|(run, rehearsal)| {
            let is_own = |log: &[_]| rehearsal.in_common(log, log.len()) < log.len();
            run.branches().iter().any(|branch| is_own(branch.log()))
        });
        own.map(|(run, rehearsal)| std::mem::replace(run, rehearsal.timeline().clone())).collect()
    }

    pub fn timeline_of(&self, side: Side) -> &Timeline {
        self.stages.get(side)
    }

    pub fn position(&self) -> usize {
        self.timeline().position()
    }

    pub fn target(&self) -> usize {
        if self.side() != self.told_side() {
            let answered = self.pages[self.at].judged.min(self.pages[self.at + 1].step);
            return self.rehearsals.get(Side::Cure).premise(answered);
        }
        let fault = self.after_exercise().find(|it| self.is_at_question && is_fault(it.1));
        let step = fault.map_or(self.pages[self.at].step, |it| it.0);
        if self.prologue { step.min(self.cover.unwrap_or(step)) } else { step }
    }

    /// How many steps lead here from the page before; at least one.
    pub fn steps(&self) -> usize {
        let before = self.at.checked_sub(1).map(|before| &self.pages[before]);
        let before = before.filter(|page| page.side == self.side() && !self.prologue);
        self.target().saturating_sub(before.map_or(0, |page| page.step)).max(1)
    }

    /// Whether the run is where this page ends, with none of the learner's changes.
    pub fn arrived(&self) -> bool {
        self.position() == self.target() && self.is_on_its_way()
    }

    /// Whether the learner has not interfered with the run that is shown.
    pub fn is_on_its_way(&self) -> bool {
        let log = self.timeline().branch().log();
        self.rehearsals.get(self.side()).in_common(log, self.position()) == self.position()
    }

    /// `false`: this is the last.
    pub fn next_page(&mut self) -> bool {
        let turned = self.turn_to(self.number() + 1);
        self.arrive();
        turned
    }

    /// `false`: this is the first.
    pub fn previous_page(&mut self) -> bool {
        let turned = self.number() > 1 && self.turn_to(self.number() - 1);
        self.arrive();
        turned
    }

    /// Opens page `number` (from 1, or 0 for the prologue) without going there: the run that it shows is
    /// brought onto the lecture's own way, and [`Lecture::approach`] then takes it on, a step at a time.
    /// `false`: there is no such page.
    pub fn turn_to(&mut self, number: usize) -> bool {
        let there_is = number <= self.count();
        if there_is {
            (self.prologue, self.is_at_question) = (number == 0, false);
            self.at = number.checked_sub(1).unwrap_or_else(|| self.climax());
        }
        self.come_back();
        there_is
    }

    /// Takes one step towards the end of this page, forwards or back. `false`: it is there.
    pub fn approach(&mut self) -> bool {
        let (here, target) = (self.position(), self.target());
        let next = if here < target { here + 1 } else { here.max(target + 1) - 1 };
        self.timeline_mut().seek(next);
        here != target
    }

    pub fn arrive(&mut self) {
        self.come_back();
        let target = self.target();
        self.timeline_mut().seek(target);
    }

    /// Brings the run that is shown onto the lecture's own way, if the learner has left it: onto a branch that has
    /// every step of the lecture's and no other, so that nothing of the learner's lies ahead.
    fn come_back(&mut self) {
        let side = self.side();
        let rehearsal = self.rehearsals.get(side);
        let stage = self.stages.get_mut(side);
        let common = |id: BranchId| {
            let log = stage.branches().get(id.0).map_or(&[][..], |branch| branch.log());
            let steps = rehearsal.in_common(log, log.len());
            (steps == log.len(), steps)
        };
        let current = stage.current();
        let all = (0..stage.branches().len()).map(BranchId);
        // One that goes no other way, and goes it longest; the one that is shown, if it is as good.
        let best = all.max_by_key(|id| (common(*id), *id == current)).unwrap_or(current);
        let (whole, steps) = common(best);
        stage.switch(best);
        let here = stage.position().min(steps);
        if !whole {
            stage.seek(steps);
            stage.fork();
        }
        // A kept session may have only a part of the way.
        stage.seek(steps);
        for entry in &rehearsal.timeline().branch().log()[steps..] {
            let taken = match entry.by {
                By::Hand { lasts } => {
                    let action = Instruction::Do(entry.step.action);
                    stage.give(entry.step.wait, &action, lasts).is_ok()
                }
                _ => stage.step().is_ok(),
            };
            if !taken {
                break;
            }
        }
        stage.seek(here);
    }

    /// Returns this page's question, which the next page answers.
    pub fn question(&self, lang: Lang) -> Option<Asked> {
        self.asked(self.at, lang).filter(|_| !self.prologue)
    }

    pub(crate) fn asked(&self, page: usize, lang: Lang) -> Option<Asked> {
        let question = self.part(page)?.question.as_ref()?;
        let own = || question.choices.iter().map(|choice| choice.text.say(lang).to_owned());
        let Some((about, answer)) = question.about.zip(self.pages[page].answer.as_ref()) else {
            let text = question.text.say(lang).to_owned();
            return Some(Asked { text, moment: String::new(), choices: own().collect() });
        };
        let names = self.rehearsed(self.pages[page + 1].side).world().names();
        let choices = answer.choices.iter().map(|choice| choice_text(lang, &names, choice));
        let text = if question.text.is_empty() {
            let moment = match question.moment.as_ref().map(|it| it.what) {
                Some(Until::Quiet) => AT_THE_END,
                Some(_) => Text::new("At the moment below", "在下面这个时刻"),
                None if page + 2 == self.count() => AT_THE_END,
                None => Text::new("When the run stops next", "运行下一次停下时"),
            };
            answer.asks(lang, &names, moment.say(lang), about)
        } else {
            question.text.say(lang).to_owned()
        };
        let moment = if self.lesson.is_own() { self.moment(lang, page) } else { String::new() };
        Some(Asked { text, moment, choices: choices.collect() })
    }

    /// Names the moment that a page's question is about.
    fn moment(&self, lang: Lang, page: usize) -> String {
        let Some(Page { side, .. }) = self.pages.get(page + 1) else { return String::new() };
        let (run, step) = (self.rehearsals.get(*side).timeline(), &self.pages[page].judged);
        let time = span(lang, run.index().time(*step));
        let named = self.part(page).and_then(|it| it.question.as_ref()?.moment.as_ref());
        if named.map_or(page + 2 == self.count(), |it| it.what == Until::Quiet) {
            let text =
                Text::new("Judged at the end of the run, at {}.", "以运行结束时为准（{}）。");
            return fill(text.say(lang), &[&time]);
        }
        let names = run.world().names();
        let events = run.index().events_between(*step, *step).iter();
        let happens = events.map(|(_, event)| event_sentence(lang, &names, event)).next_back();
        match happens {
            Some(happens) => {
                fill(Text::new("Judged at {}: {}", "以 {}时为准：{}").say(lang), &[&time, &happens])
            }
            None => fill(Text::new("Judged at {}.", "以 {}时为准。").say(lang), &[&time]),
        }
    }

    /// Every question that the mistake's run answers, and the step after which it is asked.
    pub fn answers(&self, lang: Lang) -> Vec<(usize, String, String)> {
        let asked = self.pages.iter().zip(self.pages.iter().skip(1)).enumerate();
        let told = asked.filter_map(|(at, (page, next))| {
            let answer = page.answer.as_ref().filter(|_| next.side == Side::Mistake)?;
            let Asked { text, mut choices, .. } = self.asked(at, lang)?;
            Some((page.step, text, choices.swap_remove(answer.truth)))
        });
        told.collect()
    }

    /// How both runs end, side by side: the mistake and the cure. Only at the last page, or it would
    /// give away what the learner is asked to predict.
    pub fn outcomes(&self, lang: Lang) -> Option<[Outcome; 2]> {
        let cure = self.rehearsals.cure.as_ref().filter(|_| self.number() == self.count())?;
        let outcome = |run: &Rehearsal| Outcome::of(lang, &self.lesson.script, run.timeline());
        Some([outcome(&self.rehearsals.mistake), outcome(cure)])
    }

    /// Plays the lesson's other cures, and returns how they end.
    pub(crate) fn other_outcomes(&self, lang: Lang) -> Vec<Outcome> {
        let outcome =
            |script: Script| Some(Outcome::of(lang, &script, &script.cured()?.play().timeline));
        self.lesson.script.with_other_cures().filter_map(outcome).collect()
    }
}

/// Returns the sentence that stands for a part.
pub(super) fn slide(part: &Part, lang: Lang) -> &str {
    if part.slide.is_empty() { first_sentence(part.text.say(lang)) } else { part.slide.say(lang) }
}

fn first_sentence(text: &str) -> &str {
    let ends = text.char_indices().zip(text.chars().skip(1).chain([' ']));
    let end = ends.into_iter().find(|((_, c), next)| match c {
        '。' | '？' | '！' | '\n' => true,
        '.' | '?' | '!' => *next == ' ' || *next == '\n',
        _ => false,
    });
    end.map_or(text, |((at, c), _)| text[..at + c.len_utf8()].trim_end())
}

/// Makes a page for each part, and one for the end if a question is about that.
fn pages(script: &Script, rehearsals: &mut Pair<Rehearsal>) -> Result<Vec<Page>, Halt> {
    let parts = &script.task.parts;
    let page = |part: Option<usize>, side, step| Page {
        side,
        step,
        part,
        answer: None,
        judged: 0,
        predicted: None,
        outdated: None,
        votes: Default::default(),
    };
    let mut pages: Vec<Page> = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        let side = if part.cured { Side::Cure } else { Side::Mistake };
        pages.push(page(Some(at), side, rehearsals.get(side).stop(part.after)));
    }
    let last = pages.last().map_or(Side::Mistake, |page| page.side);
    if parts.last().is_none_or(|part| part.question.is_some()) {
        pages.push(page(None, last, rehearsals.get(last).timeline().len()));
    }
    for (at, part) in parts.iter().enumerate() {
        let Some(question) = &part.question else { continue };
        let Page { side, step, .. } = pages[at + 1];
        // The other run may be of another protocol, whose nodes have other numbers.
        let names = rehearsals.get(pages[at].side).timeline().world().names();
        let judged = match &question.moment {
            None => step,
            Some(Lined { line, what }) => {
                rehearsals.get(side).step_at(*what, &names).ok_or_else(|| Halt {
                    number: part.after,
                    line: *line,
                    text: Vocabulary::of(rehearsals.get(pages[at].side).timeline().setup())
                        .judged(*what),
                    why: MoveError::Play(PlayError::StandsStill),
                    instead: Vec::new(),
                })?
            }
        };
        let answer = |about| {
            let mut answer = Answer::of(about, rehearsals.get_mut(side), judged);
            // What the other run would say is the likeliest wrong answer.
            let other = if side == Side::Cure { Side::Mistake } else { Side::Cure };
            if rehearsals.cure.is_some() {
                let other = rehearsals.get_mut(other);
                let there = question.moment.as_ref().and_then(|it| other.step_at(it.what, &names));
                let there = there.unwrap_or(other.timeline().len());
                answer.offer(Answer::of(about, other, there));
            }
            answer
        };
        (pages[at].judged, pages[at].answer) = (judged, question.about.map(answer));
    }
    Ok(pages)
}
