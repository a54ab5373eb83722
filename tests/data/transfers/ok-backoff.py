# holds
# Keyed saga; exhausted retries re-raise so the transfer is called again.
import time
import random
from typing import Callable, TypeVar
T = TypeVar("T")
def retry(fn: Callable[..., T], *args, tries: int = 4, **kw) -> T:
    for n in range(tries):
        try:
            return fn(*args, **kw)
        except TimeoutError:
            if n == tries - 1:
                raise
            time.sleep(min(8, 0.5 * 2 ** n) + random.uniform(0, 0.1))
def transfer(id: str) -> bool:
    try:
        retry(north.debit, key=f"{id}:d")
        retry(south.credit, key=f"{id}:c")
    except Refused:
        retry(north.undo, f"{id}:d")
        return False
    return True
