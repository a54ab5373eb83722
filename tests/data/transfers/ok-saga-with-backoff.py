# holds
# Right: stable keys make retries safe; only a definite refusal is refunded.
import functools
import logging
import random
import time

logger = logging.getLogger(__name__)


def retry(attempts=3):
    def decorate(func):
        @functools.wraps(func)
        def wrapper(*args, **kwargs):
            for attempt in range(attempts):
                try:
                    return func(*args, **kwargs)
                except TimeoutError as exc:
                    logger.warning("attempt %d: %s", attempt, exc)
                    if attempt == attempts - 1:
                        raise
                    time.sleep(0.1 * 2 ** attempt + random.uniform(0, 0.1))
        return wrapper
    return decorate


@retry()
def transfer(id: int) -> bool:
    key = f"transfer-{id:08d}"
    try:
        north.debit(key=key)
        south.credit(key=key)
    except Refused:
        north.undo(key)
        return False
    return True
