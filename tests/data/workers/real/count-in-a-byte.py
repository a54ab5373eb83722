# Exit 2: from a worker's 256th order on, every try raises.
import bank

history = []


def pay(order):
    history.append(order)
    record = bytearray()
    record.append(len(history))
    bank.charge(order, key=f"order-{order}")
