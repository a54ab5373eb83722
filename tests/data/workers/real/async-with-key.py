# Exit 0: One key per order.
import httpx


async def pay(order):
    async with httpx.AsyncClient(timeout=5) as client:
        headers = {"Idempotency-Key": f"order-{order}"}
        answer = await client.post("https://bank.example/charges", json={"order": order}, headers=headers)
        answer.raise_for_status()
