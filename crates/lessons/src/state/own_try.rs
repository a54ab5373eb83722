//! A gesture at a `try` that differs from the scripted gesture. It is played in a separate run
//! without the scripted fault, and judged by its damage. The lesson's run waits meanwhile. A task
//! to order statements stays open until the last statement has run.

use faultline_arenas::simulation::Event;
use faultline_engine::run::turns;
use faultline_engine::script::TryKind;
use faultline_engine::words::text::fill;
use faultline_engine::words::{Lang, Text, narrate};
use faultline_engine::{By, Timeline, Until};
use faultline_kernel::Refusal;

use super::LessonState;
use super::fixing::Tryout;
use super::goal::WON;
use super::your_turn::does_harm;

/// The number of steps by which a try may be longer than the lesson's run.
const SPARE_STEPS: usize = 300;
const HEARTBEAT_STEPS: u32 = 8;
const MAX_CONSEQUENCES: usize = 2;

const COUNTS: Text = Text::new("That counts: the same damage.", "这样也行：后果相同。");
const OTHER: Text = Text::new("That breaks it in another way.", "也出了问题，但不是这一课的问题。");
const UNHARMED: Text =
    Text::new("That does not cause this lesson’s problem.", "这样不会引发本课的问题。");
const TOO_SHORT: Text = Text::new("The right fault, but too short.", "故障选对了，但时间太短。");
const UNDECIDED: Text =
    Text::new("That only leaves something unfinished.", "这样只是让某一步没能完成。");
pub(super) const NO_CHANGE: Text =
    Text::new("Everybody did their work as they would have anyway.", "各方照常完成了自己的工作。");
const FOUND: Text = Text::new("That sequence does the damage.", "这个顺序出错了，正是本课的问题。");
const SAFE: Text = Text::new(
    "That sequence is safe. Can you find one that is not?",
    "这个顺序是安全的。能找到会出错的吗？",
);
const HOLDS: Text = Text::new("Nothing breaks.", "没有出问题。");
const BREAKS: Text = Text::new("That breaks it.", "这样会出问题。");
const CHANGE: Text = Text::new("Your change has done this:", "你的操作带来的后果：");
const NO_DIFFERENCE: Text = Text::new(
    "That makes no difference: the result is the same without it.",
    "这不影响结果：没有你的操作，结果也一样。",
);
const OTHER_FAULTS: Text =
    Text::new("The lesson’s later faults happened, too.", "本课后面的故障也照常发生了。");
const MISSED: Text = Text::new("This step no longer happens: {}", "这一步不再发生：{}");
const RESULT: Text = Text::new("Result: {}.", "结果：{}。");

pub(super) struct OwnTry {
    pub(super) tryout: Tryout,
    /// The verdict. `None` while statements are left to be ordered, and for a lease, whose slider shows the result.
    pub(super) verdict: Option<Text>,
    pub(super) effects: Effects,
    pub(super) remark: Option<Text>,
}

/// The difference that a gesture has made to a run.
#[derive(Default)]
pub(super) struct Effects {
    /// The first events that would not have happened without the gesture, each with its step.
    consequences: Vec<(u32, Event)>,
    /// The first event that the gesture has prevented, if it has caused no new event.
    missed: Option<Event>,
}

impl Effects {
    /// Compares `run`, up to step `end`, with the run without the gesture.
    pub(super) fn of(run: &Timeline, end: usize, untouched: &Timeline) -> Effects {
        let mut consequences = events_only_in(run, untouched);
        let missed =
            if consequences.is_empty() { events_only_in(untouched, run) } else { Vec::new() };
        consequences.retain(|(step, _)| *step as usize <= end);
        let is_news = |step: u32| run.index().news().iter().any(|(news, _)| *news == step);
        if consequences.iter().any(|(step, _)| is_news(*step)) {
            consequences.retain(|(step, _)| is_news(*step));
        }
        consequences.truncate(MAX_CONSEQUENCES);
        Effects { consequences, missed: missed.into_iter().next().map(|(_, event)| event) }
    }

    pub(super) fn are_none(&self) -> bool {
        self.consequences.is_empty() && self.missed.is_none()
    }

    /// Describes the effects, between the `opening` sentence and the run's result.
    fn describe(&self, lang: Lang, opening: Option<Text>, run: &Timeline) -> String {
        let mut story = Vec::from_iter(opening.map(|opening| opening.say(lang).to_owned()));
        let names = narrate::spoken_names(lang, run.world());
        let tell = |event| narrate::event_sentence(lang, &names, event);
        story.extend(self.missed.as_ref().map(|event| fill(MISSED.say(lang), &[tell(event)])));
        story.extend(self.consequences.iter().map(|(_, event)| tell(event)));
        story.push(fill(RESULT.say(lang), &[result(lang, run)]));
        run.renamed(story.join(Text::new(" ", "").say(lang)))
    }
}

/// The result of a learner's own try, in words.
#[derive(Debug)]
pub struct TryReport {
    /// Whether the try ends like the lesson's run: with the same damage, or with none.
    pub counts: bool,
    pub verdict: &'static str,
    pub story: String,
}

impl LessonState {
    /// Plays a gesture in place of the scripted fault.
    /// Returns `false` if no task expects a gesture, or if the run refuses it.
    pub fn try_own(&mut self, make: &dyn Fn(&mut Timeline) -> Result<(), Refusal>) -> bool {
        let mut run = match self.try_kind() {
            _ if self.interlude.is_some() => return self.attempt(make),
            _ if self.is_scheduling() => self.timeline().clone(),
            TryKind::Plain | TryKind::Hold if self.awaits_gesture() => {
                self.without_wanted(self.position())
            }
            _ => return false,
        };
        let is_made = make(&mut run).is_ok();
        if is_made {
            self.show_own_try(run);
        }
        is_made
    }

    /// Plays the lesson's run up to a step, without the rules that the learner's gesture replaces.
    pub(super) fn without_wanted(&self, step: usize) -> Timeline {
        let (scripted, (_, wanted)) =
            (self.rehearsals[self.narrated_run()].timeline(), self.wanted());
        let mut rules = scripted.rules().to_vec();
        rules.retain(|rule| wanted.iter().all(|entry| entry.by != By::Rule(rule.line)));
        let mut run = Timeline::new(scripted.setup().clone(), rules);
        for one in scripted.moves(step) {
            // The removed rules have not fired by this step, so every move is still possible.
            let _ = run.make(&one);
        }
        run
    }

    /// Brings back a try after a reload, exactly as it was saved.
    pub fn restore_own_try(&mut self, saved: Timeline) {
        if self.interlude.is_some() {
            self.restore_attempt(saved.clone())
        } else {
            self.show_own_try(saved.clone())
        }
        if let Some(run) = self.own_try_mut() {
            *run = saved;
        }
    }

    /// Plays a try to its end, judges it, and shows it at its playhead.
    /// An unfinished order of statements is only shown.
    pub(super) fn show_own_try(&mut self, mut run: Timeline) {
        let (is_order, is_lease) = (self.asks_for_order(), self.try_kind() == TryKind::Lease);
        if is_lease {
            run.play_out_within(
                self.rehearsals[self.narrated_run()].timeline().len() + SPARE_STEPS,
            );
            run.seek(run.len());
        } else if self.wanted().1.is_empty() {
            return;
        }
        if is_lease || is_order && has_turns(&run) {
            let (tryout, effects) = (self.new_tryout(run, usize::MAX), Effects::default());
            self.own_try = Some(OwnTry { tryout, verdict: None, effects, remark: None });
            return;
        }
        let (scripted, stop) =
            (self.rehearsals[self.narrated_run()].timeline(), self.pages[self.at].step);
        let (here, steps) = (run.position(), scripted.len() + SPARE_STEPS);
        let is_healthy = scripted.broken().is_empty() && self.narrated_run() > 0;
        let mut untouched = self.without_wanted(stop);
        untouched.play_out_within(steps);
        if run.len() == stop + 1 && run.is_quiet() {
            // At most heartbeats are left. Play a few to show that the other nodes keep running.
            let _ = run.play(Until::Steps(HEARTBEAT_STEPS));
        }
        let has_requests = |run: &Timeline| {
            narrate::without_requests(Lang::En, run, run.position(), &run.world().books()).is_none()
        };
        let verdict = match run.play_out_within(steps) {
            Some(_) if !is_order && result(Lang::En, &run) == result(Lang::En, &untouched) => {
                NO_DIFFERENCE
            }
            Some(_) if is_healthy => BREAKS,
            Some(_) if has_damage_of(&run, scripted) && is_order => FOUND,
            Some(_) if has_damage_of(&run, scripted) => COUNTS,
            Some(_) => OTHER,
            None if run.lacks_a_result() && has_requests(&run) => UNDECIDED,
            None if is_healthy => HOLDS,
            None if is_order => SAFE,
            None if run.branch().log().get(stop).is_some_and(|made| self.is_too_short(made)) => {
                TOO_SHORT
            }
            None => UNHARMED,
        };
        let end = Some(run.telling_step()).filter(|step| *step > stop).unwrap_or(run.len());
        let end = if is_order { run.len() } else { end };
        let effects =
            if is_order { Effects::default() } else { Effects::of(&run, end, &untouched) };
        let mut later = run.branch().log()[..end].iter().skip(stop);
        let remark = if later.any(|entry| does_harm(entry) && matches!(entry.by, By::Rule(_))) {
            Some(OTHER_FAULTS)
        } else {
            (effects.are_none() && verdict == UNHARMED).then_some(NO_CHANGE)
        };

        run.seek(end);
        let tryout = self.new_tryout(run, here);
        self.own_try = Some(OwnTry { tryout, verdict: Some(verdict), effects, remark });
    }

    /// Tells whether the learner has begun to order statements, and some are left.
    pub fn is_scheduling(&self) -> bool {
        self.own_try.as_ref().is_some_and(|own| own.verdict.is_none()) && self.asks_for_order()
    }

    pub fn shows_own_try(&self) -> bool {
        self.own_try.is_some()
    }

    pub fn own_try_mut(&mut self) -> Option<&mut Timeline> {
        self.own_try.as_mut().map(|own| &mut own.tryout.stage)
    }

    pub(super) fn put_try_away(&mut self) {
        self.changed_tries.extend(self.own_try.take().and_then(|own| own.tryout.if_changed()));
    }

    /// Closes the learner's try, and returns to the step at which the task waits.
    pub fn end_own_try(&mut self) {
        self.put_try_away();
        self.arrive();
    }

    /// Describes the result of the learner's try, once the stage shows it.
    pub fn try_report(&self, lang: Lang) -> Option<TryReport> {
        let own = self.own_try.as_ref()?;
        let is_shown = self.arrived() || self.goal().is_some() && self.is_on_its_way();
        if !is_shown {
            return None;
        }
        Some(TryReport {
            counts: [COUNTS, FOUND, HOLDS, WON].contains(&own.verdict?),
            verdict: own.verdict?.say(lang),
            story: own.effects.describe(lang, own.remark, own.tryout.rehearsal.timeline()),
        })
    }

    /// Tells what the learner's change to the lesson's run has done, once that run has broken a law or ended.
    pub fn story_of_change(&self, lang: Lang) -> Option<String> {
        let (run, scripted) = (self.timeline(), self.rehearsals[self.shown_run()].timeline());
        let has_ended = run.position() == run.len() && run.is_quiet();
        (has_ended || run.first_damage(run.position()).is_some()).then(|| {
            if has_result(scripted, &result(Lang::En, run)) {
                return Effects::default().describe(lang, Some(NO_DIFFERENCE), run);
            }
            let mut effects = Effects::of(run, run.position(), scripted);
            effects.missed.take_if(|_| !has_ended);
            effects.describe(lang, Some(CHANGE), run)
        })
    }
}

fn result(lang: Lang, run: &Timeline) -> String {
    narrate::news_of_run(lang, run, run.broken().into_iter().map(|(law, _)| law)).0
}

/// Tells whether the run's English headline equals `wanted`, at the end or at the first damage.
fn has_result(run: &Timeline, wanted: &str) -> bool {
    let mut run = run.clone();
    run.play_out_within(SPARE_STEPS);
    let damage = run.first_damage(run.len()).map(|(_, step)| step);
    [run.len()].into_iter().chain(damage).any(|step| {
        run.seek(step);
        result(Lang::En, &run) == wanted
    })
}

/// Tells whether some node is waiting to run its next statement.
pub(super) fn has_turns(run: &Timeline) -> bool {
    run.world().world().node_ids().any(|node| turns::has_turn(run.world(), node))
}

/// Tells whether a run breaks the lesson's most serious law.
/// For a law about the end, a payment must also have the same bad outcome as in the lesson.
pub(super) fn has_damage_of(run: &Timeline, lesson: &Timeline) -> bool {
    let bad_ends = |run: &Timeline| {
        let payments = run.world().books().payments;
        let ends = payments.iter().map(run.setup().entry.arena.outcome);
        ends.filter(|end| end.is_bad).map(|end| end.text).collect::<Vec<_>>()
    };
    let (ours, theirs) = (bad_ends(run), bad_ends(lesson));
    let worst = lesson.broken().first().map(|(law, _)| *law);
    run.broken().iter().any(|(law, _)| {
        // Any machine that stays down can break a law about the end. Other laws are specific enough.
        let is_alike = theirs.is_empty() || theirs.iter().any(|end| ours.contains(end));
        Some(*law) == worst && (is_alike || !law.is_of_the_end)
    })
}

/// Lists the events of `run` for which `other` has no event with the same node and verb.
fn events_only_in(run: &Timeline, other: &Timeline) -> Vec<(u32, Event)> {
    let (mut own, others) = (run.index().events().to_vec(), other.index().events());
    for (_, other) in others {
        let is_like =
            |event: &Event| (event.node, event.verb.name) == (other.node, other.verb.name);
        if let Some(at) = own.iter().position(|(_, event)| is_like(event)) {
            own.remove(at);
        }
    }
    own
}
