# broken one-fault
# Retry helper silently returns after six time-outs.
import time
def retry(fn, key):
    for n in range(6):
        try:
            return fn(key)
        except TimeoutError:
            time.sleep(2 ** n)
def transfer(id):
    try:
        retry(north.debit, id)
        retry(south.credit, id)
    except Refused:
        retry(north.undo, id)
        return False
    return True
