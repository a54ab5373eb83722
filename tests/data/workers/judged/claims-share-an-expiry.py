# Exit 2: other orders keep a dead claim alive, which takes more of them than a search has.
import bank
import redis
r = redis.Redis(socket_timeout=5)

def pay(order):
    if r.hget("payments", order) == b"running":
        return False
    with r.pipeline() as p:
        p.hset("payments", order, "running")
        p.expire("payments", 60)
        p.execute()
    try:
        bank.charge(order, key=f"order-{order}")
    finally:
        r.hdel("payments", order)
    return True
