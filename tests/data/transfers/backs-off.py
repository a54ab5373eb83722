# holds
import time

def retry(call, key):
    for attempt in range(5):
        try:
            return call(key)
        except TimeoutError:
            time.sleep(2 ** attempt)
    raise TimeoutError()

def transfer(id):
    try:
        retry(north.debit, id)
        retry(south.credit, id)
    except Refused:
        retry(north.undo, id)
        return False
    return True
