# Exit 1: the marker is written even when the charge failed, so a retry says "paid".
import bank
import redis

client = redis.Redis()


def pay(order):
    marker = f"handled:{order}"
    if client.exists(marker):
        return
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        client.set(marker, 1, ex=86400)
