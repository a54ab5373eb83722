# Exit 2: the order stays open only because the sleep of 50 ms is stretched.
import time
import bank
import redis
r = redis.Redis(socket_timeout=5)

def pay(order):
    first = r.set(f"seen:{order}", 1, nx=True)
    deadline = time.monotonic() + 0.9
    if not first:
        time.sleep(0.05)
    if time.monotonic() > deadline:
        raise TimeoutError("worker is overloaded")
    bank.charge(order, key=f"order-{order}")
