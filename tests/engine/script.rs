//! Reads, prints and plays scripts. `script_properties` does so with random ones.

use faultline_arenas::ledger::Verdict;
use faultline_engine::catalog::{self, Setup};
use faultline_engine::script::{
    ErrorKind, Found, MOST_BYTES, MOST_LINES, Name, Script, Section, Vocabulary,
};
use faultline_engine::{Instruction, Move, MoveError, PlayError, Until};
use faultline_kernel::text::Lang;
use faultline_kernel::{Action, NodeId, Refusal, Span};
use faultline_lessons::scripts::BUILT_IN;
use faultline_tiers::sweep;

const EVERY_LINE: &str = include_str!("../data/every_line.script");

fn parse(text: &str) -> Script {
    Script::parse(text).unwrap_or_else(|errors| panic!("{errors}\n{text}"))
}

/// Every error in a text, with its line.
fn mistakes(text: &str) -> Vec<(u32, ErrorKind)> {
    let errors = Script::parse(text).expect_err("the text has mistakes").0;
    errors.into_iter().map(|error| (error.line, error.kind)).collect()
}

fn message(text: &str) -> String {
    Script::parse(text).expect_err("the text has a mistake").to_string()
}

#[test]
fn every_line_is_read_and_printed() {
    let script = parse(EVERY_LINE);
    let printed = script.to_string();
    assert_eq!(parse(&printed), script);
    assert_eq!(printed, EVERY_LINE.replace("2m", "120s").replace("1.5s", "1500ms"));
}

#[test]
fn comments_and_blanks_say_nothing() {
    let bare = parse("run lock/none\nat 0s submit order 42\nplay until quiet\n");
    let text = "\u{feff}# A\r\n\trun  lock/none # B\r\n\r\nat 0s submit  order 42 #C\r\nplay until quiet #";
    assert_eq!(parse(text), bare);
}

/// Phones, spreadsheets, word processors and Chinese keyboards write the same in other characters.
#[test]
fn what_can_only_mean_one_thing_is_read_so() {
    let bare = parse(
        "title Who pays?\nrun lock/redis\nset fencing off\nset lease 30s\nat 0s submit order 42\n\
         when worker-a acquires pause worker-a 40s\nwhen bank charges #2 drop worker-a -> bank\nplay until quiet\n\
         expect an_order_is_charged_once broken\n",
    );
    for text in [
        "Title Who pays?\rRun lock/redis\rset fencing=off\rset lease: 30 s\rAt 0s submit order 42\r\
         when Worker-A acquires, pause worker-a for 40s# asleep\rwhen bank charges#2 drop worker-a->bank\r\
         play until quiet.\rexpect an-order-is-charged-once: broken\r",
        "title：Who pays?\nrun　lock／redis\nset fencing：off\nset lease ３０秒\nat ０s submit order ４２；\n\
         when worker-a acquires pause worker-a ４０ｓ＃睡着了\nwhen bank charges ＃２ drop worker-a → bank\n\
         play until quiet。\nexpect an_order_is_charged_once，broken\n",
        "TITLE: Who pays?\nRUN: “lock/redis”\nset\u{a0}fencing\t'off'\nset lease = 30 seconds\n\
         at 0 sec submit order 42\nwhen worker‑a acquires: pause worker-a by 40sec\n\
         when bank charges #2 drop worker-a —> bank\nplay until quiet;\nexpect an_order_is_charged_once = broken\n",
    ] {
        assert_eq!(parse(text), bare, "{text}");
    }
}

#[test]
fn texts_stay_as_typed() {
    let text = "title: “Run” = A:B,  c → d # 1\ntask Who’s up, ‘Alice’?\nrun lock/none\nat 0s submit order 42\n\
                ask charges： “How often” for 3 s, or → 2?\nask charges For 3 days?\nplay until quiet\n";
    let script = parse(text);
    assert_eq!(script.title.own, "“Run” = A:B,  c → d # 1");
    assert_eq!(script.task.text, ["Who’s up, ‘Alice’?".into()]);
    let asked = script.task.parts.iter().filter_map(|part| part.question.as_ref());
    let asked: Vec<&str> = asked.map(|it| it.text.own.as_str()).collect();
    assert_eq!(asked, ["“How often” for 3 s, or → 2?", "For 3 days?"]);
}

/// Columns count what was typed, not what it was read as.
#[test]
fn a_mistake_points_at_the_characters_that_were_typed() {
    for (line, place) in [
        ("set　fencing：offf", "line 2, columns 13-16: "),
        ("when “worker-a” acquires pause wörker for 40 s", "line 2, columns 32-37: "),
        ("at 0s drop worker-a→bnk", "line 2, columns 21-23: "),
        ("at 0s pause worker-a for 40 s 2", "line 2, column 31: "),
        ("at 1,5s submit order 42", "line 2, columns 4-7: "),
    ] {
        let said = message(&format!("run lock/redis\r\n{line}\r\n"));
        assert!(said.starts_with(place), "{said}");
    }
}

#[test]
fn built_in_scripts_come_out_as_they_expect() {
    for built_in in sweep(BUILT_IN) {
        let script = parse(built_in.text);
        let entry = script.setup.entry;
        assert_eq!(
            format!("{}/{}", entry.arena.id, entry.id),
            built_in.protocol,
            "{}",
            built_in.id
        );
        let performance = script.play();
        assert_eq!(performance.error, None, "{}", built_in.id);
        assert_eq!(performance.unmet, [], "{}", built_in.id);
    }
}

#[test]
fn names_fit_into_scripts() {
    for entry in catalog::all() {
        let words = Vocabulary::of(&Setup::of(entry));
        for name in &words.nodes {
            let is_plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
            assert!(name.chars().all(is_plain), "{name} of {}", entry.id);
        }
        let mut commands = words.commands.clone();
        commands.sort();
        commands.dedup();
        assert_eq!(commands.len(), words.commands.len(), "commands of {} are unique", entry.id);
    }
}

#[test]
fn every_timer_can_be_named() {
    for built_in in sweep(BUILT_IN) {
        let script = parse(built_in.text);
        let (run, words) = (script.play().timeline, Vocabulary::of(&script.setup));
        let records = (1..=run.len()).filter_map(|step| run.record(step));
        let fired = records.filter_map(|record| Some((record.node?, record.fired.clone()?)));
        for (node, timer) in fired {
            let line = words.say(&Instruction::Fire { node, timer: timer.to_string() });
            let text = format!("run {}\n{line}\n", built_in.protocol);
            let again = Script::parse_in(&text, &script.setup).expect("the timer has a name");
            assert_eq!(again.to_string().lines().last(), Some(line.as_str()));
        }
    }
}

#[test]
fn an_unknown_name_lists_the_names_and_the_nearest() {
    assert_eq!(
        message("run lock/none\ncrash workr-a\n"),
        "line 2, columns 7-13: there is no node 'workr-a'. Did you mean 'worker-a'? \
         The nodes are: gateway, worker-a, worker-b, bank"
    );
    for (line, name) in [
        ("run lock/nun", Name::Protocol),
        ("run lock/none\nset fencing off", Name::Setting),
        ("run lock/none\nwhen worker-a sings pause worker-a", Name::Verb),
        ("run lock/none\nexpect an_order_is_eaten holds", Name::Law),
        ("run lock/none\nexpect order 43 charged 1 time", Name::Order),
        ("run lock/none\nexpect balance bob 1.00", Name::Account),
        ("run lock/none\nsubmit order 43", Name::Instruction),
        ("run lock/none\nfrobnicate", Name::Instruction),
    ] {
        let found = mistakes(line);
        let [(_, ErrorKind::Unknown { name: found, known, .. })] = &found[..] else {
            panic!("{line}: {found:?}");
        };
        assert_eq!(*found, name, "{line}");
        assert!(!known.is_empty(), "{line}");
    }
}

#[test]
fn several_mistakes_are_named_at_once() {
    let text = "run lock/none\nset work 1s\nset work 2s\nset workers 9\nat -1s submit order 42\n\
                play\nat 0s crash bank\nwhen bank charges crash bank 1s 2s\npause worker-a -3s\n";
    let found = mistakes(text);
    let lines: Vec<u32> = found.iter().map(|(line, _)| *line).collect();
    assert_eq!(lines, [3, 4, 5, 6, 8, 9]);
    assert!(matches!(found[0].1, ErrorKind::Repeated { first: 2, .. }));
    assert!(matches!(found[1].1, ErrorKind::Setting(_)));
    assert!(matches!(found[2].1, ErrorKind::Time(_)));
    assert!(matches!(found[4].1, ErrorKind::Extra { .. }));
}

#[test]
fn parts_keep_their_order() {
    let found = mistakes(
        "run lock/none\nplay 1s\nat 0s crash bank\nset work 1s\nrun lock/none\nexpect bank charges\nplay 1s\n",
    );
    let parts: Vec<(u32, Section)> = found
        .iter()
        .map(|(line, kind)| match kind {
            ErrorKind::Misplaced { section, .. } => (*line, *section),
            other => panic!("{other:?}"),
        })
        .collect();
    assert_eq!(
        parts,
        [(3, Section::Rules), (4, Section::Settings), (5, Section::Run), (7, Section::Moves)]
    );
    for text in ["", "# nothing\n", "play 1s\n", "set work 1s\nrun lock/none\n", "title X\n"] {
        assert!(matches!(mistakes(text)[..], [(_, ErrorKind::NoRun)]), "{text}");
    }
}

#[test]
fn a_text_that_is_too_large_is_refused() {
    let text = format!("run lock/none\n#{}", "x".repeat(MOST_BYTES));
    assert!(matches!(mistakes(&text)[..], [(1, ErrorKind::TooLarge { .. })]));
    let lines = |count| format!("run lock/none\n{}", "play 1s\n".repeat(count - 1));
    assert_eq!(parse(&lines(MOST_LINES)).moves.len(), MOST_LINES - 1);
    assert!(matches!(mistakes(&lines(MOST_LINES + 1))[..], [(_, ErrorKind::TooManyLines)]));
}

#[test]
fn a_move_that_cannot_be_made_names_its_line_and_a_way_out() {
    let text = "run lock/none\nat 0s submit order 42\n\nplay 1 step\ndrop worker-a -> bank\n";
    let performance = parse(text).play();
    let halt = performance.error.expect("nothing is on that link");
    assert_eq!((halt.line, halt.number), (5, 1));
    assert!(matches!(halt.why, MoveError::Refused(Refusal::NotInFlight(_))));
    assert_eq!(halt.instead, ["drop gateway -> worker-a"]);
    assert_eq!(performance.timeline.len(), 1);
}

#[test]
fn expectations_are_judged_over_the_run() {
    let text = "run lock/none\nset ask-again 1s\nat 0s submit order 42\nplay until quiet\n\
                expect at_most_one_holder holds\nexpect bank charges 3 times\n\
                expect balance alice 300.00\nexpect fingerprint 0123456789abcdef\n\
                expect every_order_is_settled holds\nexpect order 42 charged 1 time\n";
    let unmet = parse(text).play().unmet;
    let lines: Vec<u32> = unmet.iter().map(|one| one.line).collect();
    assert_eq!(lines, [5, 6, 8, 10]);
    let Found::Law(report) = &unmet[0].found else { panic!("{:?}", unmet[0]) };
    assert_eq!((report.verdict, report.broken_at), (Verdict::Broken, Some(6)));
    assert_eq!(unmet[1].found, Found::Times(2));
}

#[test]
fn a_rule_that_cannot_be_followed_ends_no_run() {
    let text = "run lock/none\nat 5s resume worker-a\nplay until quiet\nplay 7s\n";
    let performance = parse(text).play();
    assert_eq!(performance.error, None);
    assert_eq!(performance.timeline.index().misfires().len(), 1);
    assert_eq!(performance.timeline.now(), Span::s(12));
}

#[test]
fn a_run_by_hand_is_a_script() {
    let mut timeline = parse("run lock/none\nset ask-again 1s\nat 0s submit order 42\n").timeline();
    timeline.play(Until::Steps(4)).expect("the order goes its way");
    let fire = Instruction::Fire { node: NodeId(1), timer: "work".into() };
    timeline.give(Span::ms(3), &fire, None).expect("the worker works");
    let pause = Instruction::Do(Action::Pause(NodeId(1)));
    timeline.give(Span::ZERO, &pause, Some(Span::s(3))).expect("it is up");
    timeline.play(Until::Quiet).expect("it ends");
    let script = Script::of(&timeline, " By\nhand ");
    assert_eq!(script.title.own, "By hand");
    let text = script.to_string();
    assert!(text.contains("+3ms fire worker-a work\npause worker-a 3s\n"), "{text}");
    assert_eq!(parse(&text), script);
    assert!(script.moves.iter().all(|one| one.line > 0));
    assert_eq!(script.play().timeline.fingerprint(), timeline.fingerprint());
    timeline.seek(5);
    let half = Script::of(&timeline, "").play().timeline;
    assert_eq!((half.len(), half.fingerprint()), (5, timeline.fingerprint()));
}

#[test]
fn a_script_can_be_read_for_another_setup() {
    let text = "run lock/none\ncrash bank\n";
    let mut setup = parse(text).setup;
    setup.settings.set("workers", "3").expect("there is room for three");
    let script = Script::parse_in(text, &setup).expect("the names are there too");
    let crash = Instruction::Do(Action::Crash { node: NodeId(4), keep: 0 });
    let Move::Give { instruction, .. } = &script.moves[0].what else { panic!("a move by hand") };
    assert_eq!(*instruction, crash);
}

#[test]
fn delays_without_end_do_not_overflow() {
    let delays = "delay gateway -> worker-a 3600000s\n".repeat(6_000);
    let text = format!(
        "run lock/none\nat 0s submit order 42\nplay 1 step\nskew gateway 100\n\
         skew worker-b 10000\n{delays}play until quiet\n"
    );
    assert_eq!(parse(&text).play().error, None);
}

#[test]
#[ignore = "thorough"]
fn a_flood_ends_the_run_early() {
    let text = "run lock/none\nset ask-again 100ms\nset bank-timeout 100ms\n\
                at 0s submit order 42\nplay until worker-a acquires\nplay 1s\npause bank\n\
                play 3600s\n";
    let performance = parse(text).play();
    let halt = performance.error.expect("the worker never stops to ask");
    assert_eq!((halt.line, halt.why), (8, MoveError::Play(PlayError::TooManyMessages)));
}

/// Two workers take the lock from each other for ever, each time with a newer token.
#[test]
#[ignore = "thorough"]
fn a_run_without_an_end_is_stopped_early_and_says_what_to_write() {
    let script = "run lock/file\nset mode truncate\nset ask-again 1s\nat 0s submit order 42\nplay until quiet\n";
    let performance = parse(script).play();
    let halt = performance.error.expect("it never ends");
    assert_eq!((halt.line, halt.why), (5, MoveError::Play(PlayError::NeverQuiet)));
    assert_eq!(halt.instead, ["play 60s"]);
    assert_eq!(performance.timeline.len(), 10_000);
    assert_eq!(parse(&script.replace("until quiet", "60s")).play().error, None);
}

const LESSON: &str = "title The lock\nzh 锁\nteaser Two pay.\n\nrun lock/redis\nset fencing off\n\
    challenge an-order-is-charged-once\n\nat 0s submit order 42\nwhen worker-a acquires pause worker-a 40s\n\nsay\n    \
    The gateway hands the order\n    to a worker.\n\n    A second paragraph.\nzh\n    网关把订单交给\n    一个 worker，\n    再等。\n\
    note Ask who has seen this.\n\nask What would you do?\nzh 怎么办？\nchoice Wait\nzh 等\nright Use a token\n\n\
    play until bank charges #2\nsay Alice pays twice.\nplay until quiet\n\n\
    cure set fencing on\nplay until quiet\nsay Alice pays once.\n\nexpect an_order_is_charged_once broken\n";

#[test]
fn a_lesson_is_a_script() {
    let script = Script::parse(LESSON).unwrap_or_else(|errors| panic!("{errors}"));
    assert_eq!(script.title.say(Lang::Zh), "锁");
    assert_eq!(script.task.teaser.say(Lang::Zh), "Two pay.", "no translation: as written");
    let [first, second, third] = &script.task.parts[..] else { panic!("{:?}", script.task.parts) };
    assert_eq!(first.text.own, "The gateway hands the order to a worker.\nA second paragraph.");
    assert_eq!(first.text.say(Lang::Zh), "网关把订单交给一个 worker，再等。");
    let choices = &first.question.as_ref().expect("it asks").choices;
    assert_eq!(choices.iter().map(|it| it.is_right).collect::<Vec<_>>(), [false, true]);
    assert_eq!(
        [first, second, third].map(|it| (it.cured, it.after)),
        [(false, 0), (false, 1), (true, 1)]
    );
    assert_eq!(Script::parse(&script.to_string()).as_ref(), Ok(&script), "{script}");
    assert!(script.play().unmet.is_empty());
    let cured = script.cured().expect("it has a cure").play();
    assert_eq!(cured.timeline.index().breaks(), []);
}

#[test]
fn a_lesson_under_another_setup_is_only_its_run() {
    let mut setup = Script::parse(LESSON).expect("it is valid").setup;
    setup.settings.set("fencing", "on").expect("it is a setting");
    let script = Script::parse_in(LESSON, &setup).expect("it is valid");
    assert_eq!((script.moves.len(), script.task.parts.len()), (1, 0));
    assert!(script.play().error.is_none(), "a second charge is not waited for");
}

#[test]
fn a_line_of_a_lesson_in_the_wrong_place_is_told() {
    for (line, said) in [
        ("choice Wait", "below a line that begins with 'ask'"),
        ("cure fencing on", "write what cures it"),
        ("cure set fencing on\nplay 1s\ncure set lease 1s", "below a line that begins with 'cure'"),
        ("say", "add its text"),
        ("zh 你好", "below a line that begins with 'say'"),
    ] {
        let error =
            Script::parse(&format!("run lock/redis\n{line}\n")).expect_err(line).to_string();
        assert!(error.contains(said), "{line}: {error}");
    }
}

const ONE_ORDER: &str = "\n\nat 0s submit order 42\n\nplay until quiet\n";

#[test]
fn a_step_that_was_put_in_changes_no_latency_if_the_draws_go_back() {
    let end = |text: String| Script::parse(&text).unwrap().play().timeline.now();
    let longer = ONE_ORDER.replace("play until", "play 2 steps\nelapse 0s\nplay until");
    let usual = end(format!("run lock/none{ONE_ORDER}"));
    assert_ne!(end(format!("run lock/none{longer}")), usual);
    assert_eq!(end(format!("run lock/none\nseed 1 4:3{longer}")), usual);
}

#[test]
fn draws_are_printed_as_they_are_read() {
    let text = format!("run lock/none\nseed 1 4:3 9:20{ONE_ORDER}");
    assert_eq!(Script::parse(&text).unwrap().to_string(), text);
    for wrong in ["4", "0:1", "4:0", "9:20 4:3", "4:x", "4:99999999999"] {
        assert!(Script::parse(&format!("run lock/none\nseed 1 {wrong}")).is_err(), "{wrong}");
    }
}
