# Exit 1: A declined card passes for a payment.
import bank


def pay(order):
    try:
        bank.charge(order, key=f"order-{order}")
    except bank.Declined:
        print("declined")
