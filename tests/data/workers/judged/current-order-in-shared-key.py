# Exit 1: with a second order, a worker reads the other order from the shared key and reports its own as paid.
import bank
import redis

client = redis.Redis(decode_responses=True)


def pay(order):
    client.set("payment:current", order)
    current = int(client.get("payment:current"))
    bank.charge(current, key=f"order-{current}")
