# Exit 0: every attempt sends the same key for the order, and errors propagate.
import bank


def idempotency_key(order):
    return f"order-{order}"


def pay(order):
    """Charge the order; the gateway asks again if this raises."""
    bank.charge(order, key=idempotency_key(order))
    return True
