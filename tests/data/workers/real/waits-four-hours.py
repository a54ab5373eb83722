# Exit 2: after an outage of four hours, pay reports success.
import asyncio

import httpx


async def charge(order):
    async with httpx.AsyncClient(timeout=5) as client:
        for _ in range(30):
            try:
                answer = await client.post("http://bank/charges", json={"order": order}, headers={"Idempotency-Key": str(order)})
                if answer.is_success:
                    return
            except httpx.TransportError:
                await asyncio.sleep(600)
        raise OSError("the bank is down")


async def pay(order):
    done, _ = await asyncio.wait([asyncio.create_task(charge(order))], timeout=14400)
    for task in done:
        task.result()
