# holds
# Right: it counts its tries only for the back-off, and never gives up.
import random
import time


def insist(op, key):
    attempt = 0
    while True:
        try:
            return op(key)
        except TimeoutError:
            attempt += 1
            time.sleep(min(30, 2 ** attempt) + random.random())
def transfer(id):
    try:
        insist(north.debit, id)
        insist(south.credit, id)
    except Refused:
        insist(south.undo, id)
        insist(north.undo, id)
        return False
    return True
