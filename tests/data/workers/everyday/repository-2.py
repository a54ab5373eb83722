# Exit 0: the stored status only caches a successful keyed charge
import bank
import redis

r = redis.Redis(decode_responses=True)


class Repository:
    def __init__(self, conn, prefix="orders"):
        self.conn = conn
        self.prefix = prefix

    def status(self, order):
        return self.conn.get(f"{self.prefix}:{order}:status") or "NEW"

    def update(self, order, status):
        self.conn.set(f"{self.prefix}:{order}:status", status)

repo = Repository(r)


def pay(order):
    if repo.status(order) == "PAID":
        return "already paid"
    try:
        bank.charge(order, key=f"orders:{order}")
    except Exception:
        repo.update(order, "RETRY")
        raise
    repo.update(order, "PAID")
    return "paid"
