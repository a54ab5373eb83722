# Exit 0: the coroutines run in turn, and every attempt has the order's key.
import asyncio

import bank

RETRIED = frozenset({TimeoutError, ConnectionResetError, bank.Unavailable})
one_at_a_time = asyncio.Lock()


async def charge(order):
    async with one_at_a_time:
        bank.charge(order, key=f"order-{order}")


async def pay(order):
    for _ in range(3):
        try:
            await charge(order)
            return True
        except tuple(RETRIED):
            await asyncio.sleep(1)
    return False
