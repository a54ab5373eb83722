# The mistake: a time-out is taken for a refusal.
def transfer(id):
    try:
        north.debit(key=id)
        south.credit(key=id)
    except (Refused, TimeoutError):
        north.undo(key=id)
        return False
    return True
