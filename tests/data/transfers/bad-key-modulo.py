# broken no-faults
# Wrong: the reference has only the last six digits of the id.
def transfer(id):
    reference = f"REF{id % 1_000_000:06d}"
    try:
        north.debit(reference)
        south.credit(reference)
    except Refused:
        south.undo(reference)
        north.undo(reference)
        return False
    return True
