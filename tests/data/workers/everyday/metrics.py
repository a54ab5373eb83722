# Exit 0: counters only observe a keyed charge
import bank

METRICS = {}


def increment(name):
    METRICS[name] = METRICS.get(name, 0) + 1


def pay(order):
    increment("payments.started")
    try:
        bank.charge(order, key=f"v1:charge:{order}")
    except Exception:
        increment("payments.failed")
        raise
    increment("payments.succeeded")
    return True
