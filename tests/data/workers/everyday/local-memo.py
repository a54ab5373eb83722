# Exit 0: the process remembers only orders it has seen paid
import bank

MAX_REMEMBERED = 10000
_settled = set()


def pay(order):
    if order in _settled:
        return True
    bank.charge(order, key=f"eu-shop-{order}")
    if len(_settled) >= MAX_REMEMBERED:
        _settled.clear()
    _settled.add(order)
    return True
