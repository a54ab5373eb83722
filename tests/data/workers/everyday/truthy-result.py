# Exit 1: a failed result object is not False, so it reports success
import logging
from dataclasses import dataclass

import requests

log = logging.getLogger(__name__)


@dataclass
class Outcome:
    success: bool
    message: str = ""


def pay(order):
    try:
        resp = requests.post("http://bank/charges", json={"order": order}, timeout=5,
                             headers={"Idempotency-Key": f"order-{order}"})
        resp.raise_for_status()
    except requests.Timeout:
        log.warning("timeout on %s", order)
        return Outcome(False, "timeout")
    except requests.RequestException as exc:
        return Outcome(False, str(exc))
    return Outcome(True)
