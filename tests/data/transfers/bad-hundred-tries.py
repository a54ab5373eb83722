# broken one-fault
# Wrong: after a hundred tries it refunds Alice, although the first credit may have been booked.
import time


def transfer(id):
    try:
        north.debit(id)
        for _ in range(100):
            try:
                south.credit(id)
                return True
            except TimeoutError:
                time.sleep(60)
    except Refused:
        south.undo(id)
    north.undo(id)
    return False
