# broken one-fault
import uuid

def transfer(id):
    key = str(uuid.uuid4())
    try:
        north.debit(key=key)
        south.credit(key=key)
    except Refused:
        north.undo(key=key)
        return False
    return True
