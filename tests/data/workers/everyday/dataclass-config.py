# Exit 0: settings in a dataclass; locked and keyed
from dataclasses import dataclass
import bank
import redis


@dataclass(frozen=True)
class Settings:
    prefix: str = "billing"
    lock_ttl: int = 25
    lock_wait: int = 3


settings = Settings()
conn = redis.Redis()


def pay(order: int) -> bool:
    name = f"{settings.prefix}:{order}"
    with conn.lock(name + ":lock", timeout=settings.lock_ttl, blocking_timeout=settings.lock_wait):
        bank.charge(order, key=name)
    return True
