# Exit 0: the decorator marks only calls that returned
import functools
import logging

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


def once(namespace, ttl=None):
    def deco(fn):
        @functools.wraps(fn)
        def wrapper(order):
            marker = f"{namespace}:{order}"
            if r.exists(marker):
                log.info("%s seen before", marker)
                return True
            fn(order, marker)
            r.set(marker, "done", ex=ttl)
            return True
        return wrapper
    return deco


@once("capture", ttl=3600)
def pay(order, key):
    bank.charge(order, key=key)
