# Exit 0: an outbox set drained by whoever comes; stable keys, and the answer is the bank's own
import bank
import redis
r = redis.Redis(host="redis.example", socket_timeout=2, decode_responses=True)

def pay(order):
    r.rpush("outbox", order)
    while (item := r.lpop("outbox")) is not None:
        bank.charge(int(item), key=f"order-{item}")
    return bank.is_paid(order)
