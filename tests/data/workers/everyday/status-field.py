# Exit 0: "paid" is stored after the charge, and "charging" never blocks a retry.
import bank
import redis

store = redis.Redis(decode_responses=True)


def pay(order):
    record = f"order:{order}"
    if store.get(f"{record}:status") == "paid":
        return True
    store.set(f"{record}:status", "charging")
    bank.charge(order, key=record)
    store.set(f"{record}:status", "paid")
    return True
