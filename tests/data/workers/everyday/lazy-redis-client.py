# Exit 0: the client is made on first use, the lock expires, and the charge is keyed.
import bank
import redis

_client = None


def get_client():
    global _client
    if _client is None:
        _client = redis.Redis(socket_timeout=3)
    return _client


def pay(order):
    with get_client().lock(f"lock:{order}", timeout=15):
        bank.charge(order, key=":".join(["shop", "order", str(order)]))
