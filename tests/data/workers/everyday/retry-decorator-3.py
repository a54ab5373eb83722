# Exit 0: every retry repeats one key and the last error is raised
import functools
import logging
import time

import requests

log = logging.getLogger(__name__)


def retry(times, delay=1):
    def decorate(fn):
        @functools.wraps(fn)
        def wrapper(*args, **kwargs):
            for n in range(times):
                try:
                    return fn(*args, **kwargs)
                except requests.RequestException as exc:
                    log.warning("try %d failed: %s", n + 1, exc)
                    if n == times - 1:
                        raise
                    time.sleep(delay * 2 ** n)
        return wrapper
    return decorate


@retry(times=3)
def pay(order):
    resp = requests.post("http://bank/charges", json={"order": order},
                         headers={"Idempotency-Key": "charge/%s" % order}, timeout=3)
    resp.raise_for_status()
