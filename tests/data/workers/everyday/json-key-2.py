# Exit 0: the key is canonical JSON of stable fields
import json
import logging
from dataclasses import dataclass

import bank

log = logging.getLogger(__name__)


@dataclass(frozen=True)
class ChargeRequest:
    order: int
    purpose: str = "purchase"

    @classmethod
    def parse(cls, value):
        return cls(order=int(value))

    def fingerprint(self):
        return json.dumps({"order": self.order, "purpose": self.purpose}, sort_keys=True)


def pay(order):
    request = ChargeRequest.parse(order)
    log.debug("handling %r", request)
    bank.charge(request.order, key=request.fingerprint())
    return {"status": "paid", "order": request.order}
