//! Defines a small two-phase commit whose banks abort when the decision is late, and lets the search split a transfer.
//! Then makes them ask again instead, and searches once more. A second switch lets them vote before they save.
//!
//! Run it with `cargo run --example own_commit`.

use std::collections::BTreeSet;

use faultline::catalog::Setup;
use faultline::engine::Script;
use faultline::engine::explore::{Bounds, Outcome, Question, at_the_start, explore};
use faultline::kernel::{Dated, NodeId, Rule, Span};
use faultline::ledger::{Account, Law, Score};
use faultline::protocols::actor::{Actor, Cx, Message, Seen};
use faultline::protocols::commit::database::{
    self, AccountLock, Database, Decision, InDoubtFor, Transaction,
};
use faultline::protocols::commit::wire::Request;
use faultline::protocols::commit::{self, Nodes, SERVICE, TRANSFER, Workload};
use faultline::protocols::settings::{Choice, Knobs, Switch};
use faultline::protocols::wording::{MessageWords, Worded};
use faultline::protocols::{Entry, Never};
use faultline::text::Text;

static OWN_COMMIT: Entry = Entry {
    arena: &commit::ARENA,
    id: "own",
    gloss: Text::new("The banks vote, and a coordinator decides.", "银行投票，协调者作出决定。"),
    knobs: Knobs { switches: &[IN_DOUBT, VOTE], quantities: &[] },
    sources: &[],
    open: |settings| {
        let workload = Workload::of(settings);
        let aborts_alone = settings.is_at(&IN_DOUBT, "aborts");
        let votes_first = settings.is_at(&VOTE, "before-saving");
        let bank = |customer| VotingBank { workload, customer, aborts_alone, votes_first };
        Nodes::new(workload, |_| Coordinator { workload }, bank).open(settings, &commit::LAWS)
    },
};

const IN_DOUBT: Switch = Switch {
    name: "in-doubt",
    title: Text::new("A bank in doubt", "未决的银行"),
    gloss: Text::new("What it does when the decision is late.", "迟迟等不到决定时怎么办。"),
    values: &[
        Choice {
            name: "asks",
            title: Text::new("asks again", "再次询问"),
            gloss: Text::new("It keeps its promise.", "信守承诺。"),
            is_mistake: false,
        },
        Choice {
            name: "aborts",
            title: Text::new("aborts", "中止"),
            gloss: Text::new("It frees the account.", "释放账户。"),
            is_mistake: true,
        },
    ],
};

const VOTE: Switch = Switch {
    name: "vote",
    title: Text::new("A bank votes", "银行投票的时机"),
    gloss: Text::new("The order of its vote and its promise.", "投票与承诺落盘的先后。"),
    values: &[
        Choice {
            name: "after-saving",
            title: Text::new("after saving", "落盘之后"),
            gloss: Text::new("Its promise survives a crash.", "崩溃后承诺仍在。"),
            is_mistake: false,
        },
        Choice {
            name: "before-saving",
            title: Text::new("before saving", "落盘之前"),
            gloss: Text::new("A crash can erase its promise.", "崩溃可能让承诺丢失。"),
            is_mistake: true,
        },
    ],
};

/// The only transaction. A repeated request goes on with it.
const TXN: Transaction = Transaction { transfer: TRANSFER, epoch: 0 };
const PATIENCE: Span = Span::s(5);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum Packet {
    Prepare,
    Vote(bool),
    Decided(Decision),
}

impl Dated for Packet {}

impl Worded for Packet {
    fn words(&self) -> MessageWords {
        format!("{self:?}").into()
    }
}

struct Coordinator {
    workload: Workload,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct YesVotes(BTreeSet<NodeId>);

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct DecisionLog(Option<Decision>);

impl Dated for YesVotes {}
impl Dated for DecisionLog {}

impl Actor for Coordinator {
    type Memory = YesVotes;
    type Disk = DecisionLog;
    // The gateway repeats its request, and the banks their votes.
    type Timer = Never;

    fn new_disk(&self) -> DecisionLog {
        DecisionLog(None)
    }

    fn boot(&self, _: &mut Cx<Self>) -> YesVotes {
        YesVotes::default()
    }

    fn on_message(
        &self,
        YesVotes(yes): &mut YesVotes,
        from: NodeId,
        message: &Message,
        cx: &mut Cx<Self>,
    ) -> Rule {
        let decision = match (cx.disk().0, message.get(), message.get()) {
            (Some(decision), ..) => decision,
            (_, Some(Request::Transfer(_)), _) => {
                self.workload.banks().for_each(|bank| cx.send(bank, Packet::Prepare));
                return Rule("ask_for_votes");
            }
            (.., Some(Packet::Vote(false))) => Decision::Abort,
            (.., Some(Packet::Vote(true))) => {
                yes.insert(from);
                if yes.len() < self.workload.banks().count() {
                    return Rule("count_vote");
                }
                Decision::Commit
            }
            _ => return Rule("ignore"),
        };
        // The decision is on disk before anybody hears of it.
        cx.save(DecisionLog(Some(decision)));
        self.workload.banks().for_each(|bank| cx.send(bank, Packet::Decided(decision)));
        cx.send(self.workload.gateway_of(TRANSFER), decision.answer(TRANSFER));
        Rule("tell_decision")
    }
}

struct VotingBank {
    workload: Workload,
    customer: Account,
    aborts_alone: bool,
    votes_first: bool,
}

impl Actor for VotingBank {
    type Memory = ();
    type Disk = Database;
    type Timer = InDoubtFor;

    fn new_disk(&self) -> Database {
        Database::new(&self.customer)
    }

    fn boot(&self, cx: &mut Cx<Self>) {
        if cx.disk().in_doubt().is_some() {
            cx.set_timer(InDoubtFor, PATIENCE);
        }
    }

    fn on_message(&self, (): &mut (), _: NodeId, message: &Message, cx: &mut Cx<Self>) -> Rule {
        let is_in_doubt = cx.disk().in_doubt().is_some();
        let amount = self.workload.part(TRANSFER, cx.me());
        match message.get() {
            // The mistake: a crash after the vote leaves a bank that knows nothing of it.
            Some(Packet::Prepare) if self.votes_first && !is_in_doubt => {
                let rule = vote(cx.disk().outcome_of(TXN).is_none(), cx);
                AccountLock::recover(cx.disk()).promise(TXN, amount, true, cx);
                rule
            }
            Some(Packet::Prepare) => {
                let is_yes =
                    is_in_doubt || AccountLock::recover(cx.disk()).promise(TXN, amount, true, cx);
                vote(is_yes, cx)
            }
            Some(&Packet::Decided(decision)) if is_in_doubt => end(decision, cx),
            _ => Rule("ignore"),
        }
    }

    fn on_timer(&self, (): &mut (), _: InDoubtFor, cx: &mut Cx<Self>) -> Rule {
        // The mistake: the other bank may have committed.
        if self.aborts_alone { end(Decision::Abort, cx) } else { vote(true, cx) }
    }

    /// Shows the laws what is promised and booked.
    fn report(&self, node: &Seen<'_, Self>, score: &mut Score) {
        node.disk.report(node.id, self.workload, &self.customer, score);
    }
}

fn vote(is_yes: bool, cx: &mut Cx<VotingBank>) -> Rule {
    cx.send(SERVICE, Packet::Vote(is_yes));
    if is_yes {
        cx.set_timer(InDoubtFor, PATIENCE);
    }
    Rule("vote")
}

fn end(decision: Decision, cx: &mut Cx<VotingBank>) -> Rule {
    database::end(TXN, decision, true, cx);
    cx.cancel_timer(InDoubtFor);
    Rule("end")
}

/// Searches all runs with at most one fault, and returns one in which only one bank commits.
fn find_split_transfer(switch: &Switch, value: &str) -> Option<Script> {
    let mut setup = Setup::of(&OWN_COMMIT);
    setup.settings.set(switch.name, value).expect("the switch has this value");
    let question = Question::new(Bounds::timed(1), &[Law::A_TRANSFER_IS_ATOMIC]);
    let start = at_the_start(&setup, question.bounds.way);
    match explore(&start, &question).finish().outcome {
        Outcome::Broken(found) => {
            Some(found.script(&start, "Half a transfer").expect("it replays"))
        }
        Outcome::Holds => None,
        Outcome::Unfinished(why) => panic!("the search gave up: {why:?}"),
    }
}

fn main() {
    let text =
        find_split_transfer(&IN_DOUBT, "aborts").expect("a decision can be late").to_string();
    println!("{text}");

    let replay = Script::parse_with(&text, &[&OWN_COMMIT]).expect("a valid script").play();
    assert_eq!((replay.error, replay.unmet), (None, Vec::new()));
    println!(
        "# Replayed: one bank commits and the other aborts, in {} steps.",
        replay.timeline.len()
    );

    assert_eq!(find_split_transfer(&IN_DOUBT, "asks"), None);
    println!("# If banks wait for the decision, no run with one fault splits the transfer.");
}

#[test]
fn the_search_splits_a_transfer_unless_banks_wait_for_the_decision() {
    main();
}

#[test]
fn one_crash_splits_a_transfer_if_a_bank_votes_before_it_saves() {
    let text = find_split_transfer(&VOTE, "before-saving").expect("a bank can forget").to_string();
    let crash = text.lines().find(|line| line.contains("crash bank-")).expect(&text);
    assert!(crash.ends_with(" saving"), "{text}");
    let replay = Script::parse_with(&text, &[&OWN_COMMIT]).expect("a valid script").play();
    assert_eq!((replay.error, replay.unmet), (None, Vec::new()));
}

#[test]
fn the_search_without_clocks_finds_that_crash_too() {
    let bounds = Bounds::asynchronous(0).with(faultline::engine::explore::Fault::Crash, 1);
    let question = Question::new(bounds, &[Law::A_TRANSFER_IS_ATOMIC]);
    for (vote, holds) in [("before-saving", false), ("after-saving", true)] {
        let mut setup = Setup::of(&OWN_COMMIT);
        setup.settings.set(VOTE.name, vote).expect("the switch has this value");
        let answer = explore(&at_the_start(&setup, question.bounds.way), &question).finish();
        assert_eq!(answer.outcome == Outcome::Holds, holds, "{vote}");
    }
}
