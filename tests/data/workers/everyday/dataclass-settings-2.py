# Exit 0: settings only tune the expiring lock; the key depends on the order alone.
from dataclasses import dataclass
import bank
import redis


@dataclass(frozen=True)
class Settings:
    lock_timeout: int = 15
    lock_wait: int = 3
    key_prefix: str = "shop"


settings = Settings()
client = redis.Redis()


def pay(order):
    name = f"{settings.key_prefix}:lock:{order}"
    with client.lock(name, timeout=settings.lock_timeout, blocking_timeout=settings.lock_wait):
        bank.charge(order, key=f"{settings.key_prefix}:{order}")
    return True
