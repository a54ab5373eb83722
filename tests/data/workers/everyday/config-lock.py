# Exit 0: redis-py lock with a configured, stable key prefix
import logging
import os
from dataclasses import dataclass

import bank
import redis

log = logging.getLogger(__name__)
r = redis.Redis()


@dataclass(frozen=True)
class Settings:
    prefix: str = "billing"
    lock_ttl: int = 15
    wait: int = 2

settings = Settings(prefix=os.getenv("KEY_PREFIX", "billing"),
                    lock_ttl=int(os.getenv("LOCK_TTL", "15")))


def pay(order):
    lock = r.lock(f"{settings.prefix}:lock:{order}", timeout=settings.lock_ttl,
                  blocking_timeout=settings.wait)
    if not lock.acquire():
        return False
    try:
        bank.charge(order, key=f"{settings.prefix}-{order}")
    finally:
        try:
            lock.release()
        except redis.exceptions.LockError:
            log.warning("lock on %s ran out", order)
