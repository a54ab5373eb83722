# Exit 2: after about a thousand orders the chain is too deep for json.dumps.
import json

import bank

trace = {"span": None}


def pay(order):
    trace["span"] = {"name": "pay", "parent": trace["span"]}
    print(json.dumps(trace["span"]))
    bank.charge(order, key=f"order-{order}")
