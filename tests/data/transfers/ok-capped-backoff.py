# holds
# Right: it retries for ever, at most every half minute.
import time


def patiently(call, key):
    attempt = 0
    while True:
        try:
            return call(key)
        except TimeoutError:
            time.sleep(min(0.5 * 2**attempt, 30))
            attempt += 1


def transfer(id):
    try:
        patiently(north.debit, id)
        patiently(south.credit, id)
    except Refused:
        patiently(south.undo, id)
        patiently(north.undo, id)
        return False
    return True
