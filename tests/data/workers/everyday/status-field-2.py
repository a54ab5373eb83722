# Exit 0: "charging" never counts as paid, and repeating the keyed charge is harmless.
import bank
import redis

db = redis.Redis(decode_responses=True)


def pay(order):
    status = f"order:{order}:status"
    if db.get(status) == "paid":
        return True
    db.set(status, "charging", nx=True)
    bank.charge(order, key=f"order:{order}")
    db.set(status, "paid")
    return True
