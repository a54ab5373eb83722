# Exit 1: the lock expires while its holder is paused, and the charge has no key.
import bank
from redis.asyncio import Redis

client = Redis(host="redis", decode_responses=True)


async def pay(order):
    async with client.lock(f"lock:{order}", timeout=10, blocking_timeout=3):
        if not await client.get(f"paid:{order}"):
            bank.charge(order)
            await client.set(f"paid:{order}", 1)
    return True
