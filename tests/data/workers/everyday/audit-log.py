# Exit 0: audit lines surround a keyed charge and failures return False
import json
import logging

import bank

log = logging.getLogger(__name__)


class Audit:
    def __init__(self, order):
        self.order = order
        self.events = []

    def add(self, event):
        self.events.append(event)

    def flush(self):
        log.info(json.dumps({"order": self.order, "events": self.events}))


def pay(order):
    audit = Audit(order)
    audit.add("start")
    try:
        bank.charge(order, key=f"audit.{order}")
        audit.add("charged")
        return True
    except Exception as exc:
        audit.add(type(exc).__name__)
        return False
    finally:
        audit.flush()
