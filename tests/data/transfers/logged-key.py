# holds
import uuid

def transfer(id):
    if log.get(id) is None:
        log.put(id, str(uuid.uuid4()))
    key = log.get(id)
    try:
        north.debit(key=key)
        south.credit(key=key)
    except Refused:
        north.undo(key=key)
        return False
    return True
