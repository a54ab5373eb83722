# Exit 0: an unfinished order is charged again under the same key, and the marker comes last
import bank
import redis

db = redis.Redis(decode_responses=True)


def pay(order):
    status_key = f"order:{order}:status"
    if db.get(status_key) == "paid":
        return
    db.set(status_key, "pending", nx=True)
    bank.charge(order, key=f"order:{order}")
    db.set(status_key, "paid")
