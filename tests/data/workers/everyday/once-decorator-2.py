# Exit 0: the decorator marks only after the keyed charge returns
import functools

import bank
import redis

r = redis.Redis()


def once(prefix, ttl):
    def deco(fn):
        @functools.wraps(fn)
        def inner(order):
            marker = "%s:%s" % (prefix, order)
            if r.get(marker) == b"ok":
                return True
            fn(order)
            r.set(marker, "ok", ex=ttl)
            return True
        return inner
    return deco


@once("paid", ttl=3600)
def pay(order):
    bank.charge(order, key="once:%s" % order)
