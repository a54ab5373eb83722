# Exit 0: the closure records an order only after its keyed charge.
import bank
import redis


def make_handler(gateway, store):
    def handle(order):
        marker = f"orders:paid:{order}"
        if store.get(marker) is None:
            gateway.charge(order, key=f"order-{order}")
            store.set(marker, 1)
        return True
    return handle


handler = make_handler(bank, redis.Redis())


def pay(order):
    return handler(order)
