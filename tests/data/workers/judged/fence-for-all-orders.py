# Exit 0: no lock and no key, but a fresh fencing token on both the read and the charge
import bank
import redis

r = redis.Redis(socket_timeout=5)


def pay(order):
    token = r.incr("fence")
    try:
        if not bank.is_paid(order, token=token):
            bank.charge(order, token=token)
    except bank.StaleToken:
        return False
    return True
