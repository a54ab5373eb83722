# broken one-fault
# Wrong (one fault): a crash before the random key is saved debits twice.
from uuid import uuid4


def transfer(id):
    key = log.get(str(id)) or str(uuid4())
    try:
        north.debit(key)
        log.put(str(id), key)
        south.credit(key)
    except Refused:
        north.undo(key)
        return False
    return True
