# Exit 0: best-effort counters never change the outcome
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class Stats:
    def __init__(self, prefix):
        self.prefix = prefix

    def count(self, name):
        try:
            r.incr(f"{self.prefix}.{name}")
        except (redis.ConnectionError, redis.TimeoutError):
            log.debug("dropped metric %s", name)

stats = Stats("payments")


def pay(order):
    try:
        bank.charge(order, key=f"payments.order.{order}")
    except Exception as exc:
        log.error("%s: %s", type(exc).__name__, exc)
        stats.count("failed")
        return False
    stats.count("succeeded")
    return True
