# Exit 0: both mixins pass errors on and the base uses a stable key
import logging

import bank
import redis

r = redis.Redis()

log = logging.getLogger(__name__)


class Charger:
    def charge(self, order):
        bank.charge(order, key=f"mx-{order}")


class LockedCharger(Charger):
    def charge(self, order):
        with r.lock(f"charger:{order}", timeout=10, blocking_timeout=3):
            super().charge(order)


class LoggedCharger(LockedCharger):
    def charge(self, order):
        log.info("charging %s", order)
        super().charge(order)
        log.info("charged %s", order)


def pay(order):
    try:
        LoggedCharger().charge(order)
    except redis.exceptions.LockError:
        return False
    return True
