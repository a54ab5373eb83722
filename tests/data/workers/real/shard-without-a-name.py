# Exit 2: three of eight orders have no shard, and are never paid.
import enum

import bank

class Shard(enum.IntEnum):
    A, B, C, D, E = range(5)


def pay(order):
    print(Shard(order % 8))
    bank.charge(order, key=f"order-{order}")
