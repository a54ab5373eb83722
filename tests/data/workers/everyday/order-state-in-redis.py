# Exit 0: only the state "paid" skips the charge, and repeating a keyed charge is harmless.
import bank
import redis

db = redis.Redis(decode_responses=True)


def pay(order):
    state = f"order:{order}:state"
    if db.get(state) == "paid":
        return True
    db.set(state, "charging", nx=True)
    bank.charge(order, key=f"order:{order}")
    db.set(state, "paid")
    return True
