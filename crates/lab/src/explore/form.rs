//! The form for a search.

use faultline_arenas::ledger::Law;
use faultline_engine::Timeline;
use faultline_engine::explore::{
    Bounds, Fault, Team, can_click_twice, leaves_others, with_second_click,
};
use faultline_engine::words::explore::FIND_BREAK;
use faultline_engine::words::{Lang, Text, explore as say};

use super::super::filled::Filled;
use super::super::runner::{Job, Working};
use super::super::sheet::{Block, Button, Field, Kind, Sheet, Tone};
use crate::{Command, Goal};

const MOST_FAULTS: u32 = 4;
const MOST_TIMERS: u32 = 12;
const SECOND_CLICK: &str = "second-click";

pub(crate) struct Form {
    laws: &'static [Law],
    /// The first law that the run breaks, or else the first of its laws.
    first: Option<Law>,
    can_click_twice: bool,
}

impl Form {
    /// Creates the form, which is the same for both goals: a search that finds nothing is the proof.
    pub(crate) fn of(run: &Timeline, _prove: bool) -> Form {
        let laws = run.world().laws();
        Form { laws, first: first_law(run), can_click_twice: can_click_twice(run) }
    }

    /// Returns the fields that are the same for every law.
    fn bounds(&self, lang: Lang, filled: &Filled) -> Vec<Field> {
        let say = |text: Text| text.say(lang).to_owned();
        let field = |name: &str, label: Text, kind, value: &str| Field {
            name: name.to_owned(),
            label: say(label),
            kind,
            value: filled.value(name).unwrap_or(value).to_owned(),
        };
        let laws = self.laws.iter().map(|law| (law.name, law.title.say(lang).to_owned()));
        let laws = choice(laws);
        let from = choice([
            ("start", say(Text::new("the start", "开头"))),
            ("here", say(Text::new("the current step", "当前步骤"))),
        ]);
        let way = choice([
            ("timed", say(Text::new("faults at the worst moment", "在最坏的时刻出故障"))),
            ("asynchronous", say(Text::new("events in any order", "事件顺序任意"))),
        ]);
        let first = self.first.map_or("", |law| law.name);
        let most = Text::new("Maximum faults", "最多故障数");
        let mut fields = vec![
            field("law", Text::new("The law", "不变量"), laws, first),
            field("faults", most, Kind::Number(MOST_FAULTS), "1"),
            field("from", Text::new("From", "起点"), from, "start"),
            field("way", Text::new("Method", "方式"), way, "timed"),
        ];
        if filled.value("way") == Some("asynchronous") {
            let timers = Text::new("Maximum timers", "最多定时器数");
            fields.push(field("timers", timers, Kind::Number(MOST_TIMERS), "5"));
        }
        if self.can_click_twice {
            let click = Text::new("The customer clicks twice", "用户点两次");
            fields.push(field(SECOND_CLICK, click, Kind::Check, ""));
        }
        fields
    }
}

/// Returns the fields whose defaults depend on the law: the kinds of fault, and the nodes that they may hit.
fn proposed(lang: Lang, filled: &Filled, law: Option<Law>) -> Vec<Field> {
    let say = |text: Text| text.say(lang).to_owned();
    let processes = choice([
        (FaultTargets::All.name(), say(Text::new("all processes", "所有进程"))),
        (
            FaultTargets::Workers.name(),
            say(Text::new("workers or replicas only", "仅限 worker 或副本")),
        ),
    ]);
    let whom = Field {
        name: "suffers".to_owned(),
        label: say(Text::new(
            "Which processes may crash, pause or have a wrong clock",
            "哪些进程可能崩溃、暂停或时钟不准",
        )),
        kind: processes,
        value: FaultTargets::of(filled, law).name().to_owned(),
    };
    let kinds = Fault::ALL.into_iter().map(|fault| Field {
        name: name(fault).to_owned(),
        label: say::fault_title(lang, fault).to_owned(),
        kind: Kind::Check,
        value: if is_allowed(filled, law, fault) { "on".to_owned() } else { String::new() },
    });
    kinds.chain([whom]).collect()
}

/// Explains which faults are selected by default for `law`.
const fn reason(law: Option<Law>) -> Text {
    if in_the_end(law) {
        Text::new(
            "This law says what must happen in the end. No lock can keep it if every worker stays down. So \
             only faults that let another worker continue are selected.",
            "这条不变量规定最终必须发生什么。如果所有 worker 都一直宕机，任何锁都做不到。所以只选中其他 worker \
             还能继续的故障。",
        )
    } else {
        Text::new(
            "This law says what must never happen. So every kind of fault is selected, except clock faults.",
            "这条不变量规定什么绝不能发生。所以除时钟故障外，所有故障都已选中。",
        )
    }
}

pub(super) fn first_law(run: &Timeline) -> Option<Law> {
    let laws = run.world().laws();
    let broken = laws.iter().find(|law| run.index().broken_at(**law).is_some());
    broken.or(laws.first()).copied()
}

/// Adds the second click to the start of a search, if the form asks for it and the run supports it.
pub(super) fn add_second_click(filled: &Filled, from: Timeline) -> Timeline {
    let is_asked = filled.value(SECOND_CLICK) == Some("on");
    is_asked.then(|| with_second_click(from.clone())).flatten().unwrap_or(from)
}

/// Returns the selected law, or the default.
pub(super) fn law_of(filled: &Filled, run: &Timeline) -> Option<Law> {
    // The law may have been selected for a run of another arena.
    filled.value("law").and_then(|name| run.world().law(name)).or_else(|| first_law(run))
}

fn choice<'v>(values: impl IntoIterator<Item = (&'v str, String)>) -> Kind {
    Kind::Choice(values.into_iter().map(|(value, label)| (value.to_owned(), label)).collect())
}

impl Job for Form {
    fn sheet(&self, lang: Lang, state: &Working) -> Sheet {
        let gloss = Text::new(
            "The search checks every state within these bounds. You get the shortest run that breaks the law, or a proof that none does.",
            "搜索会检查以下范围内的每一个状态：要么找到违反不变量的最短运行，要么证明不存在这样的运行。",
        );
        let chosen = self.laws.iter().find(|law| state.filled.value("law") == Some(law.name));
        let law = chosen.copied().or(self.first);
        let start = Button {
            explains: None,
            label: Text::new("Start the search", "开始搜索").say(lang).to_owned(),
            command: Command::Search(Goal::Prove),
            run: 0,
            primary: true,
        };
        Sheet::new(FIND_BREAK.say(lang))
            .saying(Tone::Quiet, gloss.say(lang))
            .asking(self.bounds(lang, &state.filled))
            .with(Block::Heading(Text::new("Faults to try", "要尝试的故障").say(lang).into()))
            .asking(proposed(lang, &state.filled, law))
            .saying(Tone::Quiet, reason(law).say(lang))
            .with(Block::Buttons(vec![start, super::random::button(lang)]))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum FaultTargets {
    All,
    Workers,
}

impl FaultTargets {
    /// Returns the selected targets.
    /// The default is all nodes, but for a liveness law only workers, since another worker can take over.
    pub(super) fn of(filled: &Filled, law: Option<Law>) -> FaultTargets {
        match filled.value("suffers") {
            Some(chosen) if chosen == FaultTargets::Workers.name() => FaultTargets::Workers,
            None if in_the_end(law) => FaultTargets::Workers,
            _ => FaultTargets::All,
        }
    }

    const fn name(self) -> &'static str {
        match self {
            FaultTargets::All => "all",
            FaultTargets::Workers => "workers",
        }
    }

    pub(super) fn bound(self, bounds: Bounds, run: &Timeline) -> Bounds {
        match self {
            FaultTargets::All => bounds,
            FaultTargets::Workers => {
                let members = Team::of(run).members;
                // Without workers, disable node faults, so that the answer does not name faults that were never tried.
                let idle =
                    Fault::ALL.into_iter().filter(|it| it.is_of_a_node() && members.is_empty());
                let bounds = idle.fold(bounds, |bounds, fault| bounds.with(fault, 0));
                Bounds { victims: Some(members), ..bounds }
            }
        }
    }
}

const fn in_the_end(law: Option<Law>) -> bool {
    matches!(law, Some(law) if law.is_of_the_end)
}

/// Returns whether the form allows `fault`. By default, a safety law allows all but clock faults,
/// and a liveness law only faults after which other nodes can continue.
pub(super) fn is_allowed(filled: &Filled, law: Option<Law>, fault: Fault) -> bool {
    let of_clocks = matches!(fault, Fault::Jump | Fault::Skew);
    let unsaid = if in_the_end(law) { leaves_others(fault) } else { !of_clocks };
    filled.value(name(fault)).map_or(unsaid, |value| value == "on")
}

/// Returns whether the form asks for an untimed search of a law that depends on clocks.
pub(crate) fn asks_for_nothing(filled: &Filled, run: &Timeline) -> bool {
    let law = law_of(filled, run);
    filled.value("way") == Some("asynchronous") && law.is_some_and(|law| law.rests_on_clocks)
}

const fn name(fault: Fault) -> &'static str {
    match fault {
        Fault::Crash => "crash",
        Fault::Pause => "pause",
        Fault::Cut => "cut",
        Fault::Drop => "drop",
        Fault::Duplicate => "duplicate",
        Fault::Delay => "delay",
        Fault::Jump => "jump",
        Fault::Skew => "skew",
    }
}
