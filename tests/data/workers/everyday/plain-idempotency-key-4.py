# Exit 0: every attempt sends the same key, and errors reach the gateway.
import bank


def pay(order):
    bank.charge(order, key=f"order-{order}")
