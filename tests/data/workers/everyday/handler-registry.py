# Exit 0: the registered handler charges with a per-order key.
import bank

HANDLERS = {}


def handles(event):
    def register(func):
        HANDLERS[event] = func
        return func
    return register


@handles("order.placed")
def charge_order(message):
    order = message["order"]
    bank.charge(order, key=f"order.placed:{order}")


def pay(order):
    message = {"type": "order.placed", "order": order}
    HANDLERS[message["type"]](message)
