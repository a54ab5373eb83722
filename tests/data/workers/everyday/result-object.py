# Exit 0: a failed result is turned into False; hex key is stable
import logging
from dataclasses import dataclass

import bank

log = logging.getLogger(__name__)


@dataclass
class Result:
    ok: bool
    order: int
    error: str = ""


def attempt(order):
    try:
        bank.charge(order, key=f"ch_{order:08x}")
    except Exception as exc:
        return Result(False, order, str(exc))
    return Result(True, order)


def pay(order):
    result = attempt(order)
    if not result.ok:
        log.error("order %s failed: %s", result.order, result.error)
        return False
    return result
