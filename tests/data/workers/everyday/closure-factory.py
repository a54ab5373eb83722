# Exit 0: the closure builds its key from a fixed shop name and the order.
import bank


def make_payer(shop):
    def payer(order):
        bank.charge(order, key=":".join([shop, "order", str(order)]))
    return payer


charge_for_bookshop = make_payer("bookshop")


def pay(order):
    charge_for_bookshop(order)
