# broken one-fault
# Logs failed before the refund is through.
def transfer(id):
    if log.get(id) == "failed":
        return False
    try:
        north.debit(id)
        south.credit(id)
    except Refused:
        log.put(id, "failed")
        north.undo(id)
        return False
    return True
