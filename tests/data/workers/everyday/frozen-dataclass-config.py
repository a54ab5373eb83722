# Exit 0: the configured prefix is constant, so all workers use the same key.
from dataclasses import dataclass

import bank
import redis


@dataclass(frozen=True)
class Config:
    key_prefix: str = "checkout"
    lock_seconds: int = 20
    wait_seconds: int = 2


CONFIG = Config()
client = redis.Redis()


def pay(order: int) -> None:
    with client.lock(f"lock:{order}", timeout=CONFIG.lock_seconds, blocking_timeout=CONFIG.wait_seconds):
        bank.charge(order, key=f"{CONFIG.key_prefix}:{order}")
