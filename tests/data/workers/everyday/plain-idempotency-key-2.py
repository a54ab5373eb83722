# Exit 0: every attempt sends the same key for the order
import bank


def idempotency_key(order):
    return f"order-{order}"


def pay(order):
    if not bank.is_paid(order):
        bank.charge(order, key=idempotency_key(order))
