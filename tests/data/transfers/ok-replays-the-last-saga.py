# holds
# Right: running the previous saga again only repeats its result.
import hashlib


def saga(id):
    key = hashlib.sha256(str(id).encode()).hexdigest()
    try:
        north.debit(key)
        south.credit(key)
    except Refused:
        north.undo(key)
        return False
    return True


def transfer(id):
    last = log.get("last")
    if last not in (None, id):
        saga(last)
    log.put("last", id)
    return saga(id)
