use faultline_kernel::text::Lang;

use super::*;

const RUN: &str = "run lock/redis\nset fencing off\nat 0s submit order 42\nplay until quiet\n";

const FIX_IT: &str = "\
goal an_order_is_charged_once Alice pays once.
zh Alice 只付一次。
attack 1 pause crash of worker-a worker-b
attack set ask-again 5s
attack blocking
attack after 3
remains the-replica-did-not-know at_most_one_holder 2 crash
fix[longer-lease] Make the lease longer
zh 延长租约
with set lease 60s
answer broken
because A pause can outlast any lease.
fix Use etcd
with run lock/etcd
with set fencing on
";

fn read(lines: &str) -> FixableScript {
    FixableScript::parse(&format!("{RUN}{lines}")).unwrap_or_else(|errors| panic!("{errors}"))
}

#[test]
fn a_lesson_states_its_goal_its_attack_and_its_fixes() {
    let FixableScript { script, fix_it } = read(FIX_IT);
    let FixIt { goal, attack, remains, fixes, .. } = fix_it.unwrap();
    assert_eq!(
        (goal.law.name, goal.text.say(Lang::Zh)),
        ("an_order_is_charged_once", "Alice 只付一次。")
    );
    assert_eq!((attack.faults.most, attack.blocking, attack.after), (1, true, Some(3)));
    assert_eq!(attack.faults.kinds, [Fault::Pause, Fault::Crash]);
    assert_eq!(attack.faults.victims, ["worker-a", "worker-b"]);
    assert_eq!(attack.setup(&script.setup).settings.get("ask-again").unwrap().to_string(), "5s");
    assert_eq!(remains[0].faults.as_ref().unwrap().most, 2);
    assert_eq!((&*fixes[0].name, fixes[0].expected), ("longer-lease", Some(Expected::Broken)));
    assert_eq!((&*fixes[1].name, fixes[1].setup(&script.setup).entry.id), ("2", "etcd"));
}

#[test]
fn the_rest_of_the_script_means_the_same_wherever_fix_it_stands() {
    let lesson = [
        "say So.\n",
        "ask charges\nbecause Of the lock.\n",
        "cure set fencing on\n",
        "expect bank charges\n",
    ];
    let expected = FixableScript { fix_it: read(FIX_IT).fix_it, ..read(&lesson.concat()) };
    let other = Script::parse("run lock/none").unwrap().setup;
    for at in 0..=lesson.len() {
        let lines = [&lesson[..at].concat(), FIX_IT, &lesson[at..].concat()].concat();
        assert_eq!(read(&lines), expected);
        // This protocol has no lease to lengthen.
        assert_eq!(Script::parse_in(&format!("{RUN}{lines}"), &other).err(), None);
    }
}

#[test]
fn the_lines_may_be_typed_as_people_type() {
    let typed = FIX_IT
        .replace("goal an_order_is_charged_once", "Goal：an-order-is-charged-once:")
        .replace(
            "1 pause crash of worker-a worker-b",
            "１ fault: pauses or crashes of worker-a、worker-b。",
        )
        .replace("after 3", "after 3 steps # the lock is taken")
        .replace("fix[longer-lease] ", "Fix【Longer-Lease】")
        .replace("with set lease 60s", "    with set lease = 60 秒")
        .replace('\n', "\r\n");
    assert_eq!(read(&typed), read(FIX_IT));
}

#[test]
fn the_attack_may_name_nodes_that_only_a_fix_or_its_own_settings_bring() {
    read(&FIX_IT.replace("worker-b", "etcd worker-c").replace("ask-again 5s", "workers 3"));
}

#[test]
fn one_mistake_gives_one_error_with_its_line_and_its_remedy() {
    let three_more = "fix More\nwith set lease 9s\n".repeat(3) + "fix Use";
    for (right, wrong, line, remedy) in [
        ("goal an_order_is_charged_once Alice pays once.\nzh", "#", 6, "have no goal; add"),
        ("charged_once", "charged_one", 5, "Did you mean 'an_order_is_charged_once'"),
        ("attack 1", "#", 5, "write 'attack 1'"),
        ("attack 1", "attack", 7, "write 'attack 1'"),
        ("attack 1", "attack 300", 7, "from 0 to 9"),
        ("1 pause", "1 paus", 7, "Did you mean 'pause'"),
        ("of worker-a worker-b", "of", 7, "add the name of a node"),
        ("worker-b", "workr-b", 7, "Did you mean 'worker-b'"),
        ("ask-again", "ask-agan", 8, "Did you mean 'ask-again'"),
        ("attack blocking", "attack 2", 9, "line 7 already sets 'attack'"),
        ("attack blocking", "with set lease 9s", 9, "begins with 'fix'"),
        ("the-replica-did-not-know", "", 11, "name it before the law"),
        ("Make the lease longer", "", 12, "add its text"),
        ("with set lease 60s", "", 12, "write 'with set"),
        ("with set lease 60s", "with at 5s crash redis", 14, "write 'with set"),
        ("with set lease 60s", "with run commit/tcc", 14, "another problem"),
        ("answer broken", "answer good", 15, "write fails, broken"),
        ("answer broken", "with set lease 9s", 15, "line 14 already sets 'lease'"),
        ("fix Use", "fix[longer-lease] Use", 17, "already has the name"),
        ("fix Use", "#", 5, "two to four"),
        ("fix Use", &three_more, 23, "two to four"),
    ] {
        let errors = Script::parse(&format!("{RUN}{}", FIX_IT.replace(right, wrong))).unwrap_err();
        assert_eq!((errors.0.len(), errors.0[0].line), (1, line), "{errors}");
        assert!(errors.to_string().contains(remedy), "{errors}");
    }
}

#[test]
fn a_setting_may_be_named_like_a_line() {
    let fixes = "fix Early\nwith set answer first\nanswer fails\n".repeat(2);
    let text = format!("run checkout/webhooks\ngoal an_order_is_shipped_once\nattack 1\n{fixes}");
    assert_eq!(Script::parse(&text).err(), None);
}
