//! The other settings under which a Python program is searched once it has passed the default search.
//!
//! The kernel only loses and delays messages. A setting decides which error the program then sees. Other settings
//! control its random values, clocks and orders, and the bank's behaviour. Each is tried alone, and only if the program
//! could notice it.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use faultline_arenas::Role;
use faultline_arenas::ledger::Law;
use faultline_arenas::lock::workload::ASK_AGAIN;
use faultline_arenas::program::Coverage;
use faultline_arenas::program::settings::{
    CARD, CHANCE, CLOCKS, FAR_ORDERS, KEY_LIFE, LUCK, NO_ANSWER, ORDERS, REFUSAL, SECOND_ORDER,
};
use faultline_arenas::settings::{SHORTEST_SLEEP, Setting};
use faultline_arenas::simulation::Health;
use faultline_kernel::Span;
use faultline_kernel::text::Text;

use crate::catalog::Setup;
use crate::explore::{
    Bounds, Chosen, Fault, Faults, PlannedSearch, Purpose, Question, SearchPlan, Way, after_script,
    at_the_start,
};
use crate::{Script, Timeline};

/// The period in which faults may occur, in searches that would have too many states with a longer one.
const FIRST_TRY: Span = Span::s(3);

/// The HTTP error statuses that other searches already cover.
const TRIED: [u16; 6] = [402, 429, 500, 502, 503, 504];

/// The registered HTTP error statuses, plus those of nginx and Cloudflare.
const STATUSES: [RangeInclusive<u16>; 8] =
    [400..=418, 421..=426, 428..=428, 431..=431, 451..=451, 499..=508, 510..=511, 520..=524];

const FIRST_MINUTE: &str = "at 0s crash {} 60s\nplay until 61s";
const HALF_A_MINUTE: &str = "30s\nplay until 35s";
const TWO_ORDERS_DONE: &str = "at 0s submit order 43\nplay until 60s";
const UNTIL_BACK: &str = "play until 70s";
const TWO_HOURS: &str = "at 0s crash {} 7200s\nplay until 7201s";

/// The number of the last call to Redis at which a restart of Redis is tried.
const RESTARTS_UNTIL: u8 = 4;

const CHARGED_ONCE: Option<Law> = Some(Law::AN_ORDER_IS_CHARGED_ONCE);
const PAID_IF_SAID: Option<Law> = Some(Law::AN_ACKNOWLEDGED_PAYMENT_SURVIVES);

const OTHER_ORDERS: Text = Text::new("two other orders", "另外两个订单");
const OUTAGE: Text = Text::new("an outage", "服务中断");

/// A short label for each group of searches, keyed by the setting that the group changes.
const THEMES: [(&str, Text); 7] = [
    (NO_ANSWER.name, Text::new("errors", "错误响应")),
    (ASK_AGAIN.name, Text::new("outages", "服务中断")),
    (CARD.name, Text::new("declines", "拒绝扣款")),
    (KEY_LIFE.name, Text::new("forgotten keys", "幂等键过期")),
    (CHANCE.name, Text::new("bad luck", "不利的随机数")),
    (CLOCKS.name, Text::new("wrong clocks", "时钟不准")),
    (ORDERS.name, Text::new("three orders", "三个订单")),
];

struct OtherSettings<'w> {
    from: &'w Timeline,
    /// The questions that were answered from `from`. The first is the one about the money.
    asked: &'w [Question],
    coverage: &'w Coverage,
    chosen: &'w Chosen,
    all: Vec<PlannedSearch>,
}

/// Plans the searches under the other settings. `asked` are the questions that were answered from `from`.
pub(super) fn searches(
    from: &Timeline,
    asked: &[Question],
    coverage: &Coverage,
    chosen: &Chosen,
) -> Vec<PlannedSearch> {
    let mut planner = OtherSettings { from, asked, coverage, chosen, all: Vec::new() };
    planner.orders();
    planner.errors();
    planner.chance();
    planner.time();
    planner.outages();
    planner.refusals();
    planner.refused_connections();
    planner.all
}

/// Lists the settings that the extra searches changed from the user's setup.
pub(super) fn settings_tried(survey: &SearchPlan) -> Vec<Setting> {
    let own = survey.from.setup().settings.changed();
    let parts = survey.findings.iter().map(|finding| &finding.part);
    let planner = parts.filter(|part| matches!(part.purpose, Purpose::World { .. }));
    let settings = planner.flat_map(|part| part.from.setup().settings.changed());
    settings.filter(|setting| !own.contains(setting)).collect()
}

/// Returns the labels of the groups of extra searches that have run.
pub(super) fn themes(survey: &SearchPlan) -> Vec<Text> {
    let tried = settings_tried(survey);
    let themes =
        THEMES.into_iter().filter(|(name, _)| tried.iter().any(|setting| setting.name == *name));
    themes.map(|(_, theme)| theme).collect()
}

impl OtherSettings<'_> {
    /// Returns the setup with `settings` applied, or `None` if one of them is invalid or was chosen by the user.
    fn with(&self, settings: &[(&str, &str)]) -> Option<Setup> {
        let mut setup = self.from.setup().clone();
        for (name, value) in settings {
            if self.chosen.has(self.from.setup(), name) {
                return None;
            }
            setup.settings.set(name, value).ok()?;
        }
        Some(setup)
    }

    /// Plans the original searches again with a new start and new bounds. They check `law` if given, or else all their
    /// laws.
    fn ask(
        &mut self,
        start: &dyn Fn() -> Option<Timeline>,
        after: Option<Text>,
        law: Option<Law>,
        bounds: &dyn Fn(&Bounds) -> Option<Bounds>,
    ) {
        for asked in self.asked.iter().filter(|it| law.is_none_or(|law| it.laws.contains(&law))) {
            let Some(bounds) = bounds(&asked.bounds) else { continue };
            let mut question = Question { bounds, ..asked.clone() };
            let is_kept = |it: &Law| Some(*it) == law || *it == Law::EVERY_LINE_IS_SIMULATED;
            question.laws.retain(|it| law.is_none() || is_kept(it));
            let purpose = Purpose::World { after };
            self.all.extend(start().map(|from| PlannedSearch {
                purpose,
                question,
                from: from.into(),
            }));
        }
    }

    fn ask_with(
        &mut self,
        settings: &[(&str, &str)],
        law: Option<Law>,
        bounds: &dyn Fn(&Bounds) -> Option<Bounds>,
    ) {
        let Some(setup) = self.with(settings) else { return };
        self.ask(&|| Some(at_the_start(&setup, Way::Timed { faults: 0 })), None, law, bounds);
    }

    fn orders(&mut self) {
        self.ask_with(&[(ORDERS.name, "3")], None, &|bounds| {
            Some(Bounds { any_time: true, ..faultless(bounds) })
        });
        // The third order sees any state that the first order left in the same worker.
        if let Some(setup) = self.with(&[(ORDERS.name, "3")]) {
            self.ask(&|| after(&setup, TWO_ORDERS_DONE), Some(OTHER_ORDERS), None, &|bounds| {
                Some(Bounds { way: Way::Timed { faults: 1 }, ..only(bounds, &[Fault::Drop])? })
            });
        }
        for far in FAR_ORDERS {
            let settings = [(ORDERS.name, "2"), (SECOND_ORDER.name, &far.to_string())];
            self.ask_with(&settings, None, &|bounds| {
                Some(Bounds { any_time: true, ..faultless(bounds) })
            });
        }
        self.ask_with(&[(ORDERS.name, "2")], None, &|bounds| {
            early(bounds, &[Fault::Pause, Fault::Drop, Fault::Crash])
        });
    }

    /// Lists the errors that may replace the bank's answer, before or after the charge.
    fn symptoms(&self) -> &'static [&'static str] {
        // The module `bank` raises the same exception for every status.
        if self.coverage.uses_http {
            &["reset", "500", "502", "503", "504"]
        } else {
            &["reset", "500"]
        }
    }

    fn errors(&mut self) {
        for symptom in self.symptoms() {
            self.ask_with(&[(NO_ANSWER.name, symptom)], None, &|bounds| {
                only(bounds, &[Fault::Drop, Fault::Delay])
            });
        }
    }

    fn chance(&mut self) {
        if !self.coverage.uses_random {
            return;
        }
        for end in ["low", "high"] {
            self.ask_with(&[(CHANCE.name, end)], None, &|bounds| Some(bounds.clone()));
        }
        let first = &self.asked[0].bounds;
        for percent in (5..100).step_by(10) {
            self.ask_with(&[(LUCK.name, &percent.to_string())], None, &|bounds| {
                if bounds == first { only(bounds, &[Fault::Drop]) } else { None }
            });
        }
    }

    fn time(&mut self) {
        if self.coverage.uses_clock {
            self.ask_with(&[(CLOCKS.name, "apart")], CHARGED_ONCE, &|bounds| {
                only(bounds, &[Fault::Drop, Fault::Pause])
            });
        }
        // Only workers may fail: a long outage of the gateway would make any program retry after its key has expired.
        let workers = self.from.world().nodes_as(Role::Worker);
        self.ask_with(&[(KEY_LIFE.name, "one-day")], CHARGED_ONCE, &|bounds| {
            let victims = workers.iter().copied().filter(|it| bounds.may_suffer(*it)).collect();
            Some(Bounds { victims: Some(victims), ..only(bounds, &[Fault::Drop, Fault::Crash])? })
        });
    }

    /// Lets a server crash as `script` says, where `{}` is its name. Every request to it then fails as `settings` say.
    fn outage(&mut self, role: Role, script: &str, settings: &[(&str, &str)], law: Option<Law>) {
        let (world, first) = (self.from.world(), &self.asked[0].bounds);
        let server = world.nodes_as(role)[0];
        let may_crash = first.faults.of(Fault::Crash) > 0 && first.may_suffer(server);
        if may_crash && let Some(setup) = self.with(settings) {
            let script = script.replace("{}", &world.names()[server.index()]);
            // The search does not run the script's rules, so a server that crashed late must restart before the search
            // begins.
            let is_back = |it: &Timeline| it.world().health(server) == Some(Health::Up);
            let start = || {
                after(&setup, &script)
                    .filter(is_back)
                    .or_else(|| after(&setup, &format!("{script}\n{UNTIL_BACK}")))
            };
            self.ask(&start, Some(OUTAGE), law, &|bounds| Some(faultless(bounds)));
        }
    }

    /// Plans searches that check that the order is paid after a server's outage ends.
    fn outages(&mut self) {
        // 429 is tried only in an outage, because no bank charges and then answers 429.
        for symptom in self.symptoms().iter().chain(self.coverage.uses_http.then_some(&"429")) {
            self.outage(Role::Bank, FIRST_MINUTE, &[(NO_ANSWER.name, symptom)], None);
        }
        self.outage(Role::Server, FIRST_MINUTE, &[(NO_ANSWER.name, "reset")], None);
        for nth in 2..=RESTARTS_UNTIL {
            // redis-py's built-in retries outlast the short outage.
            for time in ["1s\nplay until 5s", HALF_A_MINUTE] {
                self.outage(Role::Server, &restart(nth, time), &[(NO_ANSWER.name, "reset")], None);
            }
        }
    }

    /// Plans searches in which a stopped Redis refuses each try at once, so that a program runs out of tries as soon
    /// as it would in reality. Stretched sleeps would let its retries outlast the outage.
    fn refused_connections(&mut self) {
        if !self.coverage.uses_redis {
            return;
        }
        let mut settings = vec![(NO_ANSWER.name, "refused")];
        if !self.chosen.has(self.from.setup(), SHORTEST_SLEEP.name) {
            settings.push((SHORTEST_SLEEP.name, "10ms"));
        }
        self.outage(Role::Server, FIRST_MINUTE, &settings, None);
        for nth in 2..=RESTARTS_UNTIL {
            self.outage(Role::Server, &restart(nth, HALF_A_MINUTE), &settings, None);
        }
    }

    /// Plans searches in which charges are refused. A program may then give up, but it must not report success.
    fn refusals(&mut self) {
        self.ask_with(&[(CARD.name, "declined")], PAID_IF_SAID, &|bounds| {
            Some(early(bounds, &[Fault::Drop, Fault::Crash]).unwrap_or_else(|| faultless(bounds)))
        });
        let program = self.from.setup().settings.program();
        let source = program.map_or("", |it| it.source());
        let numbers =
            source.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok());
        let mut statuses: BTreeSet<u16> =
            numbers.filter(|it| (400..600).contains(it)).chain([403, 409]).collect();
        // `ok` and `raise_for_status()` treat all failures alike. With a real Python, any module may read the status.
        if source.contains("status_code") || program.is_some_and(|it| it.versions().is_some()) {
            statuses.extend(STATUSES.into_iter().flatten());
        }
        for status in statuses.iter().filter(|it| self.coverage.uses_http && !TRIED.contains(it)) {
            // A 5xx error is no reason to give up an order, so all laws are checked for it.
            let law = if *status < 500 { PAID_IF_SAID } else { None };
            self.outage(Role::Bank, FIRST_MINUTE, &[(REFUSAL.name, &status.to_string())], law);
        }
        // The gateway waits long enough to hear the answer after the program has used up its retries.
        for symptom in ["time-out", "reset", "503"] {
            let settings = [(NO_ANSWER.name, symptom), (ASK_AGAIN.name, "600s")];
            self.outage(Role::Bank, TWO_HOURS, &settings, PAID_IF_SAID);
        }
    }
}

/// Writes the rule that crashes a server at worker-a's `nth` call to Redis. `time` is the rest of the script.
fn restart(nth: u8, time: &str) -> String {
    format!("when worker-a calls-redis #{nth} crash {{}} {time}")
}

pub(super) fn faultless(bounds: &Bounds) -> Bounds {
    Bounds { way: Way::Timed { faults: 0 }, faults: Faults::NONE, ..bounds.clone() }
}

/// Restricts `bounds` to these kinds of faults. Returns `None` if it allows none of them.
fn only(bounds: &Bounds, kinds: &[Fault]) -> Option<Bounds> {
    let faults =
        kinds.iter().fold(Faults::NONE, |kept, kind| kept.with(*kind, bounds.faults.of(*kind)));
    (faults != Faults::NONE).then(|| Bounds { faults, ..bounds.clone() })
}

/// Allows one fault of these kinds, during the first try.
fn early(bounds: &Bounds, kinds: &[Fault]) -> Option<Bounds> {
    Some(Bounds { way: Way::Timed { faults: 1 }, within: FIRST_TRY, ..only(bounds, kinds)? })
}

fn after(setup: &Setup, opening: &str) -> Option<Timeline> {
    let script = format!("run lock/python\nat 0s submit order 42\n{opening}\n");
    after_script(&Script::parse_in(&script, setup).ok()?, Way::Timed { faults: 0 }).ok()
}
