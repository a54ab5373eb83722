# Exit 0: the bounded local cache holds only orders whose keyed charge succeeded.
import bank

MAX_REMEMBERED = 1000
recently_paid = set()


def pay(order):
    if order in recently_paid:
        return True
    bank.charge(order, key=f"order-{order}")
    if len(recently_paid) >= MAX_REMEMBERED:
        recently_paid.clear()
    recently_paid.add(order)
    return True
