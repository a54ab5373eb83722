use super::Reason::{self, *};
use super::find;

const HEAD: &str = "import bank, os, random, redis, requests, threading, time; r = redis.Redis()\n";

/// Lists the suspects of the body of `pay`, whose first line is line 1.
fn suspects(body: &str) -> Vec<(Reason, u32)> {
    let text = format!("{HEAD}def pay(order):\n {}\n", body.replace('\n', "\n "));
    let all = find(&text, &|_| None).into_iter().filter(|it| it.line() > 2);
    all.map(|it| (it.reason(), it.line() - 2)).collect()
}

#[test]
fn each_kind_is_found_in_its_line() {
    const PAYS: &str = "bank.charge(order, key=order)";
    for (reason, line, body) in [
        (Charges, 3, "send = bank.charge\nif r.get('a'):\n send(order)"),
        (
            FeedsCharge,
            4,
            "h = {}\ng = h\nif r.get('a'):\n g.clear()\nrequests.post('u', headers=h)",
        ),
        (
            FeedsCharge,
            2,
            "if r.get('a'):\n r.pipeline().incr('b')\nbank.charge(order, key=r.get('b'))",
        ),
        (Succeeds, 4, "try:\n PAYS\nexcept bank.StaleToken:\n pass"),
        (Succeeds, 3, "def f():\n if os.getenv('DRY'):\n  return False\n PAYS\nf()"),
        (Swallows, 1, "with suppress(KeyError):\n PAYS"),
        (Refuses, 2, "if r.incr('n') > 50:\n return False\nPAYS"),
        (Sampled, 1, "if not os.getenv('DRY'):\n PAYS"),
        (Sampled, 1, "if order == 99: return True\nPAYS"),
        (Sampled, 1, "if r.get('a') or random.random() < 0.1:\n return True\nPAYS"),
        (Sampled, 1, "time.time() > 5 and PAYS"),
        (Sampled, 1, "bank.charge(order, key={7: None}.get(order, order))"),
        (Sampled, 2, "ok = True\nif order != 7:\n PAYS\nreturn ok"),
        (Sampled, 1, "for _ in range(order % 7):\n PAYS"),
        (Sampled, 1, "if f'{order},' in r.get('all'): return True\nPAYS"),
        (KeyVaries, 1, "bank.charge(order, key=(order, os.getpid() % 2))"),
        (KeyVaries, 1, "bank.charge(order, key=(order, r.incr('n') // 50))"),
        (KeyVaries, 3, "global last\nbank.charge(order, key=(order, last))\nlast = order"),
        (Sampled, 4, "try:\n PAYS\nexcept OSError:\n return order == 7"),
        (Sampled, 2, "def key():\n if order != 7:\n  return order\nbank.charge(order, key=key())"),
        (KeyVaries, 1, "bank.charge(order, **{'key': os.getenv('POD')})"),
        (KeyCutsOrder, 1, "bank.charge(order, key=order % 9973)"),
        (KeyCutsOrder, 1, "bank.charge(order, key=str(order).replace('777', '7'))"),
        (MarkerCutsOrder, 1, "if not r.get(order % 9973):\n PAYS"),
        (MarkerCutsOrder, 1, "if not r.get('paid:{:.4}'.format(str(order))):\n PAYS"),
        (MarkerCutsOrder, 1, "if not r.get('paid:%.4s' % order):\n PAYS"),
        (MarkerCutsOrder, 1, "if not r.get(f'paid:{order!s:.4}'):\n PAYS"),
        (MarkerCutsOrder, 2, "a, *_ = str(order).split('0')\nif not r.get(a):\n PAYS"),
        (SharedByThreads, 3, "a = []\ndef f():\n a.append(1)\nthreading.Timer(1, f)\nif a:\n PAYS"),
        (Unseen, 1, "exec('pass')\nPAYS"),
    ] {
        let found = suspects(&body.replace("PAYS", PAYS));
        assert!(found.contains(&(reason, line)), "{body}: {found:?}");
    }
}

#[test]
fn ordinary_code_only_has_to_run_its_charge() {
    for body in [
        "bank.charge(order, key='o-%d' % order)\nif random.random() < 0.1:\n print(order)",
        "bank.charge(order, key=f'{order:08}-{9.5:.2f}'.replace('-', ':'))",
        "requests.post('u', json={'at': time.time() // 1}, timeout=2 if time.time() else 1)",
        "bank.charge(order, key=order)\nif order < 0:\n requests.post('https://mail/send')",
        "bank.charge(order, key=order)\nif order < 0:\n print(getattr(r, 'a', None), vars(r))",
        "bank.charge(order, key=order)\ndef unused():\n bank.charge(order)",
    ] {
        assert_eq!(suspects(body), [(Charges, 1)], "{body}");
    }
}

#[test]
fn a_helper_module_is_followed_but_its_branches_are_unseen() {
    let reasons = |helper: &str| {
        let text = "import bank, keys\ndef pay(order):\n bank.charge(order, key=keys.of(order))\n";
        let found = find(text, &|name| (name == "keys").then(|| helper.into()));
        found.into_iter().filter(|it| it.line() == 1).map(|it| it.reason()).collect::<Vec<_>>()
    };
    assert_eq!(reasons("def of(order):\n return f'o-{order}'"), []);
    assert_eq!(reasons("import os\ndef of(order):\n return order, os.getpid()"), [KeyVaries]);
    assert!(reasons("def of(order):\n if A:\n  return 1\n return order").contains(&Unseen));
}
