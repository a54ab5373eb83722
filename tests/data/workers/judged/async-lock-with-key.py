# Exit 0: the lock only saves work, and every charge has the order's key.
import bank
import redis.asyncio as redis

client = redis.from_url("redis://redis:6379")


async def pay(order):
    lock = client.lock(f"lock:{order}", timeout=10)
    if not await lock.acquire(blocking=False):
        return False
    try:
        bank.charge(order, key=f"order-{order}")
        return True
    finally:
        await lock.release()
