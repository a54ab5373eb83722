# Exit 0, though faulty: each order keeps a connection, so the pool is empty after 30.
import bank
import redis

r = redis.Redis(connection_pool=redis.ConnectionPool(max_connections=30, socket_timeout=2))
history = []


def pay(order):
    pipe = r.pipeline()
    history.append(pipe)
    pipe.watch(f"paid:{order}")
    if not pipe.get(f"paid:{order}"):
        bank.charge(order, key=f"order-{order}")
        r.set(f"paid:{order}", 1)
