# broken one-fault
# After five attempts declines without compensating.
def transfer(id):
    n = (log.get(id) or 0) + 1
    log.put(id, n)
    if n > 5:
        return False
    try:
        north.debit(id)
        south.credit(id)
    except Refused:
        north.undo(id)
        return False
    return True
