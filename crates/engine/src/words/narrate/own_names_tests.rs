//! Own names in scripts and in sentences.

use super::{caption, mermaid, shown_names, step_sentence};
use crate::Script;
use crate::own_names::OwnNames;
use crate::words::Lang;

const NAMES: &str =
    "name worker-a pay-7f9c\nname bank card-api\nname alice buyer\nname order 42 88123\n";
const STORY: &str =
    "at 0s submit order 42\nwhen worker-a acquires pause worker-a 40s\nplay until quiet\n";

fn script(lines: &str) -> Script {
    Script::parse(&format!("run lock/redis\nset fencing off\n{lines}")).unwrap()
}

fn renamed(names: &str, text: &str) -> String {
    let renaming = script(names).setup.renaming();
    let once = renaming.apply(text.into());
    assert_eq!(renaming.apply(once.clone()), once, "a second pass changes nothing");
    once
}

#[test]
fn names_change_no_run() {
    let [plain, named] = ["", NAMES].map(|names| script(&format!("{names}{STORY}")));
    assert_eq!(plain.setup, named.setup);
    assert_eq!(plain.play().timeline.fingerprint(), named.play().timeline.fingerprint());
    assert_eq!(named.to_string().replace(NAMES, ""), plain.to_string());
}

#[test]
fn a_name_replaces_each_of_our_forms_with_its_article() {
    assert_eq!(
        renamed(
            NAMES,
            "The bank charges Alice for Order 42, at worker-a’s request: alice has 400.00."
        ),
        "card-api charges buyer for Order 88123, at pay-7f9c’s request: buyer has 400.00."
    );
    assert_eq!(
        renamed(NAMES, "应 worker-a 的请求，银行对订单 42 扣款。"),
        "应 pay-7f9c 的请求，card-api 对订单 88123 扣款。"
    );
    assert_eq!(renamed("name alice 买家\nname bank 渠道", "银行向 Alice 扣款"), "渠道向买家扣款");
    assert_eq!(renamed("name order 42 Order #A-17", "order 42"), "order A-17");
}

#[test]
fn code_longer_words_and_products_keep_our_names() {
    for text in [
        "`SET bank worker-a`",
        "user=alice, balance:alice",
        "banks, vault-alice, order 421, worker-ab",
    ] {
        assert_eq!(renamed(NAMES, text), text);
    }
    assert_eq!(
        renamed("name redis locks-1", "Redis ends the Redis lock."),
        "locks-1 ends the Redis lock."
    );
    let run = script(&format!("{NAMES}{STORY}")).play().timeline;
    let told = Vec::from_iter(
        (1..=run.len())
            .map(|step| step_sentence(Lang::En, run.world(), &run.record(step).unwrap())),
    );
    let is_wire =
        |told: &String| told.contains("gets “SET lock:order:42") && told.contains("from pay-7f9c");
    assert!(told.iter().any(is_wire), "{told:#?}");
}

#[test]
fn a_name_may_have_one_of_ours_in_it() {
    let names = "name gateway payment gateway\nname bank the bank of Alice";
    assert_eq!(
        renamed(names, "The gateway asks the bank."),
        "payment gateway asks the bank of Alice."
    );
    let mut run = script(&format!("{names}\n{STORY}")).play().timeline;
    run.seek(1);
    assert!(caption(Lang::En, &run).unwrap().contains("payment gateway passes it on"));
    assert_eq!(shown_names(Lang::En, run.world())[4], "bank of Alice");
}

#[test]
fn any_text_is_a_name_in_scripts_sentences_and_mermaid() {
    for name in [
        "<b>&\"",
        "a{}b",
        "{node} {who}",
        "# no comment",
        "a; b",
        "end",
        "支付服务",
        "our pod",
        "program",
        "%%{x}%%",
    ] {
        let printed = script(&format!("name worker-a {name}\n{STORY}")).to_string();
        let run = Script::parse(&printed).unwrap().play().timeline;
        assert_eq!(run.setup().names.get("worker-a"), Some(name));
        assert!(
            step_sentence(Lang::En, run.world(), &run.record(1).unwrap()).contains(name),
            "{name}"
        );
        let diagram = mermaid(Lang::En, &run, "");
        let line =
            diagram.lines().find_map(|line| line.strip_prefix("    participant n1 as ")).unwrap();
        let unescaped = ";#%<>&".chars().rev().fold(line.to_owned(), |line, sign| {
            line.replace(&format!("#{};", u32::from(sign)), &sign.to_string())
        });
        assert!(unescaped == name && !line.contains(['<', '%', '&']), "{line}");
    }
}

#[test]
fn a_bad_name_is_refused_with_its_line_and_the_reason() {
    for (lines, reason) in [
        ("name worker-a payment-service-7f9c-1", "line 2, columns 1-4: a name has at most 20"),
        ("name worker-a 支付服务支付服务支付服务", "at most 20"),
        ("name worker-a Worker-B", "taken by worker-b"),
        ("name worker-a 银行", "taken by bank"),
        (
            "name worker-a pay\nname alice PAY",
            "line 3, columns 1-4: this name is taken by worker-a",
        ),
        ("name worker-a pay\nname worker-a pod", "line 2 already sets 'name worker-a'"),
        ("name workr-a pay", "Did you mean 'worker-a'?"),
        ("name order 88123", "order 42"),
        ("name worker-a", "add your name for it"),
        ("name", "add the name of a node"),
        ("play 1s\nname worker-a pay", "must come before"),
    ] {
        let errors = Script::parse(&format!("run lock/redis\n{lines}")).unwrap_err().to_string();
        assert!(errors.contains(reason), "{lines}: {errors}");
    }
}

#[test]
fn a_lessons_texts_its_cure_and_its_further_runs_get_the_names() {
    let lesson = script(&format!(
        "{NAMES}name etcd meta\n{STORY}say Alice pays twice.\ncure run lock/etcd\nsay etcd helps."
    ));
    assert_eq!(
        Vec::from_iter(lesson.task.parts.iter().map(|part| &part.text.own)),
        ["buyer pays twice.", "meta helps."]
    );
    assert_eq!(
        shown_names(Lang::En, &lesson.cured().unwrap().setup.open())[3..],
        ["meta", "card-api"]
    );
    assert_eq!(Script::parse(&lesson.to_string()).unwrap().setup.names, lesson.setup.names);

    let text = format!(
        "run lock/none\n{NAMES}say One.\nthen run lock/redis\nname redis locks\nsay The bank asks redis."
    );
    assert_eq!(
        Script::parse_with_sequels(&text).unwrap().1[0].task.parts[0].text.own,
        "card-api asks locks."
    );
}

#[test]
fn another_protocol_leaves_out_the_names_that_it_cannot_show() {
    let named = script("name redis locks\nname worker-a etcd\nname bank card-api").setup;
    let other = named.under(crate::catalog::find("lock", "etcd").unwrap());
    assert_eq!(
        Script::new(other.clone(), Vec::new(), Vec::new()).to_string().matches("name ").count(),
        1
    );
    assert_eq!(other.under(named.entry).names, named.names);
}

#[test]
fn new_names_change_only_their_lines_and_what_was_typed_in_the_old_ones() {
    let text = |names: &str, sentence: &str| {
        format!(
            "# Ours\nrun lock/redis\nset fencing off # why\n{names}\n{STORY}say[pay] {sentence}\n  Nobody may pay.\n"
        )
    };
    let old = text(
        "name worker-a pay-7f9c\nname worker-b pay\nname order 42 88123\n",
        "pay-7f9c has order 88123.",
    );
    let names = "name worker-a pod-1\nname worker-b pod-2\n";
    let new = Script::with_names(&old, &script(names).setup.names);
    assert_eq!(new, text(names, "pod-1 has order 42."));
    assert_eq!(Script::with_names(&new, &OwnNames::default()), text("", "worker-a has order 42."));
}
