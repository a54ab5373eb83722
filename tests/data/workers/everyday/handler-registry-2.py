# Exit 0: the registered handler charges with a key per order
import bank

HANDLERS = {}


def handler(name):
    def register(func):
        HANDLERS[name] = func
        return func
    return register


@handler("card")
def charge_card(order):
    if not bank.is_paid(order):
        bank.charge(order, key=f"card-{order}")


def pay(order, method="card"):
    HANDLERS[method](order)
