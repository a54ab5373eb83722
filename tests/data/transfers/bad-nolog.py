# broken one-fault
# No decision log: a prepare time-out in recovery aborts a half-committed transfer.
def transfer(id):
    try:
        north.prepare(id)
        south.prepare(id)
    except (Refused, TimeoutError):
        north.rollback(id)
        south.rollback(id)
        return False
    north.commit(id)
    south.commit(id)
    return True
