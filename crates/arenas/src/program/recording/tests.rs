use std::collections::BTreeSet;

use faultline_python_calls::{Call, Data, Ending, Paused, Reply};

use super::{Recorder, Recording, source};
use crate::program::call::{self, Start};

const SOURCE: &str = "import conf\nlock, key = f'lock:{order}', f'order-{order}'\n";
const ORDER: [Reply; 1] = [Reply::Value(Data::Int(42))];

fn recorder() -> Recorder {
    Recorder::new(SOURCE, "CPython 3.11.7".into(), Some(BTreeSet::new()))
}

fn texts(words: &[&str]) -> Vec<Data> {
    let data = |word: &&str| word.parse().map_or_else(|_| Data::Str((*word).into()), Data::Int);
    words.iter().map(data).collect()
}

/// Makes a step that waits after starting `item`.
fn waits(item: &[&str]) -> Paused {
    let call = Call { name: "wait".into(), arguments: vec![Data::List(texts(item))] };
    Paused { call: Some(call), line: 7, ended: None, ..Paused::dead("") }
}

fn seen(item: &[&str]) -> Vec<Data> {
    match recorder().run(&ORDER, |_| waits(item)).call.expect("a call").arguments.remove(0) {
        Data::List(item) => item,
        other => panic!("{other:?} is no list"),
    }
}

#[test]
fn a_recording_keeps_no_variables_and_prints_all_that_it_keeps() {
    let mut recorder = recorder();
    recorder.run(&ORDER, |_| Paused {
        ended: Some(Ending::Raised { error: "KeyError: 'sk_1'".into(), line: 3 }),
        variables: vec![("token".into(), "'sk_1'".into())],
        printed: "sk_1".into(),
        ..waits(&["charge", "0", "42", "order-42"])
    });
    let text = recorder.below(SOURCE);
    let kept = "line 3: raised \"KeyError: {$1}\"\nline 7: wait([\"charge\", 0, 42, \"order-42\"])";
    for text in [text.replace("conf", "edited"), text.replace('\n', "\r\n"), text.clone()] {
        assert_eq!(Recording::contents(&text), Ok(vec![kept.into()]));
    }
    assert!(Recording::contents(&(text + "pass()")).is_err());
}

#[test]
fn a_recording_answers_for_its_own_source_and_replies() {
    let mut recorder = recorder();
    recorder.run(&ORDER, |_| waits(&["close", "0"]));
    let text = recorder.below(SOURCE);
    assert_eq!(source(&text), SOURCE);

    let read = Recording::in_text(&text).expect("a recording");
    assert_eq!((read.run(&ORDER).line, &*read.versions), (7, "CPython 3.11.7"));
    assert_eq!(read.run(&[]).call.map(|call| call.name).as_deref(), Some("gap"));
    assert!(Recording::in_text(&text.replace("conf", "httpx")).is_none());
}

#[test]
fn equal_values_share_a_placeholder_and_come_back_as_they_were() {
    let set = |key, value| ["redis", "0", "localhost:6379", "0", "SET", key, value, "NX"];
    assert_eq!(seen(&set("lock:sk_1:42", "sk_1")), texts(&set("lock:{$1}:42", "{$1}")));
    assert_eq!(seen(&set("key-1111", "{$1}")), texts(&set("{$1}", "{$2}")));

    let mut recorder = recorder();
    recorder.run(&ORDER, |_| waits(&set("sk_1", "a \"b\"")));
    let got = |value: &str| [Reply::Value(Data::List(vec![Data::Bytes(value.into())]))];
    recorder.run(&got("{$2}, {$1}, {$3}"), |replies| {
        assert_eq!(replies, got("a \"b\", sk_1, {$3}"));
        waits(&[])
    });
    let foreign = recorder.foreign().to_vec();
    assert_eq!(recorder.hide_key("<db1>SK_1:42", &foreign), "<db1>{$1}:42");
}

#[test]
fn lua_keeps_its_code_but_not_its_foreign_strings_and_comments() {
    let eval = |script| ["redis", "0", "localhost:6379", "0", "EVAL", script, "0"];
    assert_eq!(
        seen(&eval("-- sk_1's\nreturn redis.call('set', \"sk\\\"2\", [[sk_3]])")),
        texts(&eval("--{$1}\nreturn redis.call('set', \"{$2}\", [[{$3}]])"))
    );
}

#[test]
fn a_request_keeps_only_what_the_bank_reads() {
    let post =
        |url, body, headers: &[&'static str]| [&["http", "0", "POST", url, body], headers].concat();
    let real = post(
        "https://sk.bank.example/sk_1/charges?sk_2=sk%5F1",
        r#"{"order": "SK-42", "amount": 1.5, "sk_2": ["sk_1"]}"#,
        &["Authorization", "1234", "Idempotency-Key", "sk_1"],
    );
    let hidden = post(
        "https://{$1}-bank/{$2}/charges?{$3}={$2}",
        r#"{"order": "{$4}-42", "amount": 1.5, "{$3}": ["{$2}"]}"#,
        &["Idempotency-Key", "{$2}"],
    );
    assert_eq!(seen(&real), texts(&hidden));
}

#[test]
fn text_of_six_digits_or_more_is_no_number() {
    let post = |url, body| ["http", "0", "POST", url, body];
    let real =
        post("https://localhost/charges?amount=007123", r#"{"order": 42, "amount": "99999"}"#);
    let hidden = format!("{:?}", seen(&real));
    assert!(hidden.contains("99999") && !hidden.contains("007123"), "{hidden}");
    let card = post("https://localhost/charges", r#"{"order": 42, "card": "4242424242424242"}"#);
    assert!(!format!("{:?}", seen(&card)).contains("4242"));
}

#[test]
fn the_bank_reads_a_request_with_placeholders_as_it_reads_the_real_one() {
    let meaning = |item: &[Data]| match call::start("http", &item[2..]) {
        Ok(Start::Bank(request)) => {
            let has_key = request.charge.map(|charge| charge.key.is_some());
            format!("{:?}", (request.order, request.api, has_key, request.host.contains("bank")))
        }
        other => format!("{:?}", other.ok()),
    };
    for [method, url, body, kind] in [
        ["GET", "http://zz.example/orders/zz-00042", "", ""],
        ["GET", "http://zz.example:8443/zz/payments/zz1-42", "", ""],
        [
            "POST",
            "https://zz.stripe.com/v1/charges",
            "zz%5Border_id%5D=zz%3A43&out_trade_no=zz",
            "",
        ],
        ["POST", "https://hooks.zz.example/zz/zz7", r#"{"order": "zz"}"#, ""],
        ["POST", "https://zz.example/zz-webhook/zz-payment", "", ""],
        ["POST", "http://zzbank/pay", r#"{"order": "zz"}"#, ""],
        ["POST", "http://zzbank/pay", "capture=False&zz", ""],
        ["POST", "http://zzbank/pay", "amount=zz", ""],
        ["POST", "http://zzbank/pay", "<zz/>", ""],
        ["POST", "http://zzbank/pay", "{'zz': 1}", "application/zz+json"],
        ["POST", "http://zzbank/pay", "zz", "multipart/form-data; boundary=zz"],
    ] {
        let real = ["http", "0", method, url, body, "Content-Type", kind];
        let hidden = seen(&real);
        assert_eq!(meaning(&hidden), meaning(&texts(&real)), "{hidden:?}");
        assert!(!format!("{hidden:?}").contains("zz"), "{hidden:?}");
    }
}
