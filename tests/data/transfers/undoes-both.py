# broken one-fault
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except (Refused, TimeoutError):
        south.undo(key=id)
        north.undo(key=id)
        return False
    return True
