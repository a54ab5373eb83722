# Exit 2: the order stays open only if every draw is unlucky.
import random
import bank

def pay(order):
    if random.random() < 0.01:
        raise RuntimeError("shed, try again")
    bank.charge(order, key=f"order-{order}")
