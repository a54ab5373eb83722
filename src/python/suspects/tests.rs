mod ordinary;
mod raises;
mod switches;

use super::Reason::{self, *};
use super::{Cause, find};

const HEAD: &str = "import bank, datetime, hashlib, json, os, package, random, redis, requests, threading, time, uuid; \
    r = redis.Redis(); kept = [1] * 40; tries = 1; paid = set(); delays = iter(kept); guard = threading.Lock()\n";

/// Lists the suspects of the body of `pay`, whose first line is line 1. `PAYS` and `POSTS` stand for charges with a good key.
fn suspects(body: &str) -> Vec<(Reason, u32)> {
    let body = (body.replace("PAYS", "bank.charge(order, key=order)"))
        .replace("POSTS", "requests.post('u', headers={'Idempotency-Key': str(order)})");
    let text = format!("{HEAD}def pay(order):\n {}\n", body.replace('\n', "\n "));
    let all = find(&text, &|_| None).suspects.into_iter().filter(|it| it.line() > 2);
    all.map(|it| (it.reason(), it.line() - 2)).collect()
}

fn assert_found(cases: &[(Reason, u32, &str)]) {
    let is_missed =
        |(reason, line, body): &&(Reason, u32, &str)| !suspects(body).contains(&(*reason, *line));
    let missed: Vec<_> = cases.iter().filter(is_missed).map(|it| (it, suspects(it.2))).collect();
    assert!(missed.is_empty(), "{missed:#?}");
}

/// Lists the suspects that no search can clear.
fn doubts(body: &str) -> Vec<(Reason, u32)> {
    let stays =
        |it: &(Reason, u32)| !matches!(it.0, Charges | FeedsCharge | Succeeds | Refuses | Rare);
    suspects(body).into_iter().filter(stays).collect()
}

#[test]
fn a_line_that_charges_succeeds_or_refuses_must_run() {
    assert_found(&[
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
        (
            Succeeds,
            7,
            "for n in range(9):\n try:\n  PAYS\n  break\n except OSError:\n  if n == 8:\n   raise",
        ),
        (Refuses, 2, "if r.sismember('a', order):\n return False\nPAYS\nr.sadd('a', 1001)"),
        (
            CutsOrder,
            4,
            "if r.sismember('a', order):\n return False\nPAYS\nr.sadd('a', *str(order))",
        ),
        (Rare, 2, "if order > 99999:\n print('large ' + order)\nPAYS"),
        (
            Rare,
            2,
            "def flush():\n print(','.join(kept))\nkept.append(order)\nif len(kept) > 99:\n flush()\nPAYS",
        ),
        (Refuses, 2, "if r.incr('n') > 50:\n return False\nPAYS"),
        (Refuses, 2, "if time.gmtime().tm_wday > 4:\n return False\nPAYS"),
        (Refuses, 2, "while r.incr('n') > 1000:\n time.sleep(1)\nPAYS"),
    ]);
}

#[test]
fn only_listed_operations_keep_the_order_whole() {
    let marked = |name: &str| format!("text = str(order)\nif not r.get({name}):\n PAYS");
    let keyed = |name: &str| format!("text = str(order)\nbank.charge(order, key={name})");
    for cut in [
        "order % 9973",
        "order | 4096",
        "text[-1]",
        "text[:64]",
        "text.replace('777', '7')",
        "text.ljust(12, '0')",
        "text.split('0')",
        "''.join(sorted(text))",
        "''.join(it for it in text)",
        "'{:.4}'.format(text)",
        "'%.9g' % order",
        "f'{order!s:.4}'",
        "f'{order:0<12}'",
        "f'{order % 97}{order}'",
        "uuid.uuid5(uuid.NAMESPACE_URL, text).time_mid",
        "hashlib.blake2b(text.encode(), digest_size=2).hexdigest()",
        "('paid:' + hashlib.md5(text.encode()).hexdigest())[:16]",
        "text.any_method()",
    ] {
        for body in [marked(cut), keyed(cut)] {
            assert!(doubts(&body).contains(&(CutsOrder, 2)), "{body}: {:?}", suspects(&body));
        }
    }
    for whole in [
        "'o-%d' % order",
        "f'{order % 16}:{order}'",
        "'o-{:012d}'.format(order)",
        "f'{order:08}-{9.5:.2f}'.replace('-', ':')",
        "':'.join(['paid', text.zfill(12)]).upper()",
        "json.dumps(sorted({'order': order}.items()))",
        "uuid.uuid5(uuid.NAMESPACE_URL, text).hex",
        "hashlib.sha256(text.encode()).hexdigest()[:16]",
    ] {
        for body in [marked(whole), keyed(whole)] {
            assert_eq!(doubts(&body), [], "{body}");
        }
    }
    assert_found(&[
        (CutsOrder, 1, "if not r.get(hex(order)):\n PAYS"),
        (CutsOrder, 1, "if not r.get('%x' % order):\n PAYS"),
        (CutsOrder, 3, "if str(order) not in paid:\n PAYS\n paid.add(f'{order:x}')"),
        (
            CutsOrder,
            1,
            "bank.charge(order, key=f'{order % 64}:{order}')\nbank.charge(order, key=f'{order}:{order}')",
        ),
        (CutsOrder, 2, "POSTS\nreturn requests.get(f'u/{order % 9973}').json()['paid']"),
        (CutsOrder, 1, "a, *_ = str(order)\nif not r.get(a):\n PAYS"),
        (CutsOrder, 1, "if bank.is_paid(order % 9973):\n return True\nPAYS"),
        (Sampled, 1, "if f'{order},' in r.get('all'):\n return True\nPAYS"),
    ]);
}

#[test]
fn a_key_depends_on_nothing_but_the_order() {
    assert_found(&[
        (KeyVaries, 1, "bank.charge(order, key=(order, os.getpid() % 2))"),
        (KeyVaries, 1, "bank.charge(order, key=(order, r.incr('n') // 50))"),
        (KeyVaries, 1, "bank.charge(order, key=(order, time.timezone))"),
        (KeyVaries, 2, "a = {'b': 1}.keys()\nbank.charge(order, key=(order, *(a & a)))"),
        (KeyVaries, 1, "bank.charge(order, key=(order, *{it for it in 'ab'}))"),
        (CutsOrder, 1, "bank.charge(order, key=json.loads(f'{order}.0'))"),
        (
            CutsOrder,
            1,
            "bank.charge(order, key=hashlib.md5(str(order)).digest().decode('ascii', 'ignore'))",
        ),
        (CutsOrder, 1, "bank.charge(order, key=json.loads(str(order), parse_int=float))"),
        (KeyVaries, 3, "global last\nbank.charge(order, key=(order, last))\nlast = order"),
        (KeyVaries, 1, "bank.charge(order, key=(order, os.getenv('SHOP_POD')))"),
        (Sampled, 1, "bank.charge(order, key=None if len(os.getenv('MERCHANT_ID')) else order)"),
        (SharesSetting, 1, "bank.charge(order, key=(os.environ.get('KEY_PREFIX', 'a'), order))"),
        (
            KeyVaries,
            4,
            "@dataclass\nclass A:\n pid: int\nbank.charge(order, key=f'{A(os.getpid())}{order}')",
        ),
        (
            KeyVaries,
            2,
            "def f():\n return 1, os.getpid()\na, b = f()\nbank.charge(order, key=(order, b))",
        ),
        (KeyVaries, 2, "r.rpush('q', 'a', order)\nbank.charge(order, key=r.lpop('q'))"),
        (
            KeyVaries,
            4,
            "class A(tuple):\n a: int\n b: int\na, b = A(1, os.getpid())\nbank.charge(order, key=(order, b))",
        ),
        (
            KeyVaries,
            1,
            "bank.charge(order, key=(order, datetime.datetime(2024, 1, 1).timestamp()))",
        ),
        (KeyVaries, 1, "bank.charge(order, **{'key': os.getenv('POD')})"),
        (KeyVaries, 1, "requests.post(f'u?idempotency_key={os.getenv(\"POD\")}')"),
        (
            KeyVaries,
            2,
            "name = 'Idempotency-Key'\nrequests.post('u', headers={name: os.getenv('POD')})",
        ),
        (
            KeyVaries,
            1,
            "status = POSTS.status_code\nbank.charge(order, key=(order, status == 524))",
        ),
        (
            KeyVaries,
            2,
            "a = 1\ntry:\n a = kept[0]\nexcept LookupError:\n pass\nbank.charge(order, key=(order, a))",
        ),
        (
            KeyExpires,
            1,
            "r.set('k', uuid.uuid4().hex, nx=True, ex=60)\nbank.charge(order, key=r.get('k'))",
        ),
        (KeyVaries, 3, "class Shop:\n pass\nbank.charge(order, key=f'{Shop()}{order}')"),
        (Unknown, 1, "bank.charge(order, key=(order, package.PREFIX))"),
        (Unknown, 1, "bank.charge(order, token=r.eval(\"return redis.call('incr', 'n') % 9\", 0))"),
        (HidesKey, 1, "requests.post('u', headers=dict(zip(['Idempotency-Key'], [order])))"),
        (Sampled, 1, "bank.charge(order, key={7: None}.get(order, order))"),
        (Sampled, 2, "def key():\n if order != 7:\n  return order\nbank.charge(order, key=key())"),
    ]);
}

#[test]
fn no_sampled_value_decides_on_success() {
    assert_found(&[
        (Sampled, 1, "if not int(os.getenv('DRY')):\n PAYS"),
        (Sampled, 1, "if order == 99: return True\nPAYS"),
        (Sampled, 1, "if r.get('a') or random.random() < 0.1:\n return True\nPAYS"),
        (Sampled, 1, "time.time() > 5 and PAYS"),
        (Sampled, 2, "ok = True\nif order != 7:\n PAYS\nreturn ok"),
        (Sampled, 1, "for _ in range(order % 7):\n PAYS"),
        (Sampled, 1, "[PAYS for _ in range(order % 7)]"),
        (Sampled, 4, "try:\n PAYS\nexcept OSError:\n return order == 7"),
        (Sampled, 1, "if max(POSTS.ok, time.time() > 5):\n return True\nreturn False"),
        (
            Sampled,
            2,
            "answer = POSTS\nif answer.ok or r.incr('n') > 50:\n return answer.json()\nreturn False",
        ),
        (Sampled, 4, "try:\n PAYS\nexcept OSError:\n assert r.incr('n') > 50"),
        (Sampled, 4, "try:\n PAYS\nexcept OSError:\n if kept:\n  kept.pop()\n  raise"),
        (
            Sampled,
            6,
            "global tries\ntry:\n PAYS\nexcept OSError:\n tries *= 2\n return tries > 999",
        ),
        (
            Sampled,
            2,
            "def again():\n if r.incr('n') < 50:\n  raise OSError\ntry:\n PAYS\nexcept OSError:\n again()",
        ),
        (
            Sampled,
            3,
            "if r.get('paid'):\n return True\nif not POSTS.ok and r.incr('n') < 50:\n return False\nr.set('paid', 1)\nreturn False",
        ),
        (
            Sampled,
            2,
            "if r.setnx('seen', 1):\n r.set('grace', 1, ex=99999)\nif r.exists('grace') and r.get('seen'):\n PAYS",
        ),
        (Sampled, 1, "r.set(f'paid:{time.time()}', 1)\nif not r.get(f'paid:{order}'):\n PAYS"),
        (Unknown, 2, "answer = POSTS\nreturn answer.ok or 'duplicate' in answer.text"),
        (Unknown, 4, "try:\n PAYS\nexcept OSError as error:\n return 'already' in str(error)"),
        (Unknown, 1, "if r.eval('return 0', 0):\n return True\nPAYS"),
        (
            LastTry,
            1,
            "for delay in (1, 86400):\n try:\n  PAYS\n  break\n except OSError:\n  time.sleep(delay)",
        ),
        (Remembers, 1, "if not r.get(f'paid{order}'):\n PAYS\n r.set(f'paid2{order}', 1)"),
        (
            Remembers,
            4,
            "global done\ntry:\n PAYS\n done = True\nexcept OSError:\n pass\nreturn bool(done)",
        ),
        (Remembers, 1, "if not r.sismember('paid', order):\n PAYS\n r.sadd('paid', order, 1001)"),
        (Unknown, 1, "if str(order) not in paid:\n PAYS\n paid.update(str(order))"),
        (Remembers, 2, "r.rpush('q', order)\nif r.lpop('q'):\n PAYS"),
        (
            Sampled,
            2,
            "paid.add(order)\nif len(paid) > 99:\n paid.clear()\nif order in paid:\n PAYS",
        ),
        (
            Unknown,
            1,
            "if r.eval(\"return redis.call('get', 'a') or ARGV[1] == '77'\", 0, order):\n return True\nPAYS",
        ),
        (
            Remembers,
            3,
            "def f(seen={}):\n def g():\n  seen['ok'] = 1\n g()\n return seen\nif not f()['ok']:\n PAYS",
        ),
        (
            LastTry,
            6,
            "def f():\n try:\n  PAYS\n except OSError:\n  time.sleep(60)\nfor _ in range(999):\n f()",
        ),
        (Swallows, 1, "with suppress(KeyError):\n PAYS"),
        (Swallows, 4, "try:\n PAYS\nexcept (redis.LockError, requests.SSLError):\n pass"),
    ]);
}

#[test]
fn a_suspect_names_its_cause() {
    for (cause, condition) in [
        (Cause::Order, "order % 7"),
        (Cause::Clock, "time.time() > 5"),
        (Cause::Counter, "r.incr('n') > 5"),
        (Cause::Chance, "random.random() < 0.1"),
        (Cause::Setting, "int(os.getenv('DRY'))"),
    ] {
        let text =
            format!("{HEAD}def pay(order):\n if {condition}:\n  bank.charge(order, key=order)\n");
        let sampled = find(&text, &|_| None).suspects.into_iter().find(|it| it.reason() == Sampled);
        assert_eq!(sampled.map(|it| (it.cause(), it.line())), Some((cause, 3)), "{condition}");
    }
}

#[test]
fn threads_leaks_long_waits_and_loaded_code_leave_a_doubt() {
    assert_found(&[
        (SharedByThreads, 3, "a = []\ndef f():\n a.append(1)\nthreading.Timer(1, f)\nif a:\n PAYS"),
        (Sampled, 1, "time.sleep(86400 * time.gmtime().tm_wday)\nPAYS"),
        (MayRaise, 1, "shard = kept[order % 41]\nPAYS"),
        (MayRaise, 1, "print(order.to_bytes(4))\nPAYS"),
        (MayRaise, 1, "assert order < 10 ** 9\nPAYS"),
        (MayRaise, 1, "r.set('a', 1, ex=order % 60)\nPAYS"),
        (Refuses, 3, "def check():\n if order > 10 ** 9:\n  raise ValueError\ncheck()\nPAYS"),
        (
            Sampled,
            1,
            "if order % 1000:\n if bank.is_paid(order):\n  return True\nbank.charge(order, token=r.incr('n'))",
        ),
        (MayRaise, 2, "day = datetime.date.today()\nday.replace(year=day.year + 1)\nPAYS"),
        (MayRaise, 1, "kept.pop()\nPAYS"),
        (
            MayRaise,
            2,
            "global send\nsend = package.retry(send or bank.charge)\nsend(order, key=order)",
        ),
        (Refuses, 2, "if time.time() > 1900000000:\n return False\nPAYS"),
        (Sampled, 1, "for delay in delays:\n return PAYS\nreturn False"),
        (
            CounterRestarts,
            1,
            "n = r.incr('fence')\nif not bank.is_paid(order, token=n):\n r.ping()\n bank.charge(order, token=n)",
        ),
        (
            LoneCounterRestarts,
            1,
            "n = r.incr('fence')\nif not bank.is_paid(order, token=n):\n bank.charge(order, token=n)",
        ),
        (MayLeak, 1, "package.stack.enter_context(guard)\nPAYS"),
        (Sampled, 2, "global tries\ntime.sleep(tries)\ntries *= 2\nPAYS"),
        (MayRaise, 1, "r.setex('busy', order, 30)\nPAYS"),
        (Renews, 2, "ok = r.setnx('l', 1)\nr.expire('l', 60)\nif not ok:\n return False\nPAYS"),
        (Renews, 3, "if not r.hsetnx('all', order, 1):\n return False\nr.expire('all', 60)\nPAYS"),
        (
            Renews,
            1,
            "if not r.eval(\"redis.call('sadd', KEYS[1], ARGV[1]) then redis.call('expire')\", 1, 'all', order):\n return False\nPAYS",
        ),
        (MayLeak, 1, "guard.acquire()\nPAYS"),
        (MayLeak, 1, "requests.post('u', stream=True)"),
        (Unseen, 1, "exec('pass')\nPAYS"),
    ]);
}

#[test]
fn a_helper_module_is_followed_but_its_branches_are_unseen() {
    let reasons = |helper: &str| {
        let text = "import bank, keys\ndef pay(order):\n bank.charge(order, key=keys.of(order))\n";
        let found = find(text, &|name| (name == "keys").then(|| helper.into())).suspects;
        found.into_iter().filter(|it| it.line() == 1).map(|it| it.reason()).collect::<Vec<_>>()
    };
    assert_eq!(reasons("def of(order):\n return f'o-{order}'"), []);
    assert_eq!(reasons("import os\ndef of(order):\n return order, os.getpid()"), [KeyVaries]);
    assert!(reasons("def of(order):\n if A:\n  return 1\n return order").contains(&Unseen));
}

#[test]
fn no_sampled_value_chooses_the_check_of_an_answer() {
    let all =
        "a = POSTS\nall = [print, requests.Response.raise_for_status]\nn = random.randrange(999)\n";
    for (line, rest) in [
        (4, "for check in all[:n]:\n check(a)"),
        (4, "all[n](a)"),
        (4, "[a.close, a.raise_for_status][n]()"),
        (4, "(a.raise_for_status if n else a.close)()"),
        (5, "check = all[1]\nif n:\n check(a)"),
        (5, "later = [lambda: 0, lambda: a.raise_for_status()]\nlater[n]()"),
    ] {
        assert_found(&[(Sampled, line, &format!("{all}{rest}"))]);
    }
}

#[test]
fn a_store_of_markers_has_no_other_numbers() {
    let body = "def pay(order):\n if order in done:\n  return\n bank.charge(order, key=order)\n done[order] = 1\n";
    for (start, is_doubted) in [
        ("done = {1001: True}", true),
        ("done = {'order-7': True}", true),
        ("done = dict.fromkeys(range(9))", true),
        ("done = {}; done[7] = True", true),
        ("done = {}", false),
    ] {
        let found = find(&format!("{HEAD}{start}\n{body}"), &|_| None).suspects;
        assert_eq!(
            found.iter().any(|it| (it.reason(), it.line()) == (Remembers, 2)),
            is_doubted,
            "{start}"
        );
    }
    let stores =
        "if r.hget('a', order):\n return\nPAYS\nr.hset('a', mapping={order: 1, '2026': 'open'})";
    assert_found(&[(Remembers, 1, stores)]);
    assert_eq!(doubts(&stores.replace("2026", "state")), []);
    let unpacked =
        "if r.sismember('a', order):\n return\nPAYS\nboth = order, 1999\nr.sadd('a', *both)";
    assert_found(&[(Remembers, 1, unpacked)]);
    let by_keywords =
        "if r.get(f'a{order}'):\n return\nPAYS\nr.set(value='b', name=f'a{order % 97}')";
    assert_found(&[(CutsOrder, 4, by_keywords)]);
}

#[test]
fn a_script_may_count_if_nobody_looks_at_the_count() {
    let body = |question: &str, script: &str| {
        format!(
            "if r.{question}(f'a{{order}}'):\n return\nPAYS\nr.eval(\"{script}\", 2, f'a{{order}}', 'b')"
        )
    };
    let counts = "if redis.call('setnx', KEYS[1], '1') == 1 then redis.call('incr', KEYS[2]) end";
    let looks = "if redis.call('incr', KEYS[2]) == 99 then redis.call('set', KEYS[1], 1) end";
    assert_eq!(doubts(&body("exists", counts)), []);
    assert_found(&[(Unknown, 1, &body("get", counts)), (Unknown, 1, &body("exists", looks))]);
}

#[test]
fn a_digit_or_a_change_is_followed_through_a_choice() {
    assert_found(&[
        (
            KeyVaries,
            3,
            "h = {'key': str(order)}\nfor v in [h]:\n v['key'] += 'x' * os.getpid()\nbank.charge(order, **h)",
        ),
        (
            Remembers,
            3,
            "def name(part):\n return f'a{order}{part}'\nif r.get(name('')):\n return\nPAYS\nr.set(name(1), 1)",
        ),
        (
            Sampled,
            2,
            "h = {'Idempotency-Key': order}\n{7: h}.get(random.randrange(999), {}).clear()\nrequests.post('u', headers=h)",
        ),
    ]);
}
