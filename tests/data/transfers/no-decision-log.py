# broken one-fault
def transfer(id):
    try:
        north.prepare(id)
        south.prepare(id)
    except Exception:
        south.rollback(id)
        north.rollback(id)
        return False
    north.commit(id)
    south.commit(id)
    return True
