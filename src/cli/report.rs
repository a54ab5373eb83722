//! What `faultline run` prints: with `--json`, a [`RunReport`].

use std::collections::BTreeMap;
use std::sync::Arc;

use faultline_arenas::ledger::{Law, PaymentId, Verdict};
use faultline_arenas::simulation::{Event, StepRecord, call_name};
use faultline_engine::run::undone::Undone;
use faultline_engine::script::{
    Expectation, LawReport, Lined, Performance, Script, Vocabulary, judge, log_lines,
};
use faultline_engine::words::{Lang, anomaly, narrate};
use faultline_engine::{By, Misfire, Timeline};
use faultline_kernel::{Action, Fate, NodeId, Seed};
use faultline_lessons::{Lesson, LessonState};
use serde::{Serialize, Serializer};

#[derive(Serialize)]
pub(super) struct RunReport<'r> {
    pub(super) title: &'r str,
    pub(super) arena: &'static str,
    pub(super) protocol: &'static str,
    /// The settings' values, as scripts write them.
    pub(super) settings: BTreeMap<&'static str, String>,
    /// The given logs, as lines of a script.
    #[serde(skip_serializing_if = "String::is_empty")]
    pub(super) logs: String,
    pub(super) seed: SeedReport,
    pub(super) steps: Steps<'r>,
    /// Whether the run ends in a cycle: nodes retry for ever, and nothing changes.
    pub(super) goes_round: bool,
    pub(super) laws: Vec<LawLine>,
    /// The reasons why the result may still change, such as a machine that is still paused.
    pub(super) caveats: Vec<String>,
    /// The step that meets code which is not simulated. Later steps say nothing about the real program.
    #[serde(skip)]
    pub(super) gap: Option<u32>,
    /// The conditions on which the protocol's good results rest.
    #[serde(skip)]
    pub(super) assumptions: Vec<&'static str>,
    pub(super) expectations: Vec<ExpectationReport>,
    /// What the script asks, with the answers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) questions: Vec<QuestionReport>,
    /// What rules (`at 3s crash bank`) could not do when they were due.
    pub(super) misfires: Vec<MisfireReport>,
    /// Faults and requests of the script that never happened.
    pub(super) undone: Vec<UndoneReport>,
    /// The move that could not be made and ended the run.
    pub(super) error: Option<ErrorReport>,
    /// The first 64 bits of the last world's fingerprint, in hexadecimal.
    pub(super) fingerprint: String,
}

#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum SeedReport {
    Number(u64),
    Word(&'static str),
}

#[derive(Serialize)]
pub(super) struct StepReport {
    /// The step's number, from 1.
    pub(super) step: usize,
    pub(super) time_us: u64,
    /// `director`, `rule` or `hand`.
    pub(super) by: &'static str,
    /// The script's line with the rule that chose this step.
    pub(super) line: Option<u32>,
    /// The action, as scripts write it.
    pub(super) action: String,
    /// The node that handled something or suffered a fault.
    pub(super) node: Option<String>,
    /// The function of the protocol's source that ran.
    pub(super) rule: Option<&'static str>,
    /// The message that was delivered or lost.
    pub(super) arrived: Option<ArrivalReport>,
    /// The timer that fired.
    pub(super) fired: Option<String>,
    pub(super) command: Option<String>,
    pub(super) sent: Vec<SentReport>,
    pub(super) events: Vec<EventReport>,
    /// The recipients of the messages that the node did not send, because it crashed in the middle of this step.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub(super) crashes_before: Vec<String>,
    /// Whether the node crashed in this step after sending, before saving.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub(super) crashes_saving: bool,
    /// For `crash … sending N` and `saving`: the step in which it strikes, or `null` if it never does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) strikes_at: Option<Option<usize>>,
}

#[derive(Serialize)]
pub(super) struct ArrivalReport {
    pub(super) from: String,
    pub(super) to: String,
    pub(super) text: String,
    /// `handled`, `dropped`, `nobody-there` or `at-a-cut`.
    pub(super) fate: &'static str,
}

#[derive(Serialize)]
pub(super) struct SentReport {
    pub(super) to: String,
    pub(super) text: String,
    /// The message's latency without faults.
    pub(super) latency_us: u64,
}

#[derive(Serialize)]
pub(super) struct EventReport {
    pub(super) node: String,
    pub(super) verb: &'static str,
    pub(super) numbers: BTreeMap<&'static str, u64>,
    /// Verb and numbers in one line, with nodes by name.
    pub(super) text: String,
}

#[derive(Serialize)]
pub(super) struct LawLine {
    pub(super) law: &'static str,
    /// `holds`, `broken` or `undecided`.
    pub(super) verdict: &'static str,
    pub(super) broken_at: Option<u32>,
    /// The `never` query that broke the law, in words.
    #[serde(skip)]
    pub(super) found: Option<&'static str>,
    /// For the serial check of SQL: the differences from the closest serial order.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) anomaly: Option<String>,
}

#[derive(Serialize)]
pub(super) struct ExpectationReport {
    pub(super) line: u32,
    pub(super) text: String,
    /// Whether the expectation is met. `null` if the run ended early, or `--set` or `--seed` changed it.
    pub(super) met: Option<bool>,
    /// What happened instead.
    pub(super) found: Option<String>,
}

#[derive(Serialize)]
pub(super) struct QuestionReport {
    /// The step after which the question is asked.
    pub(super) step: usize,
    pub(super) question: String,
    pub(super) answer: String,
}

#[derive(Serialize)]
pub(super) struct MisfireReport {
    /// The step in which the rule was due but had no effect.
    pub(super) step: u32,
    pub(super) line: u32,
    pub(super) why: String,
}

#[derive(Serialize)]
pub(super) struct UndoneReport {
    pub(super) line: u32,
    /// The instruction, as scripts write it.
    pub(super) text: String,
    pub(super) why: String,
}

#[derive(Serialize)]
pub(super) struct ErrorReport {
    pub(super) line: u32,
    pub(super) text: String,
    /// The reason why the move is impossible, and the possible alternatives.
    pub(super) message: String,
}

/// A run's step reports. They are created one at a time during output, as a run can be long.
pub(super) struct Steps<'r> {
    timeline: &'r Timeline,
    vocabulary: Vocabulary,
}

impl Serialize for Steps<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl Steps<'_> {
    pub(super) fn iter(&self) -> impl Iterator<Item = StepReport> {
        let records = (1..=self.timeline.len()).map(|step| (step, self.timeline.record(step)));
        records.filter_map(|(step, record)| Some(self.step(step, &*record?)))
    }

    /// Lists the steps for the text output. For a user's SQL, the calls' names replace the payments' numbers.
    pub(super) fn in_own_names(&self) -> impl Iterator<Item = StepReport> {
        let calls = self.timeline.world().calls();
        self.iter().map(|mut step| {
            for event in &mut step.events {
                let id = event.numbers.get("payment").map(|id| PaymentId(*id as u32));
                let Some(call) = id.and_then(|id| call_name(calls, id)) else { continue };
                let verb = match event.verb {
                    "submits" => "begins",
                    "pays" => "completes",
                    verb => verb,
                };
                event.text = format!("{verb} {call}");
                if let Some(command) = &step.command {
                    step.action = step.action.replace(command, &format!("call {call}"));
                }
            }
            step
        })
    }

    fn step(&self, step: usize, record: &StepRecord) -> StepReport {
        let name = |node| self.vocabulary.name(node);
        let (by, line) = match self.timeline.branch().log().get(step - 1).map(|entry| entry.by) {
            Some(By::Rule(line)) => ("rule", (line > 0).then_some(line)),
            Some(By::Hand { .. }) => ("hand", None),
            Some(By::Director) | None => ("director", None),
        };
        let action = match (&record.step.action, &record.fired) {
            (Action::Fire { node, .. }, Some(timer)) => format!("fire {} {timer}", name(*node)),
            (action, _) => self.vocabulary.action(action),
        };
        let arrived = record.arrived.as_ref().map(|arrived| ArrivalReport {
            from: name(arrived.at.from),
            to: name(arrived.at.to),
            text: arrived.text.clone(),
            fate: fate(arrived.fate),
        });
        let sent = record.sent.iter().map(|sent| SentReport {
            to: name(sent.at.to),
            text: sent.text.clone(),
            latency_us: sent.latency.as_us(),
        });
        StepReport {
            step,
            time_us: self.timeline.index().time(step).as_us(),
            by,
            line,
            action,
            node: record.node.map(name),
            rule: record.rule,
            arrived,
            fired: record.fired.as_ref().map(ToString::to_string),
            command: record.command.clone(),
            sent: sent.collect(),
            crashes_before: record.unsent.iter().map(|unsent| name(unsent.to)).collect(),
            crashes_saving: record.crashed_saving,
            strikes_at: matches!(record.step.action, Action::CrashSending { .. })
                .then(|| self.timeline.strikes_at(step)),
            events: record.events.iter().map(|event| self.event(event)).collect(),
        }
    }

    fn event(&self, event: &Event) -> EventReport {
        let part = |(name, number): &(&'static str, u64)| match (*name, u8::try_from(*number)) {
            ("node", Ok(id)) => format!(" {}", self.vocabulary.name(NodeId(id))),
            (name, _) => format!(" {name} {number}"),
        };
        let parts = event.numbers.iter().map(part).collect::<String>();
        EventReport {
            node: self.vocabulary.name(event.node),
            verb: event.verb.name,
            numbers: event.numbers.iter().copied().collect(),
            text: format!("{}{parts}", event.verb.name),
        }
    }
}

impl<'r> RunReport<'r> {
    /// Builds the report. `judged` tells whether the script ran as written, so that its expectations count.
    pub(super) fn of(
        script: &'r Script,
        performance: &'r Performance,
        judged: bool,
    ) -> RunReport<'r> {
        let Performance { timeline, error, .. } = performance;
        let setup = timeline.setup();
        let settings = setup.settings.iter();
        let error = error.as_ref().map(|halt| ErrorReport {
            line: halt.line,
            text: halt.text.clone(),
            message: halt.to_string(),
        });
        RunReport {
            title: &script.title.own,
            arena: setup.entry.arena.id,
            protocol: setup.entry.id,
            settings: settings.map(|it| (it.name, it.value.to_string())).collect(),
            logs: log_lines(setup),
            seed: match setup.seed {
                Seed::Number(seed) => SeedReport::Number(seed),
                Seed::Least => SeedReport::Word("least"),
            },
            steps: Steps { timeline, vocabulary: Vocabulary::of(setup) },
            caveats: Vec::from_iter(narrate::still_paused(Lang::En, timeline)),
            goes_round: timeline.world().world().goes_round()
                && (timeline.slow_wires().is_empty() || timeline.is_quiet()),
            laws: laws(timeline),
            gap: gap(timeline),
            assumptions: setup
                .assumptions()
                .iter()
                .map(|assumption| assumption.say(Lang::En))
                .collect(),
            expectations: expectations(script, performance, judged && error.is_none()),
            questions: questions(script),
            misfires: misfires(timeline),
            undone: undone(timeline),
            error,
            fingerprint: timeline.fingerprint().to_string(),
        }
    }
}

fn questions(script: &Script) -> Vec<QuestionReport> {
    let asks = script.task.parts.iter().any(|part| part.question.is_some());
    let lesson = asks.then(|| Lesson::new("", script.to_string()).ok()).flatten();
    let lesson_state = lesson.and_then(|lesson| LessonState::new(Arc::new(lesson)).ok());
    let answers = lesson_state.map(|it| it.answers(Lang::En)).unwrap_or_default().into_iter();
    answers.map(|(step, question, answer)| QuestionReport { step, question, answer }).collect()
}

fn gap(timeline: &Timeline) -> Option<u32> {
    let laws = [Law::EVERY_LINE_IS_SIMULATED, Law::EVERY_STATEMENT_IS_SIMULATED];
    laws.into_iter().find_map(|law| timeline.index().broken_at(law))
}

/// Judges each law. In a run with code that is not simulated, only the breaches up to that step are certain.
fn laws(timeline: &Timeline) -> Vec<LawLine> {
    let line = |report: LawReport| LawLine {
        law: report.law.name,
        verdict: match report.verdict {
            Verdict::Holds => "holds",
            Verdict::Broken => "broken",
            Verdict::Undecided => "undecided",
        },
        broken_at: report.broken_at,
        found: timeline
            .broken()
            .iter()
            .find(|(law, _)| *law == report.law && *law == Law::NO_NEVER_QUERY_FINDS_A_ROW)
            .map(|(law, _)| law.breach.en),
        anomaly: (report.law == Law::A_SERIAL_ORDER_GIVES_THE_RESULT)
            .then(|| anomaly::in_world(Lang::En, timeline.world().world()))
            .flatten(),
    };
    let certain = |report: LawReport| match gap(timeline) {
        Some(gap) if report.broken_at.is_none_or(|step| step > gap) => {
            LawReport { verdict: Verdict::Undecided, broken_at: None, ..report }
        }
        _ => report,
    };
    judge(timeline).into_iter().map(certain).map(line).collect()
}

fn expectations(
    script: &Script,
    performance: &Performance,
    judged: bool,
) -> Vec<ExpectationReport> {
    let vocabulary = Vocabulary::of(&script.setup);
    let report = |one: &Lined<Expectation>| {
        let unmet = performance.unmet.iter().find(|unmet| unmet.line == one.line);
        ExpectationReport {
            line: one.line,
            text: vocabulary.expectation(&one.what),
            met: judged.then_some(unmet.is_none()),
            found: unmet.map(|unmet| unmet.found.to_string()),
        }
    };
    script.expectations.iter().map(report).collect()
}

fn misfires(timeline: &Timeline) -> Vec<MisfireReport> {
    let report = |&Misfire { step, line, ref instruction, why }: &Misfire| MisfireReport {
        step,
        line,
        why: narrate::why_refused(Lang::En, timeline, step, instruction, why),
    };
    timeline.index().misfires().iter().map(report).collect()
}

pub(super) fn undone(timeline: &Timeline) -> Vec<UndoneReport> {
    let undone = timeline.undone();
    if undone.is_empty() {
        return Vec::new();
    }
    let vocabulary = Vocabulary::of(timeline.setup());
    let report = |one: Undone| UndoneReport {
        line: one.line,
        text: vocabulary.say(&one.instruction),
        why: narrate::why_undone(Lang::En, timeline, &one),
    };
    undone.into_iter().map(report).collect()
}

const fn fate(fate: Fate) -> &'static str {
    match fate {
        Fate::Handled => "handled",
        Fate::Dropped => "dropped",
        Fate::NobodyThere => "nobody-there",
        Fate::AtACut => "at-a-cut",
    }
}
