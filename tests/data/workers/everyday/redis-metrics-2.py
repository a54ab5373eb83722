# Exit 0: best-effort counters cannot change the outcome of a keyed charge
import functools
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


def bump(name):
    try:
        r.incr("stats:" + name)
    except redis.RedisError:
        log.debug("dropped metric %s", name)


def counted(fn):
    @functools.wraps(fn)
    def wrapper(order):
        outcome = fn(order)
        bump(fn.__name__ + ".ok")
        return outcome
    return wrapper


@counted
def pay(order):
    bank.charge(order, key=f"sale:{order}")
    return True
