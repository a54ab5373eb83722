# Exit 2: order 100 has no fraction to unpack, so it is never paid.
import bank


def pay(order):
    whole, fraction = f"{order / 100:g}".split(".")
    print(whole, fraction)
    bank.charge(order, key=f"order-{order}")
