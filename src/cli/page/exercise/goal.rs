//! A class's tries at a lesson's goal: the replay of each, and their count.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use faultline_arenas::wording::next_statement;
use faultline_engine::Timeline;
use faultline_engine::explain::weak_spots::MOST_PLAYED;
use faultline_engine::run::turns::has_turn;
use faultline_engine::words::Text;
use faultline_engine::words::text::fill;
use faultline_lessons::{FaultGoal, GoalTry};
use serde::{Deserialize, Serialize};

use crate::class::goal::{GoalCounts, GoalMove, GoalSlide, goal_with_id, take_turns};
use crate::class::results::{GROUP, Tally};
use crate::class::screen::{Bilingual, Shown};

/// The maximum number of misses recorded per device. A later win is still recorded.
const MOST_MISSES: usize = 20;
/// The maximum length of a submitted order. It is several times the number of statements in any goal.
const MOST_TURNS: usize = 100;
/// The number of statement orders that fit on a slide.
const MOST_ORDERS: usize = 3;

const OTHER_ORDERS: Text = Text::new("other orders", "其他顺序");
const RESULTS: [Text; 3] = [
    Text::new("won at the first try", "一次成功"),
    Text::new("won later", "多次尝试后成功"),
    Text::new("tried, not won", "尝试过，未成功"),
];

/// A try that the server has replayed.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(super) struct JudgedTry {
    #[serde(rename = "made")]
    made: GoalMove,
    #[serde(rename = "is_won")]
    pub(super) is_won: bool,
    /// The order of statements as text, with a node's consecutive statements grouped: `app-a SELECT → app-b SELECT, UPDATE`.
    #[serde(rename = "order")]
    order: Option<String>,
}

/// Replays a [`GoalMove`] in JSON. `None`: the goal does not allow it.
pub(super) fn judge_try(id: &str, text: &str) -> Option<JudgedTry> {
    let made: GoalMove = serde_json::from_str(text).ok()?;
    let goal = FaultGoal::of(&goal_with_id(id)?)?;
    let (run, order) = match &made {
        GoalMove::Fault(spot) if !goal.is_order() => (goal.run_at(*spot)?, None),
        GoalMove::Order(nodes) if goal.is_order() && (1..=MOST_TURNS).contains(&nodes.len()) => {
            let mut run = goal.opening();
            take_turns(&mut run, nodes).ok()?;
            run.seek(run.len());
            if run.world().world().node_ids().any(|node| has_turn(run.world(), node)) {
                return None;
            }
            let order = name_order(&run);
            run.play_out_within(MOST_PLAYED);
            (run, Some(order))
        }
        _ => return None,
    };
    Some(JudgedTry { is_won: goal.is_met_by(&run), made, order })
}

/// Writes [`JudgedTry::order`].
fn name_order(run: &Timeline) -> String {
    let turns = Vec::from_iter((1..=run.len()).filter_map(|step| {
        let record = run.record(step).filter(|record| {
            record.fired.as_ref().is_some_and(|timer| timer.name == next_statement().name)
        })?;
        let statement = record.sent.first()?.text.trim_start_matches("BEGIN;");
        Some((record.node?, statement.split_whitespace().next()?.to_owned()))
    }));
    let names = run.world().names();
    let stretches = turns.chunk_by(|one, next| one.0 == next.0).map(|turns| {
        let statements = Vec::from_iter(turns.iter().map(|(_, statement)| statement.as_str()));
        format!("{} {}", names[turns[0].0.index()], statements.join(", "))
    });
    Vec::from_iter(stretches).join(" → ")
}

/// One goal in one class.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub(super) struct ClassTries {
    #[serde(rename = "title")]
    title: Bilingual,
    #[serde(rename = "task")]
    task: Bilingual,
    /// The goal's slide on the projector, or `None` if the projector shows something else.
    #[serde(rename = "slide")]
    pub(super) slide: Option<GoalSlide>,
    /// Each device's different tries, up to its first win.
    #[serde(rename = "tries")]
    tries: BTreeMap<String, Vec<JudgedTry>>,
}

impl ClassTries {
    pub(super) fn of(shown: &Shown) -> ClassTries {
        ClassTries { title: shown.title.clone(), task: shown.asks.clone(), ..ClassTries::default() }
    }

    pub(super) fn has_won(&self, device: &str) -> bool {
        self.tries.get(device).is_some_and(|own| own.iter().any(|tried| tried.is_won))
    }

    /// Counts a try once, however often it is sent.
    pub(super) fn add(&mut self, device: &str, tried: JudgedTry) {
        let has_won = self.has_won(device);
        let own = self.tries.entry(device.into()).or_default();
        if !has_won && !own.contains(&tried) && (tried.is_won || own.len() < MOST_MISSES) {
            own.push(tried);
        }
    }

    /// Returns the goal's row in the results.
    pub(super) fn tally(&self, id: &str) -> Tally {
        let mut votes = vec![0; RESULTS.len()];
        for own in self.tries.values() {
            votes[own.iter().position(|tried| tried.is_won).map_or(2, |misses| misses.min(1))] += 1;
        }
        Tally {
            question: id.into(),
            title: self.title.clone(),
            asks: self.task.clone(),
            choices: RESULTS.map(|text| Bilingual::of(|lang| text.say(lang).into())).into(),
            truth: vec![0, 1],
            votes,
            ..Tally::default()
        }
    }

    pub(super) fn counts(&self) -> GoalCounts {
        let all = || self.tries.values().flatten();
        let first = || self.tries.values().filter_map(|own| own.first());
        let mark = |tried: &JudgedTry| GoalTry {
            spot: if let GoalMove::Fault(spot) = tried.made { Some(spot) } else { None },
            is_won: tried.is_won,
        };
        let wins = commonest_first(all().filter(|tried| tried.is_won).map(|tried| &tried.made));
        GoalCounts {
            tries: all().count(),
            first_tries: first().map(mark).collect(),
            orders: list_orders(first()),
            winner: wins.first().map(|&(made, _)| made.clone()),
        }
    }
}

/// Writes a line for each of the commonest orders, and one for all others.
fn list_orders<'t>(tries: impl Iterator<Item = &'t JudgedTry>) -> Vec<Bilingual> {
    let groups =
        commonest_first(tries.filter_map(|tried| Some((tried.order.as_ref()?, tried.is_won))));
    let line = |lang, count: usize, name: &str| fill(GROUP.say(lang), &[&count.to_string(), name]);
    let others: usize = groups.iter().skip(MOST_ORDERS).map(|(_, count)| count).sum();
    let named = groups.iter().take(MOST_ORDERS).map(|&((order, is_won), count)| {
        Bilingual::of(|lang| {
            format!("{} {}", if is_won { '✓' } else { '✗' }, line(lang, count, order))
        })
    });
    named
        .chain(
            (others > 0).then(|| Bilingual::of(|lang| line(lang, others, OTHER_ORDERS.say(lang)))),
        )
        .collect()
}

fn commonest_first<T: PartialEq>(items: impl Iterator<Item = T>) -> Vec<(T, usize)> {
    let mut groups: Vec<(T, usize)> = Vec::new();
    for item in items {
        match groups.iter_mut().find(|(known, _)| *known == item) {
            Some((_, count)) => *count += 1,
            None => groups.push((item, 1)),
        }
    }
    groups.sort_by_key(|(_, count)| Reverse(*count));
    groups
}
