//! Runs the trial of a fix, and decides which of the harms that it finds count against the fix.

use faultline_arenas::ledger::Law;
use faultline_arenas::settings::Value;
use faultline_engine::catalog::Setup;
use faultline_engine::explain::cures::with_settings;
use faultline_engine::explain::why::why;
use faultline_engine::fix::{
    Breach, FlawedSetup, FurtherHarm, FurtherSearch, Grade, MistakeAttack, Ruling, Trial,
};
use faultline_engine::replay::{self, interference};
use faultline_engine::run::is_precursor;
use faultline_engine::script::{Fix, FixIt};
use faultline_engine::words::{Lang, Text, fix::bounds};
use faultline_engine::{RunFault, Script, Timeline};
use faultline_kernel::sorted;
use faultline_lessons::mistakes::{self, DeclaredMistake, GuiltyMistake, MistakeFixes};

use super::verdict::RemainingHarm;
use super::{FixVerdict, words};

/// The work on one fix's verdict, in short slices.
pub struct FixJudge {
    trial: Trial,
    context: FixContext,
}

/// What a verdict needs to know beside its trial's ruling.
pub(super) struct FixContext {
    flawed: FlawedSetup,
    /// Whether a lesson's Fix it shows the verdict. Its words then refer to the lesson's goal and run.
    pub(super) is_in_lesson: bool,
    /// Whether there is no fix, but a finished draft that is attacked as a whole.
    pub(super) is_of_draft: bool,
    /// Whether a lesson's attack alone can refute the fix, as its `answer` lines expect.
    has_lesson_attack: bool,
    /// Whether the fix is a restart. The search takes for granted that it succeeds.
    pub(super) needs_restart: bool,
    /// The assumptions that the fix adds to the setup's.
    pub(super) assumptions: Vec<Text>,
}

/// A run in which a law breaks under the fix, and its cause.
pub(super) struct HarmUnderFix<'r> {
    pub(super) breach: &'r Breach,
    pub(super) run: Timeline,
    /// The mistakes to blame, with the fix's own first.
    guilty: Vec<&'static DeclaredMistake>,
    /// The clause for this harm that the first guilty mistake declares.
    pub(super) caveat: Option<Text>,
    pub(super) weight: HarmWeight,
    /// Whether the mistake or the limit that the fix is to mend does this harm.
    pub(super) is_left: bool,
}

/// What a harm means for a fix, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum HarmWeight {
    Refutes,
    /// It is the harm that the fix is to prevent, by another way, or a harm that comes with the fix.
    Condition,
    /// It is another harm that the setup had before.
    Remains,
}

/// Finds the mistake, or the limit, by which `run` breaks `law`.
pub fn guilty_mistake(run: &Timeline, law: Law) -> Option<GuiltyMistake> {
    guilty_mistakes(run, law).into_iter().next()
}

fn guilty_mistakes(run: &Timeline, law: Law) -> Vec<GuiltyMistake> {
    let account = why(run, run.world().as_broken(law));
    account.map(|account| mistakes::diagnose(run, &account)).unwrap_or_default()
}

/// Tells whether the same faults no longer break `law` once `mistake` is corrected.
fn needs(run: &Timeline, law: Law, mistake: &DeclaredMistake) -> bool {
    let Some(cure) = mistake.cures(run.setup()).into_iter().next() else { return false };
    let faults = interference::list(run, run.len());
    let (cured, _) = replay::played_out(run, &faults, with_settings(run.setup(), &[cure]));
    RunFault::missing(run, &cured).is_empty()
        && cured.broken().iter().all(|(broken, _)| *broken != law)
}

impl FixJudge {
    /// Begins to judge a fix of a declared mistake. It need not be one of the listed ones.
    pub fn of_mistake(listed: &MistakeFixes, fix: &Fix) -> FixJudge {
        FixJudge::new(&listed.attack, listed.flawed.clone(), fix)
    }

    pub(crate) fn new(attack: &MistakeAttack, flawed: FlawedSetup, fix: &Fix) -> FixJudge {
        let (trial, had) = (Trial::of_mistake(attack, &flawed, fix), flawed.setup.assumptions());
        let mut assumptions = fix.setup(&flawed.setup).assumptions();
        assumptions.retain(|assumption| !had.contains(assumption));
        let has_lesson_attack = matches!(attack, MistakeAttack::Lesson(_));
        let context = FixContext {
            flawed,
            is_in_lesson: false,
            is_of_draft: false,
            has_lesson_attack,
            needs_restart: fix.restart().is_some(),
            assumptions,
        };
        FixJudge { trial, context }
    }

    /// Begins to attack a finished draft with the `attacks` of its limits, and with one fault of any kind.
    pub(super) fn of_draft(setup: &Setup, attacks: &[MistakeAttack]) -> FixJudge {
        let context = FixContext {
            flawed: FlawedSetup { setup: setup.clone(), mistake: None },
            is_in_lesson: false,
            is_of_draft: true,
            has_lesson_attack: false,
            needs_restart: false,
            assumptions: Vec::new(),
        };
        FixJudge { trial: Trial::of_setup(setup, attacks), context }
    }

    /// Begins to judge a fix that a lesson offers. The `harder` attack has no wider searches after it.
    pub fn in_lesson(lesson: &Script, fix_it: &FixIt, fix: &Fix, harder: bool) -> FixJudge {
        if harder {
            return FixJudge::of_trial(Trial::of_offered(lesson, fix_it, fix, true), lesson);
        }
        let attack = MistakeAttack::Lesson(Box::new((lesson.clone(), fix_it.clone())));
        let mut judge = FixJudge::new(&attack, flawed_in_lesson(&attack, &lesson.setup), fix);
        judge.context.is_in_lesson = true;
        judge
    }

    /// Begins to judge a learner's own program, which gets the lesson's attack only.
    pub(super) fn of_program(
        lesson: &Script,
        fix_it: &FixIt,
        own: &Setup,
        harder: bool,
    ) -> FixJudge {
        FixJudge::of_trial(Trial::new(lesson, fix_it, own, harder), lesson)
    }

    fn of_trial(trial: Trial, lesson: &Script) -> FixJudge {
        let flawed = FlawedSetup { setup: lesson.setup.clone(), mistake: None };
        let context = FixContext {
            flawed,
            is_in_lesson: true,
            is_of_draft: false,
            has_lesson_attack: true,
            needs_restart: false,
            assumptions: Vec::new(),
        };
        FixJudge { trial, context }
    }

    /// Continues for one time slice. Returns whether there is more to do.
    pub fn go_on(&mut self) -> bool {
        self.trial.go_on()
    }

    pub fn states(&self) -> u64 {
        self.trial.states()
    }

    /// Searches to the end, and returns the verdict.
    pub fn finish(mut self) -> FixVerdict {
        while self.go_on() {}
        self.verdict()
    }

    /// Returns the verdict, which is undecided while there is more to do.
    pub fn verdict(self) -> FixVerdict {
        let (ruling, context) = (self.trial.ruling(), self.context);
        let harms = context.harms(&ruling);
        let has = |weight| harms.iter().any(|harm| harm.weight == weight);
        let grade = match ruling.grade() {
            grade if grade.works() && has(HarmWeight::Refutes) => Grade::Broken,
            grade => grade,
        };
        // A lesson's `remains` line has its own run, which `run --fixes` prints.
        let breaches = ruling.breach().into_iter().chain(harms.iter().map(|harm| harm.breach));
        let mut laws: Vec<String> = Vec::new();
        for Breach { law, .. } in breaches.clone() {
            if !laws.iter().any(|known| known == law.name) {
                laws.push(law.name.into());
            }
        }
        let taught = harms.first().filter(|_| grade.works() && !context.is_in_lesson);
        let taught = taught.and_then(|harm| harm.mistake()?.lesson_for(harm.run.setup()));
        let remaining =
            harms.iter().find(|harm| grade.works() && harm.weight == HarmWeight::Remains);
        let say = |words: fn(Lang, &FixContext, &Ruling, &[HarmUnderFix]) -> String| {
            Lang::ALL.map(|lang| words(lang, &context, &ruling, &harms))
        };
        FixVerdict {
            grade,
            is_conditional: has(HarmWeight::Condition) || context.needs_restart,
            is_cut_short: ruling.is_cut_short,
            leaves_mistake: context.flawed.mistake.is_some()
                && harms.iter().any(|harm| harm.is_left),
            run: breaches.map(|breach| breach.script.to_string()).next(),
            laws,
            lesson: ruling.lesson().or(taught).map(str::to_owned),
            states: ruling.states,
            headline: say(words::headline),
            sentence: say(words::sentence),
            remarks: say(words::remarks),
            remains: remaining.map(|harm| RemainingHarm {
                sentence: Lang::ALL.map(|lang| words::remains(lang, &context, &ruling, harm)),
                guilty: harm.guilty.iter().map(|mistake| mistake.id).collect(),
                has_run: ruling.breach().is_some() || !has(HarmWeight::Condition),
            }),
            bounds: Lang::ALL.map(|lang| match grade == ruling.grade() {
                true => bounds(lang, &ruling),
                false => String::new(),
            }),
        }
        .renamed(&context.flawed.setup.renaming())
    }
}

/// Pairs `setup` with the setting that makes the mistake of a lesson's run.
pub(crate) fn flawed_in_lesson(attack: &MistakeAttack, setup: &Setup) -> FlawedSetup {
    let guilty = match attack {
        MistakeAttack::Lesson(lesson) => guilty_mistake(&lesson.0.play().timeline, attack.goal()),
        MistakeAttack::Workload(_) => None,
    };
    FlawedSetup { setup: setup.clone(), mistake: guilty.and_then(|it| it.mistake.setting(setup)) }
}

impl HarmUnderFix<'_> {
    pub(super) fn mistake(&self) -> Option<&'static DeclaredMistake> {
        self.guilty.first().copied()
    }

    /// Counts the run's faults. A second click counts as one.
    fn faults(&self) -> usize {
        RunFault::all(&self.run).len() + usize::from(self.run.has_second_click())
    }

    /// Tells whether a bank or a database stays down. No protocol settles anything then.
    fn is_hopeless(&self) -> bool {
        self.mistake().is_some_and(|mistake| mistake.is_limit() && mistake.is_general())
    }

    /// Tells whether a setting that is marked as a mistake does the harm.
    fn is_marked(&self) -> bool {
        let setting = self.mistake().and_then(|mistake| mistake.setting(self.run.setup()));
        setting.is_some_and(|made| matches!(made.value, Value::Choice(choice) if choice.is_mistake))
    }
}

impl FixContext {
    /// Lists the harm that refutes the fix, or else all harms that were found. The gravest come first, and among them
    /// those that need the fewest faults.
    fn harms<'r>(&self, ruling: &'r Ruling) -> Vec<HarmUnderFix<'r>> {
        let goal = ruling.goal;
        if !ruling.grade().works() {
            let refuting = |breach| self.diagnosed(breach, goal, HarmWeight::Refutes);
            return ruling.breach().map(refuting).into_iter().collect();
        }
        let weighed = |FurtherHarm { breach, found_by }: &'r FurtherHarm| {
            let harm = self.diagnosed(breach, goal, HarmWeight::Remains);
            HarmUnderFix { weight: self.weigh(*found_by, &harm, goal), ..harm }
        };
        // The last searches have the user's own result, so their runs win a tie.
        let mut found = Vec::from_iter(ruling.further.iter().rev().map(weighed));
        found.retain(|harm| !self.is_of_draft || !is_precursor(harm.breach.law));
        sorted::sort_by_key(&mut found, |harm| {
            let is_goal = harm.breach.law == goal;
            let is_beside_the_point = match harm.weight {
                HarmWeight::Remains => is_precursor(harm.breach.law) || harm.is_hopeless(),
                _ => !is_goal,
            };
            (is_beside_the_point, is_precursor(harm.breach.law), harm.faults(), !is_goal)
        });
        // A lesson's `remains` line has chosen what remains.
        let of_lesson = ruling.breach().map(|own| self.diagnosed(own, goal, HarmWeight::Remains));
        found.splice(..0, of_lesson);
        sorted::sort_by_key(&mut found, |harm| harm.weight);
        let mut harms: Vec<HarmUnderFix> = Vec::new();
        let cause = |harm: &HarmUnderFix| (harm.breach.law, harm.mistake().map(|guilty| guilty.id));
        for harm in found {
            if harms.iter().all(|known| cause(known) != cause(&harm)) {
                harms.push(harm);
            }
        }
        harms
    }

    fn diagnosed<'r>(&self, breach: &'r Breach, goal: Law, weight: HarmWeight) -> HarmUnderFix<'r> {
        let (run, law) = (breach.script.play().timeline, breach.law);
        let is_own = |mistake: &DeclaredMistake| {
            self.had(mistake) && mistake.setting(run.setup()) == self.flawed.mistake
        };
        let named = guilty_mistakes(&run, law);
        let mut guilty = Vec::from_iter(named.iter().map(|named| named.mistake));
        // Of two mistakes that are both needed, Why? may name only the other.
        let is_needed =
            |own: &&DeclaredMistake| law == goal && is_own(own) && needs(&run, law, own);
        if !guilty.iter().any(|mistake| is_own(mistake)) {
            guilty.extend(mistakes::of(run.setup()).find(is_needed));
        }
        sorted::sort_by_key(&mut guilty, |mistake| !is_own(mistake));
        let first = named.iter().find(|named| named.mistake.id == guilty[0].id);
        // A limit has no setting, so only its law tells it from the protocol's other limits.
        let is_left = guilty.first().is_some_and(|mistake| is_own(mistake))
            && (law == goal || self.flawed.mistake.is_some() && !is_precursor(law));
        let caveat = first.and_then(|named| named.caveat);
        HarmUnderFix { breach, run, guilty, caveat, weight, is_left }
    }

    fn weigh(&self, found_by: FurtherSearch, harm: &HarmUnderFix, goal: Law) -> HarmWeight {
        let (law, mistake) = (harm.breach.law, harm.mistake());
        if self.is_of_draft {
            let is_limit = mistake.is_some() && !harm.is_marked() && harm.faults() > 0;
            return if is_limit { HarmWeight::Remains } else { HarmWeight::Condition };
        }
        let setting = mistake.and_then(|mistake| mistake.setting(harm.run.setup()));
        let is_own =
            setting.zip(self.flawed.mistake).is_some_and(|(found, own)| found.name == own.name);
        let is_new = mistake.is_none_or(|mistake| !self.had(mistake));
        match found_by {
            FurtherSearch::Attack if is_new || is_own => HarmWeight::Refutes,
            FurtherSearch::Attack => HarmWeight::Condition,
            _ if harm.is_hopeless() || is_precursor(law) && law != goal => HarmWeight::Remains,
            FurtherSearch::Wider
                if !self.has_lesson_attack
                    && (is_own && law == goal || harm.is_marked() && is_new) =>
            {
                HarmWeight::Refutes
            }
            FurtherSearch::Wider if law == goal || is_new => HarmWeight::Condition,
            _ if harm.is_left => HarmWeight::Condition,
            _ => HarmWeight::Remains,
        }
    }

    /// Tells whether the setup had a mistake or a limit before the fix.
    pub(super) fn had(&self, mistake: &DeclaredMistake) -> bool {
        mistake.is_in(&self.flawed.setup)
    }
}
