# broken one-fault
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        try:
            north.undo(key=id)
        except Exception:
            pass
        return False
    return True
