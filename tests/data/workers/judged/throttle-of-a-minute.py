# Exit 0: the only worker left polls for one order for longer than the gateway of another usually asks.
import time
import bank
import redis

r = redis.Redis(socket_timeout=2)

def pay(order):
    # One try a minute for each order. The bank's key makes repeats harmless.
    deadline = time.monotonic() + 70
    while not r.set(f"throttle:{order}", 1, nx=True, px=60000):
        if time.monotonic() > deadline:
            return False
        time.sleep(5)
    if bank.is_paid(order):
        return True
    bank.charge(order, key=f"order-{order}")
    return False   # only the bank's own record counts as paid
