# Exit 0: the breaker expires by itself and answers False while open
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


class Breaker:
    def __init__(self, name, cooldown):
        self.flag = f"breaker:{name}"
        self.cooldown = cooldown

    def is_open(self):
        return bool(r.exists(self.flag))

    def trip(self):
        r.set(self.flag, "open", ex=self.cooldown, nx=True)


def pay(order):
    breaker = Breaker(f"order-{order}", cooldown=3)
    if breaker.is_open():
        log.info("cooling down")
        return False
    try:
        bank.charge(order, key=f"cb-{order}")
    except Exception:
        breaker.trip()
        raise
