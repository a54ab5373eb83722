# broken one-fault
import time

def transfer(id):
    time.sleep(70)
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Exception:
        north.undo(key=id)
        return False
    return True
