# broken no-faults
def transfer(id):
    try:
        north.debit(key="transfer")
        south.credit(key="transfer")
    except Refused:
        north.undo(key="transfer")
        return False
    return True
