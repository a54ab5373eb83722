# Exit 1: A pause outlasts the lease.
import contextlib
import uuid
import bank
import redis

r = redis.Redis()


def pay(order):
    name, mine = f"lock:{order}", uuid.uuid4().hex.encode()
    if not r.set(name, mine, nx=True, ex=2):
        return False
    if not bank.is_paid(order):
        bank.charge(order)
    with contextlib.suppress(redis.WatchError), r.pipeline() as batch:
        batch.watch(name)
        if batch.get(name) == mine:
            batch.multi()
            batch.delete(name).execute()
