//! Raft from given logs: the figures of the paper, what is refused, and how people type logs.

use faultline_arenas::Role;
use faultline_arenas::card::Item;
use faultline_arenas::settings::TypedLog;
use faultline_engine::script::Script;
use faultline_engine::words::{Lang, narrate};
use faultline_engine::{Timeline, Until};
use faultline_kernel::Span;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;

use crate::common::as_expected;
use crate::common::command::{run, stdout};

/// Parses all runs of a built-in script.
fn runs(id: &str) -> Vec<Script> {
    let text = faultline_lessons::scripts::find(id).unwrap().text;
    let (first, later) = Script::parse_with_sequels(text).unwrap();
    [vec![first], later].concat()
}

/// Writes each replica's log as its terms, with a `!` after each entry that it knows to be committed.
fn logs(run: &Timeline) -> Vec<String> {
    let log = |replica| match &run.world().card(replica).unwrap().disk[0] {
        Item::Log(cells) => String::from_iter(cells.iter().map(|cell| {
            format!("{}{}", cell.term.unwrap().1, if cell.is_committed { "!" } else { "" })
        })),
        other => panic!("{other:?} is no log"),
    };
    run.world().nodes_as(Role::Replica).into_iter().map(log).collect()
}

fn sentences(run: &Timeline) -> Vec<String> {
    let names = narrate::spoken_names(Lang::En, run.world());
    let events = run.index().events().iter();
    events.map(|(_, event)| narrate::event_sentence(Lang::En, &names, event)).collect()
}

fn refusal(lines: &str) -> String {
    Script::parse(&format!("run agree/raft\n{lines}")).unwrap_err().to_string()
}

#[test]
fn in_figure_7_exactly_a_c_and_d_can_win_whatever_the_latencies() {
    for (seed, pre_vote) in [("least", "off"), ("1", "off"), ("2", "off"), ("3", "on")] {
        let mut setup = runs("figure-7").remove(0).setup;
        setup.seed = seed.parse().unwrap();
        setup.settings.set("pre-vote", pre_vote).unwrap();
        let start = Script::new(setup, Vec::new(), Vec::new());
        let winners = ('b'..='g').filter_map(|letter| {
            let stands = format!("{start}fire replica-{letter} election-timeout\nplay 250ms");
            let told = sentences(&Script::parse(&stands).unwrap().play().timeline);
            told.iter()
                .find_map(|told| told.strip_suffix(" is the leader of term 9."))
                .map(String::from)
        });
        assert_eq!(Vec::from_iter(winners), ["(a)", "(c)", "(d)"], "seed {seed}");
    }
}

#[test]
fn each_vote_says_why_it_is_given_or_refused() {
    let told = sentences(&runs("figure-7")[4].play().timeline);
    assert_eq!(
        told,
        [
            "(e) stands for election in term 9.",
            "(a) refuses (e), whose last term is earlier (4 < 6).",
            "(b) votes for (e), whose log also ends in term 4 and is no shorter (7 ≥ 4).",
            "(c) refuses (e), whose last term is earlier (4 < 6).",
            "(d) refuses (e), whose last term is earlier (4 < 7).",
            "(f) votes for (e), whose last term is later (4 > 3).",
        ]
    );
    let shorter = "(c) refuses (a), whose log also ends in term 6 but is shorter (9 < 11).";
    assert!(sentences(&runs("figure-7")[0].play().timeline).contains(&shorter.into()));
    let has_voted = "S3 refuses S1, having already voted in term 3.";
    assert!(sentences(&runs("figure-8")[0].play().timeline).contains(&has_voted.into()));
}

#[test]
fn figure_8_plays_both_endings_with_the_logs_of_the_paper() {
    let played = runs("figure-8").into_iter().map(|script| script.play().timeline);
    let [c, d, mut e] = Vec::from_iter(played).try_into().ok().unwrap();
    assert_eq!(logs(&c), ["124", "12", "12", "1", "13"]);
    let mut start_of_d = d.clone();
    start_of_d.seek(0);
    assert_eq!(logs(&start_of_d), logs(&c));
    assert_eq!(logs(&d), ["13"; 5]);
    assert!(d.broken().is_empty());

    assert_eq!(logs(&e), ["124", "124", "124", "1", "13"]);
    e.play(Until::For(Span::s(2))).unwrap();
    assert!(!sentences(&e).iter().any(|told| told.starts_with("S5 is the leader")));
    assert!(logs(&e)[1..].iter().all(|log| log.starts_with("1!2!4!")), "{:?}", logs(&e));
}

#[test]
fn given_entries_carry_no_money_and_break_no_law_when_they_are_overwritten() {
    as_expected(
        "run agree/raft
         set snapshots with-sessions
         log replica-a 1 1 4
         log replica-b 1 1 2 2 2
         down replica-c
         at 0s submit deposit 1
         at 1s restart replica-c
         play until quiet
         expect replica-b overwrites 1 time
         expect replica-c credits 1 time
         expect balance alice 100.00
         expect replicas_never_disagree holds
         expect every_deposit_is_settled holds",
    );
}

#[test]
fn committing_a_given_entry_by_count_breaks_a_law_and_is_named() {
    let challenge = faultline_lessons::find("figure-8").unwrap().closing().unwrap();
    let run = challenge.solution.play().timeline;
    let guilty = faultline_lessons::mistakes::diagnose_verdict(&run);
    let names = Vec::from_iter(guilty.iter().map(|guilty| guilty.mistake.name().en));
    assert_eq!(names, ["committing an entry of an earlier term"]);
}

#[test]
fn logs_that_raft_cannot_leave_behind_are_refused_with_the_reason() {
    for (lines, reason) in [
        ("log replica-a 1 3 2", "line 2, columns 15-19: term 2 at index 3 follows term 3"),
        (
            "log replica-a 1 1 3\nlog replica-c 1 2 3",
            "both replica-a and replica-c have term 3 at index 3, but differ at index 2",
        ),
        (
            "log replica-b 1 4\nterm 3",
            "line 3, column 6: the current term cannot be 3, because replica-b has an entry of term 4",
        ),
        (
            "log replica-a 1 2\nlog replica-b 1 1 2",
            "term 2 begins at index 2 in replica-a and at index 3 in replica-b",
        ),
        ("log replica-a 1 x", "“x” is not a term"),
        ("log replica-a 1 0", "“0” is not a term"),
        ("term 100", "“100” is not a term; write whole numbers from 1 to 99"),
        ("log replica-a 111111111111111111111", "has 21 entries, and the limit is 20"),
        ("log replica-a 1\nlog replica-a 2", "line 2"),
        ("down replica-d", "add replicas with 'set replicas'"),
        ("down phone", "there is no replica 'phone'"),
        ("term", "the line is incomplete"),
        ("then run agree/paxos\nterm 3", "only Raft can start from given logs"),
    ] {
        assert!(refusal(lines).contains(reason), "{}", refusal(lines));
    }
}

#[test]
fn a_smaller_cluster_and_another_protocol_leave_logs_behind() {
    let mut setup = runs("figure-7").remove(0).setup;
    let paxos = faultline_engine::catalog::find("agree", "paxos").unwrap();
    assert!(setup.under(paxos).settings.logs().is_empty());
    assert_eq!(setup.under(setup.entry), setup);
    setup.settings.set("replicas", "3").unwrap();
    let printed = Script::new(setup.clone(), Vec::new(), Vec::new()).to_string();
    assert_eq!(Script::parse(&printed).unwrap().setup, setup);
}

#[test]
fn the_command_line_opens_a_figure_by_its_name_and_does_not_blame_pre_vote() {
    for name in ["Figure 8", "fig. 8", "图 8"] {
        assert_eq!(run(&["run", name]), run(&["run", "figure-8"]), "{name}");
    }
    let searched = run(&["explore", "--from", "figure-8", "--faults", "0"]);
    assert_eq!(searched.status.code(), Some(0));
    assert!(!stdout(&searched).contains("mistake"), "{}", stdout(&searched));
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 64, rng_seed: RngSeed::Fixed(7), ..Default::default() })]

    #[test]
    fn a_log_reads_the_same_however_it_is_typed_and_printed(
        mut terms in vec(1..=12u32, 0..=20),
        gap in select(vec![" ", "\t", ",", ", ", "，", "、", " | ", "\u{3000}", ""]),
        (open, close) in select(vec![("", ""), ("[", "]"), (" ", ",")]),
        is_wide: bool,
    ) {
        terms.sort_unstable();
        let needs_comma = terms.last() >= Some(&10) && (gap.is_empty() || terms.len() == 1);
        let (gap, close) = if needs_comma { (",", ",") } else { (gap, close) };
        prop_assume!(!(gap.is_empty() && terms.len() == 2 && close == ","));
        let text = [open, &Vec::from_iter(terms.iter().map(u32::to_string)).join(gap), close].concat();
        let widen = |sign: char| char::from_u32(u32::from(sign) + 0xfee0).filter(|_| is_wide && sign.is_ascii_digit());
        let text = String::from_iter(text.chars().map(|sign| widen(sign).unwrap_or(sign)));
        let script = Script::parse(&format!("run agree/raft\nlog replica-b {text} # a comment")).unwrap();
        prop_assert_eq!(&script.setup.settings.logs().of(1).terms, &terms);
        prop_assert_eq!(Script::parse(&script.to_string()).unwrap().setup, script.setup);
    }

    #[test]
    fn any_text_is_read_or_refused_without_a_panic(terms in "[0-9０-９ ,，x.#\\[\\]+-]{0,30}|\\PC{0,30}") {
        let _ = Script::parse(&format!("run agree/raft\nlog replica-a {terms}\nterm {terms}\ndown {terms}"));
        if let Ok(log) = (TypedLog { terms, is_down: false }).read() {
            prop_assert_eq!(log.typed().read(), Ok(log));
        }
    }
}
