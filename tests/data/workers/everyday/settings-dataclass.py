# Exit 0: the lease has an expiry, a busy lease means retry, and the key is stable.
from dataclasses import dataclass
import bank
import redis


@dataclass(frozen=True)
class Settings:
    lease_seconds: int = 8
    prefix: str = "billing"


settings = Settings()
client = redis.Redis()


def pay(order):
    if not client.set(f"{settings.prefix}:busy:{order}", "1", nx=True, ex=settings.lease_seconds):
        return False
    bank.charge(order, key=f"{settings.prefix}:{order}")
    return True
