# Exit 0: settings tune the lock; the stable key makes the charge happen once.
from dataclasses import dataclass
import bank
import redis


@dataclass(frozen=True)
class Settings:
    lock_ttl: int = 20
    lock_wait: int = 3
    prefix: str = "billing"


settings = Settings()
client = redis.Redis()


def pay(order):
    name = f"{settings.prefix}:lock:{order}"
    with client.lock(name, timeout=settings.lock_ttl, blocking_timeout=settings.lock_wait):
        bank.charge(order, key=f"{settings.prefix}:{order}")
