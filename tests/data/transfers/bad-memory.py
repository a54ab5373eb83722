# broken one-fault
# Random key is cached in memory only and lost in a crash.
import uuid
KEYS: dict[str, str] = {}
def transfer(id):
    key = KEYS.setdefault(id, str(uuid.uuid4()))
    try:
        north.debit(key)
        south.credit(key)
    except Refused:
        north.undo(key)
        return False
    return True
