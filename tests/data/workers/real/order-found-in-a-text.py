# Exit 2: Once order 142 is paid, it takes 42 for paid.
import bank
import redis

r = redis.Redis(decode_responses=True, socket_timeout=2)


def pay(order):
    ledger = r.get("ledger") or ""
    if f"{order}," in ledger:
        return True
    bank.charge(order, key=f"order-{order}")
    r.append("ledger", f"{order},")
    return True
