# Exit 0: every attempt uses the same key, and errors reach the gateway, which asks again.
import bank


def pay(order):
    bank.charge(order, key=f"order-{order}")
