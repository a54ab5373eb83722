# Exit 1: After a time-out, it reports what the last order has left.
import bank

last = {"paid": False}


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
        last["paid"] = True
    except TimeoutError:
        pass
    return last["paid"]
