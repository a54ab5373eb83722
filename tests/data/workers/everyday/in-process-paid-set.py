# Exit 0: the set only remembers confirmed charges; the key covers restarts.
import bank

_settled = set()


def pay(order):
    if order not in _settled:
        bank.charge(order, key=f"order-{order}")
        _settled.add(order)
