# broken one-fault
# Crash between undos: retry's debit is refused and Bob's credit stands.
def transfer(id):
    try:
        north.debit(id)
    except Refused:
        return False
    try:
        south.credit(id)
    except (Refused, TimeoutError):
        north.undo(id)
        south.undo(id)
        return False
    return True
