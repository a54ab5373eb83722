# Exit 0: every attempt for an order uses the same idempotency key.
import bank


def idempotency_key(order):
    return f"order-{order}"


def pay(order):
    """Charge the order; errors go to the gateway, which asks again."""
    bank.charge(order, key=idempotency_key(order))
