//! Code that runs for the orders of a search, and fails for others.

use super::*;

#[test]
fn a_value_whose_shape_depends_on_the_order_may_raise() {
    for line in [
        "a, b = f'{order / 100:g}'.split('.')",
        "a, b, *_ = str(order)",
        "for a, b in [str(order).split('1')]: pass",
        "print('{}{}'.format(*str(order).rstrip('0')))",
        "print(int(str(order).lstrip('1')))",
        "print(json.loads(str(order)[-2:]))",
        "print(max(it for it in kept if it < order % 100))",
        "print(7 % (order % 10))",
        "print(1 << (order % 10 - 1))",
        "print('a' + {2: 'b'}.get(order % 5))",
        "print('a' + ('b' if order % 1000 else None))",
        "order % 1000 or package.flush()",
        "print({3: 'März'}.get(datetime.date.today().month, 'a').encode('ascii'))",
        "print({7: None}.get(order, 'a').upper())",
        "print(('a' if order % 1000 else 'ä').encode('ascii'))",
        "print([package.flush() for it in kept if order % 1000 == it])",
        "while order % 1000 == 7: pass",
        "f = lambda n: f(n - 1) if n else 0; f(order % 5000)",
        "del kept[order % 41]",
        "r.incrby('sum', order * 10**6)",
        "kept['seq'] *= 10",
    ] {
        assert_found(&[(MayRaise, 1, &format!("{line}\nPAYS"))]);
    }
}

#[test]
fn a_rare_way_may_leave_a_value_out() {
    assert_found(&[
        (MayRaise, 2, "if order % 1000:\n name = 'a'\nprint(name)\nPAYS"),
        (MayRaise, 3, "def f():\n if order % 1000:\n  return 'a'\nprint(f().upper())\nPAYS"),
        (Rare, 3, "while True:\n if order % 1000 == 0:\n  break\n PAYS\n return\nraise OSError"),
        (Remembers, 2, "r.hset(f'stat:{order % 1000}', 'a', 1)\nr.set('stat:999', 1)\nPAYS"),
        (
            Rare,
            6,
            "class A:\n @property\n def tag(self): return 1 + 'a'\n def run(self):\n  if order % 1000 == 0:\n   print(self.tag)\nA().run()\nPAYS",
        ),
        (Rare, 3, "match order % 1000:\n case 0:\n  package.flush()\nPAYS"),
        (MayRaise, 2, "for _ in range(order % 1000):\n name = 'a'\nprint(name)\nPAYS"),
        (Rare, 3, "name = 'a'\nif order % 1000 == 0:\n name = None\nprint(name.upper())\nPAYS"),
    ]);
}

#[test]
fn a_rare_log_line_must_run_unless_it_cannot_fail() {
    let must_run = |line: &str| {
        let before = "log = logging.getLogger()\nshop = 'a'\nif tries:\n maybe = 1";
        suspects(&format!("{before}\nif order % 1000 == 0:\n {line}\nPAYS\nlater = 1"))
            .contains(&(Rare, 6))
    };
    for line in [
        "log.warning('audit', extra={'module': 'billing'})",
        "log.warning('audit', flush=True)",
        "log.warning()",
        "logger.warning('audit')",
        "shop.warning('audit')",
        "log.warning('audit %s', ordr)",
        "log.warning('audit %s', order.id)",
        "print(f'{shop:d}')",
        "print(maybe)",
        "print(later)",
        "print('audit', sep=1)",
        "print(r)",
        "print(shop); del shop",
        "log.warning('audit'); log.addFilter(package.check)",
        "kept.clear()",
    ] {
        assert!(must_run(line), "{line}");
    }
    for line in [
        "log.warning('audit %s %s', order, shop, exc_info=True)",
        "logging.info(f'{order} after {tries!r}')",
        "print(order, flush=True)",
        "paid.clear()",
    ] {
        assert!(!must_run(line), "{line}");
    }
}

#[test]
fn a_value_of_one_shape_leaves_no_doubt() {
    for line in [
        "while (n := r.incr(order)) is None:\n time.sleep(1)\nprint(n)",
        "a, b = order // 100, order % 100",
        "a, _, b = f'{order / 100:g}'.partition('.')",
        "for a, b in {'shard': order % 16}.items(): print(a, b)",
        "print(int(order / 100), 'even' if order % 2 == 0 else 'odd')",
        "name = 'a'\nif order % 1000:\n name = 'b'\nprint(name)",
    ] {
        assert_eq!(doubts(&format!("{line}\nPAYS")), [], "{line}");
    }
}

#[test]
fn no_other_key_may_have_the_name_of_an_order() {
    let body = |other: &str| format!("{other}\nwith r.lock(f'bill:{{order}}', 5):\n PAYS");
    for other in [
        "r.set('bill:500', 1)",
        "r.hset(name='bill:%d' % 2026, key='a', value=1)",
        "r.incr(f'bill:{os.getpid()}')",
        "r.incr(f'bill:{order % 16}')",
        "r.set(f'bill:{order}0', 1)",
    ] {
        assert_found(&[(Remembers, 1, &body(other))]);
    }
    for other in ["r.set('bill:plan:500', 1)", "r.incr('bill:count')", "r.get('bill:500')"] {
        assert_eq!(doubts(&body(other)), [], "{other}");
    }
}

#[test]
fn a_pipeline_that_lives_on_keeps_its_connection() {
    assert_found(&[
        (MayLeak, 2, "p = r.pipeline()\np.watch('a')\nkept.append(p)\nPAYS"),
        (MayLeak, 1, "guard.acquire()\ntry:\n PAYS\nfinally:\n package.context.reset()"),
        (MayLeak, 1, "kept.append(r.client())\nPAYS"),
    ]);
    for body in [
        "p = r.pipeline()\np.watch('a')",
        "with r.pipeline() as p:\n p.watch('a')\npaid.add(order)",
    ] {
        assert_eq!(doubts(&format!("{body}\nPAYS")), [], "{body}");
    }
}

#[test]
fn a_memory_may_grow_too_deep_or_too_old() {
    assert_found(&[
        (MayRaise, 1, "kept[0] = {'parent': kept[0]}\nPAYS"),
        (MayRaise, 2, "global log\nlog = package.Adapter(log, order)\nPAYS"),
        (MayRaise, 1, "print(r.incr('n').to_bytes(2))\nPAYS"),
        (MayRaise, 1, "print(chr(len(paid)))\npaid.add(order)\nPAYS"),
        (MayRaise, 2, "record = bytearray()\nrecord.append(r.incr('n'))\nPAYS"),
        (MayRaise, 1, "kept[r.incr('n')] = order\nPAYS"),
        (MayRaise, 1, "kept.append([order, kept[-1]])\nPAYS"),
        (MayRaise, 4, "@dataclass\nclass A:\n parent: object\nkept.append(A(kept[-1]))\nPAYS"),
        (
            MayRaise,
            3,
            "global end\nend = end or time.time() + 9e6\nrequests.post('u', timeout=end - time.time())",
        ),
    ]);
    assert_eq!(doubts("global kept\nkept = [it for it in kept if it]\nPAYS"), []);
}

#[test]
fn a_loop_may_stop_waiting_for_a_charge() {
    let body = "def f():\n PAYS\nt = threading.Thread(target=f)\nfor _ in range(99):\n t.join(600)";
    assert_found(&[(LastTry, 5, body)]);
}
