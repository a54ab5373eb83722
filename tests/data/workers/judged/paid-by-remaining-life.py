# Exit 2: After three days of an outage it reports a payment, which no search reaches.
import bank
import redis

r = redis.Redis(socket_timeout=2)
DAY = 86400


def pay(order):
    r.set(f"window:{order}", 1, nx=True, ex=30 * DAY)
    finished = 0 < r.ttl(f"window:{order}") < 27 * DAY
    try:
        bank.charge(order, key=f"order-{order}")
        finished = True
    except (TimeoutError, ConnectionResetError, bank.BankError):
        print("charge failed")
    return finished
