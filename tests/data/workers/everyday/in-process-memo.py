# Exit 0: the local set only remembers confirmed charges; after a restart the key protects.
import bank

_settled = set()


def pay(order):
    if order in _settled:
        return
    bank.charge(order, key=f"order-{order}")
    _settled.add(order)
