# Exit 0: a class-based lock that swallows nothing, plus a stable key
import uuid

import bank
import redis

r = redis.Redis()


class Mutex:
    SCRIPT = """
    if redis.call("GET", KEYS[1]) == ARGV[1] then
        return redis.call("DEL", KEYS[1])
    end
    return 0"""

    def __init__(self, name, ttl=12):
        self.name, self.ttl = name, ttl
        self.owner = str(uuid.uuid4())

    def __enter__(self):
        if not r.set(self.name, self.owner, nx=True, ex=self.ttl):
            raise TimeoutError(f"{self.name} is held")
        return self

    def __exit__(self, exc_type, exc, tb):
        r.eval(self.SCRIPT, 1, self.name, self.owner)
        return False


def pay(order):
    with Mutex(f"mutex:{order}"):
        bank.charge(order, key=f"0x{order:x}")
