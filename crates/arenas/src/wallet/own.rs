//! The wording for the user's own SQL. It names the calls and the `never` queries, and does not mention money.
//!
//! Scripts and JSON keep the arena's names, such as `submit payment 1`.

use std::sync::{Mutex, PoisonError};

use faultline_kernel::text::{Short, Text, fill};
use faultline_sql::Recipe;

use crate::Arena;
use crate::actor::World;
use crate::dialect::Dialect;
use crate::event::{Verb, verbs};
use crate::ledger::Law;
use crate::simulation::StepRecord;

pub static ARENA: Arena = Arena {
    payment: Text::new("Call {id}", "调用 {id}"),
    bars: Text::new(
        "A bar shows a call that has committed a change.",
        "横条表示已提交改动的调用。",
    ),
    ..super::ARENA
};

pub static DIALECT: Dialect = Dialect {
    verbs: &VERBS,
    request: Some(Text::new("call", "调用")),
    as_broken,
    ..Dialect::PLAIN
};

verbs! {
    SUBMITS "submits" "begins" "开始" ["payment"]
        "{who} begins the call" "{who}开始执行";
    PAYS "pays" "done" "完成" ["payment"]
        "{who} completes its call" "{who}完成了调用";
    DECLINES "declines" "declines" "拒绝" ["payment"]
        "{who} declines its call" "{who}拒绝了这次调用";
    FAILS "fails" "fails" "失败" ["payment"]
        "{who} ends its call with an error" "{who}执行出错，调用就此结束";
    RETRIES "retries" "begins again" "重新执行" ["payment"]
        "{who} does not know what became of its call, and begins again" "{who}不知道调用的结果，从头再执行一次";
    GIVES_UP "gives-up" "gives up" "不再重试" ["payment"]
        "{who} gives up on its call: a person has to look at it" "{who}放弃这次调用，需要人工处理";
}

const NEVER: Text = Text::new("Never: {}", "不允许：{}");
const FINDS: Text = Text::new("“{}” finds a row", "“{}”查到了行");

/// Tells whether a step begins a call of the user's own SQL.
pub fn begins_call(record: &StepRecord) -> bool {
    record.events.iter().any(|event| std::ptr::eq(event.verb, &SUBMITS))
}

/// Names the calls: `redeem(7)`. Calls with the same name also get their numbers: `buy() #2`.
pub fn call_names(recipe: &Recipe) -> Vec<String> {
    let title = |call| Short(recipe.title(call)).to_string();
    let mut names = Vec::new();
    for call in 0..recipe.calls() {
        let has_twin =
            (0..recipe.calls()).any(|other| other != call && title(other) == title(call));
        names.push(if has_twin { format!("{} #{}", title(call), call + 1) } else { title(call) });
    }
    names
}

/// Returns the laws `plain`, with the names of the recipe's `never` queries in the wording of their law.
pub(super) fn laws(plain: &[Law], recipe: &Recipe) -> &'static [Law] {
    static KEPT: Mutex<Vec<&'static [Law]>> = Mutex::new(Vec::new());
    let mut laws = plain.to_vec();
    if let [first, others @ ..] = recipe.nevers() {
        debug_assert_eq!(laws[0], Law::NO_NEVER_QUERY_FINDS_A_ROW);
        let names = others.iter().fold(first.name.clone(), |names, next| names + ", " + &next.name);
        laws[0].title = filled(NEVER, &names);
        if others.is_empty() {
            laws[0].breach = breach(&names);
        }
    }
    let words = |laws: &[Law]| (laws.len(), laws[0].title, laws[0].breach);
    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    kept.iter().copied().find(|known| words(known) == words(&laws)).unwrap_or_else(|| {
        kept.push(laws.leak());
        kept[kept.len() - 1]
    })
}

/// Says that the `never` query `name` finds a row. The queries of our own examples say what that means.
fn breach(name: &str) -> Text {
    match name {
        "overdraft" => Law::NO_WALLET_IS_OVERDRAWN.breach,
        "lost_update" => Text::new("update lost", "更新丢失"),
        _ => filled(FINDS, name),
    }
}

/// Rewords the breach of the `never` law to name the first query that finds a row.
fn as_broken(law: Law, world: &World) -> Law {
    match super::found(world).next() {
        Some(name) if law == Law::NO_NEVER_QUERY_FINDS_A_ROW => Law { breach: breach(name), ..law },
        _ => law,
    }
}

/// Fills in a name. A law's texts are static, so each distinct one is kept until the program ends.
fn filled(words: Text, name: &str) -> Text {
    static KEPT: Mutex<Vec<Text>> = Mutex::new(Vec::new());
    let name = Short(name).to_string();
    let english = fill(words.en, &[&name]);
    let mut kept = KEPT.lock().unwrap_or_else(PoisonError::into_inner);
    kept.iter().copied().find(|known| known.en == english).unwrap_or_else(|| {
        kept.push(Text::new(english.leak(), fill(words.zh, &[&name]).leak()));
        kept[kept.len() - 1]
    })
}
