# Exit 0: the settings give a stable key and a lock that expires
from dataclasses import dataclass
import bank
import redis


@dataclass(frozen=True)
class Settings:
    key_prefix: str = "shop"
    lock_seconds: int = 15


settings = Settings()
client = redis.Redis()


def pay(order: int) -> None:
    name = f"{settings.key_prefix}:{order}"
    with client.lock(f"lock:{name}", timeout=settings.lock_seconds):
        bank.charge(order, key=name)
