# Exit 0: only errors of the audit marker are suppressed, never those of the keyed charge.
import contextlib
import bank
import redis

audit = redis.Redis(socket_timeout=1)


def pay(order):
    bank.charge(order, key=f"order-{order}")
    with contextlib.suppress(redis.RedisError):
        audit.set(f"audit:charged:{order}", "1", ex=86400)
    return True
