# holds
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except Refused:
        north.undo(key=id)
        return False
    return True
