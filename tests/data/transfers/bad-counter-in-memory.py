# broken no-faults
# Wrong: the counter begins again after a restart, so a later transfer gets an earlier key.
class Keys:
    issued = 0


def transfer(id):
    if log.get(id) is None:
        Keys.issued += 1
        log.put(id, f"key-{Keys.issued}")
    key = log.get(id)
    try:
        north.debit(key)
        south.credit(key)
    except Refused:
        south.undo(key)
        north.undo(key)
        return False
    return True
