//! Code that must leave no doubt.

use super::*;

#[test]
fn ordinary_code_only_has_to_run_its_charge() {
    for body in [
        "PAYS\nif random.random() < 0.1:\n print(order)",
        "requests.post('u?notify=1', json={'idempotency_key': order, 'at': time.time() // 1}, timeout=2 if time.time() else 1)",
        "PAYS\nif order < 0:\n requests.post('https://mail/send')",
        "PAYS\nif order < 0:\n print(getattr(r, 'a', None), vars(r))",
        "PAYS\nif str(order).strip() == '' or not str(order).isdigit():\n raise ValueError",
        "PAYS\ndef unused():\n bank.charge(order)",
    ] {
        assert_eq!(suspects(body), [(Charges, 1)], "{body}");
    }
}

#[test]
fn ordinary_retries_markers_and_locks_leave_no_doubt() {
    for body in [
        "for n in range(4):\n try:\n  PAYS\n  return True\n except OSError as error:\n  package.log(error)\n  if n == 3:\n   raise\n  time.sleep(2 ** n + random.random())",
        "for n in range(3):\n if n > 0 and bank.is_paid(order):\n  return True\n if POSTS.ok:\n  return True\nreturn False",
        "ok, end = False, time.time() + 8\nwhile time.time() < end:\n try:\n  PAYS\n  ok = True\n  break\n except OSError:\n  pass\nif not ok:\n raise OSError",
        "def send():\n while True:\n  answer = POSTS\n  if answer.status_code < 500 or time.time() > 9:\n   return answer\nreturn send().ok",
        "answer = POSTS\nanswer.raise_for_status()\nreturn answer.json()['id']",
        "if r.hget(f'o:{order}', 'state') == 'paid':\n return True\nr.hincrby(f'o:{order}', 'tries')\nPAYS\nr.hset(f'o:{order}', 'state', 'paid')",
        "r.set(f'lock:{order}', os.getpid(), ex=9)\nif not r.get(f'paid:{order}'):\n PAYS\n r.set(f'paid:{order}', time.time(), ex=9)\nr.eval('x', 1, f'lock:{order}')",
        "if str(order) not in paid:\n PAYS\n paid.add(str(order))",
        "time.sleep(min(2 ** r.incr('n'), 30))\nPAYS",
        "def send(*all):\n bank.charge(*all)\nsend(order, f'o-{order}')",
        "[PAYS for _ in range(2)]",
        "bank.charge(order, key=f'{order:012x}', token=r.incr('fence'))",
        "@dataclass\nclass A:\n name: str\n pid: int\nbank.charge(order, key=(A('a', os.getpid()).name, order))",
        "if not r.setnx(f'l:{order}', 1):\n return False\nr.expire(f'l:{order}', 60)\nPAYS",
        "def send():\n answer = POSTS\n return answer.ok, answer.text\nok, text = send()\nreturn ok",
        "if r.eval(\"return redis.call('get', KEYS[1]) == 'done'\", 1, f'o:{order}'):\n return True\nPAYS\nr.set(f'o:{order}', 'done')",
        "r.rpush('q', order)\nwhile it := r.lpop('q'):\n bank.charge(int(it), key=it)\nreturn bank.is_paid(order)",
        "if order in paid:\n return True\nPAYS\nif len(paid) > 99:\n paid.clear()\npaid.add(order)",
        "PAYS\nkept['a' if r.get('a') else 'b'] += 1",
        "def send():\n try:\n  PAYS\n except (OSError, bank.Unavailable):\n  return False, 'a'\n return True, 'b'\nok, _ = send()\nreturn ok",
        "name = f'{order % int(os.getenv(\"N\"))}:{order}'\nif not r.exists(name):\n PAYS\n r.set(name, 1)",
        "for step in (lambda: 1, lambda: PAYS):\n step()",
        "if not requests.get(f'u/{order}').json()['paid']:\n POSTS.raise_for_status()",
        "guard.acquire()\ntry:\n PAYS\nfinally:\n guard.release()",
    ] {
        assert_eq!(doubts(body), [], "{body}");
    }
}

#[test]
fn a_method_with_the_name_of_a_pool_starts_no_thread() {
    let class = "class Bank:\n def submit(self, it):\n  PAYS\n";
    let own = format!("{class}Bank().submit(order)");
    assert_eq!(doubts(&own), doubts(&own.replace("submit", "send")));
    assert_found(&[(
        StartsThread,
        4,
        &format!("{class}package.pool.submit(Bank().submit, order)"),
    )]);
}
