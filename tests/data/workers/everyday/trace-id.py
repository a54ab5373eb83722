# Exit 0: the random id is only for logs; the key is stable
import json
import logging
import uuid
import bank

log = logging.getLogger("audit")


def event(name, **fields):
    fields["event"] = name
    log.info(json.dumps(fields))


def pay(order):
    trace = uuid.uuid4().hex
    event("charge.start", order=order, trace=trace)
    try:
        bank.charge(order, key=f"order#{order}")
    except Exception as exc:
        event("charge.error", order=order, trace=trace, error=str(exc))
        return False
    event("charge.ok", order=order, trace=trace)
    return True
