# broken one-fault
def transfer(id):
    if log.get(id):
        return log.get(id) != "declined"
    log.put(id, "seen")
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        north.undo(key=id)
        log.put(id, "declined")
        return False
    return True
