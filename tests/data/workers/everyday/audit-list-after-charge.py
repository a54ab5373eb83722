# Exit 0: the charge is keyed; a repeat can only add another line to the audit list.
import json

import bank
import redis

client = redis.Redis()


def audit(event, **fields):
    client.rpush("audit:payments", json.dumps({"event": event, "fields": fields}))


def pay(order):
    bank.charge(order, key=f"order:{order}")
    audit("charge-confirmed", order=order)
