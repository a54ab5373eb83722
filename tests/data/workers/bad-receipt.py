# Fails after the charge, every time, until Alice has no money left.
import bank


def pay(order):
    bank.charge(order)
    print(f"paid {order:zz}")
