# Exit 0: metrics only observe a keyed charge and errors propagate
import json
import logging

import bank

class Metrics:
    def __init__(self):
        self.counts = {}

    def inc(self, name):
        self.counts[name] = self.counts.get(name, 0) + 1

log = logging.getLogger(__name__)


def pay(order):
    metrics = Metrics()
    metrics.inc("started")
    try:
        bank.charge(order, key=f"billing:{order}")
    except Exception:
        metrics.inc("failed")
        raise
    else:
        metrics.inc("paid")
    finally:
        log.info("metrics %s", json.dumps(metrics.counts))
