# Exit 1: the charge lacks its `await`, so the program reports “paid” without a charge.
import bank


async def charge(order):
    bank.charge(order, key=f"order-{order}")


async def pay(order):
    charge(order)
    return True
