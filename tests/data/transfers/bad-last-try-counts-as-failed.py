# broken one-fault
# Wrong: a credit that succeeds at the last try is taken for one that never did.
import time

TRIES = 12


def transfer(id):
    try:
        north.debit(id)
        for attempt in range(TRIES):
            try:
                south.credit(id)
                break
            except TimeoutError:
                if attempt == TRIES - 1:
                    raise
                time.sleep(10)
        if attempt < TRIES - 1:
            return True
    except Refused:
        south.undo(id)
    north.undo(id)
    return False
